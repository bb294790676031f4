/**
 * The voters that a removal would leave, as their leader sees them: which of them answer, have stored an entry, or are
 * catching up. `removal-checks.ts` decides on that basis.
 */

import { GraftError } from "../../../errors.ts";
import type { Clock } from "../../../platform/clock.ts";
import { downAfterMs, isDown, silentMs, wasUpSinceCreation } from "../../core/contact.ts";
import type { MemberChange } from "../../core/event.ts";
import { ownSyncMs } from "../../core/extensions/sync-time.ts";
import { idOf } from "../../core/membership.ts";
import { majority } from "../../core/quorum.ts";
import { configurationIn, type Leader, type ServerState } from "../../core/state.ts";
import type { Index, NodeId } from "../../core/types.ts";

/**
 * A follower answers a new leader only once the new term is on its disk. So its first answer may take this much longer,
 * plus two syncs like the leader's own.
 */
const FIRST_ANSWER_MS = 2_500;

/** What the error says of the voters that it names, for each of its reasons. */
const PROBLEMS = {
  silent: (nodes: string) => `there is no answer from ${nodes}. First restart, replace or remove what is down`,
  notStored: (nodes: string) =>
    `${nodes} did not store a new entry in time. First repair a hung, full or slow disk, because every write would wait for it`,
  catchingUp: (nodes: string) => `${nodes} must first catch up with the log. Try again later`,
} as const;

interface VoterDeps {
  readonly state: ServerState;
  readonly clock: Clock;
  isDiskFull(): boolean;
}

/** How much of the log and of a snapshot a follower has stored, and since when. */
interface Position {
  readonly matchIndex: Index;
  readonly snapshotBytes: number;
  readonly sinceMs: number;
}

export class RemainingVoters {
  readonly #deps: VoterDeps;
  readonly #leader: Leader;
  readonly #removed: NodeId;
  readonly #ids: readonly NodeId[];
  readonly #beganAtMs: number;
  readonly #positions = new Map<NodeId, Position>();

  constructor(deps: VoterDeps, leader: Leader, change: MemberChange) {
    const { voters } = configurationIn(deps.state);
    this.#deps = deps;
    this.#leader = leader;
    this.#removed = idOf(change);
    this.#ids = voters.map(({ id }) => id).filter((id) => id !== this.#removed);
    this.#beganAtMs = deps.clock.nowMs();
  }

  /** Notes which followers have stored more since the last call. */
  recordProgress(): void {
    for (const [id, { matchIndex, snapshot }] of this.#leader.progress) {
      const snapshotBytes = snapshot?.offset ?? 0;
      const before = this.#positions.get(id);
      if (before?.matchIndex === matchIndex && before.snapshotBytes === snapshotBytes) continue;
      this.#positions.set(id, { matchIndex, snapshotBytes, sinceMs: this.#deps.clock.nowMs() });
    }
  }

  /** Returns true if a majority answers, or may still give its first answer to a new leader. */
  mayAnswer(): boolean {
    return this.#isMajority((id) => !this.#isSilent(id) || this.#mayBeStoringTerm(id));
  }

  /** Returns true if a majority has stored the entry `index`, and still answers. */
  haveStored(index: Index): boolean {
    return this.#isMajority((id) => this.#hasStored(id, index));
  }

  /** Returns the refusal that names the silent voters. */
  silenceError(): GraftError {
    return this.#error("silent", (id) => this.#isSilent(id));
  }

  /** Returns the refusal that names the voters without the entry `index`. */
  storageError(index: Index): GraftError {
    if (!this.#isMajority((id) => !this.#isSilent(id))) return this.silenceError();
    const lacksEntry = (id: NodeId): boolean => !this.#hasStored(id, index);
    if (!this.#isMajority((id) => !lacksEntry(id) || this.#isCatchingUp(id)))
      return this.#error("notStored", lacksEntry);
    return this.#error("catchingUp", (id) => lacksEntry(id) && this.#isCatchingUp(id));
  }

  #isMajority(holds: (id: NodeId) => boolean): boolean {
    return this.#ids.filter(holds).length >= majority(this.#ids.length);
  }

  #hasStored(id: NodeId, index: Index): boolean {
    const { state } = this.#deps;
    // A follower with a full disk takes no entry, but the leader's own log has a reserve for all except commands.
    if (id === state.self.id) return state.log.durableIndex >= index && !this.#deps.isDiskFull();
    const progress = this.#leader.progress.get(id);
    return progress !== undefined && progress.matchIndex >= index && !this.#isSilent(id);
  }

  #isSilent(id: NodeId): boolean {
    const { state, clock } = this.#deps;
    const progress = this.#leader.progress.get(id);
    return progress !== undefined && isDown(state, progress, clock.nowMs());
  }

  /**
   * When a follower has stored the term, it first acknowledges the heartbeats that have piled up meanwhile. The oldest
   * ones do not show that it was up after the election, so it keeps its time until it has acknowledged a recent one.
   */
  #mayBeStoringTerm(id: NodeId): boolean {
    const { state, clock } = this.#deps;
    const progress = this.#leader.progress.get(id);
    if (progress === undefined || wasUpSinceCreation(progress)) return false;
    const nowMs = clock.nowMs();
    return silentMs(progress, nowMs) <= downAfterMs(state) + FIRST_ANSWER_MS + 2 * ownSyncMs(state, nowMs);
  }

  /** A voter is catching up if it has stored something in the second half of the wait. */
  #isCatchingUp(id: NodeId): boolean {
    const halfwayMs = (this.#beganAtMs + this.#deps.clock.nowMs()) / 2;
    const position = this.#positions.get(id);
    return position !== undefined && position.sinceMs > halfwayMs && !this.#isSilent(id);
  }

  #error(reason: keyof typeof PROBLEMS, isNamed: (id: NodeId) => boolean): GraftError {
    const node = this.#removed;
    const nodes = this.#ids.filter(isNamed).join(", ");
    const message = `without ${node}, too few working voters would remain: ${PROBLEMS[reason](nodes)}`;
    return new GraftError("TOO_FEW_VOTERS", message, { node, nodes, reason });
  }
}
