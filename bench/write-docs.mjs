/**
 * Writes the tables and charts of docs/reference/benchmarks.md and its translation from benchmark results. `doc-tables.mjs` defines them.
 *
 *   node bench/write-docs.mjs RESULTS                            uses the results in the folder RESULTS
 *   node bench/write-docs.mjs --measure RESULTS                  runs the benchmarks first; use an otherwise idle host
 *   node bench/write-docs.mjs --measure --only RUN,RUN RESULTS   runs only these benchmarks
 *
 * A table stands between `<!-- table NAME -->` and `<!-- end -->`. It is left unchanged unless RESULTS holds all its runs.
 */
import { spawnSync } from "node:child_process";
import { copyFileSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { CHARTS, RUNS, TABLES } from "./doc-tables.mjs";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const { version } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));

/** The languages, in the order of the texts in `doc-tables.mjs`. */
const LANGUAGES = [
  {
    file: "reference/benchmarks.md",
    conditions: (host, load) => ` (graft-ts ${version}, ${host.join(", ")}, load ${load})`,
  },
  {
    file: "zh/reference/benchmarks.md",
    conditions: (host, load) => `（graft-ts ${version}，${host.join("，")}，负载 ${load}）`,
  },
];

/** With fewer samples, the 99th percentile is merely the maximum. */
const P99_SAMPLES_MIN = 100;

/** @type {(value: number) => string} */
const rounded = (value) => (value >= 100 ? String(Math.round(value)) : String(Number(value.toPrecision(3))));

/** @type {(folder: string, run: string, extension: string) => string} */
const resultPath = (folder, run, extension) => join(folder, run, `${RUNS[run].split(" ")[0]}.${extension}`);

/** @type {(result: import("./result-file.ts").ResultFile, cell: import("./doc-tables.mjs").Cell) => string} */
function figure({ bench, cases }, cell) {
  if (cell === null) return "–";
  const [casePart, field, presence] = cell;
  const found = cases.find(({ name }) => name.includes(casePart));
  const value = found?.[field];
  if (value === undefined && presence === "optional") return "–";
  if (value === undefined) throw new Error(`The results of ${bench} have no ${field} for "${casePart}".`);
  return field === "p99" && found.n < P99_SAMPLES_MIN ? "–" : rounded(value);
}

/**
 * Returns a table followed by the command and conditions of each of its runs, or null if a result is missing.
 * @type {(folder: string, table: import("./doc-tables.mjs").Table, language: number) => string | null}
 */
function render(folder, { head, rows, note }, language) {
  const paths = new Map(rows.map(({ run }) => [run, resultPath(folder, run, "json")]));
  if (![...paths.values()].every((path) => existsSync(path))) return null;
  const results = new Map([...paths].map(([run, path]) => [run, JSON.parse(readFileSync(path, "utf8"))]));
  const lines = rows.map(({ label, run, cells }) => {
    const figures = cells.map((cell) => figure(results.get(run), cell));
    return `| ${label[language]} | ${figures.join(" | ")} |`;
  });
  const sources = [...results].map(([run, { cpu, node, options, loadBefore, load }]) => {
    const loads = `${loadBefore.toFixed(1)}→${load.toFixed(1)}`;
    const command = RUNS[run].replace(/--runs \d+/, `--runs ${options.runs}`);
    return `- \`${command}\`${LANGUAGES[language].conditions([`Node ${node.slice(1)}`, cpu], loads)}`;
  });
  const rule = `|${"---|".repeat(head[language].split(" | ").length)}`;
  const notes = note === undefined ? [] : [...results.values()].flatMap((result) => [note(result, language), ""]);
  return [`| ${head[language]} |`, rule, ...lines, "", ...notes, ...sources].join("\n");
}

/** @type {(folder: string, file: string, language: number) => void} */
function writePage(folder, file, language) {
  const path = join(ROOT, "docs", file);
  const text = readFileSync(path, "utf8").replace(/<!-- table (\S+) -->[\s\S]*?<!-- end -->/g, (old, name) => {
    const table = render(folder, TABLES[name], language);
    if (table !== null) return `<!-- table ${name} -->\n${table}\n<!-- end -->`;
    process.stderr.write(`${file}: the table "${name}" is unchanged, because a result is missing.\n`);
    return old;
  });
  writeFileSync(path, text);
}

/** @type {(folder: string, run: string) => void} */
function measure(folder, run) {
  process.stderr.write(`${run}: npm run bench -- ${RUNS[run]}\n`);
  const args = [join(ROOT, "dist/bench.js"), ...RUNS[run].split(" "), "--out", join(folder, run)];
  const { status } = spawnSync(process.execPath, args, { stdio: "inherit" });
  if (status !== 0) throw new Error(`The run ${run} exited with ${status}.`);
}

const options = { measure: { type: "boolean" }, only: { type: "string" } };
const { values, positionals } = parseArgs({ options, allowPositionals: true });
const [folder] = positionals;
const runs = values.only?.split(",") ?? Object.keys(RUNS);
if (folder === undefined) throw new Error("Name the folder of the results.");
if (!runs.every((run) => Object.hasOwn(RUNS, run))) throw new Error(`--only accepts ${Object.keys(RUNS).join(", ")}.`);

if (values.measure) for (const run of runs) measure(folder, run);
for (const [language, { file }] of LANGUAGES.entries()) writePage(folder, file, language);
for (const [name, run] of Object.entries(CHARTS)) {
  const chart = resultPath(folder, run, "svg");
  if (existsSync(chart)) copyFileSync(chart, join(ROOT, "docs/images", name));
}
