/**
 * The public calls of shards. A replica requests the claim of each shard that the plan assigns to it, and runs each
 * shard's work independently of the others.
 */
import { invalidOption } from "../../../errors.ts";
import { unlessAborted } from "../../../platform/signals.ts";
import { VALUE_BYTES_MAX } from "../../../store/keys/format.ts";
import { bindMethods } from "../../calls/bind-methods.ts";
import { textsUnder } from "../../kv/texts.ts";
import { type CallOptions, signalIn } from "../../session/arguments.ts";
import { checkedOptions, checkedWhole } from "../../values/arguments.ts";
import { checkedJobName, type JobDeps, type JobOptions, JobRun } from "../job.ts";
import { runAlone } from "../sole-run.ts";
import { ShardPlan } from "./plan.ts";
import { groupPrefixOf, type ShardOwner, type ShardsStatus, shardsStatusOf } from "./state.ts";
import { type ShardGrant, ShardWorker } from "./worker.ts";

const SHARDS_MAX = 4096;

/** @throws GraftError INVALID_OPTION */
export function checkedShards(shards: number | readonly string[]): readonly (string | number)[] {
  if (typeof shards === "number") return [...Array(checkedWhole("shards", shards, 1, SHARDS_MAX)).keys()];
  const allowed = `a count or a list of 1 to ${SHARDS_MAX} names`;
  if (!Array.isArray(shards)) throw invalidOption("shards", shards, allowed);
  if (shards.length === 0 || shards.length > SHARDS_MAX)
    throw invalidOption("shards", `${shards.length} names`, allowed);
  const names = new Set<string>();
  for (const name of shards) {
    if (names.has(name)) throw invalidOption("shard", name, "each name at most once");
    names.add(checkedJobName("shard", name));
  }
  const bytes = Buffer.byteLength(JSON.stringify(shards));
  if (bytes > VALUE_BYTES_MAX)
    throw invalidOption("shards", `${bytes} bytes`, `a list of at most ${VALUE_BYTES_MAX} bytes as JSON`);
  return [...names];
}

/**
 * Work that is divided evenly among replicas. `graft.shards(name, shards)` returns it.
 * @example
 * await graft.shards("mailboxes", ["eu", "us", "asia"]).run(({ shard, signal }) => serve(shard, signal));
 */
export class Shards<Shard extends string | number = string> {
  readonly name: string;
  readonly #list: readonly Shard[];
  readonly #deps: JobDeps;
  /** The group's keys and claims begin with this. */
  readonly #prefix: string;

  /** Use `graft.shards`. @internal */
  constructor(name: string, list: readonly Shard[], deps: JobDeps) {
    this.name = checkedJobName("name", name);
    this.#list = list;
    this.#deps = deps;
    bindMethods(this, ["run", "owners", "status"]);
    this.#prefix = groupPrefixOf(name);
  }

  /**
   * Joins the group, and calls `work` for each shard that this replica owns. Work that returns or throws starts again
   * after a delay. This call continues while NATS or the cluster is down. Once `options.signal` has aborted or the
   * client is closed, it drains the work and then resolves.
   * @throws GraftError INVALID_OPTION, also if this client runs the group already; FEATURE_NOT_ENABLED, CLIENT_CLOSED;
   * NATS_REFUSED if NATS refuses a permission, even briefly
   * @example
   * await graft.shards("users", 30).run(({ shard, signal }) => serve(shard, signal), { signal: shutdown });
   */
  run(work: (grant: ShardGrant<Shard>) => unknown, options?: JobOptions<ShardGrant<Shard>>): Promise<void> {
    return this.#deps.context.tracer.call("shards.run", this.name, async () => {
      const job = new JobRun(this.#deps, { shards: this.name }, work, options);
      await runAlone(job, "group of shards", this.name, () => this.#serve(job));
    });
  }

  /**
   * Returns the owner of each shard in this client's list, or null for a shard that has none now.
   * @example
   * for (const [shard, owner] of await graft.shards("users", 30).owners()) console.log(shard, owner?.client);
   */
  owners(options?: CallOptions): Promise<Map<Shard, ShardOwner | null>> {
    return this.#deps.context.tracer.call("shards.owners", this.name, async () => {
      const owners = await this.#ownersOfClaims(signalIn(checkedOptions("options", options, ["signal"])));
      return new Map(this.#list.map((shard) => [shard, owners.get(this.#prefix + shard) ?? null]));
    });
  }

  /**
   * Returns the owner and the current failure of each shard in this client's list.
   * @example
   * const { unserved, failing } = await graft.shards("users", 30).status();
   */
  status(options?: CallOptions): Promise<ShardsStatus<Shard>> {
    const { context, kv } = this.#deps;
    return context.tracer.call("shards.status", this.name, async () => {
      const signal = signalIn(checkedOptions("options", options, ["signal"]));
      const [owners, failures, counts] = await Promise.all([
        this.#ownersOfClaims(signal),
        textsUnder(kv, `${this.#prefix}failures/`, signal),
        textsUnder(kv, `${this.#prefix}counts/`, signal),
      ]);
      return shardsStatusOf(
        this.name,
        this.#list,
        new Map([...failures, ...counts]),
        (claim) => owners.get(claim) ?? null,
      );
    });
  }

  async #ownersOfClaims(signal: AbortSignal | undefined): Promise<Map<string, ShardOwner>> {
    const owners = new Map<string, ShardOwner>();
    for (const { name, holders } of await this.#deps.locks.queues("election", this.#prefix, signal))
      for (const { client, fencingToken } of holders) owners.set(name, { client, fencingToken });
    return owners;
  }

  async #serve(job: JobRun<ShardGrant<Shard>>): Promise<void> {
    const plan = new ShardPlan(job, this.#prefix, this.#list);
    const workers = new Map(this.#list.map((shard) => [shard, new ShardWorker({ name: this.name, job, plan }, shard)]));
    const onShare = (share: ReadonlySet<Shard>): void => {
      for (const [shard, worker] of workers) worker.assign(share.has(shard));
    };
    const followed = plan.offer.join().then(() => job.persist(() => plan.follow(onShare)));
    await unlessAborted(followed, job.stop).catch(job.fail);
    // Withdraw the offer without waiting for the drain, so that each shard moves as soon as its own work has returned.
    await job.untilDrained(() => Promise.all([plan.leave(), ...Array.from(workers.values(), ({ ended }) => ended)]));
  }
}
