import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { HistoryFile } from "../../../src/lab/chaos/history-file.ts";

test("the history file holds all written lines after it is closed", async () => {
  const folder = mkdtempSync(join(tmpdir(), "graft-test-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const history = await HistoryFile.open(join(folder, "history"));
  history.write("one\n");
  history.write("two\n");
  await history.close();
  expect([readFileSync(join(folder, "history"), "utf8"), history.failure]).toEqual(["one\ntwo\n", null]);
});

test.skipIf(!existsSync("/dev/full"))(
  "a full disk is recorded as the history file's failure, and later writes do not throw (skipped without /dev/full)",
  async () => {
    const history = await HistoryFile.open("/dev/full");
    history.write("one\n");
    await history.close();
    expect(history.failure).toContain("ENOSPC");
    history.write("two\n");
    await history.close();
  },
);

test("a history file that cannot be opened is refused with INVALID_OPTION", async () => {
  await expect(HistoryFile.open(tmpdir())).rejects.toMatchObject({
    code: "INVALID_OPTION",
    message: expect.stringContaining("EISDIR"),
  });
});
