/**
 * Sends a snapshot to followers, in chunks (Raft paper §7).
 *
 * The sender reads from a pin of the snapshot that the core knows. That is the latest one, unless a backup has written
 * a newer one during a transfer (see `snapshot-manager.ts`).
 *
 * Invariant: once a read of a snapshot has failed, no further chunk of that snapshot is sent.
 */
import { messageBytes, windowBytes } from "../../core/extensions/send-window.ts";
import type { Message } from "../../core/message.ts";
import type { ServerState } from "../../core/state.ts";
import type { Index, LogPosition, NodeId, SnapshotMeta } from "../../core/types.ts";
import type { PinnedSnapshot, SnapshotStore } from "../../ports/snapshots.ts";

/** The most chunks in flight to one follower. Its send window may allow fewer and smaller ones. */
const CHUNKS_IN_FLIGHT_MAX = 8;

/** A replaced snapshot is not kept for a follower that has stalled for this long. */
const STALL_MS_MAX = 30_000;

interface Transfer {
  /** The follower has acknowledged all bytes before this offset. */
  readonly offset: number;
  readonly sentTo: number;
  /** The follower's `matchIndex` when it was last looked at. After the snapshot, it shows the follower's progress. */
  readonly matchIndex?: Index;
  /** When the transfer began, or the follower last stored more of the snapshot or of the log after it. */
  readonly advancedAtMs: number;
}

export interface SnapshotSenderDeps {
  readonly state: ServerState;
  readonly store: SnapshotStore;
  readonly chunkBytesMax: number;
  /** Runs `work` after all earlier operations on the store. */
  enqueue(work: () => Promise<void>): void;
  nowMs(): number;
  send(message: Message): void;
  /** Called when a transfer begins or advances. */
  progressed(): void;
  isReadable(snapshot: SnapshotMeta): boolean;
  /** Makes the snapshot count as unreadable, or throws if the error must stop the node. */
  readFailed(snapshot: SnapshotMeta, error: unknown): void;
}

export class SnapshotSender {
  readonly #deps: SnapshotSenderDeps;
  /** The snapshot that followers get, or null if the node has none. */
  #offered: PinnedSnapshot | null;
  /** The followers that receive the offered snapshot, or have received it. */
  readonly #transfers = new Map<NodeId, Transfer>();

  constructor(deps: SnapshotSenderDeps) {
    this.#deps = deps;
    this.#offered = deps.store.latest === null ? null : deps.store.pin();
  }

  /** Ends the transfers of the offered snapshot, and offers the latest one in its place. */
  offerLatest(): void {
    const before = this.#offered;
    this.#offered = this.#deps.store.pin();
    this.#transfers.clear();
    if (before !== null) this.#deps.enqueue(() => before.release());
  }

  /** Returns whether a follower still needs the offered snapshot, or the log after it, to reach the entry `index`. */
  isNeededToReach(index: Index, nowMs: number): boolean {
    const { role } = this.#deps.state;
    if (role.name !== "leader" || this.#offered === null || !this.#deps.isReadable(this.#offered.meta)) return false;
    let isNeeded = false;
    for (const [id, before] of this.#transfers) {
      const progress = role.progress.get(id);
      if (progress === undefined || progress.matchIndex >= index) continue;
      const { mode, matchIndex } = progress;
      const hasAdvanced = mode !== "snapshot" && matchIndex !== before.matchIndex;
      if (hasAdvanced) this.#transfers.set(id, { ...before, matchIndex, advancedAtMs: nowMs });
      isNeeded ||= hasAdvanced || nowMs - before.advancedAtMs < STALL_MS_MAX;
    }
    return isNeeded;
  }

  /**
   * Sends chunks to the follower `to`, which has acknowledged the snapshot up to `offset`. A follower that has made
   * progress gets a full window of chunks. The first chunk, and a chunk that may have been lost, is sent alone.
   */
  sendChunks(to: NodeId, last: LogPosition, offset: number): void {
    const { state, chunkBytesMax } = this.#deps;
    const window = state.role.name === "leader" ? state.role.progress.get(to)?.window : undefined;
    if (window === undefined) return;
    const before = this.#transfers.get(to);
    const isFurther = before !== undefined && offset > before.offset;
    const hasAdvanced = before === undefined || isFurther;
    if (hasAdvanced) this.#deps.progressed();
    let sentTo = isFurther ? Math.max(offset, before.sentTo) : offset;
    const bytes = this.#offered?.meta.bytes ?? 0;
    const chunkBytes = Math.min(chunkBytesMax, messageBytes(window));
    const inFlightBytes = Math.min(CHUNKS_IN_FLIGHT_MAX * chunkBytesMax, windowBytes(window));
    const end = isFurther ? Math.min(bytes, offset + inFlightBytes) : offset + 1;
    for (; sentTo < end; sentTo += chunkBytes) this.#sendChunk(to, last, sentTo, chunkBytes);
    this.#transfers.set(to, { offset, sentTo, advancedAtMs: hasAdvanced ? this.#deps.nowMs() : before.advancedAtMs });
  }

  /** Reads and sends one chunk, unless another snapshot is offered by then or this node is no longer the leader. */
  #sendChunk(to: NodeId, last: LogPosition, offset: number, chunkBytes: number): void {
    const { state } = this.#deps;
    const { term } = state;
    this.#deps.enqueue(async () => {
      const snapshot = this.#offered;
      if (snapshot?.meta.last.index !== last.index) return;
      const data = await this.#read(snapshot, offset, chunkBytes);
      if (data === null || state.role.name !== "leader" || state.term !== term) return;
      const { configuration, bytes } = snapshot.meta;
      const body = { type: "installSnapshot", last, configuration, totalBytes: bytes, offset, data } as const;
      this.#deps.send({ from: state.self, to, term, body });
    });
  }

  /** Returns null if the snapshot is unreadable. */
  async #read(snapshot: PinnedSnapshot, offset: number, length: number): Promise<Uint8Array | null> {
    if (!this.#deps.isReadable(snapshot.meta)) return null;
    try {
      return await snapshot.read(offset, length);
    } catch (error) {
      this.#deps.readFailed(snapshot.meta, error);
      return null;
    }
  }
}
