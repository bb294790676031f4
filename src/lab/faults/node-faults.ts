/**
 * The faults of one node, as plain values that the supervisor sends to the node's worker. Each update is complete: a
 * fault that it does not include has ended.
 */
import type { Body } from "../../lib/raft/core/message.ts";
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { HitCounter } from "./hits.ts";

export interface NodeFaults {
  readonly links: readonly LinkFault[];
  /** The node has no connection to NATS and cannot open one. */
  readonly disconnected: boolean;
  /** All traffic to and from NATS is held back, and is delivered in order when the fault ends. */
  readonly clogged: boolean;
  readonly disk: DiskCondition;
  /** The next write to the log stops halfway, and the thread ends there. */
  readonly tornWrite: boolean;
  /** The speed of the node's clock. 1 is normal. */
  readonly clockRate: number;
  /** How far the node's wall clock is ahead. */
  readonly wallAheadMs: number;
  /** Blocks the node's event loop periodically, unless null. */
  readonly busy: { readonly busyMs: number; readonly everyMs: number } | null;
  /** Set by a measurement of timing, and by no fault. Once it is set, it stays. */
  readonly distance?: Distance;
}

/** How far the nodes are from each other. */
export interface Distance {
  /** From one node through NATS to another, and back. */
  readonly rttMs: number;
  /** Each message takes up to this much longer. */
  readonly jitterMs: number;
}

export interface LinkFault {
  /** null matches any node. */
  readonly from: NodeId | null;
  readonly to: NodeId | null;
  /** Earlier links of the same fault. Their messages are left out, so that one fault hits a message only once. */
  readonly except?: readonly Pick<LinkFault, "from" | "to">[];
  /** null matches any message type. */
  readonly types: readonly Body["type"][] | null;
  readonly effect: LinkEffect;
  /** That of the fault, which all its rules share. */
  readonly counter?: HitCounter | undefined;
}

export type LinkEffect =
  | { readonly type: "cut" | "hold" }
  | { readonly type: "drop" | "duplicate" | "corrupt"; readonly chance: number }
  /** With "reorder", each message has its own delay. With "delay", later messages wait for earlier ones. */
  | { readonly type: "delay" | "reorder"; readonly minMs: number; readonly maxMs: number };

/** What the faults of a disk do to it. Each kind of fault sets one field, so all kinds can act together. */
export interface DiskCondition {
  /** Each fsync takes this much longer. */
  readonly slowMs: number;
  /** Writes and fsyncs do not complete. */
  readonly stuck: boolean;
  /** The disk has no space. */
  readonly full: boolean;
  readonly failsFsync: boolean;
}

/** Returns how long the disk holds back an fsync. */
export const syncDelayMs = ({ stuck, slowMs }: DiskCondition): number => (stuck ? Number.POSITIVE_INFINITY : slowMs);
