/**
 * A command on its way into a session, copied once: into its message, before which there is room for what is known only when its
 * turn comes. Law: whoever gave the command may change those bytes at once; and the message is what protobufjs would make of
 * it, without what is zero or empty.
 */
import { checkedCount } from "./counts.ts";
import { countBytes, varintBytes, writeCount, writeVarint } from "./entries.ts";

/** Tags: field number * 8 + wire type. */
const PROPOSE = 0x12;
const CLIENT_ID = 0x08;
const SEQUENCE = 0x10;
const COMMAND = 0x1a;

/** Four tags, two lengths of 5 bytes and two counts of 8. */
const HEAD_BYTES_MAX = 4 + 2 * 5 + 2 * 8;

export class ClientProposal {
  readonly #bytes: Buffer;
  #isSent = false;

  constructor(command: Uint8Array) {
    this.#bytes = Buffer.allocUnsafe(HEAD_BYTES_MAX + command.length);
    this.#bytes.set(command, HEAD_BYTES_MAX);
  }

  /** Its ClientRequest. Another session gets another copy, since the first may still be on its way. */
  inSession(clientId: number, sequence: number): Uint8Array {
    const bytes = this.#isSent ? Buffer.from(this.#bytes) : this.#bytes;
    this.#isSent = true;
    const size = bytes.length - HEAD_BYTES_MAX;
    const fieldBytes =
      countBytes(checkedCount(clientId, "clientId")) +
      countBytes(checkedCount(sequence, "sequence")) +
      countBytes(size);
    const start = HEAD_BYTES_MAX - fieldBytes - varintBytes(fieldBytes + size) - 1;
    bytes[start] = PROPOSE;
    let at = writeVarint(bytes, start + 1, fieldBytes + size);
    at = writeCount(bytes, at, CLIENT_ID, clientId);
    at = writeCount(bytes, at, SEQUENCE, sequence);
    writeCount(bytes, at, COMMAND, size);
    return bytes.subarray(start);
  }
}
