/**
 * The network, disks and hosts on which a timing is tried. The simulator and a live cluster get
 * them as the same distance and the same faults.
 */
import { cappedHeartbeatMs } from "../../lib/raft/core/extensions/lease.ts";
import { holderMarginMs, type NodeId, type Timing } from "../../lib/raft/core/types.ts";
import type { Fault } from "../faults/fault.ts";
import type { Distance } from "../faults/node-faults.ts";
import type { SiteLayout } from "../faults/sites.ts";

export interface TimingConditions extends Distance {
  /** With sites, the distance lies between them, and `rttMs` is the longest of their round trips. */
  readonly layout?: SiteLayout;
  /** The share of the messages between nodes that are lost. */
  readonly loss: number;
  readonly syncMs: number;
  /** Each process stands still for `pauseMs`, after running for `pauseEveryMs` on average. */
  readonly pauseMs: number;
  readonly pauseEveryMs: number;
}

export const NO_CONDITIONS: TimingConditions = {
  rttMs: 0,
  jitterMs: 0,
  loss: 0,
  syncMs: 0,
  pauseMs: 0,
  pauseEveryMs: 60_000,
};

export interface TimingSetting extends Omit<Timing, "earlyStartStepMs"> {
  readonly leaseMs: number;
}

export interface TimedCluster {
  readonly nodes: number;
  readonly conditions: TimingConditions;
  readonly setting: TimingSetting;
}

/** A lease runs from the sending of a heartbeat, and begins only when the responses have arrived. */
export const canHoldLease = (leaseMs: number, { rttMs }: TimingConditions): boolean =>
  rttMs < leaseMs - holderMarginMs(leaseMs);

/**
 * Returns the interval at which the leader really sends heartbeats, to a tenth of a ms. It is at
 * most a third of the lease.
 */
export const usedHeartbeatMs = ({ heartbeatMs, leaseMs }: Pick<TimingSetting, "heartbeatMs" | "leaseMs">): number =>
  Math.round(10 * cappedHeartbeatMs(heartbeatMs, leaseMs)) / 10;

/** Returns the distance of each node from NATS, or null if it has none. In a site, a node has only the jitter. */
export function distanceOf({ layout, rttMs, jitterMs }: TimingConditions): Distance | null {
  const distance = { rttMs: layout === undefined ? rttMs : 0, jitterMs };
  return distance.rttMs + jitterMs > 0 ? distance : null;
}

/** Returns the faults of lossy links and slow disks. Pauses come and go, so they are not among them. */
export function faultsOfConditions({ loss, syncMs }: TimingConditions, nodes: readonly NodeId[]): Fault<NodeId>[] {
  const faults: Fault<NodeId>[] = [];
  if (loss > 0)
    faults.push({ type: "link", links: [{ from: null, to: null }], weather: { type: "drop", chance: loss } });
  if (syncMs > 0) faults.push({ type: "disk", nodes, how: { type: "slow", ms: syncMs } });
  return faults;
}

/** Returns the time from the start of one pause to the start of the next. `random` is in [0, 1). */
export const nextPauseInMs = ({ pauseMs, pauseEveryMs }: TimingConditions, random: number): number =>
  pauseMs + 2 * random * pauseEveryMs;
