/**
 * Measures all figures of the manual on this host, and writes them into its pages:
 *
 *   npm run bench:manual
 *
 * The results are kept in a folder of this release, and a run that is there already is not measured again. So the same
 * command goes on after an interruption. No page is written until every run has succeeded.
 */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { arch, cpus } from "node:os";
import { join, relative } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { ROOT, readJson } from "../../scripts/project.mjs";
import { writePages } from "./pages.mjs";
import { isMeasured, measure, RUNS, SERVERS } from "./runs.mjs";

const GO_PACKAGES = { "nats-server": "github.com/nats-io/nats-server/v2", etcd: "go.etcd.io/etcd/server/v3" };

/** @type {(text: string) => boolean} */
const say = (text) => process.stderr.write(`${text}\n`);

/** @type {(status: number, text: string) => never} */
function exit(status, text) {
  say(text);
  process.exit(status);
}

/** @type {(program: string, ...args: string[]) => string} */
function outputOf(program, ...args) {
  try {
    return execFileSync(program, args, { cwd: ROOT, encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] });
  } catch (error) {
    return exit(1, `The benchmarks need ${program}: ${error.message}`);
  }
}

/** @type {(program: string) => string} */
const versionOf = (program) => /\d+\.\d+\.\d+/.exec(outputOf(program, "--version"))[0];

/**
 * Builds the current servers, and returns what is measured where. A benchmark would only skip a peer whose server
 * is missing, so this also fails at once if one is.
 * @type {() => import("./pages.mjs").Origin}
 */
function prepare() {
  say("Building etcd and nats-server.");
  for (const [name, path] of Object.entries(GO_PACKAGES))
    outputOf("go", "build", "-C", `.ci/${name}`, "-o", join(SERVERS, name), path);
  // `degraded` compiles the launcher that delays the syncs.
  outputOf("cc", "--version");
  return {
    release: readJson(join(ROOT, "package.json")).version,
    node: process.versions.node,
    cpu: `${cpus().length} x ${cpus()[0].model} (${arch()})`,
    etcd: versionOf(join(SERVERS, "etcd")),
    nats: versionOf(join(SERVERS, "nats-server")),
    redis: versionOf("redis-server"),
    bullmq: readJson(join(ROOT, "node_modules/bullmq/package.json")).version,
  };
}

if (process.argv.length > 2) exit(2, `This command takes no arguments, but got "${process.argv[2]}".`);

const origin = prepare();
const folder = join(SERVERS, `benchmarks-${origin.release}`);
const shown = relative(ROOT, folder);
const originFile = join(folder, "origin.json");
if (existsSync(originFile) && !isDeepStrictEqual(readJson(originFile), origin))
  exit(
    1,
    `The results in ${shown} are of another processor or other versions. Delete that folder to measure everything again.\n` +
      `They have ${readFileSync(originFile, "utf8")}\nThis run has ${JSON.stringify(origin)}`,
  );
mkdirSync(folder, { recursive: true });
writeFileSync(originFile, JSON.stringify(origin));

const runs = Object.keys(RUNS);
const failed = [];
for (const [at, run] of runs.entries()) {
  const isDone = isMeasured(folder, run);
  say(`${at + 1}/${runs.length} ${run}: ${isDone ? "measured earlier" : RUNS[run]}`);
  if (!isDone && !(await measure(folder, run))) failed.push(run);
}
if (failed.length > 0) exit(1, `No page was written, because these runs have failed: ${failed.join(", ")}.`);

writePages(folder, origin);
say(`The pages are written. To measure a run again, delete its folder in ${shown}.`);
