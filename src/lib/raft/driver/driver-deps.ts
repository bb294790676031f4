/** Declares everything that the driver needs from outside, and the observer that it notifies. */

import type { GraftError } from "../../errors.ts";
import type { StepTracer } from "../../operations/diagnostics/trace/views.ts";
import type { Clock, WallClock } from "../../platform/clock.ts";
import type { Logger } from "../../platform/log.ts";
import type { Sessions } from "../../service/apply/sessions.ts";
import type { HandlerTimeListener, SlowCalls } from "../../service/apply/slow-calls.ts";
import type { StateMachineHost } from "../../service/apply/state-machine-host.ts";
import type { MemoryGuardPorts } from "../../service/memory/memory-guard.ts";
import type { AppliedBlock } from "../../service/ports/applied.ts";
import type { ClientListener } from "../../service/ports/client-listener.ts";
import type { ApplyObserver } from "../../service/ports/divergence.ts";
import type { Coordinator, CoordinatorHost } from "../../service/ports/store.ts";
import type { CommandsFile, TypedMachinePort } from "../../service/ports/typed-machine.ts";
import type { PendingProposals } from "../../service/requests/pending-proposals.ts";
import type { Effect, Lease } from "../core/effect.ts";
import type { ServerState } from "../core/state.ts";
import type { NodeId } from "../core/types.ts";
import type { LeaderChangeObserverFactory } from "../ports/leader-change.ts";
import type { StepRecorder } from "../ports/step-recorder.ts";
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

/** The parts of the driver that the implementation of `TypedMachinePort` may use. */
export interface TypedMachineHost {
  readonly state: ServerState;
  readonly clock: Pick<Clock, "nowMs">;
  readonly log: Logger;
  readonly requests: PendingProposals;
  readonly host: StateMachineHost;
  readonly sessions: Sessions;
  readonly slowCalls: SlowCalls | null;
  readonly commandsFile: CommandsFile;
  /** Stops the node. */
  fail(error: GraftError): void;
  isDiskFull(): boolean;
  requestDrain(): void;
  transferLeadership(to: NodeId, by: "diverged"): Promise<void>;
}

export interface DriverDeps {
  readonly state: ServerState;
  readonly identity: TransportIdentity;
  readonly storage: Storage;
  /** Stands in for `storage` when the log is written, in order to time the writes. */
  readonly timedStorage?: Pick<Storage, "append">;
  readonly listener: ClientListener;
  readonly stateMachine: Sessions;
  /** Creates the coordinator of the store in `stateMachine`. */
  readonly coordinator: (host: CoordinatorHost) => Coordinator;
  /** Present if the user's state machine is a typed one. */
  readonly typedMachine?: ((host: TypedMachineHost) => TypedMachinePort) | undefined;
  readonly onHandlerTime?: HandlerTimeListener | undefined;
  /** The number of entries between two snapshots. Large entries trigger a snapshot sooner. */
  readonly snapshotEvery: number;
  /** The maximum size of a snapshot chunk on the wire. The default is SNAPSHOT_CHUNK_BYTES. */
  readonly chunkBytesMax?: number;
  readonly transport: Transport;
  readonly clock: Clock & WallClock;
  /** Returns 16 random bytes in hex. */
  readonly randomHex: () => string;
  readonly log: Logger;
  readonly observer: DriverObserver;
  /** Called with the digest of each block of entries that this node has applied completely. */
  readonly onBlock?: ((block: AppliedBlock) => void) | undefined;
  /** Called when a snapshot from the leader, which ends at `index`, replaces the log. */
  readonly onSnapshotInstalled?: ((index: number) => void) | undefined;
  /** Sees the result of each applied entry. If absent, the node does not compare its replica with the others. */
  readonly applyObserver?: ApplyObserver | undefined;
  /** If absent, the node neither measures its memory nor raises the memory alarm. */
  readonly memory?: MemoryGuardPorts | undefined;
  /** Called after each batch of steps. */
  readonly afterDrain?: (nowMs: number, isDiskFull: boolean) => void;
  /** Records each step of the core. If absent, nothing is recorded. */
  readonly recorder?: StepRecorder | undefined;
  /** Observes steps and messages for the dashboard. */
  readonly tracer?: StepTracer | undefined;
  /** Creates the observer that explains leader changes. If absent, leader changes are not explained. */
  readonly leaderChanges?: LeaderChangeObserverFactory | undefined;
}
