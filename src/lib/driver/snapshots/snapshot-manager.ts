/**
 * Takes, sends and receives snapshots, beside the drain and never in it.
 *
 * Laws: one snapshot is being written at a time; one that arrives goes before one of our own, since a node that needs it has
 * nothing worth taking. A piece is written only where the last one ended; the answer always says where that is. Pieces of two
 * leaders are never put together: their snapshots of one position hold the same state, but need not be the same bytes. A
 * snapshot for which the disk has no room, or which the machine does not give, is given up, and nothing else is: the one before
 * it stays, the log is not cut. One of our own is tried again after some more entries, or when there is room; one that was
 * arriving, when its leader sends again.
 * A snapshot whose receivers get further is not replaced meanwhile, unless the log grows out of all proportion: under load the
 * next would come before the last piece has left, and a receiver that is far away would begin anew for ever. The latest is never
 * replaced by one that ends before it: the log may have begun anew behind it, and could not be read without it.
 */
import type { Event } from "../../core/event.ts";
import { configurationAt } from "../../core/log.ts";
import type { InstallSnapshot, Message } from "../../core/message.ts";
import { messageBytes, windowBytes } from "../../core/send-window.ts";
import { positionAt } from "../../core/snapshot.ts";
import type { ServerState } from "../../core/state.ts";
import type { Configuration, LogPosition, NodeId, SnapshotMeta, Term } from "../../core/types.ts";
import { type GraftError, isGraftError } from "../../errors.ts";
import type { Clock } from "../../ports/clock.ts";
import type { SnapshotSink, SnapshotStore } from "../../ports/snapshots.ts";
import type { StateMachineHost } from "../apply/state-machine-host.ts";
import { inTimeSlices } from "../apply/time-slices.ts";
import { type Applied, SnapshotPace } from "./snapshot-pace.ts";

export const SNAPSHOT_CHUNK_BYTES = 64 * 1024;

/** The most chunks in flight to one follower. Its send window may allow fewer and smaller ones. */
const CHUNKS_IN_FLIGHT_MAX = 8;

/** A machine may work long on a snapshot that it then does not give: clients that ask again at once must not keep the node at that. */
const OVERDUE_MS = 1000;

interface Receiver {
  /** It has all before this. */
  readonly offset: number;
  readonly sentTo: number;
}

export interface SnapshotHandlers extends Pick<Clock, "afterInput"> {
  push(event: Event): void;
  send(message: Message): void;
  failed(error: unknown): void;
  /** The machine gave no snapshot; what there was before is still there. */
  missed(error: GraftError): void;
  /** The disk has no room for one, be it our own or one that arrives. Told once, until there is one. */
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
  /** The machine gave no snapshot when last asked. */
  #isStateMachineBroken = false;
  /** When an overdue one may next be tried. */
  #overdueAtMs = Number.NEGATIVE_INFINITY;
  /** There was no room for the last one, and that was told. */
  #isOutOfSpace = false;
  /** Who needs the latest. */
  readonly #receivers = new Map<NodeId, Receiver>();
  #arriving: { readonly term: Term; readonly last: LogPosition; readonly sink: SnapshotSink } | null = null;
  /** Work on the store, one after the other. */
  #queue: Promise<void> = Promise.resolve();

  /** `every`: entries between two snapshots. `pieceBytes`: the largest chunk that is sent. */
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

  /** More has been applied: perhaps enough for a snapshot. */
  applied(): void {
    const { applied } = this.#host;
    if (this.#arriving !== null && this.#arriving.last.index <= applied.index) this.#arriving = null; // the log was quicker
    if (this.#pace.isDue(applied)) this.takeNow();
  }

  /** Of all that is applied, whether one is due or not; none while another is on its way. */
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
        const snapshot = await this.#writeSnapshot(last, configuration, chunks);
        this.#taken(applied, snapshot);
        this.#handlers.push({ type: "snapshotSaved", snapshot });
      } catch (error) {
        if (!isRecoverable(error)) throw error;
        this.#isStateMachineBroken = !isDiskFull(error);
        if (this.#isStateMachineBroken) this.#handlers.missed(error);
        else this.#reportNoSpace(error);
        this.#pace.missed(applied);
      } finally {
        void chunks.return();
        this.#taking = false;
      }
    });
  }

  #reportNoSpace(error: GraftError): void {
    if (!this.#isOutOfSpace) this.#handlers.noSpace(error);
    this.#isOutOfSpace = true;
  }

  /** One of our own is being written. */
  get isTaking(): boolean {
    return this.#taking;
  }

  /** The machine gives no snapshot, and the log must not grow any more. */
  get isOverdue(): boolean {
    return this.#isStateMachineBroken && this.#pace.isOverdue(this.#host.applied);
  }

  /** For each command that is refused meanwhile: without commands nothing is applied, and nothing else would try again. */
  takeOverdue(nowMs: number): void {
    if (nowMs < this.#overdueAtMs) return;
    this.#overdueAtMs = nowMs + OVERDUE_MS;
    this.takeNow();
  }

  #taken(at: Applied, { bytes }: SnapshotMeta): void {
    this.#isStateMachineBroken = false;
    this.#isOutOfSpace = false;
    this.#pace.taken(at, bytes);
    this.#receivers.clear();
  }

  /** The disk has room again: what is due and found none is taken now. */
  retry(): void {
    if (this.#pace.hasMissed) this.takeNow();
  }

  async #writeSnapshot(
    last: LogPosition,
    configuration: Configuration,
    chunks: AsyncIterable<Uint8Array>,
  ): Promise<SnapshotMeta> {
    const sink = await this.#store.begin(last, configuration);
    try {
      for await (const chunk of inTimeSlices(chunks, this.#handlers)) await sink.write(chunk);
      return await sink.commit();
    } catch (error) {
      if (isRecoverable(error)) await sink.abort();
      throw error;
    }
  }

  /**
   * `to` has the snapshot up to `offset`. Who has got further is sent as many pieces as may be under way; the first piece goes
   * alone, and so does one that may have been lost.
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

  /** Unless another snapshot has taken its place, or this node leads no more. */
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
      // Of another leader, heard before the latest was here.
      if (latest !== null && latest.last.index > chunk.last.index) return;
      // Still on its way when its leader began with a newer one.
      if (this.#arriving?.term === term && this.#arriving.last.index > chunk.last.index) return;
      if (latest?.last.index === chunk.last.index) {
        this.#handlers.push({ type: "snapshotReceived", snapshot: latest }); // the last piece once more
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

  /** The machine takes up the latest snapshot; then it has applied all up to its end. */
  restore(): void {
    this.#host.awaitRestore();
    this.#enqueue(async () => {
      const { latest } = this.#store;
      if (latest === null) throw new Error("the snapshot to be taken up is gone");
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

/** It costs the snapshot alone. */
const isRecoverable = (error: unknown): error is GraftError =>
  isDiskFull(error) || (isGraftError(error) && error.code === "SNAPSHOT_FAILED");

/** The data of the latest snapshot, from its beginning. */
export async function* latestChunks(store: SnapshotStore): AsyncIterable<Uint8Array> {
  for (let offset = 0; ; ) {
    const chunk = await store.read(offset, SNAPSHOT_CHUNK_BYTES);
    if (chunk.length === 0) return;
    yield chunk;
    offset += chunk.length;
  }
}
