/**
 * Lets the replicas of a group agree on who should own which shard. Each replica offers shards in an ephemeral key, and mirrors the
 * keys of the group. The plan gives each replica positions in its own offer. It is written by the proven replica with the smallest
 * id, or else by the oldest newcomer, so that a crash loop does not hold it up.
 *
 * The plan only says which claims a replica asks for. Exclusion rests on those claims, so an outdated plan does no harm.
 */

import { abortable } from "../../calls/signals.ts";
import { hasCode } from "../../calls/store-access.ts";
import type { Kv } from "../../kv/kv.ts";
import type { StoredEntry } from "../../kv/kv-entry.ts";
import type { KvWrite } from "../../kv/transactions.ts";
import type { JobDeps, JobRun } from "../job.ts";
import { arrayOrEmpty, jsonOrNull } from "../records.ts";
import { balance, preferFirst, type Share } from "./balance.ts";
import type { ShardOffer } from "./offer.ts";
import { parseShardList } from "./state.ts";

type GroupKeys = ReadonlyMap<string, StoredEntry>;
type Plan = Readonly<Record<string, unknown>>;

const shardsAt = <Shard>(positions: unknown, list: readonly Shard[]): Set<Shard> =>
  new Set(arrayOrEmpty(positions).flatMap((at) => list[Number(at)] ?? []));

const positionsOf = <Shard>(shards: ReadonlySet<Shard>, list: readonly Shard[]): number[] =>
  list.flatMap((shard, at) => (shards.has(shard) ? at : []));

const idOf = ({ key }: StoredEntry): string => key.slice(key.lastIndexOf("/") + 1);

export class ShardPlan<Shard> {
  readonly #deps: JobDeps;
  readonly #job: Pick<JobRun<unknown>, "stop" | "persist">;
  readonly #kv: Kv;
  readonly #offer: ShardOffer<Shard>;
  readonly #id: string;
  readonly #prefix: string;
  readonly #planKey: string;
  readonly #provenKey: string;
  readonly #newcomerKey: string;
  #keys: GroupKeys = new Map();
  /** What `#shares` has returned since the last change. */
  #knownShares: ReadonlyMap<string, Share> | undefined;
  #hasJoined = false;

  constructor(deps: JobDeps, job: Pick<JobRun<unknown>, "stop" | "persist">, prefix: string, offer: ShardOffer<Shard>) {
    this.#deps = deps;
    this.#job = job;
    this.#kv = deps.kv;
    this.#offer = offer;
    this.#id = offer.roster.id;
    this.#prefix = prefix;
    this.#planKey = `${prefix}plan`;
    this.#provenKey = `${prefix}replicas/${this.#id}`;
    this.#newcomerKey = `${prefix}newcomers/${this.#id}`;
  }

  /** Joins the group, and calls `onShare` with this replica's shards after each change. Rejects when the job stops. */
  async follow(onShare: (shards: ReadonlySet<Shard>) => void): Promise<never> {
    const { stop: signal } = this.#job;
    const keys = await this.#kv.mirror({ prefix: this.#prefix, signal });
    let wake = (): void => {};
    let failure: unknown = null;
    this.#keys = keys;
    this.#offer.onChange = () => wake();
    keys.on("change", () => wake());
    keys.on("error", (error) => {
      failure = error;
      wake();
    });
    try {
      while (failure === null) {
        const changed = new Promise<void>((resolve) => (wake = resolve));
        this.#knownShares = undefined;
        onShare(shardsAt(this.#plan[this.#id], this.#offered));
        await this.#job.persist(() => this.#writeWhatIsDue(), signal);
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
    const write = [{ delete: this.#provenKey }, { delete: this.#newcomerKey }];
    const remove = (): Promise<unknown> => this.#kv.transact({ write });
    await remove().catch(() => void this.#job.persist(remove, this.#deps.context.closed).catch(() => undefined));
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
    const own = this.#knownShares.get(this.#id);
    const canTake = (share: Share): boolean => share !== own && share.listed.has(String(shard)) && !failsAtAll(share);
    if (own === undefined || ![...this.#knownShares.values()].some(canTake)) return false;
    this.#offer.decline(failsAtAll(own) ? this.#offer.list : [shard]);
    return true;
  }

  async #writeWhatIsDue(): Promise<void> {
    const stored = this.#storedOffer;
    const ownKey = this.#offer.roster.isProven ? this.#provenKey : this.#newcomerKey;
    const ofOthers = (): Set<string> => {
      const texts = new Set(this.#replicas.filter((entry) => entry !== stored).map((entry) => entry.string()));
      return new Set([...texts].flatMap(parseShardList));
    };
    if (stored !== undefined && stored.key !== ownKey) {
      const write = [{ delete: stored.key }, { put: ownKey, value: stored.string(), ephemeral: true }];
      return void (await this.#kv.transact({ write }, { signal: this.#job.stop }));
    }
    const offer = this.#offer.shards(ofOthers);
    if (JSON.stringify(offer) !== (stored?.string() ?? "[]")) return await this.#writeOffer(ownKey, offer);
    if (this.#replicas[0]?.key === ownKey) await this.#rebalance();
  }

  async #rebalance(): Promise<void> {
    const present = new Set(this.#replicas.map(idOf));
    const gone = Object.keys(this.#plan).filter((id) => !present.has(id));
    const earlyDeaths = await Promise.all(gone.map((id) => this.#offer.roster.hasDiedYoung(id)));
    const shares = this.#shares();
    balance([...shares.values()], earlyDeaths.includes(true));
    preferFirst([...shares.values()]);
    const plan = Object.fromEntries(
      [...shares].map(([id, { listed, assigned }]) => [id, positionsOf(assigned, [...listed])]),
    );
    if (JSON.stringify(plan) !== this.#keys.get(this.#planKey)?.string()) await this.#writePlan(plan);
    const [listKey, list] = [`${this.#prefix}list`, JSON.stringify(this.#offer.list)];
    if (list === this.#keys.get(listKey)?.string()) return;
    // Only monitoring reads the list, so a full store must not hold the plan up for it.
    await this.#kv
      .put(listKey, list, { signal: this.#job.stop })
      .catch((error: unknown) => hasCode(error, "LIMIT_EXCEEDED") || Promise.reject(error));
  }

  /** A replica that offers nothing has no key, so that it does not become the one that writes the plan. */
  async #writeOffer(key: string, offer: readonly Shard[]): Promise<void> {
    this.#hasJoined = true;
    const write = offer.length === 0 ? { delete: key } : { put: key, value: JSON.stringify(offer), ephemeral: true };
    const writeAlone = (): Promise<unknown> => this.#kv.transact({ write: [write] }, { signal: this.#job.stop });
    // The positions in the plan change with the offer. If both do not fit into one command, some shards move without need.
    const positions = positionsOf(shardsAt(this.#plan[this.#id], this.#offered), offer);
    if (!this.#keys.has(key)) await writeAlone();
    else
      await this.#writePlan({ ...this.#plan, [this.#id]: positions }, write).catch((error: unknown) =>
        hasCode(error, "TOO_LARGE") || hasCode(error, "LIMIT_EXCEEDED") ? writeAlone() : Promise.reject(error),
      );
  }

  /** After a conflict the mirror changes, which brings the next try. */
  async #writePlan(plan: Plan, ...others: KvWrite[]): Promise<void> {
    const [key, stored] = [this.#planKey, this.#keys.get(this.#planKey)];
    const expect = [stored ? { key, revision: stored.revision } : { key, absent: true as const }];
    await this.#kv.transact(
      { expect, write: [{ put: key, value: JSON.stringify(plan) }, ...others] },
      { signal: this.#job.stop },
    );
  }

  get #plan(): Plan {
    return Object(jsonOrNull(this.#keys.get(this.#planKey)?.string() ?? "{}"));
  }

  get #storedOffer(): StoredEntry | undefined {
    return this.#keys.get(this.#provenKey) ?? this.#keys.get(this.#newcomerKey);
  }

  get #offered(): Shard[] {
    const stored = new Set(parseShardList(this.#storedOffer?.string() ?? "[]"));
    return this.#offer.list.filter((shard) => stored.has(String(shard)));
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
    // Most replicas have the same offer, which is parsed once.
    const lists = new Map<string, ReadonlySet<string>>();
    return new Map(
      this.#replicas.map((entry) => {
        const [id, text] = [idOf(entry), entry.string()];
        const listed = lists.get(text) ?? new Set(parseShardList(text));
        lists.set(text, listed);
        const isProven = entry.key.startsWith(`${this.#prefix}replicas/`);
        return [id, { listed, isProven, assigned: shardsAt(plan[id], [...listed]) }];
      }),
    );
  }
}
