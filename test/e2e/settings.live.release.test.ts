/**
 * The lease duration and the feature level of a running cluster, and the warnings for options
 * that the cluster overrides.
 */
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { type RaftNodeOptions, startNode } from "../../src/index.ts";
import { startBroker } from "../../src/lab/broker/server.ts";
import { eventually } from "../support/eventually.ts";
import { testFolder } from "../support/live-cluster.ts";

const IDS = ["n1", "n2", "n3"];
const noEffect = (lines: string[]) => lines.map((line) => JSON.parse(line).msg).filter((msg) => /no effect/.test(msg));

async function setUp() {
  const broker = await startBroker();
  onTestFinished(() => broker.close());
  const folder = await testFolder();
  const lines: string[] = [];
  const start = async (id: string, options: Partial<RaftNodeOptions> = {}) => {
    const own = { cluster: { name: "zy", size: 3 }, nats: { servers: broker.url }, dataDir: join(folder, id) };
    const node = await startNode({ ...own, thread: "same", onLog: (line) => lines.push(line), ...options });
    onTestFinished(() => node.close());
    return node;
  };
  return { start, warnings: () => noEffect(lines.splice(0)) };
}

test("the cluster's lease duration grows and shrinks with the election timeouts when a rolling restart changes them", {
  timeout: 60_000,
}, async () => {
  const { start, warnings } = await setUp();
  const nodes = await Promise.all(IDS.map((id) => start(id)));
  const roll = async (options: Partial<RaftNodeOptions>, leaseMs: number) => {
    for (const [at, id] of IDS.entries()) {
      await nodes[at]?.close();
      nodes[at] = await start(id, options);
    }
    await eventually(async () => {
      for (const node of nodes) expect(await node.report()).toMatchObject({ leaseMs, featureLevel: 4 });
    });
  };
  await roll({ timing: { electionTimeoutMinMs: 1000, electionTimeoutMaxMs: 1500, heartbeatMs: 150 } }, 600);
  await roll({}, 300);
  expect(warnings()).toEqual([]);
});

test("a node warns at its start if its option size or leaseMs has no effect in the existing cluster", async () => {
  const { start, warnings } = await setUp();
  const [first] = await Promise.all(IDS.map((id) => start(id)));
  const revision = await first.client.kv.put("key", "value");
  await eventually(async () => {
    const { appliedIndex, leaseMs } = await first.report();
    expect([appliedIndex >= revision, leaseMs]).toEqual([true, 300]);
  });
  await first?.close();
  const again = await start("n1", { cluster: { name: "zy", size: 5 }, leaseMs: 400 });
  expect(warnings()).toEqual([
    expect.stringMatching(/^size 5 has no effect: .* 3 voters/),
    expect.stringMatching(/^leaseMs 400 has no effect: the cluster keeps 300 until all voters/),
  ]);
  await start("n4", { join: true });
  expect(warnings()).toEqual([expect.stringMatching(/^size 3 has no effect: with join/)]);
  expect((await again.report()).leaseMs).toBe(300);
});
