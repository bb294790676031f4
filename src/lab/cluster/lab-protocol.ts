/**
 * What the lab adds to the protocol of a node worker (`lib/node/worker/protocol.ts`) in order to inject faults,
 * to trace and to inspect.
 */

import type { NodeEvent, NodeWorkerData } from "../../lib/node/worker/protocol.ts";
import type { NodeTrace, TraceRequest } from "../../lib/operations/diagnostics/trace/node-tracer.ts";
import type { NodeInspection } from "../../lib/operations/diagnostics/trace/tracing.ts";
import type { Index } from "../../lib/raft/core/types.ts";
import type { StateDigest } from "../../lib/service/ports/divergence.ts";
import type { NodeFaults } from "../faults/node-faults.ts";

export interface LabWorkerData extends NodeWorkerData {
  /** The memory of the worker's `FreezeCell`. */
  readonly freeze: SharedArrayBuffer;
  /** The cell that limits the worker's `BusyLoop`. */
  readonly busyLimit: Int32Array;
}

export interface FaultApi {
  /** Replaces the active faults. They are in effect when the call returns. It may be called before `open`. */
  setFaults(faults: NodeFaults): void;
  /** Blocks for as long as the freeze cell says, and returns after that. The event `freezing` marks the beginning. */
  freeze(): void;
}

export interface TraceApi {
  /** Turns the tracer on, and returns what it has recorded. Returns null if the node has not started. */
  trace(request: TraceRequest): NodeTrace | null;
  stopTrace(): void;
  /** Returns null if the node has not started. */
  inspect(): NodeInspection | null;
}

export interface ReplicaApi {
  /** Hashes the node's state, as far as that is possible within `withinMs`. */
  digests(withinMs: number): Promise<StateDigest[]>;
  /** Returns the form in which the node announces the commands of its typed state machine, or "" if it has none. */
  announcement(): string;
  /** Tells the node of an announcement that all members have made. It may be called before `open`. */
  setAnnouncedByAll(announcement: string): void;
}

/** An exception of the application's state machine. */
export interface HandlerError {
  /** The typed command or query, or the method of a state machine of bytes. */
  readonly handler: string;
  /** The class of the exception. */
  readonly name: string;
  readonly message: string;
  readonly stack: string;
}

export type LabEvent =
  | NodeEvent
  | { readonly type: "handlerError"; readonly error: HandlerError }
  /** A snapshot from the leader, which ends at `index`, has replaced the log. */
  | { readonly type: "snapshotInstalled"; readonly index: Index }
  /** The thread is now frozen. It handles no further message until it thaws. */
  | { readonly type: "freezing" }
  /** The worker exits in the middle of a write, as a fault requested. */
  | { readonly type: "torn" };
