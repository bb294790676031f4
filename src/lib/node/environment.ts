/**
 * The inputs of `openNode`: the options of one node, and the environment that it runs in.
 *
 * A node reaches the disk, the clock, NATS and randomness only through its `NodeEnvironment`, so the simulator can
 * replace them all.
 */

import { randomBytes, randomInt } from "node:crypto";
import type { NatsClientConnection } from "../nats/client-connection.ts";
import { adoptNats, connectNats } from "../nats/connection.ts";
import type { NatsLink } from "../nats/link.ts";
import type { NatsOptions } from "../nats/options.ts";
import type { NatsSecurity } from "../nats/security.ts";
import type { ComparedReplica } from "../operations/diagnostics/divergence/compared-state.ts";
import type { WhyUpdate } from "../operations/diagnostics/leader-change/history.ts";
import type { Observation } from "../operations/diagnostics/leader-change/observation.ts";
import type { Tracing } from "../operations/diagnostics/trace/tracing.ts";
import type { Viewer } from "../operations/diagnostics/trace/views.ts";
import type { Clock, WallClock } from "../platform/clock.ts";
import type { Logger } from "../platform/log.ts";
import { openMemoryMeter } from "../platform/memory-meter.ts";
import type { OpenMemoryMeter } from "../platform/memory-reading.ts";
import { realClock } from "../platform/real-clock.ts";
import type { ThreadMeter } from "../platform/thread-meter.ts";
import { openThreadMeter } from "../platform/thread-meter.ts";
import { VERSION } from "../platform/version.ts";
import type { ServerState } from "../raft/core/state.ts";
import type { Preferences, Timing } from "../raft/core/types.ts";
import type { DriverObserver } from "../raft/driver/driver-deps.ts";
import type { StepTracer } from "../raft/ports/step-recorder.ts";
import type { HintSources } from "../raft/ports/transport.ts";
import type { NodeStorage } from "../service/ports/commands-file.ts";
import type { StateMachineFactory } from "../service/ports/state-machine.ts";
import type { FileSystem } from "../storage/file-system.ts";
import { realFileSystem } from "../storage/real-file-system.ts";
import type { Store } from "../store/store.ts";
import { createCodec } from "../wire/codec.ts";
import type { Codec } from "../wire/codec-types.ts";
import type { KeySource } from "../wire/signature.ts";
import type { HandlerWrapper } from "./wrapped-handlers.ts";

/** Everything that a node uses outside its own memory. */
export interface NodeEnvironment {
  readonly fileSystem: FileSystem;
  readonly clock: Clock & WallClock;
  connect(options: NatsOptions, signal?: AbortSignal): Promise<NatsLink>;
  createCodec(keys: KeySource): Codec;
  /** Returns 16 random bytes in hex. */
  randomHex(): string;
  /** Returns 32 random bits. */
  randomSeed(): number;
  /** Receives the storage once it is open, and returns the storage that the node uses in its place. */
  watchStorage?(storage: NodeStorage): NodeStorage;
  /** Creates the built-in store. The simulator observes it through a subclass. */
  createStore?(): Store;
  /** The version that the node reports as a NATS micro service. Without a version, the service is not started. */
  readonly serviceVersion?: string;
  /** Starts measuring the node's thread. Without this method, the node does not explain leader changes. */
  openThreadMeter?(): ThreadMeter;
  /** Starts measuring the node's memory. Without it, the node has no memory guard. */
  readonly openMemoryMeter?: OpenMemoryMeter;
  /**
   * Whether a restarting node checks for another process on the same data before it repairs its log. Default: false,
   * and a duplicate node is detected only after the start.
   */
  readonly checksForDuplicate?: boolean;
  /**
   * Whether the node publishes digests of what it has applied, for the sentinel (`AppliedBlock`) and for the other
   * members (`DigestReport`). Default: false.
   */
  readonly publishesApplied?: boolean;
  /** Receives the core's state object, which the node then mutates for as long as it runs. */
  onState?(state: ServerState): void;
  /** Receives the object through which the node can be traced, before its first step. */
  onTracing?(tracing: Tracing): void;
  /** Receives the node's replicated state, so that it can be compared with that of other nodes. */
  onReplica?(replica: ComparedReplica): void;
  /** Called when a snapshot from the leader, which ends at `index`, replaces the node's log. */
  readonly onSnapshotInstalled?: (index: number) => void;
  /** Makes each call of the application's state machine. */
  readonly wrapHandler?: HandlerWrapper;
  /** Returns the announcement of typed commands that every member is known to have made, or "" if there is none. */
  readonly announcedByAll?: () => string;
  /** Creates a tracer that sees every step and message, in place of the dashboard's, which samples them. */
  createTracer?(viewer: Viewer): StepTracer | undefined;
}

export const realEnvironment: NodeEnvironment = {
  fileSystem: realFileSystem,
  clock: realClock,
  connect: connectNats,
  createCodec: (keys) => createCodec({ keys }),
  randomHex: () => randomBytes(16).toString("hex"),
  randomSeed: () => randomInt(2 ** 32),
  openThreadMeter,
  openMemoryMeter,
  checksForDuplicate: true,
  publishesApplied: true,
  serviceVersion: VERSION,
};

/** The real environment of a node that uses the application's connection. */
export const environmentOver = (connection: NatsClientConnection): NodeEnvironment => ({
  ...realEnvironment,
  connect: async () => adoptNats(connection),
});

/** A connection that the application owns. The node uses the connection and leaves it open. */
export type { NatsClientConnection as NatsConnection } from "../nats/client-connection.ts";
export type { Nats2Connection } from "../nats/login.ts";

/** Internal size limits. The simulator and scenarios make them small, so that boundary cases occur often. */
export interface NodeSizes {
  /** The size of a log segment. */
  readonly segmentBytes?: number;
  /** The size up to which log segments grow. */
  readonly segmentBytesMax?: number;
  /** The number of entries that stay in the log behind a snapshot. */
  readonly trailingEntries?: number;
  /** The maximum number of entries in one AppendEntries message. */
  readonly batchEntries?: number;
  /** The maximum size of a snapshot chunk on the wire. */
  readonly chunkBytes?: number;
}

export interface RecordingSettings {
  /** How many bytes of recent events the node keeps. */
  readonly bytes: number;
  /** Where recordings are written. Null stands for the node's data folder. */
  readonly folder: string | null;
}

export interface NodeOptions {
  readonly nodeId: string;
  readonly clusterName: string;
  readonly folder: string;
  readonly natsServers: readonly string[];
  /** NATS credentials, in which `{node}` is replaced by `nodeId`. Default: only the credentials in the server URLs. */
  readonly security?: NatsSecurity;
  /** A file with the keys that sign frames, one per line in hex. Default: frames are not signed. */
  readonly clusterKeyFile?: string;
  readonly timing: Timing;
  /** The number of entries between two snapshots. */
  readonly snapshotEvery: number;
  /** Default: the limit of the process's cgroup, or else the memory of the host. */
  readonly memoryLimitBytes?: number | undefined;
  /** Default: the built-in key-value store. */
  readonly createStateMachine?: StateMachineFactory;
  /** Whether the folder has never been used without the state machine. Absent if that is not known. */
  readonly hasAlwaysHadMachine?: boolean;
  /** A whole number from 0. Leadership moves to the caught-up voter with the highest priority. */
  readonly priority: number;
  /** The cluster-wide settings that this node requests. Without them, it requests those that it starts with. */
  readonly preferences?: Preferences;
  readonly sizes?: NodeSizes;
  /** The sources from which the node may learn that a leader is gone. Default: all sources. */
  readonly hints?: HintSources;
  /** Default: no events are recorded. */
  readonly recording?: RecordingSettings | null;
  /** Ends the wait for the first connection to NATS. */
  readonly cancelConnect?: AbortSignal;
  readonly log: Logger;
  readonly observer: NodeObserver;
}

export interface NodeObserver extends DriverObserver {
  /** Receives what this node measured when a leadership began or ended. */
  onObservation?(observation: Observation): void;
  /** Receives the explanation of a leader change, based on the observations that have reached this node. */
  onWhy?(update: WhyUpdate): void;
}
