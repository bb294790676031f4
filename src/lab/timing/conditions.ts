/**
 * The network, disks and hosts on which a timing is tried. The simulator and a live cluster get
 * them as the same faults.
 */
import { cappedHeartbeatMs } from "../../lib/raft/core/extensions/lease.ts";
import type { NodeId, Timing } from "../../lib/raft/core/types.ts";
import type { Fault, LinkCondition } from "../faults/fault.ts";

export interface TimingConditions {
  /** From one node through NATS to another, and back. */
  readonly rttMs: number;
  /** Each message takes up to this much longer. */
  readonly jitterMs: number;
  /** The share of the messages between nodes that are lost. */
  readonly loss: number;
  readonly syncMs: number;
  /** Each process stands still for `pauseMs`, after running for `pauseEveryMs` on average. */
  readonly pauseMs: number;
  readonly pauseEveryMs: number;
}

export interface TimingSetting extends Omit<Timing, "earlyStartStepMs"> {
  readonly leaseMs: number;
}

/**
 * Returns the interval at which the leader really sends heartbeats, to a tenth of a ms. It is at
 * most a third of the lease.
 */
export const usedHeartbeatMs = ({ heartbeatMs, leaseMs }: Pick<TimingSetting, "heartbeatMs" | "leaseMs">): number =>
  Math.round(10 * cappedHeartbeatMs(heartbeatMs, leaseMs)) / 10;

/** Returns the faults of the network and the disks. Pauses come and go, so they are not among them. */
export function faultsOfConditions(
  { rttMs, jitterMs, loss, syncMs }: TimingConditions,
  nodes: readonly NodeId[],
): Fault<NodeId>[] {
  const faults: Fault<NodeId>[] = [];
  const onAllLinks = (condition: LinkCondition) =>
    faults.push({ type: "link", links: [{ from: null, to: null }], weather: condition });
  if (rttMs + jitterMs > 0) onAllLinks({ type: "delay", minMs: rttMs / 2, maxMs: rttMs / 2 + jitterMs });
  if (loss > 0) onAllLinks({ type: "drop", chance: loss });
  if (syncMs > 0) faults.push({ type: "disk", nodes, how: { type: "slow", ms: syncMs } });
  return faults;
}

/** Returns the time from the start of one pause to the start of the next. `random` is in [0, 1). */
export const nextPauseInMs = ({ pauseMs, pauseEveryMs }: TimingConditions, random: number): number =>
  pauseMs + 2 * random * pauseEveryMs;
