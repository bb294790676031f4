/** Reads one page of a watch by itself, to get its first state or to catch up. */
import { reasonError } from "../../errors.ts";
import type { Decoded, Watch, WatchResult } from "../../wire/store-messages.ts";
import type { QueryResult, StoreAccess } from "../calls/store-access.ts";
import type { KeySelection } from "../watch-stream/watch-subscription.ts";

/** When a page was read. */
export type PageTime = Pick<QueryResult, "revision" | "sentAtMs">;

export interface WatchPage extends Decoded<WatchResult> {
  readonly time: PageTime;
}

/** Does not wait for a change, and retries while the cluster is unreachable. */
export async function readPage(
  store: StoreAccess,
  { prefix, isExact }: KeySelection,
  query: Watch,
  signal: AbortSignal,
): Promise<WatchPage> {
  const { watch, revision, sentAtMs } = await store.read({ watch: { ...query, prefix, exact: isExact } }, signal);
  if (watch === null) throw reasonError("INVALID_REQUEST", "the answer is not the result of a watch");
  return Object.assign(watch, { time: { revision, sentAtMs } });
}

/** With the changes of `page`, the watch has every change that was made before the returned time. */
export function currentAtMsWith(page: WatchPage, previous: PageTime | null): number {
  if (!page.moreChanges) return page.time.sentAtMs;
  // A change that is newer than the previous page shows that everything up to that page has arrived.
  const revision = page.changes.at(-1)?.revision ?? 0;
  return previous !== null && revision > previous.revision ? previous.sentAtMs : Number.NEGATIVE_INFINITY;
}
