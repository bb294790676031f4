/**
 * Applies committed entries to the state machine.
 *
 * Invariant: each committed entry is applied once, in index order. Entries wait while a snapshot is restored, and
 * entries that the snapshot covers are skipped. An exception leaves the state machine in an unknown state, so the node
 * stops with an error that names the entry.
 *
 * The state machine runs for about SLICE_MS per turn of the event loop, and the remaining entries wait for the next
 * turn. A leader that blocked for much longer would lose leadership, and so would each of its successors.
 *
 * An entry for the store may leave a backlog, which gets BACKLOG_MS of each turn. Meanwhile the commands of other
 * namespaces are applied, up to the first entry that may depend on the backlog. The turn that finishes a backlog
 * applies nothing more, so the reads that have waited for it are served before the next entry leaves another.
 */

import { GraftError, isGraftError, reasonOf } from "../../errors.ts";
import type { Clock } from "../../platform/clock.ts";
import { type Entry, entryBytes } from "../../raft/core/entry.ts";
import type { Index, Term } from "../../raft/core/types.ts";
import type { Applied, ReplicatedState, SnapshotStream } from "../../raft/ports/application.ts";
import { type ClientResponse, failureResponse } from "../ports/client-listener.ts";
import type { ApplyObserver } from "../ports/divergence.ts";
import { DEFAULT_NAMESPACE, type StoreBacklog } from "../ports/store.ts";
import type { AppliedBlocks } from "./applied-blocks.ts";
import { decodeEnvelope, type WriteRequest } from "./envelope.ts";
import type { Sessions } from "./sessions.ts";
import type { SlowCalls } from "./slow-calls.ts";

const NOTHING = new Uint8Array();

const SLICE_MS = 10;
const BACKLOG_MS = 5;
/** At most this many entries pass a backlog. It is therefore empty now and then, which a snapshot waits for. */
const PASSING_ENTRIES_MAX = 4096;

/** The requests that wait for entries to be applied. */
interface WaitingRequests {
  executed(index: Index, term: Term, response: ClientResponse): void;
  applied(index: Index): void;
}

export class StateMachineHost implements ReplicatedState {
  readonly #stateMachine: Sessions;
  readonly #requests: WaitingRequests;
  readonly #clock: Pick<Clock, "nowMs">;
  readonly #blocks: AppliedBlocks | null;
  readonly #observer: ApplyObserver | null;
  readonly #slowCalls: SlowCalls | null;
  readonly #backlog: StoreBacklog | null;
  /** The entries that were applied since the backlog was last empty. */
  #passed = 0;
  /** The time that the backlog has had in this turn. */
  #backlogMs = 0;
  #appliedIndex: Index;
  #appliedBytes = 0;
  /** The number of pending restores. */
  #restores = 0;
  /** The restore that is replacing the state, or null. */
  #restoring: Promise<void> | null = null;
  /** Committed entries that wait for a restore or for a later turn. */
  #waiting: Entry[] = [];
  /** The end of this turn's time budget, or null if nothing has been applied in this turn. */
  #sliceEndsMs: number | null = null;

  /** If `blocks` is null, no digests of applied entries are computed. If `slowCalls` is null, no call is timed. */
  constructor(
    stateMachine: Sessions,
    requests: WaitingRequests,
    appliedIndex: Index,
    clock: Pick<Clock, "nowMs">,
    blocks: AppliedBlocks | null = null,
    observer: ApplyObserver | null = null,
    slowCalls: SlowCalls | null = null,
  ) {
    this.#clock = clock;
    this.#blocks = blocks;
    this.#observer = observer;
    this.#slowCalls = slowCalls;
    this.#stateMachine = stateMachine;
    this.#backlog = stateMachine.deferLongWork();
    this.#requests = requests;
    this.#appliedIndex = appliedIndex;
  }

  get appliedIndex(): Index {
    return this.#appliedIndex;
  }

  get applied(): Applied {
    return { index: this.#appliedIndex, bytes: this.#appliedBytes };
  }

  /** Whether entries or a backlog are waiting for a later turn. */
  get isBehind(): boolean {
    return this.#restores === 0 && (this.#waiting.length > 0 || this.hasBacklog);
  }

  /** While this is true, `snapshot` would finish the backlog in one turn. */
  get hasBacklog(): boolean {
    return this.#backlog?.isEmpty() === false;
  }

  /** While this is not null, the state is incomplete and must not be read. */
  get restoring(): Promise<void> | null {
    return this.#restoring;
  }

  beginTurn(): void {
    this.#sliceEndsMs = null;
    this.#backlogMs = 0;
  }

  /** Whether applying has used this turn's time budget, or still needs it. */
  get needsTurn(): boolean {
    return this.isBehind || (this.#sliceEndsMs !== null && this.#clock.nowMs() >= this.#sliceEndsMs);
  }

  /** Leaves all further entries to the next turn. */
  endTurn(): void {
    this.#sliceEndsMs = Number.NEGATIVE_INFINITY;
  }

  /**
   * Applies the waiting entries and then `entries`, as far as this turn's time budget allows.
   * @throws GraftError APPLY_FAILED
   */
  apply(entries: readonly Entry[]): void {
    this.#waiting.push(...entries);
    if (this.#restores > 0) return;
    const nowMs = this.#clock.nowMs();
    this.#sliceEndsMs ??= nowMs + SLICE_MS;
    if (nowMs < this.#sliceEndsMs) this.#applyUntil(this.#sliceEndsMs);
  }

  /** Returns the stored response to a retried command, or null if there is none. */
  outcomeOf(request: WriteRequest): ClientResponse | null {
    if (request.type !== "propose") return null;
    return this.#stateMachine.outcomeOf(request.clientId, request.sequence, request.namespace);
  }

  /** Whether the applied state has the namespace, and is not deleting it. */
  hasNamespace(name: string): boolean {
    return this.#stateMachine.hasNamespace(name);
  }

  /** While this is true, `query` would finish the backlog in one turn. */
  get isQueryBehindBacklog(): boolean {
    return this.#stateMachine.servesKeys && this.#backlog?.has(DEFAULT_NAMESPACE) === true;
  }

  query(query: Uint8Array): ClientResponse {
    const startMs = this.#startOfCall();
    try {
      return { type: "ok", index: this.#appliedIndex, result: this.#stateMachine.query(query) };
    } catch (error) {
      const message = reasonOf(error);
      return failureResponse("INVALID_REQUEST", message);
    } finally {
      this.#slowCalls?.queried(query, this.#appliedIndex, this.#clock.nowMs() - startMs);
    }
  }

  /** Returns the state as of `appliedIndex`. Entries that are applied while the stream is read do not affect it. */
  snapshot(): SnapshotStream {
    return this.#stateMachine.snapshot();
  }

  /** Holds back entries until the matching call of `restore` has finished. */
  awaitRestore(): void {
    this.#restores += 1;
    this.#observer?.restoring();
  }

  /** Replaces the state with a snapshot that ends at `index`, and then applies the entries that arrived meanwhile. */
  async restore(index: Index, chunks: AsyncIterable<Uint8Array>): Promise<void> {
    this.#restoring = this.#stateMachine.restore(chunks);
    await this.#restoring;
    this.#restoring = null;
    this.#appliedIndex = index;
    this.#restores -= 1;
    this.apply([]);
  }

  #applyUntil(endsMs: number): void {
    let done = 0;
    const hadBacklog = this.hasBacklog;
    this.#runBacklog();
    if (hadBacklog && !this.hasBacklog) return this.endTurn();
    for (const entry of this.#waiting) {
      if (this.hasBacklog && !this.#mayPassBacklog(entry)) break;
      this.#passed = this.hasBacklog ? this.#passed + 1 : 0;
      if (entry.index > this.#appliedIndex) this.#applyOne(entry);
      done += 1;
      if (this.#clock.nowMs() >= endsMs) break;
    }
    this.#waiting.splice(0, done);
    this.#requests.applied(this.#appliedIndex);
  }

  #runBacklog(): void {
    while (this.hasBacklog && this.#backlogMs < BACKLOG_MS) {
      const startMs = this.#clock.nowMs();
      this.#backlog?.runSlice();
      this.#backlogMs += this.#clock.nowMs() - startMs;
    }
  }

  #mayPassBacklog(entry: Entry): boolean {
    if (entry.type !== "command" || this.#passed >= PASSING_ENTRIES_MAX) return false;
    const envelope = decodeEnvelope(entry.command);
    if (envelope?.type === "outcome" || envelope?.type === "outcomePart") return !this.#backlog?.has(DEFAULT_NAMESPACE);
    if (envelope?.type !== "propose") return envelope?.type === "register";
    return !this.#backlog?.has(envelope.namespace ?? DEFAULT_NAMESPACE);
  }

  #applyOne(entry: Entry): void {
    const { index, term } = entry;
    this.#appliedIndex = index;
    this.#appliedBytes += entryBytes(entry);
    this.#blocks?.applied(entry);
    const response = entry.type === "command" ? this.#execute(entry.command, index) : null;
    this.#runBacklog();
    this.#observer?.applied(index, response);
    this.#requests.executed(index, term, response ?? { type: "ok", index, result: NOTHING });
  }

  #execute(command: Uint8Array, index: Index): ClientResponse {
    const startMs = this.#startOfCall();
    try {
      return this.#stateMachine.apply(command, index);
    } catch (cause) {
      if (isGraftError(cause) && cause.code === "APPLY_FAILED") throw cause;
      const reason = reasonOf(cause);
      throw new GraftError("APPLY_FAILED", `entry ${index}: ${reason}`, { index, reason }, { cause });
    } finally {
      this.#slowCalls?.applied(command, index, this.#clock.nowMs() - startMs);
    }
  }

  #startOfCall(): number {
    return this.#slowCalls === null ? 0 : this.#clock.nowMs();
  }
}
