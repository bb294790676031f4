/**
 * Makes a leader that cannot do its work offer leadership to other voters. Otherwise one full disk, for example, would
 * block all writes.
 *
 * The first offer waits for one election timeout, because a snapshot may free space sooner. Offers then go to each
 * fit and caught-up voter in turn, but only while a majority has space (`core/extensions/full-disks.ts`). Clients
 * wait while an offer is open, so the pause between offers doubles up to a limit.
 */

import { backoffMs } from "../../platform/backoff.ts";
import { majorityHasSpace } from "../core/extensions/full-disks.ts";
import { fitVoters } from "../core/extensions/succession.ts";
import { lastPosition } from "../core/log.ts";
import type { Leader, ServerState } from "../core/state.ts";
import type { NodeId } from "../core/types.ts";

/** The bounds of the pause between two offers, in election timeouts. */
const PAUSE_MIN = 2;
const PAUSE_MAX = 64;

export class LeadershipOffers {
  readonly #state: ServerState;
  readonly #offer: (to: NodeId) => void;
  /** The time of the next offer, or null if this node is not the leader or has no reason for one. */
  #dueMs: number | null = null;
  #made = 0;

  constructor(state: ServerState, offer: (to: NodeId) => void) {
    this.#state = state;
    this.#offer = offer;
  }

  /**
   * Called periodically while the reason lasts. Makes an offer if one is due. A leader that goes on appending must name
   * the `candidates`, because no voter ever has its whole log.
   */
  poll(nowMs: number, candidates?: readonly NodeId[]): void {
    const { role, timing } = this.#state;
    if (role.name !== "leader") {
      this.#dueMs = null;
      return;
    }
    this.#dueMs ??= nowMs + timing.electionTimeoutMaxMs;
    if (nowMs < this.#dueMs || !majorityHasSpace(this.#state, role, nowMs)) return;
    const successors = candidates ?? caughtUpVoters(this.#state, role, nowMs);
    const successor = successors[this.#made % successors.length];
    if (successor === undefined) return;
    const timeoutMs = timing.electionTimeoutMaxMs;
    this.#dueMs = nowMs + backoffMs({ firstMs: PAUSE_MIN * timeoutMs, maxMs: PAUSE_MAX * timeoutMs }, this.#made);
    this.#made += 1;
    this.#offer(successor);
  }

  reset(): void {
    this.#dueMs = null;
    this.#made = 0;
  }
}

/** Returns the voters that are fit to lead and have the whole log. */
const caughtUpVoters = (state: ServerState, leader: Leader, nowMs: number): NodeId[] =>
  fitVoters(state, leader, nowMs)
    .filter(({ matchIndex }) => matchIndex === lastPosition(state.log).index)
    .map(({ member }) => member.id);
