/**
 * Tests that a data folder accepts a corrected node id or cluster name, as long as its node has neither voted nor taken
 * part in forming a cluster.
 */
import { expect, test } from "vitest";
import { MemoryFileSystem } from "../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import { openFormationFile } from "../../../src/lib/storage/formation-file.ts";
import { append, chooser, FOLDER, formation, INCARNATION, NOTHING, open, refusal, reopen, vote } from "./support.ts";

async function unusedDisk(): Promise<MemoryFileSystem> {
  const disk = new MemoryFileSystem();
  await reopen(disk, { segmentBytes: 512 });
  return disk;
}

test.each([{ nodeId: "n2" }, { clusterName: "other" }])(
  "a data folder that was created but never used can be opened with a corrected identity: %j",
  async (corrected) => {
    const { identity } = await reopen(await unusedDisk(), { ...corrected, makeIncarnation: () => "fresh" });
    expect(identity).toMatchObject({ ...corrected, incarnation: "fresh" });
  },
);

test.each([
  ["belongs to a cluster", { ...NOTHING, formation }],
  ["has voted", vote(1, "n1")],
])("a data folder whose node %s refuses another node id", async (_, batch) => {
  const disk = await unusedDisk();
  const storage = await open(disk);
  await append(storage, batch);
  await storage.close();
  expect((await refusal(open(disk, { nodeId: "n2" }))).code).toBe("DATA_FOLDER_OF_ANOTHER");
});

test("a data folder whose node has taken part in forming a cluster refuses another node id", async () => {
  const fileSystem = await unusedDisk();
  await (await openFormationFile({ fileSystem, folder: FOLDER, incarnation: INCARNATION })).save({ type: "free" });
  expect((await refusal(open(fileSystem, { nodeId: "n2" }))).code).toBe("DATA_FOLDER_OF_ANOTHER");
});

test("a power cut at any step of changing an unused folder's node id leaves a folder that opens with the new id", async () => {
  const corrected = { nodeId: "n2", segmentBytes: 512 };
  for (let steps = 0, isDone = false; !isDone; steps++) {
    for (let seed = 1; seed <= 4; seed++) {
      const disk = await unusedDisk();
      let left = steps;
      disk.failOperation = () => (left-- > 0 ? null : new Error("power loss"));
      await reopen(disk, corrected).catch(() => undefined);
      isDone = left >= 0;
      disk.failOperation = null;
      disk.crash(chooser(seed));
      expect((await reopen(disk, corrected)).identity.nodeId).toBe("n2");
    }
  }
});
