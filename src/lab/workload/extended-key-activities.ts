/** The activities on keys that need feature level 3: increments and deletions of a prefix. */
import { hasCode } from "../../lib/client/calls/store-access.ts";
import type { PrefixDeleted } from "../checkers/coordination/events.ts";
import { type ActivityDeps, type CreateActivity, failed, GIVEN_UP } from "./activity.ts";

/** Amounts are drawn from so many that none repeats in a run, and the sum of a run is still a safe integer. */
const AMOUNT_MAX = 2 ** 40;

export const COUNTER_KEYS: readonly string[] = ["counter/0", "counter/1"];

/** Calls several increments of shared counters without waiting for any of them, and aborts some. */
export const counting: CreateActivity = (deps) => ({
  async step() {
    const { process } = deps;
    const calls: Promise<boolean>[] = [];
    for (let left = 1 + process.rng.below(5); left > 0; left--) {
      calls.push(recordedIncrement(deps, (key, by, signal) => process.graft.kv.increment(key, by, { signal })));
      if (process.rng.chance(0.5)) await process.sleep(process.rng.scaled(0.01, 5));
    }
    return !(await Promise.all(calls)).includes(false);
  },
});

/** Adds to the same counters by `kv.update`. */
export const updating: CreateActivity = (deps) => ({
  step: () =>
    recordedIncrement(deps, async (key, by, signal) => {
      const { kv } = deps.process.graft;
      const written = await kv.update(key, (entry) => String((entry?.json<number>() ?? 0) + by), { signal });
      return written.json<number>();
    }),
});

async function recordedIncrement(
  deps: ActivityDeps,
  add: (key: string, by: number, signal: AbortSignal) => Promise<number>,
): Promise<boolean> {
  const { process, calm, nowMs, record } = deps;
  const { rng } = process;
  const call = { key: deps.prefix + rng.pick(COUNTER_KEYS), by: Math.round((rng.unit() - 0.5) * AMOUNT_MAX) };
  const calledMs = nowMs();
  record({ type: "increment", atMs: calledMs, ...call });
  const stop = new AbortController();
  if (!calm.aborted && rng.chance(0.2)) void process.sleep(rng.scaled(0.01, 500)).then(() => stop.abort(GIVEN_UP));
  try {
    const sum = await add(call.key, call.by, stop.signal);
    record({ type: "incremented", atMs: nowMs(), calledMs, ...call, sum });
    return true;
  } catch (error) {
    if (!hasCode(error, "UNCERTAIN")) record({ type: "incremented", atMs: nowMs(), calledMs, ...call, sum: null });
    return failed(deps, error);
  }
}

const KEYS_PER_TRANSACTION = 128;
/** These write more keys than one step deletes. */
const MANY_TRANSACTIONS = 9;

/**
 * Fills a prefix of its own and deletes it. Right behind that call it writes one more key, which
 * a later step would reach.
 */
export const sweeping: CreateActivity = (deps) => ({
  async step() {
    const { process, calm, nowMs, record } = deps;
    const { kv } = process.graft;
    const prefix = `${deps.prefix}sweep/${process.name}/`;
    const calledMs = nowMs();
    await fill(deps, prefix);
    // The fill has succeeded, so no earlier write of this client can still be executed.
    const before = await kv.count({ prefix });
    const stop = new AbortController();
    const onProgress = (): void => {
      if (!calm.aborted && process.rng.chance(0.2)) stop.abort(GIVEN_UP);
    };
    const deleted = kv.deletePrefix(prefix, { signal: stop.signal, onProgress }).catch((error: unknown) => {
      failed(deps, error);
      return hasCode(error, "UNCERTAIN") ? "uncertain" : "refused";
    });
    const laterKey = `${prefix}later/${process.newId()}`;
    // The next step must not begin while this deletion goes on, so it is awaited even if the put fails.
    await kv.put(laterKey, "").finally(() => deleted);
    const outcome: PrefixDeleted["outcome"] = await deleted;
    const hasLaterKey = (await kv.get(laterKey)) !== null;
    const left = (await kv.count({ prefix })) - Number(hasLaterKey);
    record({ type: "prefix-deleted", atMs: nowMs(), calledMs, prefix, outcome, before, left, hasLaterKey });
    return typeof outcome === "number";
  },
});

async function fill({ process, calm }: ActivityDeps, prefix: string): Promise<void> {
  const { graft, rng } = process;
  const isLarge = !calm.aborted && rng.chance(0.2);
  const [transactions, length] = isLarge ? [MANY_TRANSACTIONS, KEYS_PER_TRANSACTION] : [1, 1 + rng.below(4)];
  const value = process.newId();
  const writesOf = (batch: number) => Array.from({ length }, (_, at) => ({ put: `${prefix}${batch}.${at}`, value }));
  await Promise.all(Array.from({ length: transactions }, (_, batch) => graft.kv.transact({ write: writesOf(batch) })));
}
