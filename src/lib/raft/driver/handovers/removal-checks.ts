/**
 * Checks that the cluster can do without a voter, before that voter is removed.
 *
 * A joint configuration takes effect when it is appended, and cannot be taken back. If no majority of the remaining
 * voters can store it, nothing is ever committed again. Heartbeats do not show who can: a node with a hung or full disk
 * answers them, and a node that has just died answered a moment ago. So the leader first appends its present
 * configuration once more, and waits until a majority of the remaining voters has stored that entry.
 *
 * Invariants:
 * - A check passes only on an entry that was appended after the request, and only if the members have stayed the same.
 * - A check changes no member, so every failure means that nothing was changed.
 * - Once its entry is committed, a check holds up no other change. The operator can remove the node that it waits for.
 */

import type { GraftError } from "../../../errors.ts";
import type { Clock, Timer } from "../../../platform/clock.ts";
import type { MemberChange } from "../../core/event.ts";
import { configurationIndex, lastPosition } from "../../core/log.ts";
import { refusalOf } from "../../core/membership.ts";
import type { Leader, ServerState } from "../../core/state.ts";
import type { Index } from "../../core/types.ts";
import { changeRefused, mayRetry, TRANSIENT_REFUSALS, tooEarly } from "./pending-conf-changes.ts";
import { RemainingVoters } from "./remaining-voters.ts";

/** A check gives up this much before the request's timeout, so that the refusal still reaches a remote caller. */
const answerMarginMs = (timeoutMs: number): number => Math.min(400, timeoutMs / 5);

type Stage =
  /** The leader must first commit its no-op, or a configuration that it has already appended. */
  | { readonly type: "deferred" }
  /** The core has been told to repeat the configuration. The log then ended at `afterIndex`. */
  | { readonly type: "requested"; readonly afterIndex: Index }
  | { readonly type: "appended"; readonly index: Index; readonly voters: RemainingVoters };

interface Check {
  readonly change: MemberChange;
  readonly timer: Timer;
  stage: Stage;
  readonly resolve: () => void;
  readonly reject: (error: GraftError) => void;
}

export interface RemovalCheckDeps {
  readonly state: ServerState;
  readonly clock: Clock;
  isDiskFull(): boolean;
  /** Queues the event `repeatConfiguration` for the core. */
  repeatConfiguration(): void;
}

export class RemovalChecks {
  readonly #deps: RemovalCheckDeps;
  readonly #checks = new Set<Check>();

  constructor(deps: RemovalCheckDeps) {
    this.#deps = deps;
  }

  /** Whether the entry of a check is not committed yet. Such a check counts as a change that is under way. */
  get isBusy(): boolean {
    return [...this.#checks].some(
      ({ stage }) => stage.type !== "appended" || stage.index > this.#deps.state.commitIndex,
    );
  }

  /**
   * Resolves when `change`, which removes or replaces a voter, may be submitted.
   * @throws GraftError TOO_FEW_VOTERS, TIMED_OUT, or the core's refusal of the change
   */
  run(change: MemberChange, timeoutMs: number): Promise<void> {
    const { state, clock } = this.#deps;
    const { role } = state;
    if (role.name !== "leader") return Promise.reject(changeRefused("notLeader", change));
    return new Promise<void>((resolve, reject) => {
      const atMs = clock.nowMs() + timeoutMs - answerMarginMs(timeoutMs);
      const timer = clock.at(atMs, () => this.#giveUp(check, timeoutMs));
      const check: Check = { change, timer, stage: { type: "deferred" }, resolve, reject };
      this.#checks.add(check);
      this.#requestEntry(check, role);
    });
  }

  /** Advances each check. Call this after each batch of steps, and when the node has stopped. */
  poll(): void {
    const { state } = this.#deps;
    const { role } = state;
    for (const check of this.#checks) {
      const { stage, change } = check;
      if (role.name !== "leader") this.#end(check, changeRefused("notLeader", change));
      else if (stage.type === "appended") this.#judge(check, role, stage.index, stage.voters);
      else if (stage.type === "requested") this.#findEntry(check, role, stage.afterIndex);
      else if (mayRetry(state)) this.#requestEntry(check, role);
    }
  }

  #requestEntry(check: Check, leader: Leader): void {
    const { state, clock } = this.#deps;
    const refusal = refusalOf(state, leader, check.change, clock.nowMs());
    if (refusal === null) {
      check.stage = { type: "requested", afterIndex: lastPosition(state.log).index };
      this.#deps.repeatConfiguration();
    } else if (refusal === "tooFewAnswer")
      this.#end(check, new RemainingVoters(this.#deps, leader, check.change).silenceError());
    else if (!TRANSIENT_REFUSALS.has(refusal)) this.#end(check, changeRefused(refusal, check.change));
  }

  /** An event that was queued earlier, such as a transfer, may have kept the core from appending the entry. */
  #findEntry(check: Check, leader: Leader, afterIndex: Index): void {
    const index = configurationIndex(this.#deps.state.log);
    if (index <= afterIndex) return this.#requestEntry(check, leader);
    const voters = new RemainingVoters(this.#deps, leader, check.change);
    check.stage = { type: "appended", index, voters };
    this.#judge(check, leader, index, voters);
  }

  /** The core's other refusals may end before the timeout. Among them is the one for the check's uncommitted entry. */
  #judge(check: Check, leader: Leader, index: Index, voters: RemainingVoters): void {
    const { state, clock } = this.#deps;
    const refusal = refusalOf(state, leader, check.change, clock.nowMs());
    voters.recordProgress();
    if (refusal === "changeUnderWay") this.#end(check, changeRefused(refusal, check.change));
    else if (!voters.mayAnswer()) this.#end(check, voters.silenceError());
    else if (refusal === null && voters.haveStored(index)) this.#end(check, null);
  }

  #giveUp(check: Check, timeoutMs: number): void {
    const { stage } = check;
    const lacksVoters = stage.type === "appended" && !stage.voters.haveStored(stage.index);
    this.#end(check, lacksVoters ? stage.voters.storageError(stage.index) : tooEarly(timeoutMs));
  }

  #end(check: Check, error: GraftError | null): void {
    this.#checks.delete(check);
    check.timer.cancel();
    if (error === null) check.resolve();
    else check.reject(error);
  }
}
