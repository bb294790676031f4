/** `graft restore` and `graft rescue` as real processes, with nodes and a nats-server. */
import { existsSync, mkdirSync, readdirSync, readFileSync, watch, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { verify } from "../../src/index.ts";
import { backupOf, Replica } from "../lib/node/restore/old-cluster.ts";
import { GraftCluster, GraftProcess } from "../support/graft-cluster.ts";
import { nobodysAddress, testFolder } from "../support/live-cluster.ts";
import { repeats } from "../support/repeats.ts";
import { OutlivingClient, TTL_MS } from "./outliving-client.ts";

const MAX_TTL = ["--max-ttl", `${TTL_MS}ms`];
const codeOf = async (process: GraftProcess) => (await process.ended).json.find(({ type }) => type === "error")?.code;

test("a client keeps working while its cluster is replaced by `graft restore`, and later by `graft rescue`", {
  timeout: 180_000,
}, async () => {
  const cluster = await GraftCluster.start();
  onTestFinished(() => cluster.close());
  const path = (name: string): string => join(cluster.folder, name);
  const started = (id: string, ...args: string[]) => cluster.startNode(id, ...args).prints(/"nodeStarted"/);
  const kill = (...ids: string[]) => Promise.all(ids.map((id) => cluster.node(id).kill()));
  const client = await OutlivingClient.start({ cluster: "graft", servers: cluster.url });
  await client.put("a");
  await kill("n3");
  expect(await cluster.run("backup", path("b"))).toMatchObject({ code: 0 });
  await client.put("lost");
  await client.takeLock();
  await client.expectKeys(["a", "lost"], 1);

  const restore = (data: string) => cluster.run("restore", path("b"), "--data", path(data), "--json", ...MAX_TTL);
  const [inUse, notEmpty, restored] = await Promise.all([restore("n1"), restore("n3"), restore("r1")]);
  expect([await codeOf(inUse), await codeOf(notEmpty)]).toEqual(["DATA_FOLDER_IN_USE", "DATA_FOLDER_NOT_EMPTY"]);
  expect(restored.json).toMatchObject([{ type: "restored", cluster: "graft", node: "r1", lockWaitMs: TTL_MS }]);
  expect(await codeOf(cluster.startNode("r1"))).toBe("OLD_CLUSTER_RUNNING");
  await client.put("lost too");

  await kill("n1", "n2");
  await started("r1");
  await client.put("b");
  await Promise.all([started("r2", "--join"), started("r3", "--join"), client.takeLock()]);
  // Two members of the old cluster, enough for its majority, restart while the client writes to the new cluster.
  let hasEnded = false;
  const returned = Promise.all(["n1", "n2"].map((id) => codeOf(cluster.startNode(id)))).finally(() => {
    hasEnded = true;
  });
  const keys = ["a", "b"];
  while (!hasEnded && keys.length < 900) {
    keys.push(`k${keys.length}`);
    await client.put(keys.at(-1) ?? "");
  }
  expect(await returned).toEqual(["CLUSTER_SUPERSEDED", "CLUSTER_SUPERSEDED"]);
  await client.expectKeys(keys, 2);

  // Once r3 is down, every acknowledged write is on r2.
  await kill("r3");
  await client.put("c");
  await kill("r1", "r2");
  const rescue = ["rescue", "--data", path("r2"), ...MAX_TTL];
  const unconfirmed = await cluster.spawn([...rescue, "--json"], { GRAFT_YES: "1" }).ended;
  expect(unconfirmed).toMatchObject({ code: 1, json: [{ type: "plan", node: "r2" }, { type: "notConfirmed" }] });
  expect(await cluster.run(...rescue, "--yes")).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/are lost.*For 1\.0 s after its start.*Stop every member of the old cluster/s),
  });
  await started("r2");
  await client.put("d");
  const [superseded] = await Promise.all([codeOf(cluster.startNode("r1")), client.takeLock()]);
  expect(superseded).toBe("CLUSTER_SUPERSEDED");
  await client.expectKeys([...keys, "c", "d"], 3);
  await client.graft.close();
});

/** Runs `graft`, and kills it as soon as a file whose name matches `pattern` appears in `folder`. */
async function killedAt(pattern: RegExp, folder: string, args: readonly string[]): Promise<void> {
  const run = new GraftProcess(args);
  onTestFinished(async () => void (await run.kill()));
  const watcher = watch(folder, (_, name) => {
    if (pattern.test(name ?? "")) void run.kill();
  });
  await run.ended;
  watcher.close();
}

test("a killed `graft restore` or `graft rescue` can be run again, and until then a node refuses the unfinished folder", async () => {
  const replica = new Replica();
  const value = Buffer.alloc(200_000, 1);
  for (let n = 0; n < 50; n += 1) replica.apply({ transaction: { writes: [{ key: `k${n}`, value }] } });
  const file = await backupOf(replica);
  const folder = join(await testFolder(), "a");
  const nats = await nobodysAddress();
  mkdirSync(folder);
  const moments = [/^unfinished/, /^snapshot\.dat\.new/, /^segment-0\.log\.new/, /^before-rescue/];
  for (const command of [
    ["restore", file],
    ["rescue", "--yes"],
  ]) {
    const args = [...command, "--data", folder, "--json"];
    for (const moment of moments.slice(0, repeats(2, 4))) await killedAt(moment, folder, args);
    // On a busy host the command may finish before it is killed, so this check is conditional.
    // lib/node/restore/interruption.sim.release.test.ts interrupts the commands deterministically.
    if (readdirSync(folder).some((name) => name.startsWith("unfinished"))) {
      const node = new GraftProcess(["node", "--json", "--name", "fixture", "--data", folder, "--nats", nats]);
      expect(await codeOf(node)).toBe("RESTORE_UNFINISHED");
    }
    const { code, json } = await new GraftProcess(args).ended;
    expect([code, json.at(-1)?.keys]).toEqual([0, 50]);
    expect(await verify(folder)).toMatchObject({ clusterId: json.at(-1)?.clusterId, voters: ["a"] });
  }
});

test("graft restore refuses a truncated backup with its file name, and creates no folder", async () => {
  const file = await backupOf(new Replica());
  const folder = join(await testFolder(), "a");
  writeFileSync(file, readFileSync(file).subarray(0, -1));
  const { code, stderr } = await new GraftProcess(["restore", file, "--data", folder]).ended;
  expect([code, stderr, existsSync(folder)]).toEqual([1, expect.stringContaining(file), false]);
});
