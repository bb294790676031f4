/**
 * Decides which shards a replica offers to take. A replica withholds shards in two cases: for a while after their work
 * has kept failing, and for its first seconds if other replicas keep dying early (`roster.ts`). It always offers a
 * shard that no other replica offers, so withholding never leaves a shard without an owner.
 */

import { type Backoff, backoffMs } from "../../../platform/backoff.ts";
import { abortablePause } from "../../../platform/signals.ts";
import type { JobTask } from "../job.ts";
import { ReplicaRoster } from "../roster.ts";
import { countOf, parseShardList, replicaIdOf } from "./state.ts";

const COOLDOWN: Backoff = { firstMs: 30_000, maxMs: 600_000 };
/**
 * During a crash loop, a replica below this age takes no shard that another replica offers. In a crash loop all new
 * replicas stay unproven for a long time, and unproven replicas share equally. So without this age, the crashing
 * replica would take shards from healthy new ones. A higher age would pile the shards up on the old replicas during a
 * deployment.
 */
const AGE_MS_MIN = 5000;

export class ShardOffer<Shard> extends ReplicaRoster {
  readonly list: readonly Shard[];
  readonly #declined = new Set<Shard>();
  /** The shards that this replica withholds until it is `AGE_MS_MIN` old. */
  readonly #deferred = new Set<Shard>();
  #cooldowns = 0;
  #blocks = 0;
  #lastTroubleMs = Number.NEGATIVE_INFINITY;

  constructor(task: JobTask, prefix: string, list: readonly Shard[]) {
    super(task, prefix, replicaIdOf(task.deps.context.randomId(), countOf(list)));
    this.list = list;
  }

  override async join(): Promise<number> {
    const deaths = await super.join();
    // A single death is not a crash loop.
    if (deaths > 1) void this.#deferUntilOfAge();
    return deaths;
  }

  shards(otherOffers: readonly { string(): string }[]): readonly Shard[] {
    if (this.#declined.size === 0 && this.#deferred.size === 0) return this.list;
    const others = new Set([...new Set(otherOffers.map((entry) => entry.string()))].flatMap(parseShardList));
    // Once this replica has offered a deferred shard, it keeps offering it. Otherwise replicas that start together
    // would each withdraw the shard on seeing the other's offer, again and again.
    for (const shard of this.#deferred) if (!others.has(String(shard))) this.#deferred.delete(shard);
    const holdsBack = (shard: Shard): boolean => this.#declined.has(shard) || this.#deferred.has(shard);
    return this.list.filter((shard) => !holdsBack(shard) || !others.has(String(shard)));
  }

  /**
   * Notes that a blocked event loop has cost this replica its lease. To the other replicas that looks like a death and
   * a restart, so this replica becomes unproven again.
   */
  noteBlock(): void {
    this.#noteTrouble();
    if (this.isProven) this.beginProof(this.#blocks++);
  }

  /**
   * Withholds `shards` until the end of a cooldown, and begins one if none is running. Each cooldown is twice as long
   * as the previous one, up to ten minutes, so a shard that fails on every replica moves less and less often.
   */
  decline(shards: readonly Shard[]): void {
    this.#noteTrouble();
    if (this.#declined.size === 0) void this.#coolDown();
    for (const shard of shards) this.#declined.add(shard);
    this.onChange();
  }

  /** After 20 minutes without a withheld shard or a blocked event loop, the waits start from their shortest again. */
  #noteTrouble(): void {
    const nowMs = this.task.deps.context.clock.nowMs();
    if (nowMs - this.#lastTroubleMs > 2 * COOLDOWN.maxMs) {
      this.#cooldowns = 0;
      this.#blocks = 0;
    }
    this.#lastTroubleMs = nowMs;
  }

  async #deferUntilOfAge(): Promise<void> {
    for (const shard of this.list) this.#deferred.add(shard);
    await abortablePause(this.task.deps.context.clock, AGE_MS_MIN, this.task.stop);
    this.#deferred.clear();
    this.onChange();
  }

  async #coolDown(): Promise<void> {
    await abortablePause(this.task.deps.context.clock, backoffMs(COOLDOWN, this.#cooldowns++), this.task.stop);
    this.#declined.clear();
    this.onChange();
  }
}
