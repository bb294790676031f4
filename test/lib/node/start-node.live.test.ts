/**
 * The effect of each option of `startNode`. `raft-node.live.test.ts` covers `join` and `stateMachine`, and the tests of
 * `test/e2e/security.live.release.test.ts` cover the logins that need nats-server.
 */
import { statSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { type AddressInfo, createConnection, createServer } from "node:net";
import { dirname, join } from "node:path";
import { connect } from "nats";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import {
  createProbes,
  defineMachine,
  type FormationWait,
  type RaftNodeOptions,
  startNode,
} from "../../../src/index.ts";
import { startBroker } from "../../../src/lab/broker/server.ts";
import { leaseHolder } from "../../e2e/own-cluster.ts";
import { CALM, STEADY, testFolder } from "../../support/live-cluster.ts";

async function setUp(thread: "same" | "worker") {
  const broker = await startBroker();
  onTestFinished(() => broker.close());
  const folder = await testFolder();
  const start = async (id: string, size: number, options: Partial<RaftNodeOptions> = {}) => {
    const place = { cluster: { name: "zy", size }, nats: { servers: broker.url }, dataDir: join(folder, id) };
    const node = await startNode({ ...place, thread, timing: CALM, logLevel: "silent", ...options });
    onTestFinished(() => node.close());
    return node;
  };
  return { broker, folder, start };
}

/** Forwards connections to the broker, and collects the CONNECT message of each. */
async function recordLogins(brokerPort: number) {
  const logins: unknown[] = [];
  const proxy = createServer((socket) => {
    const upstream = createConnection(brokerPort, "127.0.0.1");
    socket.once("data", (bytes) => logins.push(JSON.parse(/^CONNECT (.*)/.exec(String(bytes))[1])));
    socket.on("error", () => upstream.destroy()).pipe(upstream);
    upstream.on("error", () => socket.destroy()).pipe(socket);
  });
  await new Promise<void>((resolve) => proxy.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void proxy.close());
  return { logins, servers: `nats://127.0.0.1:${(proxy.address() as AddressInfo).port}` };
}

describe.each(["same", "worker"] as const)("a node with thread: %s", (thread) => {
  test("runs with the given id, leaseMs, featureLevel and memoryLimitBytes, and logs to onLog", async () => {
    const { start } = await setUp(thread);
    const lines: string[] = [];
    const log = { logLevel: "info", onLog: (line: string) => lines.push(line) } as const;
    const given = { id: "own", leaseMs: 4321, featureLevel: 4 };
    const node = await start("n1", 1, { ...given, ...log, memoryLimitBytes: 3 * 2 ** 30 });
    await expect.poll(() => node.report()).toMatchObject(given);
    expect(await node.metrics()).toContain(`\ngraft_memory_resident_limit_bytes ${3 * 2 ** 30}\n`);
    await expect(node.dumpRecording()).rejects.toMatchObject({ code: "NOT_RECORDING" });
    await expect
      .poll(() => lines.map((line) => JSON.parse(line)))
      .toContainEqual(expect.objectContaining({ cluster: "zy", node: "own" }));
    expect(lines.filter((line) => /"level":(20|"debug")/.test(line))).toEqual([]);
  });

  test("takes its lease from timing, a snapshot after snapshotEvery entries, and records within record", async () => {
    const { start, folder } = await setUp(thread);
    const record = { bytes: 64 * 1024, folder };
    const node = await start("n1", 1, { snapshotEvery: 100, record });
    await Promise.all(Array.from({ length: 120 }, () => node.client.kv.put("key", Buffer.alloc(100))));
    await expect.poll(async () => (await node.report()).snapshotIndex).toBeGreaterThanOrEqual(100);
    await expect.poll(() => node.report()).toMatchObject({ leaseMs: 0.6 * CALM.electionTimeoutMinMs, featureLevel: 4 });
    for (let count = 0; count < 30; count += 1) await node.client.kv.put("key", Buffer.alloc(8000));
    const file = await node.dumpRecording();
    expect(dirname(file)).toBe(folder);
    expect(statSync(file).size).toBeLessThan(2 * record.bytes);
  });

  test("logs in with its credentials, and closes after drainMs although its work never returns", async () => {
    const { start, broker } = await setUp(thread);
    const { logins, servers } = await recordLogins(broker.port);
    const node = await start("n1", 1, { nats: { servers, user: "user-{node}", pass: "secret" }, drainMs: 20 });
    await node.client.ping();
    expect(logins).toMatchObject(Array(2).fill({ user: "user-n1", pass: "secret" }));
    await new Promise<void>((started) => void node.lead(() => new Promise(() => started())));
    const beganMs = performance.now();
    await node.close();
    // The default of drainMs is 10 s.
    expect(performance.now() - beganMs).toBeLessThan(9000);
    await expect.poll(() => broker.stats().connections).toBe(0);
  });

  test("tells onWait and its probes that it waits for other nodes, until the signal aborts its start", async () => {
    const { start, broker } = await setUp(thread);
    const waits: FormationWait[] = [];
    const probes = createProbes();
    const giveUp = new AbortController();
    const starting = start("n1", 3, { onWait: (on) => waits.push(on), probes, signal: giveUp.signal });
    await expect.poll(() => waits).toContainEqual(expect.objectContaining({ type: "members", known: ["n1"], size: 3 }));
    await expect.poll(() => probes.health()).toMatchObject({ live: true, ready: false, reason: "forming" });
    giveUp.abort(new Error("enough"));
    await expect(starting).rejects.toThrow("enough");
    await expect.poll(() => broker.stats().connections).toBe(0);
  });

  test("takes over from a leader with a lower priority, and drops messages without its cluster key", async () => {
    const { start, folder } = await setUp(thread);
    const clusterKeyFile = join(folder, "key");
    await writeFile(clusterKeyFile, `${"5a".repeat(32)}\n`);
    // A leader offers its leadership only after an election timeout.
    const signed = { clusterKeyFile, timing: STEADY };
    const first = await start("n1", 1, { ...signed, thread: "same" });
    await leaseHolder([first]);
    const preferred = await start("n2", 1, { ...signed, join: true, priority: 5 });
    await preferred.lead(() => undefined);

    await first.close();
    expect((await preferred.report()).traffic.unauthenticated).toBe(0);
    await start("n1", 1, { timing: STEADY, thread: "same" });
    await expect.poll(async () => (await preferred.report()).traffic.unauthenticated).toBeGreaterThan(0);
  });
});

test('a node with thread: "same" uses the connection and the machine that it is given, and leaves the connection open', async () => {
  const { start, broker } = await setUp("same");
  const connection = await connect({ servers: broker.url, maxReconnectAttempts: -1 });
  onTestFinished(() => connection.close());
  const stateMachine = defineMachine({
    initial: () => ({ sum: 0 }),
    commands: { add: (state, amount: number) => (state.sum += amount) },
    queries: {},
  });
  const node = await start("n1", 1, { nats: { connection }, stateMachine });
  expect(await node.client.machine<typeof stateMachine>().commands.add(7)).toBe(7);
  expect(broker.stats().connections).toBe(1);
  await node.close();
  await connection.flush();
});

test("a restarted node has replayed its log when its start resolves, and warns of options without effect", async () => {
  const { start } = await setUp("same");
  const first = await start("n1", 1);
  const revision = await first.client.kv.put("key", "value");
  await expect.poll(() => first.report()).toMatchObject({ featureLevel: 4 });
  await first.close();
  const warnings: unknown[] = [];
  const onLog = (line: string): void => void warnings.push(JSON.parse(line));
  // The start waits for the first commit for two and a half heartbeats.
  const timing = { ...CALM, heartbeatMs: 5000 };
  const node = await start("n1", 3, { timing, logLevel: "warn", onLog });
  expect((await node.report()).appliedIndex).toBeGreaterThanOrEqual(revision);
  expect(warnings).toMatchObject([{ option: "size", value: 3 }]);
});

test.each([1, 2, 3])("a start with featureLevel %i is refused, and the error names the upgrade step", async (level) => {
  const { start } = await setUp("same");
  await expect(start("n1", 1, { featureLevel: level })).rejects.toMatchObject({
    code: "INVALID_OPTION",
    message: expect.stringContaining(`can no longer stay at level ${level}, so leave the option out`),
  });
});

test("a start is refused without a size for a new folder, with a folder in use, and in a full cluster", async () => {
  const { start } = await setUp("same");
  await expect(start("n1", 1, { cluster: { name: "zy" } })).rejects.toMatchObject({
    values: { option: "cluster.size" },
  });
  await leaseHolder([await start("n1", 1)]);
  await expect(start("n1", 1)).rejects.toMatchObject({ code: "DATA_FOLDER_IN_USE" });
  await expect(start("n2", 1)).rejects.toMatchObject({ code: "CLUSTER_FULL" });
});

test("a start that waits for 10 s logs what it waits for, unless it has onWait", async () => {
  const { start } = await setUp("same");
  const giveUp = new AbortController();
  const lines: object[] = [];
  const onLog = (line: string): void => {
    lines.push(JSON.parse(line));
    giveUp.abort();
  };
  const common = { logLevel: "warn", onLog, signal: giveUp.signal } as const;
  const onWait = vi.fn();
  const listening = start("n1", 3, { ...common, onWait });
  await expect.poll(() => onWait).toHaveBeenCalled();
  await Promise.allSettled([listening, start("n2", 3, { ...common, thread: "worker" })]);
  expect(lines).toMatchObject([{ level: 40, node: "n2", waitingFor: { type: "members", known: ["n1", "n2"] } }]);
});

test("a worker whose state machine throws an unreadable error stops with APPLY_FAILED", async () => {
  const { start, folder } = await setUp("worker");
  const stateMachine = join(folder, "machine.mjs");
  const methods = "apply() { throw Object.create(DOMException.prototype); }, query() {}, snapshot() {}, restore() {}";
  await writeFile(stateMachine, `export const createStateMachine = () => ({ ${methods} });`);
  const lines: string[] = [];
  const node = await start("n1", 1, { stateMachine, logLevel: "error", onLog: (line) => lines.push(line) });
  const stopped = new Promise((resolve) => node.on("error", resolve));
  node.propose(Buffer.from("x")).catch(() => undefined);
  expect(await stopped).toMatchObject({ code: "APPLY_FAILED" });
  expect(lines.map((line) => JSON.parse(line))).toMatchObject([{ code: "APPLY_FAILED" }]);
});
