/**
 * Names what slows a node down: its disk, a round trip that is too long for the leader's lease, or queued commands or
 * reads. Each is an alarm, and is logged when it begins and when it ends. The monitor only reads the core's state.
 */

import type { Logger } from "../../platform/log.ts";
import type { Lease } from "../../raft/core/effect.ts";
import { majorityHasSpace } from "../../raft/core/extensions/full-disks.ts";
import { heartbeatIntervalMs } from "../../raft/core/extensions/lease.ts";
import { HUNG_SYNC_MS, ownSyncMs, pendingSyncMs, SLOW_SYNC_MS } from "../../raft/core/extensions/sync-time.ts";
import { configurationIn, type ServerState } from "../../raft/core/state.ts";
import { heldLeaseMs, holderMarginMs, type Term } from "../../raft/core/types.ts";
import type { Alarm, EndedAlarm } from "../operator/node-status.ts";
import { AlarmCondition } from "./alarm-condition.ts";
import type { CpuWaits, HandlerCause, SyncCause } from "./cpu-waits.ts";

const SAMPLE_EVERY_MS = 100;

const COMMAND_WAIT_MS_MAX = 2_000;
/** A read is refused soon after this, so a longer wait is seldom seen. */
const READ_WAIT_MS_MAX = 400;

export interface SlownessDeps {
  readonly state: ServerState;
  readonly log: Logger;
  readonly cpuWaits: CpuWaits;
  /** Returns how long the oldest command has waited for its turn. */
  readonly commandWaitMs: () => number;
  readonly readWaitMs: () => number;
}

export class SlownessMonitor {
  readonly #deps: SlownessDeps;
  readonly #disk: AlarmCondition;
  readonly #lease: AlarmCondition;
  readonly #queue: AlarmCondition;
  readonly #reads: AlarmCondition;
  #sampleAtMs = Number.NEGATIVE_INFINITY;
  #lastLease: Lease | null = null;
  /** How long a majority took to answer the heartbeat that last renewed the lease, or 0 without a lease. */
  #roundTripMs = 0;

  constructor(deps: SlownessDeps) {
    const { state, log, cpuWaits } = deps;
    this.#deps = deps;
    this.#disk = new AlarmCondition(state, log, (ms, time) => diskAlarm(state, ms, cpuWaits.causeOf(ms, time)));
    this.#lease = new AlarmCondition(state, log, (ms, time) => leaseAlarm(state, ms, cpuWaits.handlerDuring(time)));
    this.#queue = new AlarmCondition(state, log, (ms) => queueAlarm(state, ms));
    this.#reads = new AlarmCondition(state, log, (ms) => readsAlarm(state, ms));
  }

  get alarms(): Alarm[] {
    return this.#conditions.flatMap(({ alarm }) => alarm ?? []);
  }

  /** Whether a sync has recently been slow, so that its cause may have to be named. */
  get hasSlowSync(): boolean {
    return this.#disk.hasBadSample;
  }

  get #conditions(): AlarmCondition[] {
    return [this.#disk, this.#lease, this.#queue, this.#reads];
  }

  /** Returns the alarms that lasted while the leader of `term` was elected, and have ended since. */
  endedAlarmsAt(term: Term, nowMs: number): EndedAlarm[] {
    return this.#conditions.flatMap((condition) => condition.endedAlarmAt(term, nowMs) ?? []);
  }

  /** Call this after each batch of steps. Heartbeats cause enough of those, so the monitor needs no timer. */
  poll(nowMs: number, isDiskFull: boolean): void {
    const { state, commandWaitMs, readWaitMs } = this.#deps;
    if (state.lease !== this.#lastLease) this.#leaseChanged(nowMs);
    if (nowMs < this.#sampleAtMs) return;
    this.#sampleAtMs = nowMs + SAMPLE_EVERY_MS;
    // A full disk confirms no write either, but it has its own alarm.
    const isSyncing = !isDiskFull && pendingSyncMs(state, nowMs) > 0;
    this.#disk.sample(nowMs, isSyncing ? ownSyncMs(state, nowMs) : 0, SLOW_SYNC_MS);
    this.#lease.sample(nowMs, this.#roundTripMs, roundTripMsMax(state));
    // Without space the commands wait however few they are.
    const lacksSpace = isDiskFull || (state.role.name === "leader" && !majorityHasSpace(state, state.role, nowMs));
    this.#queue.sample(nowMs, lacksSpace ? 0 : commandWaitMs(), COMMAND_WAIT_MS_MAX);
    this.#reads.sample(nowMs, readWaitMs(), READ_WAIT_MS_MAX);
  }

  #leaseChanged(nowMs: number): void {
    const { state } = this.#deps;
    const { lease } = state;
    this.#lastLease = lease;
    const sentAtMs = lease === null ? nowMs : lease.untilMs + lease.marginMs - heldLeaseMs(configurationIn(state));
    this.#roundTripMs = nowMs - sentAtMs;
  }
}

/** With a longer round trip, a lease ends before the next heartbeat has renewed it. */
function roundTripMsMax(state: ServerState): number {
  const leaseMs = heldLeaseMs(configurationIn(state));
  return leaseMs === 0 ? Number.POSITIVE_INFINITY : leaseMs - holderMarginMs(leaseMs) - heartbeatIntervalMs(state);
}

/** A sync is timed on the Raft thread, so its time includes each wait of the process for a core. */
function diskAlarm({ self: { id } }: ServerState, syncMs: number, why: SyncCause): Alarm {
  if (syncMs > HUNG_SYNC_MS) {
    const message = `the disk of ${id} hangs: a sync has not ended within ${syncMs} ms`;
    return { type: "diskHung", node: id, values: { syncMs }, message };
  }
  const sync = `a sync has taken ${syncMs} ms`;
  const messages = {
    disk: `the disk of ${id} is slow: ${sync}, while its event loop was on time. Check its volume`,
    cpu: `${id} is short of CPU: ${sync}, and its event loop was held up for ${why.waitedPercent}% of the time`,
    unknown: `the disk of ${id} is slow, or the node is short of CPU: ${sync}. If graft_event_loop_delay_seconds is high too, check its CPU, and otherwise its volume`,
  };
  const message = why.handler === undefined ? messages[why.cause ?? "unknown"] : `on ${id}, ${sync}, ${heldUpBy(why)}`;
  return { type: "diskSlow", node: id, values: { syncMs, ...why }, message };
}

const heldUpBy = ({ handler, handlerKind, waitedPercent }: Partial<HandlerCause>): string =>
  `while the event loop was held up for ${waitedPercent}% of the time, mostly by handlers, and above all by the ${handlerKind} ${JSON.stringify(handler)}: make that handler faster`;

/**
 * The leader cannot tell whether it is slow itself or all links are, and longer timeouts would keep a slow leader in
 * office. So they come last. The advised lease holds a heartbeat interval and two round trips, and the timeouts leave
 * half as much again.
 */
function leaseAlarm(state: ServerState, roundTripMs: number, cause: HandlerCause | null): Alarm {
  const { timing, self } = state;
  const roundedUp = (ms: number): number => Math.ceil(ms / 50) * 50;
  const leaseMs = heldLeaseMs(configurationIn(state));
  const advisedLeaseMs = roundedUp(2 * roundTripMs + timing.heartbeatMs);
  const advisedTimeoutMinMs = Math.max(timing.electionTimeoutMinMs, roundedUp(1.5 * advisedLeaseMs));
  const advisedTimeoutMaxMs = Math.max(timing.electionTimeoutMaxMs, 2 * advisedTimeoutMinMs);
  const lapse = `the lease of ${leaseMs} ms keeps lapsing, because a majority takes ${roundTripMs} ms to answer the leader ${self.id}`;
  const advice = `check its connection to NATS and its CPU, and try another leader with graft members lead. If that one is as slow, give every node leaseMs ${advisedLeaseMs} and election timeouts of ${advisedTimeoutMinMs} to ${advisedTimeoutMaxMs} ms`;
  return {
    type: "leaseTooShort",
    node: self.id,
    message: cause === null ? `${lapse}: ${advice}` : `${lapse}, ${heldUpBy(cause)}`,
    values: { roundTripMs, leaseMs, advisedLeaseMs, advisedTimeoutMinMs, advisedTimeoutMaxMs, ...cause },
  };
}

const queueAlarm = ({ self: { id } }: ServerState, waitMs: number): Alarm => ({
  type: "commandsQueued",
  node: id,
  message: `commands wait ${waitMs} ms for their turn on the leader ${id}: the clients send more than the cluster commits`,
  values: { waitMs },
});

const readsAlarm = ({ self: { id } }: ServerState, waitMs: number): Alarm => ({
  type: "readsQueued",
  node: id,
  message: `reads wait ${waitMs} ms for their turn on the leader ${id}: its connection or its CPU cannot keep up`,
  values: { waitMs },
});
