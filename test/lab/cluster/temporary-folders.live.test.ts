/** The next start removes the temporary folders of interrupted runs, and no other folder. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { openDataFolder } from "../../../src/lab/cluster/data-folder.ts";
import { ownTemporaryFolder } from "../../support/live-cluster.ts";

const nextStart = async (named?: string): Promise<void> => (await openDataFolder(named)).remove();

const ENDED_PID = spawnSync(process.execPath, ["--version"]).pid;

/** Returns a temporary folder whose owner has ended, unless `changes` says otherwise. */
async function leftOver(changes: object = {}): Promise<string> {
  await ownTemporaryFolder();
  const folder = await openDataFolder(undefined);
  onTestFinished(() => folder.remove());
  const file = join(folder.path, "temporary.json");
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, "utf8")), pid: ENDED_PID, ...changes }));
  return folder.path;
}

test("the folder of a cluster stays while its process runs, and goes with the next start after Ctrl-C", async () => {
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

test("a start on a named folder removes abandoned folders too, and several starts may do so at once", async () => {
  const path = await leftOver();
  await Promise.all([nextStart(join(path, "../a")), nextStart(join(path, "../b"))]);
  expect(existsSync(path)).toBe(false);
});

test.each([
  ["belongs to another container or host", { pidScope: "another" }],
  ["names no process", { pid: "none" }],
])("a folder that %s stays", async (_, changes) => {
  const path = await leftOver(changes);
  await nextStart();
  expect(existsSync(path)).toBe(true);
});

test("a copy of an abandoned folder stays, and so does a folder that only has a similar name", async () => {
  const path = await leftOver();
  cpSync(path, join(path, "../graft-copied"), { recursive: true });
  mkdirSync(join(path, "../graft-backup"));
  await nextStart();
  expect(readdirSync(join(path, "..")).sort()).toEqual(["graft-backup", "graft-copied"]);
});

test("an abandoned folder that the user has named as a data folder stays from then on", async () => {
  const path = await leftOver();
  await nextStart(path);
  await nextStart();
  expect(readdirSync(join(path, ".."))).toEqual([basename(path)]);
});
