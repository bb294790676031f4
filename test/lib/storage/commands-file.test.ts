/** The file that keeps the members' typed commands over a restart. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { MemoryFileSystem } from "../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import { COMMANDS_FILE } from "../../../src/lib/storage/commands-file.ts";
import { replaceSmallFile } from "../../../src/lib/storage/small-file.ts";
import { FOLDER, open } from "./support.ts";

const RECORD = { commonCommands: "fp5aww", extraCommands: "n1,n2:1OP3aV" };
const FIXTURE = readFileSync(new URL("../../released/fixtures/member-commands.txt", import.meta.url), "utf8");

async function opened() {
  const fileSystem = new MemoryFileSystem();
  const storage = await open(fileSystem);
  async function storedAfterRestart() {
    await storage.close();
    fileSystem.crash(() => 0);
    return (await open(fileSystem)).commandsFile.stored;
  }
  return { fileSystem, file: storage.commandsFile, storedAfterRestart };
}

const failing = (code: string) => () => Object.assign(new Error(code), { code });

test("a record whose write has begun is found after a stop and a power cut", async () => {
  const { file, storedAfterRestart } = await opened();
  expect(file.stored).toBeNull();
  void file.save(RECORD);
  expect(await storedAfterRestart()).toEqual(RECORD);
});

test("a record that is stored already is not written again, and none is written after the stop", async () => {
  const { fileSystem, file, storedAfterRestart } = await opened();
  await file.save(RECORD);
  fileSystem.failOperation = failing("EIO");
  await file.save({ ...RECORD });
  fileSystem.failOperation = null;
  await storedAfterRestart();
  await file.save({ ...RECORD, extraCommands: "" });
  expect(file.stored).toEqual(RECORD);
});

test("on a full disk a record is not stored, and a later call stores it", async () => {
  const { fileSystem, file, storedAfterRestart } = await opened();
  fileSystem.failOperation = failing("ENOSPC");
  await file.save(RECORD);
  expect(file.stored).toBeNull();
  fileSystem.failOperation = null;
  await file.save(RECORD);
  expect(await storedAfterRestart()).toEqual(RECORD);
});

test("any other failure of the disk is reported as STORAGE_FAILED", async () => {
  const { fileSystem, file } = await opened();
  fileSystem.failOperation = failing("EIO");
  await expect(file.save(RECORD)).rejects.toMatchObject({ code: "STORAGE_FAILED" });
});

test.each([
  ["as its first version wrote it", FIXTURE, RECORD],
  ["that is cut short", FIXTURE.slice(0, 20), null],
  ["in which a flipped bit has left valid JSON", FIXTURE.replace("fp5aww", "fp4aww"), null],
])("a folder opens with a file %s", async (_, text, expected) => {
  const { fileSystem, storedAfterRestart } = await opened();
  await replaceSmallFile(fileSystem, FOLDER, COMMANDS_FILE, text);
  expect(await storedAfterRestart()).toEqual(expected);
});

test("a stored record that is too long for a heartbeat is ignored", async () => {
  const { file, storedAfterRestart } = await opened();
  await file.save({ ...RECORD, extraCommands: "x".repeat(2049) });
  expect(await storedAfterRestart()).toBeNull();
});
