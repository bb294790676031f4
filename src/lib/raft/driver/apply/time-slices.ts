/**
 * Yields to the event loop at regular intervals while a stream of chunks is read. Most chunks are only gathered or
 * hashed, so a large snapshot could otherwise occupy a single turn of the event loop for longer than an election
 * timeout.
 */
import type { Clock } from "../../ports/clock.ts";

const TURN_BYTES = 64 * 1024;
/** A turn goes on for up to this long while its reader is behind. */
const TURN_MS_MAX = 10;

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
    if (bytes < TURN_BYTES || (isBehind() && clock.nowMs() - beganMs < TURN_MS_MAX)) continue;
    await new Promise<void>((resolve) => clock.afterInput(resolve));
    bytes = 0;
    beganMs = clock.nowMs();
  }
}
