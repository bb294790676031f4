/** The activities that write and watch keys: TTLs, pipelined puts, transfers and watches. */
import { applyChanges, type SeenChange } from "../checkers/coordination/events.ts";
import { type ActivityDeps, acrossDeletions, type CreateActivity, failed, GIVEN_UP, recordedPut } from "./activity.ts";
import { changesOf } from "./clients/recorder.ts";

export const BANK_PREFIX = "bank/";
const ACCOUNTS = ["bank/a", "bank/b", "bank/c"];
const BALANCE = 100;

/** Overwrites a few keys, with and without a TTL. */
export const expiring: CreateActivity = (deps) => ({
  async step() {
    const { process } = deps;
    const { graft, rng } = process;
    const put = { key: `${deps.prefix}ttl/${rng.below(3)}`, value: process.newId() };
    const options = rng.chance(0.7) ? { ttlMs: Math.ceil(deps.ttlMs * rng.scaled(0.05, 1.5)) } : {};
    return (await recordedPut(deps, { ...put, ...options }, () => graft.kv.put(put.key, put.value, options))) !== null;
  },
});

/** Calls several puts without waiting for any of them. */
export const burst: CreateActivity = (deps) => ({
  async step() {
    const { process } = deps;
    const { graft, rng } = process;
    const calls: Promise<number | null>[] = [];
    for (let left = 2 + rng.below(6); left > 0; left--) {
      const put = { key: `${deps.prefix}burst/${rng.below(3)}`, value: process.newId() };
      calls.push(recordedPut(deps, put, () => graft.kv.put(put.key, put.value)));
      // Calls of different turns travel in different messages, which can be lost and reordered separately.
      if (rng.chance(0.5)) await process.sleep(rng.scaled(0.01, 5));
    }
    return !(await Promise.all(calls)).includes(null);
  },
});

const balanceOf = (value: string | null): number => Number.parseInt(value ?? "", 10);

/** The accounts are created in one transaction, so a reader sees none of them, or all with the same sum. */
export function checkSum({ process, report }: ActivityDeps, values: readonly (string | null)[]): void {
  const sum = values.reduce((total, value) => total + balanceOf(value), 0);
  if (values.length > 0 && sum !== ACCOUNTS.length * BALANCE)
    report("transactions", `${process.name} sees accounts with a sum of ${sum}: ${values.join(", ")}`);
}

/** Moves an amount between two accounts, unless another client has changed one of them meanwhile. */
export const transfer: CreateActivity = (deps) => ({
  async step() {
    const { process } = deps;
    const { kv } = process.graft;
    const { items } = await kv.list({ prefix: deps.prefix + BANK_PREFIX });
    const accounts = items.map((item) => ({ key: item.key, value: item.string() }));
    checkSum(
      deps,
      accounts.map(({ value }) => value),
    );
    const write = (put: string, balance: number) => ({ put, value: `${balance} ${process.newId()}` });
    const [from, to] = process.rng.shuffled(accounts);
    if (from === undefined || to === undefined) {
      const keys = ACCOUNTS.map((key) => deps.prefix + key);
      const expect = keys.map((key) => ({ key, absent: true as const }));
      await kv.transact({ expect, write: keys.map((key) => write(key, BALANCE)) });
      return true;
    }
    // The conditions name values, because a revision can repeat after a rollback.
    const amount = 1 + process.rng.below(20);
    const writes = [write(from.key, balanceOf(from.value) - amount), write(to.key, balanceOf(to.value) + amount)];
    await kv.transact({ expect: [from, to], write: writes });
    return true;
  },
});

/**
 * Keeps a copy of one of `prefixes`, which must equal the store in the end. It sometimes stalls, or resumes from its
 * cursor. With the option "key", each of `prefixes` is a key with which no other key begins.
 */
export const watching =
  (prefixes: readonly string[], option: "prefix" | "key" = "prefix"): CreateActivity =>
  (deps) => {
    const { process, ttlMs, calm, nowMs, record } = deps;
    const { graft, rng, name } = process;
    const prefix = deps.prefix + rng.pick(prefixes);
    const copy = new Map<string, SeenChange>();
    let cursor: string | null = null;
    let isWatching = false;
    async function watch(): Promise<void> {
      for await (const batch of graft.kv.watch({ [option]: prefix, after: cursor })) {
        const changes = changesOf(batch);
        record({ type: batch.type, atMs: nowMs(), watcher: name, prefix, changes });
        cursor = batch.cursor;
        if (batch.type === "reset") copy.clear();
        applyChanges(copy, changes);
        checkSum(
          deps,
          ACCOUNTS.flatMap((key) => copy.get(deps.prefix + key)?.value ?? []),
        );
        if (calm.aborted) continue;
        if (rng.chance(0.05)) throw GIVEN_UP;
        if (rng.chance(0.3)) await process.sleep(ttlMs * rng.scaled(0.05, 2), calm);
      }
    }
    return {
      async step() {
        if (isWatching) return cursor !== null;
        isWatching = true;
        acrossDeletions(deps, watch).catch((error: unknown) => {
          isWatching = failed(deps, error);
        });
        return false;
      },
      missing(entries) {
        const keys = [...copy.keys(), ...entries.keys()].filter((key) => key.startsWith(prefix));
        const stale = keys.find((key) => copy.get(key)?.revision !== entries.get(key)?.revision);
        return stale === undefined ? null : `the watch of ${name} lacks the last change of ${stale}`;
      },
    };
  };
