/** Checks that the thread meter turns the ns of Linux's `schedstat` into ms. */
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { expect, onTestFinished, test, vi } from "vitest";
import { openThreadMeter } from "../../../src/lib/platform/thread-meter.ts";

test("the meter reports the first field as the time that the thread ran, and the second as its wait, both in ms", () => {
  // The descriptor is real, so that the meter can close it on a system without `schedstat` too.
  const descriptor = fs.openSync(import.meta.filename, "r");
  const open = vi.spyOn(fs, "openSync").mockReturnValue(descriptor);
  const read = vi
    .spyOn(fs, "readSync")
    .mockImplementation((_, buffer: Buffer) => buffer.write("7185250000 42500000 311\n"));
  syncBuiltinESMExports();
  const meter = openThreadMeter();
  const use = meter.read();
  open.mockRestore();
  read.mockRestore();
  syncBuiltinESMExports();
  onTestFinished(() => meter.close());
  expect(use).toEqual({ ranMs: 7185.25, waitedMs: 42.5 });
});

test("the meter reports the time of this thread exactly if the host has schedstat, and nothing once it is closed", () => {
  const meter = openThreadMeter();
  expect(meter.read() !== null).toBe(fs.existsSync("/proc/thread-self/schedstat"));
  meter.close();
  expect(meter.read()).toBeNull();
});
