/** Test clusters on one NATS server. */
import { expect, onTestFinished, test } from "vitest";
import { startBroker } from "../../../src/lab/broker/server.ts";
import { startCluster } from "../../../src/lab/cluster/cluster.ts";

/** Starts the named clusters at once on one broker. Returns "started" or the error code for each cluster. */
async function startTogether(...names: string[]): Promise<string[]> {
  const broker = await startBroker();
  onTestFinished(() => broker.close());
  const starts = names.map(async (name) => {
    const cluster = await startCluster({ name, size: 1, nats: [broker.url], logLevel: "silent" });
    onTestFinished(() => cluster.close());
    return "started";
  });
  return Promise.all(starts.map((start) => start.catch((error) => error.code)));
}

test("if two clusters with the same name start at once on one NATS server, at least one is refused", async () => {
  expect(await startTogether("graft", "graft")).toContain("CLUSTER_EXISTS");
});

test("two clusters with different names can start at once on one NATS server", async () => {
  expect(await startTogether("a", "b")).toEqual(["started", "started"]);
});
