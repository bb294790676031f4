/**
 * Writes the tables and charts of docs/reference/benchmarks.md and its translation from benchmark results.
 * `doc-tables.mjs` defines them.
 *
 *   node bench/manual/write-docs.mjs RESULTS                            uses the results in the folder RESULTS
 *   node bench/manual/write-docs.mjs --measure RESULTS                  runs the benchmarks first; use an idle host
 *   node bench/manual/write-docs.mjs --measure --only RUN,RUN RESULTS   runs only these benchmarks
 *
 * With `--measure`, `--together` starts the runs at the same time, which suits those that mostly wait. `--released DIR`
 * is passed on to `deployed`.
 *
 * A table stands between `<!-- table NAME -->` and `<!-- end -->`. It is left unchanged unless
 * RESULTS holds all its runs.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { CHARTS, RUNS, TABLES } from "./doc-tables.mjs";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const { version } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));

/** @type {(version: string) => number} */
const majorOf = (version) => Number.parseInt(version.slice(1), 10);

/** The languages, in the order of the texts in `doc-tables.mjs`. */
const LANGUAGES = [
  {
    file: "reference/benchmarks.md",
    host: ({ node, cpu }) => `The figures are for graft-ts ${version} on Node ${node.slice(1)} and ${cpu}.`,
    runtime: ({ node }) => `Measured with graft-ts ${version} on Node ${majorOf(node)}.`,
  },
  {
    file: "zh/reference/benchmarks.md",
    host: ({ node, cpu }) => `测量对象是 graft-ts ${version}，环境为 Node ${node.slice(1)} 和 ${cpu}。`,
    runtime: ({ node }) => `用 graft-ts ${version} 在 Node ${majorOf(node)} 上测得。`,
  },
];

/** With fewer samples, the 99th percentile is merely the maximum. */
const P99_SAMPLES_MIN = 100;

/** @type {(value: number) => string} */
const rounded = (value) => (value >= 100 ? String(Math.round(value)) : String(Number(value.toPrecision(3))));

/** @type {(folder: string, run: string, extension: string) => string} */
const resultPath = (folder, run, extension) => join(folder, run, `${RUNS[run].split(" ")[0]}.${extension}`);

/** @type {(result: import("../harness/result-file.ts").ResultFile, cell: import("./doc-tables.mjs").Cell) => string} */
function figure({ bench, cases }, cell) {
  if (cell === null) return "–";
  const [casePart, field] = cell;
  const found = cases.find(({ name }) => name.includes(casePart));
  const value = found?.[field];
  if (value === undefined) throw new Error(`The results of ${bench} have no ${field} for "${casePart}".`);
  return field === "p99" && found.n < P99_SAMPLES_MIN ? "–" : rounded(value);
}

/**
 * Returns null unless the run is complete.
 * @type {(folder: string, run: string) => import("../harness/result-file.ts").ResultFile | null}
 */
function resultOf(folder, run) {
  const path = resultPath(folder, run, "json");
  const result = existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : null;
  return result?.interrupted ? null : result;
}

/**
 * Returns a table followed by the commands of its runs, or null if a result is missing. `named` holds the runs that the
 * page has named already. The first table also names the host, and each of the others its versions.
 * @type {(folder: string, table: import("./doc-tables.mjs").Table, language: number, named: Set<string>) => string | null}
 */
function render(folder, { head, rows, note }, language, named) {
  const results = new Map([...new Set(rows.map(({ run }) => run))].map((run) => [run, resultOf(folder, run)]));
  if ([...results.values()].includes(null)) return null;
  const lines = rows.map(({ label, run, cells }) => {
    const figures = cells.map((cell) => figure(results.get(run), cell));
    return `| ${label[language]} | ${figures.join(" | ")} |`;
  });
  const [first] = results.values();
  const { host, runtime } = LANGUAGES[language];
  const origin = named.size === 0 ? host(first) : runtime(first);
  const commands = [...results.keys()].filter((run) => !named.has(run)).map((run) => `\`${RUNS[run]}\``);
  for (const run of results.keys()) named.add(run);
  const rule = `|${"---|".repeat(head[language].split(" | ").length)}`;
  const table = [`| ${head[language]} |`, rule, ...lines].join("\n");
  return [table, ...commands, origin, ...(note === undefined ? [] : [note(first, language)])].join("\n\n");
}

/** @type {(folder: string, file: string, language: number) => void} */
function writePage(folder, file, language) {
  const path = join(ROOT, "docs", file);
  const named = new Set();
  const text = readFileSync(path, "utf8").replace(/<!-- table (\S+) -->[\s\S]*?<!-- end -->/g, (old, name) => {
    const table = render(folder, TABLES[name], language, named);
    if (table !== null) return `<!-- table ${name} -->\n${table}\n<!-- end -->`;
    process.stderr.write(`${file}: the table "${name}" is unchanged, because a result is missing.\n`);
    return old;
  });
  writeFileSync(path, text);
}

/**
 * A run that fails does not stop the others.
 * @type {(folder: string, run: string, released: string | undefined) => Promise<void>}
 */
async function measure(folder, run, released) {
  process.stderr.write(`${run}: npm run bench -- ${RUNS[run]}\n`);
  const args = [...RUNS[run].split(" "), "--out", join(folder, run)];
  if (released !== undefined && args[0] === "deployed") args.push("--released", released);
  const [status] = await once(
    spawn(process.execPath, [join(ROOT, "dist/bench.js"), ...args], { stdio: "inherit" }),
    "exit",
  );
  if (status === 0) return;
  process.stderr.write(`The run ${run} exited with ${status}.\n`);
  process.exitCode = 1;
}

const options = {
  measure: { type: "boolean" },
  only: { type: "string" },
  together: { type: "boolean" },
  released: { type: "string" },
};
const { values, positionals } = parseArgs({ options, allowPositionals: true });
const [folder] = positionals;
const runs = values.only?.split(",") ?? Object.keys(RUNS);
if (folder === undefined) throw new Error("Name the folder of the results.");
if (!runs.every((run) => Object.hasOwn(RUNS, run))) throw new Error(`--only accepts ${Object.keys(RUNS).join(", ")}.`);

if (!values.measure && Object.keys(values).length > 0) throw new Error("The other options need --measure.");

if (values.together) await Promise.all(runs.map((run) => measure(folder, run, values.released)));
else if (values.measure) for (const run of runs) await measure(folder, run, values.released);
for (const [language, { file }] of LANGUAGES.entries()) writePage(folder, file, language);
for (const [name, run] of Object.entries(CHARTS)) {
  const chart = resultPath(folder, run, "svg");
  if (existsSync(chart)) copyFileSync(chart, join(ROOT, "docs/images", name));
}
