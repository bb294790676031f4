/**
 * Decides which shards a replica offers to take. It holds back for a while after its work has kept failing.
 * It always offers a shard that nobody else does, so holding back never leaves one without an owner.
 */

import { type Backoff, backoffMs } from "../../../raft/ports/backoff.ts";
import { abortablePause } from "../../calls/signals.ts";
import type { JobTask } from "../job.ts";
import { ReplicaRoster } from "../roster.ts";
import { parseShardList } from "./state.ts";

const REST: Backoff = { firstMs: 30_000, maxMs: 600_000 };

export class ShardOffer<Shard> extends ReplicaRoster {
  readonly list: readonly Shard[];
  readonly #declined = new Set<Shard>();
  #rests = 0;
  #blocks = 0;
  #lastTroubleMs = Number.NEGATIVE_INFINITY;

  constructor(task: JobTask, prefix: string, list: readonly Shard[]) {
    super(task, prefix);
    this.list = list;
  }

  shards(otherOffers: readonly { string(): string }[]): readonly Shard[] {
    if (this.#declined.size === 0) return this.list;
    const others = new Set([...new Set(otherOffers.map((entry) => entry.string()))].flatMap(parseShardList));
    return this.list.filter((shard) => !this.#declined.has(shard) || !others.has(String(shard)));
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

  async #rest(): Promise<void> {
    await abortablePause(this.task.deps.context.clock, backoffMs(REST, this.#rests++), this.task.stop);
    this.#declined.clear();
    this.onChange();
  }
}
