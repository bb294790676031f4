/**
 * Changes the lease duration of a running cluster. The leader starts a change when all voters prefer the same new
 * duration.
 *
 * Invariant: no holder counts on a longer lease than any voter or successor waits for (`heldLeaseMs` <=
 * `awaitedLeaseMs`, across servers). Servers learn of a change at different times, so the change takes two
 * configurations, as a membership change does:
 *
 * 1. The first one holds both durations. A holder uses the smaller one; voters and successors use the larger one.
 * 2. The second one holds only the new duration. The leader appends it when the first one is committed, every voter has
 *    stored it, and the old duration has passed since.
 *
 * A majority is not enough for step 2: the one voter that links an old holder to its successor might be the one that
 * still waits for the old, shorter duration. While a voter is down the cluster stays at step 1, which is safe.
 */

import { configurationIndex } from "../log.ts";
import type { Progress } from "../progress.ts";
import { configurationIn, type Leader, progressOf, type ServerState } from "../state.ts";
import { type Configuration, sameMember, waitMarginMs } from "../types.ts";

/**
 * Returns the configuration for the next step of a change, or null if none is due. The latest
 * configuration must be committed.
 */
export function changeLease(state: ServerState, leader: Leader, nowMs: number): Configuration | null {
  const configuration = configurationIn(state);
  if (configuration.nextLeaseMs === undefined) return beginChange(state, leader);
  const { nextLeaseMs, ...rest } = configuration;
  leader.oldLeasesEndAtMs ??= nowMs + rest.leaseMs + waitMarginMs(rest.leaseMs);
  if (nowMs < leader.oldLeasesEndAtMs) return null;
  if (!allOtherVoters(state, leader, ({ matchIndex }) => matchIndex >= configurationIndex(state.log))) return null;
  delete leader.oldLeasesEndAtMs;
  return { ...rest, leaseMs: nextLeaseMs };
}

function beginChange(state: ServerState, leader: Leader): Configuration | null {
  const configuration = configurationIn(state);
  const nextLeaseMs = state.preferences.leaseMs;
  if (nextLeaseMs === configuration.leaseMs) return null;
  const isAgreed = allOtherVoters(state, leader, ({ status }) => status?.leaseMs === nextLeaseMs);
  return isAgreed ? { ...configuration, nextLeaseMs } : null;
}

const allOtherVoters = (state: ServerState, leader: Leader, holds: (progress: Progress) => boolean): boolean =>
  configurationIn(state).voters.every((voter) => {
    const progress = progressOf(leader, voter);
    return progress === undefined ? sameMember(voter, state.self) : holds(progress);
  });
