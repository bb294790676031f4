/** An application's test on a lab cluster fails when the state machine has a bug, and the output says why. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { connectClient } from "../../../src/index.ts";
import { type ClusterOptions, startCluster } from "../../../src/lab/cluster/cluster.ts";
import type { ClusterEvent } from "../../../src/lab/cluster/events.ts";
import { STEADY, settledLeader, testFolder } from "../../support/live-cluster.ts";

const PATIENT = { timeoutMs: "1m" };
const ENTRY = new URL("../../../dist/index.js", import.meta.url).href;

const TYPED = `import { defineMachine } from "${ENTRY}";
export default defineMachine({
  initial: () => ({ ids: [] }),
  commands: { add: (state, id) => state.ids.push(id ?? Math.random()), broken: (state) => state.missing.field },
  queries: { broken: (state) => state.missing.field, decode: (_, text) => atob(text) },
});`;

/**
 * The source of a state machine whose snapshots differ between nodes, which is allowed. It throws at the command byte
 * 1.
 */
const BYTES = `export const createStateMachine = () => ({
  apply(command) { if (command[0] === 1) throw new Error("a bug"); return command; },
  query: (query) => query,
  snapshot: () => [Buffer.from(String(Math.random()))],
  restore: async () => {},
});`;

/** The source of a state machine of bytes whose state diverges at the command byte 2. Its query throws in line 4. */
const RANDOM = `let sum = 0;
export const createStateMachine = () => ({
  apply(command) { sum += command[0] === 2 ? Math.random() : 1; return command; },
  query: (query) => query.missing.field,
  snapshot: () => [Buffer.from(String(sum))],
  restore: async () => {},
  hasCanonicalSnapshots: true,
});`;

async function started(source: string | null, options: ClusterOptions = {}) {
  const stateMachine = join(await testFolder(), "machine.mjs");
  await writeFile(stateMachine, source ?? "");
  const cluster = await startCluster({ size: 3, logLevel: "silent", ...(source && { stateMachine }), ...options });
  onTestFinished(() => cluster.close());
  return cluster;
}

async function startedRandom() {
  const cluster = await started(RANDOM, { timing: STEADY });
  const { servers } = (await cluster.access()).nats;
  const { client, close } = await connectClient({ cluster: cluster.name, servers, callTimeoutMs: 50_000 });
  onTestFinished(close);
  return { cluster, client };
}

test("waitForSync passes although a typed handler draws random numbers", async () => {
  const cluster = await started(TYPED, { timing: STEADY });
  await (await cluster.connect({ callTimeoutMs: 50_000 })).machine().commands.add();
  await cluster.waitForSync(PATIENT);
});

test("waitForSync passes while the nodes' states are equal, and names the nodes and the likely cause once they differ", async () => {
  const { cluster, client } = await startedRandom();
  await client.execute(Uint8Array.of(1));
  await cluster.waitForSync(PATIENT);
  await client.execute(Uint8Array.of(2));
  await expect(cluster.waitForSync(PATIENT)).rejects.toMatchObject({
    code: "STATE_DIVERGED",
    message: expect.stringMatching(/n1 \| n2 \| n3\. .*not deterministic.*leads term/s),
  });
});

test("the stack of a STATE_DIVERGED error points to the calling test, even if a state machine's handler has thrown earlier", async () => {
  const { cluster, client } = await startedRandom();
  await client.query(Uint8Array.of(1), "linearizable").catch(() => undefined);
  await client.execute(Uint8Array.of(2));
  const error = await cluster.waitForSync(PATIENT).catch((thrown) => thrown);
  expect(error).toMatchObject({ code: "STATE_DIVERGED", message: expect.stringContaining("machine.mjs:4:") });
  expect(error.stack).not.toMatch(/^\s*at .*machine\.mjs/m);
  expect(error.stack).toMatch(/^\s*at .*debugging\.live\.release\.test/m);
});

test("a typed state machine accepts its first command although a member crashed right after the cluster started", async () => {
  const cluster = await started(TYPED, { timing: STEADY });
  await cluster.node(cluster.leader ?? "n1").crash();
  // Restart the other nodes too. They must still know which typed commands the crashed member had announced.
  for (const node of cluster.nodeIds.map((id) => cluster.node(id)).filter(({ running }) => running)) {
    await node.crash();
    await node.restart();
  }
  await cluster.waitForLeader(PATIENT);
  expect(await (await cluster.connect({ callTimeoutMs: 50_000 })).machine().commands.add(1)).toBe(1);
});

test("an error that a typed state machine's handler throws reaches the caller and the timeline with its stack", async () => {
  const cluster = await started(TYPED, { size: 1 });
  const { commands } = (await cluster.connect({ callTimeoutMs: 50_000 })).machine();
  const { queries } = (await cluster.connect({ name: "reader", callTimeoutMs: 50_000 })).machine();
  const at = (line: number) => ({
    code: "MACHINE_REJECTED",
    cause: { name: "TypeError", stack: expect.stringContaining(`machine.mjs:${line}:`) },
  });
  await expect(commands.broken()).rejects.toMatchObject(at(4));
  await expect(queries.broken()).rejects.toMatchObject(at(5));
  expect(cluster.timeline()).toMatch(/n1: the state machine's handler broken threw\n +TypeError.*\n.*machine.mjs:4:/);
});

test("a DOMException that a typed state machine's handler throws reaches the caller with its stack", async () => {
  const cluster = await started(TYPED, { size: 1 });
  const { queries } = (await cluster.connect({ callTimeoutMs: 50_000 })).machine();
  await expect(queries.decode("%")).rejects.toMatchObject({
    cause: { name: "InvalidCharacterError", stack: expect.stringContaining("machine.mjs:5:") },
  });
});

test("typed commands settle in the order of their calls, also if their handler throws", async () => {
  const cluster = await started(TYPED, { size: 1 });
  const { commands } = (await cluster.connect({ callTimeoutMs: 50_000 })).machine();
  await commands.broken().catch(() => undefined);
  const calls = Array.from({ length: 20 }, (_, at) => (at % 2 === 0 ? commands.broken() : commands.add(at)));
  const settled: number[] = [];
  await Promise.allSettled(calls.map((call, at) => call.finally(() => settled.push(at))));
  expect(settled).toEqual([...calls.keys()]);
});

test("waitForSync accepts differing snapshots of a byte-level state machine, and an exception in its apply() is reported with the stack", async () => {
  const events: ClusterEvent[] = [];
  const cluster = await started(BYTES, { timing: STEADY, onEvent: (event) => events.push(event) });
  await cluster.waitForSync(PATIENT);
  const request = { type: "propose", clientId: 0, sequence: 0, command: Uint8Array.of(1) } as const;
  await cluster
    .node(await settledLeader(cluster))
    .ask(request)
    .catch(() => undefined);
  await expect
    .poll(() => events.find(({ type }) => type === "nodeStopped"))
    .toMatchObject({ error: { code: "APPLY_FAILED", stack: expect.stringContaining("machine.mjs:2:") } });
  expect(cluster.timeline()).toMatch(/handler apply threw\n +Error: a bug\n.*machine.mjs:2:.*stopped: /s);
});

test("cluster.timeline() shows faults, leader changes, lost locks and a pending wait, even after the cluster has closed", async () => {
  const cluster = await started(null, { timing: STEADY });
  const old = await settledLeader(cluster);
  const graft = await cluster.connect({ name: "worker" });
  await graft.locks.request("invoice", () => cluster.client("worker").expire()).catch(() => undefined);
  await cluster.node(old).crash();
  const successor = await cluster.waitForLeader({ not: old, ...PATIENT });
  await expect.poll(() => cluster.why()?.cause).toBe("crash");
  await cluster.heal();
  await cluster.waitForSync(PATIENT);
  await cluster.node(old).isolate();
  await graft.kv.put("a", "1");
  await expect(cluster.waitForSync({ timeoutMs: 1 })).rejects.toThrow(new RegExp(`fault: isolate ${old}.*$`));
  const waiting = cluster.waitForSync(PATIENT).catch(() => undefined);
  await expect.poll(() => cluster.timeline()).toContain(`for ${old} to apply index`);
  await Promise.all([cluster.close(), waiting]);

  const story = [
    "fault: expire client worker",
    "client worker lost invoice",
    `fault: crash ${old}`,
    `${successor} leads term \\d+: ${old} died`,
    `healed: crash ${old}`,
    `${old} started`,
    `waitForSync has waited .* for ${old} to apply index`,
    "the cluster was closed$",
  ];
  expect(cluster.timeline()).toMatch(new RegExp(story.join(".*"), "s"));
  expect(cluster.timeline({ language: "zh" })).toContain(`注入故障：crash ${old}`);
  expect(() => cluster.timeline({ language: "fr" as never })).toThrow("en or zh");
});
