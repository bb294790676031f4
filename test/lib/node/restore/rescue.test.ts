/** Tests what `rescue` reports, writes and keeps, using an in-memory disk and data folders of an earlier release. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { MemoryFileSystem } from "../../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import { type RescueOptions, rescueFolder } from "../../../../src/lib/node/restore/rescue.ts";
import { loadMachine, machineUrl } from "../../../../src/lib/node/state-machine-module.ts";
import { configurationOfVoters } from "../../../../src/lib/raft/core/types.ts";
import { encodeEnvelope, encodeLoggedCommand } from "../../../../src/lib/service/apply/envelope.ts";
import { encodeCommand } from "../../../../src/lib/store/keys/format.ts";
import { supersedes } from "../../../../src/lib/wire/lineage.ts";
import { testFolder } from "../../../support/live-cluster.ts";
import { diskWith, environmentOn, FOLDER, imageOf, NOW_MS, OLD_ID, RELEASED, startOn } from "./old-cluster.ts";

const COUNTER = "examples/counter-machine.js";
const rescueOn = (disk: MemoryFileSystem, options: RescueOptions = { confirm: true }) =>
  rescueFolder(FOLDER, options, environmentOn(disk));

/**
 * Returns the data folder of a node in `term` that runs a counter. Its log adds 1, 20 and 300, and its snapshot covers
 * the first two commands.
 */
async function counterFolder(term = 2): Promise<MemoryFileSystem> {
  const disk = await diskWith([["own-machine", Buffer.of()]]);
  const { storage, replica } = await startOn(disk, (await loadMachine(machineUrl(COUNTER)))());
  const configuration = configurationOfVoters([{ id: "a", incarnation: "new" }], 300);
  const entries = ["1", "20", "300"].map((text, at) => {
    const command = encodeEnvelope({ type: "propose", clientId: 0, sequence: 0, command: Buffer.from(text) });
    return { type: "command", index: at + 1, term: 1, command } as const;
  });
  const state = { formation: { clusterId: OLD_ID, configuration }, hardState: { term, votedFor: null } };
  await new Promise((done) => storage.append({ ...state, entries, restartFrom: null }, done));
  for (const { command, index } of entries.slice(0, 2)) replica.sessions.apply(command, index);
  const sink = await storage.snapshots.begin({ index: 2, term: 1 }, configuration);
  await sink.write(await replica.data());
  await sink.commit();
  await storage.close();
  return disk;
}

test.each<[string, RescueOptions]>([
  ["by default", {}],
  ["if the confirmation says no", { confirm: async () => false }],
])("a rescue only describes the data folder, and changes nothing, %s", async (_, options) => {
  const disk = await diskWith();
  const operations = new Set<string>();
  disk.onOperation = ({ type, path }) => void operations.add(type === "makeFolder" ? path : type);
  expect(await rescueOn(disk, options)).toMatchObject({
    rescued: null,
    plan: { cluster: "fixture", node: "a", voters: ["a", "b", "c"], lastIndex: 130, lastTerm: 1, lockWaitMs: 600_000 },
  });
  expect(operations).toEqual(new Set([FOLDER, "open"]));
});

test("a rescue recovers the snapshot and the whole log from a data folder of an earlier release, and keeps a copy of the old files", async () => {
  const disk = await diskWith();
  const before = imageOf(disk);
  const { plan, rescued } = await rescueOn(disk);
  const { storage, replica } = await startOn(disk);
  const { entries } = JSON.parse(readFileSync(join(RELEASED, "manifest.json"), "utf8"));
  expect(replica.entries).toEqual(entries);
  expect([plan.keys, replica.sessions.count, replica.store.state.pausedMs]).toEqual([entries.length, 0, 600_000]);
  expect(storage.recovered).toMatchObject({
    formation: { clusterId: rescued?.clusterId, configuration: { voters: [{ id: "a" }] } },
    base: { term: NOW_MS, index: NOW_MS * 1000 },
  });
  expect(supersedes(rescued?.clusterId ?? "", OLD_ID)).toBe(true);
  expect(imageOf(disk, plan.keptIn)).toEqual(before);
});

test("a rescue applies each command after the snapshot to the application's state machine once", async () => {
  const disk = await counterFolder();
  await rescueOn(disk, { confirm: true, stateMachine: COUNTER });
  const { replica } = await startOn(disk, (await loadMachine(machineUrl(COUNTER)))());
  expect(String(replica.sessions.query(new Uint8Array()))).toBe("321");
  expect(disk.names(FOLDER)).toContain("own-machine");
});

test("a rescue chooses a term above the highest that the node has seen, even if the log has no entry of that term", async () => {
  const { rescued } = await rescueOn(await counterFolder(NOW_MS + 50), { confirm: true, stateMachine: COUNTER });
  expect(rescued).toMatchObject({ term: NOW_MS + 51, isClockBehind: true });
});

test.each<[string, () => Promise<MemoryFileSystem>, object]>([
  ["without the state machine that wrote it", counterFolder, { values: { option: "stateMachine" } }],
  ["that is empty", () => diskWith([]), { code: "NOTHING_TO_RESCUE" }],
  ["of an unfinished restore", () => diskWith([["unfinished-restore", Buffer.of()]]), { code: "RESTORE_UNFINISHED" }],
  [
    "of a node that never had a cluster",
    async () => {
      const disk = await diskWith([]);
      await (await startOn(disk)).storage.close();
      return disk;
    },
    { code: "NOTHING_TO_RESCUE" },
  ],
  [
    "that is in use",
    async () => {
      const disk = await diskWith();
      await disk.lock(FOLDER);
      return disk;
    },
    { code: "DATA_FOLDER_IN_USE" },
  ],
  [
    "that is damaged",
    async () => {
      const disk = await diskWith();
      disk.corrupt(`${FOLDER}/snapshot.dat`, 20, Buffer.from("damage"));
      return disk;
    },
    { code: "LOG_DAMAGED" },
  ],
])("a rescue refuses a data folder %s, and leaves it unchanged", async (_, prepare, error) => {
  const disk = await prepare();
  const before = imageOf(disk);
  await expect(rescueOn(disk)).rejects.toMatchObject(error);
  expect(imageOf(disk)).toEqual(before);
});

test("a rescue does not apply logged writes that were refused during a memory alarm, and clears the alarm", async () => {
  const disk = await diskWith([]);
  const { storage, replica } = await startOn(disk);
  const put = (key: string) =>
    encodeEnvelope({
      type: "propose",
      clientId: 0,
      sequence: 0,
      command: encodeCommand({ type: "put", key, value: Buffer.from("v") }),
    });
  const commands = [put("kept"), encodeLoggedCommand(replica.store.memoryAlarmCommand("b")), put("refused")];
  const entries = commands.map((command, at) => ({ type: "command", index: at + 1, term: 1, command }) as const);
  const configuration = configurationOfVoters([{ id: "a", incarnation: "new" }], 300, 3);
  const state = { formation: { clusterId: OLD_ID, configuration }, hardState: { term: 1, votedFor: null } };
  await new Promise((done) => storage.append({ ...state, entries, restartFrom: null }, done));
  await storage.close();
  await rescueOn(disk);
  const rescued = (await startOn(disk)).replica;
  expect([rescued.entries, rescued.store.memoryAlarm]).toEqual([["kept 1 76"], null]);
});

test("a rescue of a folder that does not exist fails, and does not create it", async () => {
  const folder = join(await testFolder(), "mistyped");
  await expect(rescueFolder(folder)).rejects.toMatchObject({ code: "DATA_FOLDER_UNREADABLE", values: { folder } });
  expect(existsSync(folder)).toBe(false);
});
