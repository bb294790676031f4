/**
 * The cluster of the endurance benchmark. It runs in its own process, so that its memory can be measured separately,
 * and takes commands over IPC. When the parent disconnects, the cluster stops and its data is removed.
 */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import type { Cluster } from "../../src/lab/cluster/cluster.ts";
import { tuneGarbageCollection } from "../../src/lab/cluster/memory.ts";
import { WorkerCluster } from "../clusters/worker-cluster.ts";

export interface ServeOptions {
  readonly nodes: number;
  readonly snapshotEvery: number;
  readonly dataDir: string;
}

export type EnduranceCommand = "lose a follower" | "replace it" | "reports" | "close";

export type EnduranceMessage =
  | { readonly type: "started"; readonly servers: readonly string[] }
  /** The node is connected, and is about to be caught up. */
  | { readonly type: "nodeStarted" }
  | { readonly type: "lost"; readonly node: string }
  | { readonly type: "replaced"; readonly node: string; readonly tookMs: number; readonly lastIndex: number }
  | { readonly type: "reports"; readonly logBytes: readonly number[]; readonly snapshotIndexes: readonly number[] }
  | { readonly type: "failed"; readonly message: string };

/** Crashes a follower and removes its folder, as if its disk had been replaced. */
async function loseFollower(cluster: Cluster, dataDir: string): Promise<EnduranceMessage> {
  const leader = await cluster.waitForLeader();
  const node = cluster.nodeIds.find((id) => id !== leader) ?? leader;
  await cluster.node(node).crash();
  await rm(join(dataDir, node), { recursive: true });
  return { type: "lost", node };
}

export async function replaceFollower(cluster: Cluster): Promise<EnduranceMessage> {
  const node = cluster.nodeIds.find((id) => !cluster.node(id).running) ?? "";
  const startedMs = performance.now();
  await cluster.replace(node);
  const tookMs = performance.now() - startedMs;
  const { lastIndex } = await cluster.node(node).report();
  return { type: "replaced", node, tookMs, lastIndex };
}

async function reports(cluster: Cluster): Promise<EnduranceMessage> {
  const all = await Promise.all(cluster.nodeIds.map((id) => cluster.node(id).report()));
  return {
    type: "reports",
    logBytes: all.map(({ logBytes }) => logBytes),
    snapshotIndexes: all.map(({ snapshotIndex }) => snapshotIndex),
  };
}

/** Runs until the parent sends "close" or disconnects. */
export async function serve({ nodes, snapshotEvery, dataDir }: ServeOptions): Promise<void> {
  tuneGarbageCollection(nodes);
  const send = (message: EnduranceMessage): void => void process.send?.(message);
  const { cluster, servers } = await WorkerCluster.open({ nodes, broker: "embedded", dataDir, snapshotEvery });
  cluster.observe(({ type }) => type === "nodeStarted" && send({ type }));
  const failed = (error: unknown): void => send({ type: "failed", message: String(error) });
  process.on("message", (command: EnduranceCommand) => {
    if (command === "lose a follower") loseFollower(cluster, dataDir).then(send, failed);
    if (command === "replace it") replaceFollower(cluster).then(send, failed);
    if (command === "reports") reports(cluster).then(send, failed);
    if (command === "close") process.disconnect();
  });
  const end = (): void => void cluster.close().finally(() => rm(dataDir, { recursive: true, force: true }));
  if (!process.connected) return end();
  process.once("disconnect", end);
  send({ type: "started", servers });
}
