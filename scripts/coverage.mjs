// `npm run coverage [-- FILE...]`: runs the tests of `npm test`, or the given files, and prints how much of each
// source folder they have run. The settings of the provider are in vitest.config.ts.
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join, relative, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { parseCLI } from "vitest/node";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const VITEST = join(ROOT, "node_modules/vitest/vitest.mjs");
const SUMMARY = join(ROOT, "coverage/coverage-summary.json");
const MEASURES = ["lines", "branches", "functions"];

/** A file counts for its folder and for each folder above it. */
function filesByFolder(summary) {
  const folders = new Map();
  for (const [path, counts] of Object.entries(summary)) {
    if (path === "total") continue;
    for (let folder = dirname(relative(ROOT, path)); folder !== "."; folder = dirname(folder)) {
      const name = folder.replaceAll(sep, "/");
      if (!folders.has(name)) folders.set(name, []);
      folders.get(name).push(counts);
    }
  }
  return folders;
}

function percentOf(files, measure) {
  const sum = (field) => files.reduce((result, file) => result + file[measure][field], 0);
  return sum("total") === 0 ? "-" : `${((100 * sum("covered")) / sum("total")).toFixed(1)}%`;
}

const print = (line) => process.stdout.write(`${line}\n`);

function printRow(name, cells) {
  print(name.padEnd(48) + cells.map((cell) => cell.padStart(11)).join(""));
}

function printReport(summary) {
  const folders = filesByFolder(summary);
  printRow("folder", MEASURES);
  for (const name of [...folders.keys()].sort()) {
    const percents = MEASURES.map((measure) => percentOf(folders.get(name), measure));
    printRow(name, percents);
  }
  print("\nCode in worker threads and child processes is not counted. The lines are in coverage/index.html.");
}

const given = process.argv.slice(2);
const { filter, options } = parseCLI(["vitest", "run", ...given]);
const projects = filter.length > 0 || options.project !== undefined ? [] : ["--project", "quick*"];
const run = spawnSync(process.execPath, [VITEST, "run", "--coverage", ...projects, ...given], { stdio: "inherit" });
if (existsSync(SUMMARY)) printReport(JSON.parse(readFileSync(SUMMARY, "utf8")));
process.exitCode = run.status ?? 1;
