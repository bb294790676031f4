/**
 * Compares the states of a cluster's nodes for `waitForSync`. Each worker hashes its own state, and the
 * supervisor compares the digests that belong to one index. `compared-state.ts` of the library says which
 * parts of a state qualify.
 */
import { createHash } from "node:crypto";
import { GraftError } from "../../lib/errors.ts";
import type { ComparedReplica } from "../../lib/operations/diagnostics/divergence/compared-state.ts";
import type { Clock } from "../../lib/platform/clock.ts";
import { inTimeSlices } from "../../lib/platform/time-slices.ts";
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { StateDigest, StatePart } from "../../lib/service/ports/divergence.ts";

/** A cautious estimate of how fast a state is written out and hashed while all nodes do the same. */
const BYTES_PER_MS = 10_000;

/** Runs in a node's worker. Returns the digests that it can compute within `withinMs`, which may be none. */
export async function digestsOf(replica: ComparedReplica, withinMs: number, clock: Clock): Promise<StateDigest[]> {
  const { state } = replica;
  const index = replica.index();
  if (index === null || state.isBusy?.() || state.bytes() > withinMs * BYTES_PER_MS) return [];
  const deadlineMs = clock.nowMs() + withinMs;
  const parts = state.capture();
  const digests: StateDigest[] = [];
  try {
    for (const [part, chunks] of parts) {
      const hash = createHash("sha256");
      for await (const chunk of inTimeSlices(chunks, clock)) {
        if (clock.nowMs() > deadlineMs) return digests;
        hash.update(chunk);
      }
      digests.push({ part, index, digest: hash.digest("hex") });
    }
  } catch {
    // The state machine cannot produce a snapshot. The node reports that when it needs one.
  } finally {
    for (const [, chunks] of parts) void chunks.return();
  }
  return digests;
}

export interface NodeDigest extends StateDigest {
  readonly node: NodeId;
}

const LIKELY_CAUSES: Readonly<Record<StatePart, string>> = {
  machine:
    "The likely cause is a state machine that is not deterministic, because it uses Math.random(), the time, I/O or a variable outside " +
    "its state. Pass such values in the command. Otherwise, check that all nodes " +
    "run the same version of it.",
  store:
    "The built-in store is deterministic, so the likely cause is a data folder that was changed, or a bug in graft-ts.",
};

/** Returns the error STATE_DIVERGED if two digests of one part and one index differ, and otherwise null. */
export function divergenceIn(digests: readonly NodeDigest[]): GraftError | null {
  for (const { part, index } of digests) {
    const sides = new Map<string, NodeId[]>();
    for (const { node, digest } of digests.filter((one) => one.part === part && one.index === index))
      sides.set(digest, [...(sides.get(digest) ?? []), node]);
    if (sides.size < 2) continue;
    const nodes = [...sides.values()].map((side) => side.join(", ")).join(" | ");
    const what = part === "machine" ? "state machine" : "store";
    const finding = `the nodes have applied the same log up to index ${index}, but hold ${sides.size} different states of the ${what}`;
    return new GraftError("STATE_DIVERGED", `${finding}: ${nodes}. ${LIKELY_CAUSES[part]}`, { nodes, index, part });
  }
  return null;
}
