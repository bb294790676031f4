/** The activity that changes keys with `update` and `increment`, and checks what becomes of their lifetimes. */
import type { CreateActivity } from "../../../workload/activity.ts";
import type { SimulatedActivityDeps } from "./process.ts";

export const LIFETIME_PREFIX = "lifetime/";

/** Puts a key of its own with or without a TTL and a lease, and changes it once. */
export const changingLifetimes: CreateActivity<SimulatedActivityDeps> = (deps) => ({
  async step() {
    const { process, report } = deps;
    const { rng } = process;
    const { kv } = process.graft;
    const key = LIFETIME_PREFIX + process.name;
    const ttlMs = Math.ceil(deps.ttlMs * rng.scaled(0.2, 1.5));
    const given = { ephemeral: rng.chance(0.4), ...(rng.chance(0.6) && { ttlMs }) };
    const isIncrement = rng.chance(0.4);
    // The key may end at any moment. The sum shows that it has not, and no value is written twice if it has.
    const first = 1 + rng.below(2 ** 30);
    const added = 1 + rng.below(2 ** 30);
    // The client may write such a key again after its lease has ended, and the checkers must know that.
    if (given.ephemeral && given.ttlMs === undefined)
      deps.record({ type: "put", atMs: deps.nowMs(), key, value: String(first), isEphemeral: true });
    await kv.put(key, String(first), given);
    if (isIncrement) await kv.increment(key, added, { ttlMs });
    else await kv.update(key, (entry) => String((entry?.json<number>() ?? 0) + added));
    const entry = await kv.getWithTtl(key, "linearizable");
    if (entry === null || Buffer.from(entry.value).toString() !== String(first + added)) return true;
    const expected = lifetimeText(given.ttlMs !== undefined || (isIncrement && !given.ephemeral), given.ephemeral);
    const found = lifetimeText((entry.ttlMs ?? 0) > 0, entry.ephemeral === true);
    if (found !== expected)
      report(
        "lifetimes",
        `${key} has ${found} after an ${isIncrement ? "increment" : "update"}, but should have ${expected}`,
      );
    return true;
  },
});

const lifetimeText = (hasTtl: boolean, hasLease: boolean): string =>
  `${hasTtl ? "a" : "no"} TTL and ${hasLease ? "a" : "no"} lease`;
