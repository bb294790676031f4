/**
 * Lets the replicas of a group agree on who should own which shard. Each replica offers shards in an ephemeral key, and mirrors the
 * keys of the group. The plan gives each replica positions in its own offer. It is written by the proven replica with the smallest
 * id, or else by the oldest newcomer, so that a crash loop does not hold it up.
 *
 * The plan only says which claims a replica asks for. Exclusion rests on those claims, so an outdated plan does no harm.
 */

import { jsonOrUndefined } from "../../../platform/json.ts";
import { abortable } from "../../calls/signals.ts";
import { hasCode } from "../../calls/store-access.ts";
import type { StoredEntry } from "../../kv/kv-entry.ts";
import type { KvCondition, KvWrite } from "../../kv/transactions.ts";
import type { JobTask } from "../job.ts";
import { arrayOrEmpty } from "../records.ts";
import { balance, preferFirst, type Share } from "./balance.ts";
import { ShardOffer } from "./offer.ts";
import { parseShardList } from "./state.ts";

type Plan = Readonly<Record<string, unknown>>;

const shardsAt = <Shard>(positions: unknown, list: readonly Shard[]): Set<Shard> =>
  new Set(arrayOrEmpty(positions).flatMap((at) => list[Number(at)] ?? []));

const positionsOf = <Shard>(shards: ReadonlySet<Shard>, list: readonly Shard[]): number[] =>
  list.flatMap((shard, at) => (shards.has(shard) ? at : []));

const idOf = ({ key }: StoredEntry): string => key.slice(key.lastIndexOf("/") + 1);

export class ShardPlan<Shard> {
  readonly #job: JobTask;
  readonly #prefix: string;
  readonly offer: ShardOffer<Shard>;
  #keys: ReadonlyMap<string, StoredEntry> = new Map();
  /** What `#shares` has returned since the last change. */
  #knownShares: ReadonlyMap<string, Share> | undefined;
  #hasJoined = false;

  constructor(job: JobTask, prefix: string, list: readonly Shard[]) {
    this.#job = job;
    this.#prefix = prefix;
    this.offer = new ShardOffer(job, prefix, list);
  }

  /** Joins the group, and calls `onShare` with this replica's shards after each change. Rejects when the job stops. */
  async follow(onShare: (shards: ReadonlySet<Shard>) => void): Promise<never> {
    const { stop: signal } = this.#job;
    const keys = await this.#job.deps.kv.mirror({ prefix: this.#prefix, signal });
    let wake = (): void => {};
    let failure: unknown = null;
    this.#keys = keys;
    this.offer.onChange = () => wake();
    keys.on("error", (error) => (failure = error));
    for (const event of ["change", "error"] as const) keys.on(event, () => wake());
    try {
      while (failure === null) {
        const changed = new Promise<void>((resolve) => (wake = resolve));
        this.#knownShares = undefined;
        onShare(shardsAt(this.#plan[this.offer.id], this.#offered));
        await this.#job.persist(() => this.#writeWhatIsDue());
        await abortable(changed, signal);
      }
      throw failure;
    } finally {
      keys.close();
    }
  }

  async leave(): Promise<void> {
    if (this.#hasJoined) await this.#job.cleanUp(this.#offerKey(true), this.#offerKey(false));
  }

  failureKeyOf(shard: Shard | string): string {
    return `${this.#prefix}failures/${shard}`;
  }

  /**
   * Leaves a shard to another replica, and all shards if this replica fails at all that it has. Returns false if no other replica does
   * better: while their database is down, for example, moves would only pile the shards up on one of them.
   */
  passOn(shard: Shard): boolean {
    this.#knownShares ??= this.#shares();
    const failsAtAll = ({ assigned }: Share): boolean =>
      assigned.size > 0 && [...assigned].every((each) => this.#keys.has(this.failureKeyOf(each)));
    const own = this.#knownShares.get(this.offer.id);
    const canTake = (share: Share): boolean => share !== own && share.listed.has(String(shard)) && !failsAtAll(share);
    if (own === undefined || ![...this.#knownShares.values()].some(canTake)) return false;
    this.offer.decline(failsAtAll(own) ? this.offer.list : [shard]);
    return true;
  }

  async #writeWhatIsDue(): Promise<void> {
    const stored = this.#storedOffer;
    const ownKey = this.#offerKey(this.offer.isProven);
    // Both keys exist if this replica became proven before the mirror showed its first offer. The others would take it for a newcomer.
    const outdatedKey = this.#offerKey(!this.offer.isProven);
    if (stored !== undefined && this.#keys.has(outdatedKey))
      return await this.#write([{ delete: outdatedKey }, { put: ownKey, value: stored.string(), ephemeral: true }]);
    const offer = this.offer.shards(this.#replicas.filter((entry) => entry !== stored));
    if (JSON.stringify(offer) !== (stored?.string() ?? "[]")) return await this.#writeOffer(ownKey, offer);
    if (this.#replicas[0]?.key === ownKey) await this.#rebalance();
  }

  async #rebalance(): Promise<void> {
    const present = new Set(this.#replicas.map(idOf));
    const gone = Object.keys(this.#plan).filter((id) => !present.has(id));
    const earlyDeaths = await Promise.all(gone.map((id) => this.offer.hasDiedYoung(id)));
    const shares = this.#shares();
    balance([...shares.values()], earlyDeaths.includes(true));
    preferFirst([...shares.values()]);
    const plan: Record<string, number[]> = {};
    for (const [id, { listed, assigned }] of shares) plan[id] = positionsOf(assigned, [...listed]);
    if (JSON.stringify(plan) !== this.#keys.get(`${this.#prefix}plan`)?.string()) await this.#writePlan(plan);
    const listKey = `${this.#prefix}list`;
    const list = JSON.stringify(this.offer.list);
    if (list === this.#keys.get(listKey)?.string()) return;
    // Only monitoring reads the list, so a full store must not hold the plan up for it.
    const written = this.#write([{ put: listKey, value: list }]);
    await written.catch((error: unknown) => hasCode(error, "LIMIT_EXCEEDED") || Promise.reject(error));
  }

  /** A replica that offers nothing has no key, so that it does not become the one that writes the plan. */
  async #writeOffer(key: string, offer: readonly Shard[]): Promise<void> {
    this.#hasJoined = true;
    const write = offer.length === 0 ? { delete: key } : { put: key, value: JSON.stringify(offer), ephemeral: true };
    if (!this.#keys.has(key)) return await this.#write([write]);
    // The positions in the plan change with the offer. If both do not fit into one command, some shards move without need.
    const positions = positionsOf(shardsAt(this.#plan[this.offer.id], this.#offered), offer);
    await this.#writePlan({ ...this.#plan, [this.offer.id]: positions }, write).catch((error: unknown) =>
      hasCode(error, "TOO_LARGE") || hasCode(error, "LIMIT_EXCEEDED") ? this.#write([write]) : Promise.reject(error),
    );
  }

  /** After a conflict the mirror changes, which brings the next try. */
  async #writePlan(plan: Plan, ...others: KvWrite[]): Promise<void> {
    const key = `${this.#prefix}plan`;
    const revision = this.#keys.get(key)?.revision;
    const expect: KvCondition = revision === undefined ? { key, absent: true } : { key, revision };
    await this.#write([{ put: key, value: JSON.stringify(plan) }, ...others], [expect]);
  }

  async #write(write: KvWrite[], expect: KvCondition[] = []): Promise<void> {
    await this.#job.deps.kv.transact({ expect, write }, { signal: this.#job.stop });
  }

  #offerKey(isProven: boolean, id = this.offer.id): string {
    return `${this.#prefix}${isProven ? "replicas" : "newcomers"}/${id}`;
  }

  get #plan(): Plan {
    return Object(jsonOrUndefined(this.#keys.get(`${this.#prefix}plan`)?.string() ?? "{}"));
  }

  get #storedOffer(): StoredEntry | undefined {
    return this.#keys.get(this.#offerKey(true)) ?? this.#keys.get(this.#offerKey(false));
  }

  get #offered(): Shard[] {
    const stored = new Set(parseShardList(this.#storedOffer?.string() ?? "[]"));
    return this.offer.list.filter((shard) => stored.has(String(shard)));
  }

  /** The offers of the proven replicas by id, and then those of the newcomers by age. */
  get #replicas(): StoredEntry[] {
    const under = (folder: string): StoredEntry[] =>
      [...this.#keys.values()].filter(({ key }) => key.startsWith(this.#prefix + folder));
    const proven = under("replicas/").sort((a, b) => (a.key < b.key ? -1 : 1));
    return [...proven, ...under("newcomers/").sort((a, b) => a.revision - b.revision)];
  }

  #shares(): Map<string, Share> {
    const plan = this.#plan;
    const shares = new Map<string, Share>();
    // Most replicas have the same offer, which is parsed once.
    const lists = new Map<string, ReadonlySet<string>>();
    for (const entry of this.#replicas) {
      const id = idOf(entry);
      const text = entry.string();
      const listed = lists.get(text) ?? new Set(parseShardList(text));
      lists.set(text, listed);
      const isProven = entry.key === this.#offerKey(true, id);
      shares.set(id, { listed, isProven, assigned: shardsAt(plan[id], [...listed]) });
    }
    return shares;
  }
}
