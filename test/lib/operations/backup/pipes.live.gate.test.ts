/** Backups that are gzipped, or that pass through a stream or a named pipe. */
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { createReadStream, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { PassThrough, Readable, Writable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { describe, expect, onTestFinished, test } from "vitest";
import { restoreBackup } from "../../../../src/lib/node/restore/restore.ts";
import { openNamedPipe, streamWriter } from "../../../../src/lib/operations/backup/backup.ts";
import { createBackup } from "../../../../src/lib/operations/backup/backup-file.ts";
import { openBackup } from "../../../../src/lib/operations/backup/backup-reader.ts";
import { verify } from "../../../../src/lib/operations/backup/verify.ts";
import { SPOOL_MEMORY_BYTES } from "../../../../src/lib/platform/input.ts";
import { NamedStream } from "../../../../src/lib/platform/named-stream.ts";
import { testFolder } from "../../../support/live-cluster.ts";
import { busyReplica } from "../../node/restore/old-cluster.ts";
import { hasFifos } from "../../storage/fifo.ts";

const FIXTURE = join(import.meta.dirname, "fixtures/version-1.backup");
const BYTES = readFileSync(FIXTURE);
const GZIPPED = gzipSync(BYTES);

const piped = (...chunks: Buffer[]): NamedStream<Readable> => new NamedStream("pipe", Readable.from(chunks));
const flipped = (bytes: Buffer, at: number): Buffer => Buffer.from(bytes.with(at, (bytes.at(at) ?? 0) ^ 1));

async function newPath(): Promise<string> {
  return join(await testFolder(), "n1");
}

async function newFifo(): Promise<string> {
  const path = await newPath();
  execFileSync("mkfifo", [path]);
  return path;
}

async function fixture() {
  const reader = await openBackup(FIXTURE);
  onTestFinished(reader.close);
  return reader;
}

test.each([
  ["in a pipe", [BYTES]],
  ["gzipped in a pipe that splits the first two bytes", [GZIPPED.subarray(0, 1), GZIPPED.subarray(1)]],
])("a backup %s is verified and restored like its file", async (_, chunks) => {
  expect(await verify(piped(...chunks))).toEqual({ ...(await verify(FIXTURE)), file: "pipe" });
  expect(await restoreBackup(piped(...chunks), { dataDir: await newPath() })).toMatchObject({ keys: 94 });
});

test("a gzipped file is verified and restored, whatever its name", async () => {
  const file = await newPath();
  writeFileSync(file, GZIPPED);
  expect(await verify(file)).toEqual({ ...(await verify(FIXTURE)), file });
  expect(await restoreBackup(file, { dataDir: await newPath() })).toMatchObject({ keys: 94 });
});

test.each([
  ["is empty", "truncated", Buffer.of()],
  ["ends early", "truncated", BYTES.subarray(0, -1)],
  ["goes on after the backup", "altered", Buffer.concat([BYTES, BYTES])],
  ["has a flipped bit", "altered", flipped(BYTES, -100)],
  ["ends inside gzip's trailer", "truncated", GZIPPED.subarray(0, -1)],
  ["has a wrong gzip checksum", "altered", flipped(GZIPPED, -6)],
  ["holds something else, gzipped,", "foreign", gzipSync("notes")],
])("a piped backup that %s is refused with the reason %s, and restore creates no folder", async (_, reason, bytes) => {
  const dataDir = await newPath();
  const refusal = { code: "BACKUP_UNREADABLE", values: { file: "pipe", reason } };
  await expect(verify(piped(bytes))).rejects.toMatchObject(refusal);
  await expect(restoreBackup(piped(bytes), { dataDir })).rejects.toMatchObject(refusal);
  expect(existsSync(dataDir)).toBe(false);
});

test("a piped backup that is too large to buffer in memory is restored whole, and leaves no temporary file", async () => {
  const file = await newPath();
  const dataDir = await newPath();
  const state = randomBytes(SPOOL_MEMORY_BYTES + 300_000);
  const data = [await busyReplica().data(), state];
  const bytes = data.reduce((sum, { length }) => sum + length, 0);
  const writer = await createBackup(file);
  await writer.write({ ...(await fixture()).header, hasStateMachine: true, bytes }, data).finally(writer.close);
  await restoreBackup(new NamedStream("pipe", createReadStream(file)), { dataDir });
  expect(readFileSync(join(dataDir, "snapshot.dat")).includes(state)).toBe(true);
  expect(readdirSync(dirname(dataDir))).toEqual(["n1"]);
});

test("verify rejects with the reason of its AbortSignal if it is aborted while it waits for data from a pipe", async () => {
  const stream = new PassThrough();
  const cancel = new AbortController();
  const verifying = verify(new NamedStream("pipe", stream), { signal: cancel.signal });
  await new Promise((taken) => stream.write(BYTES.subarray(0, 100), taken));
  cancel.abort(new Error("enough"));
  await expect(verifying).rejects.toBe(cancel.signal.reason);
});

describe("a backup that is written to a stream", () => {
  test("has the same bytes as a backup file, and cannot be restarted once writing has begun", async () => {
    const reader = await fixture();
    const stream = new PassThrough();
    const writer = streamWriter(new NamedStream("pipe", stream));
    const written = buffer(stream);
    expect(writer.canStartOver).toBe(true);
    await writer.write(reader.header, reader.chunks());
    stream.end();
    expect([await written, writer.canStartOver]).toEqual([BYTES, false]);
  });

  test("fails with the error of the stream", async () => {
    const reader = await fixture();
    const stream = new Writable({ write: (_, __, done) => done(new Error("EPIPE")) });
    await expect(streamWriter(new NamedStream("pipe", stream)).write(reader.header, [])).rejects.toMatchObject({
      code: "BACKUP_NOT_WRITTEN",
      values: { file: "pipe", reason: "EPIPE" },
    });
  });

  test("waits while the stream accepts no data, until its AbortSignal is aborted", async () => {
    const reader = await fixture();
    const cancel = new AbortController();
    const stream = new Writable({ write: () => setImmediate(() => cancel.abort(new Error("enough"))) });
    const writer = streamWriter(new NamedStream("pipe", stream), cancel.signal);
    await expect(writer.write(reader.header, reader.chunks())).rejects.toThrow("enough");
    expect(stream.writableLength).toBeLessThan(BYTES.length - reader.header.bytes);
  });
});

describe.skipIf(!hasFifos)("a named pipe (needs mkfifo)", () => {
  test("can supply a backup to verify and to restore once a writer opens it", async () => {
    const fifo = await newFifo();
    const dataDir = await newPath();
    expect(await Promise.all([verify(fifo), writeFile(fifo, BYTES)])).toMatchObject([{ keys: 94 }, undefined]);
    const [restored] = await Promise.all([restoreBackup(fifo, { dataDir }), writeFile(fifo, GZIPPED)]);
    expect(restored.keys).toBe(94);
  });

  test("whose other end is not open makes the caller wait until its AbortSignal is aborted", async () => {
    const timedOut = { name: "TimeoutError" };
    await expect(verify(await newFifo(), { signal: AbortSignal.timeout(60) })).rejects.toMatchObject(timedOut);
    await expect(openNamedPipe(await newFifo(), AbortSignal.timeout(60))).rejects.toMatchObject(timedOut);
  });
});
