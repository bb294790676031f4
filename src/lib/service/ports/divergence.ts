/**
 * The port through which the driver shows what it applies, and the reports that members exchange
 * to compare their replicas.
 */
import type { Index, Member, NodeId } from "../../raft/core/types.ts";
import type { ClientResponse } from "./client-listener.ts";

export interface ApplyObserver {
  /** Called once the node is connected. */
  start(): void;
  /**
   * Called right after each entry, while the state is that of `index`. `response` is null
   * unless the entry is a command.
   */
  applied(index: Index, response: ClientResponse | null): void;
  /** Called before a snapshot replaces the state. The state belongs to no index until the next call of `applied`. */
  restoring(): void;
  close(): void;
}

/** The entries from `from` to `to`, inclusive. */
export interface IndexRange {
  readonly from: Index;
  readonly to: Index;
}

/** The digests of the results of a range, one for each `step` entries. The last part may be shorter. */
export interface RangeDigests extends IndexRange {
  readonly step: number;
  readonly digests: readonly number[];
}

/** The built-in store, or the application's state machine. */
export type StatePart = "store" | "machine";

export interface StateDigest {
  readonly part: StatePart;
  readonly index: Index;
  readonly digest: string;
}

/** The sender of a report has found that its replica differs from that of `peer`. */
export interface Difference {
  readonly peer: Member;
  readonly kind: "results" | "state";
  readonly index: Index;
}

export interface DigestReport {
  readonly clusterId: string;
  readonly member: Member;
  readonly results: RangeDigests | null;
  readonly states: readonly StateDigest[];
  /** Replaces the differences of the sender's earlier reports. */
  readonly differences: readonly Difference[];
}

/** A member whose replica differs from the others, although all have applied the same log. */
export interface Divergence {
  readonly node: NodeId;
  /** Whether the results of a command differed, or only the states. */
  readonly kind: "results" | "state";
  /**
   * The first index at which a difference was seen. States are compared only at some indexes, so they
   * may have parted earlier.
   */
  readonly index: Index;
  /** The members that differ from `node`. */
  readonly differsFrom: readonly NodeId[];
  /** False if the members are evenly divided. Each side is then reported, and either may be right. */
  readonly isOutvoted: boolean;
}
