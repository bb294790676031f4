/** The runs behind the figures of the manual, and how one of them is measured. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, renameSync, rmSync } from "node:fs";
import { delimiter, join } from "node:path";
import { ROOT, readJson } from "../../scripts/project.mjs";

const DEPLOYED = "deployed --peers etcd,jetstream,redlock --runs 3 --seconds 2";
const SWEEP = "failover --case pause --election-timeout 150-300,500-1000 --nodes 3,5,7 --simulated";

/**
 * Maps the name of each run, which is also the folder of its results, to its command. A command that begins with a file
 * name is a script in bench/throughput. Any other one holds the arguments of `npm run bench`.
 */
export const RUNS = {
  signals: "deployed --peers etcd,jetstream --runs 5 --trials 1 --case kill,stop,term",
  failover: "failover --case crash,cut-in,nats-lost,nats-restart --trials 9",
  "go-graft": "failover --peers graft --trials 6",
  succession: "coordination --trials 9 --broker nats-server",
  figure16: "figure16 --case 150-150,150-155,150-200,12-24 --trials 20",
  client: `${DEPLOYED} --case puts,web-puts,gets,memory,latency,lock-latency,large`,
  fleet: `${DEPLOYED} --case fleet-puts,fleet-locks,lock,fan-out`,
  idle: "deployed --peers etcd,jetstream --runs 1 --seconds 2 --case idle",
  neighbours: "neighbours --lines 100mbit --case reads,writes,watches,resumes,burst,locks",
  degraded: "degraded",
  schedules: "schedules.mjs graft 10000",
  bullmq: "schedules.mjs bullmq 10000",
  growth: "scale --case keys,clients --keys 1000000 --trials 1",
  "memory-small": "memory.mjs 512 100",
  "memory-medium": "memory.mjs 512 1000",
  "memory-large": "memory.mjs 1024 100000",
  "memory-overwritten": "memory.mjs 2048 204800 --overwrites 6000",
  counter: "typed-machine.mjs counter",
  "map-small": "typed-machine.mjs map 1000",
  "map-medium": "typed-machine.mjs map 100000",
  "map-large": "typed-machine.mjs map 1000000",
  "queue-small": "typed-machine.mjs queue 1000",
  "queue-medium": "typed-machine.mjs queue 100000",
  "queue-large": "typed-machine.mjs queue 1000000",
  "map-redis": "typed-machine.mjs redis 1000000",
  change: "live-queries.mjs change",
  commands: "live-queries.mjs commands",
  seed: "simulate.mjs",
  sweep: `${SWEEP} --lang en`,
  "sweep-zh": `${SWEEP} --lang zh`,
  timing: "timing --rtt 80ms --sync 20ms --pause 700ms --live-trials 0 --lang en",
};

/**
 * @typedef {keyof typeof RUNS} Run
 * @typedef {Record<string, any>} Case A case of a benchmark's JSON, or a line that a script has printed.
 */

/** The current etcd and nats-server are built into this folder. */
export const SERVERS = join(ROOT, ".ci/cache");

const OUTPUT = "output.txt";

/** @type {(run: Run) => boolean} */
const isScript = (run) => RUNS[run].split(" ")[0].endsWith(".mjs");

/**
 * Returns the path of a file that the option `--out` of a benchmark has written.
 * @type {(folder: string, run: Run, extension: string) => string}
 */
export const outFile = (folder, run, extension) => join(folder, run, `${RUNS[run].split(" ")[0]}.${extension}`);

/** @type {(folder: string, run: Run) => boolean} */
export const isMeasured = (folder, run) => existsSync(join(folder, run));

/** @type {(folder: string, run: Run) => Case[]} */
export function casesOf(folder, run) {
  if (!isScript(run)) return readJson(outFile(folder, run, "json")).cases;
  const output = readFileSync(join(folder, run, OUTPUT), "utf8");
  const lines = output.trim().split("\n");
  return lines.map((line) => JSON.parse(line));
}

/**
 * Measures a run, and returns whether it has succeeded. An interrupted benchmark writes its results so far, and even
 * exits with 0. Those results must not pass for a whole run, so the folder gets the run's name only after a success.
 * @type {(folder: string, run: Run) => Promise<boolean>}
 */
export async function measure(folder, run) {
  const unfinished = join(folder, `${run}.unfinished`);
  rmSync(unfinished, { recursive: true, force: true });
  mkdirSync(unfinished);
  const [first, ...rest] = RUNS[run].split(" ");
  const args = isScript(run)
    ? [join(ROOT, "bench/throughput", first), ...rest]
    : [join(ROOT, "dist/bench.js"), first, ...rest, "--out", unfinished];
  const output = openSync(join(unfinished, OUTPUT), "w");
  const env = { ...process.env, PATH: SERVERS + delimiter + process.env.PATH };
  const [status] = await once(spawn(process.execPath, args, { env, stdio: ["ignore", output, "inherit"] }), "exit");
  closeSync(output);
  const isWhole = status === 0 && (isScript(run) || !readJson(join(unfinished, `${first}.json`)).interrupted);
  if (isWhole) renameSync(unfinished, join(folder, run));
  return isWhole;
}
