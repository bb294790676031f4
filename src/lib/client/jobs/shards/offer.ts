/**
 * Decides which shards a replica offers to take. It holds back for a while after its work has kept failing.
 * It always offers a shard that nobody else does, so holding back never leaves one without an owner.
 */

import { type Backoff, backoffMs } from "../../../raft/ports/backoff.ts";
import type { Clock } from "../../../raft/ports/clock.ts";
import { abortablePause } from "../../calls/signals.ts";
import type { ReplicaRoster } from "../roster.ts";

const REST: Backoff = { firstMs: 30_000, maxMs: 600_000 };

export class ShardOffer<Shard> {
  readonly list: readonly Shard[];
  readonly roster: ReplicaRoster;
  onChange: () => void = () => {};
  readonly #clock: Clock;
  readonly #stop: AbortSignal;
  readonly #declined = new Set<Shard>();
  #rests = 0;
  #blocks = 0;
  #lastTroubleMs = Number.NEGATIVE_INFINITY;

  constructor(list: readonly Shard[], roster: ReplicaRoster, clock: Clock, stop: AbortSignal) {
    this.list = list;
    this.roster = roster;
    roster.onChange = () => this.onChange();
    this.#clock = clock;
    this.#stop = stop;
  }

  shards(offeredByOthers: () => ReadonlySet<string>): readonly Shard[] {
    if (this.#declined.size === 0) return this.list;
    const others = offeredByOthers();
    return this.list.filter((shard) => !this.#declined.has(shard) || !others.has(String(shard)));
  }

  /** To the others, a replica that loses its lease to a blocked event loop has died and come back. */
  noteBlock(): void {
    this.#noteTrouble();
    if (this.roster.isProven) this.roster.beginProof(this.#blocks++);
  }

  /** Each rest is twice as long as the last one, so a shard that fails everywhere moves ever more rarely. */
  decline(shards: readonly Shard[]): void {
    this.#noteTrouble();
    if (this.#declined.size === 0) void this.#rest();
    for (const shard of shards) this.#declined.add(shard);
    this.onChange();
  }

  #noteTrouble(): void {
    const nowMs = this.#clock.nowMs();
    if (nowMs - this.#lastTroubleMs > 2 * REST.maxMs) [this.#rests, this.#blocks] = [0, 0];
    this.#lastTroubleMs = nowMs;
  }

  async #rest(): Promise<void> {
    await abortablePause(this.#clock, backoffMs(REST, this.#rests++), this.#stop);
    this.#declined.clear();
    this.onChange();
  }
}
