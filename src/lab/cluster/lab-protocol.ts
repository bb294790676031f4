/** What the lab adds to the protocol of a node worker (`lib/node/worker/protocol.ts`) in order to inject faults and to trace. */

import type { NodeEvent, NodeWorkerData } from "../../lib/node/worker/protocol.ts";
import type { NodeTrace, TraceRequest } from "../../lib/operations/diagnostics/trace/node-tracer.ts";
import type { NodeInspection } from "../../lib/operations/diagnostics/trace/tracing.ts";
import type { NodeFaults } from "../faults/node-faults.ts";

export interface LabWorkerData extends NodeWorkerData {
  /** The memory of the worker's `FreezeCell`. */
  readonly freeze: SharedArrayBuffer;
  /** The cell that interrupts the worker's `BusyLoop`. */
  readonly interruptions: Int32Array;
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

export type LabEvent =
  | NodeEvent
  /** The thread is now frozen. It handles no further message until it thaws. */
  | { readonly type: "freezing" }
  /** The worker exits in the middle of a write, as a fault requested. */
  | { readonly type: "torn" };
