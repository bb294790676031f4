/**
 * `graft backup` and `graft verify` as real processes, against a nats-server and three nodes. The tests share the
 * cluster, and take its nodes away one by one.
 */
import { execFile } from "node:child_process";
import { copyFileSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, test } from "vitest";
import { jsonLines } from "../cli/fake-environment.ts";
import { GraftCluster } from "../support/graft-cluster.ts";
import { testFolder } from "../support/live-cluster.ts";

let cluster: GraftCluster;
let file: string;
beforeAll(async () => {
  cluster = await GraftCluster.start();
  file = join(cluster.folder, "graft.backup");
});
afterAll(() => cluster.close());

const PATIENT = ["--timeout", "30s"];

async function put(key: string): Promise<number> {
  const { code, json } = await cluster.run("kv", "put", key, "v", "--json", ...PATIENT);
  expect(code).toBe(0);
  return json.at(-1)?.revision;
}

test("a backup includes the latest write, and verify reports the same details as the backup command did", async () => {
  const revision = await put("a");
  const made = await cluster.run("backup", file, "--json", ...PATIENT);
  expect(made).toMatchObject({ code: 0, stderr: "" });
  const { at: _, ...info } = made.json[0] ?? {};
  expect(info).toMatchObject({ type: "backup", file, cluster: "graft", keys: 1, voters: ["n1", "n2", "n3"] });
  expect(info.index).toBeGreaterThanOrEqual(revision);
  expect((await cluster.run("verify", file, "--json")).json).toMatchObject([info]);
});

test("a backup keeps that of another cluster under a new name, and says so", async () => {
  const shared = join(await testFolder(), "nightly.backup");
  copyFileSync(join(import.meta.dirname, "../lib/operations/backup/fixtures/version-1.backup"), shared);
  const { code, json, stderr } = await cluster.run("backup", shared, "--json", ...PATIENT);
  const keptAs = json[0]?.keptAs;
  expect([code, stderr]).toEqual([0, expect.stringContaining(`kept as ${keptAs}`)]);
  expect((await cluster.run("verify", keptAs, "--json")).json).toMatchObject([{ cluster: "fixture", keys: 94 }]);
});

test.skipIf(process.platform === "win32")("a shell passes backups through gzip, pipes and a named pipe", async () => {
  const script = `
    graft() { "$NODE" "$GRAFT" "$@"; }
    take() { graft backup "$1" --nats ${cluster.url} --timeout 30s --json; }
    take - | gzip | graft restore - --data from-pipe --json
    mkfifo fifo
    take fifo > report &
    graft verify - --json < fifo
    wait $!`;
  const env = { ...process.env, NODE: process.execPath, GRAFT: join(import.meta.dirname, "../../dist/graft.js") };
  const { stdout, stderr } = await promisify(execFile)("sh", ["-ec", script], { cwd: await testFolder(), env });
  expect(jsonLines(stderr)).toMatchObject([{ type: "backup", file: "<stdout>", keys: 1 }]);
  expect(jsonLines(stdout)).toMatchObject([
    { type: "restored", keys: 1 },
    { type: "backup", file: "<stdin>", keys: 1 },
  ]);
});

test("verify refuses a truncated backup and the folder of a running node, and prints the path", async () => {
  const short = join(cluster.folder, "short.backup");
  const folder = join(cluster.folder, "n1");
  writeFileSync(short, readFileSync(file).subarray(0, -1));
  const [first, second] = await Promise.all([cluster.run("verify", short), cluster.run("verify", folder)]);
  expect(first).toMatchObject({ code: 1, stdout: "", stderr: expect.stringContaining(`${short} is truncated`) });
  expect(second).toMatchObject({ code: 1, stdout: "", stderr: expect.stringContaining(`${folder} is in use`) });
});

let killed: string;

test("after the leader is killed, a new backup can overwrite the old file, and verify can read the dead node's folder", async () => {
  const revision = await put("b");
  killed = cluster.leader();
  await cluster.node(killed).kill();
  const [made, folder] = await Promise.all([
    cluster.run("backup", file, ...PATIENT),
    cluster.run("verify", join(cluster.folder, killed), "--json"),
  ]);
  expect(made).toMatchObject({ code: 0, stdout: expect.stringMatching(/^Wrote the backup .*\n {2}keys +2\n/s) });
  expect(folder.json).toMatchObject([{ type: "folder", node: killed, stateMachine: "store" }]);
  expect(folder.json[0]?.lastIndex).toBeGreaterThanOrEqual(revision - 1);
});

test("without a majority, a backup fails and leaves the existing backup file unchanged", async () => {
  await cluster.node(cluster.ids.find((id) => id !== killed) ?? "").kill();
  const before = { names: readdirSync(cluster.folder), bytes: readFileSync(file) };
  const { code, json } = await cluster.run("backup", file, "--json", "--timeout", "500ms");
  expect({ code, json }).toMatchObject({ code: 1, json: [{ type: "error", code: "BACKUP_FAILED" }] });
  expect({ names: readdirSync(cluster.folder), bytes: readFileSync(file) }).toEqual(before);
});
