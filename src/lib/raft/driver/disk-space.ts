/**
 * Keeps a node running while its disk is full (docs/internals/architecture.md, Storage).
 *
 * Invariant: the node never acknowledges data that is not on disk. A leader refuses commands before they reach its log.
 * A follower drops AppendEntries messages that carry entries, as if the network had lost them, so the leader's send
 * window stays closed and the entries are resent. The follower also drops TimeoutNow. Heartbeats, votes and terms
 * continue to work. A leader offers leadership to other nodes if they have space (see `leadership-offers.ts`).
 *
 * The log itself may be what fills the disk, and no snapshot becomes due while nothing is applied. So the node takes a
 * snapshot at once and compacts the log on disk up to its end. The trailing entries that are normally kept for slow
 * followers stay in memory only.
 *
 * The node checks for space once per heartbeat interval, except while it writes a snapshot, which needs the remaining
 * space. When space is available, the withheld entries are written first.
 *
 * A node learns of a full disk from a write that fails, but a full leader sends no entries. So its heartbeats make the
 * followers test their disks, at the same rate. Otherwise it would give way to a majority without space.
 */

import type { Clock, Timer } from "../../platform/clock.ts";
import type { Logger } from "../../platform/log.ts";
import type { Message } from "../core/message.ts";
import { positionAt } from "../core/snapshot.ts";
import type { ServerState } from "../core/state.ts";
import type { Index, LogPosition } from "../core/types.ts";
import type { Storage } from "../ports/storage.ts";
import type { LeadershipOffers } from "./leadership-offers.ts";
import type { Persister } from "./persist.ts";
import type { SnapshotManager } from "./snapshots/snapshot-manager.ts";

const DISK_FULL =
  "the disk is full, or the limit of open files is reached: commands are refused until that is resolved";

export interface DiskSpaceDeps {
  readonly state: ServerState;
  readonly storage: Storage;
  readonly clock: Clock;
  readonly log: Logger;
}

/** A snapshot frees space, but also needs space while it is written. */
type Snapshots = Pick<SnapshotManager, "isTaking" | "takeNow" | "retry">;

export class DiskSpace {
  readonly #deps: DiskSpaceDeps;
  readonly #persister: Persister;
  readonly #snapshots: Snapshots;
  readonly #offers: LeadershipOffers;
  /** Set while the disk is full. */
  #timer: Timer | null = null;
  /** The index up to which the log on disk may be deleted. */
  #forgettable: Index = 0;
  /** True if `forget` has been called and no write has carried out the compaction yet. */
  #forgot = false;
  /** The applied index at which a snapshot was last taken to free space. */
  #takenAt: Index = 0;
  #probedAtMs = Number.NEGATIVE_INFINITY;
  #isStopped = false;

  constructor(deps: DiskSpaceDeps, persister: Persister, snapshots: Snapshots, offers: LeadershipOffers) {
    this.#deps = deps;
    this.#persister = persister;
    this.#snapshots = snapshots;
    this.#offers = offers;
  }

  get full(): boolean {
    return this.#deps.storage.full || this.#persister.withholds;
  }

  /** Returns whether the node should act as if the message had been lost. */
  shouldDrop({ body }: Message): boolean {
    const needsSpace = body.type === "timeoutNow" || (body.type === "appendEntries" && body.entries.length > 0);
    return needsSpace && this.full;
  }

  /** Call this with each message that arrives. */
  hear({ body }: Message): void {
    if (body.type !== "heartbeat" || body.isDiskFull !== true || this.full) return;
    const { state, storage, clock } = this.#deps;
    if (clock.nowMs() - this.#probedAtMs < state.timing.heartbeatMs) return;
    this.#probedAtMs = clock.nowMs();
    storage.probeSpace();
  }

  forget(base: LogPosition): void {
    if (base.index <= this.#forgettable) return;
    this.#forgettable = base.index;
    this.#forgot = true;
    this.#deps.storage.forget(base);
  }

  /** Starts polling for space if the disk is full. */
  watch(): void {
    if (this.#timer !== null || this.#isStopped || !this.full) return;
    this.#deps.log.warn({}, DISK_FULL);
    this.#schedulePoll();
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  #schedulePoll(): void {
    const { state, storage, clock } = this.#deps;
    this.#timer = clock.at(clock.nowMs() + state.timing.heartbeatMs, () => this.#poll());
    this.#takeSnapshot();
    this.#offers.poll(clock.nowMs());
    if (!this.#snapshots.isTaking) storage.recheckSpace();
  }

  /** Takes at most one snapshot per applied index. If that snapshot frees no space, repeating it would not help. */
  #takeSnapshot(): void {
    const { appliedIndex, snapshot } = this.#deps.state;
    if (this.#snapshots.isTaking || appliedIndex <= Math.max(this.#takenAt, snapshot?.last.index ?? 0)) return;
    this.#takenAt = appliedIndex;
    this.#snapshots.takeNow();
  }

  #poll(): void {
    const { state, storage, log } = this.#deps;
    // A leader's snapshot may cover entries that were withheld from its log.
    const covered = positionAt(state, Math.min(state.snapshot?.last.index ?? 0, state.log.durableIndex));
    if (storage.full && covered !== null) this.forget(covered);
    if (storage.full && this.#forgot) this.#forgot = !this.#persister.writeEmptyBatch();
    if (this.full) {
      if (!storage.full) this.#persister.retry();
      return this.#schedulePoll();
    }
    this.#timer = null;
    this.#offers.reset();
    log.info({}, "the disk has space again");
    this.#snapshots.retry();
  }
}
