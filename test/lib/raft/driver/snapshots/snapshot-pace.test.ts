import { describe, expect, test } from "vitest";
import { SnapshotPace } from "../../../../../src/lib/raft/driver/snapshots/snapshot-pace.ts";

const MIB = 1024 * 1024;
const at = (index: number, mib = 0) => ({ index, bytes: mib * MIB });

describe("the next snapshot is due", () => {
  test("after the configured number of entries, or after 64 MiB of entries", () => {
    const pace = new SnapshotPace(1_000, at(50));
    expect([at(1_049, 63), at(1_050), at(51, 64)].map((now) => pace.isDue(now))).toEqual([false, true, true]);
    pace.taken(at(51, 64), 5);
    expect([at(1_050, 127), at(52, 128)].map((now) => pace.isDue(now))).toEqual([false, true]);
  });

  test("only after the log has grown by a quarter of the previous snapshot's size, when that snapshot is large", () => {
    const pace = new SnapshotPace(1_000, at(50, 1200));
    expect([at(51, 299), at(51, 300)].map((now) => pace.isDue(now))).toEqual([false, true]);
    pace.taken(at(51, 300), 400 * MIB);
    expect([at(52, 399), at(52, 400)].map((now) => pace.isDue(now))).toEqual([false, true]);
  });

  test("later when the configured number of entries is raised, and never when that number is infinite", () => {
    expect(new SnapshotPace(1_000_000, at(0)).isDue(at(99_999, 600))).toBe(false);
    expect(new SnapshotPace(Number.POSITIVE_INFINITY, at(0)).isDue(at(10 ** 9, 10 ** 9))).toBe(false);
  });

  test("after proportionally more entries when the previous snapshot is larger than 256 MiB", () => {
    const pace = new SnapshotPace(100_000, at(0, 768));
    expect([at(299_999, 100), at(300_000, 100)].map((now) => pace.isDue(now))).toEqual([false, true]);
  });

  test("early, after a tenth of the configured entries, once the log is twice as large as the previous snapshot", () => {
    const pace = new SnapshotPace(200_000, at(0, 2));
    expect([at(19_999, 4), at(20_000, 3), at(20_000, 4)].map((now) => pace.isDue(now))).toEqual([false, false, true]);
    expect(new SnapshotPace(20_000, at(0, 2)).isDue(at(9_999, 4))).toBe(false);
  });

  test("only after the log has grown four times as much as usual, while a follower is receiving the previous snapshot", () => {
    const pace = new SnapshotPace(1_000, at(0));
    pace.sent(at(9_500, 250));
    expect([at(10_000, 255), at(10_000, 256)].map((now) => pace.isDue(now))).toEqual([false, true]);
    expect(pace.isDue(at(10_500, 250))).toBe(true);
  });

  test("only once the log is four times the size of a large previous snapshot that a follower is still receiving", () => {
    const pace = new SnapshotPace(1_000, at(0, 1000));
    pace.sent(at(10, 3500));
    expect([at(20, 3999), at(20, 4000)].map((now) => pace.isDue(now))).toEqual([false, true]);
  });

  test("sooner than usual after a failed attempt, but not at once", () => {
    const pace = new SnapshotPace(1_000, at(0));
    pace.missed(at(1_000, 8));
    expect([at(1_124, 15), at(1_125, 8), at(1_001, 16)].map((now) => pace.isDue(now))).toEqual([false, true, true]);
    pace.taken(at(1_125, 16), 5);
    expect([pace.isDue(at(1_300, 30)), pace.hasMissed]).toEqual([false, false]);
  });
});
