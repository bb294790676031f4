/**
 * Leadership transfers and membership changes, from the request to its outcome.
 *
 * A request that ends this node's leadership first drains the application's work (`work-drain.ts`), and
 * only then reaches the core. A request that the core would refuse is refused before the drain, so it
 * does not interrupt the work. So is a removal that the remaining voters cannot bear (`removal-checks.ts`).
 */

import { GraftError } from "../../../errors.ts";
import { backoffMs } from "../../../platform/backoff.ts";
import { answersPromptly } from "../../core/contact.ts";
import type { Answer } from "../../core/effect.ts";
import type { Event, MemberChange } from "../../core/event.ts";
import { canServe } from "../../core/extensions/apply-lag.ts";
import { successorOf } from "../../core/extensions/succession.ts";
import { reportedSyncMs } from "../../core/extensions/sync-time.ts";
import { idOf } from "../../core/membership.ts";
import type { VoteResponse } from "../../core/message.ts";
import { allMembers } from "../../core/quorum.ts";
import { configurationIn, knownLeader, type ServerState } from "../../core/state.ts";
import { expectedWaitMs, transferLeadership } from "../../core/transfer.ts";
import { beginTurn } from "../../core/turn.ts";
import { type Member, type NodeId, sameMember, type TransferBy } from "../../core/types.ts";
import type { DepartureHost } from "../../ports/departure-host.ts";
import type { DriverDeps } from "../driver-deps.ts";
import { changeRefused, PendingConfChanges, problemOf, problemOfTime } from "./pending-conf-changes.ts";
import { notTakenOver, PendingTransfers, transferRefused } from "./pending-transfers.ts";
import { RemovalChecks } from "./removal-checks.ts";
import { pollUntil, WorkDrain } from "./work-drain.ts";

/**
 * After a hand-over by priority has interrupted work and then failed, the next one waits this many election timeouts.
 * The wait doubles with each failure.
 */
const OFFER_PAUSE_MIN = 10;
const OFFER_PAUSE_MAX = 640;

/**
 * How long a transfer waits for its target to finish replaying. It is below the 5 s that
 * `close()` allows for a hand-over.
 */
const REPLAY_WAIT_MS = 4_000;

const OFFER_NOT_TAKEN = "a node with a higher priority or a faster disk did not take over leadership";

export interface HandoverHooks {
  nextRequestId(): number;
  isDiskFull(): boolean;
  /** Queues an event for the core. */
  push(event: Event): void;
}

export class Handovers implements DepartureHost {
  readonly #deps: DriverDeps;
  readonly #hooks: HandoverHooks;
  readonly #transfers: PendingTransfers;
  readonly #changes: PendingConfChanges;
  readonly #removalChecks: RemovalChecks;
  /** Null if no application is attached, as in the simulator. */
  readonly #drain: WorkDrain | null;
  /** The leader's `offerAtMs` at the last offer. It distinguishes a new offer from one that was already handled. */
  #lastOfferAtMs: number | null = null;
  #ignoresOffersUntilMs = Number.NEGATIVE_INFINITY;
  #failedOffers = 0;

  constructor(deps: DriverDeps, hooks: HandoverHooks) {
    const { clock, observer } = deps;
    this.#deps = deps;
    this.#hooks = hooks;
    this.#transfers = new PendingTransfers(deps.state, hooks.nextRequestId);
    this.#changes = new PendingConfChanges(clock, hooks.nextRequestId, (requestId, change) =>
      hooks.push({ type: "changeMembers", requestId, change }),
    );
    this.#removalChecks = new RemovalChecks({
      state: deps.state,
      clock,
      isDiskFull: hooks.isDiskFull,
      repeatConfiguration: () => hooks.push({ type: "repeatConfiguration" }),
    });
    this.#drain = observer.work === undefined ? null : new WorkDrain(deps, observer.work);
  }

  /** The part of the members report that tells clients how much longer a drain may delay their hand-over. */
  get drainReport(): { readonly drainLeftMs?: number } {
    const drainLeftMs = this.#drain?.leftMs ?? null;
    return drainLeftMs === null ? {} : { drainLeftMs };
  }

  /** The part of the event `connected` that tells the core to leave hand-overs by priority to this class. */
  get offerMode(): { readonly defersOffers?: true } {
    return this.#drain === null ? {} : { defersOffers: true };
  }

  /** See `Driver.transferLeadership`. */
  transfer(to: NodeId | null, by: TransferBy): Promise<void> {
    return this.#drain === null ? this.#beginTransfer(to, by) : this.#drainAndTransfer(this.#drain, to, by);
  }

  /** See `Driver.changeMembers`. The time of a drain does not count towards `timeoutMs`. */
  async changeMembers(change: MemberChange, timeoutMs: number, isWanted = (): boolean => true): Promise<void> {
    const { state, clock } = this.#deps;
    const problem = problemOf(change) ?? problemOfTime(timeoutMs);
    if (problem !== null) throw problem;
    if (this.#removalChecks.isBusy) throw changeRefused("changeUnderWay", change);
    let spentMs = 0;
    const check = async (): Promise<void> => {
      const fromMs = clock.nowMs();
      await this.#removalChecks.run(change, timeoutMs - spentMs);
      spentMs += Math.round(clock.nowMs() - fromMs);
    };
    const submit = (): Promise<void> =>
      state.role.name === "stopped"
        ? Promise.reject(changeRefused("notLeader", change))
        : this.#changes.open(change, timeoutMs, spentMs);
    if (!configurationIn(state).voters.some(({ id }) => id === idOf(change))) return submit();
    await check();
    if (!isWanted()) throw noLongerWanted(idOf(change), spentMs);
    if (this.#drain === null || idOf(change) !== state.self.id) return submit();
    return this.#drain.before(async (hasWaited) => {
      // A voter may have failed while the work was returning.
      if (hasWaited) await check();
      return submit();
    });
  }

  leader(): NodeId | null {
    return knownLeader(this.#deps.state)?.id ?? null;
  }

  async removeMember(member: Member, timeoutMs: number, isWanted?: () => boolean): Promise<void> {
    const change = { type: "remove", id: member.id } as const;
    const members = allMembers(configurationIn(this.#deps.state));
    // Another incarnation may have taken over the id.
    if (!members.some((other) => sameMember(other, member))) throw changeRefused("unknownMember", change);
    await this.changeMembers(change, timeoutMs, isWanted);
  }

  afterBatch(action: () => Promise<void>): Promise<void> {
    return this.#drain?.before(action) ?? action();
  }

  /**
   * Removes the lease waiver from an outgoing vote while work is still running. The next leader then waits
   * for one lease, which gives that work time to see its aborted signal. No new work can start, because the
   * lease has already ended.
   */
  withSafeWaiver(vote: VoteResponse): VoteResponse {
    if (this.#drain?.hasWork !== true) return vote;
    const { waivesLease: _, ...withoutWaiver } = vote;
    return withoutWaiver;
  }

  /** Handles the core's answer to a request. Answers to other kinds of request are ignored. */
  answer(requestId: number, answer: Answer): void {
    this.#transfers.answer(requestId, answer);
    this.#changes.answer(requestId, answer);
  }

  /** Called after each batch of steps. */
  poll(nowMs: number): void {
    const { state } = this.#deps;
    this.#changes.poll(state);
    this.#removalChecks.poll();
    this.#transfers.poll(nowMs);
    const { role } = state;
    if (role.name !== "leader") return;
    if (role.offer === undefined || role.offerAtMs === this.#lastOfferAtMs) return;
    this.#lastOfferAtMs = role.offerAtMs;
    if (nowMs >= this.#ignoresOffersUntilMs) void this.#offer(role.offer.to, role.offer.by);
  }

  leadershipLost(): void {
    this.#transfers.leadershipLost();
    this.#changes.leadershipLost(this.#deps.state);
  }

  close(): void {
    this.#transfers.close();
    this.#changes.close(this.#deps.state);
    this.#removalChecks.poll();
  }

  async #drainAndTransfer(drain: WorkDrain, to: NodeId | null, by: TransferBy): Promise<void> {
    const { state, clock } = this.#deps;
    const answer = predictTransfer(state, to, clock.nowMs());
    if (answer.type === "done") return;
    // A shutdown stops the work in any case, and a successor may appear during the drain.
    const mayRecover = by === "shutdown" && state.role.name === "leader";
    if (answer.type === "refused" && !mayRecover) throw transferRefused(answer.refusal, to);
    if (to !== null) this.#refuseSlowDisk(to);
    if (to !== null && drain.hasWork) await this.#untilResponsive(to);
    if (this.#isReplaying(to)) {
      const isReady = await pollUntil(clock, clock.nowMs() + REPLAY_WAIT_MS, () => !this.#isReplaying(to));
      // A node that shuts down has no better choice than a successor that is still replaying.
      if (!isReady && by !== "shutdown") throw stillReplaying(to);
    }
    return drain.before(async () => {
      // Another node became leader during the drain, which satisfies a request without a target.
      if (to === null && state.role.name !== "leader") return;
      return this.#beginTransfer(to, by);
    });
  }

  /** Throws if one sync of `to` outlasts the transfer, which would interrupt the work and the writes for nothing. */
  #refuseSlowDisk(to: NodeId): void {
    const { state, clock } = this.#deps;
    if (state.role.name !== "leader") return;
    const target = state.role.progress.get(to);
    if (target === undefined || target.matchIndex >= state.commitIndex) return;
    const timeoutMs = expectedWaitMs(state, state.role, clock.nowMs());
    if (reportedSyncMs(target) > timeoutMs) throw notTakenOver(to, timeoutMs);
  }

  /**
   * Returns whether `to` (by default the best-placed voter) is not ready to serve clients. This leader serves them
   * meanwhile.
   */
  #isReplaying(to: NodeId | null): boolean {
    const { state, clock } = this.#deps;
    if (state.role.name !== "leader") return false;
    const successor = state.role.progress.get(to ?? successorOf(state, state.role, clock.nowMs()) ?? "");
    return successor !== undefined && !canServe(successor);
  }

  /**
   * Waits until `to` responds. The core accepts a transfer to a voter that is down and lets it time out, which would
   * interrupt the work for nothing.
   */
  async #untilResponsive(to: NodeId): Promise<void> {
    const { state, clock } = this.#deps;
    const timeoutMs = state.timing.electionTimeoutMinMs;
    const isDecided = (): boolean => {
      if (state.role.name !== "leader") return true;
      const target = state.role.progress.get(to);
      return target !== undefined && answersPromptly(state, target, clock.nowMs());
    };
    if (!(await pollUntil(clock, clock.nowMs() + timeoutMs, isDecided))) throw notTakenOver(to, timeoutMs);
  }

  #beginTransfer(to: NodeId | null, by: TransferBy): Promise<void> {
    if (this.#deps.state.role.name === "stopped") return Promise.reject(transferRefused("notLeader", to));
    const { requestId, done } = this.#transfers.open(to);
    this.#hooks.push({ type: "transferLeadership", requestId, to, by });
    return done;
  }

  async #offer(to: NodeId, by: TransferBy): Promise<void> {
    const { state, clock, log } = this.#deps;
    const interruptsWork = this.#drain?.hasWork === true;
    let pauseMs = 0;
    this.#ignoresOffersUntilMs = Number.POSITIVE_INFINITY;
    try {
      await this.transfer(to, by);
      this.#failedOffers = 0;
    } catch (err) {
      log.info({ err, to }, OFFER_NOT_TAKEN);
      if (!interruptsWork) return;
      const timeoutMs = state.timing.electionTimeoutMaxMs;
      const pause = { firstMs: OFFER_PAUSE_MIN * timeoutMs, maxMs: OFFER_PAUSE_MAX * timeoutMs };
      pauseMs = backoffMs(pause, this.#failedOffers);
      this.#failedOffers += 1;
    } finally {
      this.#ignoresOffersUntilMs = clock.nowMs() + pauseMs;
    }
  }
}

const noLongerWanted = (node: NodeId, timeoutMs: number): GraftError =>
  new GraftError("TIMED_OUT", `${node} has stopped asking to leave: nothing was changed`, { node, timeoutMs });

function stillReplaying(to: NodeId | null): GraftError {
  const message = `${to ?? "every other voter"} is still replaying its log, so leadership was not transferred: try again later`;
  return new GraftError("TIMED_OUT", message, { timeoutMs: REPLAY_WAIT_MS, reason: "replaying" });
}

/**
 * Returns what the core would answer to a transfer now. The core runs on a shallow copy, so the state does not change.
 */
function predictTransfer(state: ServerState, to: NodeId | null, nowMs: number): Answer {
  const turn = beginTurn({ ...state, role: { ...state.role } }, nowMs);
  transferLeadership(turn, 0, to);
  return turn.effects.find((effect) => effect.type === "answer")?.answer ?? { type: "started" };
}
