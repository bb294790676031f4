/** Runs `graft timing` and the benchmarks with a setting, at the smallest size. Only lower bounds of times are checked. */
import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

const run = (line: string, ...more: string[]): Promise<{ code: unknown; stdout: string }> =>
  new Promise((resolve) => {
    execFile(process.execPath, [...line.split(" "), ...more], (error, stdout) =>
      resolve({ code: error?.code ?? 0, stdout }),
    );
  });

const SMALL = "--duration 5s --trials 1 --threads 1";
const SLOW = { timeout: 180_000 };

test(
  "graft timing ends with the flags of the stable setting, checks it live, and writes JSON and a chart",
  SLOW,
  async () => {
    const out = await mkdtemp(join(tmpdir(), "graft-timing-"));
    onTestFinished(() => rm(out, { recursive: true }));
    const sweep = "--rtt 100ms --election-timeout 150,1s --heartbeat 50 --live-duration 1s --live-trials 1";
    const { code, stdout } = await run(`dist/graft.js timing ${SMALL} ${sweep} --lang en --out`, out);
    expect(stdout).toMatch(/Rule: .* --election-timeout 1000ms-2000ms --heartbeat 50ms\n$/s);
    const { results, live } = JSON.parse(await readFile(join(out, "timing.json"), "utf8"));
    expect(results).toMatchObject([{ isStable: false }, { isStable: true }]);
    expect(live.crash.p50).toBeGreaterThanOrEqual(100);
    expect(code).toBe(live.isStable ? 0 : 3);
    expect((await readFile(join(out, "timing.svg"), "utf8")).match(/--election-timeout/g)).toHaveLength(2);
  },
);

test("the timing benchmark says so if no setting works", SLOW, async () => {
  const result = await run(
    `dist/bench.js --lang zh timing ${SMALL} --rtt 400ms --election-timeout 500 --heartbeat 100`,
  );
  expect(result).toEqual({ code: 3, stdout: expect.stringContaining("没有一组配置") });
});

test.each([
  ["failover --case nats-lost --trials 1 --rtt 100ms", 100],
  ["election --trials 1 --nodes 2 --rtt 200ms", 200],
  ["heartbeat --case idle --trials 2 --nodes 2 --election-timeout 2s-3s --heartbeat 300ms", 200],
])("%s measures at least %d ms", SLOW, async (line, leastMs) => {
  const { cases } = JSON.parse((await run(`dist/bench.js ${line} --json`)).stdout);
  expect(cases[0].max).toBeGreaterThanOrEqual(leastMs);
});
