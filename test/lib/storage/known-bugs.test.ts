/** Storage bugs that real systems have shipped, replayed against the write-ahead log alone. */
import { normalize } from "node:path";
import { describe, expect, test } from "vitest";
import { MemoryFileSystem } from "../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import type { HardState } from "../../../src/lib/raft/core/types.ts";
import type { Storage } from "../../../src/lib/raft/ports/storage.ts";
import { batchAt, findBatches } from "../../../src/lib/storage/segment.ts";
import {
  append,
  chooser,
  commands,
  FOLDER,
  keepPrefix,
  loseAll,
  open,
  refusal,
  reopen,
  settle,
  takeSnapshot,
  vote,
  write,
} from "./support.ts";

const SEGMENT_0 = `${FOLDER}/segment-0.log`;
const SEGMENT_1 = `${FOLDER}/segment-1.log`;

/** Starts an append, and cuts the power before its sync. */
async function cutBeforeSync(disk: MemoryFileSystem, storage: Storage, term: number, votedFor: string): Promise<void> {
  disk.onOperation = ({ type }) => {
    if (type === "write") disk.powerOff();
  };
  expect((await refusal(append(storage, vote(term, votedFor)))).code).toBe("STORAGE_FAILED");
  disk.onOperation = null;
}

describe("the durability of a vote", () => {
  test("a vote that was acknowledged is there after a loss of power, and after a graceful restart", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    await append(storage, vote(6, "A"));
    disk.crash(loseAll);
    const again = await open(disk);
    expect(again.recovered.hardState).toEqual(vote(6, "A").hardState);
    await again.close();
    expect((await reopen(disk)).hardState).toEqual(vote(6, "A").hardState);
  });

  test("term and vote are recovered together, however much of the write was lost", async () => {
    const before = vote(5, "C").hardState;
    const after = vote(6, "A").hardState;
    const seen = new Set<HardState | null>();
    for (let seed = 0; seed < 400; seed++) {
      const disk = new MemoryFileSystem();
      const storage = await open(disk, { segmentBytes: 4096 });
      await append(storage, vote(5, "C"));
      await cutBeforeSync(disk, storage, 6, "A");
      disk.crash(seed < 200 ? keepPrefix(seed) : chooser(seed));
      const { hardState } = await reopen(disk);
      expect([before, after], `seed ${seed}`).toContainEqual(hardState);
      seen.add(hardState?.term === 5 ? before : after);
    }
    expect(seen.size).toBe(2);
  });
});

describe("a power cut with unsynced writes", () => {
  test("every acknowledged entry survives a power cut at any point", async () => {
    for (let seed = 0; seed < 40; seed++) {
      const disk = new MemoryFileSystem();
      const storage = await open(disk);
      let acknowledged = 0;
      let left = 3 + 2 * seed;
      disk.onOperation = () => {
        left -= 1;
        if (left < 0) disk.powerOff();
      };
      const fill = async (): Promise<void> => {
        for (; acknowledged < 90; acknowledged++)
          await append(storage, write(...commands(1, acknowledged + 1, acknowledged + 1)));
      };
      expect((await refusal(fill())).code).toBe("STORAGE_FAILED");
      await settle();
      disk.onOperation = null;
      disk.crash(seed % 2 === 0 ? loseAll : chooser(seed));
      const { entries } = await reopen(disk);
      expect(entries.length, `seed ${seed}`).toBeGreaterThanOrEqual(acknowledged);
      expect(entries).toEqual(commands(1, 1, entries.length));
    }
  });
});

describe("a flipped bit on one node", () => {
  test("a node refuses to start, and deletes nothing, if a bit is flipped in a stored vote", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk, { segmentBytes: 4096 });
    await append(storage, vote(3, "A"));
    await append(storage, vote(4, "B"));
    await storage.close();
    const [, damaged] = [...findBatches(disk.contents(SEGMENT_0), 0)];
    const offset = damaged?.position ?? 0;
    disk.corrupt(SEGMENT_0, offset + 40, Buffer.from([disk.contents(SEGMENT_0).readUInt8(offset + 40) ^ 4]));
    const before = disk.contents(SEGMENT_0);
    const expected = { code: "LOG_DAMAGED", values: { file: normalize(SEGMENT_0), offset } };
    expect(await refusal(open(disk))).toEqual(expected);
    expect(await refusal(open(disk))).toEqual(expected);
    expect(disk.contents(SEGMENT_0).equals(before)).toBe(true);
  });

  test("a node with a flipped bit in its snapshot refuses to start, and keeps the file", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    await append(storage, write(...commands(1, 1, 5)));
    await takeSnapshot(storage, { index: 5, term: 1 });
    storage.forget({ index: 5, term: 1 });
    await append(storage, vote(2, "B"));
    await storage.close();
    const file = `${FOLDER}/${(await disk.list(FOLDER)).find((name) => name.startsWith("snapshot"))}`;
    disk.corrupt(file, 3, Buffer.from([disk.contents(file).readUInt8(3) ^ 16]));
    const before = disk.contents(file);
    for (let start = 0; start < 2; start += 1)
      expect(await refusal(open(disk))).toMatchObject({ code: "LOG_DAMAGED", values: { file: normalize(file) } });
    expect(disk.contents(file).equals(before)).toBe(true);
  });
});

describe("when a log segment file is reused", () => {
  /** Appends votes until the log has switched back to segment 0, whose stale contents still hold a vote for A. */
  async function reused(disk: MemoryFileSystem): Promise<{ storage: Storage; term: number }> {
    const storage = await open(disk, { segmentBytes: 1024 });
    const rolls: string[] = [];
    disk.onOperation = ({ type, path, bytes }) => {
      if (type === "write" && bytes === 32) rolls.push(path);
    };
    let term = 0;
    while (rolls.length < 2 && term < 200) {
      term += 1;
      await append(storage, vote(term, rolls.length === 0 ? "A" : "B"));
    }
    disk.onOperation = null;
    expect(rolls).toEqual([SEGMENT_0, SEGMENT_1]);
    return { storage, term };
  }

  test("the batches left from its earlier use are not recovered after a power cut", async () => {
    for (let seed = 0; seed < 60; seed++) {
      const disk = new MemoryFileSystem();
      const { storage, term } = await reused(disk);
      await append(storage, vote(term + 1, "B"));
      const generations = [...findBatches(disk.contents(SEGMENT_0), 0)].map(({ generation }) => generation);
      expect(generations.slice(0, 2), "the new generation").toEqual([3, 3]);
      expect(generations.slice(2).length, "the previous generation stands behind it").toBeGreaterThan(3);
      expect(new Set(generations.slice(2))).toEqual(new Set([1]));
      await cutBeforeSync(disk, storage, term + 2, "B");
      disk.crash(seed === 0 ? loseAll : chooser(seed));
      const { hardState } = await reopen(disk);
      expect([term + 1, term + 2], `seed ${seed}`).toContain(hardState.term);
      expect(hardState.votedFor?.id, `seed ${seed}`).toBe("B");
    }
  });

  test("a batch left from its earlier use is not recovered, even if the end-of-log marker before it was lost", async () => {
    let met = 0;
    for (let length = 1; length <= 60; length++) {
      const disk = new MemoryFileSystem();
      const { storage, term } = await reused(disk);
      const former = disk.contents(SEGMENT_0);
      const votedFor = "B".repeat(length);
      await append(storage, vote(term + 1, votedFor));
      const own = [...findBatches(disk.contents(SEGMENT_0), 0)].filter(({ generation }) => generation === 3);
      const end = own.at(-1)?.end ?? 0;
      if (batchAt(former, end)?.generation !== 1) continue;
      met += 1;
      disk.corrupt(SEGMENT_0, end, former.subarray(end));
      disk.crash(loseAll);
      expect((await reopen(disk)).hardState).toEqual(vote(term + 1, votedFor).hardState);
    }
    expect(met).toBeGreaterThan(0);
  });

  test("the bytes left from its earlier use are not mistaken for a torn write after a clean stop", async () => {
    const disk = new MemoryFileSystem();
    const { storage, term } = await reused(disk);
    await storage.close();
    expect(await reopen(disk)).toMatchObject({ tornBytes: 0, hardState: vote(term, "B").hardState });
  });

  test("its old contents are not recovered if a crash comes just after its new header is written", async () => {
    for (let kept = 0; kept <= 40; kept++) {
      const disk = new MemoryFileSystem();
      const storage = await open(disk, { segmentBytes: 1024 });
      const retired: string[] = [];
      let term = 0;
      disk.onOperation = ({ type, path, bytes }) => {
        if (type === "write" && bytes === 32) retired.push(path);
        if (type === "write" && retired.length === 1 && path === SEGMENT_0 && bytes > 32) disk.powerOff();
      };
      const fill = async (): Promise<void> => {
        while (term < 100) await append(storage, vote(++term, "B"));
      };
      expect((await refusal(fill())).code).toBe("STORAGE_FAILED");
      expect(retired, "the power went in the second roll").toEqual([SEGMENT_0]);
      disk.onOperation = null;
      disk.crash(keepPrefix(kept));
      expect((await reopen(disk)).hardState.term, `${kept} bytes kept`).toBe(term - 1);
    }
  });

  test("the partial writes of two interrupted attempts to reuse it are not combined at recovery", async () => {
    const disk = new MemoryFileSystem();
    const { storage, term: reusedAt } = await reused(disk);
    let term = reusedAt;
    const appendUntilRoll = async (store: Storage, votedFor: string): Promise<void> => {
      disk.onOperation = ({ path }) => {
        if (path === SEGMENT_1) disk.powerOff();
      };
      const fill = async (): Promise<void> => {
        while (term < 100) await append(store, vote(++term, votedFor));
      };
      expect((await refusal(fill())).code).toBe("STORAGE_FAILED");
      disk.onOperation = null;
    };
    await appendUntilRoll(storage, "B");
    const abandoned = disk.contents(SEGMENT_1);
    disk.crash(loseAll);
    // Combine two interrupted switches to segment 1: the first stored only its checkpoint, the second only its header.
    disk.corrupt(SEGMENT_1, 32, abandoned.subarray(32));
    term -= 1;
    const again = await open(disk);
    expect(again.recovered.hardState).toEqual(vote(term, "B").hardState);
    await appendUntilRoll(again, "C");
    disk.crash(keepPrefix(32));
    expect((await reopen(disk)).hardState).toEqual(vote(term - 1, "B").hardState);
  });
});

describe("a reused segment with entries", () => {
  test("old entries in a reused segment are not read after the last new batch", async () => {
    for (let seed = 0; seed < 30; seed++) {
      const disk = new MemoryFileSystem();
      const storage = await open(disk, { segmentBytes: 1024, segmentBytesMax: 1024 });
      let index = 0;
      // Reuse the same few segments many times, so that old batches lie after every new one.
      while (index < 120 + seed) {
        index += 1;
        await append(storage, write(...commands(1 + (index >> 4), index, index)));
        if (index % 8 !== 0) continue;
        const base = { index: index - 2, term: 1 + ((index - 2) >> 4) };
        await takeSnapshot(storage, base);
        storage.forget(base);
      }
      disk.onOperation = ({ type }) => {
        if (type === "write") disk.powerOff();
      };
      await refusal(append(storage, write(...commands(99, index + 1, index + 1))));
      await settle();
      disk.onOperation = null;
      disk.crash(seed === 0 ? loseAll : chooser(seed));
      const { base, entries } = await reopen(disk);
      expect(entries[0]?.index, `seed ${seed}`).toBe(base.index + 1);
      const terms = entries.map(({ index: at, term }) => (at > index ? term === 99 : term === 1 + (at >> 4)));
      expect(terms, `seed ${seed}`).not.toContain(false);
      expect(entries.at(-1)?.index, `seed ${seed}`).toBeGreaterThanOrEqual(index);
    }
  });
});

describe("duplicate node ids", () => {
  test("a copy of a data folder opens with the same identity as the original", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    await append(storage, vote(2, "n2"));
    await storage.close();
    const copy = new MemoryFileSystem();
    await copy.makeFolder(FOLDER);
    for (const name of await disk.list(FOLDER)) {
      const file = await copy.open(`${FOLDER}/${name}`, "create");
      await file.write(disk.contents(`${FOLDER}/${name}`), 0);
    }
    const { identity } = await reopen(copy, { makeIncarnation: () => "f".repeat(32) });
    expect(identity).toEqual(storage.recovered.identity);
  });
});
