// Plays the stories of test/comparison on virtual time, with today's client and with the clients of releases,
// and marks what got worse.
//
//   npm run compare:jobs -- [VERSION...] [--story WORDS] [--seeds N]
//
// The default is the latest release. Schedules and shards live entirely in the client, so all clients
// use today's simulated node.
import { execFileSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { build } from "esbuild";
import { updateGeneratedCode } from "./generated-code.mjs";
import { ROOT, withScratchFolder } from "./project.mjs";
import { RELEASES } from "./releases.mjs";

/** Earlier versions lack options that the stories use. */
const FIRST_VERSION = "0.5.0";
const SEEDS_MAX = 1000;
const CLIENT = "src/lib/client/graft.ts";

function refuse(message) {
  process.stderr.write(`${message}\n`);
  process.exit(2);
}

function parseOptions() {
  const options = { story: { type: "string", default: "" }, seeds: { type: "string", default: "3" } };
  try {
    return parseArgs({ options, allowPositionals: true });
  } catch (error) {
    refuse(error.message);
  }
}

function checkedVersions(given) {
  const released = Object.keys(RELEASES);
  const allowed = released.slice(released.indexOf(FIRST_VERSION));
  const wrong = given.find((version) => !allowed.includes(version));
  if (wrong !== undefined) refuse(`The version ${wrong} cannot be compared. Use one of: ${allowed.join(", ")}`);
  return given.length > 0 ? given : allowed.slice(-1);
}

function checkedSeeds(text) {
  const seeds = Number(text);
  if (Number.isInteger(seeds) && seeds >= 1 && seeds <= SEEDS_MAX) return seeds;
  refuse(`--seeds must be a whole number from 1 to ${SEEDS_MAX}, but is ${text}.`);
}

/** Bundles a TypeScript module into `outfile`, and imports it. */
async function load(entry, outfile) {
  const options = { bundle: true, format: "esm", platform: "node", packages: "external", logLevel: "warning" };
  await build({ ...options, entryPoints: [entry], outfile, define: { __GRAFT_VERSION__: '"comparison"' } });
  return import(pathToFileURL(outfile).href);
}

async function loadRelease(version, scratch) {
  const folder = join(scratch, version);
  mkdirSync(folder);
  execFileSync("git", ["archive", "--output", join(folder, "sources.tar"), RELEASES[version]], { cwd: ROOT });
  execFileSync("tar", ["-xf", "sources.tar"], { cwd: folder });
  execFileSync(process.execPath, ["scripts/build.mjs", "--proto"], { cwd: folder });
  const { graftOver } = await load(join(folder, CLIENT), join(folder, "client.mjs"));
  return { version, graftOver };
}

const { values, positionals } = parseOptions();
const versions = checkedVersions(positionals);
const seeds = checkedSeeds(values.seeds);

await updateGeneratedCode();
await withScratchFolder(async (scratch) => {
  const { STORIES, compare } = await load(join(ROOT, "test/comparison/compare.ts"), join(scratch, "compare.mjs"));
  const titles = Object.keys(STORIES).filter((title) => title.includes(values.story));
  if (titles.length === 0) {
    process.stderr.write(`No story has "${values.story}" in its title:\n${Object.keys(STORIES).join("\n")}\n`);
    process.exitCode = 2;
    return;
  }
  const releases = await Promise.all(versions.map((version) => loadRelease(version, scratch)));
  process.stdout.write(`Each figure is the mean of ${seeds} seeds.\n`);
  for (const title of titles) process.stdout.write(`\n${await compare(title, releases, seeds)}\n`);
});
