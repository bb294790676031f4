import { createHook } from "node:async_hooks";
import { expect, test, vi } from "vitest";
import { freeIfLarge } from "../../../src/lib/platform/large-buffers.ts";

const KIB = 1024;

test("freeIfLarge detaches a large buffer, but not a small one or a view of part of a larger one", () => {
  const all = [Buffer.allocUnsafe(64 * KIB), Buffer.allocUnsafe(100), new Uint8Array(128 * KIB).subarray(0, 64 * KIB)];
  for (const bytes of all) freeIfLarge(bytes);
  expect(all.map(({ length }) => length)).toEqual([0, 100, 64 * KIB]);
});

test("given a view of a large buffer, freeIfLarge detaches the buffer only if few enough bytes lie outside the view", () => {
  const all = [64, 65].map((unused) => new Uint8Array(64 * KIB + unused).subarray(0, 64 * KIB));
  for (const bytes of all) freeIfLarge(bytes, 64);
  expect(all.map(({ length }) => length)).toEqual([0, 64 * KIB]);
});

test("the first call of freeIfLarge starts nothing that a simulation would take for real I/O", async () => {
  vi.resetModules();
  const fresh = await import("../../../src/lib/platform/large-buffers.ts");
  const started: string[] = [];
  const hook = createHook({ init: (_, type) => void started.push(type) }).enable();
  fresh.freeIfLarge(new Uint8Array(64 * KIB));
  hook.disable();
  expect(started).toEqual([]);
});
