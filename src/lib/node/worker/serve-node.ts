/**
 * The worker's side of `protocol.ts`: exposes a `NodeRuntime` to the parent thread and forwards the node's events.
 *
 * The thread ends when its node has stopped, for whatever reason. The `stopped` event reports that reason first.
 */
import { parentPort } from "node:worker_threads";
import { expose } from "comlink";
import nodeEndpoint from "comlink/dist/umd/node-adapter.js";
import { pino } from "pino";
import { queueMicrotask } from "../../platform/timers.ts";
import { useThreadPool } from "../../storage/io.ts";
import type { NodeEnvironment } from "../environment.ts";
import { pinoOptions } from "../json-log.ts";
import { LeaseCell } from "../lease-cell.ts";
import { NodeRuntime, type RuntimeObserver } from "../runtime.ts";
import { installErrorTransfer, plainError } from "./error-transfer.ts";
import type { NodeEvent, NodeWorkerData } from "./protocol.ts";

/** The parent thread can call the methods of `extension` in addition to those of `NodeApi`. */
export function serveNode(data: NodeWorkerData, environment: NodeEnvironment, extension: object = {}): void {
  const port = parentPort;
  if (port === null) throw new Error("this file must run in a worker thread");
  const { logLevel, ownsProcess, lease, events, ...settings } = data;
  if (ownsProcess === true) useThreadPool();
  const emit = (event: NodeEvent): void => events.postMessage(event);
  const base = { cluster: settings.clusterName, node: settings.nodeId };
  const log = pino(pinoOptions(base, logLevel), {
    write: (line: string) => emit({ type: "log", line: line.trimEnd() }),
  });
  const observer: RuntimeObserver = {
    onStarted: () => emit({ type: "started" }),
    onWait: (on) => emit({ type: "waits", on }),
    onLeaseChange: () => emit({ type: "lease" }),
    onDrainChange: () => emit({ type: "lease" }),
    // The messages of this step leave for NATS at the end of the turn. They go first, because
    // peers are waiting for them.
    onAnnounce: (announcement) => queueMicrotask(() => emit({ type: "announce", announcement })),
    onObservation: (observation) => emit({ type: "observation", observation }),
    onWhy: (update) => emit({ type: "why", update }),
    onStopped: (error) => {
      emit({ type: "stopped", error: error === null ? null : plainError(error) });
      // This side closes the port, so that all events arrive before the thread exits.
      events.close();
      port.unref();
    },
  };
  const runtime = new NodeRuntime(settings, { environment, lease: new LeaseCell(lease), log, observer });
  installErrorTransfer();
  expose(Object.assign(runtime, extension), nodeEndpoint(port));
}
