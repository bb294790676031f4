/**
 * What `verify`, `restore` and `rescue` report to `onProgress`. An error of that callback, or the caller's abort, is
 * never reported as a fault of the disk or of the data.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { MemoryFileSystem } from "../../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import { rescueFolder } from "../../../../src/lib/node/restore/rescue.ts";
import { restoreBackup } from "../../../../src/lib/node/restore/restore.ts";
import type { BackupProgress, ProgressOptions } from "../../../../src/lib/operations/backup/arguments.ts";
import { verify } from "../../../../src/lib/operations/backup/verify.ts";
import { isSegmentName } from "../../../../src/lib/storage/segment-file.ts";
import { SNAPSHOT_NAME } from "../../../../src/lib/storage/snapshots.ts";
import { testFolder } from "../../../support/live-cluster.ts";
import { backupOf, busyReplica, diskWith, environmentOn, FOLDER, releasedFiles } from "./old-cluster.ts";

const OWN_ERROR = new Error("the caller's own");

function largeBackup(): Promise<string> {
  const snapshot = () => [Buffer.alloc(600_000, 1)];
  const machine = { apply: () => Buffer.of(), query: () => Buffer.of(), snapshot, restore: async () => {} };
  return backupOf(busyReplica(machine), { hasStateMachine: true });
}

type Call = (options: ProgressOptions) => Promise<unknown>;

const CALLS: Record<string, () => Promise<Call>> = {
  async "verify of a file"() {
    const file = await largeBackup();
    return (options) => verify(file, options);
  },
  async "verify of a folder"() {
    const folder = await testFolder();
    for (const [name, bytes] of releasedFiles("a")) writeFileSync(join(folder, name), bytes);
    return (options) => verify(folder, options);
  },
  async restore() {
    const file = await largeBackup();
    return (options) => restoreBackup(file, { dataDir: FOLDER, ...options }, environmentOn(new MemoryFileSystem()));
  },
  async rescue() {
    return async (options) => rescueFolder(FOLDER, { confirm: true, ...options }, environmentOn(await diskWith()));
  },
};

/** Makes the call once for each of its progress reports, with `interrupt` at that report. Returns the outcomes. */
async function outcomesOf(call: Call, interrupt: (controller: AbortController) => void, hasSignal: boolean) {
  let reports = 0;
  await call({ onProgress: () => void reports++ });
  const outcomes = new Set<unknown>();
  for (let at = 0; at < reports; at += 1) {
    const controller = new AbortController();
    let count = 0;
    const onProgress = (): void => (count++ === at ? interrupt(controller) : undefined);
    const options = hasSignal ? { onProgress, signal: controller.signal } : { onProgress };
    outcomes.add(
      await call(options).then(
        () => "finished",
        (error: unknown) => error,
      ),
    );
  }
  return outcomes;
}

test.each(Object.keys(CALLS))("%s rejects with the error of onProgress, whenever that throws", async (name) => {
  const fail = (): void => {
    throw OWN_ERROR;
  };
  expect([...(await outcomesOf(await CALLS[name](), fail, false))]).toEqual([OWN_ERROR]);
});

test.each(["verify of a file", "verify of a folder", "restore"])(
  "%s rejects with the reason of its signal, unless the abort comes after the last read",
  async (name) => {
    const outcomes = await outcomesOf(await CALLS[name](), (controller) => controller.abort(OWN_ERROR), true);
    outcomes.delete("finished");
    expect([...outcomes]).toEqual([OWN_ERROR]);
  },
);

async function reportsOf(call: Call): Promise<BackupProgress[]> {
  const reports: BackupProgress[] = [];
  await call({ onProgress: (progress) => reports.push(progress) });
  return reports;
}

test("verify counts the bytes of a backup as it reads them, and restore counts each of its two passes as half", async () => {
  const verified = await reportsOf(await CALLS["verify of a file"]());
  const totalBytes = verified[0].totalBytes ?? 0;
  expect(totalBytes).toSatisfy((bytes) => bytes > 600_000 && bytes < 601_000);
  const read = [0, 256 * 1024, 512 * 1024, totalBytes];
  expect(verified).toEqual(read.map((bytes) => ({ bytes, totalBytes })));
  expect(await reportsOf(await CALLS.restore())).toEqual(
    [...read, ...read.map((bytes) => totalBytes + bytes)].map((both) => ({ bytes: Math.floor(both / 2), totalBytes })),
  );
});

test("the last progress of a restore without a state machine is its total", async () => {
  const replica = busyReplica();
  const file = await backupOf(replica);
  const environment = environmentOn(new MemoryFileSystem());
  const reports = await reportsOf((options) => restoreBackup(file, { dataDir: FOLDER, ...options }, environment));
  const { length } = await replica.data();
  expect(reports.at(-1)).toEqual({ bytes: length, totalBytes: length });
});

test("a restore that is aborted by its last progress report rejects", async () => {
  const stop = new AbortController();
  const onProgress = ({ bytes, totalBytes }) => bytes === totalBytes && stop.abort();
  const options = { dataDir: FOLDER, signal: stop.signal, onProgress };
  const restoring = restoreBackup(await backupOf(busyReplica()), options, environmentOn(new MemoryFileSystem()));
  await expect(restoring).rejects.toMatchObject({ name: "AbortError" });
});

test.each(["verify of a folder", "rescue"])("%s ends at the size of the log and the snapshot", async (name) => {
  const files = releasedFiles("a").filter(([file]) => isSegmentName(file) || file === SNAPSHOT_NAME);
  const size = files.reduce((sum, [, bytes]) => sum + bytes.length, 0);
  const reports = await reportsOf(await CALLS[name]());
  expect(reports.at(-1)).toEqual({ bytes: size, totalBytes: size });
  expect(reports.filter(({ bytes, totalBytes }) => totalBytes === size && bytes > 0 && bytes < size)).not.toEqual([]);
});

test("rescue reports the whole snapshot as read before it asks for confirmation", async () => {
  const environment = environmentOn(new MemoryFileSystem());
  await restoreBackup(await backupOf(busyReplica()), { dataDir: FOLDER }, environment);
  const reports = await reportsOf((options) => rescueFolder(FOLDER, { confirm: () => false, ...options }, environment));
  expect(reports.at(-1)?.bytes).toBe(reports[0].totalBytes);
});
