/** Tests the backup file format. The fixture holds a snapshot that an earlier release wrote, and must never change. */
import { createHash, randomBytes } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, statSync, symlinkSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { crc32, gunzipSync } from "node:zlib";
import { describe, expect, onTestFinished, test } from "vitest";
import { createBackup } from "../../../../src/lib/operations/backup/backup-file.ts";
import { type BackupHeader, decodeHead, encodeHead } from "../../../../src/lib/operations/backup/backup-header.ts";
import { openBackup } from "../../../../src/lib/operations/backup/backup-reader.ts";
import { verify } from "../../../../src/lib/operations/backup/verify.ts";
import { configurationOfVoters, FEATURE_LEVEL_MAX } from "../../../../src/lib/raft/core/types.ts";
import { successorId } from "../../../../src/lib/wire/lineage.ts";
import { testFolder } from "../../../support/live-cluster.ts";
import { skipOnWindows } from "../../../support/platform.ts";

const FIXTURE = join(import.meta.dirname, "fixtures/version-1.backup");

const headerFor = (bytes: number, featureLevel = 2): BackupHeader => ({
  clusterName: "orders",
  clusterId: "ab".repeat(16),
  nodeId: "n2",
  createdAtMs: 1_700_000_000_000,
  last: { index: 2 ** 40, term: 7 },
  configuration: configurationOfVoters([{ id: "n2", incarnation: "cd".repeat(16) }], 300, featureLevel),
  hasStateMachine: true,
  bytes,
});

async function write(file: string, header: BackupHeader, chunks: Iterable<Uint8Array>) {
  const writer = await createBackup(file);
  return writer.write(header, chunks).finally(writer.close);
}

async function read(file: string) {
  const reader = await openBackup(file);
  onTestFinished(reader.close);
  const chunks: Uint8Array[] = [];
  for await (const chunk of reader.chunks()) chunks.push(chunk);
  return { header: reader.header, data: Buffer.concat(chunks) };
}

const newFile = async (): Promise<string> => join(await testFolder(), "orders.backup");
const refusal = (file: string, reason: unknown) => ({ code: "BACKUP_UNREADABLE", values: { file, reason } });

test.each([0, 1, 256 * 1024, 600_000])("a backup of %i bytes is read as it was written", async (bytes) => {
  const file = await newFile();
  const data = randomBytes(bytes);
  const written = await write(file, headerFor(bytes), [data.subarray(0, 100), data.subarray(100)]);
  const stateHash = createHash("sha256").update(data).digest("hex");
  expect(written).toEqual({ header: headerFor(bytes), stateHash, fileBytes: statSync(file).size });
  const found = await read(file);
  expect(found.header).toEqual(headerFor(bytes));
  expect(found.data.equals(data)).toBe(true);
});

test("a stored backup in format version 1 is read, and is written again byte for byte", async () => {
  const { header, data } = await read(FIXTURE);
  const snapshot = gunzipSync(
    readFileSync(join(import.meta.dirname, "../../../released/fixtures/0.1.0/a/snapshot.dat.gz")),
  );
  expect(data).toEqual(snapshot.subarray(0, 2655));
  expect(await verify(FIXTURE)).toMatchObject({
    cluster: "fixture",
    clusterId: "c7434f2b05da8b513b4683adec43bba0",
    node: "a",
    createdAt: "2026-12-26T00:00:00.000Z",
    index: 100,
    term: 1,
    voters: ["a", "b", "c"],
    featureLevel: 1,
    keys: 94,
    hasStateMachine: false,
    stateHash: "57ff5d48d9a9233b9acef922daf2fbf21a0c5c95deace6f18ae92d2aa349c1b8",
  });
  const copy = await newFile();
  await write(copy, header, [data]);
  expect(readFileSync(copy)).toEqual(readFileSync(FIXTURE));
});

describe("the reader refuses", () => {
  const small = async () => {
    const file = await newFile();
    await write(file, headerFor(8), [randomBytes(8)]);
    return { file, bytes: readFileSync(file) };
  };

  test("a file that is truncated anywhere", async () => {
    const { file, bytes } = await small();
    for (let length = bytes.length - 1; length >= 0; length -= 5) {
      truncateSync(file, length);
      await expect(verify(file)).rejects.toMatchObject(refusal(file, "truncated"));
    }
  });

  test("a file in which any byte is altered", async () => {
    const { file, bytes } = await small();
    for (let at = 0; at < bytes.length; at++) {
      writeFileSync(file, bytes.with(at, (bytes[at] ?? 0) ^ 4), { flag: "r+" });
      // Byte 11 belongs to the header's length. Changing it points past the end of the file, which then looks
      // truncated.
      const reason = at < 8 ? "foreign" : at === 11 ? "truncated" : "altered";
      await expect(verify(file), `byte ${at}`).rejects.toMatchObject(refusal(file, reason));
    }
  });

  test("a file with bytes after its end", async () => {
    const { file } = await small();
    writeFileSync(file, "\n", { flag: "a" });
    await expect(verify(file)).rejects.toMatchObject(refusal(file, "altered"));
  });

  test("a file with a valid head in front of the data of another backup", async () => {
    const { file } = await small();
    writeFileSync(file, encodeHead({ ...headerFor(8), clusterName: "others" }), { flag: "r+" });
    await expect(verify(file)).rejects.toMatchObject(refusal(file, "altered"));
  });

  test("altered data before it yields the last chunk", async () => {
    const { file, bytes } = await small();
    const at = bytes.length - 65;
    writeFileSync(file, bytes.with(at, (bytes[at] ?? 0) ^ 1));
    const reader = await openBackup(file);
    onTestFinished(reader.close);
    await expect(reader.chunks().next()).rejects.toMatchObject(refusal(file, "altered"));
  });

  test("intact data that is not a snapshot", async () => {
    const file = await newFile();
    await write(file, headerFor(8), [Buffer.alloc(8, 9)]);
    await expect(verify(file)).rejects.toMatchObject(refusal(file, expect.stringContaining("version 9 is unknown")));
  });

  test("a backup with a newer format version or a newer feature level", async () => {
    const head = encodeHead(headerFor(0));
    head.writeUInt16LE(2, 8);
    head.writeUInt32LE(crc32(head.subarray(0, -4)), head.length - 4);
    expect(decodeHead(head)).toBe("newer");
    const file = await newFile();
    await write(file, headerFor(0, FEATURE_LEVEL_MAX + 1), []);
    await expect(verify(file)).rejects.toMatchObject(refusal(file, "newer"));
  });

  test("another kind of file, a folder and a missing file", async () => {
    const file = await newFile();
    await expect(openBackup(file)).rejects.toMatchObject(refusal(file, expect.stringContaining("ENOENT")));
    writeFileSync(file, '{"key":"a"}\n');
    await expect(openBackup(file)).rejects.toMatchObject(refusal(file, "foreign"));
    const folder = await testFolder();
    await expect(openBackup(folder)).rejects.toMatchObject(refusal(folder, "foreign"));
  });
});

describe("a file that holds an older backup", () => {
  const formed = "ab".repeat(16);
  const restored = successorId(formed, 1000, "ef".repeat(16));
  const writeFor = (file: string, cluster: Partial<BackupHeader>, data: string) =>
    write(file, { ...headerFor(data.length), ...cluster }, [Buffer.from(data)]);

  test.each([
    ["the same cluster", formed],
    ["a cluster that was restored from its own", restored],
  ])("is replaced by a backup of %s", async (_, clusterId) => {
    const file = await newFile();
    await writeFor(file, { clusterId: formed }, "old");
    expect(await writeFor(file, { clusterId }, "new")).not.toHaveProperty("keptAs");
    expect(readdirSync(join(file, ".."))).toEqual(["orders.backup"]);
  });

  test.each([
    ["an unrelated cluster", formed, { clusterId: "12".repeat(16) }],
    ["the cluster that its own has replaced", restored, { clusterId: formed }],
    ["a copy under another name", formed, { clusterId: restored, clusterName: "trial" }],
  ])("is kept under another name by the backups of %s", async (_, clusterId, other) => {
    const file = await newFile();
    await writeFor(file, { clusterId }, "old");
    const { keptAs = "" } = await writeFor(file, other, "new");
    await writeFor(file, other, "newer");
    expect((await read(keptAs)).data.toString()).toBe("old");
    expect((await read(file)).data.toString()).toBe("newer");
    expect(readdirSync(join(file, ".."))).toHaveLength(2);
  });

  test("is kept if this version cannot read whose backup it is", async () => {
    const file = await newFile();
    const head = encodeHead(headerFor(0, FEATURE_LEVEL_MAX + 1));
    writeFileSync(file, head);
    const { keptAs = "" } = await writeFor(file, {}, "new");
    expect(readFileSync(keptAs)).toEqual(head);
  });

  test("stays in its place if the backup of an unrelated cluster fails", async () => {
    const file = await newFile();
    await writeFor(file, {}, "old");
    await expect(writeFor(file, { clusterId: "12".repeat(16), bytes: 9 }, "new")).rejects.toThrow();
    expect(readdirSync(join(file, ".."))).toEqual(["orders.backup"]);
  });
});

describe("the writer", () => {
  function* failing(): Generator<Uint8Array> {
    yield Buffer.from("ab");
    throw new Error("the node died");
  }

  test("keeps the older backup when it fails, and leaves no other file", async () => {
    const file = await newFile();
    await write(file, headerFor(3), [Buffer.from("old")]);
    await expect(write(file, headerFor(3), failing())).rejects.toThrow("the node died");
    await expect(write(file, headerFor(3), [Buffer.from("ab")])).rejects.toMatchObject({ code: "BACKUP_NOT_WRITTEN" });
    expect((await read(file)).data.toString()).toBe("old");
    expect(readdirSync(join(file, ".."))).toEqual(["orders.backup"]);
  });

  test("can write the backup again from the start after a failed attempt", async () => {
    const file = await newFile();
    const writer = await createBackup(file);
    onTestFinished(writer.close);
    await expect(writer.write(headerFor(3), failing())).rejects.toThrow();
    await writer.write(headerFor(1), [Buffer.from("x")]);
    expect((await read(file)).data.toString()).toBe("x");
  });

  test("replaces the target of a symbolic link with a file that only its owner may read", async (context) => {
    skipOnWindows(context, "symbolic links and POSIX permissions");
    const file = await newFile();
    const link = await newFile();
    writeFileSync(file, "");
    symlinkSync(file, link);
    await write(link, headerFor(1), [Buffer.from("x")]);
    expect((await read(file)).data.toString()).toBe("x");
    expect(statSync(file).mode & 0o777).toBe(0o600);
  });

  test("does not replace a file that it cannot open to see whether it is a backup", async (context) => {
    skipOnWindows(context, "symbolic links");
    const folder = await testFolder();
    const file = join(folder, "loop");
    symlinkSync(file, file);
    await expect(createBackup(file)).rejects.toMatchObject({ code: "BACKUP_NOT_WRITTEN", cause: { code: "ELOOP" } });
    expect(readdirSync(folder)).toEqual(["loop"]);
  });

  test("does not replace a file that is not a backup", async () => {
    const file = await newFile();
    const folder = await newFile();
    writeFileSync(file, "my notes, which took a long time");
    mkdirSync(folder);
    for (const path of [file, folder])
      await expect(createBackup(path)).rejects.toMatchObject({ values: { file: path, reason: "otherFile" } });
    await expect(createBackup(join(folder, "missing/x"))).rejects.toMatchObject({ code: "BACKUP_NOT_WRITTEN" });
  });
});
