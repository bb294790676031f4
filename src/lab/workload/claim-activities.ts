/**
 * The activities that hold claims: locks of each kind, semaphores and an election. A process has one claim in each
 * activity at a time, and never nests them. The work writes through its fenced `kv`, and sometimes goes on
 * although its signal has aborted.
 */

import type { LockOptions } from "../../lib/client/claims/lock-arguments.ts";
import type { Grant } from "../../lib/client/claims/work.ts";
import { onAbort } from "../../lib/platform/signals.ts";
import { SEMAPHORE_LIMIT_MAX } from "../../lib/store/limits.ts";
import type { Rng } from "../rng.ts";
import { type ActivityDeps, acrossDeletions, type CreateActivity, failed, GIVEN_UP, recordedPut } from "./activity.ts";

const ELECTION = "election";

/** The value of a fenced write names the claim under which it was made. */
export const FENCED_PREFIX = "fenced/";

export function fenceOf(value: string): { readonly client: string; readonly lock: string; readonly token: number } {
  const [client = "", lock = "", token] = value.split(" ");
  return { client, lock, token: Number(token) };
}

/** Records the request for a new claim, and returns the claim's id. */
export function requested(
  { process, nowMs, record }: ActivityDeps,
  lock: string,
  limit = 1,
  otherLocks: readonly string[] = [],
): string {
  const claim = process.newId();
  const isFencedOnly = process.releasesOnDisconnect;
  const others = otherLocks.length === 0 ? {} : { otherLocks };
  record({ type: "requested", atMs: nowMs(), claim, client: process.name, lock, ...others, limit, isFencedOnly });
  return claim;
}

interface WorkShape {
  /** The probability that a step of the work lasts for a good part of a TTL. */
  readonly longChance?: number;
  /** Returns the duration of a last step that no signal ends. */
  readonly lastStepMs?: () => number;
}

export async function work(deps: ActivityDeps, claim: string, grant: Grant, shape: WorkShape = {}): Promise<void> {
  const { longChance = 0.1, lastStepMs } = shape;
  const { process, ttlMs, calm, nowMs, record } = deps;
  const { rng } = process;
  const ended = (): void => record({ type: "ended", atMs: nowMs(), claim });
  record({ type: "granted", atMs: nowMs(), claim, token: grant.fencingToken });
  // In real time, the lease can lapse between the grant and the start of the work.
  const stopListening = onAbort(grant.lost, ended);
  const heedsSignal = rng.chance(0.7);
  process.working += 1;
  const isBusy = (): boolean => nowMs() < process.busyUntilMs && !grant.signal.aborted;
  for (let steps = rng.below(4); (steps > 0 || isBusy()) && !calm.aborted; steps--) {
    const written = fencedPut(deps, claim, grant);
    if (rng.chance(0.7)) await written;
    const ttls = steps <= 0 || rng.chance(longChance) ? rng.between(0.2, 1.5) : rng.scaled(0.002, 0.2);
    await process.sleep(ttlMs * ttls, heedsSignal ? grant.signal : calm);
  }
  const lastMs = lastStepMs?.() ?? 0;
  if (lastMs > 0) await process.sleep(lastMs);
  process.working -= 1;
  // This write may still be in transit when the claim is released.
  if (rng.chance(0.3)) void fencedPut(deps, claim, grant);
  stopListening();
  ended();
}

async function fencedPut(deps: ActivityDeps, claim: string, { name, fencingToken, kv }: Grant): Promise<void> {
  const { process, prefix, nowMs, record } = deps;
  const key = prefix + FENCED_PREFIX + name.slice(prefix.length);
  const value = `${process.name} ${name} ${fencingToken} ${process.newId()}`;
  const ephemeral = process.rng.chance(0.2);
  const put = { key, value, isEphemeral: ephemeral, claim };
  const revision = await recordedPut(deps, put, () => kv.put(key, value, { ephemeral }));
  if (revision !== null) record({ type: "fenced-write", atMs: nowMs(), claim, revision });
}

/** Sometimes returns a signal that aborts after a while. After the faults, a caller waits for as long as it takes. */
export function patience({ process, ttlMs, calm }: ActivityDeps, chance: number): AbortSignal | undefined {
  if (calm.aborted || !process.rng.chance(chance)) return undefined;
  const controller = new AbortController();
  void process.sleep(ttlMs * process.rng.scaled(0.002, 3)).then(() => controller.abort(GIVEN_UP));
  return controller.signal;
}

const ACCOUNT_LOCKS = ["account0", "account1", "account2"];

/** The name of each lock, and the lowest limit that its callers give. */
export const LOCKS = [
  ["lock", 1],
  ["semaphore", 2],
  ...["document", "pool", "acquired", ...ACCOUNT_LOCKS].map((name) => [name, 1] as const),
] as const;

interface LockCall extends Pick<LockOptions, "mode" | "limit"> {
  /** Without the prefix. */
  readonly names: readonly string[];
}

const locking =
  (draw: (rng: Rng) => LockCall): CreateActivity =>
  (deps) => ({
    async step() {
      const { graft, rng } = deps.process;
      const { names: suffixes, ...kind } = draw(rng);
      const [name = "", ...others] = suffixes.map((suffix) => deps.prefix + suffix);
      const limit = kind.mode === "shared" ? SEMAPHORE_LIMIT_MAX : (kind.limit ?? 1);
      const claim = requested(deps, name, limit, others);
      deps.queues?.requested(name, claim);
      // A query cannot tell a claim that was given up from the next claim of the same client.
      const signal = patience(deps, deps.queues === undefined ? 0.3 : 0);
      const options = { ...kind, signal, ifAvailable: !deps.calm.aborted && rng.chance(0.15) };
      const hasWorked = await graft.locks.request([name, ...others], options, async (grant) => {
        deps.queues?.answered(name, claim);
        // Holders would seldom meet with short work.
        if (grant !== null) await work(deps, claim, grant, { longChance: limit > 1 ? 0.7 : 0.1 });
        return grant !== null;
      });
      if (hasWorked) deps.record({ type: "confirmed", atMs: deps.nowMs(), claim });
      return hasWorked;
    },
  });

export const lock = locking(() => ({ names: [LOCKS[0][0]] }));

export const semaphore = locking(() => ({ names: [LOCKS[1][0]], limit: LOCKS[1][1] }));

export const readWrite = locking((rng) => ({ names: ["document"], mode: rng.chance(0.7) ? "shared" : "exclusive" }));

/** Takes one to three of three locks, in any order. */
export const severalNames = locking((rng) => ({
  names: rng.shuffled(ACCOUNT_LOCKS).slice(0, rng.pick([1, 2, 2, 3])),
  mode: rng.chance(0.3) ? "shared" : "exclusive",
}));

/** Callers disagree about a semaphore's limit. */
export const mixedLimits = locking((rng) => ({
  names: ["pool"],
  limit: rng.chance(0.15) ? undefined : rng.pick([2, 2, 3, 3, 4]),
}));

/** Holds a lock from `locks.acquire` until `release`. */
export const acquiring: CreateActivity = (deps) => ({
  async step() {
    const name = `${deps.prefix}acquired`;
    const claim = requested(deps, name);
    const held = await deps.process.graft.locks.acquire(name, { signal: patience(deps, 0.3) });
    await work(deps, claim, held);
    await held.release();
    return true;
  },
});

/** Campaigns until the process has led once after the faults, or has lost its patience. */
export const election: CreateActivity = (deps) => ({
  async step() {
    const { process, ttlMs, calm } = deps;
    const name = deps.prefix + ELECTION;
    const stop = new AbortController();
    patience(deps, 0.3)?.addEventListener("abort", () => stop.abort(GIVEN_UP));
    let claim = requested(deps, name);
    let hasLed = false;
    const lead = async (grant: Grant): Promise<void> => {
      hasLed = calm.aborted;
      await work(deps, claim, grant);
      claim = requested(deps, name);
      // Work that returns at once would make the election spin.
      if (hasLed) stop.abort(GIVEN_UP);
      else await process.sleep(ttlMs / 20, grant.signal);
    };
    const drainMs = Math.floor(ttlMs * process.rng.pick([0, 0.1, 2]));
    await process.graft.election(name).run(lead, { signal: stop.signal, value: process.name, drainMs });
    return hasLed;
  },
});

/** Follows the election's leader, and must see in the end that there is none. */
export const observer: CreateActivity = (deps) => {
  const { process, report } = deps;
  /** undefined before the first answer. */
  let leader: string | null | undefined;
  let isObserving = false;
  async function observe(): Promise<void> {
    for await (const next of process.graft.election(deps.prefix + ELECTION).observe()) {
      if (next !== null && next.value !== next.client)
        report("election", `${process.name} saw ${next.client} lead with the value of ${next.value}`);
      leader = next?.client ?? null;
    }
  }
  return {
    async step() {
      if (isObserving) return leader !== undefined;
      isObserving = true;
      acrossDeletions(deps, observe).catch((error: unknown) => {
        isObserving = failed(deps, error);
      });
      return false;
    },
    missing: () => (leader === null ? null : `${process.name} still sees ${leader} as the election's leader`),
  };
};
