/**
 * Replaces a snapshot that was damaged on the disk while the node ran. The state in memory is still sound, so the node
 * writes a new snapshot of it.
 *
 * Invariant: a leader's new snapshot ends at a later index than the damaged one. A follower identifies a transfer by
 * the leader's term and the snapshot's index, and two snapshots of one state may differ in their bytes. With the same
 * term and index, the follower would append the rest of the new snapshot to the start of the old one.
 *
 * - An idle leader therefore appends an entry first. It repeats its configuration, which every release accepts.
 * - A node that does not lead may keep the index, because it will send its next chunk in a later term.
 * - The leader's entry may need the very follower that waits for the snapshot. A leader that commits nothing for an
 *   election timeout therefore steps down, and replaces the snapshot as a follower. The recorded cause is a failed
 *   disk. While there is no space for the new snapshot, this can repeat, and only the node's log says why.
 */
import type { Event } from "../../core/event.ts";
import { lastPosition } from "../../core/log.ts";
import { isVoter } from "../../core/quorum.ts";
import { configurationIn, type Leader, type ServerState } from "../../core/state.ts";
import type { SnapshotManager } from "./snapshot-manager.ts";

export interface SnapshotRepairDeps {
  readonly state: ServerState;
  readonly snapshots: Pick<SnapshotManager, "damaged" | "isTaking" | "replaceDamaged">;
  isDiskFull(): boolean;
  push(event: Event): void;
}

export class SnapshotRepair {
  readonly #deps: SnapshotRepairDeps;
  /** Since when this leader has waited to commit an entry after the damaged snapshot, or null. */
  #waitingSinceMs: number | null = null;

  constructor(deps: SnapshotRepairDeps) {
    this.#deps = deps;
  }

  /** Takes the next step of a repair, if one is needed. Call this after each batch of steps. */
  poll(nowMs: number): void {
    const { state, snapshots } = this.#deps;
    const { role } = state;
    const { damaged } = snapshots;
    if (damaged === null || snapshots.isTaking) this.#waitingSinceMs = null;
    else if (role.name === "leader" && state.commitIndex <= damaged.last.index) this.#awaitEntry(role, nowMs);
    else {
      this.#waitingSinceMs = null;
      snapshots.replaceDamaged(nowMs);
    }
  }

  #awaitEntry(leader: Leader, nowMs: number): void {
    const { state, isDiskFull, push } = this.#deps;
    if (isDiskFull() || leader.transfer !== null) return;
    this.#waitingSinceMs ??= nowMs;
    const isOverdue = nowMs - this.#waitingSinceMs > state.timing.electionTimeoutMaxMs;
    if (lastPosition(state.log).index === state.commitIndex) push({ type: "repeatConfiguration" });
    else if (isOverdue && voterNeedsSnapshot(state, leader)) push({ type: "snapshotUnusable" });
  }
}

const voterNeedsSnapshot = (state: ServerState, leader: Leader): boolean =>
  [...leader.progress.values()].some(
    ({ mode, member }) => mode === "snapshot" && isVoter(configurationIn(state), member),
  );
