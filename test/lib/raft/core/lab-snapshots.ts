/**
 * Simulates snapshots for the lab. A snapshot always holds the committed entries up to its last index, so the lab
 * stores no bytes and only counts how many have arrived. A chunk is saved at once if it is the next one.
 *
 * A server that starts with a snapshot begins its log right after it, as if a leader had sent the snapshot. A test can
 * thus get a leader with a compacted log without first writing thousands of entries.
 */
import type { Effect } from "../../../../src/lib/raft/core/effect.ts";
import type { Entry } from "../../../../src/lib/raft/core/entry.ts";
import type { Event } from "../../../../src/lib/raft/core/event.ts";
import { configurationAt } from "../../../../src/lib/raft/core/log.ts";
import type { InstallSnapshot, Message } from "../../../../src/lib/raft/core/message.ts";
import { positionAt } from "../../../../src/lib/raft/core/snapshot.ts";
import type { ServerState } from "../../../../src/lib/raft/core/state.ts";
import type { LogPosition, SnapshotMeta, Term } from "../../../../src/lib/raft/core/types.ts";
import type { LabNode } from "./lab-node.ts";

export interface Arriving {
  readonly term: Term;
  readonly last: LogPosition;
  readonly offset: number;
}

const SNAPSHOT_BYTES = 100;
const CHUNK_BYTES = 40;

export class LabSnapshots {
  readonly #committed: readonly Entry[];

  /** `committed` is the list of committed entries, which the log invariants extend as the test runs. */
  constructor(committed: readonly Entry[]) {
    this.#committed = committed;
  }

  /**
   * Takes a snapshot of `node`, which is durable at once.
   * @throws if the node has applied nothing since its last snapshot
   */
  take(node: LabNode, state: ServerState): Event {
    const last = positionAt(state, state.appliedIndex);
    if (last === null || last.index <= (node.snapshot?.last.index ?? 0))
      throw new Error(`${node.id} has nothing new to take a snapshot of`);
    const configuration = configurationAt(state.log, last.index);
    node.snapshot = { last, configuration, bytes: SNAPSHOT_BYTES };
    return { type: "snapshotSaved", snapshot: node.snapshot };
  }

  /**
   * Returns the message with the requested snapshot chunk, or null if a newer snapshot has replaced the requested one.
   */
  chunk(node: LabNode, state: ServerState, wanted: Extract<Effect, { type: "sendSnapshot" }>): Message | null {
    const { to, last, offset } = wanted;
    if (node.snapshot?.last.index !== last.index) return null;
    const { configuration, bytes: totalBytes } = node.snapshot;
    const data = new Uint8Array(Math.min(CHUNK_BYTES, totalBytes - offset));
    const body = { type: "installSnapshot", last, configuration, totalBytes, offset, data } as const;
    return { from: state.self, to, term: state.term, body };
  }

  save(node: LabNode, { term }: ServerState, chunk: InstallSnapshot): Event {
    const { last, configuration, totalBytes } = chunk;
    if (node.snapshot?.last.index === last.index) return { type: "snapshotReceived", snapshot: node.snapshot };
    const goesOn = node.arriving?.term === term && node.arriving.last.index === last.index;
    const before = goesOn ? (node.arriving?.offset ?? 0) : 0;
    const offset = chunk.offset === before ? before + chunk.data.length : before;
    node.arriving = { term, last, offset };
    if (offset < totalBytes) return { type: "snapshotChunkSaved", last, offset };
    node.arriving = null;
    node.snapshot = { last, configuration, bytes: totalBytes };
    return { type: "snapshotReceived", snapshot: node.snapshot };
  }

  /** Returns the entries that a state machine holds after it has restored the snapshot. */
  contents({ last }: Pick<SnapshotMeta, "last">): Entry[] {
    return this.#committed.slice(0, last.index);
  }

  /**
   * Returns the log with which a server starts: its stored log, or the snapshot's entries if the stored log does not
   * contain the snapshot's last entry.
   */
  recovered({ snapshot, entries }: LabNode): Entry[] {
    if (snapshot === null || entries[snapshot.last.index - 1]?.term === snapshot.last.term) return entries;
    return this.contents(snapshot);
  }
}
