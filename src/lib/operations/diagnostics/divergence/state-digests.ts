/**
 * Hashes the state at the indexes that `digest-schedule.ts` chooses, and keeps the latest digests.
 *
 * Invariant: a digest is computed only from a state that belongs to one index, and never while a
 * snapshot is being restored.
 */

import { createHash } from "node:crypto";
import type { Clock } from "../../../platform/clock.ts";
import type { Index } from "../../../raft/core/types.ts";
import type { SnapshotStream } from "../../../raft/ports/application.ts";
import type { StateDigest, StatePart } from "../../../service/ports/divergence.ts";
import type { ComparedState } from "./compared-state.ts";
import { DigestSchedule, type Occasion } from "./digest-schedule.ts";

/** Hashing has a cooldown after each slice, so that requests do not wait behind it. */
const SLICE_BYTES = 64 * 1024;
const COOLDOWN_MS = 2;

const KEPT_MAX = 64;

export class StateDigests {
  readonly #state: ComparedState;
  readonly #clock: Clock;
  readonly #hasPeers: () => boolean;
  readonly #schedule: DigestSchedule;
  /**
   * The digests by occasion. A member that restarts hashes the old multiples of the stride again, so the frequent
   * digests must not displace those.
   */
  readonly #kept = new Map<Occasion, StateDigest[]>();
  #unreported: StateDigest[] = [];
  /** The index that the state belongs to, or null if it is not known. */
  #index: Index | null = null;
  #measuredBytes = 0;
  #isHashing = false;
  #isClosed = false;

  constructor(state: ComparedState, clock: Clock, hasPeers: () => boolean) {
    this.#state = state;
    this.#clock = clock;
    this.#hasPeers = hasPeers;
    const bytes = (): number => Math.max(state.bytes(), this.#measuredBytes);
    this.#schedule = new DigestSchedule({ bytes, isWrittenInChunks: state.isWrittenInChunks }, clock);
  }

  applied(index: Index): void {
    this.#index = index;
    const occasion = this.#schedule.applied(index);
    if (occasion !== null) void this.#hash(index, occasion);
  }

  restoring(): void {
    this.#index = null;
  }

  /** Hashes the state if it is still that of `index`, and the pause is over. */
  async idleAt(index: Index, by: "self" | "peer"): Promise<void> {
    if (index === this.#index && this.#schedule.isDueWhenIdle(index, by)) await this.#hash(index, "idle");
  }

  digestAt(part: StatePart, index: Index): string | null {
    return [...this.#kept.values()].flat().find((kept) => kept.part === part && kept.index === index)?.digest ?? null;
  }

  get hasNew(): boolean {
    return this.#unreported.length > 0;
  }

  /** Returns the digests that were computed since the last call. */
  takeNew(): StateDigest[] {
    return this.#unreported.splice(0);
  }

  close(): void {
    this.#isClosed = true;
  }

  async #hash(index: Index, occasion: Occasion): Promise<void> {
    if (this.#isHashing || this.#state.isBusy?.()) return;
    // A member that is alone keeps only the multiples of the stride, for a member that joins later and replays the log.
    if (occasion !== "stride" && !this.#hasPeers()) return;
    this.#isHashing = true;
    this.#schedule.hashing(index, occasion);
    const parts = this.#state.capture();
    let bytes = 0;
    try {
      for (const [part, chunks] of parts) {
        const hashed = await this.#hashChunks(chunks);
        if (hashed === null) return;
        bytes += hashed.bytes;
        this.#keep({ part, index, digest: hashed.digest }, occasion);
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
    let cooledDownAt = 0;
    for await (const chunk of chunks) {
      hash.update(chunk);
      bytes += chunk.length;
      if (bytes - cooledDownAt < SLICE_BYTES) continue;
      cooledDownAt = bytes;
      await new Promise<void>((resolve) => this.#clock.at(this.#clock.nowMs() + COOLDOWN_MS, resolve));
      if (this.#isClosed) return null;
    }
    return { digest: hash.digest("hex").slice(0, 16), bytes };
  }

  #keep(digest: StateDigest, occasion: Occasion): void {
    this.#kept.set(occasion, [...(this.#kept.get(occasion) ?? []), digest].slice(-KEPT_MAX));
    this.#unreported = [...this.#unreported, digest].slice(-KEPT_MAX);
  }
}
