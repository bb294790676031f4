/** The tests ported from node_test.go of nats-io/graft, under their original names. README.md lists them. */
import { afterEach, describe, expect, test } from "vitest";
import { isGraftError } from "../../../../src/lib/errors.ts";
import { type GraftNodeOptions, startGraftNode } from "../../../../src/lib/node/compat/graft-node.ts";
import { startNode } from "../../../../src/lib/node/start-node.ts";
import { Rig } from "./rig.ts";

let rig = new Rig(3);
afterEach(() => rig.closeAll());

const good: GraftNodeOptions = {
  protocol: "graft",
  cluster: { name: "zy", size: 3 },
  nats: { servers: "nats://127.0.0.1:1" },
  dataDir: "/data/node",
};

/** Returns options that lack the named fields, as a JavaScript caller could pass them. */
const without = (...names: readonly string[]): GraftNodeOptions => {
  const copy = { ...good };
  for (const name of names) Reflect.deleteProperty(copy, name);
  return copy;
};

const refusal = async (options: GraftNodeOptions): Promise<unknown> => {
  const error: unknown = await startGraftNode(options, rig.environment).catch((reason: unknown) => reason);
  return isGraftError(error) ? [error.code, error.values.option] : error;
};

const oneLeader = (followers: number) => (): boolean =>
  rig.in("leader").length === 1 && rig.in("follower").length === followers && rig.in("candidate").length === 0;

describe("TestNew", () => {
  test.each([
    ["an empty cluster name", { ...good, cluster: { name: "", size: 5 } }, "cluster.name"],
    ["a cluster name with a wildcard", { ...good, cluster: { name: "a.*", size: 5 } }, "cluster.name"],
    ["a cluster name with an empty token", { ...good, cluster: { name: "a..b", size: 5 } }, "cluster.name"],
    ["a cluster name with a space", { ...good, cluster: { name: "a b", size: 5 } }, "cluster.name"],
    ["a size of 0", { ...good, cluster: { name: "foo", size: 0 } }, "cluster.size"],
    ["incomplete hooks", { ...good, hooks: JSON.parse('{"grantVote": 1}') }, "hooks"],
    ["missing NATS options", without("nats"), "nats"],
    ["an empty dataDir", { ...good, dataDir: "" }, "dataDir"],
    ["a missing dataDir", without("dataDir"), "dataDir"],
    ["an id that is no token of a subject", { ...good, id: "a.b" }, "id"],
    ["timeouts that do not fit", { ...good, timing: { heartbeatMs: 400 } }, "timing"],
  ])("starting a node fails with INVALID_OPTION for %s", async (_, options, option) => {
    rig = new Rig(3);
    expect(await refusal(options)).toEqual(["INVALID_OPTION", option]);
  });

  test("starting a node rejects with the error of a failed transport, and releases the data folder", async () => {
    rig = new Rig(3);
    const broken = new Error("no driver");
    const environment = { ...rig.environment, transport: () => Promise.reject(broken) };
    await expect(startGraftNode(good, environment)).rejects.toBe(broken);
    expect(rig.network.has("random")).toBe(false);
    const node = await startGraftNode(good, { ...rig.environment, fileSystem: environment.fileSystem });
    await node.close();
  });

  test("a node starts its transport once, even if start() is called again", async () => {
    rig = new Rig(3);
    let starts = 0;
    const node = await startGraftNode(good, {
      ...rig.environment,
      async transport(...requested) {
        const transport = await rig.environment.transport(...requested);
        const start = transport.start.bind(transport);
        transport.start = (handlers) => {
          starts += 1;
          return start(handlers);
        };
        return transport;
      },
    });
    await node.start();
    await node.close();
    expect(starts).toBe(1);
  });

  test("a new node is a follower in term 0 that knows no leader", async () => {
    rig = new Rig(3);
    const node = await rig.start("a");
    expect([node.state, node.leader, node.term, node.isLeader()]).toEqual(["follower", null, 0, false]);
  });

  test.each([
    ["another protocol", "protocol", JSON.parse('{"protocol":"paxos"}')],
    ["no protocol", "protocol", JSON.parse('{"protocol":null}')],
    ["a thread of its own", "thread", JSON.parse('{"thread":"own"}')],
  ])("startNode fails with INVALID_OPTION if the options ask for %s", async (_, option, changes) => {
    const starting = startNode({ ...good, ...changes });
    await expect(starting).rejects.toMatchObject({ code: "INVALID_OPTION", values: { option } });
  });
});

test("TestClose: a closed node is stopped, has closed its transport, has no timers, and sends nothing", async () => {
  rig = new Rig(3);
  const node = await rig.start("a");
  await node.close();
  expect(node.state).toBe("stopped");
  expect(rig.transports.get("a")?.closed).toBe(true);
  expect(rig.clock.alarms).toBe(0);
  await rig.pass(5_000);
  expect(rig.network.sent).toEqual([]);
  expect(rig.clock.alarms).toBe(0);
});

test("TestElectionTimeoutDuration: each election starts after a random wait between the minimum and maximum timeout", async () => {
  rig = new Rig(3);
  const node = await rig.start("a");
  const startedAtMs = rig.clock.now;
  await rig.pass(60_000);
  const requestsAtMs = rig.network.sent.map(({ atMs }) => atMs);
  const waitsMs = requestsAtMs.map((atMs, i) => atMs - (requestsAtMs[i - 1] ?? startedAtMs));
  expect(waitsMs.length).toBeGreaterThan(50);
  expect(Math.min(...waitsMs)).toBeGreaterThanOrEqual(500);
  expect(Math.max(...waitsMs)).toBeLessThanOrEqual(1000);
  expect(Math.max(...waitsMs) - Math.min(...waitsMs)).toBeGreaterThan(300);
  expect(node.state).toBe("candidate");
});

test("TestCandidateState: a node that hears no leader becomes a candidate within the maximum timeout", async () => {
  rig = new Rig(3);
  const node = await rig.start("a");
  await rig.pass(499);
  expect(node.state).toBe("follower");
  await rig.pass(502);
  expect(node.state).toBe("candidate");
});

test("TestLeaderState: alone in its cluster, a node leads as soon as it has voted for itself", async () => {
  rig = new Rig(1);
  const node = await rig.start("a");
  await rig.pass(1001);
  expect([node.state, node.leader, node.isLeader()]).toEqual(["leader", "a", true]);
});

test("TestSimpleLeaderElection: five nodes elect one leader, and the other four follow it", async () => {
  rig = new Rig(5);
  await rig.startAll("a", "b", "c", "d", "e");
  await rig.until(oneLeader(4));
  await rig.pass(150);
  expect(new Set(rig.nodes.map(({ leader }) => leader)).size).toBe(1);
});

test("TestStaggeredStart: three nodes that start a whole timeout apart elect one leader", async () => {
  rig = new Rig(3);
  for (const id of ["a", "b", "c"]) {
    await rig.start(id);
    await rig.pass(1000);
  }
  await rig.until(oneLeader(2));
});

test("TestDownToOneAndBack: no leader is elected without a majority, and one is elected when nodes return", async () => {
  rig = new Rig(3);
  await rig.startAll("a", "b", "c");
  await rig.until(oneLeader(2));
  const [first] = rig.in("leader");
  await first?.close();
  await rig.until(oneLeader(1));
  await rig.start("d");
  await rig.until(oneLeader(2));
  for (const survivors of [1, 0]) {
    const [leader] = rig.in("leader");
    await leader?.close();
    if (survivors > 0) await rig.until(oneLeader(survivors));
  }
  await rig.until(() => rig.in("candidate").length === 1);
  const [alone] = rig.in("candidate");
  await rig.pass(3_000);
  expect(rig.in("leader")).toEqual([]);
  await rig.startAll("e", "f");
  await rig.until(oneLeader(2));
  await rig.pass(150);
  expect(rig.in("leader")[0]?.term).toBe(alone?.term);
});

test("TestReElection: when the leader of five nodes stops, the others elect another in a later term", async () => {
  rig = new Rig(5);
  await rig.startAll("a", "b", "c", "d", "e");
  await rig.until(oneLeader(4));
  await rig.pass(1000);
  const [leader] = rig.in("leader");
  await leader?.close();
  await rig.until(oneLeader(3));
  expect(rig.in("leader")[0]?.term).toBeGreaterThan(leader?.term ?? 0);
});

test("TestNetworkSplit: the majority side elects a new leader, and the old one steps down when the split heals", async () => {
  rig = new Rig(5);
  await rig.startAll("a", "b", "c", "d", "e");
  await rig.until(oneLeader(4));
  const [leader] = rig.in("leader");
  const [follower] = rig.in("follower");
  rig.network.split([leader?.id ?? "", follower?.id ?? ""]);
  await rig.until(() => rig.in("leader").length === 2 && rig.in("follower").length === 3);
  expect(new Set(rig.in("leader").map(({ term }) => term)).size).toBe(2);
  rig.network.split([]);
  await rig.until(oneLeader(4));
  expect(leader?.state).toBe("follower");
});
