/** Reads all keys of a prefix, with their values as text. */
import type { Kv } from "./kv.ts";

export async function textsUnder(
  kv: Pick<Kv, "list">,
  prefix: string,
  signal?: AbortSignal,
): Promise<Map<string, string>> {
  const texts = new Map<string, string>();
  for (let after: string | null = ""; after !== null; ) {
    const page = await kv.list({ prefix, signal, after });
    for (const entry of page.items) texts.set(entry.key, entry.string());
    after = page.next;
  }
  return texts;
}
