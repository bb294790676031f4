/**
 * Yields to the event loop at regular intervals while a stream of chunks is read. A write that the page cache accepts
 * does not wait, so a large snapshot could otherwise occupy a single turn of the event loop for longer than an election
 * timeout.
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
