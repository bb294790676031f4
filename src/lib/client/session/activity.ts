/**
 * The statistics and the connection state that all sessions of one connection share. The client's `state` and `stats()`
 * read them.
 */

import type { ErrorCode } from "../../errors.ts";
import type { Clock } from "../../platform/clock.ts";
import { ClusterTiming } from "./cluster-timing.ts";
import { Reachability } from "./reachability.ts";
import { ReplyRoute } from "./reply-route.ts";

export class SessionActivity {
  readonly reachability: Reachability;
  readonly timing = new ClusterTiming();
  readonly route = new ReplyRoute();
  /** The number of retries, by the error code with which the previous attempt had failed. */
  readonly retries: Partial<Record<ErrorCode, number>> = {};
  /** The memory of the calls that have not settled, as `QueueBudget` counts it. */
  queuedBytes = 0;
  /** Is called when the client has left the cluster with the id `from` for the one that replaces it. */
  onClusterChange: (from: string, to: string) => void = () => {};
  /** The node that has last said that it serves clients. */
  #leader: string | null = null;
  #leaderChanges = 0;

  constructor(cluster: string, clock: Clock) {
    this.reachability = new Reachability(cluster, clock);
  }

  /** A number that grows whenever the leader changes, or a request is sent again because no leader has answered. */
  get interruptions(): number {
    return this.#leaderChanges + (this.retries.NO_LEADER ?? 0) + (this.retries.TIMED_OUT ?? 0);
  }

  noteLeader(node: string): void {
    if (node !== this.#leader) this.#leaderChanges += 1;
    this.#leader = node;
  }

  countRetry(code: ErrorCode): void {
    this.retries[code] = (this.retries[code] ?? 0) + 1;
  }
}
