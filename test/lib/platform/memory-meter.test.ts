/** The limits that the memory meter finds. `test/e2e/memory.live.test.ts` runs the meter in a real node. */
import { expect, test } from "vitest";
import { oldSpaceLimit, residentLimit } from "../../../src/lib/platform/memory-meter.ts";

const MIB = 2 ** 20;

test.each([
  [524, undefined, "", 524],
  [268, 12, "", 256],
  [96, undefined, "--no-warnings --max-old-space-size=48", 48],
  [148, undefined, "--max-old-space-size=48 --max_old_space_size=100", 100],
])("a heap of %i MiB with a young generation of %s and the flags '%s' may hold %i MiB", (both, young, flags, old) => {
  expect(oldSpaceLimit(both * MIB, young, flags)).toBe(old * MIB);
});

test("the limit of the process is that of its container, or else the memory of the host", () => {
  expect([512, undefined, 0, 2 ** 64].map((bytes) => residentLimit(bytes, 4096))).toEqual([512, 4096, 4096, 4096]);
});
