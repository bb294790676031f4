/**
 * Stores the chunks of the leader's snapshot (Raft paper §7).
 *
 * Invariants:
 * - A chunk is written only at the offset where the previous chunk ended, and the reply always reports that offset.
 * - Chunks from two leaders are never combined. Their snapshots of one position hold the same state, but their bytes
 *   may differ.
 * - After a snapshot did not fit on the disk, no chunk is answered until there is space for the whole snapshot. A
 *   leader of any version meanwhile repeats only one small chunk, and these chunks trigger the checks for space.
 */
import type { GraftError } from "../../../errors.ts";
import type { Event } from "../../core/event.ts";
import type { InstallSnapshot } from "../../core/message.ts";
import type { Index, LogPosition, SnapshotMeta, Term } from "../../core/types.ts";
import type { SnapshotSink, SnapshotStore } from "../../ports/snapshots.ts";
import { isDiskFull } from "./snapshot-errors.ts";
import { retryTimeMs } from "./snapshot-pace.ts";

export interface SnapshotReceiverDeps {
  readonly store: SnapshotStore;
  nowMs(): number;
  push(event: Event): void;
  /** Called when a snapshot has become the latest one, before the core learns of it. */
  received(snapshot: SnapshotMeta): void;
  noSpace(error: GraftError): void;
}

type Reception =
  | { readonly type: "idle" }
  | { readonly type: "writing"; readonly last: LogPosition; readonly term: Term; readonly sink: SnapshotSink }
  | { readonly type: "noSpace"; readonly last: LogPosition; readonly checkAtMs: number };

const IDLE: Reception = { type: "idle" };

export class SnapshotReceiver {
  readonly #deps: SnapshotReceiverDeps;
  #reception: Reception = IDLE;

  constructor(deps: SnapshotReceiverDeps) {
    this.#deps = deps;
  }

  get isWriting(): boolean {
    return this.#reception.type === "writing";
  }

  /** Whether the node needs a snapshot that does not fit on its disk. */
  get lacksSpace(): boolean {
    return this.#reception.type === "noSpace";
  }

  /** Gives up the snapshot if the node has caught up from the log first. */
  applied(index: Index): void {
    if (this.#reception.type !== "idle" && this.#reception.last.index <= index) this.#reception = IDLE;
  }

  /** Handles a chunk from the leader of `term`. No other operation on the store may be in progress. */
  async saveChunk(term: Term, chunk: InstallSnapshot): Promise<void> {
    const { store, push } = this.#deps;
    const { latest } = store;
    const reception = this.#reception;
    // The chunk comes from another leader and was queued before the latest snapshot was complete.
    if (latest !== null && latest.last.index > chunk.last.index) return;
    // The chunk was still in flight when its leader started to send a newer snapshot.
    if (reception.type === "writing" && reception.term === term && reception.last.index > chunk.last.index) return;
    // The last chunk was resent.
    if (latest?.last.index === chunk.last.index) return push({ type: "snapshotReceived", snapshot: latest });
    if (reception.type === "noSpace" && !(await this.#checkSpace(chunk, reception.checkAtMs))) return;
    try {
      await this.#writeChunk(term, chunk);
    } catch (error) {
      if (!isDiskFull(error)) throw error;
      await this.#abandon(chunk.last, error);
    }
  }

  /** Returns whether the snapshot fits now. Before `checkAtMs` it returns false without a check. */
  async #checkSpace({ last, configuration, totalBytes }: InstallSnapshot, checkAtMs: number): Promise<boolean> {
    const { store, nowMs } = this.#deps;
    const begunMs = nowMs();
    if (begunMs < checkAtMs) return false;
    if (await store.hasSpaceFor({ last, configuration, bytes: totalBytes })) return true;
    this.#reception = { type: "noSpace", last, checkAtMs: retryTimeMs(begunMs, nowMs()) };
    return false;
  }

  async #writeChunk(term: Term, chunk: InstallSnapshot): Promise<void> {
    const { push, received } = this.#deps;
    const sink = await this.#sinkFor(term, chunk);
    if (chunk.offset === sink.offset) await sink.write(chunk.data);
    if (sink.offset < chunk.totalBytes)
      return push({ type: "snapshotChunkSaved", last: chunk.last, offset: sink.offset });
    const snapshot = await sink.commit();
    this.#reception = IDLE;
    received(snapshot);
    push({ type: "snapshotReceived", snapshot });
  }

  async #sinkFor(term: Term, { last, configuration }: InstallSnapshot): Promise<SnapshotSink> {
    const before = this.#reception;
    if (before.type === "writing" && before.term === term && before.last.index === last.index) return before.sink;
    const sink = await this.#deps.store.begin(last, configuration);
    this.#reception = { type: "writing", last, term, sink };
    return sink;
  }

  async #abandon(last: LogPosition, error: GraftError): Promise<void> {
    const before = this.#reception;
    const nowMs = this.#deps.nowMs();
    this.#reception = { type: "noSpace", last, checkAtMs: retryTimeMs(nowMs, nowMs) };
    this.#deps.noSpace(error);
    if (before.type === "writing") await before.sink.abort();
  }
}
