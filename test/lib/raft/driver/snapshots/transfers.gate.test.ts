/**
 * A leader sends its snapshot to a follower only once, even if backups are taken meanwhile or the follower's disk is
 * too small.
 */
import { describe, expect, test } from "vitest";
import { compactedCluster, fillDisk, flipBit, STATE_BYTES } from "./file-cluster.ts";

/** Advances time in one step, and then lets the messages that it has caused arrive. */
async function passWithHeartbeats(rig, ms: number): Promise<void> {
  rig.clock.pass(ms - 4);
  await rig.pass(4);
}

describe("a follower whose disk is too small for the leader's snapshot", () => {
  test.each([
    ["its first megabyte", 1000],
    ["its last bytes", STATE_BYTES],
  ])(
    "reports a full disk when the snapshot does not fit (no space for %s), and catches up once there is space",
    async (_, freeBytes) => {
      const { rig, sent, start, until, catchUp } = await compactedCluster();
      const joiner = await start("n3");
      fillDisk(joiner, freeBytes);
      await until(() => joiner.driver.report().diskFull);
      await rig.pass(10);
      sent.clear();
      for (let polls = 0; polls < 25; polls += 1) {
        await rig.pass(100);
        expect(joiner.driver.report().diskFull).toBe(true);
        expect([...sent.values()][0]).toBeLessThan(STATE_BYTES / 5);
      }
      expect(joiner.files.names("/data")).toEqual([]);
      joiner.files.failOperation = null;
      await catchUp(joiner);
      expect(joiner.driver.report().diskFull).toBe(false);
    },
  );
});

test("a follower that had no space for the leader's snapshot stops reporting a full disk when it loses contact with the leader", async () => {
  const { rig, start, until } = await compactedCluster();
  const joiner = await start("n3");
  fillDisk(joiner, 1000);
  await until(() => joiner.driver.report().diskFull);
  rig.isolated.add("n3");
  await until(() => joiner.driver.report().leader === null);
  expect(joiner.driver.report().diskFull).toBe(false);
});

test("a node that has no space for its own snapshot keeps storing entries, and does not report a full disk", async () => {
  const { follower, write, catchUp, backUp } = await compactedCluster();
  fillDisk(follower, 1000);
  await write("first");
  await expect(backUp(follower)).rejects.toMatchObject({ code: "DISK_FULL" });
  await write("second");
  await catchUp(follower);
  expect(follower.driver.report().diskFull).toBe(false);
});

describe("when a backup creates a newer snapshot while a follower is receiving an older one", () => {
  /**
   * Returns a cluster in which a snapshot transfer to n3 has begun and is stalled. The leader has since written two
   * newer snapshots for backups.
   */
  async function interrupted() {
    const cluster = await compactedCluster();
    const { rig, leader, sent, start, until, write, backUp } = cluster;
    const original = await backUp(leader);
    await original.release();
    const joiner = await start("n3");
    await until(() => sent.size > 0);
    await rig.pass(4);
    rig.isolated.add("n3");
    let written = 0;
    for (const text of ["first", "second"]) {
      written = await write(text);
      const pinned = await backUp(leader);
      expect(pinned.meta.last.index).toBe(written);
      expect(Buffer.from(await pinned.read(pinned.meta.bytes - 20, 20)).toString()).toContain(text);
      await pinned.release();
    }
    return { ...cluster, joiner, written, original };
  }

  test("the follower finishes the older snapshot instead of starting over", async () => {
    const { rig, leader, joiner, index, written, original, sent, until, catchUp } = await interrupted();
    rig.isolated.clear();
    await catchUp(joiner);
    expect([...sent.keys()]).toEqual([index]);
    expect(sent.get(index)).toBeLessThan(1.2 * STATE_BYTES);
    await until(() => leader.state.log.base.index === written);
    await expect(original.read(0, 1)).rejects.toMatchObject({ code: "STORAGE_FAILED" });
  });

  test.each(["is gone", "answers but has no space"])(
    "the leader keeps the older snapshot for 30 s if the follower %s",
    async (how) => {
      const { rig, leader, joiner, index, written } = await interrupted();
      fillDisk(joiner, 0);
      if (how !== "is gone") rig.isolated.clear();
      await rig.pass(300);
      rig.clock.pass(29_000);
      await rig.pass(1);
      expect(leader.state.log.base.index).toBe(index);
      rig.clock.pass(1100);
      await rig.pass(1);
      expect(leader.state.log.base.index).toBe(written);
    },
  );

  test("the leader delays log compaction for 30 s if the follower installs its snapshot but then stalls", async () => {
    const { rig, leader, joiner, index, written, until } = await interrupted();
    rig.isolated.clear();
    await until(() => leader.state.role.progress.get("n3").matchIndex === index);
    joiner.storage.append = () => undefined;
    for (let ms = 0; ms < 29_000; ms += 100) await passWithHeartbeats(rig, 100);
    expect(leader.state.log.base.index).toBe(index);
    for (let ms = 0; ms < 2_000; ms += 100) await passWithHeartbeats(rig, 100);
    expect([leader.state.role.name, leader.state.log.base.index]).toEqual(["leader", written]);
  });

  test("the leader gives up the older snapshot if the next backup needs its disk space", async () => {
    const { leader, original, write, backUp } = await interrupted();
    const isKept = () =>
      original.read(0, 1).then(
        () => true,
        () => false,
      );
    const begin = leader.storage.snapshots.begin.bind(leader.storage.snapshots);
    leader.storage.snapshots.begin = async (...at) => {
      fillDisk(leader, (await isKept()) ? 0 : Number.POSITIVE_INFINITY);
      return begin(...at);
    };
    const written = await write("third");
    expect((await backUp(leader)).meta.last.index).toBe(written);
  });

  test("an explicit takeSnapshot() compacts the log at once, without waiting for the follower", async () => {
    const { rig, leader, joiner, written, catchUp } = await interrupted();
    leader.driver.takeSnapshot();
    await rig.pass(1);
    expect(leader.state.log.base.index).toBe(written);
    rig.isolated.clear();
    await catchUp(joiner);
  });

  test("the follower starts over with the newer snapshot if the leader can no longer read the older file", async () => {
    const { rig, leader, start, sent, index, until, write, backUp, catchUp } = await compactedCluster();
    const open = leader.files.open.bind(leader.files);
    let opened = 0;
    leader.files.open = async (path, mode) => {
      const file = await open(path, mode);
      const number = ++opened;
      return { ...file, read: (...at) => (number < opened ? Promise.reject(new Error("EBADF")) : file.read(...at)) };
    };
    await write("first");
    await backUp(leader);
    const joiner = await start("n3");
    await until(() => sent.size > 0);
    rig.isolated.add("n3");
    await write("second");
    await backUp(leader);
    rig.isolated.clear();
    await catchUp(joiner);
    expect([[...sent.keys()], leader.stopped]).toEqual([[index + 1, index + 2], []]);
  });

  test("the leader switches to the backup's snapshot if the older snapshot turns out to be damaged", async () => {
    const { rig, leader, start, sent, index, errors, until, write, backUp, catchUp } = await compactedCluster();
    flipBit(leader, STATE_BYTES - 10);
    const joiner = await start("n3");
    await until(() => sent.size > 0);
    rig.isolated.add("n3");
    const written = await write("first");
    await backUp(leader);
    rig.isolated.clear();
    await catchUp(joiner);
    expect([[...sent.keys()], errors.length]).toEqual([[index, written], 1]);
  });
});
