/** Tests a node's periodic checks of its memory and its key file while the process has run out of file descriptors. */
import { execFileSync } from "node:child_process";
import { closeSync, openSync, writeFileSync } from "node:fs";
import { totalmem } from "node:os";
import { join } from "node:path";
import { beforeAll, describe, expect, test, vi } from "vitest";
import { openClusterKeys } from "../../../src/lib/node/transport/cluster-keys.ts";
import { cgroupLimitBytes } from "../../../src/lib/platform/cgroup-limit.ts";
import { ProcessMemory } from "../../../src/lib/platform/memory-meter.ts";
import { realClock } from "../../../src/lib/platform/real-clock.ts";
import { missingTools, skipNoteFor } from "../../support/tools.ts";
import { scratchFolder } from "../storage/scratch.ts";

const missing = missingTools("prlimit");
const HOUR_MS = 3_600_000;

function withoutDescriptors<T>(work: () => T): T {
  const taken: number[] = [];
  try {
    expect(() => {
      for (;;) taken.push(openSync("/dev/null", "r"));
    }).toThrow("EMFILE");
    return work();
  } finally {
    for (const descriptor of taken) closeSync(descriptor);
  }
}

/**
 * Returns a memory monitor whose limit is `container.limitBytes`. It also reads the real cgroup limit, so that it needs
 * a file descriptor as in production.
 */
function measured() {
  const container = { limitBytes: 3000 };
  const warn = vi.fn();
  const memory = new ProcessMemory(() => Math.min(cgroupLimitBytes(), container.limitBytes), { warn });
  return { container, warn, memory };
}

describe.skipIf(missing !== null)(`when the process has run out of file descriptors${skipNoteFor(missing)}`, () => {
  beforeAll(() => void execFileSync("prlimit", ["--pid", String(process.pid), "--nofile=256:"]));

  test("the memory monitor returns its previous measurement, and logs no warning", () => {
    const { container, warn, memory } = measured();
    const before = memory.read(0);
    expect(before.residentBytes).toBeGreaterThan(0);
    container.limitBytes = 4000;
    expect(withoutDescriptors(() => memory.read(HOUR_MS))).toEqual({ ...before, residentLimitBytes: 3000 });
    expect(memory.read(HOUR_MS + 1).residentLimitBytes).toBe(4000);
    expect(warn).not.toHaveBeenCalled();
  });

  test("a memory monitor without an earlier measurement warns once, and measures when descriptors are free again", () => {
    const { warn, memory } = measured();
    const unknown = { residentBytes: 0, residentLimitBytes: totalmem() };
    expect(withoutDescriptors(() => [memory.read(0), memory.read(1)])).toEqual([unknown, unknown]);
    expect(warn.mock.calls).toEqual([[{ reason: expect.stringContaining("EMFILE") }, expect.stringContaining("heap")]]);
    const after = memory.read(2);
    expect(after.residentBytes).toBeGreaterThan(0);
    expect(after.residentLimitBytes).toBe(3000);
  });

  test("the failure to read a changed file of cluster keys is logged once, and the file is read when descriptors are free again", () => {
    const file = join(scratchFolder(), "keys");
    const writeKeys = (count: number): void => writeFileSync(file, `${"ab".repeat(32)}\n`.repeat(count));
    writeKeys(1);
    let nowMs = 0;
    const log = vi.fn();
    const keys = openClusterKeys(file, { ...realClock, nowMs: () => (nowMs += HOUR_MS) }, log);
    writeKeys(2);
    expect(withoutDescriptors(() => [keys().length, keys().length])).toEqual([1, 1]);
    expect(log).toHaveBeenCalledOnce();
    expect(keys()).toHaveLength(2);
  });
});
