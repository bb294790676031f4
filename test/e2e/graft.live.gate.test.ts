/** The subcommands of `graft` as real processes, against a nats-server and three nodes. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { GraftCluster, type GraftProcess } from "../support/graft-cluster.ts";

let cluster: GraftCluster;
beforeAll(async () => {
  cluster = await GraftCluster.start();
});
afterAll(() => cluster.close());

/** The long timeout outlasts an election on a busy host. */
const start = (...args: string[]): GraftProcess => cluster.spawn(args, { GRAFT_TIMEOUT: "30s" });
const run = (...args: string[]): Promise<GraftProcess> => start(...args).ended;

describe.concurrent("with all nodes running", () => {
  test("watch prints a key with a TTL, and then its expiry", async () => {
    const watch = start("kv", "watch", "ttl/");
    await watch.prints(/reset/);
    expect(await run("kv", "put", "ttl/a", "1\n2", "--ttl", "200ms")).toMatchObject({ code: 0, stderr: "" });
    await watch.prints(/expired/);
    const stdout = "reset\nput\tttl/a\t1\\x0a2\ndelete\tttl/a\texpired\n";
    expect(await watch.kill("SIGINT")).toMatchObject({ code: 0, stdout });
  });

  test("watch fails if the cluster does not exist", async () => {
    const { code, json } = await run("kv", "watch", "--name", "other", "--timeout", "200ms", "--json");
    expect([code, json.at(-1)?.type]).toEqual([1, "error"]);
  });

  test("the subcommands `cluster` and `simulate` run and exit with 0", async () => {
    const lab = start("cluster", "--size", "1", "--name", "lab", "--nats", cluster.url, "--json");
    await lab.prints(/leaderChange/);
    expect((await lab.kill("SIGTERM")).code).toBe(0);
    expect(await run("simulate", "--model", "--depth", "2", "--json")).toMatchObject({ code: 0, stderr: "" });
  });
});

test("kv and members work after the leader is killed, and a watch misses nothing", async () => {
  const watch = start("kv", "watch", "k/", "--json");
  const [, cursor = ""] = await watch.prints(/"cursor":"(.*)"/);
  const killed = cluster.leader();
  await cluster.node(killed).kill();

  const items = Array.from({ length: 1200 }, (_, at) => ({
    key: `k/${1000 + at}`,
    valueBase64: Buffer.of(255, at).toString("base64"),
  }));
  const file = join(cluster.folder, "keys.json");
  await writeFile(file, JSON.stringify(items));
  expect(await run("kv", "import", file)).toMatchObject({ code: 0, stdout: "keys imported: 1200\n", stderr: "" });
  const resumed = start("kv", "watch", "k/", "--json", "--after", cursor);
  for (const each of [watch, resumed]) {
    await each.prints(/k\/2199.*\n/);
    expect(each.json.filter(({ type }) => type === "put")).toMatchObject(items);
  }
  expect(resumed.stdout).not.toContain("reset");

  const [list, members] = await Promise.all([run("kv", "list", "k/", "--json"), run("members", "list", "--json")]);
  expect(list.json.slice(0, -1)).toMatchObject(items);
  expect(members.json.at(-1)).toMatchObject({ type: "members", count: 3 });
  const again = start("kv", "import", "-", "--json");
  again.child.stdin.end(list.stdout);
  expect((await again.ended).json).toMatchObject([{ type: "import", count: 1200 }]);
});
