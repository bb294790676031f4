/** The worker thread in which `startCluster` runs a node: the node of `raft-node.ts`, with ports that accept faults. */

import { types } from "node:util";
import { workerData } from "node:worker_threads";
import { FreezeCell } from "../src/lab/cluster/freeze-cell.ts";
import type { FaultApi, LabEvent, LabWorkerData, ReplicaApi, TraceApi } from "../src/lab/cluster/lab-protocol.ts";
import { digestsOf } from "../src/lab/cluster/replica-digests.ts";
import { sharedClockMs } from "../src/lab/dashboard/shared-clock.ts";
import { FaultPorts } from "../src/lab/faults/fault-ports.ts";
import { withMovedDate } from "../src/lab/faults/moved-date.ts";
import { reasonOf } from "../src/lib/errors.ts";
import { type NodeEnvironment, realEnvironment } from "../src/lib/node/environment.ts";
import { serveNode } from "../src/lib/node/worker/serve-node.ts";
import type { ComparedReplica } from "../src/lib/operations/diagnostics/divergence/compared-state.ts";
import type { TraceObserver, Tracing } from "../src/lib/operations/diagnostics/trace/tracing.ts";
import { isInstanceOf, textPropertyOf } from "../src/lib/thrown-value.ts";

const MESSAGE_CHARACTERS_MAX = 1024;

const data: LabWorkerData = workerData;
const { clusterName, nodeId, busyLimit } = data;
const emit = (event: LabEvent): void => data.events.postMessage(event);

/** A torn write is a requested crash, so the worker reports a stop without an error. */
function exitInMidWrite(): void {
  emit({ type: "torn" });
  emit({ type: "stopped", error: null });
  process.exit();
}

const ports = new FaultPorts({ clusterName, nodeId, busyLimit, onTorn: exitInMidWrite });
const freezeCell = new FreezeCell(data.freeze);

const faultApi: FaultApi = {
  setFaults: (faults) => ports.set(faults),
  // The thread blocks within this call. A deferred freeze would let it handle messages that are already queued.
  freeze: () => freezeCell.freeze(() => emit({ type: "freezing" })),
};

const SUPERVISOR: TraceObserver = { id: "supervisor", nowMs: sharedClockMs, keepMs: Number.POSITIVE_INFINITY };
let tracing: Tracing | null = null;

const traceApi: TraceApi = {
  trace: (request) => tracing?.collect(SUPERVISOR, request) ?? null,
  stopTrace: () => tracing?.stop(SUPERVISOR),
  inspect: () => tracing?.inspect() ?? null,
};

let replica: ComparedReplica | null = null;
let announcement = "";
let announcedByAll = "";

const replicaApi: ReplicaApi = {
  digests: async (withinMs) => (replica === null ? [] : digestsOf(replica, withinMs, realEnvironment.clock)),
  announcement: () => announcement,
  setAnnouncedByAll(shared) {
    announcedByAll = shared;
  },
};

/** Other thrown values have no stack. The message is cut, because it may quote a whole command. */
function reportHandlerError(handler: string, thrown: unknown): void {
  if (!types.isNativeError(thrown) && !isInstanceOf(thrown, DOMException)) return;
  const message = reasonOf(thrown).slice(0, MESSAGE_CHARACTERS_MAX);
  const stack = textPropertyOf(thrown, "stack")?.replace(reasonOf(thrown), () => message) ?? message;
  const name = textPropertyOf(thrown, "name") ?? "Error";
  emit({ type: "handlerError", error: { handler, name, message, stack } });
}

/** The stack of a handler's error differs between nodes, so it cannot be part of the replicated result. */
function callHandler<Output>(handler: string, call: () => Output): Output {
  try {
    return withMovedDate(Math.round(ports.wallOffsetMs), call);
  } catch (error) {
    reportHandlerError(handler, error);
    throw error;
  }
}

const environment: NodeEnvironment = {
  ...realEnvironment,
  wrapHandler: callHandler,
  onSnapshotInstalled: (index) => emit({ type: "snapshotInstalled", index }),
  announcedByAll: () => announcedByAll,
  onState({ preferences }) {
    announcement = preferences.commands ?? "";
  },
  onReplica(opened) {
    replica = opened;
  },
  onTracing(opened) {
    tracing = opened;
    // A page that opens later can then replay the first election.
    opened.traceStart(SUPERVISOR);
  },
};

serveNode(data, ports.over(environment), { ...faultApi, ...traceApi, ...replicaApi });
