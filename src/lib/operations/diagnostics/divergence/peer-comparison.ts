/**
 * Compares this node's digests with those of one peer, and remembers where they first differed.
 *
 * Invariant: a digest is compared only with this node's own digest of the same indexes. What one side has not applied
 * itself proves nothing, so a restart, a join or an installed snapshot is never taken for a difference.
 */
import type { Index, Member } from "../../../raft/core/types.ts";
import type {
  Difference,
  DigestReport,
  IndexRange,
  RangeDigests,
  StateDigest,
  StatePart,
} from "../../../service/ports/divergence.ts";
import { partsOf, type ResultDigests } from "./result-digests.ts";
import type { StateDigests } from "./state-digests.ts";

/** The most digests that wait for this node to catch up with the peer. */
const WAITING_MAX = 32;

export class PeerComparison {
  readonly peer: Member;
  #waitingRanges: RangeDigests[] = [];
  #waitingStates: StateDigest[] = [];
  /** The earliest and narrowest range in which the results are known to differ. */
  #results: IndexRange | null = null;
  readonly #states = new Map<StatePart, Index>();
  #ignoredIndex: Index = 0;

  constructor(peer: Member) {
    this.peer = peer;
  }

  get difference(): Difference | null {
    const { peer } = this;
    const stateIndex = Math.min(...this.#states.values());
    if (this.#results !== null && this.#results.to <= stateIndex)
      return { peer, kind: "results", index: this.#results.to };
    return this.#states.size === 0 ? null : { peer, kind: "state", index: stateIndex };
  }

  receive({ results, states }: DigestReport): void {
    if (results !== null) this.#waitingRanges = [...this.#waitingRanges, results].slice(-WAITING_MAX);
    this.#waitingStates = [...this.#waitingStates, ...states].slice(-WAITING_MAX);
  }

  /** The entry `index` has made the replicas equal, so earlier differences no longer matter. */
  ignoreUpTo(index: Index): void {
    this.#ignoredIndex = index;
    if (this.#results !== null && this.#results.from <= index) this.#results = null;
    for (const [part, first] of this.#states) if (first < index) this.#states.delete(part);
  }

  /** Returns the range in which the results differ, if it has just become earlier or narrower. */
  compareResults(own: ResultDigests): IndexRange | null {
    const before = this.#results;
    for (const range of this.#waitingRanges.filter(({ to }) => to <= own.last))
      partsOf(range).forEach((part, at) => {
        const digest = own.digestOf(part);
        if (digest !== null && part.from > this.#ignoredIndex) this.#record(part, digest === range.digests[at]);
      });
    this.#waitingRanges = this.#waitingRanges.filter(({ to }) => to > own.last);
    return this.#results === before ? null : this.#results;
  }

  compareStates(own: StateDigests): void {
    this.#waitingStates = this.#waitingStates.filter(({ part, index, digest }) => {
      if (index < this.#ignoredIndex) return false;
      const ownDigest = own.digestAt(part, index);
      if (ownDigest === null) return true;
      const first = this.#states.get(part) ?? index;
      if (ownDigest !== digest) this.#states.set(part, Math.min(first, index));
      else if (index >= first) this.#states.delete(part); // The states have become equal again.
      return false;
    });
  }

  #record(part: IndexRange, isEqual: boolean): void {
    const known = this.#results;
    if (isEqual) {
      // The peer has restarted and applied these entries again, this time with the same results.
      if (known !== null && part.from <= known.from && part.to >= known.to) this.#results = null;
    } else if (known === null || part.to < known.to || (part.to === known.to && part.from > known.from))
      this.#results = part;
  }
}
