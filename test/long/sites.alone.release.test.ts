/**
 * Compares the sites of a test cluster with real ones: three nats-servers whose routes pass through delaying proxies.
 * Both lose the leader's site, with a client in it.
 */
import { expect, onTestFinished, test } from "vitest";
import { startCluster } from "../../src/lab/cluster/cluster.ts";
import { missingTools, skipNoteFor } from "../support/tools.ts";
import { startRoutedSites } from "./routed-sites.ts";

const layout = { sites: { eu: 2, us: 2, asia: 1 }, rttMs: { "eu:us": 80, "eu:asia": 150, "us:asia": 150 } };
/** A report that crossed the partition would bring a new leader in half a second, long before these timeouts. */
const timing = { electionTimeoutMinMs: 2000, electionTimeoutMaxMs: 3000, heartbeatMs: 100 };
const CLIENT = { callTimeoutMs: 2000, ttlMs: 10_000 };
const IDS = ["n1", "n2", "n3", "n4", "n5"];
const OUTSIDE = IDS.slice(2);
const LASTING = { forMs: null, force: true };
const missing = missingTools("nats-server");

async function startModel() {
  const cluster = await startCluster({ ...layout, timing, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  return {
    node: (id: string) => cluster.node(id),
    onStateChange: (listener) =>
      cluster.observe((event) => event.type === "stateChange" && listener(event.node, event.to)),
    connect: (site: string, options: object) => cluster.connect({ site, ...options }),
    isolate: (site: string) => cluster.site(site).isolate(LASTING),
    disconnect: (id: string) => cluster.node(id).disconnect(LASTING),
    heal: () => cluster.heal(),
  };
}

const outcomeOf = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => "success",
    ({ code }) => code,
  );

async function leadFromEurope(cluster): Promise<void> {
  const leaders = () => Promise.all(IDS.map(async (id) => (await cluster.node(id).report()).leader));
  await expect
    .poll(async () => {
      const [leader] = await leaders();
      if (leader !== null && leader !== "n1") await outcomeOf(cluster.node(leader).transferLeadership("n1"));
      return leaders();
    })
    .toEqual(IDS.map(() => "n1"));
}

async function fastestPutMs({ kv }): Promise<number> {
  const timesMs = [];
  while (timesMs.length < 5) {
    const beganMs = performance.now();
    await kv.put("timed", "");
    timesMs.push(performance.now() - beganMs);
  }
  return Math.min(...timesMs);
}

/** Returns what the clients see when eu is cut off. With `leaderEnds`, the leader's connection then ends too. */
async function loseEurope(cluster, leaderEnds: boolean) {
  await leadFromEurope(cluster);
  const inside = await cluster.connect("eu", CLIENT);
  const outside = await cluster.connect("us", { ...CLIENT, callTimeoutMs: 30_000 });
  // The client in us is one round trip from the leader, and the leader another from its majority.
  expect(await fastestPutMs(outside)).toBeGreaterThan(2 * 80 - 5);
  const lock = await inside.locks.acquire("job");
  const granted = outside.locks.request("job", () => (lock.lost.aborted ? "after the loss" : "before the loss"));
  const led = new Promise<void>((resolve) => {
    cluster.onStateChange((node: string, to: string) => to === "leader" && OUTSIDE.includes(node) && resolve());
  });

  const cutMs = performance.now();
  await cluster.isolate("eu");
  if (leaderEnds) await cluster.disconnect("n1");
  const calls = { put: outcomeOf(inside.kv.put("inside", "")), get: outcomeOf(inside.kv.get("timed")) };
  await led;
  const ledMs = performance.now() - cutMs;
  // The last heartbeat may have come one interval before the cut. The pre-vote and the vote both need asia.
  expect(ledMs).toBeGreaterThan(timing.electionTimeoutMinMs - timing.heartbeatMs + 2 * 150);

  const seen = {
    put: await calls.put,
    get: await calls.get,
    granted: await granted,
    lock: lock.lost.reason?.code,
    laterPut: await outcomeOf(inside.kv.put("later", "")),
    laterGet: await outcomeOf(inside.kv.get("timed")),
    putOutside: await outcomeOf(outside.kv.put("outside", "")),
  };
  await cluster.heal();
  await expect.poll(() => outcomeOf(inside.kv.get("outside"))).toBe("success");
  return seen;
}

test.for([
  { leaderEnds: false, leader: "goes on" },
  { leaderEnds: true, leader: "loses its connection" },
])(
  `an isolated site whose leader $leader gives its client the same errors as behind real routes, and nobody leads before the timeout${skipNoteFor(missing)}`,
  { skip: missing !== null, timeout: 180_000 },
  async ({ leaderEnds }) => {
    const real = await loseEurope(await startRoutedSites(layout, timing), leaderEnds);
    expect(real).toMatchObject({
      put: "UNCERTAIN",
      lock: "LOCK_LOST",
      granted: "after the loss",
      putOutside: "success",
    });
    expect(await loseEurope(await startModel(), leaderEnds)).toEqual(real);
  },
);
