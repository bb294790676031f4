/** What the endurance benchmark does when it is stopped, and when one of its two processes dies. */
import { type ChildProcess, fork } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { existsSync, mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { BenchRun } from "../../../bench/harness/bench.ts";
import { BenchRecorder } from "../../../bench/harness/record.ts";
import { catchUp } from "../../../bench/throughput/endurance.ts";
import type { Requester } from "../../../src/lib/client/session/requester.ts";
import { createClientCodec } from "../../../src/lib/wire/listener-codec.ts";

const OK = createClientCodec().encodeResponse({ type: "ok", index: 1, result: new Uint8Array() });

const request = (): Promise<unknown> =>
  new Promise((resolve) => setTimeout(resolve, 100, { kind: "reply", bytes: OK }));

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test("Ctrl-C while a follower is catching up causes no unhandled rejection", async () => {
  const unheard = vi.fn();
  process.on("unhandledRejection", unheard);
  const stop = new AbortController();
  const child = Object.assign(new EventEmitter(), {
    send(order: string) {
      if (order === "replace it") setTimeout(() => stop.abort(), 100);
      else setTimeout(() => child.emit("message", { type: "lost", node: "n2" }), 100);
    },
  });
  const run = { record: new BenchRecorder(), signal: stop.signal } as unknown as BenchRun;
  const ended = catchUp({ request } as unknown as Requester, run, child as unknown as ChildProcess);
  const brokenOff = expect(ended).rejects.toThrow("interrupted");
  await vi.advanceTimersByTimeAsync(10_000);
  await brokenOff;
  vi.useRealTimers();
  await new Promise((resolve) => setImmediate(resolve)); // Node reports unhandled rejections before this resolves.
  process.off("unhandledRejection", unheard);
  expect(unheard).not.toHaveBeenCalled();
});

test("the benchmark fails instead of waiting forever when its cluster process dies", async () => {
  const child = Object.assign(new EventEmitter(), { send: () => child.emit("exit", null, "SIGKILL") });
  const run = { record: new BenchRecorder(), signal: new AbortController().signal } as unknown as BenchRun;
  const ended = expect(
    catchUp({ request } as unknown as Requester, run, child as unknown as ChildProcess),
  ).rejects.toThrow("exited unexpectedly");
  await vi.advanceTimersByTimeAsync(10_000);
  await ended;
});

test("the cluster process exits and removes its data when the benchmark disconnects", async () => {
  vi.useRealTimers();
  const dataDir = mkdtempSync(join(tmpdir(), "graft-bench-test-"));
  const program = fileURLToPath(new URL("../../../dist/bench.js", import.meta.url));
  const cluster = fork(program, ["endurance-cluster", JSON.stringify({ nodes: 1, snapshotEvery: 1000, dataDir })]);
  const exited = once(cluster, "exit");
  while ((await once(cluster, "message"))[0].type !== "started");
  expect(existsSync(join(dataDir, "n1"))).toBe(true);
  cluster.disconnect();
  expect(await exited).toEqual([0, null]);
  expect(existsSync(dataDir)).toBe(false);
});
