/** `npm run bench:manual`: which results count as measured, and how they reach the manual. */
import childProcess from "node:child_process";
import { EventEmitter } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { renderTable } from "../../bench/manual/pages.mjs";
import { isMeasured, measure, RUNS } from "../../bench/manual/runs.mjs";
import { TABLES } from "../../bench/manual/tables.mjs";
import { ROOT, readJson } from "../../scripts/project.mjs";

let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "graft-manual-"));
  return () => rmSync(folder, { recursive: true });
});

function store(run: string, file: string, text: string) {
  mkdirSync(join(folder, run));
  writeFileSync(join(folder, run, file), text);
}

describe("a table", () => {
  const oneRowOf = (name: string) => ({ ...TABLES[name], rows: TABLES[name].rows.slice(0, 1) });

  function storeNeighbours(etcdCases: object[]) {
    const ours = "reads, 100mbit, graft-ts:";
    const cases = [
      { name: `${ours} new terms`, rate: 0 },
      { name: `${ours} bystander's lost claims`, rate: 1 },
      { name: `${ours} bystander's failed calls`, rate: 2 },
      { name: `${ours} bystander's put`, n: 100, p50: 99.84, p99: 1102.6 },
      ...etcdCases,
    ];
    store("neighbours", "neighbours.json", JSON.stringify({ cases }));
  }

  test("has the rounded figures of a benchmark, a p99 only from 100 samples, and the command", () => {
    storeNeighbours([{ name: "reads, 100mbit, etcd: bystander's put", n: 99, p99: 24 }]);
    expect(renderTable(folder, oneRowOf("neighbours"), 0).split("\n").slice(2)).toEqual([
      "| 600 large gets | 0 | 1 | 2 | 100 | 99.8 | 1103 | – |",
      "",
      `\`${RUNS.neighbours}\``,
    ]);
  });

  test("is refused if a peer was skipped", () => {
    storeNeighbours([]);
    expect(() => renderTable(folder, oneRowOf("neighbours"), 0)).toThrow('lack a figure for the row "600 large gets"');
  });

  test("of the memory is refused if the quota has ended the filling", () => {
    const figures = { limitMib: 512, keys: 1000, storeMib: 400, peakMib: 420 };
    store("memory-small", "output.txt", JSON.stringify({ ...figures, refusedBy: "storeBytes" }));
    expect(() => renderTable(folder, oneRowOf("memory"), 0)).toThrow("lack a figure");
    writeFileSync(join(folder, "memory-small/output.txt"), JSON.stringify({ ...figures, refusedBy: "memory" }));
    expect(renderTable(folder, oneRowOf("memory"), 0)).toContain("| 100 B | 512 | 1000 | 400 | 420 |");
  });

  test("has the figures that a script has printed", () => {
    const lateMs = { n: 10_000, p50: 1500, p99: 2700, max: 2800 };
    store(
      "schedules",
      "output.txt",
      `${JSON.stringify({ lateMs, tickCpuMs: 5250, idleCpuPercent: 2, replicaMib: 129 })}\n`,
    );
    expect(renderTable(folder, oneRowOf("schedules"), 1)).toContain(
      "\n| graft-ts | 10000 | 1500 | 2700 | 2800 | 5.25 | 2 | 129 |\n",
    );
  });
});

describe("a run", () => {
  /** Measures a script that `runs.mjs` does not know. Its path is relative to bench/throughput. */
  async function measureScript(source: string) {
    writeFileSync(join(folder, "script.mjs"), source);
    RUNS.trial = relative(join(ROOT, "bench/throughput"), join(folder, "script.mjs"));
    return await measure(folder, "trial").finally(() => delete RUNS.trial);
  }

  test("counts as measured only when it has succeeded, and keeps nothing of a failed try", async () => {
    expect(await measureScript('console.log("half"); process.exitCode = 1;')).toBe(false);
    expect(isMeasured(folder, "trial")).toBe(false);

    expect(await measureScript('console.log("whole");')).toBe(true);
    expect(isMeasured(folder, "trial")).toBe(true);
    expect(readFileSync(join(folder, "trial/output.txt"), "utf8")).toBe("whole\n");
  });

  test.each([
    [true, false],
    [false, true],
  ])("of a benchmark that exits with 0 and has interrupted: %s counts as measured: %s", async (interrupted, counts) => {
    const spawn = vi.spyOn(childProcess, "spawn").mockImplementation((_program, args) => {
      writeFileSync(join(args.at(-1), "degraded.json"), JSON.stringify({ interrupted }));
      const child = new EventEmitter();
      queueMicrotask(() => child.emit("exit", 0));
      return child as never;
    });
    syncBuiltinESMExports();
    onTestFinished(() => {
      spawn.mockRestore();
      syncBuiltinESMExports();
    });
    expect([await measure(folder, "degraded"), isMeasured(folder, "degraded")]).toEqual([counts, counts]);
  });
});

describe.each([
  ["docs/reference/benchmarks.md", "README.md"],
  ["docs/zh/reference/benchmarks.md", "README.zh-CN.md"],
])("%s and %s", (...pages) => {
  const texts = pages.map((page) => readFileSync(join(ROOT, page), "utf8"));

  test("have each table once", () => {
    const names = [...texts.join().matchAll(/<!-- table (\S+) -->\n\|/g)].map(([, name]) => name);
    expect(names.sort()).toEqual(Object.keys(TABLES).sort());
  });

  test("have the figures of this release", () => {
    for (const text of texts) expect(text).toContain(`graft-ts ${readJson(join(ROOT, "package.json")).version} `);
  });
});
