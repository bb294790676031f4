/**
 * Fixtures for the tests of restore and rescue: the state of a busy cluster, its backups, and data folders that an
 * earlier release wrote.
 */
import { randomBytes } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { crc32, gunzipSync } from "node:zlib";
import { MemoryFileSystem } from "../../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import type { RestoreEnvironment } from "../../../../src/lib/node/restore/successor-folder.ts";
import { createBackup } from "../../../../src/lib/operations/backup/backup-file.ts";
import { configurationOfVoters, type LogPosition } from "../../../../src/lib/raft/core/types.ts";
import { latestChunks } from "../../../../src/lib/raft/driver/snapshots/snapshot-manager.ts";
import { encodeEnvelope, encodeLeaderCommand, encodeRegistration } from "../../../../src/lib/service/apply/envelope.ts";
import { Sessions } from "../../../../src/lib/service/apply/sessions.ts";
import type { StateMachine } from "../../../../src/lib/service/ports/state-machine.ts";
import { openStorage } from "../../../../src/lib/storage/open-storage.ts";
import { textOf } from "../../../../src/lib/store/keys/bytes.ts";
import { Store } from "../../../../src/lib/store/store.ts";
import {
  leaderCommands,
  type StoreCommand,
  storeCommands,
  storeResults,
} from "../../../../src/lib/wire/store-codec.ts";
import { testFolder } from "../../../support/live-cluster.ts";

export const FOLDER = "/data/a";
export const NOW_MS = Date.UTC(2027, 0, 1);
export const OLD_ID = "c7434f2b05da8b513b4683adec43bba0";
export const OLD_CLIENT = 2 ** 52 + 7;
export const OLD_LEASE = { id: "o".repeat(16) };
export const RELEASED = join(import.meta.dirname, "../../../released/fixtures/0.1.0");

export const environmentOn = (fileSystem: MemoryFileSystem, wallMs = NOW_MS): RestoreEnvironment => ({
  fileSystem,
  // This can do nothing, because the in-memory file system lists only files and never shows an empty folder.
  removeEmptyFolder: async () => undefined,
  wallMs: () => wallMs,
  randomHex: () => randomBytes(16).toString("hex"),
});

/** The replicated state of a node, to which a test applies entries. */
export class Replica {
  readonly store = new Store();
  readonly sessions: Sessions;
  index = 0;

  constructor(machine: StateMachine | null = null) {
    this.sessions = new Sessions(machine, this.store);
  }

  apply(command: StoreCommand) {
    const pipelining = { floor: 0, target: "store" } as const;
    const request = { clientId: 0, sequence: 0, command: storeCommands.encode(command), pipelining };
    const response = this.sessions.apply(encodeEnvelope({ type: "propose", ...request }), ++this.index);
    return response.type === "ok" ? storeResults.decode(response.result) : null;
  }

  lead(command: Parameters<typeof leaderCommands.encode>[0]): void {
    this.sessions.apply(encodeLeaderCommand(leaderCommands.encode(command)), ++this.index);
  }

  /** Returns the key, the revision and the value in hex of every entry. */
  get entries(): string[] {
    const { items } = this.store.state.keys.list({ prefix: "", after: "", limit: 1000, withValues: true });
    return items.map(({ key, revision, value }) => `${textOf(key)} ${revision} ${Buffer.from(value).toString("hex")}`);
  }

  async data(): Promise<Buffer> {
    const chunks: Uint8Array[] = [];
    for await (const chunk of this.sessions.snapshot()) chunks.push(chunk);
    return Buffer.concat(chunks);
  }
}

/**
 * Returns a replica with a session, a watch history, a plain key, an ephemeral key, and a 20 s lease that holds the
 * lock "job".
 */
export function busyReplica(machine: StateMachine | null = null): Replica {
  const replica = new Replica(machine);
  replica.sessions.apply(encodeRegistration(OLD_CLIENT), ++replica.index);
  replica.lead({ history: 77, elapsedMs: 500 });
  replica.apply({ grantLease: { ...OLD_LEASE, ttlMs: 20_000 } });
  const value = Buffer.from("v");
  const writes = [
    { key: "plain", value },
    { key: "ephemeral", value, ephemeral: true },
  ];
  replica.apply({ transaction: { lease: OLD_LEASE, writes } });
  replica.apply({ acquire: { lease: OLD_LEASE, claim: 1, name: "job" } });
  return replica;
}

export async function backupOf(
  replica: Replica,
  { last = { index: replica.index, term: 3 } as LogPosition, hasStateMachine = false } = {},
): Promise<string> {
  const file = join(await testFolder(), "old.backup");
  const data = await replica.data();
  const configuration = configurationOfVoters([{ id: "a", incarnation: "1" }], 300, 2);
  const origin = { clusterName: "fixture", clusterId: OLD_ID, nodeId: "a", createdAtMs: 0 };
  const writer = await createBackup(file);
  await writer.write({ ...origin, last, configuration, hasStateMachine, bytes: data.length }, [data]);
  await writer.close();
  return file;
}

export const releasedFiles = (id: string): [string, Buffer][] =>
  readdirSync(join(RELEASED, id)).map((file) => [
    basename(file, ".gz"),
    gunzipSync(readFileSync(join(RELEASED, id, file))),
  ]);

/** Returns an in-memory disk with `files` in FOLDER. The default is the data folder that an earlier release wrote. */
export async function diskWith(files = releasedFiles("a")): Promise<MemoryFileSystem> {
  const disk = new MemoryFileSystem();
  await disk.makeFolder(FOLDER);
  for (const [name, bytes] of files) await (await disk.open(`${FOLDER}/${name}`, "create")).write(bytes, 0);
  return disk.copy();
}

export const imageOf = (disk: MemoryFileSystem, folder = FOLDER): string[] =>
  disk.names(folder).map((name) => `${name} ${crc32(disk.contents(`${folder}/${name}`))}`);

/** Opens the folder as a starting node does, and returns the storage with the state of its snapshot. */
export async function startOn(fileSystem: MemoryFileSystem, machine: StateMachine | null = null) {
  const identity = { clusterName: "fixture", nodeId: "a", makeIncarnation: () => "new" };
  const storage = await openStorage({ fileSystem, folder: FOLDER, ...identity, segmentBytesMax: 512 });
  const replica = new Replica(machine);
  if (storage.snapshots.latest !== null) await replica.sessions.restore(latestChunks(storage.snapshots));
  replica.index = storage.snapshots.latest?.last.index ?? 0;
  return { storage, replica };
}
