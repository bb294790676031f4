/**
 * The arithmetic of the drills: the longest time that each step can take in a sound, idle cluster, and
 * bounds as sums of named steps.
 *
 * Invariant: no bound uses a constant or a measurement of the library, because a bug there would
 * then raise its own bound.
 */

import { COST_MS } from "../../environment/host.ts";
import { latencyOf } from "../../environment/link-conditions.ts";
import type { EpisodeSite } from "../../faults/episodes.ts";

export interface DrillSite extends EpisodeSite {
  /** Those that have run before the drills. */
  readonly workloads: readonly string[];
  /** The bandwidth of each node's link in bytes per second. */
  readonly nodeRate: number;
}

/** Milliseconds, by what they are allowed for. */
export type TimeBound = Readonly<Record<string, number>>;

export interface StepTimes {
  /** From a node to NATS, or back. */
  readonly hopMs: number;
  /** From a node to another one and back. */
  readonly roundTripMs: number;
  /** From a client to a node, or back. */
  readonly clientMs: number;
  readonly syncMs: number;
  readonly appendMs: number;
  readonly commitMs: number;
  /** Whole calls of a client. A read waits for the heartbeat round before its own. */
  readonly readMs: number;
  readonly writeMs: number;
  /** What one more byte adds on its way from a node to another. */
  readonly byteMs: number;
}

/** A small message may wait behind one of this size for each node. */
const FRAME_BYTES = 300;
/** An append waits for the one before it, and one of the two may begin a segment, which takes a second sync. */
const APPEND_SYNCS = 3;

export function stepTimesOf({ network, distanceMs, nodeRate, nodes, cpuFactor = 0, ...site }: DrillSite): StepTimes {
  const latencyMs = latencyOf(network).hopMs[1];
  const syncMs = site.syncMs[1];
  const byteMs = 1000 / nodeRate + cpuFactor * COST_MS.byte;
  const hopMs = latencyMs + distanceMs / 2 + nodes * (FRAME_BYTES * byteMs + cpuFactor * COST_MS.call);
  const roundTripMs = 4 * hopMs;
  const clientMs = latencyMs + hopMs;
  const appendMs = APPEND_SYNCS * syncMs;
  const commitMs = roundTripMs + appendMs;
  const readMs = 2 * clientMs + 2 * roundTripMs;
  const writeMs = 2 * clientMs + commitMs;
  return { hopMs, roundTripMs, clientMs, syncMs, appendMs, commitMs, readMs, writeMs, byteMs };
}

export const totalMs = (bound: TimeBound): number => Object.values(bound).reduce((sum, ms) => sum + ms, 0);

export const msText = (ms: number): string => `${Number(ms.toFixed(1))} ms`;

export function boundText(bound: TimeBound): string {
  const terms = Object.entries(bound).flatMap(([name, ms]) => (ms > 0 ? `${msText(ms)} for ${name}` : []));
  return `${msText(totalMs(bound))} (${terms.join(", ")})`;
}
