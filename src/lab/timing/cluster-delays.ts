/**
 * Reads the delays of a running cluster from its nodes. It only sends the operator's requests `status` and `delays`.
 */
import { isGraftError } from "../../lib/errors.ts";
import { addresseeOf } from "../../lib/operations/operator/addressing.ts";
import type { OperatorChannel } from "../../lib/operations/operator/channel.ts";
import { type ClusterStatus, isNonMember } from "../../lib/operations/operator/cluster-status.ts";
import { delaysFrom, type NodeDelays } from "../../lib/operations/operator/node-delays.ts";
import type { NodeStatus } from "../../lib/operations/operator/node-status.ts";
import { hostNowMs } from "../../lib/platform/timers.ts";
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { TimingSetting } from "./conditions.ts";
import { findSlowNode, type SlowNode } from "./slow-node.ts";

export type DelayName = "rtt" | "sync" | "pause";

/** The highest value of any node, and the time that this node's record covers. */
export interface WorstDelay {
  readonly ms: number;
  readonly node: NodeId;
  readonly coveredMs: number;
}

export interface ClusterDelays extends Readonly<Record<DelayName, WorstDelay | null>> {
  readonly voters: number;
  /** Whether `graft status` calls the cluster healthy. */
  readonly isHealthy: boolean;
  /** The leader's setting, or else that of any node. Null if no node has reported. */
  readonly setting: TimingSetting | null;
  /** The nodes that are down, or have not reported. */
  readonly silent: readonly NodeId[];
  /** Present if only the round trips of one node are long. */
  readonly slowNode?: SlowNode;
}

const NO_REPORT = ["INVALID_REQUEST", "NODE_STOPPED", "TIMED_OUT"];
const TIMED_REQUESTS = 5;

export async function readDelays(
  channel: OperatorChannel,
  status: ClusterStatus,
  timeoutMs: number,
): Promise<ClusterDelays> {
  const members = status.nodes.filter((node) => !isNonMember(node));
  const reports = new Map<NodeId, NodeDelays>();
  const running = new Map(members.flatMap(({ id, detail }) => (detail?.report ? [[id, detail] as const] : [])));
  const request = async (id: NodeId): Promise<NodeDelays | null> => {
    const node = running.get(id);
    return node === undefined ? null : await requestDelays(channel, node, timeoutMs);
  };
  await Promise.all(
    members.map(async ({ id }) => {
      const delays = await request(id);
      if (delays !== null) reports.set(id, delays);
    }),
  );
  const slowNode = await findSlowNode(reports, (id) => fastestRequestMs(() => request(id)));
  const worst = (name: DelayName): WorstDelay | null => {
    const all = [...reports].flatMap(([node, { [`${name}Ms` as const]: ms, coveredMs }]) =>
      ms === null ? [] : { ms: Math.ceil(ms), node, coveredMs: Math.round(coveredMs) },
    );
    return all.sort((a, b) => b.ms - a.ms)[0] ?? null;
  };
  return {
    rtt: worst("rtt"),
    sync: worst("sync"),
    pause: worst("pause"),
    voters: Math.max(0, ...members.map(({ detail }) => detail?.report?.voters.length ?? 0)),
    isHealthy: status.state === "healthy",
    setting: (reports.get(status.leader ?? "") ?? [...reports.values()][0])?.setting ?? null,
    silent: members.map(({ id }) => id).filter((id) => !reports.has(id)),
    ...(slowNode && { slowNode }),
  };
}

/** Returns null if the node does not report. */
async function requestDelays(
  channel: OperatorChannel,
  node: NodeStatus,
  timeoutMs: number,
): Promise<NodeDelays | null> {
  try {
    const isAnswer = (bytes: Uint8Array): boolean => delaysFrom(bytes) !== null;
    return delaysFrom(await channel.request("delays", addresseeOf(node), new Uint8Array(), timeoutMs, isAnswer));
  } catch (error) {
    if (!isGraftError(error) || !NO_REPORT.includes(error.code)) throw error;
    return null;
  }
}

/** A pause may lengthen any one request, but nothing shortens one. Returns null if a request gets no report. */
async function fastestRequestMs(request: () => Promise<NodeDelays | null>): Promise<number | null> {
  const timesMs: number[] = [];
  while (timesMs.length < TIMED_REQUESTS) {
    const startMs = hostNowMs();
    if ((await request()) === null) return null;
    timesMs.push(hostNowMs() - startMs);
  }
  return Math.min(...timesMs);
}
