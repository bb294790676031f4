// `npm run soak`: searches for bugs with fresh seeds for a given time. It exits with code 1 if a job fails, and prints
// the commands that repeat the failed jobs.
import { spawnSync } from "node:child_process";
import { randomInt } from "node:crypto";
import { parseArgs } from "node:util";
import { ROOT } from "../project.mjs";
import { soakParts } from "./parts.mjs";
import { runParts } from "./schedule.mjs";

const USAGE = "npm run soak -- [--minutes N] [--seed S]";
const MINUTES_MAX = 10_000;
const SEED_MAX = 1_000_000_000;

const print = (line) => process.stdout.write(`${line}\n`);

function wholeNumber(option, text, max) {
  if (/^[1-9]\d*$/.test(text) && Number(text) <= max) return Number(text);
  throw new RangeError(`--${option} must be a whole number from 1 to ${max}, but is ${text}.`);
}

function readOptions() {
  try {
    const { values } = parseArgs({ options: { minutes: { type: "string" }, seed: { type: "string" } } });
    const { minutes = "20", seed = String(randomInt(1, SEED_MAX)) } = values;
    return { minutes: wholeNumber("minutes", minutes, MINUTES_MAX), seed: wholeNumber("seed", seed, SEED_MAX) };
  } catch (error) {
    process.stderr.write(`${error.message}\n${USAGE}\n`);
    process.exit(2);
  }
}

function run(command, part) {
  print(`\n== ${part} (after ${Math.round(process.uptime())} s)\n${command}`);
  return spawnSync(command, { cwd: ROOT, shell: true, stdio: ["ignore", "inherit", "inherit"] }).status === 0;
}

const { minutes, seed } = readOptions();
const title = `npm run soak -- --minutes ${minutes} --seed ${seed}`;
print(title);
if (!run("node scripts/build.mjs --bundles", "build")) process.exit(1);
const results = runParts(await soakParts(seed), minutes * 60_000, { run, nowMs: () => performance.now() });

print(`\n== ${title} took ${Math.round(process.uptime())} s`);
for (const { name, passed, failed } of results) print(`${name}: ${passed.length} passed, ${failed.length} failed`);
const failures = results.flatMap(({ failed }) => failed);
print(
  failures.length === 0 ? "The soak passed." : `FAILED. These commands repeat the failures:\n${failures.join("\n")}`,
);
process.exitCode = failures.length === 0 ? 0 : 1;
