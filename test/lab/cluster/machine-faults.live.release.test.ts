/** An application's test moves the clock of its state machine, and deploys another version of it. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { startCluster } from "../../../src/lab/cluster/cluster.ts";
import { defineMachine } from "../../../src/lib/service/typed-machine/definition.ts";
import { STEADY, settledLeader, testFolder } from "../../support/live-cluster.ts";

const ENTRY = new URL("../../../dist/index.js", import.meta.url).href;
const HOUR_MS = 3_600_000;

async function moduleOf(version: number): Promise<string> {
  const file = join(await testFolder(), `machine-${version}.mjs`);
  const source = `import { defineMachine } from "${ENTRY}";
let afterMs = 0;
export default defineMachine({
  initial: () => ({ versions: [] }),
  schemas: { times: { "~standard": { validate: () => ({ value: Date.now() }) } } },
  commands: {
    sign(state) { state.versions.push(${version}); return state.versions; },
    times(_, validatedMs) { queueMicrotask(() => { afterMs = Date.now(); }); return [validatedMs, Date.now()]; },
  },
  queries: { time: () => new Date().getTime(), after: () => afterMs },
});`;
  await writeFile(file, source);
  return file;
}

async function started(size: number) {
  const cluster = await startCluster({ size, stateMachine: await moduleOf(1), timing: STEADY, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  return { cluster, ...(await cluster.connect({ callTimeoutMs: 50_000 })).machine() };
}

test("a jump of the clock reaches validators, commands and queries, but no other code, and ends with the fault", async () => {
  const { cluster, commands, queries } = await started(1);
  const hoursAhead = async (): Promise<number[]> => {
    const times = [...(await commands.times()), await queries.time(), await queries.after()];
    return times.map((ms) => Math.round((ms - Date.now()) / HOUR_MS) + 0);
  };
  await cluster.node("n1").clock({ jumpMs: "2h", forMs: "10m" });
  expect(await hoursAhead()).toEqual([2, 2, 2, 0]);
  await cluster.heal();
  expect(await hoursAhead()).toEqual([0, 0, 0, 0]);
});

test("restart deploys another module on one node, and the node keeps it", async () => {
  const { cluster, commands } = await started(3);
  const stateMachine = await moduleOf(2);
  const signAt = async (id: string): Promise<unknown> => {
    await cluster.waitForSync({ timeoutMs: "1m" });
    const leader = await settledLeader(cluster);
    if (leader !== id) await cluster.node(leader).transferLeadership(id);
    return commands.sign();
  };
  await cluster.node("n1").restart({ stateMachine });
  expect(await signAt("n1")).toEqual([2]);
  expect(await signAt("n2")).toEqual([2, 1]);
  await cluster.node("n1").crash();
  await cluster.node("n1").restart();
  expect(await signAt("n1")).toEqual([2, 1, 2]);
});

test("restart refuses a bad option before it stops the node, and a module that does not load can be replaced", async () => {
  const { cluster, commands } = await started(1);
  const node = cluster.node("n1");
  const definition = defineMachine({ initial: () => ({}), commands: {} });
  for (const options of ["a.js", { stateMachine: null }, { stateMachine: definition }, { statemachine: "a.js" }])
    await expect(node.restart(options)).rejects.toMatchObject({ code: "INVALID_OPTION" });
  expect(await commands.sign()).toEqual([1]);
  await expect(node.restart({ stateMachine: "missing.mjs" })).rejects.toMatchObject({ code: "MACHINE_UNUSABLE" });
  await node.restart({ stateMachine: await moduleOf(2) });
  expect(await commands.sign()).toEqual([1, 2]);
});

test("a new node and access() get the module that was given last", async () => {
  const { cluster, commands } = await started(1);
  const stateMachine = await moduleOf(2);
  await cluster.node("n1").restart({ stateMachine });
  expect((await cluster.access()).stateMachine).toBe(pathToFileURL(stateMachine).href);
  const added = await cluster.add();
  await cluster.node(await settledLeader(cluster)).transferLeadership(added);
  expect(await commands.sign()).toEqual([2]);
});

test("add rejects with the error with which the new node stops, and that node can be removed", async () => {
  const stateMachine = join(await testFolder(), "failing.mjs");
  const source = `import { existsSync } from "node:fs";
const fails = existsSync(new URL("fails", import.meta.url));
export const createStateMachine = () => ({
  apply() { if (fails) throw new Error("cannot apply"); return new Uint8Array(); },
  query: () => new Uint8Array(),
  snapshot: () => [],
  async restore() {},
});`;
  await writeFile(stateMachine, source);
  const cluster = await startCluster({ size: 1, stateMachine, timing: STEADY, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  await cluster
    .node(await cluster.waitForLeader())
    .ask({ type: "propose", clientId: 0, sequence: 0, command: new Uint8Array([1]) });
  await writeFile(join(stateMachine, "../fails"), "");
  await expect(cluster.add()).rejects.toThrow("cannot apply");
  await cluster.remove("n2");
  expect(cluster.nodeIds).toEqual(["n1"]);
});

test("add outlasts a fault that stops the new node for a while", async () => {
  const errors: unknown[] = [];
  let injected: Promise<unknown> | undefined;
  const cluster = await startCluster({
    size: 3,
    timing: STEADY,
    logLevel: "silent",
    onEvent(event) {
      if (event.type === "nodeStopped" && event.node === "n4") errors.push(event.error);
      if (event.type === "nodeStarted" && event.node === "n4")
        injected ??= cluster.inject({ type: "disk", nodes: ["n4"], how: { type: "failsFsync" } });
    },
  });
  onTestFinished(() => cluster.close());
  await settledLeader(cluster);
  const added = cluster.add();
  await expect.poll(() => injected !== undefined).toBe(true);
  await injected;
  // The node may be a voter already, and then needs a write to meet the fault.
  await (await cluster.connect()).kv.put("a", "1");
  await expect.poll(() => errors).toEqual([expect.objectContaining({ code: "STORAGE_FAILED" })]);
  await cluster.heal();
  expect(await added).toBe("n4");
});
