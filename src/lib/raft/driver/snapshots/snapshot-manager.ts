/**
 * Takes, sends and receives snapshots (Raft paper §7). The work is asynchronous and never blocks a drain.
 *
 * Invariants:
 * - One snapshot is written at a time. An incoming snapshot takes priority over a local one, because a node that needs
 *   the leader's snapshot has no state worth saving.
 * - A chunk is written only at the offset where the previous chunk ended, and the reply always reports that offset.
 * - Chunks from two leaders are never combined. Their snapshots of one position hold the same state, but their bytes
 *   may differ.
 * - If the disk is full or the state machine fails to produce a snapshot, only that snapshot is abandoned. The previous
 *   snapshot stays and the log is not compacted. A local snapshot is retried after more entries or when space is
 *   available, and an incoming one when the leader resends it.
 * - A snapshot is not replaced while followers make progress receiving it, unless the log grows far beyond its limit.
 *   Otherwise, under load, a distant follower would have to start over forever.
 * - The latest snapshot is never replaced by one that ends earlier. The log may start right after the latest snapshot
 *   and would be unreadable without it.
 */

import { type GraftError, isGraftError, reasonError } from "../../../errors.ts";
import type { Event } from "../../core/event.ts";
import { messageBytes, windowBytes } from "../../core/extensions/send-window.ts";
import { configurationAt } from "../../core/log.ts";
import type { InstallSnapshot, Message } from "../../core/message.ts";
import { positionAt } from "../../core/snapshot.ts";
import type { ServerState } from "../../core/state.ts";
import type { Configuration, Index, LogPosition, NodeId, SnapshotMeta, Term } from "../../core/types.ts";
import type { Clock } from "../../ports/clock.ts";
import type { PinnedSnapshot, SnapshotSink, SnapshotStore } from "../../ports/snapshots.ts";
import type { StateMachineHost } from "../apply/state-machine-host.ts";
import { inTimeSlices } from "../apply/time-slices.ts";
import { type Applied, isWritingBehind, SnapshotPace } from "./snapshot-pace.ts";

export const SNAPSHOT_CHUNK_BYTES = 64 * 1024;

/** A restore reads this much in each turn of the event loop. */
const RESTORED_CHUNK_BYTES = 256 * 1024;

/** The most chunks in flight to one follower. Its send window may allow fewer and smaller ones. */
const CHUNKS_IN_FLIGHT_MAX = 8;

/**
 * The minimum time between attempts at an overdue snapshot. A failing attempt can be slow, and clients that retry at
 * once must not keep the node busy with such attempts.
 */
const OVERDUE_MS = 1000;

interface Receiver {
  /** The follower has acknowledged all bytes before this offset. */
  readonly offset: number;
  readonly sentTo: number;
}

export interface SnapshotHandlers extends Pick<Clock, "afterInput" | "nowMs"> {
  push(event: Event): void;
  send(message: Message): void;
  failed(error: unknown): void;
  /** Called when the state machine fails to produce a snapshot. The previous snapshot is still valid. */
  missed(error: GraftError): void;
  /** Called when the disk has no space for a local or incoming snapshot, and not again until a snapshot succeeds. */
  noSpace(error: GraftError): void;
}

export class SnapshotManager {
  readonly #state: ServerState;
  readonly #store: SnapshotStore;
  readonly #host: StateMachineHost;
  readonly #pace: SnapshotPace;
  readonly #chunkBytesMax: number;
  readonly #handlers: SnapshotHandlers;
  #taking = false;
  /** The latest local snapshot, while it is being written. */
  #writing: SnapshotSink | null = null;
  /** The reason why the latest attempt to take a snapshot failed. */
  #missedBy: GraftError | null = null;
  /** True if the state machine failed at the last attempt to take a snapshot. */
  #isStateMachineBroken = false;
  /** The earliest time of the next attempt at an overdue snapshot. */
  #overdueAtMs = Number.NEGATIVE_INFINITY;
  /** True if `noSpace` has been called since the last successful snapshot. */
  #isOutOfSpace = false;
  /** The followers that are receiving the latest snapshot. */
  readonly #receivers = new Map<NodeId, Receiver>();
  #arriving: { readonly term: Term; readonly last: LogPosition; readonly sink: SnapshotSink } | null = null;
  /** Serializes the operations on the store. */
  #queue: Promise<void> = Promise.resolve();

  /** `every` is the number of entries between two snapshots. `chunkBytesMax` limits the chunks that are sent. */
  constructor(
    state: ServerState,
    store: SnapshotStore,
    host: StateMachineHost,
    every: number,
    handlers: SnapshotHandlers,
    chunkBytesMax = SNAPSHOT_CHUNK_BYTES,
  ) {
    this.#state = state;
    this.#store = store;
    this.#host = host;
    this.#chunkBytesMax = chunkBytesMax;
    this.#handlers = handlers;
    this.#pace = new SnapshotPace(every, { index: store.latest?.last.index ?? 0, bytes: store.latest?.bytes ?? 0 });
  }

  /** Called after entries were applied. Takes a snapshot if one is due. */
  applied(): void {
    const { applied } = this.#host;
    // The log caught up first.
    if (this.#arriving !== null && this.#arriving.last.index <= applied.index) this.#arriving = null;
    if (!this.#host.hasBacklog && this.#pace.isDue(applied)) this.takeNow();
  }

  /**
   * Takes a snapshot of the applied state even if none is due, unless another snapshot is being written or received.
   */
  takeNow(): void {
    if (this.#taking || this.#arriving !== null) return;
    const { applied } = this.#host;
    const { index } = applied;
    const last = positionAt(this.#state, index);
    if (last === null) return;
    this.#taking = true;
    const configuration = configurationAt(this.#state.log, index);
    const chunks = this.#host.snapshot();
    this.#enqueue(async () => {
      try {
        if (this.#arriving !== null || (this.#store.latest?.last.index ?? 0) >= index) return;
        const snapshot = await this.#writeSnapshot(applied, last, configuration, chunks);
        this.#taken(applied, snapshot);
        this.#handlers.push({ type: "snapshotSaved", snapshot });
      } catch (error) {
        if (!isRecoverable(error)) throw error;
        this.#missedBy = error;
        this.#isStateMachineBroken = !isDiskFull(error);
        if (this.#isStateMachineBroken) this.#handlers.missed(error);
        else this.#reportNoSpace(error);
        this.#pace.missed(applied);
      } finally {
        void chunks.return();
        this.#taking = false;
        this.#writing = null;
      }
    });
  }

  /**
   * Pins a snapshot that covers the applied entry `index`, and takes one if necessary.
   * @throws GraftError DISK_FULL, SNAPSHOT_FAILED or OVERLOADED
   */
  async pinCovering(index: Index): Promise<PinnedSnapshot> {
    const isCovered = (): boolean => (this.#store.latest?.last.index ?? -1) >= index;
    // A snapshot that is being written may end before `index`, and keeps a newer one from starting.
    if (!isCovered() && this.#taking) await this.#queue;
    if (!isCovered()) {
      this.takeNow();
      await this.#queue;
    }
    if (isCovered()) return this.#store.pin();
    const reason = "the node cannot take a snapshot now";
    throw this.#missedBy ?? reasonError("OVERLOADED", reason);
  }

  /** The applied entries after the latest snapshot, which the log keeps in memory. */
  get sinceLatest(): { readonly entries: number; readonly bytes: number } {
    return this.#pace.sinceTaken(this.#host.applied);
  }

  get latestBytes(): number {
    return this.#store.latest?.bytes ?? 0;
  }

  get writtenBytes(): number {
    return this.#writing?.offset ?? 0;
  }

  #reportNoSpace(error: GraftError): void {
    if (!this.#isOutOfSpace) this.#handlers.noSpace(error);
    this.#isOutOfSpace = true;
  }

  /** Whether a local snapshot is being written. */
  get isTaking(): boolean {
    return this.#taking;
  }

  /** Whether the state machine keeps failing to produce snapshots and the log must not grow further. */
  get isOverdue(): boolean {
    return this.#isStateMachineBroken && this.#pace.isOverdue(this.#host.applied);
  }

  /**
   * Takes a snapshot that cannot wait, at most once in OVERDUE_MS. It is called for each refused command, because
   * without new commands nothing is applied and nothing else would trigger a retry. The memory guard calls it too.
   */
  takeOverdue(nowMs: number): void {
    if (nowMs < this.#overdueAtMs) return;
    this.#overdueAtMs = nowMs + OVERDUE_MS;
    this.takeNow();
  }

  #taken(at: Applied, { bytes }: SnapshotMeta): void {
    this.#missedBy = null;
    this.#isStateMachineBroken = false;
    this.#isOutOfSpace = false;
    this.#pace.taken(at, bytes);
    this.#receivers.clear();
  }

  /** Retries a failed snapshot. It is called when the disk has space again. */
  retry(): void {
    if (this.#pace.hasMissed) this.takeNow();
  }

  async #writeSnapshot(
    begun: Applied,
    last: LogPosition,
    configuration: Configuration,
    chunks: AsyncIterable<Uint8Array>,
  ): Promise<SnapshotMeta> {
    const sink = await this.#store.begin(last, configuration);
    this.#writing = sink;
    const isBehind = (): boolean => isWritingBehind(begun, this.#host.applied, sink.offset);
    try {
      for await (const chunk of inTimeSlices(chunks, this.#handlers, isBehind)) await sink.write(chunk);
      return await sink.commit();
    } catch (error) {
      if (isRecoverable(error)) await sink.abort();
      throw error;
    }
  }

  /**
   * Sends chunks to the follower `to`, which has acknowledged the snapshot up to `offset`. A follower that has made
   * progress gets a full window of chunks. The first chunk, and a chunk that may have been lost, is sent alone.
   */
  sendChunks(to: NodeId, last: LogPosition, offset: number): void {
    const before = this.#receivers.get(to);
    const isFurther = before !== undefined && offset > before.offset;
    if (before === undefined || isFurther) this.#pace.sent(this.#host.applied);
    let sentTo = isFurther ? Math.max(offset, before.sentTo) : offset;
    const bytes = this.#store.latest?.bytes ?? 0;
    const { role } = this.#state;
    const window = role.name === "leader" ? role.progress.get(to)?.window : undefined;
    const chunkBytes = Math.min(this.#chunkBytesMax, messageBytes(window));
    const inFlightBytes = Math.min(CHUNKS_IN_FLIGHT_MAX * this.#chunkBytesMax, windowBytes(window));
    const end = isFurther ? Math.min(bytes, offset + inFlightBytes) : offset + 1;
    for (; sentTo < end; sentTo += chunkBytes) this.#sendChunk(to, last, sentTo, chunkBytes);
    this.#receivers.set(to, { offset, sentTo });
  }

  /** Reads and sends one chunk, unless the snapshot has been replaced or this node is no longer the leader. */
  #sendChunk(to: NodeId, last: LogPosition, offset: number, chunkBytes: number): void {
    const { term } = this.#state;
    this.#enqueue(async () => {
      const { latest } = this.#store;
      if (latest === null || latest.last.index !== last.index) return;
      const data = await this.#store.read(offset, chunkBytes);
      if (this.#state.role.name !== "leader" || this.#state.term !== term) return;
      const { configuration, bytes } = latest;
      const body = { type: "installSnapshot", last, configuration, totalBytes: bytes, offset, data } as const;
      this.#handlers.send({ from: this.#state.self, to, term, body });
    });
  }

  saveChunk(chunk: InstallSnapshot): void {
    const { term } = this.#state;
    this.#enqueue(async () => {
      const { latest } = this.#store;
      // The chunk comes from another leader and was queued before the latest snapshot was complete.
      if (latest !== null && latest.last.index > chunk.last.index) return;
      // The chunk was still in flight when its leader started to send a newer snapshot.
      if (this.#arriving?.term === term && this.#arriving.last.index > chunk.last.index) return;
      if (latest?.last.index === chunk.last.index) {
        this.#handlers.push({ type: "snapshotReceived", snapshot: latest }); // The last chunk was resent.
        return;
      }
      try {
        await this.#writeChunk(term, chunk);
      } catch (error) {
        if (!isDiskFull(error)) throw error;
        this.#reportNoSpace(error);
        const arriving = this.#arriving;
        this.#arriving = null;
        await arriving?.sink.abort();
      }
    });
  }

  async #writeChunk(term: Term, chunk: InstallSnapshot): Promise<void> {
    const sink = await this.#sinkFor(term, chunk);
    if (chunk.offset === sink.offset) await sink.write(chunk.data);
    if (sink.offset < chunk.totalBytes) {
      this.#handlers.push({ type: "snapshotChunkSaved", last: chunk.last, offset: sink.offset });
      return;
    }
    const snapshot = await sink.commit();
    this.#arriving = null;
    this.#taken({ index: snapshot.last.index, bytes: this.#host.applied.bytes }, snapshot);
    this.#handlers.push({ type: "snapshotReceived", snapshot });
  }

  /** Restores the state machine from the latest snapshot, and then reports the snapshot's entries as applied. */
  restore(): void {
    this.#host.awaitRestore();
    this.#enqueue(async () => {
      const { latest } = this.#store;
      if (latest === null) throw new Error("the snapshot to be restored no longer exists");
      await this.#host.restore(latest.last.index, latestChunks(this.#store));
      this.#handlers.push({ type: "applied", index: this.#host.appliedIndex });
    });
  }

  async #sinkFor(term: Term, { last, configuration }: InstallSnapshot): Promise<SnapshotSink> {
    const arriving = this.#arriving;
    if (arriving !== null && arriving.term === term && arriving.last.index === last.index) return arriving.sink;
    const sink = await this.#store.begin(last, configuration);
    this.#arriving = { term, last, sink };
    return sink;
  }

  #enqueue(work: () => Promise<void>): void {
    this.#queue = this.#queue.then(work).catch((error: unknown) => this.#handlers.failed(error));
  }
}

const isDiskFull = (error: unknown): error is GraftError => isGraftError(error) && error.code === "DISK_FULL";

/** Returns whether the error only fails this snapshot. Any other error stops the node. */
const isRecoverable = (error: unknown): error is GraftError =>
  isDiskFull(error) || (isGraftError(error) && error.code === "SNAPSHOT_FAILED");

/** Yields the data of the latest snapshot from its beginning. */
export async function* latestChunks(store: Pick<SnapshotStore, "read">): AsyncIterable<Uint8Array> {
  for (let offset = 0; ; ) {
    const chunk = await store.read(offset, RESTORED_CHUNK_BYTES);
    if (chunk.length === 0) return;
    yield chunk;
    offset += chunk.length;
  }
}
