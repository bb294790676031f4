/** Tests nodes of protocol `graft` over NATS through the public API. Includes the test ported from nats_rpc_test.go. */
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "nats";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { startBroker } from "../../../../src/lab/broker/server.ts";
import type { GraftError } from "../../../../src/lib/errors.ts";
import { encodeElection, TERM_MAX } from "../../../../src/lib/node/compat/election-codec.ts";
import type { GraftNode, GraftNodeOptions, LeaderChange } from "../../../../src/lib/node/compat/graft-node.ts";
import { decodeBallot } from "../../../../src/lib/node/compat/state-file.ts";
import { startNode } from "../../../../src/lib/node/start-node.ts";
import { SERVER_KINDS, type TestServer } from "../../../conformance/servers.ts";

const cleanups: (() => Promise<unknown>)[] = [];
let folder = "";

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "graft-test-"));
  cleanups.push(() => rm(folder, { recursive: true, force: true }));
});
afterEach(async () => {
  for (const clean of cleanups.splice(0).reverse()) await clean();
});

const timing = { electionTimeoutMinMs: 150, electionTimeoutMaxMs: 300, heartbeatMs: 30 };
/**
 * This protocol has no PreVote, so a node that a busy host stalls for an election timeout would depose the leader. Even
 * a single node begins another term if saving its vote takes that long.
 */
const steadyTiming = { ...timing, electionTimeoutMinMs: 1_500, electionTimeoutMaxMs: 2_250 };

async function start(id: string, nats: GraftNodeOptions["nats"], size = 3): Promise<GraftNode> {
  const dataDir = join(folder, id);
  const own = { cluster: { name: "zy", size }, nats, dataDir, id, timing: steadyTiming };
  const node = await startNode({ protocol: "graft", ...own });
  cleanups.push(() => node.close());
  return node;
}

/** Resolves with the leader's id once `node` knows a leader other than `not`. */
const leaderOf = (node: GraftNode, not: string | null = null): Promise<string> =>
  new Promise((resolve) => {
    const check = ({ leader }: Pick<LeaderChange, "leader">): void => {
      if (leader === null || leader === not) return;
      node.off("leaderChange", check);
      resolve(leader);
    };
    node.on("leaderChange", check);
    check(node);
  });

const nextError = (node: GraftNode): Promise<GraftError> => new Promise((resolve) => node.on("error", resolve));

describe.each(SERVER_KINDS)("over $name", ({ missing, start: startServer }) => {
  let server: TestServer;
  beforeEach(async () => {
    if (missing) return;
    server = await startServer();
    cleanups.push(() => server.close());
  });

  test.skipIf(missing)("TestNatsLeaderElection: five nodes elect one leader, and another when it closes", async () => {
    const ids = ["n1", "n2", "n3", "n4", "n5"];
    const nodes = await Promise.all(ids.map((id) => start(id, { servers: server.url }, 5)));
    const reported = await Promise.all(nodes.map((node) => leaderOf(node)));
    expect(new Set(reported).size).toBe(1);
    const leader = nodes.find((node) => node.isLeader());
    expect(leader?.id).toBe(reported[0]);
    await leader?.close();
    const rest = nodes.filter((node) => node !== leader);
    const next = await Promise.all(rest.map((node) => leaderOf(node, leader?.id)));
    expect(new Set(next).size).toBe(1);
    expect(rest.find((node) => node.isLeader())?.term).toBeGreaterThan(leader?.term ?? 0);
    expect(rest.map((node) => node.report().rivalries)).toEqual([0, 0, 0, 0]);
  });

  test.skipIf(missing)(
    "a relative dataDir keeps its location when the process changes its working directory",
    async () => {
      const before = process.cwd();
      cleanups.push(async () => process.chdir(before));
      process.chdir(folder);
      const own = { cluster: { name: "zy", size: 1 }, nats: { servers: server.url }, dataDir: "n1", id: "n1", timing };
      const node = await startNode({ protocol: "graft", ...own });
      cleanups.push(() => node.close());
      process.chdir(before);
      await leaderOf(node);
      const file = join(folder, "n1", "graft-state.json");
      expect(decodeBallot(await readFile(file), file)).toEqual({ term: node.term, votedFor: "n1" });
    },
  );

  test.skipIf(missing)("a cluster may have any name that Go nodes can give it", async () => {
    const name = "健康.health:manager";
    const outsider = await connect({ servers: server.url });
    cleanups.push(() => outsider.close());
    const received = new Promise<string>((resolve) => {
      outsider.subscribe("graft.*.*.heartbeat", { callback: (_, { subject }) => resolve(subject) });
    });
    await outsider.flush();
    const own = { cluster: { name, size: 1 }, nats: { servers: server.url }, dataDir: join(folder, "n1"), timing };
    const node = await startNode({ protocol: "graft", ...own });
    cleanups.push(() => node.close());
    expect(await received).toBe(`graft.${name}.heartbeat`);
  });

  test.skipIf(missing)(
    "a node can use the application's NATS connection, ignores its own echoed messages there, and leaves the connection open",
    async () => {
      const connection = await connect({ servers: server.url });
      cleanups.push(() => connection.close());
      const node = await start("n1", { connection }, 1);
      expect(await leaderOf(node)).toBe("n1");
      await node.close();
      expect(connection.isClosed()).toBe(false);
      await connection.flush();
      const again = await start("n1", { connection }, 1);
      expect(await leaderOf(again)).toBe("n1");
      expect(again.term).toBe(2);
    },
  );

  test.skipIf(missing)("a node stops with NATS_CLOSED when the application closes the given connection", async () => {
    const connection = await connect({ servers: server.url });
    const node = await start("n1", { connection }, 1);
    await leaderOf(node);
    const stopped = new Promise((resolve) => node.on("stopped", resolve));
    await connection.close();
    expect(await stopped).toMatchObject({ error: { code: "NATS_CLOSED" } });
  });

  test.skipIf(missing)("elections continue after heartbeats with extremely large terms", async () => {
    const nodes = await Promise.all(["n1", "n2", "n3"].map((id) => start(id, { servers: server.url })));
    const [first = null] = await Promise.all(nodes.map((node) => leaderOf(node)));
    const outsider = await connect({ servers: server.url });
    cleanups.push(() => outsider.close());
    for (const term of [TERM_MAX, Date.now()])
      outsider.publish("graft.zy.heartbeat", encodeElection({ type: "heartbeat", term, leader: "outsider" }));
    expect(await Promise.all(nodes.map((node) => leaderOf(node, first)))).toEqual(Array(3).fill("outsider"));
    const next = await Promise.all(nodes.map((node) => leaderOf(node, "outsider")));
    expect(new Set(next).size).toBe(1);
    expect(nodes.find((node) => node.isLeader())?.term).toBeLessThan(Date.now());
  });

  test.skipIf(missing)("a node uses exactly the same subjects and reply subject as the Go library", async () => {
    const connection = await connect({ servers: server.url });
    cleanups.push(() => connection.close());
    const received: string[] = [];
    const subscription = connection.subscribe("graft.>");
    await connection.flush();
    const node = await start("n1", { servers: server.url }, 2);
    const listening = (async () => {
      for await (const { subject, reply, data } of subscription) {
        received.push(`${subject} ${reply ?? ""}`.trim());
        if (subject === "graft.zy.vote_request")
          connection.publish("graft.n1.vote_response", new Uint8Array([8, data[1] ?? 0, 16, 1]));
        if (subject === "graft.zy.heartbeat") break;
      }
    })();
    await listening;
    expect(new Set(received)).toEqual(
      new Set(["graft.zy.vote_request graft.n1.vote_response", "graft.n1.vote_response", "graft.zy.heartbeat"]),
    );
    expect(node.report()).toMatchObject({ anonymousVotes: 1, promise: "nothing" });
  });

  test.skipIf(missing)(
    "a leader steps down when its server stops, and is elected again when the server returns",
    async () => {
      const node = await start("n1", { servers: server.url }, 1);
      await leaderOf(node);
      const lost = nextError(node);
      const fell = new Promise((resolve) => node.on("stateChange", resolve));
      await server.close();
      expect(await lost).toMatchObject({ code: "NATS_LOST" });
      expect([node.isLeader(), node.report().connected]).toEqual([false, false]);
      expect(await fell).toMatchObject({ from: "leader", to: "follower", cause: "disconnected" });
      const { term } = node;
      server = await startServer(server.port);
      cleanups.push(() => server.close());
      expect(await leaderOf(node)).toBe("n1");
      expect(node.term).toBe(term + 1);
      expect(node.report().traffic.reconnects).toBe(1);
    },
  );
});

test("a node fails to start without a server, and releases its folder", async () => {
  const nowhere = { servers: "nats://127.0.0.1:1", timeoutMs: 300 };
  for (let attempt = 0; attempt < 2; attempt++)
    await expect(start("n1", nowhere)).rejects.toMatchObject({ code: "NATS_UNREACHABLE" });
});

test("a node fails to start with NATS_REFUSED if the server allows too few subscriptions", async () => {
  const server = await startBroker({ subscriptionsMax: 2 });
  cleanups.push(() => server.close());
  const reason = expect.stringContaining("maximum subscriptions exceeded");
  await expect(start("n1", { servers: server.url })).rejects.toMatchObject({
    code: "NATS_REFUSED",
    values: { reason },
  });
});

test("a node fails to start on a closed connection", async () => {
  const [kind] = SERVER_KINDS;
  const server = await kind?.start();
  cleanups.push(async () => server?.close());
  const connection = await connect({ servers: server?.url ?? "" });
  await connection.close();
  await expect(start("n1", { connection })).rejects.toMatchObject({ code: "NATS_UNREACHABLE" });
});
