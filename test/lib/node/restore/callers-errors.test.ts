/** An error of the caller's `onProgress`, or its abort, is never reported as a fault of the disk or of the data. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { MemoryFileSystem } from "../../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import { rescueFolder } from "../../../../src/lib/node/restore/rescue.ts";
import { restoreBackup } from "../../../../src/lib/node/restore/restore.ts";
import type { ProgressOptions } from "../../../../src/lib/operations/backup/arguments.ts";
import { verify } from "../../../../src/lib/operations/backup/verify.ts";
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
