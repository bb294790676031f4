/** The options of the simulated cluster (`Lab`), and the data that it keeps about each server. */
import type { Effect } from "../../../../src/lib/raft/core/effect.ts";
import type { Entry } from "../../../../src/lib/raft/core/entry.ts";
import type { Event } from "../../../../src/lib/raft/core/event.ts";
import type { ServerState } from "../../../../src/lib/raft/core/state.ts";
import type {
  HardState,
  LogPosition,
  Member,
  NodeId,
  SnapshotMeta,
  Term,
  Timing,
} from "../../../../src/lib/raft/core/types.ts";
import type { Arriving } from "./lab-snapshots.ts";

export type Persist = Extract<Effect, { type: "persist" }>;

/** A write that the core has requested and that is not durable yet. */
export interface Write {
  readonly effect: Persist;
  readonly dueAtMs: number;
}

/** One recorded step of a server: the event, its time, and the effects that the core returned. */
export interface Taken {
  readonly event: Event;
  readonly nowMs: number;
  readonly effects: readonly Effect[];
}

/** One run of a server, from a start to the next crash. */
export interface Instance {
  readonly first: ServerState;
  readonly taken: Taken[];
  readonly state: ServerState;
}

export interface LabNode {
  readonly id: NodeId;
  member: Member;
  /** The hard state on disk, which survives a crash. */
  disk: HardState;
  /** The log on disk, including the entries that a snapshot covers. entries[i] has the index i + 1. */
  entries: Entry[];
  /** The latest snapshot on disk. */
  snapshot: SnapshotMeta | null;
  /** The received part of a leader's snapshot. A crash loses it. */
  arriving: Arriving | null;
  /** Events that are queued for the server, and are delivered after its current step. */
  news: Event[];
  /** The entries that the state machine has applied since the server started. */
  applied: Entry[];
  /** The state of the server's Raft core, or null while the server is down. */
  state: ServerState | null;
  writes: Write[];
  wakeAtMs: number;
  instances: number;
  /** The rate of the node's clock, relative to true time. */
  readonly clockRate: number;
}

export interface LabOptions {
  readonly ids: readonly NodeId[];
  readonly seed: number;
  readonly timing?: Timing;
  /** The hard state on each disk before the first start. By default the disks are empty. */
  readonly disks?: Readonly<Record<NodeId, HardState>>;
  /** The initial voters, by default all servers. The others start without a configuration and wait to be added. */
  readonly voters?: readonly NodeId[];
  /**
   * For each server, the index and term of the last entry of its initial log. All earlier entries have the same term.
   */
  readonly lasts?: Readonly<Record<NodeId, LogPosition>>;
  /** Initial logs that span several terms, given as the term of each entry. */
  readonly logs?: Readonly<Record<NodeId, readonly Term[]>>;
  /** Makes every write durable at once. Otherwise writes wait for `persist` or `run`. */
  readonly promptDisk?: boolean;
  /** The fraction of messages that are lost. The default is 0. */
  readonly lossRate?: number;
  /** The duration of the leader's lease. The default is 0, which turns leases off. */
  readonly leaseMs?: number;
  /** Each clock runs at a rate between 1 - drift and 1 + drift. The default is 0. */
  readonly drift?: number;
  readonly priorities?: Readonly<Record<NodeId, number>>;
  /** Records every step, so that a test can replay it. */
  readonly record?: boolean;
}
