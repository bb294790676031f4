/**
 * Pins the storage format byte for byte. The fixture holds a whole folder: each file's length, and its bytes without
 * the trailing zeros.
 */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { MemoryFileSystem } from "../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import type { Entry } from "../../../src/lib/raft/core/entry.ts";
import { FEATURE_LEVEL_MAX } from "../../../src/lib/raft/core/types.ts";
import {
  append,
  commands,
  FOLDER,
  formation,
  INCARNATION,
  member,
  NOTHING,
  open,
  settle,
  vote,
  write,
} from "./support.ts";

type Folder = Readonly<Record<string, { readonly bytes: number; readonly hex: string }>>;

const FIXTURE: Folder = JSON.parse(readFileSync(new URL("./fixtures/version-2.json", import.meta.url), "utf8"));

async function diskOf(folder: Folder): Promise<MemoryFileSystem> {
  const disk = new MemoryFileSystem();
  await disk.makeFolder(FOLDER);
  for (const [name, { bytes, hex }] of Object.entries(folder)) {
    const file = await disk.open(`${FOLDER}/${name}`, "create");
    const content = Buffer.alloc(bytes);
    content.write(hex, "hex");
    await file.write(content, 0);
    await file.sync();
  }
  await disk.syncFolder(FOLDER);
  return disk;
}

async function folderOf(disk: MemoryFileSystem): Promise<Folder> {
  const folder: Record<string, { bytes: number; hex: string }> = {};
  for (const name of await disk.list(FOLDER)) {
    const content = disk.contents(`${FOLDER}/${name}`);
    folder[name] = { bytes: content.length, hex: content.toString("hex").replace(/(00)+$/, "") };
  }
  return folder;
}

const joint = {
  voters: [member("n1"), member("n4")],
  outgoing: [member("n1")],
  learners: [member("n3")],
  leaseMs: 250,
};

const entries: Entry[] = [
  { type: "noOp", index: 3, term: 5 },
  { type: "command", index: 4, term: 5, command: Buffer.from("c0de", "hex") },
  { type: "configuration", index: 5, term: 6, configuration: joint },
  { type: "command", index: 6, term: 6, command: Buffer.alloc(0) },
];

const configuration = { ...formation.configuration, leaseMs: 250 };
const formed = { ...formation, configuration };

async function fill(disk: MemoryFileSystem): Promise<void> {
  const storage = await open(disk, { segmentBytes: 1024 });
  await append(storage, { ...NOTHING, formation: formed });
  await append(storage, { ...vote(5, null), entries: commands(5, 1, 2, 4) });
  await append(storage, write(...entries));
  const sink = await storage.snapshots.begin({ index: 4, term: 5 }, configuration);
  await sink.write(Buffer.from("the state"));
  await sink.commit();
  storage.forget({ index: 2, term: 5 });
  await append(storage, vote(6, "n4"));
  // The first append rolls to a new segment, and the second follows it there.
  await append(storage, { ...vote(6, "n4"), formation: formed });
  await append(storage, vote(6, "n4"));
  await settle();
  await storage.close();
}

describe("a data folder in storage format 2", () => {
  test("is written byte for byte like the fixture", async () => {
    const disk = new MemoryFileSystem();
    await fill(disk);
    expect(await folderOf(disk)).toEqual(FIXTURE);
  });

  test("is read back from the fixture", async () => {
    const disk = await diskOf(FIXTURE);
    const storage = await open(disk);
    expect(storage.recovered).toEqual({
      identity: { clusterName: "zy_cluster", nodeId: "n1", incarnation: INCARNATION },
      formation: formed,
      hardState: vote(6, "n4").hardState,
      base: { index: 2, term: 5 },
      entries,
      tornBytes: 0,
    });
    const last = { index: 4, term: 5 };
    expect(storage.snapshots.latest).toEqual({ last, configuration, bytes: 9 });
  });
});

describe.each([2, 3])("a folder at feature level %i", (level) => {
  const raised = { ...configuration, featureLevel: level };
  const changing = { ...raised, nextLeaseMs: 0 };
  const log: Entry[] = [
    { type: "configuration", index: 1, term: 1, configuration: raised },
    { type: "configuration", index: 2, term: 1, configuration: changing },
  ];
  const snapshot = { last: { index: 2, term: 1 }, configuration: changing, bytes: 9 };
  const file = new URL(`./fixtures/feature-level-${level}.json`, import.meta.url);
  const fixture = (): Folder => JSON.parse(readFileSync(file, "utf8"));

  async function written(featureLevel: number, holder: "log" | "snapshot" | "both"): Promise<MemoryFileSystem> {
    const disk = new MemoryFileSystem();
    const storage = await open(disk, { segmentBytes: 1024 });
    await append(storage, { ...vote(1, null), formation: formed });
    const atLevel = log.map((entry) =>
      entry.type === "configuration" ? { ...entry, configuration: { ...entry.configuration, featureLevel } } : entry,
    );
    if (holder !== "snapshot") await append(storage, write(...atLevel));
    if (holder !== "log") {
      const sink = await storage.snapshots.begin(snapshot.last, { ...changing, featureLevel });
      await sink.write(Buffer.from("the state"));
      await sink.commit();
    }
    await settle();
    await storage.close();
    return disk;
  }

  test("is written byte for byte like the fixture", async () => {
    expect(await folderOf(await written(level, "both"))).toEqual(fixture());
  });

  test("is read back from the fixture", async () => {
    const storage = await open(await diskOf(fixture()));
    expect([storage.recovered.entries, storage.snapshots.latest]).toEqual([log, snapshot]);
  });

  test.each(["log", "snapshot"] as const)(
    "is refused untouched if its %s has a feature level that this release does not support",
    async (holder) => {
      const disk = await written(FEATURE_LEVEL_MAX + 1, holder);
      const before = await folderOf(disk);
      await expect(open(disk)).rejects.toMatchObject({ code: "DATA_FOLDER_UNREADABLE" });
      expect(await folderOf(disk)).toEqual(before);
    },
  );
});
