/**
 * What the memory meter reads, and its limits. `test/e2e/memory.live.release.test.ts` runs the meter in a real node.
 */
import { getHeapSpaceStatistics } from "node:v8";
import { expect, onTestFinished, test, vi } from "vitest";
import { cgroupLimitBytes } from "../../../src/lib/platform/cgroup-limit.ts";
import { oldSpaceLimit, openMemoryMeter, ProcessMemory } from "../../../src/lib/platform/memory-meter.ts";

const MIB = 2 ** 20;

test("the meter reports the resident size, its limit and the old generation of the heap in bytes", () => {
  const rss = vi.spyOn(process.memoryUsage, "rss").mockReturnValue(123_456_789);
  onTestFinished(() => rss.mockRestore());
  const meter = openMemoryMeter(() => {}, { warn: () => {} } as never, 700 * MIB);
  onTestFinished(() => meter.close());
  const { heapBytes, ...resident } = meter.read();
  expect(resident).toMatchObject({ residentBytes: 123_456_789, residentLimitBytes: 700 * MIB });
  const oldSpace = getHeapSpaceStatistics().find((space) => space.space_name === "old_space");
  expect(heapBytes).toBeGreaterThan((oldSpace?.space_used_size ?? Number.NaN) / 2);
  expect(heapBytes).toBeLessThan(4 * process.memoryUsage().heapUsed);
});

test.each([
  [524, undefined, "", 524],
  [268, 12, "", 256],
  [640, 12, "--max-semi-space-size=128", 256],
  [640, undefined, "--max_semi_space_size=100", 256],
  [96, undefined, "--no-warnings --max-old-space-size=48", 48],
  [148, undefined, "--max-old-space-size=48 --max_old_space_size=100", 100],
])(
  "with a total heap limit of %i MiB, a young generation of %s and the flags '%s', the limit of the old space is %i MiB",
  (both, young, flags, old) => {
    expect(oldSpaceLimit(both * MIB, young, flags)).toBe(old * MIB);
  },
);

const UNLIMITED_V1 = "9223372036854771712";

test.each<[string, string, Record<string, string>]>([
  [
    "the hard limit of v1, not the soft one",
    "4:memory:/box",
    { "memory/box/memory.limit_in_bytes": "3000", "memory/box/memory.soft_limit_in_bytes": "128" },
  ],
  [
    "that of a v1 group that is mounted as the root",
    "5:cpu:/a\n4:memory:/docker/1f\n0::/",
    { "memory/memory.limit_in_bytes": "3000" },
  ],
  [
    "that of a hidden parent in v1",
    "4:memory:/task/1f",
    { "memory/memory.limit_in_bytes": UNLIMITED_V1, "memory/memory.stat": "rss 5\nhierarchical_memory_limit 3000" },
  ],
  ["memory.max of v2, not memory.low", "0::/", { "memory.max": "3000", "memory.high": "max", "memory.low": "128" }],
  ["memory.high if that is lower", "0::/", { "memory.max": "4000", "memory.high": "3000" }],
  [
    "that of a parent in v2",
    "0::/a.slice/b.service",
    { "a.slice/memory.max": "3000", "a.slice/b.service/memory.max": "max" },
  ],
])("the cgroup memory limit of the process is %s", (_, groups, files) => {
  const read = (path: string) => (path === "/proc/self/cgroup" ? groups : files[path.replace("/sys/fs/cgroup/", "")]);
  expect(cgroupLimitBytes((path) => `${read(path) ?? ""}\n`)).toBe(3000);
});

test("a process without cgroups has no limit", () => {
  expect(cgroupLimitBytes(() => "")).toBe(Number.POSITIVE_INFINITY);
});

test("the limit of cgroup v1 is found if the memory controller shares its hierarchy with others", () => {
  const files = {
    "/proc/self/cgroup": "12:cpuset,memory,hugetlb:/app\n",
    "/sys/fs/cgroup/memory/app/memory.limit_in_bytes": "3000\n",
  };
  expect(cgroupLimitBytes((path) => files[path] ?? "")).toBe(3000);
});

test("the meter takes the limit of the heap from NODE_OPTIONS", () => {
  vi.stubEnv("NODE_OPTIONS", "--max-old-space-size=48");
  onTestFinished(() => void vi.unstubAllEnvs());
  const meter = openMemoryMeter(() => {}, { warn: () => {} } as never, 700 * MIB);
  onTestFinished(() => meter.close());
  expect(meter.read().heapLimitBytes).toBe(48 * MIB);
});

test("the limit of the process is not looked up for each reading, and a changed limit is found later", () => {
  const limits = [1000, 2000];
  const memory = new ProcessMemory(() => limits.shift() ?? 0, { warn: () => {} });
  expect([0, 1, 3_600_000].map((nowMs) => memory.read(nowMs).residentLimitBytes)).toEqual([1000, 1000, 2000]);
});
