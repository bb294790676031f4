/** Reads all keys of a prefix, with their values as text. */
import type { Kv } from "./kv.ts";

export async function textsUnder(
  kv: Pick<Kv, "list">,
  prefix: string,
  signal?: AbortSignal,
): Promise<Map<string, string>> {
  const texts = new Map<string, string>();
  for (let page = await kv.list({ prefix, signal }); ; page = await kv.list({ prefix, signal, after: page.next })) {
    for (const entry of page.items) texts.set(entry.key, entry.string());
    if (page.next === null) return texts;
  }
}
