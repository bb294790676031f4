/**
 * A coordination client in a process that can be paused and killed. It reports everything that it asks and is told to
 * the checkers. Scenarios on both backends use it, and chaos runs use its process and its view of queues.
 */

import { hasCode } from "../../../lib/client/calls/store-access.ts";
import type { LockOptions } from "../../../lib/client/claims/lock-arguments.ts";
import type { LockState } from "../../../lib/client/claims/locks.ts";
import type { Grant } from "../../../lib/client/claims/work.ts";
import { type Graft, graftOver } from "../../../lib/client/graft.ts";
import type { KvCondition, KvWrite, PutOptions } from "../../../lib/client/kv/transactions.ts";
import type { WatchBatch } from "../../../lib/client/watch/watch.ts";
import type { Timer } from "../../../lib/platform/clock.ts";
import { onAbort } from "../../../lib/platform/signals.ts";
import type { ScenarioProcess } from "./process.ts";
import { QueuePlaces } from "./queue-places.ts";
import { changesOf, type Recorder } from "./recorder.ts";

/** A key with its value. A value of null means that the key is absent. */
export interface KeyValue {
  readonly key: string;
  readonly value: string | null;
}

export interface RecordedClientOptions {
  /** Unique among all clients of the cluster. */
  readonly name: string;
  readonly namespace?: string;
  readonly ttlMs?: number;
  readonly callTimeoutMs: number;
  readonly releaseOnDisconnect: boolean;
}

export interface HeldClaim {
  readonly id: string;
  readonly grant: Grant;
}

export type ClaimWork = (claim: HeldClaim) => Promise<void>;

export class RecordedClient {
  readonly name: string;
  readonly process: ScenarioProcess;
  readonly graft: Graft;
  readonly releasesOnDisconnect: boolean;
  readonly #recorder: Recorder;
  readonly #places: QueuePlaces;
  #claims = 0;
  #watches = 0;
  #resumeTimer: Timer | null = null;
  #isPaused = false;
  #wasSuspended = false;
  #hasEnded = false;

  constructor(process: ScenarioProcess, recorder: Recorder, options: RecordedClientOptions) {
    const { cluster, link, clock, random } = process;
    this.name = options.name;
    this.process = process;
    this.graft = graftOver({ ...options, cluster, link, clock, random });
    this.#recorder = recorder;
    this.releasesOnDisconnect = options.releaseOnDisconnect;
    this.#places = new QueuePlaces(this.graft, `graft-lab/${options.name}`);
  }

  /** Whether the client has been killed, or has begun to close. */
  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** Runs `work` under a lock. Returns false if the lock is busy. @throws as `locks.request` does */
  async lock(lock: string, options: LockOptions, work: ClaimWork): Promise<boolean> {
    const id = this.#request(`lock ${lock}`, options.limit ?? 1);
    this.queued(lock, id);
    let isAnswered = false;
    try {
      return await this.graft.locks.request(lock, options, async (grant) => {
        isAnswered = true;
        this.answered(lock, id);
        if (grant !== null) await this.#hold({ id, grant }, work);
        return grant !== null;
      });
    } finally {
      if (!isAnswered) this.#places.abandoned(lock);
    }
  }

  /** Notes that `claim` is about to wait for `lock`, so that `queue` can recognize it. */
  queued(lock: string, claim: string): void {
    this.#places.requested(lock, claim);
  }

  /** Notes that `claim` has been granted or refused. */
  answered(lock: string, claim: string): void {
    if (this.#places.granted(lock, claim)) this.#recorder.keptPlace(claim);
  }

  /** Runs `work` each time the client is elected, until `signal` aborts. @throws as `election.run` does */
  campaign(election: string, signal: AbortSignal | undefined, work: ClaimWork): Promise<void> {
    const request = (): string => this.#request(`election ${election}`, 1);
    let id = request();
    const lead = async (grant: Grant): Promise<void> => {
      await this.#hold({ id, grant }, work);
      id = request();
    };
    return this.graft.election(election).run(lead, { signal, value: this.name });
  }

  /** Each value may be put to a key only once. @throws as `kv.put` does */
  async put(key: string, value: string, options: PutOptions, claim: HeldClaim | null): Promise<void> {
    const { ephemeral: isEphemeral = false, ...ttl } = options;
    this.#recorder.record({ type: "put", key, value, isEphemeral, ...ttl, ...(claim && { claim: claim.id }) });
    const revision = await this.#fenced(claim, (claim?.grant ?? this.graft).kv.put(key, value, options));
    this.#written([{ key, value }], revision, claim);
  }

  /** Returns false if a key does not have its expected value. @throws as `kv.transact` does */
  async transact(
    writes: readonly KeyValue[],
    expected: readonly KeyValue[],
    claim: HeldClaim | null,
  ): Promise<boolean> {
    for (const { key, value } of writes) if (value !== null) this.#recorder.record({ type: "put", key, value });
    const transaction = { expect: expected.map(conditionOf), write: writes.map(writeOf) };
    const { done, revision } = await this.#fenced(claim, (claim?.grant ?? this.graft).kv.transact(transaction));
    // Deleting a key is a change only if the key was there.
    const wasThere = (key: string): boolean => expected.some((one) => one.key === key && one.value !== null);
    const changes = writes.filter(({ key, value }) => value !== null || wasThere(key));
    if (done) this.#written(changes, revision, claim);
    return done;
  }

  /** Watches until the client closes. @throws as `kv.watch` does */
  async watch(prefix: string, onBatch: (batch: WatchBatch) => void): Promise<void> {
    this.#watches += 1;
    const watcher = `watch ${this.#watches} of ${this.name}`;
    for await (const batch of this.graft.kv.watch({ prefix })) {
      this.#recorder.record({ type: batch.type, watcher, prefix, changes: changesOf(batch) });
      onBatch(batch);
    }
  }

  /**
   * Asks the cluster for the state of `lock`, and records in which order `clients` wait. Returns null if it is free.
   */
  async queue(lock: string, clients: readonly RecordedClient[]): Promise<LockState | null> {
    const lookUp = (): Map<string, string | null> =>
      new Map(clients.map((one) => [one.name, one.#places.lookUp(lock)]));
    const before = lookUp();
    const state = (await this.graft.locks.query({ prefix: lock })).find(({ name }) => name === lock) ?? null;
    const after = lookUp();
    const steady = state?.waiters.filter(({ client }) => before.get(client) === after.get(client)) ?? [];
    this.#recorder.sawQueue(steady.flatMap(({ client }) => after.get(client) ?? []));
    return state;
  }

  /** With a `forMs` of null, the pause lasts until `resume`. */
  pause(forMs: number | null): void {
    const { clock } = this.#recorder;
    this.#recorder.record({ type: "paused", client: this.name });
    this.#isPaused = true;
    this.process.pause();
    this.#resumeTimer?.cancel();
    this.#resumeTimer = forMs === null ? null : clock.at(clock.nowMs() + forMs, () => this.resume());
  }

  /**
   * After a sleep, a client notices only at its next renewal that its lease is over. From now on, only
   * fencing is expected of it.
   */
  suspend(forMs: number | null): void {
    this.pause(forMs);
    this.#wasSuspended = true;
    this.process.suspend?.();
  }

  /** The pause counts until the timers that became due in it have run. */
  resume(): void {
    if (!this.#isPaused) return;
    const { clock } = this.#recorder;
    this.#isPaused = false;
    this.#resumeTimer?.cancel();
    this.process.resume();
    if (this.#wasSuspended) return;
    this.#resumeTimer = clock.at(clock.nowMs(), () => this.#recorder.record({ type: "resumed", client: this.name }));
  }

  /** Closes the client in good order, as soon as its process runs. */
  close(): Promise<void> {
    this.#hasEnded = true;
    return new Promise((resolve) => this.process.input(() => resolve(this.graft.close())));
  }

  kill(): Promise<void> {
    this.#hasEnded = true;
    this.#resumeTimer?.cancel();
    this.#recorder.record({ type: "killed", client: this.name });
    return this.process.kill();
  }

  #request(lock: string, limit: number): string {
    this.#claims += 1;
    const claim = `claim ${this.#claims} of ${this.name}`;
    this.#recorder.record({
      type: "requested",
      claim,
      client: this.name,
      lock,
      limit,
      isFencedOnly: this.releasesOnDisconnect,
    });
    return claim;
  }

  async #hold(held: HeldClaim, work: ClaimWork): Promise<void> {
    const { id: claim, grant } = held;
    const ended = (): void => this.#recorder.record({ type: "ended", claim });
    this.#recorder.record({ type: "granted", claim, token: grant.fencingToken });
    const cancel = onAbort(grant.lost, ended);
    try {
      await work(held);
    } finally {
      cancel();
      ended();
    }
  }

  async #fenced<Result>(claim: HeldClaim | null, write: Promise<Result>): Promise<Result> {
    try {
      return await write;
    } catch (error) {
      if (claim !== null && hasCode(error, "LOCK_LOST")) this.#recorder.record({ type: "revoked", claim: claim.id });
      throw error;
    }
  }

  #written(changes: readonly KeyValue[], revision: number, claim: HeldClaim | null): void {
    this.#recorder.record({ type: "written", changes: changes.map(({ key, value }) => ({ key, value, revision })) });
    if (claim !== null) this.#recorder.record({ type: "fenced-write", claim: claim.id, revision });
  }
}

const conditionOf = ({ key, value }: KeyValue): KvCondition =>
  value === null ? { key, absent: true } : { key, value };

const writeOf = ({ key, value }: KeyValue): KvWrite => (value === null ? { delete: key } : { put: key, value });
