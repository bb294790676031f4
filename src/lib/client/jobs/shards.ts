/** Shards: a replica asks for the claim of each shard that the plan gives it, and runs the work of each apart from all others. */
import { invalidOption } from "../../errors.ts";
import { VALUE_BYTES_MAX } from "../../store/keys/format.ts";
import { checkedOptions, checkedWhole } from "../calls/arguments.ts";
import { bindMethods } from "../calls/bind-methods.ts";
import { abortablePause, linkSignals } from "../calls/signals.ts";
import type { ClientClaim } from "../claims/claim.ts";
import type { Grant } from "../claims/work.ts";
import { type CallOptions, signalIn } from "../session/arguments.ts";
import {
  checkedJobName,
  JOBS_PREFIX,
  type JobDeps,
  type JobOptions,
  JobRun,
  pauseMsAfter,
  unlessAborted,
} from "./job.ts";
import { ShardPlan } from "./shard-plan.ts";

/** What the work of a shard receives. Its `signal` also aborts when the shard is to move to another replica. */
export interface ShardGrant<Shard = string> extends Grant {
  /** One of the names, or a number from 0 if the shards were given as a count. */
  readonly shard: Shard;
}

/** The replica that holds the claim of a shard. */
export interface ShardOwner {
  /** The option `name` of the owner's client. */
  readonly client: string;
  readonly fencingToken: number;
}

const SHARDS_MAX = 4096;
/** Work that has run for this long gets the shortest pause again. */
const HEALTHY_MS = 60_000;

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
    bindMethods(this, ["run", "owners"]);
    // With a slash in its name, a group would lie inside another.
    this.#prefix = `${JOBS_PREFIX}shards/${name.replace(/[%/]/g, encodeURIComponent)}/`;
  }

  /**
   * Joins the replicas, and calls `work` for each shard that this one owns. Work that returns or throws starts again after a pause. It
   * goes on through any outage, and resolves when `options.signal` has aborted or the client is closed, and the work is drained.
   * @throws GraftError INVALID_OPTION, FEATURE_NOT_ENABLED, CLIENT_CLOSED
   * @example
   * await graft.shards("users", 30).run(({ shard, signal }) => serve(shard, signal), { signal: shutdown });
   */
  run(work: (grant: ShardGrant<Shard>) => unknown, options?: JobOptions<ShardGrant<Shard>>): Promise<void> {
    return this.#deps.context.tracer.call("shards.run", this.name, async () => {
      await this.#run(new JobRun(this.#deps, { shards: this.name }, work, options));
    });
  }

  /**
   * Returns the owner of each shard in this client's list, or null for a shard that has none now.
   * @example
   * for (const [shard, owner] of await graft.shards("users", 30).owners()) console.log(shard, owner?.client);
   */
  owners(options?: CallOptions): Promise<Map<Shard, ShardOwner | null>> {
    const { context, locks } = this.#deps;
    return context.tracer.call("shards.owners", this.name, async () => {
      const signal = signalIn(checkedOptions("options", options, ["signal"]));
      const owners = new Map<string, ShardOwner>();
      for (const { name, holders } of await locks.queues("election", this.#prefix, signal))
        for (const { client, fencingToken } of holders) owners.set(name, { client, fencingToken });
      return new Map(this.#list.map((shard) => [shard, owners.get(this.#prefix + shard) ?? null]));
    });
  }

  async #run(job: JobRun<ShardGrant<Shard>>): Promise<void> {
    const plan = new ShardPlan(this.#deps, job, this.#prefix, this.#list);
    const workers = new Map<Shard, { readonly moved: AbortController; readonly ended: Promise<void> }>();
    const errors: unknown[] = [];
    const fail = (error: unknown): void => {
      errors.push(error);
      job.end();
    };
    const onShare = (share: ReadonlySet<Shard>): void => {
      for (const [shard, { moved }] of workers) if (!share.has(shard)) moved.abort();
      for (const shard of share) {
        const earlier = workers.get(shard);
        if (earlier?.moved.signal.aborted === false) continue;
        const moved = new AbortController();
        // A shard may come back while its work still drains.
        const ended = Promise.resolve(earlier?.ended).then(() => this.#own(job, shard, moved.signal));
        workers.set(shard, { moved, ended: ended.catch(fail) });
      }
    };
    await unlessAborted(
      job.persist(() => plan.follow(onShare), job.stop),
      job.stop,
    ).catch(fail);
    job.end();
    // The replica leaves before its work is drained, so that each shard passes on as soon as its own work has returned.
    await Promise.all([plan.leave(), ...[...workers.values()].map(({ ended }) => ended)]);
    if (errors.length > 0) throw errors[0];
  }

  async #own(job: JobRun<ShardGrant<Shard>>, shard: Shard, moved: AbortSignal): Promise<void> {
    const { signal: stop, unlink } = linkSignals(job.stop, moved);
    const hold = (claim: ClientClaim, over: AbortSignal): Promise<void> => {
      const work = (grant: Grant): Promise<void> =>
        this.#repeat(job, Object.assign(grant, { name: this.name, shard }), over);
      return this.#deps.runner.start(claim, work, { stop, drainMs: job.drainMs }).drained;
    };
    await job.takeTurns(this.#prefix + shard, stop, hold).finally(unlink);
  }

  async #repeat(job: JobRun<ShardGrant<Shard>>, grant: ShardGrant<Shard>, over: AbortSignal): Promise<void> {
    const { clock } = this.#deps.context;
    const { work } = job;
    for (let failures = 0; !over.aborted; ) {
      const startedMs = clock.nowMs();
      try {
        await work(grant);
        failures = 0;
      } catch (error) {
        // Work that passes its signal on ends with an error when that aborts, which is no failure.
        if (!over.aborted) job.workFailed(error, grant, { shard: grant.shard });
        failures = clock.nowMs() - startedMs < HEALTHY_MS ? failures + 1 : 1;
      }
      await abortablePause(clock, pauseMsAfter(failures), over);
    }
  }
}
