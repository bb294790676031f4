/**
 * Decides from which entry on a log belongs to a typed state machine. A cluster may run for a long time with only the
 * store, and then get a machine. A node with the module must apply the entries before that as a node without it did.
 * They may include typed commands, which a leader of an older release has logged although it had no machine.
 *
 * The machine *starts* with the first entry that only a typed leader makes: an outcome or a part of one, or, below
 * feature level 4, a *record* of the names that are in use. A typed leader may have logged commands just before its
 * first record, so a command also starts the machine if a record follows it in the same term.
 */

import type { Entry } from "../../../../raft/core/entry.ts";
import type { Index, Term } from "../../../../raft/core/types.ts";
import { decodeEnvelope } from "../../../apply/envelope.ts";
import type { StartRule } from "../../../apply/sessions.ts";

const RECORD_START = Buffer.from('{"inUse":[');

const APPLIED_TOO_EARLY =
  "this node applied the first commands of the state machine before it had learned that the cluster has one: start it again";

/** Whether the command of a log entry is a record. A leader logs its records without a session. */
function isMachineRecord(bytes: Uint8Array): boolean {
  const envelope = decodeEnvelope(bytes);
  if (envelope?.type !== "propose" || envelope.clientId !== 0 || envelope.pipelining !== undefined) return false;
  return RECORD_START.equals(envelope.command.subarray(0, RECORD_START.length));
}

export class MachineStart implements StartRule {
  readonly #entryAt: (index: Index) => Entry | undefined;
  /** The term of the last command that was passed over, and how far that term is known to have no record. */
  #searched: { readonly term: Term; index: Index } | null = null;

  constructor(entryAt: (index: Index) => Entry | undefined) {
    this.#entryAt = entryAt;
  }

  startsWith(entry: Uint8Array, index: Index, hasModule: boolean): boolean {
    if (!isMachineRecord(entry)) return hasModule && this.#isFromTypedLeader(index);
    this.#checkRecord(index);
    return true;
  }

  /** Whether a typed leader has logged the command at `index`. A record shows that even if it never commits. */
  #isFromTypedLeader(index: Index): boolean {
    const term = this.#entryAt(index)?.term ?? 0;
    const searched = this.#searched?.term === term ? this.#searched : { term, index };
    this.#searched = searched;
    for (let next = this.#entryAt(searched.index + 1); next?.term === term; next = this.#entryAt(next.index + 1)) {
      if (next.type === "command" && isMachineRecord(next.command)) return true;
      searched.index = next.index;
    }
    return false;
  }

  /** @throws Error if the record at `index` has arrived after a command of its term was passed over */
  #checkRecord(index: Index): void {
    if (this.#searched !== null && this.#searched.term === this.#entryAt(index)?.term)
      throw new Error(APPLIED_TOO_EARLY);
  }
}
