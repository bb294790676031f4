/**
 * The sentinel checks a live cluster's safety from the frames that its nodes exchange.
 *
 * It only listens, so it cannot affect the cluster, and it draws no conclusions from frames that it missed. Clusters
 * that share a name but have different cluster ids are checked separately.
 */
import type { Index, Term } from "../../../lib/raft/core/types.ts";
import type { AppliedMessage } from "../../../lib/service/ports/applied.ts";
import type { Frame } from "../../../lib/wire/codec-types.ts";
import { AppliedEntries } from "./applied.ts";
import { Commitments } from "./commitments.ts";
import { Elections } from "./elections.ts";
import { type OnViolation, ViolationLog } from "./invariants.ts";

/** Counts of what a sentinel has observed. They distinguish a clean run from one in which nothing was observed. */
export interface SentinelStats {
  readonly frames: number;
  /** The highest term observed. */
  readonly term: Term;
  /** The number of terms in which a leader was observed. */
  readonly leaders: number;
  readonly committedIndex: Index;
  /** The number of comparisons between two nodes' applied entries. */
  readonly comparisons: number;
}

interface ClusterCheckers {
  readonly elections: Elections;
  readonly commitments: Commitments;
  readonly applied: AppliedEntries;
}

/** Bounds the memory that a sender of made-up cluster ids can consume. */
const CLUSTERS_MAX = 16;

export class Sentinel {
  readonly #onViolation: OnViolation;
  readonly #clusters = new Map<string, ClusterCheckers>();
  #frames = 0;

  constructor(onViolation: OnViolation) {
    this.#onViolation = onViolation;
  }

  handle(frame: Frame): void {
    this.#frames += 1;
    const checkers = this.#of(frame.clusterId);
    if (frame.message === null || checkers === null) return;
    checkers.elections.handle(frame, frame.message);
    checkers.commitments.handle(frame.message);
  }

  handleApplied({ clusterId, member, block }: AppliedMessage): void {
    this.#of(clusterId)?.applied.handle(member, block);
  }

  get sighted(): SentinelStats {
    const clusters = [...this.#clusters.values()];
    const highest = (of: (checkers: ClusterCheckers) => number): number => Math.max(0, ...clusters.map(of));
    return {
      frames: this.#frames,
      term: highest(({ elections }) => elections.highestTerm),
      leaders: clusters.reduce((sum, { elections }) => sum + elections.leaders, 0),
      committedIndex: highest(({ commitments }) => commitments.committedIndex),
      comparisons: clusters.reduce((sum, { applied }) => sum + applied.compared, 0),
    };
  }

  #of(clusterId: string): ClusterCheckers | null {
    const known = this.#clusters.get(clusterId);
    if (known !== undefined) return known;
    if (this.#clusters.size >= CLUSTERS_MAX) return null;
    const violations = new ViolationLog(this.#onViolation);
    const checkers = {
      elections: new Elections(violations),
      commitments: new Commitments(violations),
      applied: new AppliedEntries(violations),
    };
    this.#clusters.set(clusterId, checkers);
    return checkers;
  }
}
