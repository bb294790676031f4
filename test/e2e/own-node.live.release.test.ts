/**
 * Nodes that are started one by one with `startNode` (not by `startCluster`), with protocol "raft", on one NATS server.
 */
import { cp, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { connect } from "nats";
import { describe, expect, onTestFinished, test } from "vitest";
import { startBroker } from "../../src/lab/broker/server.ts";
import { startCluster } from "../../src/lab/cluster/cluster.ts";
import { KvClient } from "../../src/lib/client/session/kv-client.ts";
import { GraftError } from "../../src/lib/errors.ts";
import { NodeClient } from "../../src/lib/node/node-client.ts";
import { type NodeEngine, RaftNode } from "../../src/lib/node/raft-node.ts";
import { startNode } from "../../src/lib/node/start-node.ts";
import type { RaftNodeOptions } from "../../src/lib/node/start-raft-node.ts";
import { UNFINISHED_SNAPSHOT_NAME } from "../../src/lib/storage/snapshots.ts";
import { decodeResult, encodeCommand, encodeQuery } from "../../src/lib/store/keys/format.ts";
import type { FormationWait } from "../../src/lib/wire/formation-types.ts";
import { QUICK, STEADY, testFolder } from "../support/live-cluster.ts";
import { leaseHolder } from "./own-cluster.ts";

const COUNTER = new URL("../../examples/counter-machine.js", import.meta.url);

interface Bench {
  readonly url: string;
  start(id: string, options?: Partial<RaftNodeOptions>): Promise<RaftNode>;
}

async function bench(): Promise<Bench> {
  const broker = await startBroker();
  onTestFinished(() => broker.close());
  const folder = await testFolder();
  return {
    url: broker.url,
    async start(id, options = {}) {
      const cluster = { name: "zy", size: 3 };
      const own = { cluster, nats: { servers: broker.url }, dataDir: join(folder, id), timing: QUICK };
      const node = await startNode({ ...own, logLevel: "silent", ...options });
      onTestFinished(() => node.close());
      return node;
    },
  };
}

const kvOf = (node: RaftNode): KvClient =>
  new KvClient({ execute: (command) => node.propose(command), query: (query, how) => node.read(query, how) });

/** Resolves once this node knows a leader. */
const leaderOf = (node: RaftNode): Promise<string> =>
  new Promise((resolve) => {
    if (node.leader !== null) return resolve(node.leader);
    node.on("leaderChange", ({ leader }) => (leader === null ? undefined : resolve(leader)));
  });

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

/** Collects the uncaught exceptions during the test, instead of letting them fail the test run. */
function uncaught(): readonly Error[] {
  const thrown: Error[] = [];
  const others = process.listeners("uncaughtException");
  process.removeAllListeners("uncaughtException").on("uncaughtException", (error) => thrown.push(error));
  onTestFinished(() => {
    process.removeAllListeners("uncaughtException");
    for (const other of others) process.on("uncaughtException", other);
  });
  return thrown;
}

describe.each(["same", "worker"] as const)("three nodes, thread: %s", (thread) => {
  test("form a cluster by themselves, elect a leader, and serve commands and reads through any of them", async () => {
    const { start } = await bench();
    const nodes = await Promise.all(["n1", "n2", "n3"].map((id) => start(id, { thread, timing: STEADY })));
    await Promise.all(nodes.map(leaderOf));
    const reports = await Promise.all(nodes.map((node) => node.report()));
    expect(new Set(reports.map(({ clusterId }) => clusterId)).size).toBe(1);
    expect(reports.map(({ voters }) => voters.map(({ id }) => id))).toEqual(Array(3).fill(["n1", "n2", "n3"]));
    const [first, second] = nodes;
    if (first === undefined || second === undefined) throw new Error("three were started");
    await kvOf(first).put("key", bytes("value"));
    expect((await kvOf(second).get("key"))?.value).toEqual(bytes("value"));
    const leading = await leaseHolder(nodes);
    const token = await leading.lead(({ fencingToken, signal }) => {
      expect(signal.aborted).toBe(false);
      expect(leading.isLeader()).toBe(true);
      return fencingToken;
    });
    expect(token).toBe(leading.term);
    expect(nodes.filter((node) => node.isLeader()).map(({ id }) => id)).toEqual([leading.id]);
  });

  test("a leader that is closed stops serving, and still has its data when it restarts from its folder", async () => {
    const { start } = await bench();
    const nodes = await Promise.all(["n1", "n2", "n3"].map((id) => start(id, { thread, timing: STEADY })));
    const leading = await leaseHolder(nodes);
    await kvOf(leading).put("key", bytes("value"));
    const { incarnation } = await leading.report();
    await leading.close();
    expect(leading.isLeader()).toBe(false);
    await expect(leading.propose(bytes(""))).rejects.toMatchObject({ code: "NODE_STOPPED" });
    const back = await start(leading.id, { thread, cluster: { name: "zy" } });
    expect(await back.report()).toMatchObject({ incarnation });
    expect((await kvOf(back).get("key"))?.value).toEqual(bytes("value"));
  });

  test("a closing leader executes the writes of its own lead() callback until it has handed over leadership", async () => {
    const { start } = await bench();
    const nodes = await Promise.all(["n1", "n2", "n3"].map((id) => start(id, { thread, timing: STEADY })));
    const leading = await leaseHolder(nodes);
    const kv = kvOf(leading);
    await kv.put("key", bytes("0"));
    let closing: Promise<void> | null = null;
    await leading.lead(async ({ signal }) => {
      while (!signal.aborted) {
        const put = kv.put("key", bytes("1"));
        closing ??= leading.close();
        await put.catch((error) => (signal.aborted ? undefined : Promise.reject(error)));
      }
    });
    await closing;
  });
});

test("a closing node serves calls until it has stopped, and repeated close() calls close it once", async () => {
  const { start, url } = await bench();
  await start("n1", { thread: "same", timing: STEADY, cluster: { name: "zy", size: 1 } });
  let closes = 0;
  let end = (): void => undefined;
  const ended = new Promise<void>((resolve) => {
    end = resolve;
  });
  const close = (): Promise<void> => {
    closes += 1;
    return ended;
  };
  const engine = { shutDown: close, guard: { jobs: [], drain: async () => undefined } } as unknown as NodeEngine;
  const connection = await connect({ servers: url });
  onTestFinished(() => connection.close());
  const client = new NodeClient({ id: "n2", clusterName: "zy", nats: { connection } });
  const node = new RaftNode({ id: "n2", clusterName: "zy", engine, client });
  const closing = [node.close(), node.close()];
  await kvOf(node).put("key", bytes("value"));
  expect((await kvOf(node).get("key"))?.value).toEqual(bytes("value"));
  end();
  await Promise.all(closing);
  await node.close();
  expect(closes).toBe(1);
  await expect(node.propose(bytes(""))).rejects.toMatchObject({ code: "NODE_STOPPED" });
});

test('a leader whose thread dies emits a stateChange to "stopped" and a leaderChange to null', async () => {
  const node = new RaftNode({ id: "n2", clusterName: "zy", engine: {} as NodeEngine, client: null });
  const reported: unknown[] = [];
  node.on("stateChange", ({ to }) => reported.push(to)).on("leaderChange", ({ leader }) => reported.push(leader));
  const stopped = new Promise((resolve) => node.on("stopped", resolve).on("error", () => undefined));
  const follows = { role: "follower", term: 3, leader: null } as const;
  node.hear(follows, { role: "leader", term: 3, leader: "n2" }, "electionWon");
  node.stopped(new GraftError("NODE_STOPPED", "out of memory"));
  await stopped;
  expect(reported).toEqual(["leader", "n2", "stopped", null]);
  expect([node.state, node.leader, node.term]).toEqual(["stopped", null, 3]);
});

describe("a node from startNode", () => {
  test("is refused with CLUSTER_FULL and the members' names if the cluster already has all its members", async () => {
    const { start } = await bench();
    const thread = "same";
    const [, , third] = await Promise.all(["n1", "n2", "n3"].map((id) => start(id, { thread, timing: STEADY })));
    await leaderOf(third as RaftNode);
    await expect(start("n4", { thread })).rejects.toMatchObject({
      code: "CLUSTER_FULL",
      values: { cluster: "zy", node: "n4", members: "n1, n2, n3" },
    });
  });

  test("copies commands and queries at the call, so later changes to the buffers have no effect", async () => {
    const { start } = await bench();
    const node = await start("n1", { thread: "same", timing: STEADY, cluster: { name: "zy", size: 1 } });
    const query = encodeQuery({ type: "get", key: "a" });
    const command = encodeCommand({ type: "put", key: "b", value: bytes("value") });
    const calls = [node.read(query), node.propose(command)];
    query.fill(0);
    command.fill(0);
    const results = (await Promise.all(calls)).map(({ result }) => decodeResult(result)?.type);
    expect(results).toEqual(["absent", "written"]);
  });

  test("requires cluster.size if its folder is new", async () => {
    const { start } = await bench();
    await expect(start("n1", { cluster: { name: "zy" } })).rejects.toMatchObject({
      code: "INVALID_OPTION",
      values: { option: "cluster.size" },
    });
  });

  test("refuses an invalid option, and the error names the option as the caller wrote it, such as cluster.size", async () => {
    const { start } = await bench();
    const wrongs = {
      id: { id: 1 },
      "cluster.name": { cluster: { size: 1 } },
      "cluster.size": { cluster: { name: "zy", size: 0 } },
      priority: { priority: -1 },
    };
    for (const [option, wrong] of Object.entries(wrongs))
      await expect(start("n1", JSON.parse(JSON.stringify(wrong)))).rejects.toMatchObject({
        code: "INVALID_OPTION",
        values: { option },
      });
  });

  test("leaves no socket open after it stops with an error", async () => {
    const { start } = await bench();
    const sockets = (): number => process.getActiveResourcesInfo().filter((type) => type.startsWith("TCP")).length;
    const before = sockets();
    const stateMachine = new URL("machines/fragile.mjs", import.meta.url);
    const node = await start("n1", { cluster: { name: "zy", size: 1 }, stateMachine });
    const stopped = new Promise((resolve) => node.on("error", resolve));
    await node.propose(bytes("well"));
    await expect(node.propose(bytes("boom"))).rejects.toMatchObject({ code: "UNCERTAIN" });
    expect(await stopped).toMatchObject({ code: "APPLY_FAILED" });
    await expect.poll(sockets).toBe(before);
  });

  test("stops with NATS_CLOSED when the NATS connection that the application passed in closes for good", async () => {
    const { start } = await bench();
    const broker = await startBroker();
    onTestFinished(() => broker.close());
    const connection = await connect({ servers: broker.url, maxReconnectAttempts: 1, reconnectTimeWait: 10 });
    const node = await start("n1", { cluster: { name: "zy", size: 1 }, thread: "same", nats: { connection } });
    await node.lead(() => undefined);
    const fell = new Promise((resolve) => node.on("stateChange", resolve));
    const reported = new Promise((resolve) => node.on("error", resolve));
    const stopped = new Promise((resolve) => node.on("stopped", resolve));
    await broker.close();
    await fell;
    await expect(node.lead(() => undefined)).rejects.toMatchObject({ code: "NODE_STOPPED" });
    const error = { code: "NATS_CLOSED", values: { servers: broker.url.replace("nats://", "") } };
    expect([await reported, await stopped]).toMatchObject([error, { error }]);
  });

  test("stops waiting for a cluster when the NATS connection that the application passed in is closed", async () => {
    const { start, url } = await bench();
    const connection = await connect({ servers: url });
    const starting = start("n1", { thread: "same", nats: { connection }, onWait: () => void connection.close() });
    await expect(starting).rejects.toMatchObject({ code: "NATS_CLOSED" });
  });

  test.each(["same", "worker"] as const)(
    "reports which nodes it waits for, and its start can be aborted (thread: %s)",
    async (thread) => {
      const { start } = await bench();
      const controller = new AbortController();
      const waits: FormationWait[] = [];
      const reason = new Error("enough");
      const starting = start("n1", {
        thread,
        signal: controller.signal,
        onWait: (on) => {
          waits.push(on);
          controller.abort(reason);
        },
      });
      await expect(starting).rejects.toBe(reason);
      expect(waits).toEqual([{ type: "members", known: ["n1"], size: 3 }]);
      const again = await start("n1", { thread, cluster: { name: "zy", size: 1 } });
      expect(await leaderOf(again)).toBe("n1");
    },
  );

  test("can be aborted while its state machine is loading", async () => {
    const { start } = await bench();
    const controller = new AbortController();
    const starting = start("n1", { thread: "same", stateMachine: COUNTER, signal: controller.signal });
    const reason = new Error("enough");
    controller.abort(reason);
    await expect(starting).rejects.toBe(reason);
  });

  test("can be aborted at every wait for NATS during its start, including the last", async () => {
    const { start, url } = await bench();
    const connection = await connect({ servers: url });
    onTestFinished(() => connection.close());
    const flush = connection.flush.bind(connection);
    const reason = new Error("enough");
    const own = { thread: "same", cluster: { name: "zy", size: 1 }, nats: { connection } } as const;
    /**
     * Starts a node, and aborts the start at its `count`th flush. Resolves to false if the start needs fewer flushes.
     */
    const isGivenUpAt = (count: number): Promise<boolean> => {
      const controller = new AbortController();
      let calls = 0;
      connection.flush = () => {
        calls += 1;
        if (calls === count) controller.abort(reason);
        return flush();
      };
      return start("n1", { ...own, signal: controller.signal }).then(
        () => (controller.signal.aborted ? expect.fail("it started all the same") : false),
        (error: unknown) => error === reason || Promise.reject(error),
      );
    };
    let count = 1;
    while (await isGivenUpAt(count)) count += 1;
    expect(count).toBeGreaterThan(2);
  });

  test("uses a NATS connection that the application passes in, and leaves it open", async () => {
    const { start, url } = await bench();
    const connection = await connect({ servers: url });
    onTestFinished(() => connection.close());
    const nodes = await Promise.all(
      ["n1", "n2", "n3"].map((id) => start(id, { thread: "same", nats: { connection } })),
    );
    await Promise.all(nodes.map(leaderOf));
    await kvOf(nodes[1] as RaftNode).put("key", bytes("value"));
    await Promise.all(nodes.map((node) => node.close()));
    await connection.flush();
    expect(connection.isClosed()).toBe(false);
  });

  test("steps down when it loses NATS, even if the application's onLog throws", async () => {
    const { start, url } = await bench();
    const thrown = uncaught();
    const connection = await connect({ servers: url });
    onTestFinished(() => connection.close());
    const own = { thread: "same", cluster: { name: "zy", size: 1 }, nats: { connection } } as const;
    const mine = new Error("mine");
    const onLog = (): void => {
      throw mine;
    };
    const node = await start("n1", { ...own, logLevel: "warn", onLog });
    await leaderOf(node);
    const follows = new Promise<void>((resolve) => {
      node.on("stateChange", ({ to }) => (to === "follower" ? resolve() : undefined));
    });
    await connection.reconnect(); // The NATS client waits two seconds before it connects again.
    await follows;
    expect(node.isLeader()).toBe(false);
    expect(thrown).toContain(mine);
  });

  test("refuses an application's NATS connection that has noEcho set", async () => {
    const { start, url } = await bench();
    const connection = await connect({ servers: url, noEcho: true });
    onTestFinished(() => connection.close());
    const starting = start("n1", { thread: "same", nats: { connection } });
    await expect(starting).rejects.toMatchObject({ code: "INVALID_OPTION", values: { option: "noEcho" } });
  });

  test('refuses a NATS connection from the application unless thread is "same"', async () => {
    const { start, url } = await bench();
    const connection = await connect({ servers: url });
    onTestFinished(() => connection.close());
    await expect(start("n1", { nats: { connection } })).rejects.toMatchObject({
      code: "INVALID_OPTION",
      values: { option: "thread" },
    });
  });

  test.each([
    ["same", true],
    ["worker", false],
  ] as const)(
    "fails to restart with NODE_REMOVED if it was removed while down (thread: %s, join: %s)",
    async (thread, join) => {
      const { start } = await bench();
      const options = { thread, timing: STEADY };
      const nodes = await Promise.all(["n1", "n2", "n3"].map((id) => start(id, options)));
      const { id: leader } = await leaseHolder(nodes);
      const leading = nodes.find(({ id }) => id === leader);
      const down = nodes.find(({ id }) => id !== leader);
      if (leading === undefined || down === undefined) throw new Error("three were started");
      await down.close();
      await leading.changeMembers({ type: "remove", id: down.id });
      await expect(start(down.id, { ...options, join })).rejects.toMatchObject({
        code: "NODE_REMOVED",
        values: { node: down.id, cluster: "zy" },
      });
    },
  );

  test("fails to restart with NODE_REMOVED if it founded the cluster alone, and was removed while down", async () => {
    const { start } = await bench();
    const options = { thread: "same", timing: STEADY } as const;
    const founder = await start("n1", { ...options, cluster: { name: "zy", size: 1 } });
    const others = [await start("n2", { ...options, join: true }), await start("n3", { ...options, join: true })];
    await founder.close();
    await (await leaseHolder(others)).changeMembers({ type: "remove", id: "n1" });
    await expect(start("n1", { ...options, join: true })).rejects.toMatchObject({ code: "NODE_REMOVED" });
  });

  test("fails with NODE_REMOVED if it is removed before it becomes a voter, and again at the next start", async () => {
    const { start, url } = await bench();
    const one = await start("n1", { thread: "same", timing: STEADY, cluster: { name: "zy", size: 1 } });
    await leaderOf(one);
    // The joining node's acknowledgements are dropped, so it never catches up.
    const connection = await connect({ servers: url });
    onTestFinished(() => connection.close());
    const publish = connection.publish.bind(connection);
    connection.publish = (subject, ...rest) => {
      if (!subject.startsWith("graft.zy.from.")) publish(subject, ...rest);
    };
    const onWait = ({ type }: FormationWait): void => {
      if (type === "catchUp") void one.changeMembers({ type: "remove", id: "n2" });
    };
    const joining = start("n2", { thread: "same", timing: STEADY, nats: { connection }, join: true, onWait });
    await expect(joining).rejects.toMatchObject({ code: "NODE_REMOVED", values: { node: "n2" } });
    const again = start("n2", { thread: "same", timing: STEADY, join: true });
    await expect(again).rejects.toMatchObject({ code: "NODE_REMOVED" });
  });

  test("rejects its start with the error that stopped it, even if its worker is slow to exit", async () => {
    const { start } = await bench();
    const one = await start("n1", { timing: STEADY, cluster: { name: "zy", size: 1 }, stateMachine: COUNTER });
    await one.propose(bytes("1"));
    const failing = join(await testFolder(), "failing.mjs");
    const source = await readFile(COUNTER, "utf8");
    const apply = "apply(command) { setInterval(() => {}, 1000); throw new Error('broken');";
    await writeFile(failing, source.replace("apply(command) {", apply));
    const joining = start("n2", { timing: STEADY, join: true, stateMachine: failing });
    await expect(joining).rejects.toMatchObject({ code: "APPLY_FAILED" });
  });

  test("can restart while its own removal is still in joint consensus, since its vote may be needed", async () => {
    const { start, url } = await bench();
    const cluster = { name: "zy", size: 2 };
    const connection = await connect({ servers: url });
    onTestFinished(() => connection.close());
    const publish = connection.publish.bind(connection);
    const options = { thread: "same", timing: STEADY, cluster } as const;
    const [one, two] = await Promise.all([
      start("n1", { ...options, priority: 1 }),
      start("n2", { ...options, nats: { connection } }),
    ]);
    await one.lead(() => undefined);
    await kvOf(one).put("key", bytes("value")); // A leader must commit in its term before it changes members.
    // n2 passes the leader's check, and falls silent once it has the joint configuration.
    connection.publish = (subject, data, ...rest) => {
      if (!subject.startsWith("graft.zy.from.")) return publish(subject, data, ...rest);
      const copy = Buffer.from(data);
      two.report().then(
        ({ outgoing }) => outgoing.length === 0 && publish(subject, copy, ...rest),
        () => undefined,
      );
    };
    one.changeMembers({ type: "remove", id: "n2" }).catch(() => undefined);
    await expect.poll(async () => (await two.report()).outgoing).toHaveLength(2);
    await Promise.all([one.close(), two.close()]);
    const second = start("n2", { ...options, join: true }).then(
      (node) => new Promise((_, reject) => node.on("error", reject)),
    );
    const first = await start("n1", { ...options, join: true });
    await first.lead(() => undefined);
    await expect(second).rejects.toMatchObject({ code: "NODE_REMOVED" });
  });

  test("can join again with an empty folder after it was removed", async () => {
    const { start } = await bench();
    const options = { thread: "same", timing: STEADY } as const;
    const nodes = await Promise.all(["n1", "n2", "n3"].map((id) => start(id, options)));
    const { id: leader } = await leaseHolder(nodes);
    const leading = nodes.find(({ id }) => id === leader);
    const removed = nodes.find(({ id }) => id !== leader);
    if (leading === undefined || removed === undefined) throw new Error("three were started");
    const { id } = removed;
    const stopped = new Promise((resolve) => removed.on("error", resolve));
    await leading.changeMembers({ type: "remove", id });
    expect(await stopped).toMatchObject({ code: "NODE_REMOVED" });
    const dataDir = join(await testFolder(), id);
    const back = await start(id, { ...options, dataDir, join: true });
    expect((await back.report()).voters.map((voter) => voter.id)).toContain(id);
  });

  test("fails with DUPLICATE_ID and leaves its folder unchanged if a node with the same id is running", async () => {
    const { start, url } = await bench();
    const dataDir = join(await testFolder(), "n1");
    const same = join(await testFolder(), "n1");
    const options = { thread: "same", timing: QUICK, cluster: { name: "zy", size: 1 } } as const;
    const connection = await connect({ servers: url });
    onTestFinished(() => connection.close());
    const publish = connection.publish.bind(connection);
    connection.publish = (...args) => void setTimeout(() => connection.isClosed() || publish(...args), 100);
    const first = await start("n1", { ...options, dataDir, nats: { connection } });
    await first.lead(() => undefined);
    const reported = new Promise((resolve) => first.on("error", resolve));
    await cp(dataDir, same, { recursive: true, filter: (file) => !file.endsWith(".sock") });
    const logOf = async (): Promise<Buffer> => {
      const names = (await readdir(same)).filter((name) => name.endsWith(".log")).sort();
      return Buffer.concat(await Promise.all(names.map((name) => readFile(join(same, name)))));
    };
    const before = await logOf();
    await writeFile(join(same, UNFINISHED_SNAPSHOT_NAME), "what the other is writing");
    await expect(start("n1", { ...options, dataDir: same })).rejects.toMatchObject({ code: "DUPLICATE_ID" });
    expect(before.equals(await logOf())).toBe(true);
    expect(await readdir(same)).toContain(UNFINISHED_SNAPSHOT_NAME);
    expect(await reported).toMatchObject({ code: "DUPLICATE_ID" });
  });

  test("can be aborted while it checks whether another node with the same id is running", async () => {
    const { start, url } = await bench();
    const options = { thread: "same", cluster: { name: "zy", size: 1 } } as const;
    await (await start("n1", options)).close();
    const controller = new AbortController();
    const reason = new Error("enough");
    // At its start, the node asks on graft-alive.> whether its id is in use. A silent subscriber makes it wait.
    const listener = await connect({ servers: url });
    onTestFinished(() => listener.close());
    listener.subscribe("graft-alive.>", { callback: () => controller.abort(reason) });
    await listener.flush();
    await expect(start("n1", { ...options, signal: controller.signal })).rejects.toBe(reason);
    expect(await leaderOf(await start("n1", options))).toBe("n1");
  });

  test("stores its proposal for the cluster's first configuration in formation.json", async () => {
    const folder = await testFolder();
    const { start } = await bench();
    const dataDir = join(folder, "n1");
    const node = await start("n1", { thread: "same", dataDir, cluster: { name: "zy", size: 1 } });
    await node.close();
    const record: unknown = JSON.parse(await readFile(join(dataDir, "formation.json"), "utf8"));
    expect(record).toMatchObject({ version: 2, record: { stance: "proposing" } });
  });

  test("neither reads nor rewrites formation.json once the cluster has formed, so a damaged file does not stop it", async () => {
    const dataDir = join(await testFolder(), "n1");
    const { start } = await bench();
    const options = { thread: "same", dataDir, cluster: { name: "zy", size: 1 } } as const;
    await (await start("n1", options)).close();
    await writeFile(join(dataDir, "formation.json"), "damaged");
    expect(await leaderOf(await start("n1", options))).toBe("n1");
    expect(await readFile(join(dataDir, "formation.json"), "utf8")).toBe("damaged");
  });
});

describe("while a cluster from startCluster is running", () => {
  test("startNode can neither form a cluster of the same name nor join it, and a second startCluster is refused", async () => {
    const { start, url } = await bench();
    const options = { name: "zy", nats: [url], timing: QUICK, logLevel: "silent" } as const;
    const cluster = await startCluster(options);
    onTestFinished(() => cluster.close());
    const full = { code: "CLUSTER_FULL", values: { members: "n1, n2, n3" } };
    const beside = { thread: "same", cluster: { name: "zy", size: 1 } } as const;
    await expect(start("m1", beside)).rejects.toMatchObject(full);
    // A node that asks to join gets a different error, because a cluster from `startCluster` takes no outside nodes.
    const supervised = { code: "CLUSTER_SUPERVISED", values: { cluster: "zy" } };
    await expect(start("m1", { thread: "same", join: true })).rejects.toMatchObject(supervised);
    await expect(startCluster(options)).rejects.toMatchObject({
      code: "CLUSTER_EXISTS",
      values: { cluster: "zy", members: "n1, n2, n3" },
    });
    await cluster.node("n2").crash();
    await cluster.node("n2").restart();
    for (const id of ["n1", "n3"]) await cluster.node(id).crash();
    await expect(start("m1", beside)).rejects.toMatchObject(full);
  });
});

test("after the leader closes, the remaining nodes report the same cause of the leader change in why()", async () => {
  const { start } = await bench();
  const nodes = await Promise.all(["n1", "n2", "n3"].map((id) => start(id, { timing: STEADY })));
  const { id: first } = await leaseHolder(nodes);
  const others = nodes.filter(({ id }) => id !== first);
  // The nodes exchange what they observed, and may revise their first explanation, so wait until both agree.
  const agreed = new Promise<void>((resolve) => {
    const check = (): void => {
      const [one, other] = others.map((node) => node.why());
      if (one && one.previous === first && one.final && isDeepStrictEqual(one, other)) resolve();
    };
    for (const node of others) node.on("why", check);
  });
  await nodes.find(({ id }) => id === first)?.close();
  await agreed;
  expect(others[0]?.why()).toMatchObject({ cause: "shutdown", blamed: [first], final: true });
});
