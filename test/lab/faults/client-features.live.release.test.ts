/** Injects each kind of client fault while the client uses a lock, an election, a schedule, a shard or a watch. */
import { randomUUID } from "node:crypto";
import { describe, expect, onTestFinished, test } from "vitest";
import { startCluster } from "../../../src/lab/cluster/cluster.ts";
import type { Grant } from "../../../src/lib/client/claims/work.ts";
import type { Graft } from "../../../src/lib/client/graft.ts";

type Work = (grant: Grant) => unknown;

const QUIET = { drainMs: 0, onError: () => {} };
const SILENT = { debug() {}, info() {}, warn() {}, error() {} };
const DELAY_MS = 50;
const TICK_MS = 200;

const CLAIMS: Record<string, (graft: Graft, work: Work) => Promise<unknown>> = {
  lock: (graft, work) => graft.locks.request("lock", work),
  election: (graft, work) => graft.election("election").run(work),
  schedule: (graft, work) => graft.schedule("schedule", { everyMs: TICK_MS }).run(work, QUIET),
  // Each client also gets a shard of its own. Otherwise rebalancing could move the shared shard to the idle client,
  // even without a fault.
  shard: (graft, work) =>
    graft.shards("shards", ["shared", randomUUID()]).run((grant) => grant.shard === "shared" && work(grant), QUIET),
};

/**
 * The expected outcome of each fault: whether another client takes over (`moves`), whether the first holder notices
 * (`knows`), how its fenced write ends (`write`), and whether its watches still get changes (`watches`).
 */
const FAULTS = [
  { fault: "expire", moves: true, knows: true, write: "LOCK_LOST", watches: true },
  { fault: "pause", moves: true, knows: false, write: "LOCK_LOST", watches: false },
  { fault: "isolate", moves: true, knows: true, write: "LOCK_LOST", watches: false },
  { fault: "delay", moves: false, knows: false, write: "done", watches: true },
  { fault: "failNextWrite", moves: false, knows: false, write: "UNCERTAIN", watches: true },
] as const;

async function start(fault: (typeof FAULTS)[number]["fault"]) {
  const cluster = await startCluster({ size: 1, logLevel: "silent" });
  let finish = () => {};
  const finished = new Promise<void>((resolve) => (finish = resolve));
  onTestFinished(async () => {
    finish();
    await cluster.close();
  });
  // Only the test of isolation must wait for the client's lease to expire, so only that test gets a short TTL.
  const worker = await cluster.connect({ name: "worker", logger: SILENT, ttlMs: fault === "isolate" ? 3000 : 600_000 });
  const other = await cluster.connect({ name: "other", logger: SILENT });
  const faults = cluster.client("worker");
  const inject = () => {
    if (fault === "delay") return faults.delay(DELAY_MS);
    return fault === "failNextWrite" ? faults.failNextWrite({ executed: false }) : faults[fault]();
  };
  /**
   * Requests the lock, election, schedule or shard, and holds each grant until it is aborted. Returns the growing list
   * of grants.
   */
  const claim = (graft: Graft, feature: string): Grant[] => {
    const grants: Grant[] = [];
    const work: Work = (grant) => {
      grants.push(grant);
      return Promise.race([finished, new Promise((resolve) => grant.signal.addEventListener("abort", resolve))]);
    };
    CLAIMS[feature](graft, work).catch(() => undefined);
    return grants;
  };
  /**
   * Waits 2 * TICK_MS by the cluster's clock. That is long enough for a message that should not reach the client to
   * arrive.
   */
  const twoTicks = async () => {
    await other.kv.put("timer", "", { ttlMs: 2 * TICK_MS });
    await expect.poll(() => other.kv.get("timer")).toBeNull();
  };
  return { cluster, worker, other, inject, claim, twoTicks };
}

describe.for(FAULTS)("the client fault $fault", ({ fault, watches, ...expected }) => {
  test.for(Object.keys(CLAIMS))(
    "has the expected effect on whether the client keeps its %s and can still make a fenced write",
    async (feature) => {
      const { cluster, worker, other, inject, claim, twoTicks } = await start(fault);
      void worker.schedule("beside", { everyMs: TICK_MS }).run(() => {}, QUIET);
      const own = claim(worker, feature);
      await expect.poll(() => own).toHaveLength(1);
      const successors = claim(other, feature);
      await twoTicks();
      await inject();
      if (expected.moves) await expect.poll(() => own.length + successors.length).toBeGreaterThan(1);
      await twoTicks();
      const [{ signal, lost, kv }] = own;
      const knows = signal.aborted || lost.aborted;
      const moves = own.length + successors.length > 1;
      const write = await kv.put("late", "").then(
        () => "done",
        ({ code }) => code,
      );
      expect({ moves, knows, write }).toEqual(expected);
      expect((await other.kv.get("late")) !== null).toBe(write === "done");
      await cluster.heal();
      expect(lost.aborted).toBe(moves);
    },
  );

  test("may delay the client's watch, but the watch misses no change", async () => {
    const { cluster, worker, other, inject, twoTicks } = await start(fault);
    const seen: string[] = [];
    const watch = async () => {
      for await (const batch of worker.kv.watch({ prefix: "k" }))
        seen.push(...(batch.type === "reset" ? ["reset"] : batch.changes.map(({ key }) => key)));
    };
    watch().catch(() => undefined);
    await expect.poll(() => seen).toEqual(["reset"]);
    await inject();
    for (const key of ["k1", "k2"]) await other.kv.put(key, "");
    if (!watches) {
      await twoTicks();
      expect(seen).toEqual(["reset"]);
      await cluster.heal();
    }
    await expect.poll(() => seen).toEqual(["reset", "k1", "k2"]);
  });
});
