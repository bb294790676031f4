/**
 * Reads a namespace in small steps. The store may change between two steps, so no cursor or view of a value is kept
 * from one step to the next. Clients write these keys, so their number and size are not trusted.
 */
import type { ShardOwner } from "../../client/jobs/shards/state.ts";
import { byteStringOf, textOf } from "../../store/keys/bytes.ts";
import type { StoreState } from "../../store/state.ts";
import { LockKind } from "../../wire/store-codec.ts";

/**
 * A read that proceeds in steps. Each step yields its cost, in bytes: the size of a text that would take as long to
 * parse.
 */
export type Reading<Result> = Generator<number, Result>;

export const LOOKUP_COST = 256;
const PAGE_KEYS = 64;

const decoder = new TextDecoder();

export function* keysUnder({ keys }: StoreState, prefix: string): Generator<string> {
  for (let after: string | undefined = ""; after !== undefined; ) {
    const { items, more } = keys.list({ prefix: byteStringOf(prefix), after, limit: PAGE_KEYS, withValues: false });
    for (const { key } of items) yield textOf(key);
    after = more ? items.at(-1)?.key : undefined;
  }
}

export function* readText({ keys }: StoreState, key: string): Reading<string | undefined> {
  const value = keys.get(byteStringOf(key))?.value;
  const text = value && decoder.decode(value);
  yield LOOKUP_COST + (text?.length ?? 0);
  return text;
}

export function holderOf({ queues }: StoreState, election: string): ShardOwner | null {
  const [holder] = queues.lock(LockKind.ELECTION, byteStringOf(election))?.holders ?? [];
  return holder === undefined ? null : { client: holder.lease.client, fencingToken: holder.token };
}

/**
 * Shortens a text for display, and replaces control characters with spaces. Each character of the result then takes at
 * most three bytes in JSON.
 */
export const shortText = (text: string, lengthMax: number): string =>
  text.slice(0, lengthMax).replace(/[\p{Cc}\p{Cs}\p{Bidi_Control}]/gu, " ") + (text.length > lengthMax ? "…" : "");
