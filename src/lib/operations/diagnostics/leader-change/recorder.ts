/**
 * Makes this node's observations about leader changes, and exchanges them with the other nodes. The recorder only reads
 * the core's state, reports only its own measurements, and never makes the node wait.
 *
 * An observation is made in the step that changes the role or the leader. It is emitted once that change is durable and
 * a short delay has passed, because every node has to process it and clients are waiting during an election. An
 * observation that was not delivered (the connection was down) or may not have been (there was a partition) is sent
 * again once there is a leader.
 */

import type { Clock, Timer, WallClock } from "../../../platform/clock.ts";
import type { Collection } from "../../../platform/memory-reading.ts";
import type { ThreadMeter } from "../../../platform/thread-meter.ts";
import { contactOf, isResponsive } from "../../../raft/core/contact.ts";
import type { Effect, RoleStatus } from "../../../raft/core/effect.ts";
import type { Event } from "../../../raft/core/event.ts";
import { quorumContactMs } from "../../../raft/core/leader.ts";
import { configurationOf, lastIndexWithTermAtMost, lastPosition, termAt } from "../../../raft/core/log.ts";
import { isVoter } from "../../../raft/core/quorum.ts";
import { isCampaigning, type Leader, type ServerState, type Transfer } from "../../../raft/core/state.ts";
import type { NodeId, Term } from "../../../raft/core/types.ts";
import type { LeaderChangeObserver, NodeConditions } from "../../../raft/ports/leader-change.ts";
import type { EventBus } from "../event-bus.ts";
import { BusyTime } from "./busy-time.ts";
import { EventLoopMonitor, type OnEventLoopDelay } from "./event-loop-monitor.ts";
import type { LeaderTerm } from "./explain.ts";
import { WhyHistory, type WhyUpdate } from "./history.ts";
import {
  HEALTH_WINDOW_MS,
  type Hint,
  type Lost,
  type NodeHealth,
  type Observation,
  type Stall,
} from "./observation.ts";
import { parseObservation } from "./parse.ts";

/**
 * A node that has lost its quorum waits this long for an echo from NATS before it emits the observation without one.
 */
const ECHO_WAIT_MS = 1_000;

const SLEEPS_MAX = 8;

/** The delay before observations are emitted. It lets the election, which takes a few milliseconds, finish first. */
const EMIT_AFTER_MS = 25;

type Announcement = Extract<Effect, { type: "announce" }>;

export interface LeaderChangeDeps {
  readonly clusterId: string;
  readonly bus: EventBus;
  readonly meter: ThreadMeter;
  /** A random id that is new for each start of the node. */
  readonly boot: string;
  /** The term at which the log of a restored cluster begins. No leader has led that term. */
  readonly firstTerm?: Term;
  /** Called with each of this node's own observations. */
  readonly onObservation: (observation: Observation) => void;
  readonly onWhy: (update: WhyUpdate) => void;
  readonly onEventLoopDelay?: OnEventLoopDelay;
  /** Whether the event loop should be sampled more often for now. */
  readonly needsDetail?: () => boolean;
}

/** A campaign, from the first vote request until a leader is known. */
interface Candidacy {
  readonly sinceMs: number;
  readonly campaign: Announcement["cause"];
  readonly silenceMs: number | null;
  readonly hint: Hint | null;
}

export class LeaderChangeRecorder implements LeaderChangeObserver {
  readonly #deps: LeaderChangeDeps;
  readonly #state: ServerState;
  readonly #clock: Clock & WallClock;
  readonly #conditions: () => NodeConditions;
  readonly #history: WhyHistory;
  readonly #monitor: EventLoopMonitor;
  readonly #clientsTime = new BusyTime();
  readonly #collectingTime = new BusyTime();
  #workDepth = 0;
  #workSinceMs = 0;
  #previous: LeaderTerm | null = null;
  #candidacy: Candidacy | null = null;
  #hint: Hint | null = null;
  /** The last transfer whose target was told to campaign. The target may do so after the core has given it up. */
  #handOver: Transfer | null = null;
  #natsLostAtMs: number | null = null;
  /**
   * How far the wall clock was ahead of the monotonic clock at the last event. It grows while the host is suspended.
   */
  #wallAheadMs: number;
  #sleeps: Stall[] = [];
  #syncs: { readonly atMs: number; readonly forMs: number }[] = [];
  /** The leader state at the start of this step, or null if this node was not the leader. */
  #led: Leader | null = null;
  #diskBusySinceMs = Number.POSITIVE_INFINITY;
  #lastLost: Lost | null = null;
  /** Observations that could not be published because NATS was unavailable. */
  #undelivered: Observation[] = [];
  #deferred: (() => void)[] = [];
  #emitTimer: Timer | null = null;

  constructor(deps: LeaderChangeDeps, state: ServerState, clock: Clock & WallClock, conditions: () => NodeConditions) {
    this.#deps = deps;
    this.#state = state;
    this.#clock = clock;
    this.#conditions = conditions;
    this.#wallAheadMs = clock.wallMs() - clock.nowMs();
    this.#history = new WhyHistory(deps.onWhy);
    this.#monitor = new EventLoopMonitor(
      clock,
      deps.meter,
      state.timing.heartbeatMs,
      deps.onEventLoopDelay,
      deps.needsDetail,
    );
  }

  start(): void {
    this.#deps.bus.listen((from, event) => this.#handleEvent(from, event));
    this.#emit({ type: "started", ...this.#origin() });
  }

  close(): void {
    this.#emitTimer?.cancel();
    this.#emitDeferred();
    this.#monitor.close();
  }

  beat(nowMs: number): void {
    this.#monitor.beat(nowMs);
  }

  beginWork(): void {
    if (this.#workDepth++ === 0) this.#workSinceMs = this.#clock.nowMs();
  }

  endWork(): void {
    if (--this.#workDepth === 0) this.#clientsTime.add(this.#workSinceMs, this.#clock.nowMs());
  }

  collected({ agoMs, forMs }: Collection): void {
    const fromMs = this.#clock.nowMs() - agoMs;
    this.#collectingTime.add(fromMs, fromMs + forMs);
  }

  beforeStep(): void {
    const { role, diskBusySinceMs } = this.#state;
    this.#led = role.name === "leader" ? role : null;
    this.#diskBusySinceMs = diskBusySinceMs;
  }

  afterStep(event: Event, nowMs: number): void {
    const { role } = this.#state;
    if (role.name === "leader" && role.transfer?.timeoutNowSent) this.#handOver = role.transfer;
    if (event.type === "disconnected") this.#natsLostAtMs = nowMs;
    if (event.type === "persisted") this.#synced(nowMs);
    this.#watchWallClock(event, nowMs);
    const hinted = role.name === "follower" ? role.isLeaderGone : isCampaigning(role) && role.isHinted;
    if (!hinted) this.#hint = null;
    else if (event.type === "peerGone") this.#hint ??= "noResponders";
    else if (event.type === "connectionEnded") this.#hint ??= "connectionEnded";
  }

  /** Records a suspend as a stall. The monotonic clock stood still, so the event loop monitor saw no late timer. */
  #watchWallClock(event: Event, nowMs: number): void {
    const aheadMs = this.#clock.wallMs() - nowMs;
    const forMs = rounded(aheadMs - this.#wallAheadMs);
    this.#wallAheadMs = aheadMs;
    if (event.type !== "suspended") return;
    this.#sleeps = [
      ...this.#sleeps.slice(1 - SLEEPS_MAX),
      { kind: "paused", atMs: Math.round(nowMs + aheadMs), forMs },
    ];
  }

  observe(announcement: Announcement, event: Event, nowMs: number, errorCode: string | null = null): () => void {
    this.afterStep(event, nowMs);
    const { from, to, cause } = announcement;
    const observations: Observation[] = [];
    if (from.role === "leader" && to.role !== "leader") observations.push(this.#lost(from, cause, nowMs, errorCode));
    if (from.leader !== null && from.leader !== this.#id && to.leader !== from.leader)
      observations.push(this.#missed(from, from.leader, announcement, nowMs));
    if (to.role === "stopped") observations.push({ type: "ended", ...this.#origin(), how: "closed", code: errorCode });
    this.#trackCandidacy(announcement, nowMs);
    if (to.role === "leader" && from.role !== "leader") observations.push(this.#leads(to, nowMs));
    if (to.leader !== null) {
      this.#previous = { node: to.leader, term: to.term };
      this.#candidacy = null;
    }
    const resent = new Set(to.leader === null ? [] : this.#undelivered.splice(0));
    const resendsLost =
      to.leader !== null && to.leader !== this.#id && this.#lastLost !== null && !resent.has(this.#lastLost);
    return () => {
      for (const observation of observations) this.#defer(() => this.#emitWithEcho(this.#withLoad(observation, nowMs)));
      for (const observation of resent) this.#defer(() => this.#publish(observation));
      // The field is read late, because the observation gets its load when it is first emitted.
      if (resendsLost) this.#defer(() => this.#lastLost && this.#publish(this.#lastLost));
    };
  }

  #defer(emit: () => void): void {
    this.#deferred.push(emit);
    this.#emitTimer ??= this.#clock.at(this.#clock.nowMs() + EMIT_AFTER_MS, () => this.#emitDeferred());
  }

  #emitDeferred(): void {
    this.#emitTimer = null;
    for (const emit of this.#deferred.splice(0)) emit();
  }

  get #id(): NodeId {
    return this.#state.self.id;
  }

  #origin(): Pick<Observation, "node" | "boot" | "atMs"> {
    return { node: this.#id, boot: this.#deps.boot, atMs: Math.round(this.#clock.wallMs()) };
  }

  #trackCandidacy({ to, cause }: Announcement, nowMs: number): void {
    const isCampaigning =
      to.role === "preCandidate" || to.role === "candidate" || (to.role === "leader" && this.#candidacy === null);
    if (!isCampaigning || (this.#candidacy !== null && cause !== "timeoutNow")) return;
    const { leaderContactAtMs } = this.#state;
    const followed = this.#previous !== null && this.#previous.node !== this.#id && Number.isFinite(leaderContactAtMs);
    const silenceMs = followed ? rounded(nowMs - leaderContactAtMs) : null;
    this.#candidacy = { sinceMs: nowMs, campaign: cause, silenceMs, hint: this.#hint };
  }

  #leads({ term }: RoleStatus, nowMs: number): Observation {
    const { campaign, silenceMs, hint, sinceMs } = this.#candidacy ?? {
      campaign: "electionWon",
      silenceMs: null,
      hint: null,
      sinceMs: nowMs,
    };
    const askedMs = rounded(nowMs - sinceMs);
    const health = this.#health(nowMs);
    return {
      type: "leads",
      ...this.#origin(),
      term,
      campaign,
      previous: this.#previous,
      lastLedTerm: lastLedTerm(this.#state, this.#deps.firstTerm),
      silenceMs,
      hint,
      askedMs,
      health,
    };
  }

  #lost({ term }: RoleStatus, cause: Announcement["cause"], nowMs: number, errorCode: string | null): Lost {
    const led = this.#led;
    const contactMs = led === null ? Number.NaN : quorumContactMs(this.#state, led, nowMs);
    const quorumSilenceMs = Number.isFinite(contactMs) ? rounded(nowMs - contactMs) : null;
    // A leader whose disk hangs tells a successor to campaign too, which has nothing to do with an earlier transfer.
    const handOver = cause === "diskStalled" && this.#handOver !== led?.transfer ? null : this.#handOver;
    this.#handOver = null;
    this.#lastLost = {
      type: "lost",
      ...this.#origin(),
      term,
      cause,
      errorCode,
      quorumSilenceMs,
      answering: led === null ? [] : answeringAt(this.#state, led, contactMs),
      stopped: this.#history.stoppedSince(this.#clock.wallMs() - (quorumSilenceMs ?? 0)),
      transfer: handOver && { to: handOver.to, by: handOver.by },
      natsEchoMs: null,
      health: this.#health(nowMs),
    };
    return this.#lastLost;
  }

  #missed({ term }: RoleStatus, leader: NodeId, { to, cause }: Announcement, nowMs: number): Observation {
    const { leaderContactAtMs } = this.#state;
    const silenceMs = Number.isFinite(leaderContactAtMs) ? rounded(nowMs - leaderContactAtMs) : null;
    const health = this.#health(nowMs);
    return {
      type: "missed",
      ...this.#origin(),
      leader,
      term,
      role: to.role,
      cause,
      silenceMs,
      hint: this.#hint,
      health,
    };
  }

  #health(nowMs: number): NodeHealth {
    const sinceMs = nowMs - HEALTH_WINDOW_MS;
    const wallAheadMs = this.#clock.wallMs() - nowMs;
    const owesMs = nowMs - this.#state.diskBusySinceMs;
    const lostAtMs = this.#natsLostAtMs;
    const { diskFull, reconnects } = this.#conditions();
    return {
      stops: [
        ...this.#monitor.stallsSince(sinceMs).map(({ kind, untilMs, forMs }) => ({
          kind,
          atMs: Math.round(untilMs + wallAheadMs),
          forMs: rounded(forMs),
        })),
        ...this.#sleeps.filter(({ atMs }) => atMs >= sinceMs + wallAheadMs),
      ],
      diskOwesMs: Number.isFinite(owesMs) ? rounded(owesMs) : null,
      syncMaxMs: rounded(Math.max(0, ...this.#syncs.filter(({ atMs }) => atMs >= sinceMs).map(({ forMs }) => forMs))),
      natsLostAtMs: lostAtMs === null || lostAtMs < sinceMs ? null : Math.round(lostAtMs + wallAheadMs),
      connected: this.#state.connected,
      diskFull,
      reconnects,
    };
  }

  /**
   * The load is added just before an observation is emitted, because collections are reported a
   * few turns after they end.
   */
  #withLoad(observation: Observation, untilMs: number): Observation {
    if (observation.type !== "lost") return observation;
    const { quorumSilenceMs, health } = observation;
    const overMs = Math.max(this.#state.timing.electionTimeoutMinMs, quorumSilenceMs ?? 0, health.diskOwesMs ?? 0);
    const time = { fromMs: untilMs - overMs, untilMs };
    const load = {
      overMs,
      clientsMs: rounded(this.#clientsTime.within(time)),
      collectingMs: rounded(this.#collectingTime.within(time)),
      memoryPercent: this.#conditions().memoryPercent,
    };
    const lost = { ...observation, load };
    if (this.#lastLost === observation) this.#lastLost = lost;
    return lost;
  }

  /** Records the duration of a sync. Only syncs that could still become the longest in the health window are kept. */
  #synced(nowMs: number): void {
    const forMs = nowMs - this.#diskBusySinceMs;
    if (!Number.isFinite(forMs)) return;
    while ((this.#syncs.at(-1)?.forMs ?? Number.POSITIVE_INFINITY) <= forMs) this.#syncs.pop();
    this.#syncs.push({ atMs: nowMs, forMs });
    if ((this.#syncs[0]?.atMs ?? nowMs) < nowMs - HEALTH_WINDOW_MS) this.#syncs.shift();
  }

  /**
   * Emits an observation. After a lost quorum it first measures a round trip to NATS, to see whether NATS is the cause.
   */
  #emitWithEcho(observation: Observation): void {
    if (observation.type !== "lost" || observation.cause !== "lostQuorum") return this.#emit(observation);
    const sentAtMs = this.#clock.nowMs();
    const answered = (natsEchoMs: number): void => {
      timer.cancel();
      const more = { ...observation, natsEchoMs };
      this.#lastLost = more;
      this.#emit(more);
    };
    const timer = this.#clock.at(sentAtMs + ECHO_WAIT_MS, () => answered(ECHO_WAIT_MS));
    this.#deps.bus.echo().then(
      () => answered(rounded(this.#clock.nowMs() - sentAtMs)),
      () => undefined, // The connection is gone, so the timer emits the observation.
    );
  }

  #emit(observation: Observation): void {
    this.#history.handle(observation);
    this.#deps.onObservation(observation);
    this.#publish(observation);
  }

  #publish(observation: Observation): void {
    const { bus, clusterId } = this.#deps;
    // "testimony" is the name of an observation on the wire, which other versions and subscribers rely on.
    if (!bus.emit({ type: "testimony", clusterId, testimony: observation })) this.#undelivered.push(observation);
  }

  #handleEvent(from: NodeId, event: unknown): void {
    if (from === this.#id || typeof event !== "object" || event === null || !("testimony" in event)) return;
    // Another cluster of this name uses the same subjects.
    if (!("clusterId" in event) || event.clusterId !== this.#deps.clusterId) return;
    const observation = parseObservation(from, event.testimony);
    if (observation !== null) this.#history.handle(observation);
  }
}

/** Returns the term of the entry before the no-op of a leader that has just been elected, or 0. */
function lastLedTerm({ log, term }: ServerState, firstTerm = 0): Term {
  const last = termAt(log, lastIndexWithTermAtMost(log, lastPosition(log).index, term - 1)) ?? 0;
  return last === firstTerm ? 0 : last;
}

/** Returns the other voters that had answered the leader, with a vote or later, shortly before `atMs` or after it. */
function answeringAt(state: ServerState, leader: Leader, atMs: number): NodeId[] {
  return [...leader.progress.values()]
    .filter(({ member }) => isVoter(configurationOf(state.log), member))
    .filter((progress) => contactOf(progress).hasAnswered && isResponsive(state, progress, atMs))
    .map(({ member }) => member.id);
}

const rounded = (ms: number): number => Math.round(ms * 10) / 10;
