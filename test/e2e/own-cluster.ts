/** Nodes that are started with `startNode`, over an embedded broker that ends with the test. */
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { startBroker } from "../../src/lab/broker/server.ts";
import type { RaftNode } from "../../src/lib/node/raft-node.ts";
import { startNode } from "../../src/lib/node/start-node.ts";
import type { RaftNodeOptions } from "../../src/lib/node/start-raft-node.ts";
import { eventually } from "../support/eventually.ts";
import { STEADY, testFolder } from "../support/live-cluster.ts";

/** Starts a new cluster of `size` nodes, named "zy". */
export async function ownCluster(size: number, options: Partial<RaftNodeOptions> = {}) {
  const broker = await startBroker();
  onTestFinished(() => broker.close());
  const folder = await testFolder();
  const start = async (id: string): Promise<RaftNode> => {
    const own = { cluster: { name: "zy", size }, nats: { servers: broker.url }, dataDir: join(folder, id) };
    const node = await startNode({ ...own, timing: STEADY, logLevel: "silent", ...options });
    onTestFinished(() => node.close());
    return node;
  };
  const nodes = await Promise.all(Array.from({ length: size }, (_, at) => start(`n${at + 1}`)));
  return { url: broker.url, nodes, leader: await leaseHolder(nodes) };
}

/**
 * Waits until all `nodes` follow one leader, and resolves to the node that holds the lease. A lease alone is not
 * enough: it needs only a majority, while another node may already campaign for the next term.
 */
export async function leaseHolder(nodes: readonly RaftNode[]): Promise<RaftNode> {
  await eventually(() => {
    const [{ leader, term }] = nodes;
    expect(leader).not.toBeNull();
    for (const node of nodes) expect([node.leader, node.term]).toEqual([leader, term]);
  });
  const found = new AbortController();
  const leader = await Promise.any(nodes.map((node) => node.lead(() => node, { signal: found.signal })));
  found.abort();
  return leader;
}
