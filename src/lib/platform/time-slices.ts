/**
 * Yields to the event loop at regular intervals while a stream of chunks is read. Most chunks are only gathered or
 * hashed, so a large snapshot could otherwise occupy a single turn of the event loop for longer than an election
 * timeout.
 */
import { type Clock, nextTurn } from "./clock.ts";

const SLICE_BYTES = 64 * 1024;
/** A slice goes on for up to this long while its reader is behind. */
const SLICE_MS_MAX = 10;

export async function* inTimeSlices(
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  clock: Pick<Clock, "afterInput" | "nowMs">,
  isBehind: () => boolean = () => false,
): AsyncIterable<Uint8Array> {
  let bytes = 0;
  let beganMs = clock.nowMs();
  for await (const chunk of chunks) {
    yield chunk;
    bytes += chunk.length;
    if (bytes < SLICE_BYTES || (isBehind() && clock.nowMs() - beganMs < SLICE_MS_MAX)) continue;
    await nextTurn(clock);
    bytes = 0;
    beganMs = clock.nowMs();
  }
}
