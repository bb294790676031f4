/**
 * Follows the leaders of an election on a stream (`ObserveElection` in proto/store.proto). Only the latest leader is
 * kept, and the next stream is opened only when the consumer asks for more.
 */
import { hasCode, type Result, type StoreAccess } from "../calls/store-access.ts";

type Leader = Result["leader"];

/** No leader has this token, so the answer comes at once. */
export const UNKNOWN_TOKEN = Number.MAX_SAFE_INTEGER;

const tokenOf = (leader: Leader): number => leader?.token ?? 0;

/**
 * Yields the current leader and then each new one, and waits while the cluster is unreachable. Throws the reason of
 * `signal`, or an error that is not temporary.
 */
export async function* leadersOf(name: string, store: StoreAccess, signal: AbortSignal): AsyncGenerator<Leader, never> {
  let { leader: known } = await store.read({ observeElection: { name, knownToken: UNKNOWN_TOKEN } }, signal);
  yield known;
  for (let hadSlot = false; ; hadSlot = true) {
    let latest = known;
    let isOpen = true;
    let wake = (): void => {};
    const ended = store.stream({ observeElection: { name, knownToken: tokenOf(known) } }, signal, ({ leader }) => {
      latest = leader;
      wake();
    });
    const onEnd = (): void => {
      isOpen = false;
      wake();
    };
    ended.then(onEnd, onEnd);
    // If the stream ends while the consumer is busy, its last leader may be long out of date, so
    // the next stream decides.
    while (isOpen) {
      if (tokenOf(latest) === tokenOf(known)) await new Promise<void>((resolve) => (wake = resolve));
      signal.throwIfAborted();
      if (tokenOf(latest) === tokenOf(known)) continue;
      known = latest;
      yield known;
    }
    // An observer gives up its slot between two streams, so it waits for a free one instead of failing.
    await ended.catch((error: unknown) =>
      hadSlot && hasCode(error, "LIMIT_EXCEEDED") ? store.pauseBeforeRetry(signal) : Promise.reject(error),
    );
  }
}
