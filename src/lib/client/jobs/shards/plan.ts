/**
 * Lets the replicas of a group agree on which replica should own which shard. Each replica lists the shards that it can
 * take in an ephemeral key, its *offer*, and mirrors all keys of the group. The *plan* assigns shards to each replica,
 * as indexes into that replica's offer. The proven replica with the smallest id computes the plan. If none is proven,
 * the oldest unproven replica (a *newcomer*) does, so that a replica in a crash loop cannot hold up the plan.
 *
 * The plan only says which claims a replica requests. The claims ensure that a shard has one owner, so an outdated plan
 * does no harm. A replica with a count offers nothing while another count is in force (`count-gate.ts`).
 */

import { jsonOrUndefined } from "../../../platform/json.ts";
import { abortable } from "../../../platform/signals.ts";
import { hasCode } from "../../calls/store-access.ts";
import type { KvCondition, KvWrite } from "../../kv/transactions.ts";
import type { StoredEntry } from "../../values/kv-entry.ts";
import type { JobTask } from "../job.ts";
import { arrayOrEmpty } from "../records.ts";
import { balance, preferFirst, type Share } from "./balance.ts";
import { CountGate } from "./count-gate.ts";
import { ShardOffer } from "./offer.ts";
import { countInId, countOf, parseShardList } from "./state.ts";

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
  /** Null if the shards are given as names. */
  readonly gate: CountGate | null;
  #keys: ReadonlyMap<string, StoredEntry> = new Map();
  /** Caches the result of `#shares` until the next change. */
  #knownShares: ReadonlyMap<string, Share> | undefined;
  #hasJoined = false;

  constructor(job: JobTask, prefix: string, list: readonly Shard[]) {
    this.#job = job;
    this.#prefix = prefix;
    this.offer = new ShardOffer(job, prefix, list);
    const count = countOf(list);
    this.gate = count === null ? null : new CountGate(job, prefix, this.offer.id, count);
  }

  /** Joins the group, and calls `onShare` with this replica's shards after each change. Rejects when the job stops. */
  async follow(onShare: (shards: ReadonlySet<Shard>) => void): Promise<never> {
    const { stop: signal } = this.#job;
    const keys = await this.#job.deps.kv.mirror({ prefix: this.#prefix, signal });
    let wake = (): void => {};
    let failure: unknown = null;
    this.#keys = keys;
    this.offer.onChange = () => wake();
    if (this.gate !== null) this.gate.onDue = () => wake();
    keys.on("error", (error) => (failure = error));
    for (const event of ["change", "error"] as const) keys.on(event, () => wake());
    try {
      while (failure === null) {
        const changed = new Promise<void>((resolve) => (wake = resolve));
        this.#knownShares = undefined;
        onShare(this.#mayTakeShards ? shardsAt(this.#plan[this.offer.id], this.#offered) : new Set());
        await this.#job.persist(() => this.#writeWhatIsDue());
        await abortable(changed, signal);
      }
      throw failure;
    } finally {
      keys.close();
    }
  }

  async leave(): Promise<void> {
    const withdrawn = this.#hasJoined && this.#job.cleanUp(this.#offerKey(true), this.#offerKey(false));
    await Promise.all([withdrawn, this.gate?.leave()]);
  }

  failureKeyOf(shard: Shard | string): string {
    return `${this.#prefix}failures/${shard}`;
  }

  /**
   * Withdraws this replica's offer of `shard`, or of all shards if every shard that it owns is failing.
   *
   * Returns false and withdraws nothing if no other replica can take the shard. A replica can take it if it offers the
   * shard and is not failing at every shard that it owns. While a shared database is down, for example, moving shards
   * would only pile them up on one replica.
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
    await this.gate?.advance(this.#keys);
    const stored = this.#storedOffer;
    const ownKey = this.#offerKey(this.offer.isProven);
    // Move the offer from the outdated key to the right one. Both keys exist if this replica became proven before the
    // mirror showed its first offer, and the other replicas would then take it for a newcomer.
    const outdatedKey = this.#offerKey(!this.offer.isProven);
    if (stored !== undefined && this.#keys.has(outdatedKey))
      return await this.#write([{ delete: outdatedKey }, { put: ownKey, value: stored.string(), ephemeral: true }]);
    const offer = this.#mayTakeShards ? this.offer.shards(this.#replicas.filter((entry) => entry !== stored)) : [];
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
    // Ignore a full store here. Only monitoring reads the list, so it must not hold up the plan.
    const written = this.#write([{ put: listKey, value: list }]);
    await written.catch((error: unknown) => hasCode(error, "LIMIT_EXCEEDED") || Promise.reject(error));
  }

  /**
   * Stores this replica's offer. An empty offer deletes the key, so that a replica that offers nothing is not chosen to
   * write the plan.
   */
  async #writeOffer(key: string, offer: readonly Shard[]): Promise<void> {
    this.#hasJoined = true;
    const write = offer.length === 0 ? { delete: key } : { put: key, value: JSON.stringify(offer), ephemeral: true };
    if (!this.#keys.has(key)) return await this.#write([write]);
    // The plan holds indexes into the offer, so write both in one transaction. If that is too large, write only the
    // offer, although some shards then move needlessly.
    const positions = positionsOf(shardsAt(this.#plan[this.offer.id], this.#offered), offer);
    await this.#writePlan({ ...this.#plan, [this.offer.id]: positions }, write).catch((error: unknown) =>
      hasCode(error, "TOO_LARGE") || hasCode(error, "LIMIT_EXCEEDED") ? this.#write([write]) : Promise.reject(error),
    );
  }

  /**
   * Writes the plan unless it has changed since the mirror showed it. After a conflict, the mirror's next change causes
   * another try.
   */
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

  get #mayTakeShards(): boolean {
    return this.gate?.isOpen(this.#keys) ?? true;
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

  /**
   * The offers of all replicas: first the proven ones by id, and then the newcomers, oldest first. An offer of another
   * count is left out, because its replica is about to withdraw it.
   */
  get #replicas(): StoredEntry[] {
    const count = countOf(this.offer.list);
    const fits = (key: string): boolean => count === null || (countInId(key) ?? count) === count;
    const under = (folder: string): StoredEntry[] =>
      [...this.#keys.values()].filter(({ key }) => key.startsWith(this.#prefix + folder) && fits(key));
    const proven = under("replicas/").sort((a, b) => (a.key < b.key ? -1 : 1));
    return [...proven, ...under("newcomers/").sort((a, b) => a.revision - b.revision)];
  }

  #shares(): Map<string, Share> {
    const plan = this.#plan;
    const shares = new Map<string, Share>();
    // Most replicas have the same offer, so each distinct text is parsed only once.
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
