// Measures live queries on three nodes. It needs Linux and nats-server, and prints one line of JSON for each row.
//   node bench/throughput/live-queries.mjs delay|change|commands
// - delay: from a command to its live query, beside a put to its `kv.watch`, and a linearizable read.
// - change: from a command to the last of many live queries, and the CPU time that this costs.
// - commands: one client's commands, one after another, while another process has many live queries.
import { fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { connect } from "../../dist/index.js";
import { machineSite } from "./machine-site.mjs";
import { clearClusterVariables, cpuMsOf } from "./processes.mjs";
import { startWatchers } from "./watchers.mjs";

const DEFINITION = `{
  initial: () => ({ count: 0 }),
  commands: { add: (state) => (state.count += 1) },
  queries: { count: (state, _input) => state.count },
}`;

const ONE = { clients: 1, each: 1, areEqual: false };
const THOUSAND = { ...ONE, each: 1000 };
const SPREAD = { ...ONE, clients: 100, each: 10 };

const DELAY_SAMPLES = 500;
const CHANGE_SAMPLES = 100;
const COMMANDS_MS = 4000;
const WARM_UP_SHARE = 0.2;

const CASES = { delay, change, commands };
const [name] = process.argv.slice(2);
if (!Object.hasOwn(CASES, name)) {
  process.stderr.write(`usage: node bench/throughput/live-queries.mjs ${Object.keys(CASES).join("|")}\n`);
  process.exit(2);
}

clearClusterVariables();
const { servers, children, startNode } = await machineSite(join(import.meta.dirname, "../../dist"), DEFINITION);
const nodes = await Promise.all(["n1", "n2", "n3"].map(startNode));
const open = () => connect({ cluster: "graft", servers, callTimeoutMs: 60_000 });
const writer = await open();
const { add } = writer.machine().commands;
await add();
await CASES[name]();
process.stdout.write("", () => process.exit(0));

function print(row) {
  const rounded = (_, value) => (typeof value === "number" ? Number(value.toFixed(2)) : value);
  process.stdout.write(`${JSON.stringify(row, rounded)}\n`);
}

function summaryOf(timesMs) {
  const sorted = timesMs.toSorted((a, b) => a - b);
  const percentile = (share) => sorted[Math.ceil(share * sorted.length) - 1];
  return { n: sorted.length, p50Ms: percentile(0.5), p99Ms: percentile(0.99) };
}

async function timeMsOf(call) {
  const startMs = performance.now();
  await call();
  return performance.now() - startMs;
}

/** The measures take turns, so that a change of the host's speed affects them alike. */
async function delay() {
  const reader = await open();
  const { queries, watch } = reader.machine();
  const untilSeen = async (results, write) => {
    const next = results.next();
    await sleep(5);
    let written;
    const tookMs = await timeMsOf(() => {
      written = write();
      return next;
    });
    await written;
    return tookMs;
  };
  const keys = reader.kv.watch({ key: "key" });
  const counts = watch.count();
  await Promise.all([keys.next(), counts.next()]);
  const measures = {
    "put to kv.watch": () => untilSeen(keys, () => writer.kv.put("key", "value")),
    "command to live query": () => untilSeen(counts, add),
    put: () => sleep(5).then(() => timeMsOf(() => writer.kv.put("other", "value"))),
    "linearizable query": () => sleep(5).then(() => timeMsOf(queries.count)),
  };
  const rows = Object.entries(measures).map(([measure, take]) => ({ measure, take, timesMs: [] }));
  for (let sample = 0; sample < (1 + WARM_UP_SHARE) * DELAY_SAMPLES; sample++)
    for (const { take, timesMs } of rows) timesMs.push(await take());
  for (const { measure, timesMs } of rows) print({ measure, ...summaryOf(timesMs.slice(-DELAY_SAMPLES)) });
}

/** Each change meets live queries that have been waiting, because the pause after it outlasts their cooldown. */
async function change() {
  const nodesCpuMs = () => nodes.reduce((sum, node) => sum + cpuMsOf(node), 0);
  for (const load of [ONE, { ...ONE, each: 100 }, THOUSAND, { ...THOUSAND, areEqual: true }, SPREAD]) {
    const watchers = await startWatchers(open, load);
    const sample = async (count) => {
      const timesMs = [];
      while (timesMs.length < count) {
        timesMs.push(await timeMsOf(() => Promise.all([watchers.untilAllHaveNext(), add()])));
        await sleep(5 + 4 * timesMs.at(-1));
      }
      return timesMs;
    };
    await sample(WARM_UP_SHARE * CHANGE_SAMPLES);
    const before = { nodesMs: nodesCpuMs(), clientsMs: cpuMsOf(process) };
    const timesMs = await sample(CHANGE_SAMPLES);
    const nodesCpuPerChangeMs = (nodesCpuMs() - before.nodesMs) / CHANGE_SAMPLES;
    const clientsCpuPerChangeMs = (cpuMsOf(process) - before.clientsMs) / CHANGE_SAMPLES;
    print({ ...load, ...summaryOf(timesMs), nodesCpuPerChangeMs, clientsCpuPerChangeMs });
    await watchers.close();
  }
}

async function commands() {
  const sendFor = async (forMs) => {
    const timesMs = [];
    for (const endMs = performance.now() + forMs; performance.now() < endMs; ) timesMs.push(await timeMsOf(add));
    return timesMs;
  };
  await sendFor(COMMANDS_MS);
  for (const load of [{ ...ONE, clients: 0 }, ONE, THOUSAND, SPREAD]) {
    const watchers = fork(join(import.meta.dirname, "watchers-process.mjs"), [servers, JSON.stringify(load)]);
    children.push(watchers);
    watchers.on("exit", (code) => code === null || process.exit(1));
    const countResults = async () => {
      const answer = once(watchers, "message");
      watchers.send("count");
      return (await answer)[0];
    };
    await once(watchers, "message");
    await sendFor(WARM_UP_SHARE * COMMANDS_MS);
    const resultsBefore = await countResults();
    const timesMs = await sendFor(COMMANDS_MS);
    const results = (await countResults()) - resultsBefore;
    const perSecond = (count) => (1000 * count) / COMMANDS_MS;
    const resultsPerSecondEach = perSecond(results) / Math.max(1, load.clients * load.each);
    print({ ...load, ...summaryOf(timesMs), commandsPerSecond: perSecond(timesMs.length), resultsPerSecondEach });
    watchers.kill("SIGKILL");
  }
}
