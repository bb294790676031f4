/**
 * Tests the `chown` command that `graft restore` and `graft rescue` suggest when root has written into another user's
 * folder.
 */
import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { foreignFolderOf } from "../../../../src/cli/commands/backup/owner-warning.ts";
import { RESCUE_COMMAND } from "../../../../src/cli/commands/backup/rescue.ts";
import { RESTORE_COMMAND } from "../../../../src/cli/commands/backup/restore.ts";
import { type CliCommand, runCommand } from "../../../../src/cli/framework/command.ts";
import { shellCommand } from "../../../../src/cli/terminal/shell-command.ts";
import { printable } from "../../../../src/i18n/text-width.ts";
import { releasedFiles } from "../../../lib/node/restore/old-cluster.ts";
import { testFolder } from "../../../support/live-cluster.ts";
import { dropRootForTest } from "../../../support/platform.ts";
import { missingTools, skipNoteFor } from "../../../support/tools.ts";
import { FakeKeyboard, FakeStream } from "../../fake-environment.ts";

const BACKUP = join(import.meta.dirname, "../../../lib/operations/backup/fixtures/version-1.backup");
const UID = 54_321;
const GID = 54_322;

const noBash = missingTools("bash");
const noRoot = process.geteuid?.() === 0 ? null : "needs root";

test.skipIf(noBash !== null)(
  `a printed command is quoted so that a shell reads back each word unchanged${skipNoteFor(noBash)}`,
  () => {
    const words = ["/a b", "/it's", '/"$HOME"`true`', "/*;~!#", "/a\\", "/line\n1", "/\x1b[0m\u202e", "/数据", ""];
    const command = shellCommand(["printf", "%s\\0", ...words]);
    expect(printable(command)).toBe(command);
    expect(execFileSync("bash", ["-c", command], { encoding: "utf8" }).split("\0")).toEqual([...words, ""]);
  },
);

async function run(command: CliCommand, args: readonly string[], env = {}) {
  const stdout = new FakeStream();
  const stderr = new FakeStream();
  const environment = { args, env, stdin: new FakeKeyboard(false), stdout, stderr, nowMs: () => 0 };
  return { code: await runCommand(command, environment), stdout: stdout.text, stderr: stderr.text };
}

const restore = (folder: string, ...more: string[]) => run(RESTORE_COMMAND, [BACKUP, "--data", folder, ...more]);

async function serviceFolder(): Promise<string> {
  const folder = fs.realpathSync(await testFolder());
  fs.chownSync(folder, UID, GID);
  return folder;
}

describe.skipIf(noRoot !== null)(`when root runs restore or rescue${skipNoteFor(noRoot)}`, () => {
  test("rescuing another user's folder prints a chown command that gives the new files to that user", async () => {
    const folder = await serviceFolder();
    for (const [name, bytes] of releasedFiles("a")) fs.writeFileSync(join(folder, name), bytes);
    expect((await run(RESCUE_COMMAND, ["--data", folder])).stderr).not.toContain("chown");
    const { code, stderr } = await run(RESCUE_COMMAND, ["--data", folder, "--yes"], { SUDO_UID: "1000" });
    expect(code).toBe(0);
    expect(stderr).toContain(`${folder} belongs to uid ${UID}.`);
    expect(stderr).toContain(`\n  sudo chown -R ${UID}:${GID} ${folder}\n`);
    expect(fs.statSync(join(folder, "snapshot.dat")).uid).toBe(0);
  });

  test("a restore suggests a chown command for the topmost folder that it creates, and not for the parent", async () => {
    const parent = await serviceFolder();
    const { code, stdout, stderr } = await restore(join(parent, "my data", "n1"), "--json", "--lang", "zh");
    expect([code, JSON.parse(stdout).type]).toEqual([0, "restored"]);
    expect(stderr).toContain(`请在启动前执行：\n  chown -R ${UID}:${GID} '${parent}/my data'\n`);
  });

  test("the suggested chown command names the real folder, and not a symbolic link to it", async () => {
    const folder = await serviceFolder();
    const link = join(await testFolder(), "n1");
    fs.symlinkSync(folder, link);
    expect((await restore(link)).stderr).toContain(`chown -R ${UID}:${GID} ${folder}\n`);
  });

  test.each<[string, (parent: string) => void]>([
    ["a new folder in root's parent", (parent) => fs.chownSync(parent, 0, 0)],
    ["a new folder in a parent that all users share", (parent) => fs.chmodSync(parent, 0o1777)],
    ["root's folder in another user's parent", (parent) => fs.mkdirSync(join(parent, "n1"))],
  ])("no chown command is suggested for %s", async (_, prepare) => {
    const parent = await serviceFolder();
    prepare(parent);
    expect(await restore(join(parent, "n1"))).toMatchObject({ code: 0, stderr: expect.not.stringContaining("chown") });
  });

  test("no chown command is suggested once the process has dropped its root privileges", async () => {
    const folder = await serviceFolder();
    expect(foreignFolderOf(folder)).not.toBeNull();
    dropRootForTest();
    expect(foreignFolderOf(folder)).toBeNull();
  });
});
