/**
 * One namespace floods a cluster of three processes with default options, and then uses up each of its limits. An
 * application in another namespace holds a lock, waits for it, watches and writes all the time.
 *
 * Under `npm run soak` each flood is larger and lasts longer, and the limits keep the values of a new namespace.
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { connect, connectOperator, type Graft, type NamespaceLimits } from "../../src/index.ts";
import { NEW_NAMESPACE_LIMITS } from "../../src/lib/store/limits.ts";
import { eventually } from "../support/eventually.ts";
import { GraftCluster } from "../support/graft-cluster.ts";
import { repeats } from "../support/repeats.ts";
import { Holder } from "./upgrade-holder.ts";
import { Load } from "./upgrade-load.ts";

const IS_FULL = repeats(false, true);
const FLOOD_MS = IS_FULL ? 10_000 : 500;
const FLOODS = ["large puts", "small puts", "large reads", "watches", "locks", "connections"];
const MIB = 2 ** 20;

const LIMITS: NamespaceLimits = IS_FULL
  ? NEW_NAMESPACE_LIMITS
  : {
      ...NEW_NAMESPACE_LIMITS,
      ephemeralKeys: 20,
      leases: 20,
      holders: 50,
      waiters: 50,
      watchers: 50,
      sessions: 30,
      storeBytes: 6 * MIB,
      resultBytes: MIB,
      historyBytes: MIB,
    };

/**
 * For each limit, the outcomes that flooder.mjs must report when it exceeds that limit. Some limits refuse nothing: old
 * sessions and results expire instead, and a full history resets watches.
 */
const BEYOND: Record<keyof NamespaceLimits, string[]> = {
  leaseTtlMs: ["leaseTtlMs"],
  transactionOperations: ["transactionOperations"],
  ephemeralKeys: ["ephemeralKeys", "ok"],
  leases: ["leases", "ok"],
  holders: ["holders", "ok"],
  waiters: ["ok", "waiters"],
  watchers: ["watchers"],
  sessions: ["ok"],
  resultBytes: ["ok"],
  historyBytes: ["ok", "reset"],
  storeBytes: ["ok", "storeBytes"],
};

/** Returns a function that lets flooder.mjs perform one step, and resolves to the distinct outcomes of its calls. */
async function startFlooder(servers: string, namespace: string): Promise<(step: object) => Promise<string[]>> {
  const program = fileURLToPath(new URL("flooder.mjs", import.meta.url));
  const child = fork(program, [JSON.stringify({ servers, namespace, scale: IS_FULL ? 10 : 2 })], { execArgv: [] });
  onTestFinished(() => void child.kill("SIGKILL"));
  const exit = new AbortController();
  child.on("exit", () => exit.abort());
  await once(child, "message", exit);
  return async (step) => {
    child.send(step);
    return (await once(child, "message", exit))[0];
  };
}

/**
 * Checks that a new client can still take one of each resource that has a limit, and can resume a watch from `cursor`.
 */
async function expectServed(graft: Graft, cursor: string): Promise<void> {
  const { kv, locks } = graft;
  const watch = kv.watch({ prefix: "new/", after: cursor });
  const lock = await locks.acquire("new");
  const [changed, outcome] = await Promise.all([
    watch.next(),
    locks.request("new", () => "granted"),
    kv.put("new/key", new Uint8Array(250 * 1024), { ephemeral: true }).finally(lock.release),
  ]);
  expect(outcome).toBe("granted");
  expect(changed.value).toMatchObject({ type: "changes", changes: [{ type: "put", key: "new/key" }] });
  await graft.close();
}

test("while one namespace floods the leader and exceeds its limits, the clients of another namespace keep their locks and watches, and their calls succeed", {
  timeout: 330_000,
}, async () => {
  const cluster = await GraftCluster.start();
  onTestFinished(() => cluster.close());
  const access = { cluster: "graft", servers: cluster.url };
  const operator = await connectOperator(access);
  onTestFinished(() => operator.close());
  await eventually(() => Promise.all(["noisy", "quiet"].map((name) => operator.createNamespace(name))));
  const leader = cluster.leader();
  const connectQuiet = async (): Promise<Graft> => {
    const graft = await connect({ ...access, namespace: "quiet" });
    onTestFinished(() => graft.close());
    return graft;
  };
  const [graft, successor, flooder] = await Promise.all([
    connectQuiet(),
    connectQuiet(),
    startFlooder(cluster.url, "noisy"),
  ]);
  // flooder.mjs uses the same lock name in its own namespace, which must not affect this lock.
  const holder = await Holder.start(graft, "lock");
  await holder.watch();
  const nextToken = successor.locks.request(holder.name, ({ fencingToken }) => fencingToken);
  nextToken.catch(() => undefined); // A test that fails earlier closes the client.
  const load = new Load([graft]);

  const expectUndisturbedBy = async (step: object, outcomes: unknown): Promise<void> => {
    const watch = graft.kv.watch({ prefix: "new/" });
    const { cursor } = (await watch.next()).value ?? { cursor: "" };
    await watch.return();
    expect(await flooder(step), `the outcomes of ${JSON.stringify(step)}`).toEqual(outcomes);
    await Promise.all([expectServed(await connectQuiet(), cursor), holder.expectIntact(), load.progress(1)]);
    expect(await graft.locks.query()).toMatchObject([{ name: holder.name, holderCount: 1, waiterCount: 1 }]);
  };
  // On a slow machine, some calls of a flood time out.
  for (const flood of FLOODS) await expectUndisturbedBy({ flood, forMs: FLOOD_MS }, expect.arrayContaining(["ok"]));
  await operator.setLimits("noisy", LIMITS);
  for (const [limit, outcomes] of Object.entries(BEYOND))
    await expectUndisturbedBy({ limit, max: Reflect.get(LIMITS, limit) }, outcomes);

  await load.stop();
  await load.verify(graft);
  const written = await graft.kv.put("end", "v");
  await holder.sees({ revision: written });
  load.verifyWatched(holder.changes);
  for (const client of [graft, successor]) expect(client.stats()).toMatchObject({ claimsLost: 0 });
  await graft.close();
  expect(await nextToken).toBeGreaterThan(written);
  expect(cluster.leader()).toBe(leader);
});
