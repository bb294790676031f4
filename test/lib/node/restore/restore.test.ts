/** What `restore` writes and what it refuses, on the in-memory file system. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { MemoryFileSystem } from "../../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import { type RestoreOptions, restoreBackup } from "../../../../src/lib/node/restore/restore.ts";
import { loadMachine, machineUrl } from "../../../../src/lib/node/state-machine-module.ts";
import { encodeEnvelope } from "../../../../src/lib/service/apply/envelope.ts";
import { VERDICT_FILE, writeVerdict } from "../../../../src/lib/storage/verdict-file.ts";
import { supersedes } from "../../../../src/lib/wire/lineage.ts";
import { ClaimState, LockKind, RefusalCode } from "../../../../src/lib/wire/store-codec.ts";
import {
  backupOf,
  busyReplica,
  diskWith,
  environmentOn,
  FOLDER,
  imageOf,
  NOW_MS,
  OLD_CLIENT,
  OLD_ID,
  OLD_LEASE,
  Replica,
  startOn,
} from "./old-cluster.ts";

const NEW_LEASE = { id: "n".repeat(16) };

async function restored(file: string, options: Partial<RestoreOptions> = {}, wallMs = NOW_MS) {
  const disk = new MemoryFileSystem();
  const made = await restoreBackup(file, { dataDir: FOLDER, ...options }, environmentOn(disk, wallMs));
  return { disk, made };
}

describe("the restored cluster", () => {
  test("has one member, a new id that supersedes the old one, and the keys with their revisions", async () => {
    const { disk, made } = await restored(await backupOf(busyReplica()));
    const { storage, replica } = await startOn(disk);
    const { identity, formation, hardState, base } = storage.recovered;
    expect(formation).toMatchObject({
      clusterId: made.clusterId,
      configuration: { voters: [{ id: "a", incarnation: identity.incarnation }], leaseMs: 300, featureLevel: 4 },
    });
    expect([supersedes(made.clusterId, OLD_ID), supersedes(OLD_ID, made.clusterId)]).toEqual([true, false]);
    expect([hardState.term, base]).toEqual([made.term, { term: made.term, index: made.index }]);
    expect(replica.entries).toEqual(["plain 4 76"]);
    expect(made).toMatchObject({ cluster: "fixture", node: "a", keys: 1, leases: 1, longestTtlMs: 20_000 });
  });

  test("takes its term and log index from the clock, so a later restore of the same backup gets higher ones", async () => {
    const file = await backupOf(busyReplica());
    const { made: first } = await restored(file);
    const { made: second } = await restored(file, {}, NOW_MS + 1000);
    expect(first).toMatchObject({ term: NOW_MS, index: NOW_MS * 1000, isClockBehind: false });
    expect([second.term - first.term, second.index - first.index]).toEqual([1000, 1_000_000]);
    expect(supersedes(second.clusterId, first.clusterId)).toBe(true);
  });

  test("gets a higher term and log index than the backup has, even if the system clock is far behind", async () => {
    const last = { term: NOW_MS + 5, index: NOW_MS * 1000 + 9 };
    const { made } = await restored(await backupOf(busyReplica(), { last }));
    expect(made).toMatchObject({ term: last.term + 1, index: last.index + 1, isClockBehind: true });
  });

  test("knows no session, lease or watch cursor of the old cluster", async () => {
    const { replica } = await startOn((await restored(await backupOf(busyReplica()))).disk);
    const late = encodeEnvelope({ type: "propose", clientId: OLD_CLIENT, sequence: 1, command: new Uint8Array() });
    expect(replica.sessions.apply(late, ++replica.index)).toMatchObject({ code: "SESSION_EXPIRED" });
    const refusal = replica.apply({ release: { lease: OLD_LEASE, claim: 1 } })?.refusal;
    expect(refusal?.code).toBe(RefusalCode.LEASE_EXPIRED);
    expect(replica.store.state.history).toBeNull();
  });

  test("has no memory alarm, although the backup was taken during one", async () => {
    const old = busyReplica();
    old.store.applyLoggedCommand(old.store.memoryAlarmCommand("a"), ++old.index);
    const { disk, made } = await restored(await backupOf(old));
    expect([made.keys, (await startOn(disk)).replica.store.memoryAlarm]).toEqual([1, null]);
  });

  test("grants no claim on a lock until the longest allowed lease TTL has passed, and then serves the waiters in order", async () => {
    const { disk, made } = await restored(await backupOf(busyReplica()));
    const { replica } = await startOn(disk);
    const claim = (id: number, more = {}) =>
      replica.apply({ acquire: { lease: NEW_LEASE, claim: id, name: "job", ...more } })?.claim;
    replica.apply({ grantLease: { ...NEW_LEASE, ttlMs: 1000 } });
    expect(claim(9, { ifAvailable: true })?.state).toBe(ClaimState.BUSY);
    const all = () => [claim(1), claim(2), claim(3, { kind: LockKind.ELECTION }), claim(4, { kind: LockKind.ONCE })];
    expect(made.lockWaitMs).toBe(600_000);
    all();
    replica.lead({ elapsedMs: made.lockWaitMs - 1 });
    expect(all()).toMatchObject(Array(4).fill({ state: ClaimState.WAITING }));
    // A node that joins while grants are paused learns of the pause and the waiters from its snapshot.
    const joiner = new Replica();
    await joiner.sessions.restore(replica.sessions.snapshot());
    joiner.index = replica.index;
    for (const each of [replica, joiner]) each.lead({ elapsedMs: 1 });
    expect(await joiner.data()).toEqual(await replica.data());
    const held = { state: ClaimState.HELD, token: replica.index };
    expect(all()).toMatchObject([held, { state: ClaimState.WAITING }, held, held]);
  });

  test("grants no lock for the TTL of the longest lease in the backup, or for maxTtlMs if that option is given", async () => {
    const old = busyReplica();
    old.apply({ setLimits: { limits: [{ name: "leaseTtlMs", value: 1000 }] } });
    const file = await backupOf(old);
    for (const [maxTtlMs, pausedMs] of [
      [undefined, 20_000],
      [5000, 5000],
    ]) {
      const { replica } = await startOn((await restored(file, { maxTtlMs })).disk);
      expect(replica.store.state.pausedMs).toBe(pausedMs);
    }
    const { replica } = await startOn((await restored(file, { maxTtlMs: 0 })).disk);
    expect(replica.store.state.queues.pausedUntilMs).toBeNull();
  });

  test.each(["1", "2"])(
    "has the state of the application's state machine from a backup with snapshot format %s",
    async (version) => {
      const create = await loadMachine(machineUrl("examples/counter-machine.js"));
      const counter = create();
      counter.apply(Buffer.from("42"), 1);
      const old = version === "1" ? new Replica(counter) : busyReplica(counter);
      expect(String((await old.data())[0])).toBe(version);
      const { disk, made } = await restored(await backupOf(old, { hasStateMachine: true }));
      const { replica } = await startOn(disk, create());
      expect([String(replica.sessions.query(new Uint8Array())), made.hasStateMachine]).toEqual(["42", true]);
    },
  );
});

test("a data folder that was restored by an earlier release still opens with its data", async () => {
  const files = JSON.parse(readFileSync(join(import.meta.dirname, "fixtures/restored-1.json"), "utf8"));
  const disk = await diskWith(
    Object.entries<string>(files).map(([name, text]) => [name, gunzipSync(Buffer.from(text, "base64"))]),
  );
  const { storage, replica } = await startOn(disk);
  expect([replica.entries, replica.store.state.pausedMs]).toEqual([["plain 4 76"], 600_000]);
  expect(supersedes(storage.recovered.formation?.clusterId ?? "", OLD_ID)).toBe(true);
});

describe("a restore is refused and changes nothing", () => {
  async function expectRefusal(disk: MemoryFileSystem, file: string, error: object, wallMs = NOW_MS) {
    const operations: string[] = [];
    disk.onOperation = ({ type }) => void operations.push(type);
    await expect(restoreBackup(file, { dataDir: FOLDER }, environmentOn(disk, wallMs))).rejects.toMatchObject(error);
    expect(operations.filter((type) => type !== "open" && type !== "makeFolder")).toEqual([]);
    return operations;
  }

  test.each<[string, (bytes: Buffer) => Uint8Array]>([
    ["truncated", (bytes) => bytes.subarray(0, -1)],
    ["altered", (bytes) => bytes.with(-65, (bytes.at(-65) ?? 0) ^ 1)],
  ])("if the backup is %s, even in the application's part of the data", async (reason, damage) => {
    const snapshot = () => [Buffer.alloc(300_000, 1)];
    const machine = { apply: () => Buffer.of(), query: () => Buffer.of(), snapshot, restore: async () => {} };
    const file = await backupOf(busyReplica(machine), { hasStateMachine: true });
    writeFileSync(file, damage(readFileSync(file)));
    const error = { code: "BACKUP_UNREADABLE", values: { file, reason } };
    expect(await expectRefusal(new MemoryFileSystem(), file, error)).toEqual([]);
  });

  test("in a folder that holds a node's data or any other file", async () => {
    const file = await backupOf(busyReplica());
    const refusal = (name: string) => ({ code: "DATA_FOLDER_NOT_EMPTY", values: { folder: FOLDER, file: name } });
    await expectRefusal(await diskWith(), file, refusal("formation.json"));
    await expectRefusal(await diskWith([["notes.txt", Buffer.of()]]), file, refusal("notes.txt"));
    const unfinished = await diskWith([["unfinished-rescue-1-2", Buffer.of()]]);
    await expectRefusal(unfinished, file, { code: "RESTORE_UNFINISHED", values: { command: "rescue" } });
  });

  test("in a folder that is in use", async () => {
    const disk = await diskWith([]);
    await disk.lock(FOLDER);
    await expectRefusal(disk, await backupOf(busyReplica()), { code: "DATA_FOLDER_IN_USE" });
  });

  test("in an already restored folder, if the backup differs or a node has since run there", async () => {
    const file = await backupOf(busyReplica());
    const { disk, made } = await restored(file);
    await expectRefusal(disk, await backupOf(new Replica()), { code: "DATA_FOLDER_NOT_EMPTY" });
    const { storage } = await startOn(disk);
    const hardState = { term: made.term + 1, votedFor: null };
    await new Promise((done) => storage.append({ formation: null, hardState, entries: [], restartFrom: null }, done));
    await storage.close();
    const before = imageOf(disk);
    await expectRefusal(disk, file, { code: "DATA_FOLDER_NOT_EMPTY" });
    expect(imageOf(disk)).toEqual(before);
  });

  test("if the system clock is so far ahead that the log index derived from it would not be a safe integer", async () => {
    const error = { code: "INVALID_OPTION", values: { option: "system clock" } };
    await expectRefusal(new MemoryFileSystem(), await backupOf(busyReplica()), error, Date.UTC(2300, 0));
  });
});

test("a restore accepts a folder that holds only lost+found, as the root of a new volume does", async () => {
  const disk = await diskWith([["lost+found", Buffer.of()]]);
  await restoreBackup(await backupOf(busyReplica()), { dataDir: FOLDER }, environmentOn(disk));
  expect(disk.names(FOLDER)).toEqual(expect.arrayContaining(["lost+found", "snapshot.dat"]));
});

test("a restored node that was refused with OLD_CLUSTER_RUNNING can start after the restore is run again in its folder", async () => {
  const file = await backupOf(busyReplica());
  const { disk, made } = await restored(file);
  await writeVerdict(disk, FOLDER, { clusterId: made.clusterId, code: "OLD_CLUSTER_RUNNING", nodes: "b" });
  await expect(startOn(disk)).rejects.toMatchObject({ code: "OLD_CLUSTER_RUNNING" });
  await restoreBackup(file, { dataDir: FOLDER }, environmentOn(disk));
  expect(disk.names(FOLDER)).not.toContain(VERDICT_FILE);
  await startOn(disk);
});
