/**
 * The operator's verb `trace`, with which `graft dashboard` collects a node's recent steps and messages. Requests and
 * replies are JSON. A node traces only for as long as the requests keep coming.
 */

import { reasonError } from "../../errors.ts";
import type { Clock } from "../../platform/clock.ts";
import { configurationIn } from "../../raft/core/state.ts";
import type { NodeId, Timing } from "../../raft/core/types.ts";
import { objectIn } from "../../wire/json.ts";
import { isNumber, isText, listOf, oneOf, shaped } from "../../wire/json-checks.ts";
import { isName } from "../../wire/names.ts";
import type { NodeTrace } from "../diagnostics/trace/node-tracer.ts";
import type { Tracing } from "../diagnostics/trace/tracing.ts";
import type { OperatorHandler } from "./listener.ts";
import { isTiming, NODE_TRACE } from "./trace-checks.ts";

export interface TraceQuery {
  /** A random name of the dashboard, so that two dashboards do not take each other's records. */
  readonly observer: string;
  /** The dashboard's clock when it sent the request. The reply repeats it. */
  readonly sentAtMs: number;
  /** The node that should add a view of its store, or null. */
  readonly storeOf: NodeId | null;
  readonly prefix: string;
  /** The namespace of that view. */
  readonly namespace: string;
}

/** The times of the records, and `nowMs`, are on the node's own clock. */
export interface TraceReply extends NodeTrace {
  readonly type: "trace";
  readonly id: NodeId;
  readonly incarnation: string;
  readonly clusterId: string;
  readonly sentAtMs: number;
  readonly nowMs: number;
  readonly members: readonly NodeId[];
  readonly timing: Timing;
  readonly prefix: string;
}

/** A node stops tracing this long after the last request. */
export const TRACE_KEEP_MS = 2000;

/**
 * `started` returns null until the node has started. The node does not reply until then, or if
 * it has too many observers.
 */
export const traceHandler =
  (
    started: () => { readonly tracing: Tracing; readonly clusterId: string } | null,
    clock: Pick<Clock, "nowMs">,
  ): OperatorHandler =>
  (request, reply) => {
    const { observer, sentAtMs, storeOf, prefix, namespace } = objectIn(request) ?? {};
    if (!isName(observer) || typeof sentAtMs !== "number" || typeof prefix !== "string") {
      const reason = "a trace request is a JSON object with observer, sentAtMs, storeOf and prefix";
      throw reasonError("INVALID_REQUEST", reason);
    }
    const node = started();
    if (node === null) return;
    const { tracing: running, clusterId } = node;
    const { self, timing } = running.state;
    const trace = running.collect(
      { id: `operator ${observer}`, nowMs: () => clock.nowMs(), keepMs: TRACE_KEEP_MS },
      { originMs: 0, storePrefix: storeOf === self.id ? prefix : null, ...(isName(namespace) && { namespace }) },
    );
    if (trace === null) return;
    const { voters, outgoing, learners } = configurationIn(running.state);
    const members = [...new Set([...voters, ...outgoing, ...learners].map(({ id }) => id))];
    const head = {
      type: "trace",
      ...self,
      clusterId,
      sentAtMs,
      nowMs: clock.nowMs(),
      members,
      timing,
      prefix,
    } as const;
    reply(Buffer.from(JSON.stringify({ ...head, ...trace } satisfies TraceReply)));
  };

const REPLY_BYTES_MAX = 1024 * 1024;

const isTraceReply = shaped<TraceReply>({
  ...NODE_TRACE,
  type: oneOf("trace"),
  id: isName,
  incarnation: isText,
  clusterId: isName,
  sentAtMs: isNumber,
  nowMs: isNumber,
  members: listOf(isName),
  timing: isTiming,
  prefix: isText,
});

/** Returns null for anything but a trace that holds only its sender's records. */
export function traceFrom(bytes: Uint8Array): TraceReply | null {
  const reply = objectIn(bytes, REPLY_BYTES_MAX);
  return isTraceReply(reply) && reply.records.every(({ node }) => node === reply.id) ? reply : null;
}
