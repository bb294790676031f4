/** Runs the current code on the data folders of a release. */
import { onTestFinished } from "vitest";
import { connect, type RaftNodeOptions, startNode } from "../../src/index.ts";
import { startBroker } from "../../src/lab/broker/server.ts";

/** Starts a node on each folder, and connects a client. */
export async function clusterOn(folders: readonly string[], more: Pick<RaftNodeOptions, "stateMachine"> = {}) {
  const broker = await startBroker({ port: 0 });
  onTestFinished(() => broker.close());
  const servers = broker.url;
  const options = { cluster: { name: "fixture" }, nats: { servers }, ...more, logLevel: "silent" } as const;
  const nodes = await Promise.all(folders.map((dataDir) => startNode({ ...options, dataDir })));
  for (const node of nodes) onTestFinished(() => node.close());
  const graft = await connect({ cluster: "fixture", servers, callTimeoutMs: 20_000 });
  onTestFinished(() => graft.close());
  return { servers, nodes, graft };
}
