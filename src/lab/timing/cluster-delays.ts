/**
 * Reads the delays of a running cluster from its nodes. It only sends the operator's requests `status` and `delays`.
 */
import { isGraftError } from "../../lib/errors.ts";
import { addresseeOf } from "../../lib/operations/operator/addressing.ts";
import type { OperatorChannel } from "../../lib/operations/operator/channel.ts";
import { type ClusterStatus, isNonMember } from "../../lib/operations/operator/cluster-status.ts";
import { delaysFrom, type NodeDelays } from "../../lib/operations/operator/node-delays.ts";
import type { NodeStatus } from "../../lib/operations/operator/node-status.ts";
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { TimingSetting } from "./conditions.ts";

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
}

const NO_REPORT = ["INVALID_REQUEST", "NODE_STOPPED", "TIMED_OUT"];

export async function readDelays(
  channel: OperatorChannel,
  status: ClusterStatus,
  timeoutMs: number,
): Promise<ClusterDelays> {
  const members = status.nodes.filter((node) => !isNonMember(node));
  const reports = new Map<NodeId, NodeDelays>();
  const request = async (node: NodeStatus): Promise<void> => {
    try {
      const isAnswer = (bytes: Uint8Array): boolean => delaysFrom(bytes) !== null;
      const reply = await channel.request("delays", addresseeOf(node), new Uint8Array(), timeoutMs, isAnswer);
      const delays = delaysFrom(reply);
      if (delays !== null) reports.set(node.id, delays);
    } catch (error) {
      if (!isGraftError(error) || !NO_REPORT.includes(error.code)) throw error;
    }
  };
  await Promise.all(members.map(({ detail }) => detail?.report && request(detail)));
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
  };
}
