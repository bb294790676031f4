/** How entries are stored, replaced, compacted and reset, across many segments. */
import { normalize } from "node:path";
import { describe, expect, test } from "vitest";
import { MemoryFileSystem } from "../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import type { Entry } from "../../../src/lib/raft/core/entry.ts";
import type { Storage } from "../../../src/lib/raft/ports/storage.ts";
import { decodeSegmentHeader, findBatches } from "../../../src/lib/storage/segment.ts";
import {
  append,
  chooser,
  commands,
  FOLDER,
  formation,
  loseAll,
  member,
  NOTHING,
  open,
  refusal,
  reopen,
  settle,
  takeSnapshot,
  vote,
  write,
} from "./support.ts";

const segmentsOf = async (disk: MemoryFileSystem): Promise<string[]> =>
  (await disk.list(FOLDER)).filter((name) => name.endsWith(".log")).map((name) => `${FOLDER}/${name}`);

const generationOf = (disk: MemoryFileSystem, path: string): number => {
  const header = decodeSegmentHeader(disk.contents(path));
  return header.type === "valid" ? header.generation : 0;
};

/** Returns the segments in use, oldest first. */
async function chainOf(disk: MemoryFileSystem): Promise<string[]> {
  const paths = (await segmentsOf(disk)).filter((path) => generationOf(disk, path) > 0);
  return paths.sort((a, b) => generationOf(disk, a) - generationOf(disk, b));
}

const flip = (disk: MemoryFileSystem, path: string, at: number): void =>
  disk.corrupt(path, at, Buffer.from([disk.contents(path).readUInt8(at) ^ 0x10]));

/** Appends until the storage reports that the disk has no space for the next segment. */
async function fillUp(storage: Storage): Promise<void> {
  for (let index = 1; !storage.full && index < 200; index++) {
    await append(storage, write(...commands(1, index, index)));
    await settle();
  }
}

async function diskWith(entries: number): Promise<MemoryFileSystem> {
  const disk = new MemoryFileSystem();
  const storage = await open(disk);
  for (let index = 1; index <= entries; index++) await append(storage, write(...commands(1, index, index)));
  await storage.close();
  return disk;
}

describe("entries", () => {
  test("of every type are recovered in order from many segments", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    const configuration = { voters: [member("n1")], outgoing: [member("n2")], learners: [member("n3")], leaseMs: 250 };
    const entries: Entry[] = [
      { type: "noOp", index: 1, term: 1 },
      { type: "configuration", index: 2, term: 1, configuration },
      ...commands(2, 3, 80),
      { type: "command", index: 81, term: 3, command: Buffer.alloc(0) },
    ];
    for (let i = 0; i < entries.length; i += 3) await append(storage, write(...entries.slice(i, i + 3)));
    await settle();
    disk.crash(loseAll);
    expect((await chainOf(disk)).length).toBeGreaterThan(3);
    expect(await reopen(disk)).toMatchObject({ base: { index: 0, term: 0 }, entries, tornBytes: 0 });
  });

  test("that are appended at an existing index replace the log from there on, even in older segments", async () => {
    const disk = await diskWith(40);
    const storage = await open(disk);
    await append(storage, write(...commands(2, 8, 9)));
    await storage.close();
    expect((await reopen(disk)).entries).toEqual([...commands(1, 1, 7), ...commands(2, 8, 9)]);
  });

  test("that replace the whole log are the only ones recovered after a power cut", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    await append(storage, write(...commands(1, 1, 4, 0)));
    await append(storage, write(...commands(2, 2, 11, 50)));
    await append(storage, write(...commands(3, 1, 3)));
    await settle();
    disk.crash(loseAll);
    expect((await reopen(disk)).entries).toEqual(commands(3, 1, 3));
    expect((await chainOf(disk)).length).toBe(1);
  });

  test("that are larger than a segment are stored and recovered", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    await append(storage, write(...commands(1, 1, 3, 1024 * 1024)));
    await append(storage, write(...commands(1, 4, 5)));
    await settle();
    disk.crash(loseAll);
    const recovered = await reopen(disk);
    expect(recovered.entries.map(({ index }) => index)).toEqual([1, 2, 3, 4, 5]);
    const [first] = recovered.entries;
    expect(first?.type === "command" && first.command.length).toBe(1024 * 1024);
  });

  test("that leave a gap are refused at once, and change nothing", async () => {
    const storage = await open(new MemoryFileSystem());
    await append(storage, write(...commands(1, 1, 3)));
    const attempt = (entries: Entry[]) => () => storage.append(write(...entries), () => undefined);
    expect(attempt(commands(1, 5, 5))).toThrow(RangeError);
    expect(attempt([...commands(1, 4, 4), ...commands(1, 6, 6)])).toThrow(RangeError);
    await append(storage, write(...commands(1, 4, 4)));
  });

  test("that are written in one batch with a vote are recovered together with it or not at all", async () => {
    for (let seed = 0; seed < 60; seed++) {
      const disk = new MemoryFileSystem();
      const storage = await open(disk, { segmentBytes: 8192 });
      await append(storage, { ...vote(1, "n1"), entries: commands(1, 1, 3) });
      disk.onOperation = ({ type }) => {
        if (type === "write") disk.powerOff();
      };
      await refusal(append(storage, { ...vote(2, null), entries: commands(2, 2, 20) }));
      disk.onOperation = null;
      disk.crash(chooser(seed));
      const { hardState, entries } = await reopen(disk);
      const expected = hardState.term === 1 ? commands(1, 1, 3) : [...commands(1, 1, 1), ...commands(2, 2, 20)];
      expect(entries, `seed ${seed}`).toEqual(expected);
    }
  });
});

describe("log compaction", () => {
  test("takes effect with the next append, and reuses or removes the freed segments", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    let files = 0;
    for (let index = 1; index <= 600; index++) {
      await append(storage, write(...commands(1, index, index)));
      if (index % 50 !== 0) continue;
      await takeSnapshot(storage, { index, term: 1 });
      storage.forget({ index: index - 5, term: 1 });
      files = Math.max(files, (await disk.list(FOLDER)).length);
    }
    expect(files).toBeLessThan(14);
    expect(storage.bytesOnDisk).toBeLessThan(14 * 2048);
    await append(storage, vote(2, null));
    await storage.close();
    const sizes = (await segmentsOf(disk)).map((path) => disk.contents(path).length);
    const snapshotBytes = disk.contents(`${FOLDER}/snapshot.dat`).length;
    expect(storage.bytesOnDisk).toBe(sizes.reduce((a, b) => a + b, snapshotBytes));
    expect(await reopen(disk)).toMatchObject({ base: { index: 595, term: 1 }, entries: commands(1, 596, 600) });
  });

  test("frees an oversized segment that one large batch needed", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    let last = 0;
    const add = async (count: number): Promise<void> => {
      await append(storage, write(...commands(1, last + 1, last + count)));
      last += count;
    };
    await add(1);
    await add(400);
    const sizes = async () => (await segmentsOf(disk)).map((path) => disk.contents(path).length);
    expect(Math.max(...(await sizes()))).toBeGreaterThan(16 * 1024);
    for (let round = 0; round < 10; round++) {
      for (let i = 0; i < 60; i++) await add(4);
      await takeSnapshot(storage, { index: last, term: 1 });
      storage.forget({ index: last, term: 1 });
    }
    await add(1);
    await settle();
    expect(Math.max(...(await sizes()))).toBe(2048);
    await storage.close();
  });

  test("is postponed while the log's entry at the snapshot's last index has a different term than the snapshot", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    await append(storage, write(...commands(1, 1, 10)));
    await takeSnapshot(storage, { index: 5, term: 2 });
    storage.forget({ index: 5, term: 2 });
    await append(storage, vote(2, null));
    expect((await reopenCopy(disk)).entries).toEqual([]);
    await append(storage, write(...commands(2, 4, 8)));
    await append(storage, vote(3, null));
    expect(await reopenCopy(disk)).toMatchObject({ base: { index: 5, term: 2 }, entries: commands(2, 6, 8) });
  });

  test("drops the compacted entries from the recovered state, to free their memory", async () => {
    const disk = await diskWith(20);
    const storage = await open(disk);
    storage.forget({ index: 15, term: 1 });
    expect(storage.recovered.entries).toEqual(commands(1, 16, 20));
  });
});

/** Opens a copy of the folder, and returns what it recovers. */
async function reopenCopy(disk: MemoryFileSystem) {
  const copy = new MemoryFileSystem();
  await copy.makeFolder(FOLDER);
  for (const name of await disk.list(FOLDER))
    await (await copy.open(`${FOLDER}/${name}`, "create")).write(disk.contents(`${FOLDER}/${name}`), 0);
  return reopen(copy);
}

describe("a log reset to a snapshot", () => {
  test("drops the whole log, including entries after the snapshot's index", async () => {
    const disk = await diskWith(60);
    const storage = await open(disk);
    const last = { index: 30, term: 4 };
    await takeSnapshot(storage, last);
    await append(storage, { ...write(...commands(4, 31, 32)), restartFrom: last });
    await append(storage, write(...commands(4, 33, 33)));
    await storage.close();
    expect(await reopen(disk)).toMatchObject({ base: last, entries: commands(4, 31, 33) });
    expect((await chainOf(disk)).length).toBeLessThan(3);
  });

  test("survives a power cut that comes right after the snapshot is saved", async () => {
    const disk = await diskWith(30);
    const storage = await open(disk);
    await takeSnapshot(storage, { index: 30, term: 4 });
    disk.crash(loseAll);
    const again = await open(disk);
    expect(again.recovered).toMatchObject({ base: { index: 30, term: 4 }, entries: [] });
    await append(again, write(...commands(4, 31, 31)));
    await settle();
    disk.crash(loseAll);
    expect(await reopen(disk)).toMatchObject({ base: { index: 30, term: 4 }, entries: commands(4, 31, 31) });
  });
});

describe("damage", () => {
  test("in a finished segment gives LOG_DAMAGED with the file and the batch's offset", async () => {
    const disk = await diskWith(30);
    const chain = await chainOf(disk);
    expect(chain.length).toBeGreaterThan(3);
    for (const path of chain.slice(0, -1)) {
      const batches = [...findBatches(disk.contents(path), 0)];
      // Skip the last batch, which only marks the segment as finished. Recovery repairs it from the next segment.
      for (const { position, end } of batches.slice(0, -1)) {
        for (const at of [position, position + 20, end - 1]) {
          flip(disk, path, at);
          expect(await refusal(open(disk))).toEqual({
            code: "LOG_DAMAGED",
            values: { file: normalize(path), offset: position },
          });
          flip(disk, path, at);
        }
      }
    }
    expect((await reopen(disk)).entries.length).toBe(30);
  });

  test("is reported when the first, a middle or the last segment is missing", async () => {
    const chain = await chainOf(await diskWith(30));
    for (const path of chain) {
      const disk = await diskWith(30);
      await disk.remove(path);
      expect((await refusal(open(disk))).code, path).toBe("LOG_DAMAGED");
    }
  });

  test("to the last segment's header gives LOG_DAMAGED, not a fallback to the previous segment", async () => {
    const disk = await diskWith(30);
    const last = (await chainOf(disk)).at(-1) ?? "";
    for (const at of [0, 12, 17, 31, 33]) {
      flip(disk, last, at);
      expect((await refusal(open(disk))).code, `byte ${at}`).toBe("LOG_DAMAGED");
      flip(disk, last, at);
    }
  });

  test("to only the record that marks a segment as finished is repaired, and no entry is lost", async () => {
    const disk = await diskWith(30);
    const path = (await chainOf(disk)).at(-2) ?? "";
    const seal = [...findBatches(disk.contents(path), 0)].at(-1);
    flip(disk, path, seal?.position ?? 0);
    expect((await reopen(disk)).entries.length).toBe(30);
    expect([...findBatches(disk.contents(path), 0)].at(-1)?.position).toBe(seal?.position);
  });
});

describe("disk space", () => {
  const noSpace = (): Error => Object.assign(new Error("ENOSPC: no space left"), { code: "ENOSPC" });

  test("when there is no space for the next segment, the storage reports that it is full but still stores votes", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk, { segmentBytes: 2048, segmentBytesMax: 2048 });
    disk.failOperation = ({ type }) => (type === "create" ? noSpace() : null);
    let index = 0;
    while (!storage.full && index < 200) {
      index += 1;
      await append(storage, write(...commands(1, index, index)));
      await settle();
    }
    expect(storage.full).toBe(true);
    for (let term = 2; term < 8; term++) await append(storage, vote(term, "n1"));
    const hungry = await refusal(append(storage, write(...commands(7, index + 1, index + 60))));
    expect(hungry).toEqual({ code: "DISK_FULL", values: { reason: "ENOSPC: no space left" } });
    disk.failOperation = null;
    disk.crash(loseAll);
    expect(await reopen(disk)).toMatchObject({ hardState: { term: 7 }, entries: commands(1, 1, index) });
  });

  test("recheckSpace clears `full` once there is space again", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    disk.failOperation = ({ type }) => (type === "create" ? noSpace() : null);
    await fillUp(storage);
    storage.recheckSpace();
    await settle();
    expect(storage.full).toBe(true);
    disk.failOperation = null;
    storage.recheckSpace();
    await settle();
    expect(storage.full).toBe(false);
  });

  test("probeSpace finds a full disk although a spare segment exists, and it stays full until there is space", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    const { bytesOnDisk } = storage;
    const isFullAfter = async (check: "probeSpace" | "recheckSpace"): Promise<boolean> => {
      storage[check]();
      await settle();
      return storage.full;
    };
    expect(await isFullAfter("probeSpace")).toBe(false);
    disk.failOperation = ({ type }) => (type === "create" ? noSpace() : null);
    expect([await isFullAfter("probeSpace"), await isFullAfter("recheckSpace")]).toEqual([true, true]);
    disk.failOperation = null;
    expect([await isFullAfter("recheckSpace"), storage.bytesOnDisk]).toEqual([false, bytesOnDisk]);
  });

  test("the limit of open files counts as a full disk until files can be opened again", async () => {
    for (const code of ["EMFILE", "ENFILE"]) {
      const disk = new MemoryFileSystem();
      const storage = await open(disk);
      disk.failOperation = ({ type }) => (type === "create" ? Object.assign(new Error(code), { code }) : null);
      await fillUp(storage);
      expect(storage.full).toBe(true);
      disk.failOperation = null;
      storage.recheckSpace();
      await settle();
      expect(storage.full).toBe(false);
      await append(storage, vote(9, null));
      await storage.close();
    }
  });

  test("an I/O error during the check for free space makes the next write fail with STORAGE_FAILED", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    disk.failOperation = ({ type }) => (type === "create" ? noSpace() : null);
    await fillUp(storage);
    disk.failOperation = ({ type }) => (type === "sync" ? Object.assign(new Error("EIO"), { code: "EIO" }) : null);
    storage.recheckSpace();
    await settle();
    expect(storage.full).toBe(false);
    disk.failOperation = null;
    expect((await refusal(append(storage, vote(9, null)))).code).toBe("STORAGE_FAILED");
  });

  test("a full disk keeps space for votes, however many commands arrive", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk, { segmentBytes: 16_384, segmentBytesMax: 16_384 });
    disk.failOperation = ({ type }) => (type === "create" ? noSpace() : null);
    let index = 0;
    const fill = async (): Promise<void> => {
      for (; index < 1000; index++) await append(storage, write(...commands(1, index + 1, index + 1)));
    };
    expect((await refusal(fill())).code).toBe("DISK_FULL");
    for (let term = 2; term < 9; term++) await append(storage, vote(term, "n1"));
    await append(storage, write({ type: "noOp", index: index + 1, term: 8 }));
    disk.failOperation = null;
    storage.recheckSpace();
    await settle();
    expect(storage.full).toBe(false);
    await append(storage, write(...commands(8, index + 2, index + 9)));
    disk.crash(loseAll);
    const { hardState, entries } = await reopen(disk);
    expect([hardState.term, entries.length]).toEqual([8, index + 9]);
  });

  test("a new segment that did not fit is removed", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    disk.failOperation = ({ type, path }) => (type === "write" && path.endsWith(".new") ? noSpace() : null);
    await fillUp(storage);
    expect(storage.full).toBe(true);
    expect((await disk.list(FOLDER)).filter((name) => name.endsWith(".new"))).toEqual([]);
  });

  test("a write that finds no space gives DISK_FULL, and the same batch is stored later", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk, { segmentBytes: 4096 });
    await append(storage, write(...commands(1, 1, 3)));
    disk.failOperation = ({ type }) => (type === "write" ? noSpace() : null);
    expect((await refusal(append(storage, write(...commands(1, 4, 6))))).code).toBe("DISK_FULL");
    expect(storage.full).toBe(true);
    disk.failOperation = null;
    storage.recheckSpace();
    expect(storage.full).toBe(false);
    await append(storage, write(...commands(1, 4, 6)));
    disk.crash(loseAll);
    expect((await reopen(disk)).entries).toEqual(commands(1, 1, 6));
  });

  test("a vote that is saved after a write failed with DISK_FULL is recovered, even if the failed write reached a new segment", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk, { segmentBytes: 4096 });
    await append(storage, vote(1, "n1"));
    disk.landedOfFailed = ({ bytes }) => bytes;
    let refused = false;
    disk.failOperation = ({ type, path, bytes }) => {
      if (refused || type !== "write" || !path.endsWith("segment-1.log") || bytes < 64) return null;
      refused = true;
      return noSpace();
    };
    // The batch is too large for the rest of the first segment, but fits into the spare one.
    let index = 0;
    const fill = async (): Promise<void> => {
      for (; index < 90; index++) await append(storage, write(...commands(1, index + 1, index + 1)));
    };
    expect((await refusal(fill())).code).toBe("DISK_FULL");
    await append(storage, vote(2, "n2"));
    disk.kill();
    expect((await reopen(disk)).hardState).toEqual(vote(2, "n2").hardState);
  });

  test("while a failed write cannot be erased from a new segment, further writes are refused with DISK_FULL", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk, { segmentBytes: 4096, segmentBytesMax: 4096 });
    await append(storage, { ...vote(1, "n1"), entries: commands(1, 1, 50) });
    disk.landedOfFailed = ({ bytes }) => (bytes > 32 ? bytes : 0);
    const written: string[] = [];
    disk.failOperation = ({ type, path }) => {
      if (type === "write") written.push(path);
      return type === "write" || type === "create" ? noSpace() : null;
    };
    // The batch is too large for the rest of the first segment.
    expect((await refusal(append(storage, write(...commands(2, 25, 50))))).code).toBe("DISK_FULL");
    expect((await refusal(append(storage, vote(2, "n2")))).code).toBe("DISK_FULL");
    expect(new Set(written), "nothing goes behind what may be believed").toEqual(new Set([`${FOLDER}/segment-1.log`]));
    expect(storage.full).toBe(true);
    // After a kill at this point, the refused batch may be recovered, like any write that was in progress.
    expect((await reopenCopy(disk)).entries).toEqual([...commands(1, 1, 24), ...commands(2, 25, 50)]);
    disk.failOperation = null;
    await append(storage, vote(3, "n3"));
    expect(storage.full).toBe(false);
    disk.crash(loseAll);
    expect(await reopen(disk)).toMatchObject({ hardState: vote(3, "n3").hardState, entries: commands(1, 1, 50) });
  });

  test("the log still opens after a crash, even if a write that failed with DISK_FULL did reach the disk", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk, { segmentBytes: 4096 });
    await append(storage, write(...commands(1, 1, 3)));
    disk.landedOfFailed = ({ bytes }) => bytes;
    disk.failOperation = ({ type }) => (type === "write" ? noSpace() : null);
    expect((await refusal(append(storage, write(...commands(1, 4, 6))))).code).toBe("DISK_FULL");
    disk.failOperation = null;
    disk.onOperation = ({ type, path }) => {
      if (type === "sync" && !path.endsWith(".new")) disk.powerOff();
    };
    // The batch is too large for the rest of the first segment.
    const taken = { ...vote(2, "n2"), entries: [...commands(1, 4, 6), ...commands(2, 7, 90)] };
    expect((await refusal(append(storage, taken))).code).toBe("STORAGE_FAILED");
    disk.onOperation = null;
    disk.kill();
    for (let start = 0; start < 2; start++) {
      const { hardState, entries } = await reopen(disk);
      expect(hardState).toEqual(taken.hardState);
      expect(entries).toEqual([...commands(1, 1, 6), ...commands(2, 7, 90)]);
    }
  });

  test("the storage fails permanently if preparing the next segment in the background hits EIO, or ENOSPC in a sync", async () => {
    for (const [failing, code] of [
      ["write", "EIO"],
      ["sync", "EIO"],
      ["sync", "ENOSPC"],
    ] as const) {
      const disk = new MemoryFileSystem();
      const storage = await open(disk);
      let failed = false;
      disk.failOperation = ({ type, path }) => {
        if (failed || type !== failing || !path.endsWith(".new")) return null;
        failed = true;
        return Object.assign(new Error(code), { code });
      };
      const fill = async (): Promise<void> => {
        for (let index = 1; index < 200; index++) {
          const failedBefore = failed;
          await append(storage, write(...commands(1, index, index)));
          expect(failedBefore, "nothing is written after it").toBe(false);
          await settle();
        }
      };
      expect((await refusal(fill())).code, `${code} at a ${failing}`).toBe("STORAGE_FAILED");
      expect((await refusal(append(storage, vote(9, null)))).code).toBe("STORAGE_FAILED");
    }
  });

  test("each append of entries is one write and one sync, with no extra operation to check for space", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk, { segmentBytes: 65536 });
    await append(storage, { ...NOTHING, formation });
    const trace: string[] = [];
    disk.onOperation = ({ type }) => trace.push(type);
    for (let index = 1; index <= 20; index++) await append(storage, write(...commands(1, index, index)));
    expect(trace).toEqual(Array.from({ length: 20 }, () => ["write", "sync"]).flat());
  });
});
