/**
 * A sentinel: judges a cluster by what its nodes say to each other, and asks nobody.
 *
 * Law: it only hears, so it changes nothing; and what it has not heard, it does not judge. Clusters of one name, which
 * differ by their id, are judged each for itself.
 */
import type { Index, Term } from "../../../lib/core/types.ts";
import type { AppliedMessage } from "../../../lib/ports/applied.ts";
import type { Frame } from "../../../lib/ports/codec.ts";
import { AppliedEntries } from "./applied.ts";
import { Commitments } from "./commitments.ts";
import { Elections } from "./elections.ts";
import { type OnViolation, ViolationLog } from "./invariants.ts";

/** What a sentinel has seen, so that a silence can be told from a good run. */
export interface SentinelStats {
  readonly frames: number;
  /** The highest. */
  readonly term: Term;
  /** Of how many terms somebody was seen to lead. */
  readonly leaders: number;
  readonly committedIndex: Index;
  /** How often what one node had applied was held against another's. */
  readonly comparisons: number;
}

interface ClusterCheckers {
  readonly elections: Elections;
  readonly commitments: Commitments;
  readonly applied: AppliedEntries;
}

/** Whoever invents cluster ids is not believed for ever. */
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
