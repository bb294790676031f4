/** Tests `node dist/node.js`: a cluster in which each node is a process of its own. */
import { mkdtempSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { startBroker } from "../../src/lab/broker/server.ts";
import { connectKv } from "../../src/lib/client/session/connect.ts";
import type { KvClient } from "../../src/lib/client/session/kv-client.ts";
import { eventually } from "../support/eventually.ts";
import { STEADY_FLAGS } from "../support/live-cluster.ts";
import { type Finished, type Line, Running } from "./run-cluster.ts";

const QUICK = ["--election-timeout", "150-300", "--heartbeat", "30", "--log-level", "silent"];

async function house() {
  const broker = await startBroker();
  onTestFinished(() => broker.close());
  const folder = mkdtempSync(join(tmpdir(), "graft-test-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true, maxRetries: 10 }));
  return {
    folderOf: (id: string): string => join(folder, id),
    start(id: string, ...words: readonly string[]): Running {
      const fixed = ["--name", "zy", "--nats", broker.url, "--data", join(folder, id), "--json"];
      const running = new Running([...fixed, ...QUICK, ...words], {}, "node");
      onTestFinished(() => void running.child.kill("SIGKILL"));
      return running;
    },
    members: (...words: readonly string[]): Promise<Finished> =>
      new Running([...words, "--name", "zy", "--nats", broker.url, "--json"], {}, "members").finished(),
    async kv(): Promise<KvClient> {
      const { client, close } = await connectKv({ cluster: "zy", servers: [broker.url], name: "test" });
      onTestFinished(close);
      return client;
    },
  };
}

const follows = ({ type }: Line): boolean => type === "leaderChange";
const started = ({ type }: Line): boolean => type === "nodeStarted";

/** Waits until all nodes follow one leader, because a second election may depose the first leader at once. */
async function commonLeader(nodes: readonly Running[]): Promise<{ leader: string; term: number }> {
  // Wait for each node's first leader here: unlike `eventually`, this rejects with the error of a process that exits.
  await Promise.all(nodes.map((node) => node.line(follows)));
  return eventually(() => {
    const latest = nodes.map(({ lines }) => lines.findLast(follows));
    const { node, term } = latest[0] ?? expect.fail("no node has reported a leader");
    for (const line of latest) expect(line).toMatchObject({ node, term });
    return { leader: String(node), term: Number(term) };
  });
}

describe("three processes", () => {
  test("form a cluster, survive kill -9 of the leader, and let the killed node rejoin when it restarts without --size", async () => {
    const { start, kv } = await house();
    const nodes = new Map(["n1", "n2", "n3"].map((id) => [id, start(id, "--size", "3")]));
    const { leader, term } = await commonLeader([...nodes.values()]);
    const client = await kv();
    await client.put("key", new Uint8Array([1]));
    nodes.get(leader)?.child.kill("SIGKILL");
    const others = [...nodes].filter(([id]) => id !== leader).map(([, node]) => node);
    const namesSuccessor = (line: Line): boolean => follows(line) && line.node !== leader && Number(line.term) > term;
    await Promise.all(others.map((node) => node.line(namesSuccessor)));
    await client.put("key", new Uint8Array([2]));
    const back = start(leader);
    await back.line(follows);
    expect(back.lines.filter(({ type }) => type === "waiting")).toEqual([]);
    expect((await client.get("key"))?.value).toEqual(new Uint8Array([2]));
    others[0]?.child.kill("SIGKILL");
    await client.put("key", new Uint8Array([3]));
  });

  test("that form a cluster of three refuse a fourth process, which exits with 1 and CLUSTER_FULL", async () => {
    const { start } = await house();
    const nodes = ["n1", "n2", "n3"].map((id) => start(id, "--size", "3"));
    await Promise.all(nodes.map((node) => node.line(started)));
    const { code, lines, stderr } = await start("n4", "--size", "3").finished();
    expect(code).toBe(1);
    expect(lines.at(-1)).toMatchObject({
      type: "error",
      code: "CLUSTER_FULL",
      values: { cluster: "zy", node: "n4", members: "n1, n2, n3" },
    });
    expect(stderr).toContain("n1, n2, n3");
  });
});

test("a process on an empty folder forms no cluster without --size, and says what to pass", async () => {
  const { start, folderOf } = await house();
  const { code, lines, stderr } = await start("n1", "--duration", "10s").finished();
  expect(code).toBe(2);
  expect(lines).toMatchObject([{ type: "error", code: "INVALID_OPTION", values: { folder: folderOf("n1") } }]);
  expect(stderr).toMatch(/mounted.*--join.*--size N/);
  await start("n1", "--size", "1").line(follows);
});

describe("a process with --join", () => {
  test("replaces a member whose disk is lost, votes, and later restarts from its own data", async () => {
    const { start, kv, folderOf } = await house();
    const [first, , third] = ["n1", "n2", "n3"].map((id) => start(id, "--size", "3"));
    await Promise.all([first?.line(started), third?.line(started)]);
    third?.child.kill("SIGKILL");
    await third?.finished();
    renameSync(folderOf("n3"), folderOf("lost"));
    const refused = await start("n3", "--size", "3").finished();
    expect(refused.lines.at(-1)).toMatchObject({ type: "error", code: "CLUSTER_FULL" });
    const back = start("n3", "--join");
    await back.line(started);
    first?.child.kill("SIGKILL");
    const client = await kv();
    await client.put("key", new Uint8Array([1]));
    back.child.kill("SIGKILL");
    await back.finished();
    const restarted = start("n3", "--join");
    await restarted.line(follows);
    expect(restarted.lines.filter(({ type }) => type === "waiting")).toEqual([]);
    await client.put("key", new Uint8Array([2]));
  });

  test("becomes a fourth member, but is refused under the id of a running member", async () => {
    const { start, kv } = await house();
    const nodes = ["n1", "n2", "n3"].map((id) => start(id, "--size", "3"));
    await Promise.all(nodes.map((node) => node.line(started)));
    expect(await start("n4", "--join").line(started)).toMatchObject({ size: 4 });
    const { code, lines } = await start("other", "--id", "n2", "--join").finished();
    expect(code).toBe(1);
    expect(lines.at(-1)).toMatchObject({ type: "error", code: "DUPLICATE_ID", values: { node: "n2" } });
    // A write now needs all three remaining voters, so its success shows that n2 is still a member.
    nodes[0]?.child.kill("SIGKILL");
    await (await kv()).put("key", new Uint8Array([1]));
  });
});

describe("graft-members", () => {
  const idsOf = (lines: readonly Line[]): unknown[] =>
    lines.filter(({ type }) => type === "member").map(({ id }) => id);

  test("shows a silent member, removes it, and transfers leadership", async () => {
    const { start, members } = await house();
    const nodes = new Map(["n1", "n2", "n3", "n4"].map((id) => [id, start(id, "--size", "4", ...STEADY_FLAGS)]));
    const { leader } = await commonLeader([...nodes.values()]);
    const [victim = "", successor = "", ...others] = [...nodes.keys()].filter((id) => id !== leader);
    nodes.get(victim)?.child.kill("SIGKILL");
    await nodes.get(victim)?.finished();

    const { lines } = await members("list");
    expect(idsOf(lines)).toEqual(["n1", "n2", "n3", "n4"]);
    expect(lines.at(-1)).toMatchObject({ type: "members", cluster: "zy", count: 4 });
    expect(lines.find(({ id }) => id === leader)).toMatchObject({ role: "leader", silentMs: 0, behind: 0 });
    expect(lines.find(({ id }) => id === victim)).toMatchObject({ role: "follower" });

    expect(await members("remove", victim)).toMatchObject({ code: 0, lines: [{ type: "remove", id: victim }] });
    expect(idsOf((await members("list")).lines)).toEqual([leader, successor, ...others].sort());
    const again = await members("remove", victim);
    expect([again.code, again.lines.at(-1)?.code]).toEqual([1, "UNKNOWN_NODE"]);

    expect(await members("lead", successor)).toMatchObject({ code: 0 });
    const after = (await members("list")).lines.find(({ role }) => role === "leader");
    expect(after?.id).toBe(successor);
  });

  test("reports that there is no leader when its timeout is over", async () => {
    const { members } = await house();
    const { code, lines, stderr } = await members("remove", "n1", "--timeout", "300ms");
    expect([code, lines.at(-1)?.code]).toEqual([1, "NO_LEADER"]);
    expect(stderr).toContain("graft-members: the cluster has no leader");
  });
});

describe("a node process that waits for others to form a cluster", () => {
  test("reports how many nodes it needs, and exits with 0 on SIGINT", async () => {
    const { start } = await house();
    const running = start("n1", "--size", "3");
    const line = await running.line(({ type }) => type === "waiting");
    expect(line).toMatchObject({ for: "members", known: ["n1"], size: 3 });
    running.child.kill("SIGINT");
    const { code, lines } = await running.finished();
    expect(code).toBe(0);
    expect(lines.at(-1)).toMatchObject({ type: "nodeStopped", failed: false });
  });
});
