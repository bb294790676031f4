/** Starting a cluster deletes the temporary folders that interrupted runs have left behind, and no other folder. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { basename, join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { openDataFolder } from "../../../src/lab/cluster/data-folder.ts";
import { lockFolder } from "../../../src/lib/storage/folder-lock.ts";
import { ownTemporaryFolder } from "../../support/live-cluster.ts";

const nextStart = async (named?: string): Promise<void> => (await openDataFolder(named)).remove();

const ENDED_PID = spawnSync(process.execPath, ["--version"]).pid;

/** Returns a temporary folder whose owning process has ended. `changes` overrides fields of its temporary.json. */
async function leftOver(changes: object = {}): Promise<string> {
  await ownTemporaryFolder();
  const folder = await openDataFolder(undefined);
  onTestFinished(() => folder.remove());
  const file = join(folder.path, "temporary.json");
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, "utf8")), pid: ENDED_PID, ...changes }));
  return folder.path;
}

test("a cluster's temporary folder is kept while its process runs, and is deleted by the next cluster start after Ctrl-C", async () => {
  const temporary = await ownTemporaryFolder();
  const program = `import { startCluster } from "${new URL("../../../dist/lab.js", import.meta.url)}";
    await startCluster({ size: 1 });
    console.log(process.listenerCount("SIGINT") + process.listenerCount("SIGTERM"));`;
  const child = spawn(process.execPath, ["--input-type=module", "-e", program], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  const [signalHandlers] = await once(child.stdout, "data");
  expect(Number(signalHandlers)).toBe(0);
  const folders = () => readdirSync(temporary).filter((name) => /^graft-.{6}$/.test(name));
  await nextStart();
  expect(folders()).toHaveLength(1);
  child.kill("SIGINT");
  await once(child, "exit");
  await nextStart();
  expect(folders()).toEqual([]);
});

test("clusters that start with an explicit data folder delete abandoned temporary folders, even if several start at once", async () => {
  const path = await leftOver();
  await Promise.all([nextStart(join(path, "../a")), nextStart(join(path, "../b"))]);
  expect(existsSync(path)).toBe(false);
});

test.each([
  ["belongs to another container or host", { pidScope: "another" }],
  ["belongs to a running process", { pid: process.pid }],
  ["names no process", { pid: "none" }],
])("the cleanup keeps a temporary folder that %s", async (_, changes) => {
  const path = await leftOver(changes);
  await nextStart();
  expect(existsSync(path)).toBe(true);
});

test("the cleanup keeps a copy of an abandoned temporary folder, and a folder that only has a similar name", async () => {
  const path = await leftOver();
  cpSync(path, join(path, "../graft-copied"), { recursive: true });
  mkdirSync(join(path, "../graft-backup"));
  await nextStart();
  expect(readdirSync(join(path, "..")).sort()).toEqual(["graft-backup", "graft-copied"]);
});

test.each([".", "n1"])(
  "the cleanup keeps an abandoned temporary folder once the user has chosen the path %s inside it as a data folder",
  async (name) => {
    const path = await leftOver();
    mkdirSync(join(path, "n1"));
    await nextStart(join(path, name));
    await nextStart();
    expect(readdirSync(path)).toEqual(["n1"]);
  },
);

test("starting a cluster does not delete a file of the user's that happens to be named temporary.json", async () => {
  const path = await ownTemporaryFolder();
  writeFileSync(join(path, "temporary.json"), '{ "folder": "mine" }');
  await nextStart(path);
  expect(readdirSync(path)).toEqual(["temporary.json"]);
});

test("the cleanup keeps an abandoned temporary folder while a node is running on its data", async () => {
  const path = await leftOver();
  for (const name of ["n1", "n1.lost-1", "n2"]) mkdirSync(join(path, name));
  const lock = await lockFolder(join(path, "n2"));
  await nextStart();
  expect(existsSync(path)).toBe(true);
  await lock.release();
  await nextStart();
  expect(existsSync(path)).toBe(false);
});

test("the cleanup keeps an abandoned temporary folder in which the user has saved something", async () => {
  const path = await leftOver();
  mkdirSync(join(path, "recordings"));
  await nextStart();
  expect(existsSync(path)).toBe(true);
});

test("the cleanup keeps a folder whose name the lab would not generate, whatever its temporary.json says", async () => {
  const path = await leftOver({ folder: "mine" });
  renameSync(path, join(path, "../mine"));
  await nextStart();
  expect(readdirSync(join(path, ".."))).toEqual(["mine"]);
});

test.skipIf(process.platform === "win32")(
  "the cleanup keeps an abandoned temporary folder that was moved, and the symbolic link in its old place",
  async () => {
    const path = await leftOver();
    renameSync(path, join(path, "../mine"));
    symlinkSync("mine", path);
    await nextStart();
    expect(readdirSync(join(path, "..")).sort()).toEqual([basename(path), "mine"]);
  },
);

test.skipIf(process.platform === "win32")(
  "the cleanup keeps an abandoned temporary folder that belongs to another user",
  async () => {
    const path = await leftOver();
    const otherUser = process.getuid() + 1;
    const getuid = vi.spyOn(process, "getuid").mockReturnValue(otherUser);
    await nextStart().finally(() => getuid.mockRestore());
    expect(existsSync(path)).toBe(true);
  },
);
