/** Tests what running nodes do when their snapshot files are damaged. */
import { describe, expect, test } from "vitest";
import { openSnapshots } from "../../../../../src/lib/storage/snapshots.ts";
import { compactedCluster, type FileNode, fillDisk, flipBit, SNAPSHOT } from "./file-cluster.ts";

const LATE = 1_228_800;

/** Verifies a node's snapshot file in the same way as a starting node does, and returns the snapshot's last index. */
async function verifiedIndex({ files }: FileNode): Promise<number | undefined> {
  return (await openSnapshots(files, "/data", ["snapshot.dat"], [])).latest?.last.index;
}

describe("a leader that finds its snapshot damaged while sending it", () => {
  test.each([0, LATE])(
    "logs the file's name and the damaged offset (%d), and sends a new snapshot with a later index",
    async (at) => {
      const { rig, leader, index, errors, sent, start, catchUp } = await compactedCluster();
      flipBit(leader, at);
      await catchUp(await start("n3"));
      expect(errors).toEqual([expect.stringContaining(`snapshot.dat is damaged at byte ${at}:`)]);
      expect(sent.get(index) ?? 0).toBeLessThanOrEqual(at);
      expect(await verifiedIndex(leader)).toBe(index + 1);
      expect([leader.stopped, rig.led.length]).toEqual([[], 1]);
    },
  );

  test("sends nothing more until its full disk has space for a new snapshot, which the follower then receives", async () => {
    const { rig, leader, errors, sent, start, until, write, catchUp } = await compactedCluster();
    flipBit(leader, LATE);
    fillDisk(leader, 1000);
    const joiner = await start("n3");
    await until(() => errors.length > 0);
    sent.clear();
    let attempts = 0;
    leader.files.onOperation = ({ type }) => {
      if (type === "open") attempts += 1;
    };
    await write("served meanwhile");
    await rig.pass(2500);
    expect([sent.size, attempts <= 3, errors.length, leader.stopped]).toEqual([0, true, 1, []]);
    leader.files.failOperation = null;
    await catchUp(joiner);
  });

  test("does not send the undamaged part of the file again when the follower restarts", async () => {
    const { rig, leader, errors, sent, start, until } = await compactedCluster();
    flipBit(leader, LATE);
    fillDisk(leader, 1000);
    const joiner = await start("n3");
    await until(() => errors.length > 0);
    joiner.link.drop("disconnected");
    sent.clear();
    await start("n3");
    await rig.pass(500);
    expect(sent.size).toBe(0);
  });

  test("rewrites the snapshot at the same index, in a later term, if it cannot commit without the receiving follower", async () => {
    const { rig, leader, follower, index, sent, start, until, catchUp, write } = await compactedCluster();
    const { term } = leader.state;
    // The new snapshot differs from the damaged one in its bytes, so a mix of the two cannot be restored.
    leader.machine.snapshot = () => [Buffer.from(`   ${JSON.stringify(leader.machine.journal)}`)];
    flipBit(leader, LATE);
    const joiner = await start("n3");
    await until(() => sent.size > 0);
    rig.isolated.add(follower.id);
    await catchUp(joiner);
    expect(leader.state.term).toBeGreaterThan(term);
    expect([await verifiedIndex(leader), joiner.stopped]).toEqual([index, []]);
    await write("the cluster commits again");
  });
});

describe("a backup that finds the snapshot file damaged", () => {
  test.each([
    ["leader", 1],
    ["follower", 0],
  ] as const)("fails on an idle %s, and the node writes a new snapshot for the next backup", async (role, appended) => {
    const cluster = await compactedCluster();
    const node = cluster[role];
    const pinned = await cluster.backUp(node);
    flipBit(node, LATE);
    await expect(pinned.read(LATE, 10)).rejects.toMatchObject({ code: "SNAPSHOT_UNREADABLE" });
    await cluster.until(() => node.storage.snapshots.latest !== pinned.meta);
    expect(await verifiedIndex(node)).toBe(cluster.index + appended);
    expect(Buffer.from(await (await cluster.backUp(node)).read(LATE, 3)).toString()).toBe("111");
    expect([cluster.errors.length, node.stopped]).toEqual([1, []]);
  });

  test("makes the leader refuse the next backup with OVERLOADED as long as no new entry is committed", async () => {
    const { rig, leader, backUp } = await compactedCluster();
    const pinned = await backUp(leader);
    flipBit(leader, LATE);
    // Strip the entries from the leader's messages, so that it can confirm its leadership for the backup but commits
    // nothing.
    rig.onSend = ({ body }) => {
      if (body.type === "appendEntries") Object.assign(body, { entries: [] });
    };
    await expect(pinned.read(LATE, 10)).rejects.toThrow();
    await expect(backUp(leader)).rejects.toMatchObject({ code: "OVERLOADED" });
    expect(leader.storage.snapshots.latest).toBe(pinned.meta);
  });
});

describe("a follower whose received snapshot is damaged before it is installed", () => {
  const swallowing = async (chunks: AsyncIterable<Uint8Array>): Promise<void> => {
    await (async () => {
      for await (const _ of chunks);
    })().catch(() => undefined);
  };
  const wrapping = (chunks: AsyncIterable<Uint8Array>) =>
    swallowing(chunks).then(() => Promise.reject(new Error("the JSON is cut off")));

  test.each([
    ["passes the error on", {}],
    ["swallows the error", { restore: swallowing }],
    ["throws an error of its own", { restore: wrapping }],
  ])("stops with LOG_DAMAGED if its state machine %s", async (_, methods) => {
    const { start, until } = await compactedCluster();
    const joiner = await start("n3");
    Object.assign(joiner.machine, methods);
    joiner.files.failOperation = ({ type }) => {
      if (type === "rename") flipBit(joiner, LATE, `${SNAPSHOT}.new`);
      return null;
    };
    await until(() => joiner.stopped.length > 0);
    expect(joiner.stopped).toMatchObject([{ code: "LOG_DAMAGED", values: { offset: LATE } }]);
    expect(joiner.state.appliedIndex).toBe(0);
  });
});

test("a leader whose disk fails to read its latest snapshot stops with STORAGE_FAILED", async () => {
  const { leader, start, until } = await compactedCluster();
  leader.files.kill(); // From now on, reads of the open snapshot file fail.
  await start("n3");
  await until(() => leader.stopped.length > 0);
  expect(leader.stopped).toMatchObject([{ code: "STORAGE_FAILED" }]);
});
