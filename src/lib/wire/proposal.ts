/** Holds a client's command from the moment of the call until a session is free to send it. */
import { checkedCount } from "./counts.ts";
import { ClientRequest, copyOf } from "./schema.ts";

export class ClientProposal {
  readonly #command: Uint8Array;

  /** Copies `command`, so the caller may change its bytes immediately. */
  constructor(command: Uint8Array) {
    this.#command = copyOf(command);
  }

  /** Encodes the command as a ClientRequest of the given session. */
  inSession(clientId: number, sequence: number): Uint8Array {
    return ClientRequest.encode({
      propose: {
        clientId: checkedCount(clientId, "clientId"),
        sequence: checkedCount(sequence, "sequence"),
        command: this.#command,
      },
    }).finish();
  }
}
