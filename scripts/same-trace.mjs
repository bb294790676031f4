// Runs the same seeds in this version of Node and in others, and fails if the traces differ.
//   node scripts/same-trace.mjs PATH_OF_NODE...
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";

const SEEDS = ["--seeds", "2", "--seed", "2001", "--threads", "1", "--json"];

const SIMULATE = fileURLToPath(new URL("../dist/simulate.js", import.meta.url));

/** The last line of the output is the summary. */
const traceHash = (node) => {
  const printed = execFileSync(node, [SIMULATE, ...SEEDS], { encoding: "utf8" });
  return JSON.parse(printed.trim().split("\n").at(-1)).traceHash;
};

const here = traceHash(process.execPath);
for (const node of process.argv.slice(2)) {
  const there = traceHash(node);
  process.stdout.write(`${node}: ${there}, ${process.version}: ${here}\n`);
  if (there !== here) process.exitCode = 1;
}
