/** Declares everything that the driver needs from outside, and the observer that it notifies. */

import type { GraftError } from "../../errors.ts";
import type { Clock, WallClock } from "../../platform/clock.ts";
import type { Logger } from "../../platform/log.ts";
import type { Effect, Lease } from "../core/effect.ts";
import type { ServerState } from "../core/state.ts";
import type { Application, ApplicationHost, ReplicatedState } from "../ports/application.ts";
import type { LeaderChangeObserverFactory } from "../ports/leader-change.ts";
import type { StepRecorder, StepTracer } from "../ports/step-recorder.ts";
import type { Storage } from "../ports/storage.ts";
import type { Transport, TransportIdentity } from "../ports/transport.ts";

/** The effect with which the core reports a change of role, term or leader. */
export type Announcement = Extract<Effect, { type: "announce" }>;

/** The application's `lead()` work, as the driver sees it. It may run in another thread. */
export interface LeaderWork {
  /** How long a planned hand-over waits for the work to return. */
  readonly drainMs: number;
  /** While this is set, running work is aborted and no work starts. */
  setDraining(isDraining: boolean): void;
  isRunning(): boolean;
  /** Whether a drain must wait for running work. Work that has itself requested a hand-over does not count. */
  isAwaited(): boolean;
}

export interface DriverObserver {
  /** If absent, there is no work and hand-overs begin at once. */
  readonly work?: LeaderWork;
  /**
   * Called as soon as the lease changes, before any effect that follows from the change. Times use the driver's clock.
   */
  onLease(lease: Lease | null): void;
  onAnnounce(announcement: Announcement): void;
  /** Called once, after the node has released its folder and connection. `error` is null after a normal close. */
  onStopped(error: GraftError | null): void;
}

/** What the layer above Raft gives to the driver. */
export interface ApplicationDeps<App extends Application> {
  readonly stateMachine: ReplicatedState;
  readonly application: (host: ApplicationHost) => App;
  /** The core answers requests by their ids, so the driver and the application draw them from one source. */
  readonly nextRequestId: () => number;
}

/**
 * Returns a source of request ids. They start at a different value in each run. Otherwise the leader's late answer to a
 * read from before a restart could confirm a new read.
 */
export function requestIdsOf(state: ServerState): () => number {
  let lastRequestId = (state.random.seed >>> 0) * 2 ** 20;
  return () => ++lastRequestId;
}

export interface DriverDeps<App extends Application = Application> extends ApplicationDeps<App> {
  readonly state: ServerState;
  readonly identity: TransportIdentity;
  readonly storage: Storage;
  /** Stands in for `storage` when the log is written, in order to time the writes. */
  readonly timedStorage?: Pick<Storage, "append">;
  /** The number of entries between two snapshots. Large entries trigger a snapshot sooner. */
  readonly snapshotEvery: number;
  /** The maximum size of a snapshot chunk on the wire. The default is SNAPSHOT_CHUNK_BYTES. */
  readonly chunkBytesMax?: number;
  readonly transport: Transport;
  readonly clock: Clock & WallClock;
  readonly log: Logger;
  readonly observer: DriverObserver;
  /** Called when a snapshot from the leader, which ends at `index`, replaces the log. */
  readonly onSnapshotInstalled?: ((index: number) => void) | undefined;
  /** Called after each batch of steps. */
  readonly afterBatch?: (nowMs: number, isDiskFull: boolean) => void;
  /** Records each step of the core. If absent, nothing is recorded. */
  readonly recorder?: StepRecorder | undefined;
  /** Observes steps and messages for the dashboard. */
  readonly tracer?: StepTracer | undefined;
  /** Creates the observer that explains leader changes. If absent, leader changes are not explained. */
  readonly leaderChanges?: LeaderChangeObserverFactory | undefined;
}
