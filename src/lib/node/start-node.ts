/**
 * `startNode`: one node by itself. Law: nothing decides here but which protocol is asked for; each has an overload of its own,
 * so that what it gives is known by what is asked.
 */
import { type GraftNode, type GraftNodeEvents, type GraftNodeOptions, startGraftNode } from "../compat/graft-node.ts";
import { invalidOption, isRecord } from "../errors.ts";
import type { Listener } from "../platform/listeners.ts";
import type { RaftNode } from "./raft-node.ts";
import { type RaftNodeOptions, startRaftNode } from "./start-raft-node.ts";

/** What every node of whatever protocol offers; all but `close` is synchronous. */
export interface ElectedNode extends Pick<GraftNode, "id" | "state" | "leader" | "term" | "isLeader" | "close"> {
  on<Type extends keyof GraftNodeEvents>(type: Type, listener: Listener<GraftNodeEvents[Type]>): this;
  off<Type extends keyof GraftNodeEvents>(type: Type, listener: Listener<GraftNodeEvents[Type]>): this;
}

/** Where a node of protocol `graft` runs: in the caller's thread. Default, and all there is. */
export interface InThread {
  readonly thread?: "same";
}

/**
 * Starts one node and resolves once it hears others, and, under protocol `raft`, is of a cluster; closing it is `node.close()`.
 * @throws GraftError INVALID_OPTION, NATS_*, DATA_FOLDER_*, STATE_*, LOG_DAMAGED, STORAGE_FAILED, CLUSTER_FULL,
 * CLUSTER_SUPERVISED, NODE_REMOVED, DUPLICATE_ID: then nothing is left open.
 */
export function startNode(options: GraftNodeOptions & InThread): Promise<GraftNode>;
export function startNode(options: RaftNodeOptions): Promise<RaftNode>;
export async function startNode(
  options: (GraftNodeOptions & InThread) | RaftNodeOptions,
): Promise<GraftNode | RaftNode> {
  if (!isRecord(options)) throw invalidOption("options", options, "an object with cluster, nats and dataDir");
  if (options.protocol !== "graft") {
    const protocol: unknown = options.protocol;
    if (protocol !== undefined && protocol !== "raft") throw invalidOption("protocol", protocol, "raft, graft");
    return startRaftNode(options);
  }
  const thread: string = options.thread ?? "same";
  if (thread !== "same") throw invalidOption("thread", thread, "same");
  return startGraftNode(options);
}
