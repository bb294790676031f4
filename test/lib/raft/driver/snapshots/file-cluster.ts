/** Three nodes on a virtual clock, whose snapshots are real snapshot files on in-memory disks. */
import { expect } from "vitest";
import { diskError } from "../../../../../src/lab/simulator/environment/disk.ts";
import { MemoryFileSystem } from "../../../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import { renamingOpenFiles } from "../../../../../src/lib/storage/rename-open-files.ts";
import { SnapshotFiles } from "../../../../../src/lib/storage/snapshots.ts";
import { newDisk } from "../fake-storage.ts";
import { type Instance, NetworkRig } from "../network-rig.ts";
import { utf8 } from "../rig.ts";

export const SNAPSHOT = "/data/snapshot.dat";
/** The size of the state that the third node must receive as a snapshot, large enough to take many round trips. */
export const STATE_BYTES = 1_500_000;

export interface FileNode extends Instance {
  readonly files: MemoryFileSystem;
}

export function flipBit({ files }: FileNode, at: number, path = SNAPSHOT): void {
  files.corrupt(path, at, Uint8Array.of((files.contents(path)[at] ?? 0) ^ 1));
}

export function fillDisk({ files }: FileNode, freeBytes: number): void {
  files.failOperation = ({ type, path, bytes }) =>
    type === "write" && files.contents(path).length + bytes > freeBytes ? diskError("ENOSPC") : null;
}

/**
 * Returns a cluster whose idle leader has compacted its whole log. The third node has not started, and will need the
 * snapshot.
 */
export async function compactedCluster() {
  const errors: string[] = [];
  const log = { error: (_: object, message: string) => void errors.push(message) };
  const rig = new NetworkRig({ size: 3, delayMs: 1, log });
  /** The bytes of snapshots that were sent to the third node, by the snapshot's index. */
  const sent = new Map<number, number>();

  async function start(id: string): Promise<FileNode> {
    const files = new MemoryFileSystem();
    await files.makeFolder("/data");
    const snapshots = new SnapshotFiles(renamingOpenFiles(files), "/data", null);
    const node = await rig.start(id, Object.assign(newDisk(), { snapshots }), true);
    Object.assign(node.state, { trailingEntries: 0 });
    return { ...node, files };
  }

  async function until(condition: () => boolean): Promise<void> {
    for (let ms = 0; ms < 5000 && !condition(); ms += 1) await rig.pass(1);
    expect(condition(), String(condition)).toBe(true);
  }

  const nodes = [await start("n1"), await start("n2")];
  await until(() => nodes.some(({ state }) => state.role.name === "leader"));
  const [leader, follower] = nodes[0]?.state.role.name === "leader" ? nodes : nodes.toReversed();
  if (leader === undefined || follower === undefined) throw new Error("there is no leader");

  const write = async (text: string): Promise<number> => {
    let index = 0;
    const request = { type: "propose", clientId: 0, sequence: 0, command: utf8(text) } as const;
    leader.driver.application.request(request, (response) => (index = response.type === "ok" ? response.index : 0));
    await until(() => index > 0);
    return index;
  };

  let index = 0;
  for (let bytes = 0; bytes < STATE_BYTES; bytes += 100_000) index = await write("1".repeat(100_000));
  await until(() => follower.state.appliedIndex === index);
  for (const { driver } of nodes) driver.takeSnapshot();
  await until(() => nodes.every(({ state }) => state.log.base.index === index));
  rig.onSend = ({ body }) => {
    if (body.type === "installSnapshot") sent.set(body.last.index, (sent.get(body.last.index) ?? 0) + body.data.length);
  };

  /** Waits until `node` has applied all that the leader has, and compares their states. */
  const catchUp = async (node: FileNode): Promise<void> => {
    await until(() => node.state.appliedIndex >= Math.max(index, leader.state.appliedIndex));
    // Compare with === so that a failure does not print megabytes of state.
    expect(node.machine.journal.join() === leader.machine.journal.join(), "the states are equal").toBe(true);
  };

  /** Starts a backup on a node, and resolves to the snapshot that the node keeps open for that backup. */
  async function backUp({ driver }: FileNode) {
    let isDone = false;
    const pinned = driver.application.snapshotSupplier.pinCurrent();
    void Promise.allSettled([pinned]).then(() => (isDone = true));
    await until(() => isDone);
    return pinned;
  }

  return { rig, leader, follower, index, errors, sent, start, until, write, catchUp, backUp };
}
