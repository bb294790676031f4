/** The coordination workload of a chaos run really uses the locks and keys that its checkers are meant to verify. */
import { expect, onTestFinished, test } from "vitest";
import { connectOperator } from "../../../src/index.ts";
import { CoordinationLoad } from "../../../src/lab/chaos/coordination-load.ts";
import { startCluster } from "../../../src/lab/cluster/cluster.ts";
import { Rng } from "../../../src/lab/rng.ts";
import { eventually } from "../../support/eventually.ts";
import { STEADY } from "../../support/live-cluster.ts";

const LOCKS = ["lock", "semaphore", "election", "document", "pool", "account", "acquired"];
const KEYS = [...LOCKS.map((name) => `fenced/${name}`), "bank/", "conditional/", "counter/", "sweep/"];

test("the coordination workload uses every kind of lock and key in its own namespace, and deletes the namespace when it ends", async () => {
  const cluster = await startCluster({ size: 1, timing: STEADY, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  await cluster.waitForLeader();
  const { nats } = await cluster.access();
  const operator = await connectOperator({ ...nats, cluster: "graft" });
  onTestFinished(() => operator.close());
  const violations: string[] = [];
  const load = new CoordinationLoad({
    run: "test",
    cluster: "graft",
    nats,
    clients: 4,
    rng: new Rng("load"),
    nowMs: () => performance.now(),
    report: (checker, what) => violations.push(`${checker}: ${what}`),
  });
  onTestFinished(() => load.end(0));

  const missing = new Set(KEYS);
  await eventually(async () => {
    for (const { name } of (await operator.namespaces()).filter(({ name }) => name !== "default")) {
      await using graft = await cluster.connect({ namespace: name });
      for (const key of missing) if ((await graft.kv.count({ prefix: `${name}/${key}` })) > 0) missing.delete(key);
    }
    expect([...missing]).toEqual([]);
  });
  await load.end(60_000);
  expect(violations).toEqual([]);
  expect(await operator.namespaces()).toMatchObject([{ name: "default" }]);
});
