/**
 * Frees large buffers without the garbage collector. V8 starts a full collection whenever the buffers of a small heap
 * have grown by about 8 MB, and a buffer that is no longer used counts until a collection finds it.
 */
import { MessageChannel } from "node:worker_threads";

/** A smaller buffer is not worth the time that freeing it takes, and may belong to Node's pool. */
const FREED_BYTES_MIN = 32 * 1024;

/**
 * A closed port drops what is transferred to it. It is made when the module loads, because its closing would count as
 * real I/O of the simulated application that first needed it.
 */
const closedPort = new MessageChannel().port1;
closedPort.close();

/**
 * Frees `bytes` at once, if they are large and fill their buffer except for `unusedBytesMax`. The caller must own that
 * buffer, whose views all become empty.
 */
export function freeIfLarge({ buffer, length }: Uint8Array, unusedBytesMax = 0): void {
  if (length < FREED_BYTES_MIN || length + unusedBytesMax < buffer.byteLength) return;
  closedPort.postMessage(null, [buffer as ArrayBuffer]);
}
