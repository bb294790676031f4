/**
 * The protocol between a node's worker and its parent thread. It carries inspection and control
 * only, never a Raft message.
 *
 * Calls go through Comlink. Events go through a port of their own, which keeps them in order.
 */
import type { MessagePort } from "node:worker_threads";
import type { ErrorCode, ErrorValues } from "../../errors.ts";
import type { NatsSecurity } from "../../nats/security.ts";
import type { WhyUpdate } from "../../operations/diagnostics/leader-change/history.ts";
import type { Observation, TransferBy } from "../../operations/diagnostics/leader-change/observation.ts";
import type { NodeSample } from "../../operations/probes/sample.ts";
import type { MemberChange } from "../../raft/core/event.ts";
import type { Configuration, LogPosition } from "../../raft/core/types.ts";
import type { Announcement } from "../../raft/driver/driver-deps.ts";
import type { NodeReport } from "../../raft/driver/report.ts";
import type { Formation } from "../../raft/ports/storage.ts";
import type { StateHash } from "../../service/apply/state-hash.ts";
import type { ClientRequest, ClientResponse } from "../../service/ports/client-listener.ts";
import type { FormationRequest, FormationWait } from "../../wire/formation-types.ts";
import type { NodeOptions, RecordingSettings } from "../environment.ts";

export type { FormationWait } from "../../wire/formation-types.ts";

export const LOG_LEVELS = ["trace", "debug", "info", "warn", "error", "fatal", "silent"] as const;
/** The lowest level that a node logs. */
export type LogLevel = (typeof LOG_LEVELS)[number];

/** The options that the node's own thread supplies. */
type ThreadOptions = "natsServers" | "createStateMachine" | "log" | "observer";

/** What a node needs to know in either thread mode. These are plain values, which can be copied to a worker. */
export interface NodeSettings extends Omit<NodeOptions, ThreadOptions | "clusterKeyFile"> {
  /** The URL of the state machine module, or null for the key-value store. */
  readonly stateMachine: string | null;
  /** How long a planned hand-over waits for `lead()` work. */
  readonly drainMs: number;
  readonly recording: RecordingSettings | null;
  /** NATS credentials, in which `{node}` stands for the node's id. */
  readonly security: NatsSecurity;
  /** Null if frames are not signed. */
  readonly clusterKeyFile: string | null;
}

export interface NodeWorkerData extends NodeSettings {
  readonly logLevel: LogLevel;
  /** True if no code of an application runs in the process. */
  readonly ownsProcess?: boolean;
  /** The memory of the node's `LeaseCell`. */
  readonly lease: SharedArrayBuffer;
  readonly events: MessagePort;
}

export interface OpenedNode {
  readonly incarnation: string;
  /** Null if the folder is new. */
  readonly formation: Formation | null;
  readonly latest: LatestConfiguration;
}

/** The last position of a log and its newest configuration, whether committed or not. A new folder has no members. */
export interface LatestConfiguration {
  readonly last: LogPosition;
  readonly configuration: Configuration;
}

/**
 * The calls that control a node. A start is `open`, then `form` if the folder is new, then
 * `start`. All throw GraftError.
 */
export interface NodeApi {
  open(natsServers: readonly string[]): Promise<OpenedNode>;
  form(formation: Formation): Promise<void>;
  /** Precedes `form` for a new cluster on shared servers. Throws CLUSTER_EXISTS if another cluster has the name. */
  reserveName(formation: Formation): Promise<void>;
  /**
   * Replaces `form` for independent processes, even if the folder is not new. Resolves once the node belongs to a
   * cluster. The node keeps answering the formation requests of other processes afterwards.
   */
  formAmongOthers(request: FormationRequest): Promise<Formation>;
  start(): Promise<void>;
  report(): NodeReport;
  /** Returns what the probes need, or null until the node is open. It never throws. */
  sample(): NodeSample | null;
  /** Submits a client request to this node directly, without NATS. */
  request(request: ClientRequest): Promise<ClientResponse>;
  takeSnapshot(): void;
  transferLeadership(to: string | null, by: TransferBy): Promise<void>;
  changeMembers(change: MemberChange, timeoutMs: number): Promise<void>;
  /** Removes this node from a cluster that it entered through `formAmongOthers`. */
  leave(timeoutMs: number): Promise<void>;
  /** Returns what a joining node needs to know about the cluster. */
  formation(): Formation;
  stateHash(): Promise<StateHash>;
  dumpRecording(file: string | null): Promise<string>;
  close(): Promise<void>;
}

/** A GraftError as a value that can be copied between threads. */
export interface PlainError {
  readonly code: ErrorCode;
  readonly message: string;
  readonly values: ErrorValues;
  /** The stack of the exception, if a worker died of one. */
  readonly stack?: string;
}

export type NodeEvent =
  /** The node now exchanges messages with its peers. This precedes every event that those messages cause. */
  | { readonly type: "started" }
  /** The node belongs to no cluster yet. */
  | { readonly type: "waits"; readonly on: FormationWait }
  | { readonly type: "announce"; readonly announcement: Announcement }
  /** The shared lease has begun or ended, or a drain has. */
  | { readonly type: "lease" }
  /** What the node measured when a leadership began or ended. */
  | { readonly type: "observation"; readonly observation: Observation }
  /** The explanation of a leader change, based on the observations that have reached the node. */
  | { readonly type: "why"; readonly update: WhyUpdate }
  /** One line of JSON from pino, without its newline. */
  | { readonly type: "log"; readonly line: string }
  /** The node has released its folder and its connection. */
  | { readonly type: "stopped"; readonly error: PlainError | null };
