/**
 * Takes and restores snapshots (Raft paper §7), and orders that work with the sending and receiving of chunks
 * (`snapshot-sender.ts`, `snapshot-receiver.ts`). The work is asynchronous and never blocks a batch.
 *
 * Invariants:
 * - One snapshot is written at a time. An incoming snapshot takes priority over a local one, because a node that needs
 *   the leader's snapshot has no state worth saving.
 * - If the disk is full or the state machine fails to produce a snapshot, only that snapshot is abandoned. The previous
 *   snapshot stays and the log is not compacted. A local snapshot is retried after more entries or when space is
 *   available.
 * - A transfer does not start over while its follower makes progress, unless the log must be compacted: it has grown
 *   far beyond its limit, or disk or memory is short. Otherwise a distant follower might never finish. A backup cannot
 *   wait for a transfer, so its snapshot is written at once, but is withheld from the core. The core then goes on
 *   sending the previous snapshot, and keeps the log after it.
 * - The latest snapshot is never replaced by one that ends earlier. The log may start right after the latest snapshot
 *   and would be unreadable without it.
 * - Damage that a transfer or a backup finds in a snapshot does not stop the node (see `snapshot-repair.ts`). Damage
 *   that a restore finds does, because the node then has no other copy of its state.
 */

import { type GraftError, reasonError } from "../../../errors.ts";
import type { Clock } from "../../../platform/clock.ts";
import { inTimeSlices } from "../../../platform/time-slices.ts";
import type { Event } from "../../core/event.ts";
import { configurationAt } from "../../core/log.ts";
import type { InstallSnapshot, Message } from "../../core/message.ts";
import { positionAt } from "../../core/snapshot.ts";
import type { ServerState } from "../../core/state.ts";
import type { Configuration, Index, LogPosition, NodeId, SnapshotMeta } from "../../core/types.ts";
import type { Applied, ReplicatedState } from "../../ports/application.ts";
import type { PinnedSnapshot, SnapshotSink, SnapshotStore } from "../../ports/snapshots.ts";
import { isDamage, isDiskFull, isRecoverable } from "./snapshot-errors.ts";
import { isWritingBehind, retryTimeMs, SnapshotPace } from "./snapshot-pace.ts";
import { SnapshotReceiver } from "./snapshot-receiver.ts";
import { SnapshotSender } from "./snapshot-sender.ts";

export const SNAPSHOT_CHUNK_BYTES = 64 * 1024;

/** A restore reads this much in each turn of the event loop. */
const RESTORED_CHUNK_BYTES = 256 * 1024;

/**
 * The minimum time between attempts at an overdue snapshot. A failing attempt can be slow, and clients that retry at
 * once must not keep the node busy with such attempts.
 */
const OVERDUE_MS = 1000;

const DAMAGED_BACKUP = "the snapshot is damaged on the node's disk; the node writes a new one, so repeat the backup";

/** Why a snapshot is taken. Only a compaction may end the transfers of the previous snapshot. */
type Purpose = "compaction" | "backup" | "repair";

export interface SnapshotHandlers extends Pick<Clock, "afterInput" | "nowMs"> {
  push(event: Event): void;
  send(message: Message): void;
  failed(error: unknown): void;
  /** Called when the state machine fails to produce a snapshot. The previous snapshot is still valid. */
  missed(error: GraftError): void;
  /** Called when the disk has no space for a local or incoming snapshot, and not again until a snapshot succeeds. */
  noSpace(error: GraftError): void;
  /** Called once for each snapshot in which a transfer or a backup finds damage. */
  damaged(error: GraftError): void;
}

export class SnapshotManager {
  readonly #state: ServerState;
  readonly #store: SnapshotStore;
  readonly #stateMachine: ReplicatedState;
  readonly #pace: SnapshotPace;
  readonly #sender: SnapshotSender;
  readonly #receiver: SnapshotReceiver;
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
  /** The latest snapshot and the state that it holds, while the core does not know of it. */
  #withheld: { readonly snapshot: SnapshotMeta; readonly at: Applied } | null = null;
  /** The snapshots of which a read has failed. */
  readonly #unreadable = new WeakSet<SnapshotMeta>();
  /** The earliest time of the next attempt to replace a damaged snapshot. */
  #repairAtMs = Number.NEGATIVE_INFINITY;
  /** Serializes the operations on the store. */
  #queue: Promise<void> = Promise.resolve();

  /** `every` is the number of entries between two snapshots. `chunkBytesMax` limits the chunks that are sent. */
  constructor(
    state: ServerState,
    store: SnapshotStore,
    stateMachine: ReplicatedState,
    every: number,
    handlers: SnapshotHandlers,
    chunkBytesMax = SNAPSHOT_CHUNK_BYTES,
  ) {
    this.#state = state;
    this.#store = store;
    this.#stateMachine = stateMachine;
    this.#handlers = handlers;
    this.#pace = new SnapshotPace(every, { index: store.latest?.last.index ?? 0, bytes: store.latest?.bytes ?? 0 });
    this.#sender = new SnapshotSender({
      state,
      store,
      chunkBytesMax,
      enqueue: (work) => this.#enqueue(work),
      nowMs: () => handlers.nowMs(),
      send: (message) => handlers.send(message),
      progressed: () => this.#pace.sent(stateMachine.applied),
      isReadable: (snapshot) => !this.#unreadable.has(snapshot),
      readFailed: (snapshot, error) => this.#sendFailed(snapshot, error),
    });
    this.#receiver = new SnapshotReceiver({
      store,
      nowMs: () => handlers.nowMs(),
      push: (event) => handlers.push(event),
      received: (snapshot) => {
        this.#clearFailures();
        this.#adopt(snapshot, { index: snapshot.last.index, bytes: stateMachine.applied.bytes });
      },
      noSpace: (error) => this.#reportNoSpace(error),
    });
  }

  // Local snapshots are taken.

  /** Called after entries were applied. Takes a snapshot if one is due. */
  applied(): void {
    const { applied } = this.#stateMachine;
    this.#receiver.applied(applied.index);
    if (!this.#stateMachine.hasBacklog && this.#pace.isDue(applied)) this.takeNow();
  }

  /**
   * Takes a snapshot of the applied state even if none is due, unless another snapshot is being written or received.
   */
  takeNow(): void {
    this.#take("compaction");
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

  /** Takes the entries up to `index` out of the log, with a snapshot if need be. Call this after each batch. */
  dropEntries(index: Index): void {
    const { log, snapshot } = this.#state;
    if (log.base.index >= index || log.durableIndex < index || this.#stateMachine.restoring !== null) return;
    if ((snapshot?.last.index ?? 0) >= index) this.#handlers.push({ type: "dropEntries", index });
    else if ((this.#store.latest?.last.index ?? 0) < index && !this.#pace.hasMissed && !this.#stateMachine.hasBacklog)
      this.takeNow();
  }

  /** Retries a failed snapshot. It is called when the disk has space again. */
  retry(): void {
    if (this.#pace.hasMissed) this.takeNow();
  }

  #take(purpose: Purpose): void {
    if (this.#taking || this.#receiver.isWriting) return;
    // A withheld snapshot may be all that the compaction needs, and it frees the disk space of the previous one.
    if (purpose === "compaction") this.#reportWithheld();
    const { applied } = this.#stateMachine;
    const { index } = applied;
    const last = positionAt(this.#state, index);
    if (last === null) return;
    this.#taking = true;
    const configuration = configurationAt(this.#state.log, index);
    const chunks = this.#stateMachine.snapshot();
    this.#enqueue(async () => {
      const begunMs = this.#handlers.nowMs();
      try {
        if (this.#receiver.isWriting || !this.#mayReplaceLatest(index)) return;
        const snapshot = await this.#writeSnapshot(applied, last, configuration, chunks);
        this.#clearFailures();
        this.#withheld = { snapshot, at: applied };
        if (purpose === "compaction") this.#reportWithheld();
        else this.poll(this.#handlers.nowMs());
      } catch (error) {
        if (!isRecoverable(error)) throw error;
        this.#recordFailure(error, begunMs);
        if (purpose === "compaction") this.#pace.missed(applied);
      } finally {
        void chunks.return();
        this.#taking = false;
        this.#writing = null;
      }
    });
  }

  /** Returns whether a snapshot that ends at `index` may be written. `snapshot-repair.ts` explains the exception. */
  #mayReplaceLatest(index: Index): boolean {
    if (index === this.damaged?.last.index) return this.#state.role.name !== "leader";
    return index > (this.#store.latest?.last.index ?? 0);
  }

  async #writeSnapshot(
    begun: Applied,
    last: LogPosition,
    configuration: Configuration,
    chunks: AsyncIterable<Uint8Array>,
  ): Promise<SnapshotMeta> {
    const sink = await this.#store.begin(last, configuration);
    this.#writing = sink;
    const isBehind = (): boolean => isWritingBehind(begun, this.#stateMachine.applied, sink.offset);
    try {
      for await (const chunk of inTimeSlices(chunks, this.#handlers, isBehind)) await sink.write(chunk);
      return await sink.commit();
    } catch (error) {
      if (isRecoverable(error)) await sink.abort();
      throw error;
    }
  }

  #recordFailure(error: GraftError, begunMs: number): void {
    this.#missedBy = error;
    this.#repairAtMs = retryTimeMs(begunMs, this.#handlers.nowMs());
    this.#isStateMachineBroken = !isDiskFull(error);
    if (this.#isStateMachineBroken) this.#handlers.missed(error);
    else this.#reportNoSpace(error);
  }

  #reportNoSpace(error: GraftError): void {
    if (!this.#isOutOfSpace) this.#handlers.noSpace(error);
    this.#isOutOfSpace = true;
  }

  #clearFailures(): void {
    this.#missedBy = null;
    this.#isStateMachineBroken = false;
    this.#isOutOfSpace = false;
  }

  // The core learns of a new snapshot.

  /** Reports a withheld snapshot once no follower needs the previous one. Call this after each batch of steps. */
  poll(nowMs: number): void {
    if (this.#withheld === null || this.#sender.isNeededToReach(this.#withheld.at.index, nowMs)) return;
    this.#reportWithheld();
  }

  #reportWithheld(): void {
    if (this.#withheld === null) return;
    const { snapshot, at } = this.#withheld;
    this.#adopt(snapshot, at);
    this.#handlers.push({ type: "snapshotSaved", snapshot });
  }

  /** Makes the latest snapshot the one that is sent to followers, and from which the next interval counts. */
  #adopt({ bytes }: SnapshotMeta, at: Applied): void {
    this.#withheld = null;
    this.#pace.taken(at, bytes);
    this.#sender.offerLatest();
  }

  // Snapshots are sent, received, restored and backed up.

  sendChunks(to: NodeId, last: LogPosition, offset: number): void {
    this.#sender.sendChunks(to, last, offset);
  }

  saveChunk(chunk: InstallSnapshot): void {
    const { term } = this.#state;
    this.#enqueue(() => this.#receiver.saveChunk(term, chunk));
  }

  /** Restores the state machine from the latest snapshot, and then reports the snapshot's entries as applied. */
  restore(): void {
    this.#stateMachine.awaitRestore();
    this.#enqueue(async () => {
      const { latest } = this.#store;
      if (latest === null) throw new Error("the snapshot to be restored no longer exists");
      await this.#stateMachine.restore(latest.last.index, latestChunks(this.#store));
      this.#handlers.push({ type: "applied", index: this.#stateMachine.appliedIndex });
    });
  }

  /**
   * Pins a snapshot that covers the applied entry `index`, and takes one if necessary.
   * @throws GraftError DISK_FULL, SNAPSHOT_FAILED or OVERLOADED
   */
  async pinCovering(index: Index): Promise<PinnedSnapshot> {
    const isCovered = (): boolean => this.damaged === null && (this.#store.latest?.last.index ?? -1) >= index;
    // A snapshot that is being written may end before `index`, and keeps a newer one from starting.
    if (!isCovered() && this.#taking) await this.#queue;
    if (!isCovered()) {
      this.#take("backup");
      await this.#queue;
    }
    // The previous snapshot is kept only to spare a follower a new start, so it gives its space to the backup.
    if (!isCovered() && this.#withheld !== null && isDiskFull(this.#missedBy)) {
      this.#reportWithheld();
      this.#take("backup");
      await this.#queue;
    }
    if (isCovered()) return this.#noticingDamage(this.#store.pin());
    const reason = "the node cannot take a snapshot now";
    throw this.#missedBy ?? reasonError("OVERLOADED", reason);
  }

  #enqueue(work: () => Promise<void>): void {
    this.#queue = this.#queue.then(work).catch((error: unknown) => this.#handlers.failed(error));
  }

  // A read finds damage.

  /** The latest snapshot if it is known to be damaged, and otherwise null. */
  get damaged(): SnapshotMeta | null {
    const { latest } = this.#store;
    return latest !== null && this.#unreadable.has(latest) ? latest : null;
  }

  /** Writes a snapshot in place of the damaged one, unless it is too early for that. */
  replaceDamaged(nowMs: number): void {
    if (nowMs < this.#repairAtMs || this.#stateMachine.hasBacklog) return;
    if (this.#mayReplaceLatest(this.#stateMachine.appliedIndex)) this.#take("repair");
  }

  #noticingDamage(pinned: PinnedSnapshot): PinnedSnapshot {
    const failed = (error: unknown): never => {
      if (!isDamage(error)) throw error;
      this.#recordDamage(pinned.meta, error);
      throw reasonError("SNAPSHOT_UNREADABLE", DAMAGED_BACKUP);
    };
    return { ...pinned, read: (offset, length) => pinned.read(offset, length).catch(failed) };
  }

  /** Windows and SMB shares may not keep a replaced file readable. The transfer then starts over with the latest. */
  #sendFailed(snapshot: SnapshotMeta, error: unknown): void {
    if (isDamage(error)) this.#recordDamage(snapshot, error);
    else if (snapshot !== this.#store.latest) this.#unreadable.add(snapshot);
    else throw error;
  }

  #recordDamage(snapshot: SnapshotMeta, error: GraftError): void {
    if (!this.#unreadable.has(snapshot)) this.#handlers.damaged(error);
    this.#unreadable.add(snapshot);
  }

  // The other parts of the driver ask for the state of the work.

  /** The applied entries after the latest snapshot, which the log keeps in memory. */
  get sinceLatest(): { readonly entries: number; readonly bytes: number } {
    return this.#pace.sinceTaken(this.#stateMachine.applied);
  }

  get latestBytes(): number {
    return this.#store.latest?.bytes ?? 0;
  }

  get writtenBytes(): number {
    return this.#writing?.offset ?? 0;
  }

  /** Whether the node needs the leader's snapshot, and had no space for it when the last chunk arrived. */
  get lacksSpaceToReceive(): boolean {
    return this.#receiver.lacksSpace;
  }

  /** Whether a local snapshot is being written. */
  get isTaking(): boolean {
    return this.#taking;
  }

  /** Whether the state machine keeps failing to produce snapshots and the log must not grow further. */
  get isOverdue(): boolean {
    return this.#isStateMachineBroken && this.#pace.isOverdue(this.#stateMachine.applied);
  }
}

/** Yields the data of the latest snapshot from its beginning. */
export async function* latestChunks(store: Pick<SnapshotStore, "read">): AsyncIterable<Uint8Array> {
  for (let offset = 0; ; ) {
    const chunk = await store.read(offset, RESTORED_CHUNK_BYTES);
    if (chunk.length === 0) return;
    yield chunk;
    offset += chunk.length;
  }
}
