/** A restore and a rescue are cut off after each of their file operations, by a kill or by a loss of power. */
import { describe, expect, test } from "vitest";
import { type Choose, MemoryFileSystem } from "../../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import { rescueFolder } from "../../../../src/lib/node/restore/rescue.ts";
import { restoreBackup } from "../../../../src/lib/node/restore/restore.ts";
import { isRestored } from "../../../../src/lib/wire/lineage.ts";
import { repeats } from "../../../support/repeats.ts";
import { backupOf, busyReplica, diskWith, environmentOn, FOLDER, imageOf, startOn } from "./old-cluster.ts";

type Run = (disk: MemoryFileSystem) => Promise<unknown>;

const LONG = { timeout: 1_200_000 };

const choosers = (count: number): Choose[] => Array.from({ length: count }, (_, at) => seeded(at + 1));

function seeded(seed: number): Choose {
  let state = seed;
  return (bound) => {
    state = (state * 48_271) % 2_147_483_647;
    return (state >> 8) % bound;
  };
}

/** Returns a crash in which only one unsynced change survives. It exposes a missing sync before that change. */
function onlyChoice(kept: number): Choose {
  let count = 0;
  return (bound) => (count++ === kept ? bound - 1 : 0);
}

/** Calls `run`, and stops the disk after `operations` file operations. Returns false if `run` finished before that. */
async function cutAfter(disk: MemoryFileSystem, operations: number, run: Run): Promise<boolean> {
  let left = operations;
  disk.onOperation = () => {
    if (--left === 0) disk.powerOff();
  };
  await run(disk).catch((error: unknown) => {
    if (left > 0) throw error;
  });
  disk.onOperation = null;
  return left <= 0;
}

/** Describes what a starting node finds on `disk`. The node starts on a copy, because a start changes the folder. */
async function findings(disk: MemoryFileSystem): Promise<string> {
  try {
    const { storage, replica } = await startOn(disk.copy());
    await storage.close();
    const { formation, entries } = storage.recovered;
    return `${formation && isRestored(formation.clusterId)} ${entries.length} ${replica.entries}`;
  } catch (error) {
    expect(error).toMatchObject({ code: "RESTORE_UNFINISHED" });
    return "refused";
  }
}

const COMMANDS: Record<string, () => Promise<{ initial: MemoryFileSystem; run: Run; keptIn?: string }>> = {
  async restore() {
    const file = await backupOf(busyReplica());
    const run: Run = (disk) => restoreBackup(file, { dataDir: FOLDER }, environmentOn(disk));
    return { initial: new MemoryFileSystem(), run };
  },
  async rescue() {
    const run: Run = (disk) => rescueFolder(FOLDER, { confirm: true }, environmentOn(disk));
    return { initial: await diskWith(), run, keptIn: `${FOLDER}/before-rescue-1-130` };
  },
};

describe.each(Object.entries(COMMANDS))("a %s", (_, prepare) => {
  /**
   * Interrupts the command after each file operation in turn, once with each of `stops` (a kill or a power cut).
   * Returns the different outcomes that a starting node then found.
   */
  async function cutEverywhere(
    stops: readonly ((disk: MemoryFileSystem, run: Run) => unknown)[],
  ): Promise<Set<string>> {
    const { initial, run, keptIn = "" } = await prepare();
    const whole = initial.copy();
    await run(whole);
    // Cut the power after a complete run, because a result that was reported as done must be durable.
    whole.crash(() => 0);
    const untouched = await findings(initial);
    const complete = await findings(whole);
    expect(complete).toMatch(/^true 0 \w/);
    /**
     * The outcome for each disk content seen so far. Many interruptions leave the same files, which are checked once.
     */
    const checked = new Map<string, string>();
    async function check(disk: MemoryFileSystem): Promise<void> {
      const image = `${imageOf(disk)} | ${imageOf(disk, keptIn)}`;
      if (checked.has(image)) return;
      const found = await findings(disk);
      expect([untouched, "refused", complete], image).toContain(found);
      checked.set(image, found);
      await run(disk);
      expect(await findings(disk), image).toBe(complete);
      expect(imageOf(disk, keptIn), image).toEqual(imageOf(initial));
    }
    for (const stop of stops)
      for (let operations = 1, disk = initial.copy(); await cutAfter(disk, operations, run); operations += 1) {
        await stop(disk, run);
        await check(disk);
        disk = initial.copy();
      }
    return new Set(checked.values());
  }

  test("that is killed leaves the data folder untouched, complete, or marked as unfinished, and can be run again", async () => {
    expect((await cutEverywhere([(disk) => disk.kill()])).size).toBe(3);
  });

  test(
    "that loses power leaves the data folder untouched, complete, or marked as unfinished, whichever unsynced changes survive",
    LONG,
    async () => {
      const chosen = [-1, 0, 1, 2].map((kept) => (disk: MemoryFileSystem) => disk.crash(onlyChoice(kept)));
      const random = choosers(repeats(0, 30)).map((choose) => (disk: MemoryFileSystem) => disk.crash(choose));
      await cutEverywhere([...chosen, ...random]);
    },
  );

  test("that is killed, and then loses power in its second run, succeeds in its third", LONG, async () => {
    await cutEverywhere(
      choosers(repeats(1, 30)).map((choose) => async (disk, run) => {
        disk.kill();
        await cutAfter(disk, 1 + choose(20), run);
        disk.crash(choose);
      }),
    );
  });
});
