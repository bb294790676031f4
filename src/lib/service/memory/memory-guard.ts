/**
 * Keeps a node from running out of memory. Every node measures itself (`memory-budget.ts`) and reports the result
 * with its heartbeat acknowledgements. The leader raises the alarm through the log (`alarm-decision.ts`), and the
 * store then refuses to grow.
 *
 * Invariants:
 * - A measurement never decides the result of a command. Only the logged alarm does, so all
 *   nodes and all retries agree.
 * - The alarm is logged only once the raise to FEATURE_LEVEL_FLOOR is committed, because a log of a lower level cannot
 *   hold its entry.
 *
 * The log after the latest snapshot is in memory too, and refused writes add to it. So a node that is short of memory
 * takes snapshots early, and during an alarm the leader admits large commands no faster than snapshots remove them.
 */

import { fitEntryPages } from "../../platform/entry-pages.ts";
import type { Logger } from "../../platform/log.ts";
import type { Collection, MemoryMeter, OpenMemoryMeter } from "../../platform/memory-reading.ts";
import { isResponsive } from "../../raft/core/contact.ts";
import { enabledFeatureLevel } from "../../raft/core/extensions/feature-level.ts";
import type { ServerState } from "../../raft/core/state.ts";
import { FEATURE_LEVEL_FLOOR, type NodeId } from "../../raft/core/types.ts";
import type { SnapshotControl } from "../../raft/ports/application.ts";
import { type Footprint, type GuardedStore, MEMORY_WARNING_PERCENT, type MemoryUsage } from "../ports/memory.ts";
import type { LeaderCommand } from "../ports/store.ts";
import { AlarmDecision } from "./alarm-decision.ts";
import { MemoryBudget } from "./memory-budget.ts";

const SAMPLE_MS = 20;
/** While nothing is applied and memory is plentiful, a measurement is kept for this long. */
const IDLE_SAMPLE_MS = 1_000;
/** Under a light load, it is kept for this long, or until the store and the log have grown by LIGHT_GROWTH_BYTES. */
const LIGHT_SAMPLE_MS = 200;
const LIGHT_GROWTH_BYTES = 256 * 1024;
/** From here on the log is kept short. It is below the warning, so that a long log alone causes none. */
const SHORT_LOG_PERCENT = 70;
/** A short log is at most this share of the state, or SHORT_LOG_BYTES_MIN. A lower share would mean more snapshots. */
const SHORT_LOG_SHARE = 1 / 8;
const SHORT_LOG_BYTES_MIN = 4 * 1024 * 1024;
/** What an entry is taken to cost in the heap. Its bytes lie outside. */
const ENTRY_HEAP_BYTES = 160;
/** Deletes and the commands for locks and leases are smaller than this, unless their names are very long. */
const LARGE_COMMAND_BYTES = 1024;

export interface MemoryGuardPorts {
  readonly openMeter: OpenMemoryMeter;
  readonly store: GuardedStore;
}

export interface MemoryGuardDeps extends MemoryGuardPorts {
  readonly state: ServerState;
  readonly snapshots: Pick<SnapshotControl, "sinceLatest" | "latestBytes" | "takeOverdue">;
  readonly log: Logger;
  readonly onCollection: (collection: Collection) => void;
}

export class MemoryGuard {
  readonly #deps: MemoryGuardDeps;
  readonly #budget = new MemoryBudget();
  readonly #meter: MemoryMeter;
  #usage: MemoryUsage;
  #nextSampleMs = Number.NEGATIVE_INFINITY;
  #measured = { atMs: Number.NEGATIVE_INFINITY, appliedIndex: 0, heldBytes: 0 };
  #decision: AlarmDecision | null = null;
  /** True while a command of this guard is in the log and has no outcome. */
  #isLogging = false;
  #hasWarned = false;
  #announcedAlarm: NodeId | null = null;

  constructor(deps: MemoryGuardDeps) {
    this.#deps = deps;
    this.#meter = deps.openMeter((collection) => {
      if (collection.liveBytes !== null) this.#budget.collected(collection.liveBytes, this.#held());
      deps.onCollection(collection);
    }, deps.log);
    this.#usage = this.#measure();
  }

  get usage(): MemoryUsage {
    return this.#usage;
  }

  /**
   * Called in every batch. Returns a LoggedCommand if one is due, which the caller must append in this term or refuse.
   */
  poll(nowMs: number): LeaderCommand | null {
    if (nowMs < this.#nextSampleMs) return null;
    this.#nextSampleMs = nowMs + SAMPLE_MS;
    this.#refresh(nowMs);
    this.#logChanges();
    const isShort = this.#usage.budgetPercent >= SHORT_LOG_PERCENT || this.#deps.store.memoryAlarm !== null;
    if (isShort && this.#isLogLong() && !this.#isSendingSnapshot(nowMs)) this.#deps.snapshots.takeOverdue(nowMs);
    return this.#alarmCommand(nowMs);
  }

  /** Whether a client's command must wait for the next snapshot. */
  defers(commandBytes: number): boolean {
    return commandBytes > LARGE_COMMAND_BYTES && this.#deps.store.memoryAlarm !== null && this.#isLogLong();
  }

  /** How much of its budget the node used at the last measurement. Heartbeat acknowledgements report this. */
  get lastPercent(): number {
    return this.#usage.budgetPercent;
  }

  close(): void {
    this.#meter.close();
  }

  #refresh(nowMs: number): void {
    if (nowMs < this.#measured.atMs + this.#keptMs()) return;
    this.#measured = { atMs: nowMs, appliedIndex: this.#deps.state.appliedIndex, heldBytes: this.#held().bytes };
    this.#usage = this.#measure();
  }

  /**
   * Returns for how long the last measurement stays valid. A new one takes system calls, which
   * delay the writes in progress.
   */
  #keptMs(): number {
    if (this.#usage.budgetPercent >= SHORT_LOG_PERCENT) return 0;
    if (this.#deps.state.appliedIndex === this.#measured.appliedIndex) return IDLE_SAMPLE_MS;
    return this.#held().bytes - this.#measured.heldBytes < LIGHT_GROWTH_BYTES ? LIGHT_SAMPLE_MS : 0;
  }

  #measure(): MemoryUsage {
    const reading = this.#meter.read();
    fitEntryPages(reading.residentLimitBytes);
    return { ...reading, budgetPercent: this.#budget.percent(reading, this.#held()) };
  }

  #held(): Footprint {
    const store = this.#deps.store.footprint();
    const log = this.#logFootprint();
    return { bytes: store.bytes + log.bytes, heapBytes: store.heapBytes + log.heapBytes };
  }

  #logFootprint(): Footprint {
    const { entries, bytes } = this.#deps.snapshots.sinceLatest;
    const heapBytes = entries * ENTRY_HEAP_BYTES;
    return { bytes: bytes + heapBytes, heapBytes };
  }

  #isLogLong(): boolean {
    const { store, snapshots } = this.#deps;
    const stateBytes = Math.max(store.footprint().bytes, snapshots.latestBytes);
    return this.#logFootprint().bytes >= Math.max(SHORT_LOG_BYTES_MIN, SHORT_LOG_SHARE * stateBytes);
  }

  /** A new snapshot would make the follower start over. */
  #isSendingSnapshot(nowMs: number): boolean {
    const { state } = this.#deps;
    if (state.role.name !== "leader") return false;
    return [...state.role.progress.values()].some(
      (progress) => progress.mode === "snapshot" && isResponsive(state, progress, nowMs),
    );
  }

  #alarmCommand(nowMs: number): LeaderCommand | null {
    const { state, store } = this.#deps;
    const { role } = state;
    // A leader knows whether the alarm is raised only once it has applied an entry of its own term.
    if (role.name !== "leader" || state.appliedIndex < role.firstIndex) {
      this.#decision = null;
      return null;
    }
    if (enabledFeatureLevel(state) < FEATURE_LEVEL_FLOOR) return null;
    if (this.#decision?.leader !== role) this.#decision = new AlarmDecision(state, role, nowMs);
    const node = this.#decision.decide(store.memoryAlarm, this.#usage.budgetPercent, nowMs);
    if (node === store.memoryAlarm || this.#isLogging) return null;
    this.#isLogging = true;
    const respond = (): void => {
      this.#isLogging = false;
    };
    return { command: store.memoryAlarmCommand(node), respond };
  }

  #logChanges(): void {
    const { store, log } = this.#deps;
    const { budgetPercent } = this.#usage;
    if (budgetPercent < SHORT_LOG_PERCENT) this.#hasWarned = false;
    if (budgetPercent >= MEMORY_WARNING_PERCENT && !this.#hasWarned) {
      this.#hasWarned = true;
      log.warn({ ...this.#usage }, SHORT);
    }
    const member = store.memoryAlarm;
    if (member === this.#announcedAlarm) return;
    this.#announcedAlarm = member;
    if (member === null) log.warn({}, "the memory alarm has ended, so the store accepts all writes again");
    else
      log.error(
        { member },
        "the memory alarm is raised, so the store refuses to grow: delete keys, or give the member more memory",
      );
  }
}

const SHORT = "this node is short of memory: delete keys or give it more, or the store will soon refuse to grow";
