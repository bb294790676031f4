/** Tests the error messages and the files that a restore or a rescue leaves when one of its disk operations fails. */
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { failureMessage } from "../../../../src/i18n/error-message.ts";
import { MemoryFileSystem } from "../../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import type { GraftError } from "../../../../src/lib/errors.ts";
import { rescueFolder } from "../../../../src/lib/node/restore/rescue.ts";
import { restoreBackup } from "../../../../src/lib/node/restore/restore.ts";
import { testFolder } from "../../../support/live-cluster.ts";
import {
  backupOf,
  busyReplica,
  diskWith,
  environmentOn,
  FOLDER,
  imageOf,
  releasedFiles,
  startOn,
} from "./old-cluster.ts";

const KEPT_IN = `${FOLDER}/before-rescue-1-130`;

type Run = (disk: MemoryFileSystem) => Promise<unknown>;

/**
 * Makes each modifying disk operation fail in turn, and yields the disk with the error. A second run must then succeed.
 */
async function* failures(initial: MemoryFileSystem, code: string, run: Run) {
  const whole = initial.copy();
  await run(whole);
  const { entries } = (await startOn(whole)).replica;
  for (let failing = 1; ; failing += 1) {
    const disk = initial.copy();
    let count = 0;
    disk.failOperation = ({ type, path }) => {
      const isCounted = type !== "remove" && type !== "open" && !(type === "makeFolder" && path === FOLDER);
      return isCounted && ++count === failing ? Object.assign(new Error(code), { code }) : null;
    };
    const error = await run(disk).then(
      () => null,
      (thrown: GraftError) => thrown,
    );
    if (error === null) return;
    disk.failOperation = null;
    expect(failureMessage("zh", error)).toContain("重新运行同一条命令");
    yield { disk, error, message: failureMessage("en", error) };
    await run(disk);
    expect((await startOn(disk)).replica.entries).toEqual(entries);
  }
}

test.each(["ENOSPC", "EIO"])(
  "a rescue that fails with %s leaves either the data folder unchanged or a complete copy of its old files",
  async (code) => {
    const initial = await diskWith();
    const before = imageOf(initial);
    const run: Run = (disk) => rescueFolder(FOLDER, { confirm: true }, environmentOn(disk));
    const steps = new Set<unknown>();
    for await (const { disk, error, message } of failures(initial, code, run)) {
      steps.add(error.values.step);
      if (error.values.step === "copy") {
        expect(message).toContain(`the node's data in ${FOLDER} is unchanged`);
        expect([imageOf(disk), imageOf(disk, KEPT_IN)]).toEqual([before, []]);
      } else {
        expect(message).toContain(`the rescue is unfinished. Do not delete ${KEPT_IN}`);
        expect(imageOf(disk, KEPT_IN)).toEqual(before);
      }
    }
    expect([...steps]).toEqual(["copy", "rescue"]);
  },
);

test("a rescue on a real disk leaves no subfolder if it fails while it copies the old files", async () => {
  const folder = await testFolder();
  for (const [name, bytes] of releasedFiles("a")) writeFileSync(join(folder, name), bytes);
  const before = readdirSync(folder);
  const onProgress = (): void => {
    if (readdirSync(folder).includes("before-rescue-1-130")) throw new Error("no more");
  };
  await expect(rescueFolder(folder, { confirm: true, onProgress })).rejects.toThrow("no more");
  expect(readdirSync(folder)).toEqual(before);
});

test.each([
  ["ENOSPC", ["STORAGE_FAILED", "DISK_FULL"]],
  ["EIO", ["STORAGE_FAILED"]],
])("a restore that fails with %s says that it is unfinished, and can be run again", async (code, errorCodes) => {
  const file = await backupOf(busyReplica());
  const run: Run = (disk) => restoreBackup(file, { dataDir: FOLDER }, environmentOn(disk));
  const codes = new Set<string>();
  for await (const { error, message } of failures(new MemoryFileSystem(), code, run)) {
    codes.add(error.code);
    expect(message).toContain(`the restore into ${FOLDER} is unfinished`);
  }
  expect([...codes]).toEqual(errorCodes);
});
