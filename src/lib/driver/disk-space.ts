/**
 * What a node does while its disk is full (DESIGN 5).
 *
 * Law: what is not on the disk is not claimed. A leader refuses commands before they are in its log; a follower lets
 * AppendEntries with entries pass by, as if the network had lost it, so the leader's window to it stays shut and it is sent
 * again; and so it does with a lead that is handed to it. Heartbeats, votes and terms go on: nobody loses a vote for want of room.
 * A leader offers the lead to others after a while (`lead-offers.ts`).
 *
 * What fills the disk may be the log itself, and while nothing is applied no snapshot becomes due: so one is taken now, and the log
 * on disk then begins where that ends, without the entries that are otherwise kept for those who lag. They stay in memory.
 *
 * Looks for room at the period of heartbeats, but not while a snapshot is written, which needs what is left. Once there is some,
 * what was withheld is written first.
 */
import type { Message } from "../core/message.ts";
import type { ServerState } from "../core/state.ts";
import type { Index, LogPosition } from "../core/types.ts";
import type { ClientResponse } from "../ports/client-listener.ts";
import type { Clock, Timer } from "../ports/clock.ts";
import type { Logger } from "../ports/log.ts";
import type { Storage } from "../ports/storage.ts";
import type { LeadershipOffers } from "./leadership-offers.ts";
import type { Persister } from "./persist.ts";
import { failure } from "./requests/pending-proposals.ts";
import type { SnapshotManager } from "./snapshots/snapshot-manager.ts";

const DISK_FULL = "the disk is full, or no more files may be opened: commands are refused until that is over";

export interface DiskSpaceDeps {
  readonly state: ServerState;
  readonly storage: Storage;
  readonly clock: Clock;
  readonly log: Logger;
}

/** A snapshot makes room, and needs some. */
type Snapshots = Pick<SnapshotManager, "isTaking" | "takeNow" | "retry">;

export class DiskSpace {
  readonly #deps: DiskSpaceDeps;
  readonly #persister: Persister;
  readonly #snapshots: Snapshots;
  readonly #offers: LeadershipOffers;
  /** Set while there is no room. */
  #timer: Timer | null = null;
  /** Up to where the log on disk may go. */
  #forgettable: Index = 0;
  /** `forget` was told something that no write has carried yet. */
  #forgot = false;
  /** What was applied when a snapshot was last taken to make room. */
  #takenAt: Index = 0;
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

  refusal(leader: string | null): ClientResponse {
    return failure("OVERLOADED", "the disk of the leader is full: not executed, try again later", false, leader);
  }

  /** Whether to act as if `message` had been lost. */
  shouldDrop({ body }: Message): boolean {
    const needsSpace = body.type === "timeoutNow" || (body.type === "appendEntries" && body.entries.length > 0);
    return needsSpace && this.full;
  }

  forget(base: LogPosition): void {
    if (base.index <= this.#forgettable) return;
    this.#forgettable = base.index;
    this.#forgot = true;
    this.#deps.storage.forget(base);
  }

  /** Looks again after a while, where there is no room now. */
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

  /** Once for what is applied: if that makes no room, the same once more does not, either. */
  #takeSnapshot(): void {
    const { appliedIndex, snapshot } = this.#deps.state;
    if (this.#snapshots.isTaking || appliedIndex <= Math.max(this.#takenAt, snapshot?.last.index ?? 0)) return;
    this.#takenAt = appliedIndex;
    this.#snapshots.takeNow();
  }

  #poll(): void {
    const { state, storage, log } = this.#deps;
    if (storage.full && state.snapshot !== null) this.forget(state.snapshot.last);
    if (storage.full && this.#forgot) this.#forgot = !this.#persister.writeEmptyBatch();
    if (this.full) {
      if (!storage.full) this.#persister.retry();
      return this.#schedulePoll();
    }
    this.#timer = null;
    this.#offers.reset();
    log.info({}, "the disk has room again");
    this.#snapshots.retry();
  }
}
