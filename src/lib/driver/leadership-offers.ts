/**
 * A leader whose disk is full offers the lead to others, who may have room: otherwise one full disk would keep all clients from
 * writing.
 *
 * Laws: none is made before an election timeout is over, since a snapshot may make room sooner. It goes to a voter in step, to each
 * in its turn: which of them have room is not known here, but whoever has none lets it pass by (`disk-room.ts`). So the lead does not
 * go round where all disks are full. Clients wait while an offer is open, so the pause before the next one doubles, up to a bound.
 */
import { lastPosition } from "../core/log.ts";
import { configurationIn, type Leader, progressOf, type ServerState } from "../core/state.ts";
import type { NodeId } from "../core/types.ts";

/** In election timeouts. */
const PAUSE_MIN = 2;
const PAUSE_MAX = 64;

export class LeadershipOffers {
  readonly #state: ServerState;
  readonly #offer: (to: NodeId) => void;
  /** null: it does not lead, or its disk has room. */
  #dueMs: number | null = null;
  #made = 0;
  /** After the next offer. */
  #pause = PAUSE_MIN;

  constructor(state: ServerState, offer: (to: NodeId) => void) {
    this.#state = state;
    this.#offer = offer;
  }

  /** There is no room, still. */
  poll(nowMs: number): void {
    const { role, timing } = this.#state;
    if (role.name !== "leader") {
      this.#dueMs = null;
      return;
    }
    this.#dueMs ??= nowMs + timing.electionTimeoutMaxMs;
    if (nowMs < this.#dueMs) return;
    const successors = caughtUpVoters(this.#state, role, nowMs);
    const successor = successors[this.#made % successors.length];
    if (successor === undefined) return;
    this.#made += 1;
    this.#dueMs = nowMs + this.#pause * timing.electionTimeoutMaxMs;
    this.#pause = Math.min(2 * this.#pause, PAUSE_MAX);
    this.#offer(successor);
  }

  reset(): void {
    this.#dueMs = null;
    this.#made = 0;
    this.#pause = PAUSE_MIN;
  }
}

/** The voters that have the whole log, and were heard within an election timeout. */
const caughtUpVoters = (state: ServerState, leader: Leader, nowMs: number): NodeId[] =>
  configurationIn(state)
    .voters.filter((voter) => {
      const progress = progressOf(leader, voter);
      if (progress === undefined || nowMs - progress.answeredMs >= state.timing.electionTimeoutMinMs) return false;
      return progress.matchIndex === lastPosition(state.log).index;
    })
    .map(({ id }) => id);
