/**
 * Keeps shards of two different counts from being served at once. Shard 1 of 4 and shard 5 of 8 have different claims,
 * but the same users.
 *
 * The group's key `count` names the count in force. Each write of that key begins an *epoch*, which the key's revision
 * identifies. Revisions and fencing tokens are both indexes of the log, so they can be compared.
 *
 * Invariant: the work of a shard begins only if both of these hold.
 * 1. The replica has *entered* an epoch of its own count: it has seen that no claim from before the epoch is held.
 * 2. A read after the grant of the shard's claim still shows that epoch.
 *
 * By 2, a claim under which work runs is older than every later epoch. By 1, no work of a later epoch begins while that
 * claim is held. Nothing else matters for safety, so a replica decides from its mirror when to begin an epoch: once no
 * replica with the count in force is left. A replica whose epoch has ended gives up its shards, and waits in turn.
 */

import { type Backoff, backoffMs } from "../../../platform/backoff.ts";
import type { Timer } from "../../../platform/clock.ts";
import { unlessAborted } from "../../../platform/signals.ts";
import type { KvCondition } from "../../kv/transactions.ts";
import type { StoredEntry } from "../../values/kv-entry.ts";
import type { JobTask } from "../job.ts";
import {
  type CountedReplica,
  countInId,
  type Epoch,
  isOfferKey,
  parseEpoch,
  parseReplica,
  parseShardList,
} from "./state.ts";

type Keys = ReadonlyMap<string, StoredEntry>;

/** The pause between two looks at the claims of earlier epochs. Their end changes no key. */
const POLL_PAUSE: Backoff = { firstMs: 50, maxMs: 1000 };
const WAITS =
  "this replica takes no shards until the replicas with another count have stopped, because two counts would give one item two owners";

export class CountGate {
  /** Is called when `advance` should be called again, although no key has changed. */
  onDue: () => void = () => {};
  readonly #job: JobTask;
  readonly #prefix: string;
  readonly #count: number;
  readonly #epochKey: string;
  readonly #ownKey: string;
  /** The revision of the epoch that this replica has entered, or null. */
  #entered: number | null = null;
  #waitsFor: number | null = null;
  #polls = 0;
  #pollTimer: Timer | undefined;

  constructor(job: JobTask, prefix: string, id: string, count: number) {
    this.#job = job;
    this.#prefix = prefix;
    this.#count = count;
    this.#epochKey = `${prefix}count`;
    this.#ownKey = `${prefix}counts/${id}`;
  }

  /** Whether this replica may offer and request shards, as far as its mirror shows. */
  isOpen(keys: Keys): boolean {
    return this.#hasEntered(keys.get(this.#epochKey));
  }

  /** Whether work may begin under a claim that has been granted before this call. Returns false if `signal` aborts. */
  async admits(signal: AbortSignal): Promise<boolean> {
    const { reader } = this.#job.deps.context;
    const read = this.#job.persist(() => reader.get(this.#epochKey, { signal }), signal);
    return this.#hasEntered(await unlessAborted(read, signal));
  }

  /** Takes the next step towards an epoch of this replica's count, and publishes what the replica waits for. */
  async advance(keys: Keys): Promise<void> {
    const entry = keys.get(this.#epochKey);
    const epoch = parseEpoch(entry?.string());
    const otherCount = this.#otherCountInForce(keys, epoch);
    if (otherCount !== null) {
      this.#entered = null;
      return await this.#publish(keys, otherCount);
    }
    if (entry === undefined || epoch?.count !== this.#count) {
      // Publish first, so that a replica which sees the new epoch also sees that it is in use.
      await this.#publish(keys, this.#waitsFor);
      return await this.#beginEpoch(entry, { count: this.#count, replaces: epoch?.count ?? null });
    }
    const mayOverlap = !this.#hasEntered(entry) && epoch.replaces !== this.#count;
    // Names such as "7" have the claims of numbered shards. They do not hold up the first count of a group.
    const ignored = mayOverlap && epoch.replaces === null ? this.#offeredNames(keys) : [];
    if (mayOverlap && (await this.#isHeldSinceBefore(entry.revision, new Set(ignored)))) {
      this.#pollLater();
      return await this.#publish(keys, epoch.replaces);
    }
    this.#entered = entry.revision;
    this.#polls = 0;
    await this.#publish(keys, null);
  }

  async leave(): Promise<void> {
    this.#pollTimer?.cancel();
    await this.#job.cleanUp(this.#ownKey);
  }

  #hasEntered(entry: StoredEntry | null | undefined): boolean {
    return entry?.revision === this.#entered && parseEpoch(entry.string())?.count === this.#count;
  }

  /** Returns the count in force if it is not this replica's, and a replica still has it. */
  #otherCountInForce(keys: Keys, epoch: Epoch | null): number | null {
    if (epoch === null || epoch.count === this.#count) return null;
    const replicas = [...keys.values()].filter(({ key }) => key.startsWith(`${this.#prefix}counts/`));
    return replicas.some((entry) => parseReplica(entry.string())?.count === epoch.count) ? epoch.count : null;
  }

  #offeredNames(keys: Keys): string[] {
    const offers = [...keys.values()].filter(({ key }) => isOfferKey(this.#prefix, key) && countInId(key) === null);
    return [...new Set(offers.map((offer) => offer.string()))].flatMap(parseShardList);
  }

  /** Does nothing if another replica has begun an epoch since `current`. The mirror then shows that one. */
  async #beginEpoch(current: StoredEntry | undefined, epoch: Epoch): Promise<void> {
    const key = this.#epochKey;
    const expect: KvCondition[] = [current === undefined ? { key, absent: true } : { key, revision: current.revision }];
    const write = [{ put: key, value: JSON.stringify(epoch) }];
    await this.#job.deps.kv.transact({ expect, write }, { signal: this.#job.stop });
  }

  /** Whether a numbered shard has a claim that was granted before `revision`. If not, it never has one again. */
  async #isHeldSinceBefore(revision: number, ignored: ReadonlySet<string>): Promise<boolean> {
    const claims = await this.#job.deps.locks.queues("election", this.#prefix, this.#job.stop);
    const isNumbered = (shard: string): boolean => /^\d+$/.test(shard) && !ignored.has(shard);
    const numbered = claims.filter(({ name }) => isNumbered(name.slice(this.#prefix.length)));
    return numbered.some(({ holders }) => holders.some(({ fencingToken }) => fencingToken < revision));
  }

  #pollLater(): void {
    const { clock } = this.#job.deps.context;
    this.#pollTimer?.cancel();
    if (this.#job.stop.aborted) return;
    this.#pollTimer = clock.at(clock.nowMs() + backoffMs(POLL_PAUSE, this.#polls++), () => this.onDue());
  }

  async #publish(keys: Keys, waitsFor: number | null): Promise<void> {
    const { deps, stop } = this.#job;
    const count = this.#count;
    if (waitsFor !== null && waitsFor !== this.#waitsFor) this.#job.log("warn", { count, waitsFor }, WAITS);
    this.#waitsFor = waitsFor;
    const value = JSON.stringify({ client: deps.clientName, count, waitsFor } satisfies CountedReplica);
    if (keys.get(this.#ownKey)?.string() === value) return;
    await deps.kv.transact({ write: [{ put: this.#ownKey, value, ephemeral: true }] }, { signal: stop });
  }
}
