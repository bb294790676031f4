/**
 * Continuous writes and reads that notice a failed call, a stale read, a lost write and a write that is executed twice.
 *
 * Each worker creates a new key in every round, on the condition that it is absent, and reads it back. A second
 * execution of that command would report a conflict, and no later write can hide a lost one. If the cluster has the
 * typed state machine, the worker also adds 1 to its account, whose balance must therefore be the number of its rounds.
 */
import { setTimeout as pause } from "node:timers/promises";
import { expect, onTestFinished } from "vitest";
import type { KvChange, KvClient, MachineClient } from "../../src/index.ts";
import type definition from "../released/ledger-machine.mjs";
import { eventually } from "../support/eventually.ts";

const PREFIX = "load/";
/**
 * The pause of a worker between two rounds, which leaves the CPU to the nodes that are starting. A worker does not
 * pause while a test waits in `progress`.
 */
const PAUSE_MS = 120;

const valueFor = (key: string): string => `the value of ${key}`;

const accountOf = (worker: number): string => `worker-${worker}`;

interface Client {
  readonly kv: KvClient;
  readonly ledger?: MachineClient<typeof definition>;
}

export class Load {
  /** The revision of every acknowledged write, by key. */
  readonly #acknowledged = new Map<string, number>();
  readonly #rounds: number[];
  readonly #workers: Promise<void>[];
  readonly #errors: unknown[] = [];
  /** For each worker, the number of completed rounds that `progress` is waiting for. */
  #targets: readonly number[] = [];
  #isStopped = false;
  #resumed: Promise<unknown> = Promise.resolve();

  /** Starts one worker for each element of `clients`. */
  constructor(clients: readonly Client[]) {
    this.#rounds = clients.map(() => 0);
    this.#workers = clients.map((client, worker) =>
      this.#work(client, worker).catch((error: unknown) => void this.#errors.push(error)),
    );
    onTestFinished(() => {
      this.#isStopped = true;
    });
  }

  /** Waits until every worker has done `rounds` more rounds. Throws the first error that a worker has met. */
  async progress(rounds: number): Promise<void> {
    this.#targets = this.#rounds.map((done) => done + rounds);
    const isDone = (): boolean => this.#rounds.every((done, worker) => done >= (this.#targets[worker] ?? 0));
    await eventually(() => expect(this.#errors.length > 0 || isDone(), "the clients make progress").toBe(true));
    this.#throwFirstError();
  }

  /** Keeps the workers from beginning another round until `work` has ended. */
  async paused(work: () => Promise<void>): Promise<void> {
    this.#resumed = work();
    await this.#resumed;
  }

  /** Waits for the calls in flight. Throws the first error that a worker has met. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.#workers);
    this.#throwFirstError();
  }

  /**
   * Checks that the store and the state machine hold exactly the acknowledged writes, beside the `emptyAccounts`. Call
   * `stop` first.
   */
  async verify({ kv, ledger }: Client, emptyAccounts: readonly string[] = []): Promise<void> {
    const balances = this.#rounds.map((balance, worker) => [accountOf(worker), { balance }]);
    for (const account of emptyAccounts) balances.push([account, { balance: 0 }]);
    if (ledger) expect((await ledger.queries.all()).accounts).toEqual(Object.fromEntries(balances));
    const stored = new Map<string, number>();
    for (let after: string | null = ""; after !== null; ) {
      const page = await kv.list({ prefix: PREFIX, after });
      for (const { key, revision, value } of page.items) {
        expect(Buffer.from(value).toString()).toBe(valueFor(key));
        stored.set(key, revision);
      }
      after = page.next;
    }
    const lost = [...this.#acknowledged].filter(([key, revision]) => stored.get(key) !== revision);
    expect(lost, "acknowledged writes that are lost").toEqual([]);
    expect(stored.size).toBe(this.#acknowledged.size);
  }

  /**
   * Checks that a watch has reported each acknowledged write once, in the order of the revisions. Call `stop` first.
   */
  verifyWatched(changes: readonly KvChange[]): void {
    const watched = changes.filter(({ key }) => key.startsWith(PREFIX)).map(({ key, revision }) => [key, revision]);
    expect(watched).toEqual([...this.#acknowledged].sort(([, a], [, b]) => a - b));
  }

  async #work({ kv, ledger }: Client, worker: number): Promise<void> {
    for (let round = 1; !this.#isStopped; round++) {
      const key = `${PREFIX}${worker}/${round}`;
      const outcome = await kv.compareAndSet(key, { type: "absent" }, Buffer.from(valueFor(key)));
      if (!outcome.done) throw new Error(`the write of ${key} was executed twice`);
      this.#acknowledged.set(key, outcome.revision);
      const entry = await kv.get(key);
      expect(entry?.revision, `the revision of ${key}, read after its write`).toBe(outcome.revision);
      if (ledger) expect(await ledger.commands.add({ account: accountOf(worker), n: 1 }), "the balance").toBe(round);
      this.#rounds[worker] = round;
      if (round >= (this.#targets[worker] ?? 0)) await pause(PAUSE_MS);
      await this.#resumed;
    }
  }

  #throwFirstError(): void {
    if (this.#errors.length > 0) throw this.#errors[0];
  }
}
