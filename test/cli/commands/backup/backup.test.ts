/** What `graft backup` and `graft verify` print. test/e2e/backup.live.gate.test.ts runs them against a cluster. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { expect, onTestFinished, test } from "vitest";
import { BACKUP_COMMAND } from "../../../../src/cli/commands/backup/backup.ts";
import { RESTORE_COMMAND } from "../../../../src/cli/commands/backup/restore.ts";
import { VERIFY_COMMAND } from "../../../../src/cli/commands/backup/verify.ts";
import { type CliCommand, runCommand } from "../../../../src/cli/framework/command.ts";
import { ProgressBar } from "../../../../src/cli/terminal/progress-bar.ts";
import { formatBytes } from "../../../../src/i18n/format.ts";
import type { StateMachine } from "../../../../src/lib/service/ports/state-machine.ts";
import { backupOf, busyReplica, Replica, releasedFiles } from "../../../lib/node/restore/old-cluster.ts";
import { testFolder } from "../../../support/live-cluster.ts";
import { FakeStream } from "../../fake-environment.ts";
import { FakeTerminal } from "../../fake-terminal.ts";

const FIXTURE = join(import.meta.dirname, "../../../lib/operations/backup/fixtures/version-1.backup");
const NAMESPACES_FIXTURE = join(import.meta.dirname, "../../../released/fixtures/namespaces/fixture.backup.gz");

async function run(command: CliCommand, args: string[], { isTerminal = false, isInterrupted = false } = {}) {
  const stdout = new FakeStream();
  const stderr = new FakeStream(isTerminal ? { columns: 80, rows: 24 } : null);
  const onSignal = (_: string, listener: () => void) => {
    if (isInterrupted) queueMicrotask(listener);
    return () => undefined;
  };
  const environment = { args, env: {}, stdout, stderr, nowMs: () => 0, onSignal };
  return { code: await runCommand(command, environment), stdout: stdout.text, stderr: stderr.text };
}

test("verify describes a backup in English and in Chinese", async () => {
  expect(await run(VERIFY_COMMAND, [FIXTURE])).toEqual({
    code: 0,
    stderr: "",
    stdout: `The backup ${FIXTURE} is intact.
  cluster        fixture (id c7434f2b05da8b513b4683adec43bba0)
  voters         a, b, c
  feature level  1
  taken          2026-12-26T00:00:00.000Z on a
  log index      100 (term 1)
  keys           94
  state machine  the built-in store only
  size           2.9K
  state hash     57ff5d48d9a9233b9acef922daf2fbf21a0c5c95deace6f18ae92d2aa349c1b8
`,
  });
  expect((await run(VERIFY_COMMAND, [FIXTURE, "--lang", "zh"])).stdout).toContain("  日志索引  100（任期 1）\n");
});

test("verify refuses a file that is not a backup and a folder without a Raft log, and prints the path", async () => {
  const folder = await testFolder();
  const file = join(folder, "notes.txt");
  writeFileSync(file, "notes");
  const stderr = `graft verify: ${file} is not a backup of graft-ts.\n`;
  expect(await run(VERIFY_COMMAND, [file])).toEqual({ code: 1, stdout: "", stderr });
  expect((await run(VERIFY_COMMAND, [folder, "--lang", "zh"])).stderr).toContain(`${folder} 中没有 Raft 日志`);
});

test.each([[[]], [[""]], [["a", "b"]]])(
  "backup and verify exit with 2 for the operands %j, because they need exactly one file name",
  async (args) => {
    for (const command of [BACKUP_COMMAND, VERIFY_COMMAND])
      expect(await run(command, args)).toMatchObject({ code: 2, stdout: "", stderr: expect.stringContaining("FILE") });
  },
);

test("a terminal is refused as the source or the destination of a backup, with exit code 2", async () => {
  for (const stream of [process.stdin, process.stdout]) {
    const { isTTY } = stream;
    stream.isTTY = true;
    onTestFinished(() => void Object.assign(stream, { isTTY }));
  }
  const refusal = { code: 2, stdout: "", stderr: expect.stringContaining("is a terminal, but a backup is binary") };
  expect(await run(BACKUP_COMMAND, ["-"])).toEqual(refusal);
  expect(await run(VERIFY_COMMAND, ["-"])).toEqual(refusal);
  expect(await run(RESTORE_COMMAND, ["-", "--data", await testFolder()])).toEqual(refusal);
});

test('restore prints "1 key", not "1 keys", for a backup with one key', async () => {
  const { stdout } = await run(RESTORE_COMMAND, [await backupOf(busyReplica()), "--data", await testFolder()]);
  expect(stdout).toContain("with 1 key. ");
});

test.each([
  ["keys", busyReplica, "1 key"],
  ["no keys", (machine: StateMachine) => new Replica(machine), "0 keys"],
])("verify and restore give the size of the state machine in a backup with %s", async (_, replicaOf, keys) => {
  const nothing = (): Uint8Array => new Uint8Array();
  const snapshot = (): Uint8Array[] => [new Uint8Array(300 * 1024), new Uint8Array(200 * 1024)];
  const replica = replicaOf({ apply: nothing, query: nothing, snapshot, restore: async () => undefined });
  const file = await backupOf(replica, { hasStateMachine: true });
  const size = "500KiB";
  expect((await run(VERIFY_COMMAND, [file])).stdout).toContain(`state machine  the application's own, ${size}\n`);
  expect(JSON.parse((await run(VERIFY_COMMAND, [file, "--json"])).stdout).machineBytes).toBe(500 * 1024);
  const { stdout } = await run(RESTORE_COMMAND, [file, "--data", await testFolder()]);
  expect(stdout).toContain(`with ${keys} and a state machine of ${size}. `);
});

test.each([
  ["en", /^ {2}namespaces +1 besides default$/m, "It has 1 namespace besides default."],
  ["zh", /^ {2}命名空间 +除 default 外有 1 个$/m, "除 default 外，集群还有 1 个命名空间。"],
])("verify and restore count the namespaces of a backup, in the language %s", async (language, row, sentence) => {
  const folder = await testFolder();
  const file = join(folder, "namespaces.backup");
  writeFileSync(file, gunzipSync(readFileSync(NAMESPACES_FIXTURE)));
  expect((await run(VERIFY_COMMAND, [file, "--lang", language])).stdout).toMatch(row);
  const restored = await run(RESTORE_COMMAND, [file, "--data", join(folder, "data"), "--lang", language]);
  expect(restored.stdout).toContain(sentence);
});

test("restore shows its wait, and the TTL of an old client that exceeds the wait", async () => {
  const args = [await backupOf(busyReplica()), "--data", await testFolder(), "--max-ttl", "4500ms"];
  expect(await run(RESTORE_COMMAND, args)).toMatchObject({
    stdout: expect.stringContaining("For 4.5 s after its start"),
    stderr: expect.stringContaining("had a TTL of 20.0 s"),
  });
});

test("verify shows the size of a folder's log and snapshot", async () => {
  const folder = await testFolder();
  for (const [name, bytes] of releasedFiles("a")) writeFileSync(join(folder, name), bytes);
  const { bytes } = JSON.parse((await run(VERIFY_COMMAND, [folder, "--json"])).stdout);
  expect((await run(VERIFY_COMMAND, [folder])).stdout).toMatch(new RegExp(`size +${formatBytes(bytes)}\n`));
});

test("verify exits with 130 when a signal interrupts it", async () => {
  const { code, stdout } = await run(VERIFY_COMMAND, [FIXTURE, "--json"], { isInterrupted: true });
  expect({ code, line: JSON.parse(stdout) }).toMatchObject({ code: 130, line: { type: "interrupted" } });
});

test("a terminal shows a progress bar, which is erased at the end", async () => {
  const { stderr } = await run(VERIFY_COMMAND, [FIXTURE], { isTerminal: true });
  expect(stderr).toContain("checking   0% [........................] 0/2.6K");
  const terminal = new FakeTerminal(80);
  terminal.write(stderr);
  expect(terminal.text()).toBe("");
});

test("the progress bar is redrawn ten times a second, and fits a narrow terminal", () => {
  const stream = new FakeStream({ columns: 26, rows: 24 });
  const terminal = new FakeTerminal(26);
  let nowMs = 0;
  const bar = new ProgressBar(stream, () => nowMs);
  const shown = (atMs: number, ...args: Parameters<ProgressBar["show"]>): string => {
    nowMs = atMs;
    bar.show(...args);
    terminal.write(stream.take());
    return terminal.text();
  };
  expect(shown(0, "waiting", 2048, null)).toBe("waiting 2.0K");
  expect(shown(1, "copying", 25, 100)).toBe("copying  25% [######.....");
  expect(shown(100, "copying", 30, 100)).toBe("copying  25% [######.....");
  expect(shown(101, "copying", 0, 0)).toBe("copying 100% [###########");
});
