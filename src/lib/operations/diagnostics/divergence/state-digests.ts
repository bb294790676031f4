/**
 * Hashes the state at indexes that all members choose alike, without exchanging messages.
 *
 * - Under load, these are the multiples of a power of two that grows with the size of the state, so the cost for each
 *   entry is constant. Members that choose different powers still share the multiples of the larger one.
 * - When the log is idle, it is the last index. The pause between two such digests also grows
 *   with the size of the state.
 *
 * Invariant: a digest is computed only from a state that belongs to one index, and never while a
 * snapshot is being restored.
 */
import { createHash } from "node:crypto";
import type { Index } from "../../../raft/core/types.ts";
import type { SnapshotStream } from "../../../raft/driver/apply/checked-state-machine.ts";
import type { Clock } from "../../../raft/ports/clock.ts";
import type { StateDigest, StatePart } from "../../../raft/ports/divergence.ts";

export const STRIDE_MIN = 1024;
/** Under load, at most this many bytes of state are hashed for each entry. */
const BYTES_PER_ENTRY = 64;
/** On an idle log, at most this many bytes of state are hashed for each millisecond. */
const IDLE_BYTES_PER_MS = 100;

/** Hashing rests after each slice, so that requests do not wait behind it. */
const SLICE_BYTES = 64 * 1024;
const REST_MS = 2;

const KEPT_MAX = 64;

export interface ComparedState {
  /** Whether `capture` would first have to finish long work. That digest is left out. */
  isBusy?(): boolean;
  /** Captures the state now. It leaves out a part whose snapshots may differ for equal states. */
  capture(): readonly (readonly [StatePart, SnapshotStream])[];
  /** Estimates the size of what `capture` returns. */
  bytes(): number;
}

export class StateDigests {
  readonly #state: ComparedState;
  readonly #clock: Clock;
  #kept: StateDigest[] = [];
  #unreported: StateDigest[] = [];
  /** The index that the state belongs to, or null if it is not known. */
  #index: Index | null = null;
  #last: { readonly index: Index; readonly atMs: number };
  #measuredBytes = 0;
  #isHashing = false;
  #isClosed = false;

  constructor(state: ComparedState, clock: Clock) {
    this.#state = state;
    this.#clock = clock;
    this.#last = { index: 0, atMs: clock.nowMs() };
  }

  applied(index: Index): void {
    this.#index = index;
    if (index % STRIDE_MIN !== 0) return;
    const stride = 2 ** Math.ceil(Math.log2(Math.max(STRIDE_MIN, this.#bytes / BYTES_PER_ENTRY)));
    if (index % stride === 0) void this.#hash(index);
  }

  restoring(): void {
    this.#index = null;
  }

  /**
   * Hashes the state if it is still that of `index`, and the pause is over. A member that follows a peer's example
   * waits only half as long, which brings the members' pauses into phase.
   */
  idleAt(index: Index, by: "self" | "peer"): void {
    if (index !== this.#index || index === this.#last.index) return;
    const pauseMs = this.#bytes / IDLE_BYTES_PER_MS / (by === "peer" ? 2 : 1);
    if (this.#clock.nowMs() - this.#last.atMs >= pauseMs) void this.#hash(index);
  }

  digestAt(part: StatePart, index: Index): string | null {
    return this.#kept.find((kept) => kept.part === part && kept.index === index)?.digest ?? null;
  }

  /** Returns the digests that were computed since the last call. */
  takeNew(): StateDigest[] {
    return this.#unreported.splice(0);
  }

  close(): void {
    this.#isClosed = true;
  }

  get #bytes(): number {
    return Math.max(this.#state.bytes(), this.#measuredBytes);
  }

  async #hash(index: Index): Promise<void> {
    if (this.#isHashing || this.#state.isBusy?.()) return;
    this.#isHashing = true;
    this.#last = { index, atMs: this.#clock.nowMs() };
    const parts = this.#state.capture();
    let bytes = 0;
    try {
      for (const [part, chunks] of parts) {
        const hashed = await this.#hashChunks(chunks);
        if (hashed === null) return;
        bytes += hashed.bytes;
        this.#keep({ part, index, digest: hashed.digest });
      }
      this.#measuredBytes = bytes;
    } catch {
      // The state machine cannot produce a snapshot. The node reports that when it needs one.
    } finally {
      for (const [, chunks] of parts) void chunks.return();
      this.#isHashing = false;
    }
  }

  /** Returns null if the node stops meanwhile. */
  async #hashChunks(chunks: SnapshotStream): Promise<{ digest: string; bytes: number } | null> {
    const hash = createHash("sha256");
    let bytes = 0;
    let restedAt = 0;
    for await (const chunk of chunks) {
      hash.update(chunk);
      bytes += chunk.length;
      if (bytes - restedAt < SLICE_BYTES) continue;
      restedAt = bytes;
      await new Promise<void>((resolve) => this.#clock.at(this.#clock.nowMs() + REST_MS, resolve));
      if (this.#isClosed) return null;
    }
    return { digest: hash.digest("hex").slice(0, 16), bytes };
  }

  #keep(digest: StateDigest): void {
    this.#kept = [...this.#kept, digest].slice(-KEPT_MAX);
    this.#unreported = [...this.#unreported, digest].slice(-KEPT_MAX);
  }
}
