/**
 * Decides which shards a replica offers to take. It holds back for a while after its work has kept failing, and for its first seconds
 * while replicas keep dying young. It always offers a shard that nobody else does, so holding back never leaves one without an owner.
 */

import { type Backoff, backoffMs } from "../../../raft/ports/backoff.ts";
import { abortablePause } from "../../calls/signals.ts";
import type { JobTask } from "../job.ts";
import { ReplicaRoster } from "../roster.ts";
import { parseShardList } from "./state.ts";

const REST: Backoff = { firstMs: 30_000, maxMs: 600_000 };
/**
 * In a crash loop all new replicas are unproven for long, and unproven replicas are equals. A host that dies before this age still
 * takes nothing from the healthy ones. A higher age would pile the shards up on the old replicas during a deployment.
 */
const AGE_MS_MIN = 5000;

export class ShardOffer<Shard> extends ReplicaRoster {
  readonly list: readonly Shard[];
  readonly #declined = new Set<Shard>();
  /** The shards that this replica is too young to take from others. */
  readonly #deferred = new Set<Shard>();
  #rests = 0;
  #blocks = 0;
  #lastTroubleMs = Number.NEGATIVE_INFINITY;

  constructor(task: JobTask, prefix: string, list: readonly Shard[]) {
    super(task, prefix);
    this.list = list;
  }

  override async join(): Promise<number> {
    const deaths = await super.join();
    // A single death is no crash loop.
    if (deaths > 1) void this.#deferUntilOfAge();
    return deaths;
  }

  shards(otherOffers: readonly { string(): string }[]): readonly Shard[] {
    if (this.#declined.size === 0 && this.#deferred.size === 0) return this.list;
    const others = new Set([...new Set(otherOffers.map((entry) => entry.string()))].flatMap(parseShardList));
    // A shard that was offered once stays so. Replicas that start together would otherwise keep leaving it to each other.
    for (const shard of this.#deferred) if (!others.has(String(shard))) this.#deferred.delete(shard);
    const holdsBack = (shard: Shard): boolean => this.#declined.has(shard) || this.#deferred.has(shard);
    return this.list.filter((shard) => !holdsBack(shard) || !others.has(String(shard)));
  }

  /** To the others, a replica that loses its lease to a blocked event loop has died and come back. */
  noteBlock(): void {
    this.#noteTrouble();
    if (this.isProven) this.beginProof(this.#blocks++);
  }

  /** Each rest is twice as long as the last one, so a shard that fails everywhere moves ever more rarely. */
  decline(shards: readonly Shard[]): void {
    this.#noteTrouble();
    if (this.#declined.size === 0) void this.#rest();
    for (const shard of shards) this.#declined.add(shard);
    this.onChange();
  }

  #noteTrouble(): void {
    const nowMs = this.task.deps.context.clock.nowMs();
    if (nowMs - this.#lastTroubleMs > 2 * REST.maxMs) {
      this.#rests = 0;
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

  async #rest(): Promise<void> {
    await abortablePause(this.task.deps.context.clock, backoffMs(REST, this.#rests++), this.task.stop);
    this.#declined.clear();
    this.onChange();
  }
}
