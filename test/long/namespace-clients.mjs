/**
 * The clients of namespaces.alone.release.test.ts, which run in a network namespace of their own. The parent calls
 * the functions of `calls` over IPC.
 *
 * There is one client for each NATS server. Each has a worker that creates keys and reads them back,
 * and one that takes a lock.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { connect } from "../../dist/index.js";

const PAUSE_MS = 10;

/** The revision of each acknowledged write, by key. */
const acknowledged = new Map();
const uncertain = new Set();
const violations = [];
/** The number of rounds without a failure, for each worker. */
const rounds = [];
let failures = [];
let clients = [];
let workers = [];
let isStopped = false;
let lastToken = 0;

async function write(graft, key) {
  const outcome = await graft.kv.compareAndSet(key, { type: "absent" }, key).catch((error) => {
    if (error.code === "UNCERTAIN") uncertain.add(key);
    throw error;
  });
  if (!outcome.done) return violations.push(`the write of ${key} was executed twice`);
  acknowledged.set(key, outcome.revision);
  if ((await graft.kv.get(key))?.revision !== outcome.revision) violations.push(`a read of ${key} missed its write`);
}

const lock = (graft) =>
  graft.locks.request("lock", ({ fencingToken }) => {
    if (!(fencingToken > lastToken)) violations.push(`the token ${fencingToken} came after ${lastToken}`);
    lastToken = fencingToken;
  });

async function work(round) {
  const worker = rounds.push(0) - 1;
  for (let count = 0; !isStopped; count += 1) {
    try {
      await round(`load/${worker}/${count}`);
      rounds[worker] += 1;
    } catch (error) {
      failures.push(`${error.code}: ${error.message}`);
    }
    await sleep(PAUSE_MS);
  }
}

const calls = {
  async get(url) {
    const response = await fetch(url, { signal: AbortSignal.timeout(5000) });
    return { status: response.status, body: await response.text() };
  },
  async start(urls) {
    clients = await Promise.all(urls.map((servers) => connect({ cluster: "graft", servers })));
    workers = clients.flatMap((graft) => [work((key) => write(graft, key)), work(() => lock(graft))]);
  },
  rounds: () => rounds,
  takeFailures() {
    const taken = failures;
    failures = [];
    return taken;
  },
  /** Stops the workers, and compares the store's contents with the writes that were acknowledged to them. */
  async finish() {
    isStopped = true;
    await Promise.all(workers);
    const stored = new Map();
    for (let after = ""; after !== null; ) {
      const page = await clients[0].kv.list({ prefix: "load/", after });
      for (const { key, revision } of page.items) stored.set(key, revision);
      after = page.next;
    }
    for (const [key, revision] of acknowledged) if (stored.get(key) !== revision) violations.push(`${key} is lost`);
    for (const key of stored.keys())
      if (!acknowledged.has(key) && !uncertain.has(key)) violations.push(`${key} was refused, but is stored`);
    return { violations, writes: acknowledged.size };
  },
};

process.on("message", async ({ id, name, args }) => {
  try {
    process.send({ id, value: await calls[name](...args) });
  } catch (error) {
    process.send({ id, error: error.message });
  }
});
