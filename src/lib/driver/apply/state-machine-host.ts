/**
 * The state machine's keeper. Law: committed entries reach the machine in the order of their indexes, each once; while a
 * snapshot is being taken up, they wait; those that it holds already are not applied again. What an exception in the machine
 * means for its state nobody knows, so the node stops, and names the entry.
 *
 * However much is committed at once, and however slow the machine is, it works for a few ms in a turn of the event loop; the rest
 * waits for the next one. A node that is silent for longer would lose the lead, and so would each that follows it.
 */
import { type Entry, entryBytes } from "../../core/entry.ts";
import type { Index } from "../../core/types.ts";
import { GraftError, isGraftError, reasonOf } from "../../errors.ts";
import type { ClientResponse } from "../../ports/client-listener.ts";
import type { Clock } from "../../ports/clock.ts";
import { failure, type PendingProposals, type WriteRequest } from "../requests/pending-proposals.ts";
import type { Applied } from "../snapshots/snapshot-pace.ts";
import type { AppliedBlocks } from "./applied-blocks.ts";
import type { SnapshotStream } from "./checked-state-machine.ts";
import type { Sessions } from "./sessions.ts";

const NOTHING = new Uint8Array();

const TURN_MS = 10;
/** Entries between two looks at the clock, each of which may cost as much as a small command. The first looks come sooner. */
const UNTIMED_MAX = 16;

export class StateMachineHost {
  readonly #stateMachine: Sessions;
  readonly #requests: PendingProposals;
  readonly #clock: Pick<Clock, "nowMs">;
  readonly #blocks: AppliedBlocks | null;
  #appliedIndex: Index;
  #appliedBytes = 0;
  /** Snapshots still to be taken up. */
  #restores = 0;
  /** For that, or for their turn. */
  #waiting: Entry[] = [];
  /** null: nothing has been applied in this turn. */
  #turnEndsMs: number | null = null;

  /** `blocks` null: nobody is told what was applied. */
  constructor(
    stateMachine: Sessions,
    requests: PendingProposals,
    appliedIndex: Index,
    clock: Pick<Clock, "nowMs">,
    blocks: AppliedBlocks | null = null,
  ) {
    this.#clock = clock;
    this.#blocks = blocks;
    this.#stateMachine = stateMachine;
    this.#requests = requests;
    this.#appliedIndex = appliedIndex;
  }

  get appliedIndex(): Index {
    return this.#appliedIndex;
  }

  get applied(): Applied {
    return { index: this.#appliedIndex, bytes: this.#appliedBytes };
  }

  /** Entries wait for another turn. */
  get isBehind(): boolean {
    return this.#restores === 0 && this.#waiting.length > 0;
  }

  beginTurn(): void {
    this.#turnEndsMs = null;
  }

  /**
   * Applies what waits, and then `entries`, as far as this turn allows.
   * @throws GraftError APPLY_FAILED
   */
  apply(entries: readonly Entry[]): void {
    this.#waiting.push(...entries);
    if (this.#restores > 0) return;
    const nowMs = this.#clock.nowMs();
    this.#turnEndsMs ??= nowMs + TURN_MS;
    if (nowMs < this.#turnEndsMs) this.#applyUntil(this.#turnEndsMs);
  }

  /** What became of a command that comes again, where that is known. */
  outcomeOf(request: WriteRequest): ClientResponse | null {
    return request.type === "propose" ? this.#stateMachine.outcomeOf(request.clientId, request.sequence) : null;
  }

  query(query: Uint8Array): ClientResponse {
    try {
      return { type: "ok", index: this.#appliedIndex, result: this.#stateMachine.query(query) };
    } catch (error) {
      const message = reasonOf(error);
      return failure("INVALID_REQUEST", message, false, null);
    }
  }

  /** The state as of `appliedIndex`, whatever is applied while it is read. */
  snapshot(): SnapshotStream {
    return this.#stateMachine.snapshot();
  }

  /** A snapshot is going to be taken up: from now on entries wait, until as many were restored as were announced. */
  awaitRestore(): void {
    this.#restores += 1;
  }

  /** Replaces the state by that of a snapshot which ends at `index`, then applies what came meanwhile. */
  async restore(index: Index, chunks: AsyncIterable<Uint8Array>): Promise<void> {
    await this.#stateMachine.restore(chunks);
    this.#appliedIndex = index;
    this.#restores -= 1;
    this.apply([]);
  }

  #applyUntil(endsMs: number): void {
    let done = 0;
    let nextClockCheck = 1;
    for (const entry of this.#waiting) {
      if (done === nextClockCheck) {
        if (this.#clock.nowMs() >= endsMs) break;
        nextClockCheck += Math.min(done, UNTIMED_MAX);
      }
      if (entry.index > this.#appliedIndex) this.#applyOne(entry);
      done += 1;
    }
    this.#waiting.splice(0, done);
    this.#requests.applied(this.#appliedIndex);
  }

  #applyOne(entry: Entry): void {
    const { index, term } = entry;
    this.#appliedIndex = index;
    this.#appliedBytes += entryBytes(entry);
    this.#blocks?.applied(entry);
    if (entry.type !== "command") return this.#requests.executed(index, term, { type: "ok", index, result: NOTHING });
    this.#requests.executed(index, term, this.#execute(entry.command, index));
  }

  #execute(command: Uint8Array, index: Index): ClientResponse {
    try {
      return this.#stateMachine.apply(command, index);
    } catch (cause) {
      if (isGraftError(cause) && cause.code === "APPLY_FAILED") throw cause;
      const reason = reasonOf(cause);
      throw new GraftError("APPLY_FAILED", `entry ${index}: ${reason}`, { index, reason }, { cause });
    }
  }
}
