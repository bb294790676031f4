/**
 * The activities that compare the results of their own calls: conditional writes and a mirror. They assume that the
 * store never goes back, so they do not suit a run with rollbacks or deletions of the namespace.
 */
import type { StoredEntry } from "../../lib/client/values/kv-entry.ts";
import type { Mirror } from "../../lib/client/watch/mirror.ts";
import { type ActivityDeps, type CreateActivity, failed } from "./activity.ts";
import { BANK_PREFIX, checkSum } from "./key-activities.ts";

/**
 * Replaces a new key by `compareAndSet` with a TTL or a lease, and then tries to replace and delete it
 * by its outdated revision.
 */
export const conditional: CreateActivity = ({ process, prefix, ttlMs, nowMs, record, report }) => ({
  async step() {
    const { kv } = process.graft;
    const key = `${prefix}conditional/${process.newId()}`;
    const value = process.newId();
    const revision = await kv.put(key, "");
    const isEphemeral = process.rng.chance(0.5);
    const options = isEphemeral ? { ephemeral: true } : { ttlMs };
    const replace = () => kv.compareAndSet(key, { type: "revision", revision }, value, options);
    record({ type: "put", atMs: nowMs(), key, value, ...(isEphemeral ? { isEphemeral } : { ttlMs }) });
    if (!(await replace()).done) report("conditions", `${key} was not replaced, although it had revision ${revision}`);
    if ((await replace()).done || (await kv.delete(key, { revision })) !== null)
      report("conditions", `${key} was changed by a call that named its outdated revision ${revision}`);
    return true;
  },
});

/**
 * Keeps a mirror of the accounts. It must show only states that the store has had, and all that
 * is older than its `ageMs`.
 */
export const mirroring: CreateActivity = (deps) => {
  const { process, nowMs, report } = deps;
  const prefix = deps.prefix + BANK_PREFIX;
  let mirror: Mirror<StoredEntry> | undefined;
  /** What a read returned, and when. It is kept until the mirror claims to be newer. */
  let read: { readonly items: readonly StoredEntry[]; readonly atMs: number } | undefined;
  return {
    async step() {
      mirror ??= await recordedMirror(deps, prefix);
      read ??= { items: (await process.graft.kv.list({ prefix })).items, atMs: nowMs() };
      if (nowMs() - mirror.ageMs <= read.atMs) return true;
      for (const { key, revision } of read.items)
        if ((mirror.get(key)?.revision ?? 0) < revision)
          report("mirror", `the mirror of ${process.name} lacks ${key} at ${revision}, which is older than its ageMs`);
      read = undefined;
      return true;
    },
  };
};

/** Each state of the mirror is checked like the reset of a watch. */
async function recordedMirror(deps: ActivityDeps, prefix: string): Promise<Mirror<StoredEntry>> {
  const { process, nowMs, record } = deps;
  const mirror = await process.graft.kv.mirror({ prefix });
  mirror.on("error", (error) => failed(deps, error));
  return mirror.on("change", () => {
    const changes = [...mirror].map(([key, entry]) => ({ key, revision: entry.revision, value: entry.string() }));
    record({ type: "reset", atMs: nowMs(), watcher: `the mirror of ${process.name}`, prefix, changes });
    const values = changes.map(({ value }) => value);
    checkSum(deps, values);
  });
}
