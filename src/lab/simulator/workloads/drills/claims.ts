/** The drills of a lock that passes on, because its holder has released it or has died (docs/locks.md). */
import type { TimeBound } from "./bounds.ts";
import type { Drill, DrillClient } from "./drill.ts";
import { transferBound } from "./leadership.ts";

/** The leader looks for overdue leases, and for holders that have disconnected, at these intervals. */
const SCAN_MS = 10;
const PRESENCE_MS = 100;
/** Some waits outlast the three seconds of one stream of grants. */
const HOLD_MS_MAX = 4000;

interface LockRequest {
  isGranted(): boolean;
  isLost(): boolean;
  release(): void;
}

/** Resolves when the request has reached the lock's queue. */
export async function requestLock(drill: Drill, { graft }: DrillClient): Promise<LockRequest> {
  let release: (() => void) | null = null;
  let claimSignal: AbortSignal | null = null;
  const hold = ({ signal }: { readonly signal: AbortSignal }): Promise<void> =>
    new Promise((resolve) => {
      release = resolve;
      claimSignal = signal;
      signal.addEventListener("abort", () => resolve());
    });
  const hasEnded = drill.track(graft.locks.request(drill.name, hold));
  // A client's commands keep their order.
  await drill.until("a request for a lock", drill.track(graft.kv.delete(drill.name)));
  return {
    isGranted: () => hasEnded() || release !== null,
    isLost: () => claimSignal?.aborted === true,
    release: () => release?.(),
  };
}

export async function lockHandOver(drill: Drill): Promise<void> {
  const { clientMs, commitMs, readMs } = drill.steps;
  const bound = { "the release": clientMs + commitMs, "the pushed grant": clientMs, "a new stream": readMs };
  const first = await drill.connect();
  const second = await drill.connect();
  let holder = await requestLock(drill, first);
  await drill.settle();
  // The second client waits twice on one stream.
  const waiters = [await requestLock(drill, second), await requestLock(drill, first), await requestLock(drill, second)];
  for (const waiter of waiters) {
    await drill.sleep(drill.rng.scaled(1, Math.min(HOLD_MS_MAX, 40 * drill.site.timing.heartbeatMs)));
    holder.release();
    await drill.within("the hand-over of a contended lock", bound, waiter.isGranted);
    holder = waiter;
  }
}

export async function deadLease(drill: Drill): Promise<void> {
  const { ttlMs, waiter } = await killHolder(drill, false);
  const expiry = { "the TTL": drill.timerMs(ttlMs), "the leader's scan": SCAN_MS, ...grantBound(drill) };
  if (drill.followers.length === 0 || drill.rng.chance(0.6)) {
    const bound = { "the last renewal": drill.steps.readMs, ...expiry };
    return drill.within("the end of a dead client's lease", bound, waiter.isGranted);
  }
  drill.transfer();
  const bound = { ...transferBound(drill), "the no-op": drill.steps.commitMs, ...expiry };
  await drill.within("the end of a dead client's lease under a new leader", bound, waiter.isGranted);
}

export async function disconnect(drill: Drill): Promise<void> {
  const { waiter } = await killHolder(drill, true);
  const bound = { "a probe of the holder": drill.timerMs(PRESENCE_MS) + 2 * drill.steps.hopMs, ...grantBound(drill) };
  await drill.within("the end of a lease with releaseOnDisconnect", bound, waiter.isGranted);
}

const grantBound = ({ steps }: Drill): TimeBound => ({
  "the commit": steps.commitMs,
  "the pushed grant": steps.clientMs,
  "a new stream": steps.readMs,
});

async function killHolder(drill: Drill, releaseOnDisconnect: boolean): Promise<{ ttlMs: number; waiter: LockRequest }> {
  const { site, steps, rng } = drill;
  const ttlMs = Math.ceil(Math.max(400, site.timing.electionTimeoutMaxMs, 4 * steps.writeMs) * rng.between(1, 2));
  const holder = await drill.connect({ ttlMs, releaseOnDisconnect });
  await requestLock(drill, holder);
  const waiter = await requestLock(drill, await drill.connect());
  await drill.sleep((rng.unit() * ttlMs) / 3);
  await drill.settle();
  holder.process.kill();
  return { ttlMs, waiter };
}
