/** Tests `verify` on data folders that an earlier release wrote. */
import { chmodSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { gunzipSync } from "node:zlib";
import { expect, onTestFinished, test, vi } from "vitest";
import { verify } from "../../../../src/lib/operations/backup/verify.ts";
import { lockFolder, lockFromWithin } from "../../../../src/lib/storage/folder-lock.ts";
import { openStorage } from "../../../../src/lib/storage/open-storage.ts";
import { readFolder } from "../../../../src/lib/storage/read-folder.ts";
import { realFileSystem } from "../../../../src/lib/storage/real-file-system.ts";
import { recover } from "../../../../src/lib/storage/recovery.ts";
import { testFolder } from "../../../support/live-cluster.ts";

const FIXTURES = join(import.meta.dirname, "../../../released/fixtures/0.1.0");

async function releasedFolder(id = "a"): Promise<string> {
  const folder = join(await testFolder(), id);
  mkdirSync(folder);
  for (const file of readdirSync(join(FIXTURES, id)))
    writeFileSync(join(folder, basename(file, ".gz")), gunzipSync(readFileSync(join(FIXTURES, id, file))));
  return folder;
}

/** Returns the names, modification times and contents of the folder and its files, to detect any change. */
const imageOf = (folder: string): string[] =>
  [".", ...readdirSync(folder)].map((name) => {
    const status = statSync(join(folder, name));
    return `${name} ${status.mtimeMs} ${status.isFile() ? readFileSync(join(folder, name), "base64") : ""}`;
  });

function flipByte(file: string, at: number): void {
  const bytes = readFileSync(file);
  writeFileSync(file, bytes.with(at, (bytes[at] ?? 0) ^ 1));
}

test.each(["a", "b", "c"])(
  "verify describes the data folder that node %s of an earlier release wrote, and does not change it",
  async (id) => {
    const folder = await releasedFolder(id);
    writeFileSync(join(folder, "snapshot.dat.new"), "a starting node would remove this");
    for (const name of readdirSync(folder)) chmodSync(join(folder, name), 0o400);
    const before = imageOf(folder);
    expect(await verify(folder)).toMatchObject({
      type: "folder",
      cluster: "fixture",
      clusterId: "c7434f2b05da8b513b4683adec43bba0",
      node: id,
      term: 1,
      snapshotIndex: 100,
      lastIndex: 130,
      lastTerm: 1,
      voters: ["a", "b", "c"],
      featureLevel: 1,
      stateMachine: "store",
      tornBytes: 0,
    });
    expect(imageOf(folder)).toEqual(before);
  },
);

test("readFolder opens files for reading only, and returns the same state as a starting node recovers", async () => {
  const folder = await releasedFolder();
  const open = vi.spyOn(realFileSystem, "open");
  onTestFinished(() => open.mockRestore());
  const contents = await readFolder(realFileSystem, folder);
  await contents.close();
  expect(open.mock.calls.map(([, mode]) => mode)).toEqual(["read", "read", "read"]);
  const identity = { clusterName: "fixture", nodeId: "a", makeIncarnation: () => "" };
  const storage = await openStorage({ fileSystem: realFileSystem, folder, ...identity });
  await storage.close();
  expect(contents.recovered).toEqual(storage.recovered);
});

test("verify reports a torn write at the end of the log, and does not repair it", async () => {
  const folder = await releasedFolder();
  const found = recover([{ name: "segment-0.log", bytes: readFileSync(join(folder, "segment-0.log")) }]);
  flipByte(join(folder, "segment-0.log"), (found.type === "found" ? (found.log.segments[0]?.end ?? 0) : 0) - 1);
  const before = imageOf(folder);
  expect(await verify(folder)).toMatchObject({ lastIndex: 129, tornBytes: expect.toSatisfy((bytes) => bytes > 0) });
  expect(imageOf(folder)).toEqual(before);
});

test.each(["segment-0.log", "snapshot.dat"])(
  "verify fails with LOG_DAMAGED and the file's name if %s is damaged",
  async (name) => {
    const folder = await releasedFolder();
    flipByte(join(folder, name), 1000);
    const before = imageOf(folder);
    await expect(verify(folder)).rejects.toMatchObject({ code: "LOG_DAMAGED", values: { file: join(folder, name) } });
    expect(imageOf(folder)).toEqual(before);
  },
);

test("verify fails with LOG_DAMAGED for a snapshot without a log, and with DATA_FOLDER_UNREADABLE if both are missing", async () => {
  const folder = await releasedFolder();
  for (const name of ["segment-0.log", "segment-1.log"]) rmSync(join(folder, name));
  await expect(verify(folder)).rejects.toMatchObject({ code: "LOG_DAMAGED" });
  rmSync(join(folder, "snapshot.dat"));
  await expect(verify(folder)).rejects.toMatchObject({ code: "DATA_FOLDER_UNREADABLE", values: { reason: "noLog" } });
});

const LOCKS = [
  ["this host", lockFolder],
  ...(process.platform === "linux" ? ([["another container", lockFromWithin]] as const) : []),
] as const;

test.each(LOCKS)("verify refuses a data folder that a running node has locked from %s", async (_, take) => {
  const folder = await releasedFolder();
  const lock = await take(folder);
  const refused = verify(folder).finally(() => lock?.release());
  await expect(refused).rejects.toMatchObject({ code: "DATA_FOLDER_IN_USE", values: { folder } });
  expect(await verify(folder)).toMatchObject({ node: "a" });
});
