/**
 * How the storage reports the host's errors. test/long/disk-faults.live.release.test.ts injects them into running
 * nodes.
 */
import { chmodSync, chownSync, mkdirSync, writeFileSync } from "node:fs";
import { constants, userInfo } from "node:os";
import { join } from "node:path";
import { getSystemErrorName } from "node:util";
import { beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { failureMessage } from "../../../src/i18n/error-message.ts";
import { openElectionFolder } from "../../../src/lib/node/compat/data-folder.ts";
import { lockFromWithin } from "../../../src/lib/storage/folder-lock.ts";
import { realFileSystem } from "../../../src/lib/storage/real-file-system.ts";
import { needingSpace } from "../../../src/lib/storage/storage-errors.ts";
import { dropRootForTest, skipOnWindows } from "../../support/platform.ts";
import { scratchFolder } from "./scratch.ts";
import { open } from "./support.ts";

beforeEach((context) => skipOnWindows(context, "the errors and the users of POSIX"));

test("a write beyond the quota counts as a full disk, although Node.js has no name for its error", async () => {
  const errno = -constants.errno.EDQUOT;
  const code = getSystemErrorName(errno);
  const error = Object.assign(new Error(code), { errno, code, syscall: "write" });
  await expect(needingSpace(Promise.reject(error))).rejects.toMatchObject({
    code: "DISK_FULL",
    values: { reason: "EDQUOT: disk quota exceeded, write" },
  });
});

describe("a permission error at a node's start names the file's owner and the process's user", () => {
  const isRoot = process.geteuid?.() === 0;
  const owner = isRoot ? "root (uid 0)" : expect.stringContaining(`uid ${userInfo().uid}`);

  /** Returns the error of `start`. If root runs the test, `start` runs as another user. */
  async function refusalOf(start: () => Promise<unknown>): Promise<unknown> {
    dropRootForTest();
    const error = await start().catch((refusal: unknown) => refusal);
    const user = `uid ${process.geteuid?.()}`;
    expect(error).toMatchObject({ values: { owner, user: expect.stringContaining(user) } });
    expect(String(error)).toMatch(new RegExp(`belongs to .*, and this process runs as .*${user}`));
    return error;
  }

  /** Creates a folder with the permissions `mode`, owned by the test's user, in a parent that everybody may enter. */
  function folderWithMode(mode: number): string {
    const scratch = scratchFolder();
    const folder = join(scratch, "n1");
    chmodSync(scratch, 0o755);
    mkdirSync(folder);
    chmodSync(folder, mode);
    onTestFinished(() => chmodSync(folder, 0o700));
    return folder;
  }

  test.each([
    ["may not read", 0o000, ""],
    ["may not write", 0o555, ""],
    ["may not enter on the way", 0o000, "below/data"],
  ])("for a data folder that the process %s", async (_, mode, below) => {
    const path = folderWithMode(mode);
    const folder = join(path, below);
    const error = await refusalOf(() => open(realFileSystem, { folder }));
    expect(error).toMatchObject({ code: "DATA_FOLDER_UNREADABLE", values: { folder, path } });
  });

  test("for a read-only file in the data folder, in English and in Chinese", async () => {
    const folder = folderWithMode(0o777);
    const path = join(folder, "segment-0.log");
    writeFileSync(path, "", { mode: 0o400 });
    const error = await refusalOf(() => open(realFileSystem, { folder }));
    expect(failureMessage("en", error)).toContain(`. ${path} belongs to `);
    expect(failureMessage("zh", error)).toContain(`。${path} 属于 `);
  });

  test("for a read-only data folder of a node with protocol graft", async () => {
    const folder = folderWithMode(0o555);
    const options = { fileSystem: realFileSystem, folder, clusterName: "c", id: "n1", makeId: () => "n1" };
    const error = await refusalOf(() => openElectionFolder(options));
    expect(error).toMatchObject({ code: "STATE_NOT_SAVED", values: { path: folder } });
  });

  test.runIf(isRoot && process.platform === "linux")(
    "for a lock socket that belongs to a node run by root (needs root and Linux)",
    async () => {
      const folder = folderWithMode(0o700);
      chownSync(folder, 65_534, 65_534);
      const lock = await lockFromWithin(folder);
      onTestFinished(() => lock?.release());
      const error = await refusalOf(() => open(realFileSystem, { folder }));
      expect(error).toMatchObject({ values: { path: expect.stringMatching(/\/n1\/in-use-\w+\.sock$/) } });
    },
  );
});
