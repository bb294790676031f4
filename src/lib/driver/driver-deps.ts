/** What a driver is put together from, and whom it tells. Law: everything of the outside that a driver knows is here. */
import type { Effect, Lease } from "../core/effect.ts";
import type { ServerState } from "../core/state.ts";
import type { LeaderChangeDeps } from "../diagnostics/leader-change/recorder.ts";
import type { FlightRecorder } from "../diagnostics/recorder/flight-recorder.ts";
import type { GraftError } from "../errors.ts";
import type { AppliedBlock } from "../ports/applied.ts";
import type { ClientListener } from "../ports/client-listener.ts";
import type { Clock, WallClock } from "../ports/clock.ts";
import type { Logger } from "../ports/log.ts";
import type { Storage } from "../ports/storage.ts";
import type { Transport, TransportIdentity } from "../ports/transport.ts";
import type { Sessions } from "./apply/sessions.ts";

export type Announcement = Extract<Effect, { type: "announce" }>;

/** The application's `lead()` work, as the driver sees it. It may run in another thread. */
export interface LeaderWork {
  /** How long a planned hand-over waits for the work to return. */
  readonly drainMs: number;
  /** While this is set, running work is aborted and no work starts. */
  setDraining(isDraining: boolean): void;
  isRunning(): boolean;
  /** Whether work runs that a drain must wait for. Work that has itself asked for a hand-over does not count. */
  isAwaited(): boolean;
}

export interface DriverObserver {
  /** Default: there is no work, and hand-overs begin at once. */
  readonly work?: LeaderWork;
  /** At once, and before anything else that follows from it. Times are of the driver's clock. */
  onLease(lease: Lease | null): void;
  onAnnounce(announcement: Announcement): void;
  /** The node has stopped and let go of its folder and connection. `error` null: it was closed. Called once. */
  onStopped(error: GraftError | null): void;
}

export interface DriverDeps {
  readonly state: ServerState;
  readonly identity: TransportIdentity;
  readonly storage: Storage;
  readonly listener: ClientListener;
  readonly stateMachine: Sessions;
  /** Entries between two snapshots; fewer where they are large. */
  readonly snapshotEvery: number;
  /** Of a piece of a snapshot, as it is sent. Default PIECE_BYTES. */
  readonly chunkBytesMax?: number;
  readonly transport: Transport;
  readonly clock: Clock & WallClock;
  /** Returns 16 random bytes in hex. */
  readonly randomHex: () => string;
  readonly log: Logger;
  readonly observer: DriverObserver;
  /** Told of each block of entries that was applied here from its first to its last. Default: nobody is. */
  readonly onBlock?: ((block: AppliedBlock) => void) | undefined;
  /** Default: nothing is recorded. */
  readonly recorder?: FlightRecorder | undefined;
  /** Default: nobody says why the lead has changed. */
  readonly leaderChanges?: LeaderChangeDeps | undefined;
}
