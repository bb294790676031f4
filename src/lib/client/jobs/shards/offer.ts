/**
 * Decides which shards a replica offers to take. It holds back while it is on probation, and for a while after its work has kept
 * failing. It always offers a shard that nobody else does, so holding back never leaves one without an owner.
 */
import type { Clock } from "../../../raft/ports/clock.ts";
import { abortablePause } from "../../calls/signals.ts";
import { probationMsAfter } from "../roster.ts";

/** Even the first replica of a crash loop must live this long before healthy work is stopped for it. */
const WARM_UP_MS = 1000;
const REST_MS_MIN = 30_000;
const REST_MS_MAX = 600_000;

export class ShardOffer<Shard> {
  readonly list: readonly Shard[];
  onChange: () => void = () => {};
  readonly #clock: Clock;
  readonly #stop: AbortSignal;
  readonly #declined = new Set<Shard>();
  #isOnProbation = false;
  #rests = 0;
  #blocks = 0;
  #lastTroubleMs = Number.NEGATIVE_INFINITY;

  constructor(list: readonly Shard[], clock: Clock, stop: AbortSignal) {
    this.list = list;
    this.#clock = clock;
    this.#stop = stop;
  }

  /** A replica on probation keeps what it has `offered` already. */
  shards(offered: readonly Shard[], offeredByOthers: () => ReadonlySet<string>): readonly Shard[] {
    if (!this.#isOnProbation && this.#declined.size === 0) return this.list;
    const [own, others] = [new Set(offered), offeredByOthers()];
    const holdsBack = (shard: Shard): boolean => this.#declined.has(shard) || (this.#isOnProbation && !own.has(shard));
    return this.list.filter((shard) => !holdsBack(shard) || !others.has(String(shard)));
  }

  beginProbation(deaths: number): void {
    this.#isOnProbation = true;
    this.#after(Math.max(WARM_UP_MS, probationMsAfter(deaths)), () => (this.#isOnProbation = false));
  }

  /** To the others, a replica that loses its lease to a blocked event loop has died and come back. */
  noteBlock(): void {
    this.#noteTrouble();
    if (!this.#isOnProbation) this.beginProbation(this.#blocks++);
  }

  /** Each rest is twice as long as the last one, so a shard that fails everywhere moves ever more rarely. */
  decline(shards: readonly Shard[]): void {
    this.#noteTrouble();
    if (this.#declined.size === 0)
      this.#after(Math.min(REST_MS_MIN * 2 ** this.#rests++, REST_MS_MAX), () => this.#declined.clear());
    for (const shard of shards) this.#declined.add(shard);
    this.onChange();
  }

  #noteTrouble(): void {
    const nowMs = this.#clock.nowMs();
    if (nowMs - this.#lastTroubleMs > 2 * REST_MS_MAX) [this.#rests, this.#blocks] = [0, 0];
    this.#lastTroubleMs = nowMs;
  }

  #after(waitMs: number, change: () => void): void {
    void abortablePause(this.#clock, waitMs, this.#stop).then(() => {
      change();
      this.onChange();
    });
  }
}
