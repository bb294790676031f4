/**
 * Remembers the worst round trips, syncs and pauses of a node's last hour, for `graft timing --measure`. It
 * only reads the core's state.
 *
 * A round trip or a sync counts by the median of consecutive samples, so a slow spell counts in full and a
 * single outlier does not.
 */
import { contactOf } from "../../raft/core/contact.ts";
import type { Progress } from "../../raft/core/progress.ts";
import type { ServerState } from "../../raft/core/state.ts";
import type { NodeId } from "../../raft/core/types.ts";
import type { FollowerDelay, NodeDelays } from "../operator/node-delays.ts";
import { eventLoopPeriodMs } from "./leader-change/event-loop-monitor.ts";

const MINUTE_MS = 60_000;
const KEPT_MINUTES = 60;
const MEDIAN_SAMPLES = 9;
/** Without these gaps, the samples of a busy node would all lie within one short burst. */
const ROUND_TRIP_GAP_MS = 90;
const SYNC_GAP_MS = 10;

/** All round trips to a follower, and those in which another follower answered first. */
type RoundTrips<Samples> = { readonly all: Samples; readonly lagging: Samples };

export class DelayMonitor {
  readonly #state: ServerState;
  readonly #startedMs: number;
  readonly #byFollower = new Map<NodeId, RoundTrips<HourlyMaximum>>();
  readonly #sync = new HourlyMaximum();
  readonly #lateness = new HourlyMaximum();
  readonly #syncs = new MovingMedian(SYNC_GAP_MS, this.#sync);
  readonly #roundTrips = new WeakMap<Progress, RoundTrips<MovingMedian>>();

  constructor(state: ServerState, nowMs: number) {
    this.#state = state;
    this.#startedMs = nowMs;
  }

  /** Call this after each batch of steps. */
  poll(nowMs: number): void {
    const { disk, role } = this.#state;
    if (disk !== undefined && disk.lastSyncAtMs > this.#startedMs)
      this.#syncs.offer(disk.lastSyncAtMs - disk.lastSyncMs, disk.lastSyncMs);
    if (role.name !== "leader") return;
    for (const [id, progress] of role.progress) {
      if (progress.answeredRound === 0) continue;
      const { all, lagging } = this.#mediansOf(id, progress);
      const answeredMs = contactOf(progress).silentSinceMs;
      const ms = nowMs - answeredMs;
      if (all.offer(answeredMs, ms) && isLagging(progress, role.progress.values())) lagging.offer(answeredMs, ms);
    }
  }

  noteEventLoopDelay(nowMs: number, lateMs: number): void {
    this.#lateness.note(nowMs, lateMs);
  }

  read(nowMs: number): NodeDelays {
    const { timing, preferences } = this.#state;
    const { electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs } = timing;
    const lateMs = this.#lateness.read(nowMs);
    const followers = this.#followerDelays(nowMs);
    return {
      setting: { electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs, leaseMs: preferences.leaseMs },
      coveredMs: Math.min(nowMs - this.#startedMs, KEPT_MINUTES * MINUTE_MS),
      rttMs: followers.length === 0 ? null : Math.max(...followers.map(({ rttMs }) => rttMs)),
      followers,
      syncMs: this.#sync.read(nowMs),
      // The pause may have begun a whole period before the timer was due.
      pauseMs: lateMs === null ? null : lateMs + eventLoopPeriodMs(heartbeatMs),
    };
  }

  #mediansOf(follower: NodeId, progress: Progress): RoundTrips<MovingMedian> {
    let medians = this.#roundTrips.get(progress);
    if (medians === undefined) {
      const median = (kind: keyof RoundTrips<unknown>): MovingMedian =>
        new MovingMedian(ROUND_TRIP_GAP_MS, {
          note: (atMs, ms) => this.#maximaOf(follower, atMs)[kind].note(atMs, ms),
        });
      medians = { all: median("all"), lagging: median("lagging") };
      this.#roundTrips.set(progress, medians);
    }
    return medians;
  }

  #maximaOf(follower: NodeId, nowMs: number): RoundTrips<HourlyMaximum> {
    let maxima = this.#byFollower.get(follower);
    if (maxima === undefined) {
      // Members come and go, so each new one makes the monitor forget those without a recent sample.
      for (const [id, { all }] of this.#byFollower) if (all.read(nowMs) === null) this.#byFollower.delete(id);
      maxima = { all: new HourlyMaximum(), lagging: new HourlyMaximum() };
      this.#byFollower.set(follower, maxima);
    }
    return maxima;
  }

  #followerDelays(nowMs: number): FollowerDelay[] {
    return [...this.#byFollower].flatMap(([node, { all, lagging }]) => {
      const rttMs = all.read(nowMs);
      return rttMs === null ? [] : { node, rttMs, laggingRttMs: lagging.read(nowMs) };
    });
  }
}

function isLagging(follower: Progress, followers: Iterable<Progress>): boolean {
  for (const other of followers) if (other !== follower && other.answeredRound >= follower.answeredRound) return true;
  return false;
}

/** Passes the median of the latest samples on, once there are enough. */
class MovingMedian {
  readonly #gapMs: number;
  readonly #maximum: Pick<HourlyMaximum, "note">;
  readonly #samples: number[] = [];
  #nextAtMs = Number.NEGATIVE_INFINITY;

  constructor(gapMs: number, maximum: Pick<HourlyMaximum, "note">) {
    this.#gapMs = gapMs;
    this.#maximum = maximum;
  }

  /**
   * Ignores a sample that began before the last one had ended, and then returns false. Otherwise one pause would show
   * in several samples.
   */
  offer(beganMs: number, ms: number): boolean {
    if (beganMs < this.#nextAtMs) return false;
    this.#nextAtMs = beganMs + Math.max(this.#gapMs, Math.floor(ms));
    if (this.#samples.push(ms) < MEDIAN_SAMPLES) return true;
    this.#maximum.note(beganMs, this.#samples.toSorted((a, b) => a - b)[(MEDIAN_SAMPLES - 1) / 2] ?? 0);
    this.#samples.shift();
    return true;
  }
}

class HourlyMaximum {
  readonly #byMinute = new Map<number, number>();

  note(nowMs: number, ms: number): void {
    const minute = Math.floor(nowMs / MINUTE_MS);
    if (!this.#byMinute.has(minute)) this.#forgetOld(nowMs);
    this.#byMinute.set(minute, Math.max(ms, this.#byMinute.get(minute) ?? 0));
  }

  read(nowMs: number): number | null {
    this.#forgetOld(nowMs);
    return this.#byMinute.size === 0 ? null : Math.max(...this.#byMinute.values());
  }

  #forgetOld(nowMs: number): void {
    const oldest = Math.floor(nowMs / MINUTE_MS) - KEPT_MINUTES;
    for (const minute of this.#byMinute.keys()) if (minute < oldest) this.#byMinute.delete(minute);
  }
}
