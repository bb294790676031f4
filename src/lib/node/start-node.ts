/**
 * The public `startNode`. It only selects the protocol. Each protocol has an overload, so the result type follows from
 * the options.
 */

import { invalidOption, isRecord } from "../errors.ts";
import type { Listener } from "../platform/listeners.ts";
import type { GraftNode, GraftNodeEvents, GraftNodeOptions } from "./compat/graft-node.ts";
import { NodeClient } from "./node-client.ts";
import type { RaftNodeOptions } from "./options.ts";
import type { RaftNode } from "./raft-node.ts";
import { startRaftNode } from "./start-raft-node.ts";

/** The members that nodes of both protocols have. All but `close` are synchronous. */
export interface ElectedNode extends Pick<GraftNode, "id" | "state" | "leader" | "term" | "isLeader" | "close"> {
  /** Adds a listener. If a listener returns a promise, its next call waits for that promise, for up to 10 s. */
  on<Type extends keyof GraftNodeEvents>(type: Type, listener: Listener<GraftNodeEvents[Type]>): this;
  off<Type extends keyof GraftNodeEvents>(type: Type, listener: Listener<GraftNodeEvents[Type]>): this;
}

/** A node of protocol `graft` always runs in the caller's thread. */
export interface InThread {
  readonly thread?: "same";
}

/**
 * Starts a node of protocol `graft`, which takes part in the elections of nats-io/graft and has no log. Resolves once
 * the node receives messages. Stop the node with `node.close()`.
 * @throws GraftError INVALID_OPTION, NATS_*, DATA_FOLDER_*, STATE_*, STORAGE_FAILED. Nothing stays open after a failed
 * start.
 * @example
 * const node = await startNode({
 *   protocol: "graft",
 *   cluster: { name: "zy_cluster", size: 3 },
 *   nats: { servers: "nats://127.0.0.1:4222" },
 *   dataDir: "data/n1",
 * });
 */
export function startNode(options: GraftNodeOptions & InThread): Promise<GraftNode>;
/**
 * Starts a Raft node, and resolves once it belongs to a cluster and receives its messages. Stop the
 * node with `node.close()`.
 * @throws GraftError INVALID_OPTION, NATS_*, DATA_FOLDER_*, LOG_DAMAGED, STORAGE_FAILED, MACHINE_UNUSABLE,
 * CLUSTER_FULL, CLUSTER_SUPERVISED, NODE_REMOVED, DUPLICATE_ID. Nothing stays open after a failed start.
 * @example
 * const node = await startNode({
 *   cluster: { name: "billing", size: 3 },
 *   nats: { servers: "nats://127.0.0.1:4222" },
 *   dataDir: "data/n1",
 * });
 * await node.run(({ signal }) => sendInvoices(signal));
 */
export function startNode(options: RaftNodeOptions): Promise<RaftNode>;
export async function startNode(
  options: (GraftNodeOptions & InThread) | RaftNodeOptions,
): Promise<GraftNode | RaftNode> {
  if (!isRecord(options)) throw invalidOption("options", options, "an object with cluster, nats and dataDir");
  if (options.protocol !== "graft") {
    const protocol: unknown = options.protocol;
    if (protocol !== undefined && protocol !== "raft") throw invalidOption("protocol", protocol, "raft, graft");
    return startRaftNode(options, { createClient: (deps) => new NodeClient(deps) });
  }
  const thread: string = options.thread ?? "same";
  if (thread !== "same") throw invalidOption("thread", thread, "same");
  // This module loads storage, which a process that is only a client does not need.
  const { startGraftNode } = await import("./compat/graft-node.ts");
  return startGraftNode(options);
}
