/** One transfer between a node's `BackupSource` and a client's `Download`, over an in-memory NATS server. */
import { randomBytes } from "node:crypto";
import { crc32 } from "node:zlib";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import {
  BACKUP_READS_MAX,
  BackupSource,
  IDLE_MS,
  TRANSFERS_MAX,
} from "../../../../src/lib/operations/backup/backup-source.ts";
import {
  Download,
  type DownloadOptions,
  READS_IN_FLIGHT,
  ReadSize,
} from "../../../../src/lib/operations/backup/download.ts";
import { CHUNK_BYTES_MAX, encodeRequest } from "../../../../src/lib/operations/backup/transfer-messages.ts";
import { OperatorChannel } from "../../../../src/lib/operations/operator/channel.ts";
import { listenToOperator } from "../../../../src/lib/operations/operator/listener.ts";
import type { Clock } from "../../../../src/lib/platform/clock.ts";
import { realClock } from "../../../../src/lib/platform/real-clock.ts";
import { configurationOfVoters } from "../../../../src/lib/raft/core/types.ts";
import type { PinnedSnapshot } from "../../../../src/lib/raft/ports/snapshots.ts";
import { useFakeHostTime } from "../../../support/fake-timers.ts";
import { MemoryNats } from "../../../support/memory-nats.ts";

const QUIET = { debug: () => undefined, info: () => undefined, warn: () => undefined, error: () => undefined };

/** The real clock has one timer for the whole thread, which must not be left armed on fake time. */
const CLOCK: Clock = {
  ...realClock,
  at(atMs, callback) {
    const timer = setTimeout(callback, atMs - realClock.nowMs());
    return { cancel: () => clearTimeout(timer) };
  },
};

function fixture(bytes = 300_000) {
  const data = randomBytes(bytes);
  const nats = new MemoryNats({ afterInput: queueMicrotask });
  const link = nats.connect();
  const channel = new OperatorChannel(nats.connect(), "c", undefined, CLOCK);
  const node = {
    pins: 0,
    releases: 0,
    hasStateMachine: false,
    reads: [] as number[],
    prepared: Promise.resolve(),
    diskReady: Promise.resolve(),
  };
  const snapshot: PinnedSnapshot = {
    meta: { last: { index: 9, term: 2 }, configuration: configurationOfVoters([]), bytes },
    dataCrc: crc32(data),
    async read(offset, length) {
      node.reads.push(length);
      await node.diskReady;
      return data.subarray(offset, offset + length);
    },
    async release() {
      node.pins -= 1;
      node.releases += 1;
    },
  };
  const pinCurrent = async (): Promise<PinnedSnapshot> => {
    await node.prepared;
    node.pins += 1;
    return snapshot;
  };
  const names = { clusterName: "c", nodeId: "n1", link };
  const source = new BackupSource({
    ...names,
    hasStateMachine: () => node.hasStateMachine,
    clock: { wallMs: () => 1000.5 },
    log: QUIET,
    running: () => ({ clusterId: "new", snapshots: { writtenBytes: 77, pinCurrent } }),
  });
  listenToOperator(
    { ...names, self: { id: "n1", incarnation: "00" }, log: () => undefined },
    { backup: source.handle },
  );
  function download(options: Partial<DownloadOptions> = {}): Download {
    const from = { channel, clusterId: "new", node: { id: "n1", incarnation: "00" } };
    const one = new Download({ ...from, timeoutMs: 10_000, ...options });
    // An open download would go on sending while later files run in this process.
    onTestFinished(() => one.close());
    return one;
  }
  return { data, node, link, channel, download };
}

async function copy(download: Download): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of download.chunks(await download.open())) chunks.push(chunk);
  return Buffer.concat(chunks);
}

const settled = (): Promise<void> => new Promise(setImmediate);
const fakeTimers = () => useFakeHostTime({ toFake: ["setTimeout", "clearTimeout", "performance"] });

test("a download receives the whole snapshot, and closing the download releases the snapshot on the node", async () => {
  const { data, node, download } = fixture();
  const one = download();
  expect((await one.open()).header).toMatchObject({
    clusterId: "new",
    nodeId: "n1",
    createdAtMs: 1000,
    last: { index: 9 },
  });
  expect((await copy(one)).equals(data)).toBe(true);
  expect(node.pins).toBe(1);
  one.close();
  await settled();
  expect(node.pins).toBe(0);
});

test("a transfer begins again if the state machine starts while its snapshot is prepared", async () => {
  const { node, download } = fixture();
  let finish = (): void => undefined;
  node.prepared = new Promise((resolve) => (finish = resolve));
  const opening = download().open();
  await settled();
  node.hasStateMachine = true;
  finish();
  expect((await opening).header.hasStateMachine).toBe(true);
  expect(node).toMatchObject({ pins: 1, releases: 1 });
});

test("a download fails if the snapshot's data has changed on the node's disk", async () => {
  const { data, download } = fixture();
  data.fill(0, 5000, 5100);
  await expect(copy(download())).rejects.toThrow("damaged on the node's disk");
});

test.each(["node", "client"])(
  "a download uses chunks that fit a small max_payload on the NATS server of the %s",
  async (side) => {
    const { data, node, link, channel, download } = fixture(20_000);
    Object.assign(side === "node" ? link : channel.link, { payloadBytesMax: 1024 });
    expect((await copy(download())).equals(data)).toBe(true);
    expect(Math.max(...node.reads)).toBe(1023);
  },
);

test("a download stops requesting chunks while its caller does not consume them", async () => {
  const { node, download } = fixture();
  const one = download();
  await one.chunks(await one.open()).next();
  await settled();
  expect(node.reads).toHaveLength(READS_IN_FLIGHT);
});

test("a download requests a chunk again if the reply was lost", async () => {
  fakeTimers();
  const { data, link, download } = fixture(100);
  const one = download();
  await one.open();
  const publish = vi.spyOn(link, "publish").mockReturnValueOnce(true);
  const copying = copy(one);
  await vi.advanceTimersByTimeAsync(3000);
  expect((await copying).equals(data)).toBe(true);
  expect(publish).toHaveBeenCalledTimes(3);
});

test("a download gets no answer from a node of another cluster that has the same cluster name and node id", async () => {
  fakeTimers();
  const { node, download } = fixture();
  const refused = expect(download({ clusterId: "old", timeoutMs: 1 }).open()).rejects.toMatchObject({
    code: "TIMED_OUT",
  });
  await vi.advanceTimersByTimeAsync(2000);
  await refused;
  expect(node.pins).toBe(0);
});

test("a download reports progress while the node writes its snapshot, and gives up when the snapshot stops growing", async () => {
  fakeTimers();
  const { node, download } = fixture();
  node.prepared = new Promise(() => undefined);
  const onProgress = vi.fn();
  const refused = expect(download({ onProgress }).open()).rejects.toThrow("has not grown for 60000 ms");
  await vi.advanceTimersByTimeAsync(61_000);
  await refused;
  expect(onProgress).toHaveBeenLastCalledWith({ bytes: 77, totalBytes: null });
});

describe("a node that supplies a backup", () => {
  test("releases the snapshot of a client that has vanished, and keeps that of a slow one", async () => {
    fakeTimers();
    const { node, download } = fixture();
    const vanished = download();
    const slow = download();
    const [ready] = await Promise.all([vanished.open(), slow.open()]);
    await vi.advanceTimersByTimeAsync(IDLE_MS - 1);
    await slow.open();
    await vi.advanceTimersByTimeAsync(1);
    expect(node.pins).toBe(1);
    await expect(vanished.chunks(ready).next()).rejects.toThrow("has ended the transfer");
    await expect(copy(slow)).resolves.toHaveLength(300_000);
  });

  test("keeps the snapshot for a client whose output is blocked, until that client closes the transfer", async () => {
    useFakeHostTime({ toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval", "performance"] });
    const { node, download } = fixture();
    const one = download();
    await one.chunks(await one.open()).next();
    await vi.advanceTimersByTimeAsync(3 * IDLE_MS);
    expect(node.pins).toBe(1);
    one.close();
    await settled();
    expect([node.pins, vi.getTimerCount()]).toEqual([0, 0]);
  });

  test("releases a snapshot that is finished after its client has left", async () => {
    const { node, download } = fixture();
    let finish = (): void => undefined;
    node.prepared = new Promise((resolve) => (finish = resolve));
    const one = download();
    const opening = one.open();
    await settled();
    one.close();
    await settled();
    finish();
    await opening;
    await settled();
    expect(node.pins).toBe(0);
  });

  test("refuses more than its limit of transfers, until one ends", async () => {
    const { download } = fixture();
    const open = Array.from({ length: TRANSFERS_MAX }, () => download());
    await Promise.all(open.map((one) => one.open()));
    await expect(download().open()).rejects.toMatchObject({ code: "OVERLOADED" });
    open[0]?.close();
    await expect(download().open()).resolves.toMatchObject({ type: "ready" });
  });

  test("refuses malformed requests, large reads, and too many reads at once", async () => {
    const { node, channel } = fixture();
    const ask = (fields: object) =>
      channel.request(
        "backup",
        { id: "n1" },
        encodeRequest({ type: "open", clusterId: "new", transfer: "t", ...fields }),
        60_000,
      );
    await ask({});
    const read = { type: "read", offset: 0, length: 1 };
    for (const wrong of [
      { type: "x" },
      { transfer: "a.b" },
      { ...read, offset: -1 },
      { ...read, length: CHUNK_BYTES_MAX + 1 },
    ])
      await expect(ask(wrong)).rejects.toMatchObject({ code: "INVALID_REQUEST" });
    let answer = (): void => undefined;
    node.diskReady = new Promise((resolve) => (answer = resolve));
    const admitted = Array.from({ length: BACKUP_READS_MAX }, () => ask(read));
    await expect(ask(read)).rejects.toMatchObject({ code: "OVERLOADED" });
    answer();
    await Promise.all(admitted);
  });
});

describe("the adaptive chunk size of a download", () => {
  /**
   * Simulates a download over a network link. Returns the longest time that a chunk was queued, and the link's
   * utilization.
   */
  function over(bytesPerMs: number, roundTripMs: number) {
    const size = new ReadSize();
    const inFlight: { length: number; sentMs: number; doneMs: number }[] = [];
    let nowMs = 0;
    let freeMs = 0;
    let bytes = 0;
    let queuedMs = 0;
    for (let count = 0; count < 2000; count++) {
      while (inFlight.length < READS_IN_FLIGHT) {
        const length = Math.min(size.bytes, CHUNK_BYTES_MAX);
        freeMs = Math.max(freeMs, nowMs) + length / bytesPerMs;
        queuedMs = Math.max(queuedMs, freeMs - nowMs);
        inFlight.push({ length, sentMs: nowMs, doneMs: freeMs + roundTripMs });
      }
      const { length = 0, sentMs = 0, doneMs = 0 } = inFlight.shift() ?? {};
      nowMs = doneMs;
      bytes = bytes + length;
      size.replied(length, doneMs - sentMs);
    }
    return { queuedMs, used: bytes / bytesPerMs / nowMs };
  }

  test.each([
    [5, 1],
    [10, 30],
    [100, 30],
    [1000, 1],
  ])(
    "fills a link of %i Mbit/s with a round trip of %i ms, but delays heartbeats by less than 150 ms",
    (mbits, roundTripMs) => {
      const { queuedMs, used } = over(mbits * 125, roundTripMs);
      expect(queuedMs).toBeLessThan(150);
      expect(used).toBeGreaterThan(0.9);
    },
  );

  test("shrinks when the link slows down, but not after a single pause", () => {
    const size = new ReadSize();
    size.replied(160_000, 1);
    for (let count = 0; count < READS_IN_FLIGHT; count++) size.replied(160_000, 500);
    expect(size.bytes).toBe(200_000);
    size.replied(200_000, 500);
    expect(size.bytes).toBe(100_000);
  });
});

test("a download succeeds even if a JetStream stream captures its requests and acknowledges each one first", async () => {
  const { data, link, download } = fixture();
  link.subscribe(
    "graft.c.operator.>",
    ({ reply }) => link.publish(reply, Buffer.from('{"stream":"audit","seq":1}')),
    () => {},
  );
  const one = download();
  expect((await copy(one)).equals(data)).toBe(true);
  one.close();
});
