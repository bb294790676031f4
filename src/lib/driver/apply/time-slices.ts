/**
 * The state, read a stretch at a time. Law: reading it never holds the node up, however much there is: after each stretch the node
 * goes on with what has come meanwhile. A write that the page cache takes at once does not wait, so a large snapshot would
 * otherwise be a single turn, and longer than an election timeout.
 */
import type { Clock } from "../../ports/clock.ts";

const TURN_BYTES = 64 * 1024;

export async function* inTimeSlices(
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  clock: Pick<Clock, "afterInput">,
): AsyncIterable<Uint8Array> {
  let bytes = 0;
  for await (const chunk of chunks) {
    yield chunk;
    bytes += chunk.length;
    if (bytes < TURN_BYTES) continue;
    bytes = 0;
    await new Promise<void>((resolve) => clock.afterInput(resolve));
  }
}
