/** Commands whose standard output cannot be written, or has lost its reader. */
import { once } from "node:events";
import { existsSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from "vitest";
import { SUBCOMMAND_NAMES, type SubcommandName } from "../../src/cli/subcommands.ts";
import { connect } from "../../src/client.ts";
import { GraftCluster, type GraftProcess } from "../support/graft-cluster.ts";
import { missingTools } from "../support/tools.ts";

const NOT_WRITTEN = "the output cannot be written: ENOSPC";
const TYPED_BACKUP = join(import.meta.dirname, "../released/fixtures/level-4/fixture.backup.gz");
const LARGE = "x".repeat(200_000);

let cluster: GraftCluster;

const shell = (script: string): GraftProcess => cluster.shell(`cd ${cluster.folder}; ${script}`);

beforeAll(async () => {
  cluster = await GraftCluster.start({ size: 1 });
  const graft = await connect({ cluster: "graft", servers: cluster.url });
  for (const key of ["large", "large/1", "large/2", "large/3"]) await graft.kv.put(key, LARGE);
  const hasRun = new AbortController();
  await graft.schedule("tick", { everyMs: 1000 }).run(async () => hasRun.abort(), { signal: hasRun.signal });
  await graft.close();
  expect((await cluster.run("backup", join(cluster.folder, "first.backup"))).code).toBe(0);
  const survivor = ["--data", join(cluster.folder, "survivor")];
  expect((await cluster.run("restore", join(cluster.folder, "first.backup"), ...survivor)).code).toBe(0);
});

afterAll(() => cluster.close());

beforeEach(({ skip }) => skip(!existsSync("/dev/full"), "needs /dev/full"));

/** The arguments with which each command succeeds, and its exit code if no byte of its output can be written. */
const COMMANDS: Record<SubcommandName, [args: string, exitCode: number]> = {
  cluster: ["--size 1", 1],
  node: ["--name other --size 1 --data other --duration 1s", 0],
  status: ["", 1],
  kv: ["get large", 1],
  machine: [`get --backup ${TYPED_BACKUP}`, 1],
  lock: ["a --json -- true", 0],
  elect: ["b --json -- true", 0],
  locks: ["--json", 1],
  // `graft schedule` never exits with 0, so this line runs a missing program and expects 127.
  schedule: ["c --every 1s --json -- ./missing", 127],
  schedules: ["", 1],
  job: ["history tick", 1],
  shards: ["--json", 1],
  members: ["list", 1],
  namespaces: ["list", 1],
  limits: ["show", 1],
  clients: ["list --json", 1],
  "nats-config": ["", 1],
  // `graft dashboard` serves until a signal stops it, so only its help is tested.
  dashboard: ["--help", 1],
  backup: ["second.backup", 1],
  verify: ["first.backup", 1],
  restore: ["first.backup --data restored", 1],
  rescue: ["--data survivor --yes", 1],
  simulate: ["--seeds 1 --threads 1 --fault-ms 0 --trace seed.txt", 1],
  bench: ["failover --case crash --trials 1 --simulated", 1],
  timing: ["--election-timeout 500-1000 --heartbeat 100ms --duration 10s --trials 1 --live-trials 0 --threads 1", 1],
  completion: ["bash", 1],
};

test.each(SUBCOMMAND_NAMES)("graft %s reports that its output is on a full disk", async (name) => {
  const [args, exitCode] = COMMANDS[name];
  const { code, stderr } = await shell(`exec $graft ${name} ${args} > /dev/full`).ended;
  expect([code, stderr.match(/ENOSPC/g)?.length], stderr).toEqual([exitCode, 1]);
});

test.each(["--version", "--help", "node --help", "lock --help"])(
  "graft %s exits with 1 if its output goes to a full disk",
  async (args) => {
    const ended = await shell(`$graft ${args} > /dev/full`).ended;
    expect(ended).toMatchObject({ code: 1, stderr: expect.stringContaining(NOT_WRITTEN) });
  },
);

test.each([
  ["kv get missing --json", 3],
  ["kv --json --bogus", 2],
  ["lock a --json -- sh -c 'exit 7'", 7],
])("graft %s keeps its own exit code %i if its output goes to a full disk", async (args, code) => {
  const ended = await shell(`$graft ${args} > /dev/full`).ended;
  expect(ended).toMatchObject({ code, stderr: expect.stringContaining(NOT_WRITTEN) });
});

test("a command that has nothing to print succeeds even if its output goes to a full disk", async () => {
  expect(await shell("$graft kv list missing/ > /dev/full").ended).toMatchObject({ code: 0, stderr: "" });
});

test("output that is appended to a file with >> arrives complete, after the file's earlier content", async () => {
  const ended = await shell("echo first > both; $graft kv get large >> both; echo last >> both").ended;
  expect([ended.stderr, readFileSync(join(cluster.folder, "both"), "utf8")]).toEqual(["", `first\n${LARGE}last\n`]);
});

test.for(["completion bash", "backup -"])(
  "graft %s exits with 1 if a file size limit cuts off the last byte of its output",
  async (args, { skip }) => {
    const missing = missingTools("prlimit");
    skip(missing !== null, missing ?? "");
    // Two backups of a cluster without clients have the same size.
    const idle = await GraftCluster.start({ size: 1 });
    onTestFinished(() => idle.close());
    const file = join(idle.folder, "output");
    expect((await idle.shell(`$graft ${args} > ${file}`).ended).code).toBe(0);
    const limit = statSync(file).size - 1;
    const { code, stderr } = await idle.shell(`prlimit --fsize=${limit} $graft ${args} > ${file}`).ended;
    expect([code, stderr.match(/EFBIG/g), statSync(file).size]).toEqual([1, ["EFBIG"], limit]);
  },
);

test("a command succeeds if the reader of its output exits early", async () => {
  const piped = await shell("set -o pipefail; $graft kv get large | head -c 1").ended;
  expect(piped).toMatchObject({ code: 0, stdout: "x", stderr: "" });
  const spawned = cluster.spawn(["kv", "list", "large", "--json"]);
  await once(spawned.child.stdout, "data");
  spawned.child.stdout.destroy();
  expect(await spawned.ended).toMatchObject({ code: 0, stderr: "" });
});
