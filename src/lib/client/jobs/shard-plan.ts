/**
 * Lets the replicas of a group agree on who should own which shard. Each replica lists its shards in an ephemeral key, and mirrors the
 * keys of the group. The replica with the smallest id writes the plan, which gives each replica positions in its own list.
 *
 * The plan only says which claims a replica asks for. Exclusion rests on those claims, so an outdated plan does no harm.
 */

import { abortable } from "../calls/signals.ts";
import type { Kv } from "../kv/kv.ts";
import type { StoredEntry } from "../kv/kv-entry.ts";
import { balance } from "./balance.ts";
import { type JobDeps, type JobRun, jsonOrNull } from "./job.ts";

type GroupKeys = ReadonlyMap<string, StoredEntry>;
type Plan = Readonly<Record<string, unknown>>;

const arrayOrEmpty = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);

const shardsAt = <Shard>(positions: unknown, list: readonly Shard[]): Set<Shard> =>
  new Set(arrayOrEmpty(positions).flatMap((at) => list[Number(at)] ?? []));

export class ShardPlan<Shard> {
  readonly #deps: JobDeps;
  readonly #job: Pick<JobRun<unknown>, "stop" | "persist">;
  readonly #kv: Kv;
  readonly #list: readonly Shard[];
  readonly #id: string;
  readonly #prefix: string;
  readonly #planKey: string;
  readonly #replicasPrefix: string;
  #hasJoined = false;

  constructor(deps: JobDeps, job: Pick<JobRun<unknown>, "stop" | "persist">, prefix: string, list: readonly Shard[]) {
    this.#deps = deps;
    this.#job = job;
    this.#kv = deps.kvOf(null);
    this.#list = list;
    this.#id = deps.context.randomId();
    this.#prefix = prefix;
    this.#planKey = `${prefix}plan`;
    this.#replicasPrefix = `${prefix}replicas/`;
  }

  /** Joins the group, and calls `onShare` with this replica's shards after each change. Rejects when the job stops. */
  async follow(onShare: (shards: ReadonlySet<Shard>) => void): Promise<never> {
    const { stop: signal } = this.#job;
    const keys = await this.#kv.mirror({ prefix: this.#prefix, signal });
    let wake = (): void => {};
    let failure: unknown = null;
    keys.on("change", () => wake());
    keys.on("error", (error) => {
      failure = error;
      wake();
    });
    try {
      while (failure === null) {
        const changed = new Promise<void>((resolve) => (wake = resolve));
        onShare(shardsAt(this.#planIn(keys)[this.#id], this.#list));
        await this.#job.persist(() => this.#writeWhatIsDue(keys), signal);
        await abortable(changed, signal);
      }
      throw failure;
    } finally {
      keys.close();
    }
  }

  /** Waits for the first try. Further tries follow in the background, because the others would keep a share for this replica. */
  async leave(): Promise<void> {
    if (!this.#hasJoined) return;
    const remove = (): Promise<unknown> => this.#kv.delete(this.#replicasPrefix + this.#id);
    await remove().catch(() => void this.#job.persist(remove, this.#deps.context.closed).catch(() => undefined));
  }

  async #writeWhatIsDue(keys: GroupKeys): Promise<void> {
    const { stop: signal } = this.#job;
    const ownKey = this.#replicasPrefix + this.#id;
    if (!keys.has(ownKey)) {
      this.#hasJoined = true;
      await this.#kv.put(ownKey, JSON.stringify(this.#list), { ephemeral: true, signal });
      return;
    }
    const replicas = [...keys.values()].filter(({ key }) => key.startsWith(this.#replicasPrefix));
    if (replicas.sort((a, b) => (a.key < b.key ? -1 : 1))[0]?.key !== ownKey) return;
    const stored = keys.get(this.#planKey);
    const plan = JSON.stringify(this.#balanced(this.#planIn(keys), replicas));
    if (plan === stored?.string()) return;
    // After a conflict the mirror changes, which brings the next try.
    const expectation = stored
      ? ({ type: "revision", revision: stored.revision } as const)
      : ({ type: "absent" } as const);
    await this.#kv.compareAndSet(this.#planKey, expectation, plan, { signal });
  }

  #planIn(keys: GroupKeys): Plan {
    return Object(jsonOrNull(keys.get(this.#planKey)?.string() ?? ""));
  }

  #balanced(plan: Plan, replicas: readonly StoredEntry[]): Plan {
    // Most replicas have the same list, which is parsed once.
    const lists = new Map<string, ReadonlySet<string>>();
    const shares = replicas.map((entry) => {
      const [id, text] = [entry.key.slice(this.#replicasPrefix.length), entry.string()];
      const listed = lists.get(text) ?? new Set(arrayOrEmpty(jsonOrNull(text)).map(String));
      lists.set(text, listed);
      return { id, listed, assigned: shardsAt(plan[id], [...listed]) };
    });
    balance(shares);
    return Object.fromEntries(
      shares.map(({ id, listed, assigned }) => [
        id,
        [...listed].flatMap((shard, at) => (assigned.has(shard) ? at : [])),
      ]),
    );
  }
}
