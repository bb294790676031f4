/**
 * Hashes the replicated state, so that nodes can be compared. The hash covers exactly what the log determines: the
 * state machine and the sessions. Nodes that have applied the same entries have the same hash, whether they replayed
 * the log or restored a snapshot.
 */
import { createHash } from "node:crypto";
import type { Clock } from "../../platform/clock.ts";
import { inTimeSlices } from "../../platform/time-slices.ts";
import type { Index } from "../../raft/core/types.ts";
import type { StateMachineHost } from "./state-machine-host.ts";

/** The hash of a node's state at one log index. */
export interface StateHash {
  readonly appliedIndex: Index;
  /** The SHA-256, in hex, of the data that a snapshot at `appliedIndex` would hold. */
  readonly hash: string;
}

/** Hashes the current state. Entries that are applied during the computation do not affect the result. */
export async function hashOf(host: StateMachineHost, clock: Clock): Promise<StateHash> {
  while (host.restoring !== null) await host.restoring;
  const { appliedIndex } = host;
  const hash = createHash("sha256");
  for await (const chunk of inTimeSlices(host.snapshot(), clock)) hash.update(chunk);
  return { appliedIndex, hash: hash.digest("hex") };
}
