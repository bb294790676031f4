/** The activities that write and watch keys: TTLs, ephemeral keys, pipelined puts, transfers and watches. */
import type { WatchBatch } from "../../../lib/client/watch.ts";
import type { SeenChange } from "../../checkers/coordination/events.ts";
import { type ActivityDeps, type CreateActivity, failed, GIVEN_UP, recordedPut } from "./activity.ts";
import { applyChanges } from "./store-record.ts";

/** The client writes these keys again when it gets a new lease. */
export const MEMBER_PREFIX = "member/";

const BANK_PREFIX = "bank/";
const ACCOUNTS = ["bank/a", "bank/b", "bank/c"];
const BALANCE = 100;

/** Overwrites a few keys, with and without a TTL. */
export const expiring: CreateActivity = (deps) => ({
  async step() {
    const { process } = deps;
    const { graft, rng } = process;
    const put = { key: `ttl/${rng.below(3)}`, value: process.newId() };
    const options = rng.chance(0.7) ? { ttlMs: Math.ceil(deps.ttlMs * rng.scaled(0.05, 1.5)) } : {};
    return (await recordedPut(deps, { ...put, ...options }, () => graft.kv.put(put.key, put.value, options))) !== null;
  },
});

/** Puts an ephemeral key once, as for service discovery. It must be there in the end, whatever became of the lease. */
export const member: CreateActivity = (deps) => {
  const { process, store } = deps;
  const put = { key: MEMBER_PREFIX + process.name, isEphemeral: true };
  let isListed = false;
  // Such a write takes a new lease by itself, while the client may be writing the first key again.
  process.writeStatus = () => {
    const status = { key: `${put.key}/status`, value: process.newId(), isEphemeral: true };
    void recordedPut(deps, status, () => process.graft.kv.put(status.key, status.value, { ephemeral: true }));
  };
  return {
    async step() {
      if (isListed) return true;
      const value = process.newId();
      const call = (): Promise<number> => process.graft.kv.put(put.key, value, { ephemeral: true });
      isListed = (await recordedPut(deps, { ...put, value }, call)) !== null;
      return isListed;
    },
    missing: () => (store.entries.has(put.key) ? null : `the ephemeral key of ${process.name} is absent`),
  };
};

/** Calls several puts without waiting for any of them. */
export const burst: CreateActivity = (deps) => ({
  async step() {
    const { process } = deps;
    const { graft, rng } = process;
    const calls: Promise<number | null>[] = [];
    for (let left = 2 + rng.below(6); left > 0; left--) {
      const put = { key: `burst/${rng.below(3)}`, value: process.newId() };
      calls.push(recordedPut(deps, put, () => graft.kv.put(put.key, put.value)));
      // Calls of different turns travel in different messages, which can be lost and reordered separately.
      if (rng.chance(0.5)) await process.sleep(rng.scaled(0.01, 5));
    }
    return !(await Promise.all(calls)).includes(null);
  },
});

const balanceOf = (value: string | null): number => Number.parseInt(value ?? "", 10);

/** The accounts are created in one transaction, so a reader sees none of them, or all with the same sum. */
function checkSum({ process, report }: ActivityDeps, values: readonly (string | null)[]): void {
  const sum = values.reduce((total, value) => total + balanceOf(value), 0);
  if (values.length > 0 && sum !== ACCOUNTS.length * BALANCE)
    report("transactions", `${process.name} sees accounts with a sum of ${sum}: ${values.join(", ")}`);
}

/** Moves an amount between two accounts, unless another client has changed one of them meanwhile. */
export const transfer: CreateActivity = (deps) => ({
  async step() {
    const { process } = deps;
    const { kv } = process.graft;
    const { items } = await kv.list({ prefix: BANK_PREFIX });
    const accounts = items.map((item) => ({ key: item.key, value: item.string() }));
    checkSum(
      deps,
      accounts.map(({ value }) => value),
    );
    const write = (put: string, balance: number) => ({ put, value: `${balance} ${process.newId()}` });
    const [from, to] = process.rng.shuffled(accounts);
    if (from === undefined || to === undefined) {
      const expect = ACCOUNTS.map((key) => ({ key, absent: true as const }));
      await kv.transact({ expect, write: ACCOUNTS.map((key) => write(key, BALANCE)) });
      return true;
    }
    // The conditions name values, because a revision can repeat after a rollback.
    const amount = 1 + process.rng.below(20);
    const writes = [write(from.key, balanceOf(from.value) - amount), write(to.key, balanceOf(to.value) + amount)];
    await kv.transact({ expect: [from, to], write: writes });
    return true;
  },
});

function changesOf(batch: WatchBatch): SeenChange[] {
  if (batch.type === "reset")
    return batch.entries.map((entry) => ({ key: entry.key, revision: entry.revision, value: entry.string() }));
  return batch.changes.map((change) => {
    const { key, revision } = change;
    if (change.type === "put") return { key, revision, value: change.string() };
    return { key, revision, value: null, isExpired: change.cause === "expired" };
  });
}

/** Keeps a copy of a prefix, which must equal the store in the end. It sometimes stalls, or resumes from its cursor. */
export const watcher: CreateActivity = (deps) => {
  const { process, store, ttlMs, calm, nowMs, record } = deps;
  const { graft, rng, name } = process;
  const prefix = rng.pick(["", "", BANK_PREFIX, "ttl/", "burst/", MEMBER_PREFIX]);
  const copy = new Map<string, SeenChange>();
  let cursor: string | null = null;
  let isWatching = false;
  async function watch(): Promise<void> {
    for await (const batch of graft.kv.watch({ prefix, after: cursor })) {
      const changes = changesOf(batch);
      record({ type: batch.type, atMs: nowMs(), watcher: name, prefix, changes });
      cursor = batch.cursor;
      if (batch.type === "reset") copy.clear();
      applyChanges(copy, changes);
      checkSum(
        deps,
        ACCOUNTS.flatMap((key) => copy.get(key)?.value ?? []),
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
      watch().catch((error: unknown) => {
        isWatching = failed(deps, error);
      });
      return false;
    },
    missing() {
      const keys = [...copy.keys(), ...store.entries.keys()].filter((key) => key.startsWith(prefix));
      const stale = keys.find((key) => copy.get(key)?.revision !== store.entries.get(key)?.revision);
      return stale === undefined ? null : `the watch of ${name} lacks the last change of ${stale}`;
    },
  };
};
