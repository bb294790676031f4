/** Tests the formation file, which durably records the proposal for a new cluster that a node has accepted. */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { type Choose, MemoryFileSystem } from "../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import { FORMATION_FILE, openFormationFile } from "../../../src/lib/storage/formation-file.ts";
import type { FormationRecord } from "../../../src/lib/wire/formation-types.ts";
import { FOLDER, INCARNATION, member, open } from "./support.ts";

const proposal = (clusterId: string) => ({
  clusterId,
  proposer: member("n1"),
  members: [member("n1"), member("n2"), member("n3")],
  leaseMs: 300,
});

const FREE: FormationRecord = { type: "free" };
const BOUND: FormationRecord = { type: "bound", proposal: proposal("c1") };
const PROPOSING: FormationRecord = { type: "proposing", proposal: proposal("c2") };

const opened = (fileSystem: MemoryFileSystem, incarnation = INCARNATION) =>
  openFormationFile({ fileSystem, folder: FOLDER, incarnation });

/** Returns an in-memory disk with a data folder that holds an empty log. */
async function folder(): Promise<MemoryFileSystem> {
  const fileSystem = new MemoryFileSystem();
  await (await open(fileSystem)).close();
  return fileSystem;
}

async function change(fileSystem: MemoryFileSystem, mangle: (text: string) => string): Promise<void> {
  const path = `${FOLDER}/${FORMATION_FILE}`;
  const text = mangle(fileSystem.contents(path).toString("utf8"));
  await fileSystem.remove(path);
  const file = await fileSystem.open(path, "create");
  await file.write(Buffer.from(text), 0);
}

describe("the stored record of a node's part in forming a cluster", () => {
  test('starts as "free" in a new folder, and keeps its last saved value independently of the log', async () => {
    const fileSystem = await folder();
    const file = await opened(fileSystem);
    expect(file.record).toEqual(FREE);
    for (const record of [BOUND, PROPOSING, FREE, BOUND]) {
      await file.save(record);
      expect((await opened(fileSystem)).record).toEqual(record);
    }
    const storage = await open(fileSystem);
    expect(storage.recovered.formation).toBeNull();
    await storage.close();
    expect((await opened(fileSystem)).record).toEqual(BOUND);
  });

  test("is the old or the new record, never a mixture, after a power cut at any point of a save", async () => {
    await fc.assert(
      fc.asyncProperty(fc.nat({ max: 12 }), fc.infiniteStream(fc.nat()), async (at, choices) => {
        const fileSystem = await folder();
        const file = await opened(fileSystem);
        await file.save(BOUND);
        const choose: Choose = (bound) => (choices.next().value ?? 0) % bound;
        let operations = 0;
        fileSystem.onOperation = () => {
          operations += 1;
          if (operations === at) fileSystem.crash(choose);
        };
        const saved = await file.save(PROPOSING).then(
          () => true,
          () => false,
        );
        fileSystem.onOperation = null;
        fileSystem.crash(choose);
        const { record } = await opened(fileSystem);
        if (saved && (at === 0 || operations < at)) expect(record).toEqual(PROPOSING);
        else expect([BOUND, PROPOSING]).toContainEqual(record);
      }),
      { numRuns: 200 },
    );
  });

  test("is made durable when it is read, even if its writer was killed before the sync", async () => {
    const fileSystem = await folder();
    const file = await opened(fileSystem);
    await file.save(BOUND);
    fileSystem.failOperation = ({ type }) => (type === "syncFolder" ? new Error("killed") : null);
    await expect(file.save(PROPOSING)).rejects.toMatchObject({ code: "STORAGE_FAILED" });
    fileSystem.failOperation = null;
    const { record } = await opened(fileSystem);
    fileSystem.crash(() => 0);
    expect((await opened(fileSystem)).record).toEqual(record);
  });

  test("cannot be saved again after a save has failed", async () => {
    const fileSystem = await folder();
    const file = await opened(fileSystem);
    fileSystem.failOperation = ({ type }) => (type === "sync" ? new Error("EIO") : null);
    await expect(file.save(BOUND)).rejects.toMatchObject({ code: "STORAGE_FAILED" });
    fileSystem.failOperation = null;
    await expect(file.save(BOUND)).rejects.toMatchObject({ code: "STORAGE_FAILED" });
  });

  test.each<[string, (text: string) => string]>([
    ["a letter changed", (text) => text.replace('"bound"', '"bounc"')],
    ["another checksum", (text) => text.replace(/"checksum":\d+/, '"checksum":1')],
    ["cut short", (text) => text.slice(0, 40)],
    ["nothing", () => ""],
  ])("is refused with LOG_DAMAGED if it is damaged: %s", async (_, mangle) => {
    const fileSystem = await folder();
    await (await opened(fileSystem)).save(BOUND);
    await change(fileSystem, mangle);
    await expect(opened(fileSystem)).rejects.toMatchObject({ code: "LOG_DAMAGED" });
  });

  test("keeps the feature level of a proposal, in a version of the file that an older release refuses", async () => {
    const fileSystem = await folder();
    const record = { ...BOUND, proposal: { ...BOUND.proposal, featureLevel: 4 } };
    await (await opened(fileSystem)).save(record);
    expect((await opened(fileSystem)).record).toEqual(record);
    await change(fileSystem, (text) => {
      expect(text).toContain('"version":2');
      return text;
    });
  });

  test("is refused if it has a later format version, or comes from another data folder", async () => {
    const fileSystem = await folder();
    await (await opened(fileSystem)).save(BOUND);
    await expect(opened(fileSystem, "f".repeat(32))).rejects.toMatchObject({ code: "LOG_DAMAGED" });
    await change(fileSystem, (text) => text.replace('"version":1', '"version":3'));
    await expect(opened(fileSystem)).rejects.toMatchObject({ code: "DATA_FOLDER_UNREADABLE" });
  });
});
