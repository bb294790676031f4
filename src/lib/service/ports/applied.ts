/**
 * Digests of applied entries, which nodes publish so that an observer can compare them.
 *
 * Invariant: two nodes of one cluster publish the same `digest` for the same block. A difference means that they have
 * applied different entries.
 */
import type { Index, Member } from "../../raft/core/types.ts";

/** The number of entries in a block. On every node, a block starts right after a multiple of this number. */
export const BLOCK_ENTRIES = 256;

/** The entries from `from` to `to`, inclusive. */
export interface AppliedBlock {
  readonly from: Index;
  readonly to: Index;
  /** A hash of the entries' indexes, terms, types and contents, in hex. */
  readonly digest: string;
}

export interface AppliedMessage {
  readonly clusterId: string;
  readonly member: Member;
  readonly block: AppliedBlock;
}
