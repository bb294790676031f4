/** Tests how the storage notices that another program has changed its data folder while it is open. */
import * as fs from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { FORMATION_FILE, openFormationFile } from "../../../src/lib/storage/formation-file.ts";
import { io } from "../../../src/lib/storage/io.ts";
import type { FileStatus, Io } from "../../../src/lib/storage/io-calls.ts";
import { DiskFileSystem, realFileSystem } from "../../../src/lib/storage/real-file-system.ts";
import { skipOnWindows } from "../../support/platform.ts";
import { scratchFolder } from "./scratch.ts";
import { append, commands, formation, INCARNATION, NOTHING, open, takeSnapshot, write } from "./support.ts";

beforeEach((context) => skipOnWindows(context, "symbolic links, and renames of open files"));

/**
 * Opens a storage through a symbolic link. `check` makes the storage verify its folder at once, and returns the errors
 * that it has reported.
 */
async function watched() {
  const scratch = scratchFolder();
  const target = join(scratch, "volume");
  const folder = join(scratch, "n1");
  fs.mkdirSync(target);
  fs.symlinkSync(target, folder);
  const storage = await open(realFileSystem, { folder });
  onTestFinished(() => storage.close());
  const errors: Error[] = [];
  storage.onLost((error) => errors.push(error));
  const check = async (): Promise<Error[]> => {
    await realFileSystem.list(folder).catch(() => undefined);
    return errors;
  };
  return { storage, target, folder, check };
}

/** Returns a storage with a snapshot, a finished segment-0.log, and a segment-1.log that is being written. */
async function filled() {
  const found = await watched();
  await append(found.storage, { ...NOTHING, formation });
  for (let index = 1; index <= 3; index++) await append(found.storage, write(...commands(1, index, index)));
  await takeSnapshot(found.storage, { index: 1, term: 1 });
  return found;
}

const copy = (from: string, to: string): void =>
  fs.cpSync(from, to, { recursive: true, filter: (path) => !/\.(sock|new)$/.test(path) });

function swapForCopy(path: string): void {
  fs.renameSync(path, `${path}.old`);
  copy(`${path}.old`, path);
}

describe("DATA_FOLDER_LOST is reported once when", () => {
  test.each<[string, (target: string, link: string) => void]>([
    ["is renamed", (target) => fs.renameSync(target, `${target}.old`)],
    ["is swapped for a copy", (target) => swapForCopy(target)],
    [
      "is behind a link that points elsewhere",
      (target, link) => {
        fs.mkdirSync(`${target}.next`);
        fs.symlinkSync(`${target}.next`, `${link}.next`);
        fs.renameSync(`${link}.next`, link);
      },
    ],
  ])("the folder %s", async (_, harm) => {
    const { target, folder, check } = await watched();
    harm(target, folder);
    await check();
    expect(await check()).toMatchObject([{ code: "DATA_FOLDER_LOST", values: { folder, file: folder } }]);
  });

  describe.each(["segment-0.log", "segment-1.log", "snapshot.dat"])("the file %s", (name) => {
    test.each<[string, (path: string) => void]>([
      ["is deleted", (path) => fs.rmSync(path)],
      ["is swapped for a copy", swapForCopy],
      ["is truncated", (path) => fs.truncateSync(path)],
    ])("%s by another program", async (_, harm) => {
      const { folder, check } = await filled();
      const file = join(folder, name);
      harm(file);
      expect(await check()).toMatchObject([{ code: "DATA_FOLDER_LOST", values: { folder, file } }]);
    });
  });
});

test.each([false, true])(
  "deleting the file that records progress in forming a cluster causes DATA_FOLDER_LOST only before the cluster is formed (formed: %s)",
  async (formed) => {
    const { storage, folder, check } = await watched();
    const file = await openFormationFile({ fileSystem: realFileSystem, folder, incarnation: INCARNATION });
    await file.save({ type: "free" });
    if (formed) await append(storage, { ...NOTHING, formation });
    fs.rmSync(join(folder, FORMATION_FILE));
    expect(await check()).toHaveLength(formed ? 0 : 1);
  },
);

test("the storage's own changes and unrelated files do not cause DATA_FOLDER_LOST", async () => {
  const { storage, folder, check } = await filled();
  let isWriting = true;
  const checking = (async () => {
    while (isWriting) await check();
  })();
  for (let index = 4; index <= 40; index++) {
    await append(storage, write(...commands(1, index, index, 400)));
    if (index % 4 > 0) continue;
    await takeSnapshot(storage, { index, term: 1 });
    storage.forget({ index, term: 1 });
  }
  isWriting = false;
  await checking;
  await (await realFileSystem.open(join(folder, "recording-n1-1.graft"), "create")).close();
  fs.rmSync(join(folder, "recording-n1-1.graft"));
  expect(await check()).toEqual([]);
});

test("after its data folder was swapped for another, the storage creates, renames and removes nothing in the new folder", async () => {
  const { storage, target, folder } = await watched();
  const sink = await storage.snapshots.begin({ index: 1, term: 1 }, formation.configuration);
  fs.renameSync(target, `${target}.old`);
  fs.mkdirSync(target);
  fs.writeFileSync(join(target, "snapshot.dat.new"), "not ours");
  const lost = { code: "DATA_FOLDER_LOST" };
  await expect(sink.commit()).rejects.toMatchObject(lost);
  await expect(append(storage, write(...commands(1, 1, 1, 5000)))).rejects.toMatchObject(lost);
  await expect(realFileSystem.makeFolder(join(folder, "recordings"))).rejects.toMatchObject(lost);
  await storage.close();
  expect(fs.readdirSync(target)).toEqual(["snapshot.dat.new"]);
});

test("the storage does not report DATA_FOLDER_LOST on a file system where fstat and stat give different device numbers", async () => {
  const otherDevice: Io = async (name, ...args) => {
    const result = await io(name, ...args);
    return name === "fstat" ? ({ ...(result as FileStatus), dev: -1n } as typeof result) : result;
  };
  const fileSystem = new DiskFileSystem(otherDevice);
  const folder = scratchFolder();
  const storage = await open(fileSystem, { folder });
  onTestFinished(() => storage.close());
  storage.onLost(() => undefined);
  await append(storage, { ...NOTHING, formation });
  expect(await fileSystem.list(folder)).toContain("segment-0.log");
});
