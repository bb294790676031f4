/**
 * A client of a run with streams, with the checks of what it receives. One client increments a counter, so each change shows whether
 * another is missing. The others watch and mirror the counter, and compete for a lock and for a series of `once` names.
 */

import { hasCode, isTemporary } from "../../../lib/client/calls/store-access.ts";
import { type Graft, graftOver } from "../../../lib/client/graft.ts";
import type { StoredEntry } from "../../../lib/client/kv/kv-entry.ts";
import type { Mirror } from "../../../lib/client/watch/mirror.ts";
import type { Rng } from "../../scenario/rng.ts";
import { Host } from "../host.ts";
import { CLUSTER_NAME, type ScriptEnvironment } from "../script-environment.ts";

const COUNTER = "counter";
const ONCE_EVERY_MS = 2000;

export interface StreamsWorkload {
  readonly environment: ScriptEnvironment;
  /** The values of the counter that were acknowledged, and when. */
  readonly writes: { readonly value: number; readonly atMs: number }[];
  /** The latest grant of the lock. */
  holder: { readonly fencingToken: number; readonly lost: AbortSignal } | null;
  /** The `once` names for which a call has returned. */
  readonly completed: Set<string>;
  grants: number;
  isCalm: boolean;
}

const counterIn = (entry: Pick<StoredEntry, "string"> | undefined): number => Number(entry?.string() ?? 0);

export class StreamClient {
  readonly #name: string;
  readonly #workload: StreamsWorkload;
  readonly #rng: Rng;
  readonly #graft: Graft;
  /** The names of the loops that have not ended. */
  readonly #loops = new Set<string>();
  /** The last value that the watch has reported, or null if the client has no watch. */
  #watched: number | null = null;
  #mirror: Mirror<StoredEntry> | null = null;

  constructor(name: string, workload: StreamsWorkload) {
    const { loop, broker, rng } = workload.environment;
    const host = new Host({ loop, clockRate: 1, onTurn: () => undefined });
    const link = broker.connect(name, host);
    this.#name = name;
    this.#workload = workload;
    this.#rng = rng.fork(name);
    this.#graft = graftOver({ cluster: CLUSTER_NAME, name, link, clock: host.clock, random: () => this.#rng.unit() });
  }

  /** What the client still waits for. */
  get unfinished(): string[] {
    const last = this.#workload.writes.at(-1)?.value ?? 0;
    const isBehind = this.#watched !== null && Math.min(this.#watched, counterIn(this.#mirror?.get(COUNTER))) < last;
    return [...this.#loops, ...(isBehind ? ["the last change"] : [])].map((what) => `${this.#name} waits for ${what}`);
  }

  startWriting(): void {
    const { writes, environment } = this.#workload;
    this.#repeat("a write", async () => {
      const value = await this.#graft.kv.increment(COUNTER);
      writes.push({ value, atMs: environment.loop.nowMs });
      await this.#sleep(this.#rng.scaled(2, 1000));
    });
  }

  startReceiving(): void {
    this.#start(this.#watch());
    // The mirror joins the stream of the watch while that is open.
    this.#start(this.#openMirror(this.#rng.scaled(1, 4000)));
    for (const loop of ["a lock", "another lock"]) this.#repeat(loop, () => this.#holdLock());
    this.#repeat("a once", () => this.#runOnce());
  }

  /** The mirror must show each write that was acknowledged more than `ageMs` ago. */
  checkMirror(): void {
    if (this.#mirror === null) return;
    const { writes, environment } = this.#workload;
    const [shown, { ageMs }] = [counterIn(this.#mirror.get(COUNTER)), this.#mirror];
    const due = writes.findLast(({ atMs }) => atMs < environment.loop.nowMs - ageMs)?.value ?? 0;
    if (shown < due) this.#report("watch", `has a mirror of age ${Math.round(ageMs)} ms with ${shown}, not ${due}`);
  }

  async #openMirror(afterMs: number): Promise<void> {
    await this.#sleep(afterMs);
    this.#mirror = await this.#graft.kv.mirror({ key: COUNTER });
  }

  async #watch(): Promise<void> {
    this.#watched = 0;
    for await (const batch of this.#graft.kv.watch())
      if (batch.type === "reset") this.#watched = counterIn(batch.entries[0]);
      else
        for (const value of batch.changes.map((change) => (change.type === "put" ? counterIn(change) : 0))) {
          if (value !== this.#watched + 1) this.#report("watch", `got ${value} after ${this.#watched}`);
          this.#watched = value;
        }
  }

  #holdLock(): Promise<void> {
    return this.#graft.locks.request("lock", async ({ fencingToken, lost }) => {
      const { holder } = this.#workload;
      // `lost` also aborts at a release.
      if (holder !== null && (!holder.lost.aborted || holder.fencingToken >= fencingToken))
        this.#report("one owner", `got the token ${fencingToken} beside or after ${holder.fencingToken}`);
      this.#workload.holder = { fencingToken, lost };
      this.#workload.grants += 1;
      await this.#sleep(this.#rng.scaled(2, 1500));
    });
  }

  /** All clients call the same name at the same time, so one waits until the other has completed it. */
  async #runOnce(): Promise<void> {
    const { completed, environment } = this.#workload;
    const round = Math.floor(environment.loop.nowMs / ONCE_EVERY_MS) + 1;
    const name = `once ${round}`;
    await this.#sleep(round * ONCE_EVERY_MS - environment.loop.nowMs);
    await this.#graft.once(name, async () => {
      if (completed.has(name)) this.#report("once", `runs ${name}, which is complete`);
      await this.#sleep(this.#rng.scaled(1, 500));
    });
    completed.add(name);
  }

  /** Repeats `step` until the faults are over. */
  #repeat(name: string, step: () => Promise<void>): void {
    const loop = async (): Promise<void> => {
      this.#loops.add(name);
      while (!this.#workload.isCalm)
        await step().catch((error: unknown) => {
          if (!isTemporary(error) && !hasCode(error, "LOCK_LOST")) throw error;
        });
      this.#loops.delete(name);
    };
    this.#start(loop());
  }

  #start(work: Promise<void>): void {
    work.catch((error: unknown) => this.#report("client", `threw ${String(error)}`));
  }

  #sleep(forMs: number): Promise<void> {
    return new Promise((resolve) => void this.#workload.environment.loop.after(forMs, resolve));
  }

  #report(checker: string, what: string): void {
    this.#workload.environment.checkers.report(checker, `${this.#name} ${what}`);
  }
}
