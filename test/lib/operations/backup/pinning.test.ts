/**
 * Tests how a node pins a snapshot, which keeps the snapshot readable during a backup even if a newer one replaces it.
 */
import { crc32 } from "node:zlib";
import { describe, expect, test } from "vitest";
import { MemoryFileSystem } from "../../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import type { PinnedSnapshot } from "../../../../src/lib/raft/ports/snapshots.ts";
import type { Storage } from "../../../../src/lib/raft/ports/storage.ts";
import { newDisk } from "../../raft/driver/fake-storage.ts";
import { type Instance, NetworkRig } from "../../raft/driver/network-rig.ts";
import { append, commands, formation, open, write } from "../../storage/support.ts";

describe("the storage", () => {
  async function take(storage: Storage, index: number, data: string): Promise<void> {
    const sink = await storage.snapshots.begin({ index, term: 1 }, formation.configuration);
    await sink.write(Buffer.from(data));
    await sink.commit();
  }

  async function withSnapshot(disk = new MemoryFileSystem()): Promise<Storage> {
    const storage = await open(disk);
    await append(storage, write(...commands(1, 1, 5)));
    await take(storage, 2, "old");
    return storage;
  }

  const textOf = async (pinned: PinnedSnapshot): Promise<string> => Buffer.from(await pinned.read(0, 99)).toString();

  test("keeps a replaced snapshot readable until the last backup that has pinned it releases it", async () => {
    const storage = await withSnapshot();
    const first = storage.snapshots.pin();
    const second = storage.snapshots.pin();
    await take(storage, 4, "newer");
    await first.release();
    await first.release();
    expect(await textOf(second)).toBe("old");
    await second.release();
    await expect(textOf(second)).rejects.toThrow();
    await storage.snapshots.pin().release();
    expect(await textOf(storage.snapshots.pin())).toBe("newer");
  });

  test("releases all pinned snapshots when it closes, and still knows the latest snapshot's checksum after a restart", async () => {
    const disk = new MemoryFileSystem();
    const storage = await withSnapshot(disk);
    const pinned = storage.snapshots.pin();
    await take(storage, 4, "newer");
    await storage.close();
    await expect(textOf(pinned)).rejects.toThrow();
    expect([pinned.dataCrc, (await open(disk)).snapshots.pin().dataCrc]).toEqual([crc32("old"), crc32("newer")]);
  });
});

describe("a member that is asked for a backup", () => {
  /** Starts a cluster of three nodes. A test isolates a node by adding its id to `cut`. */
  async function started() {
    const cut = new Set<string>();
    const rig = new NetworkRig({ size: 3, delayMs: ({ from, to }) => (cut.has(from) || cut.has(to) ? Infinity : 1) });
    const nodes = await Promise.all(["n1", "n2", "n3"].map((id) => rig.start(id, newDisk(), true)));
    await rig.pass(300);
    const [leader, follower] = [true, false].map((leads) =>
      nodes.find(({ state }) => (state.role.name === "leader") === leads),
    );
    if (leader === undefined || follower === undefined) throw new Error("there is no leader");
    /** Commits one write, and resolves to its log index. */
    const commit = async (): Promise<number> => {
      let index = 0;
      const request = { type: "propose", clientId: 0, sequence: 0, command: Uint8Array.of(1) } as const;
      leader.driver.application.request(request, (response) => (index = response.type === "ok" ? response.index : 0));
      await rig.pass(10);
      expect(index).toBeGreaterThan(0);
      return index;
    };
    /** Asks a node to pin a current snapshot for a backup. Resolves to the snapshot's index, or to the error code. */
    const pin = ({ driver }: Instance): Promise<number | string> =>
      driver.application.snapshotSupplier.pinCurrent().then(
        ({ meta }) => meta.last.index,
        ({ code }) => code,
      );
    return { rig, cut, leader, follower, commit, pin };
  }

  test("catches up first if it has missed a write, so that its snapshot includes the write", async () => {
    const { rig, cut, follower, commit, pin } = await started();
    cut.add(follower.id);
    const index = await commit();
    cut.clear();
    const pinned = pin(follower);
    await rig.pass(200);
    expect(await pinned).toBe(index);
  });

  test("refuses with NOT_LEADER if it leads without a majority", async () => {
    const { rig, cut, leader, pin } = await started();
    cut.add(leader.id);
    const pinned = pin(leader);
    await rig.pass(600);
    expect(await pinned).toBe("NOT_LEADER");
  });

  test("supplies an up-to-date snapshot, even if it was in the middle of writing an older one", async () => {
    const { rig, leader, commit, pin } = await started();
    const { snapshots } = leader.storage;
    let resume = (): void => undefined;
    snapshots.writeGate = new Promise((resolve) => (resume = resolve));
    leader.driver.takeSnapshot();
    const index = await commit();
    const first = pin(leader);
    await rig.pass(10);
    resume();
    expect(await first).toBe(index);
    const second = pin(leader);
    await rig.pass(10);
    expect(await second).toBe(index);
    expect(snapshots.journal.filter((step) => step.startsWith("commit"))).toHaveLength(2);
  });

  test("fails with DISK_FULL if its disk is full, and keeps running", async () => {
    const { rig, follower, pin } = await started();
    follower.storage.snapshots.full = true;
    const pinned = pin(follower);
    await rig.pass(10);
    expect(await pinned).toBe("DISK_FULL");
    expect(follower.stopped).toEqual([]);
  });
});
