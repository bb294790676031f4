/**
 * The application that overloads its namespace in namespace-flood.alone.release.test.ts. Over IPC, the parent names a
 * kind of flood to send or a limit to exceed. The reply lists the outcomes of the calls: "ok", an error code, or the
 * name of the limit that refused a call.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { connect as connectNats } from "@nats-io/transport-node";
import { connect } from "../../dist/index.js";

/** `scale` multiplies the number of calls in one round of a flood. */
const { servers, namespace, scale } = JSON.parse(process.argv[2]);
const LARGE = new Uint8Array(250 * 1024);
const connection = await connectNats({ servers });

/**
 * The state of the step that the parent last requested. Its flood continues, and its clients keep their locks and
 * watches, until the parent requests the next step.
 */
let clients = [];
let outcomes = new Set();
let stop = new AbortController();
let flooding = Promise.resolve();

/** Connects a client with very long timeouts, so that it reaches a limit even on a slow machine. */
async function open(options = { connection }) {
  const graft = await connect({ cluster: "graft", namespace, ttlMs: 600_000, callTimeoutMs: 300_000, ...options });
  clients.push(graft);
  return graft;
}

const outcomeOf = (error) => error.values?.limit ?? error.code ?? String(error);

/** Records the outcome of a call, unless the call ended only after the parent's next request had aborted it. */
async function note(call) {
  const seen = outcomes;
  const { signal } = stop;
  const outcome = await call.then(() => "ok", outcomeOf);
  if (!signal.aborted) seen.add(outcome);
}

const times = (count, make) => Array.from({ length: count }, (_, at) => make(at));

/** Starts all calls at once. */
const all = (count, call) => Promise.all(times(count, (at) => note(call(at))));

/**
 * Starts the calls 50 at a time, for calls that each connect a client. Thousands of clients that connect at once would
 * only time out.
 */
async function inBatches(count, call) {
  for (let from = 0; from < count; from += 50) await all(Math.min(50, count - from), (at) => call(from + at));
}

/**
 * Starts all calls at once, and resolves when the first one ends. This is for calls that wait forever unless refused.
 */
const untilOneEnds = (count, call) => Promise.race(times(count, (at) => note(call(at))));

async function follow(watch) {
  for await (const _ of watch);
}

/** The kinds of flood, by name. Each function sends one round of calls. */
const floods = {
  "large puts": ({ kv }, signal) => all(20 * scale, (at) => kv.put(`large/${at % 16}`, LARGE, { signal })),
  "small puts": ({ kv }, signal) => all(2000 * scale, (at) => kv.put(`small/${at % 500}`, "v", { signal })),
  "large reads": ({ kv }, signal) => all(100 * scale, () => kv.get("large/0", { signal })),
  async watches({ kv }, signal) {
    const watches = times(200 * scale, () => kv.watch({ prefix: "config", signal }));
    await all(watches.length, (at) => watches[at].next());
    await note(kv.put("config", LARGE.subarray(0, 20_000), { signal }));
    await all(watches.length, (at) => watches[at].next().finally(() => watches[at].return()));
  },
  locks: ({ locks }, signal) => all(200 * scale, (at) => locks.request(`lock/${at % 50}`, { signal }, () => undefined)),
  connections: (_, signal) =>
    all(10 * scale, async (at) => {
      const graft = await connect({ cluster: "graft", namespace, servers });
      const work = ({ kv }) => kv.get("large/0", { signal });
      await graft.locks.request(`own/${at}`, { signal }, work).finally(() => graft.close());
    }),
};

async function repeat(round, graft, signal) {
  while (!signal.aborted) await round(graft, signal);
}

/** For each namespace limit, a function that tries to exceed it. `max` is the value of the limit. */
const excesses = {
  leaseTtlMs: async (_, max) => note((await open({ connection, ttlMs: max + 1 })).locks.acquire("lock")),
  transactionOperations: ({ kv }, max) =>
    note(kv.transact({ write: times(max + 1, (at) => ({ put: `small/${at}`, value: "v" })) })),
  ephemeralKeys: ({ kv }, max) => all(max + 1, (at) => kv.put(`ephemeral/${at}`, "v", { ephemeral: true })),
  leases: (_, max) => inBatches(max + 1, async (at) => (await open()).locks.acquire(`own/${at}`, { drainMs: 0 })),
  holders: ({ locks }, max) => all(max + 1, (at) => locks.acquire(`lock/${at}`, { drainMs: 0 })),
  async waiters({ locks }, max) {
    await note(locks.acquire("lock", { drainMs: 0 }));
    await untilOneEnds(max + 1, () => locks.acquire("lock", { drainMs: 0 }));
  },
  watchers: ({ kv }, max) => untilOneEnds(max + 1, (at) => follow(kv.watch({ prefix: `tenant/${at}/` }))),
  sessions: (_, max) => inBatches(max + 1, async () => (await open()).kv.put("small/0", "v")),
  /**
   * Fills the session with large cached results: a failed compare-and-set returns the value that it found, and the
   * session keeps that result.
   */
  resultBytes: (_, max) =>
    all(Math.ceil(max / LARGE.length) + 1, async () =>
      (await open()).kv.compareAndSet("large/0", { type: "absent" }, "v"),
    ),
  async historyBytes({ kv }, max) {
    const { cursor } = (await kv.watch({ prefix: "config" }).next()).value;
    await all(Math.ceil(max / LARGE.length) + 1, () => kv.put("large/0", LARGE));
    outcomes.add((await kv.watch({ prefix: "config", after: cursor }).next()).value.type);
  },
  storeBytes: ({ kv }, max) => all(Math.ceil(max / LARGE.length), (at) => kv.put(`filler/${at}`, LARGE)),
};

async function perform({ flood, forMs, limit, max }) {
  stop.abort();
  await Promise.all([flooding, ...clients.map((graft) => graft.close())]);
  clients = [];
  outcomes = new Set();
  stop = new AbortController();
  const graft = await open({ servers });
  if (limit !== undefined) return excesses[limit](graft, max);
  flooding = repeat(floods[flood], graft, stop.signal);
  do await sleep(forMs);
  while (!outcomes.has("ok"));
}

process.on("disconnect", () => process.exit(0));
process.on("message", (step) => perform(step).then(() => process.send([...outcomes].sort())));
process.send("started");
