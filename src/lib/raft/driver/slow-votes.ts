/**
 * Keeps a node out of the next election while its vote in this one is slow to reach the disk.
 *
 * Nodes with fast disks time out meanwhile, and send PreVotes. The answers would wait for the same sync as the
 * vote and leave together with it, so each election would start the next one just as it is won. The node
 * therefore drops all PreVote messages until the winner has had time to send a heartbeat. Raft tolerates lost
 * messages, and senders repeat them.
 *
 * This is not in the core, because the core does not learn that a vote is durable while a full disk withholds entries.
 */
import type { Message } from "../core/message.ts";
import type { DriverDeps } from "./driver-deps.ts";

export class SlowVotes {
  readonly #deps: Pick<DriverDeps, "state" | "clock">;
  /** The number of terms and votes that are not durable yet, and when the first of them was submitted. */
  #pending = 0;
  #sinceMs = 0;
  #dropsUntilMs = Number.NEGATIVE_INFINITY;

  constructor(deps: Pick<DriverDeps, "state" | "clock">) {
    this.#deps = deps;
  }

  /** Notes that a term or a vote is being written. Call the returned function once it is durable. */
  writing(): () => void {
    const { state, clock } = this.#deps;
    if (this.#pending === 0) this.#sinceMs = clock.nowMs();
    this.#pending += 1;
    return () => {
      if (this.#isSlow()) this.#dropsUntilMs = clock.nowMs() + state.timing.electionTimeoutMinMs;
      this.#pending -= 1;
    };
  }

  shouldDrop({ body }: Message): boolean {
    if (body.type !== "preVoteRequest" && body.type !== "preVoteResponse") return false;
    return this.#isSlow() || this.#deps.clock.nowMs() < this.#dropsUntilMs;
  }

  #isSlow(): boolean {
    const { state, clock } = this.#deps;
    return this.#pending > 0 && clock.nowMs() - this.#sinceMs > state.timing.electionTimeoutMinMs / 2;
  }
}
