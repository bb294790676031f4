/**
 * The part of a chaos run's load that uses locks, an election, keys that expire, counters, transactions and watches.
 *
 * The load runs in rounds. Each round has new clients, new names and its own checkers, which run when it ends. So
 * a long run needs no more memory than a short one, and reports a violation soon. Every other round has a
 * namespace of its own, which is deleted during the next round.
 *
 * These operations are counted under `coordination` in the summary, and are not part of `operations` or of the history
 * file. The faults that hit a holder do not count in `faults`.
 */

import { secureRandom } from "../../lib/client/connect.ts";
import type { NatsAccess } from "../../lib/nats/security.ts";
import { within } from "../../lib/platform/deadline.ts";
import { realClock } from "../../lib/platform/real-clock.ts";
import { abortablePause, linkSignals, onAbort, sharedController } from "../../lib/platform/signals.ts";
import { DEFAULT_NAMESPACE } from "../../lib/service/ports/store.ts";
import type { Rng } from "../rng.ts";
import { LiveClientProcess } from "../scenario/live/client-process.ts";
import { LOCKS } from "../workload/claim-activities.ts";
import { outcomeOfError } from "../workload/client-call.ts";
import { RecordedClient } from "../workload/clients/recorded-client.ts";
import { noCounts, Recorder } from "../workload/clients/recorder.ts";
import { ChaosOperator } from "./chaos-operator.ts";
import { CLIENT_TTL_MS, startActivities } from "./coordination-client.ts";

export interface CoordinationLoadOptions {
  /** Keeps the names of this run apart from those of earlier runs on the same cluster. */
  readonly run: string;
  readonly cluster: string;
  readonly nats: NatsAccess;
  /** The coordination load starts at most CLIENTS_MAX of them. */
  readonly clients: number;
  readonly rng: Rng;
  /** The time since the start of the run. */
  readonly nowMs: () => number;
  readonly report: (checker: string, what: string) => void;
}

interface Round {
  readonly prefix: string;
  readonly recorder: Recorder;
  readonly clients: RecordedClient[];
  readonly over: AbortSignal;
}

const CLIENTS_MAX = 4;
/** Two watchers check each other. More would only take time from the other clients. */
const WATCHERS = 2;
const ROUND_MS = 15_000;
const CALL_TIMEOUT_MS = 4_000;
/** A client that has not closed by then is killed. */
const CLOSE_MS = 1_000;
const RETRY_MS = 100;

export class CoordinationLoad {
  readonly counts = noCounts();
  readonly #options: CoordinationLoadOptions;
  readonly #ending = sharedController();
  readonly #running: Promise<void>;
  readonly #operator: ChaosOperator;
  #rounds = 0;
  /** That of the latest round. */
  #namespace: string = DEFAULT_NAMESPACE;

  /** Starts the clients immediately. */
  constructor(options: CoordinationLoadOptions) {
    this.#options = options;
    this.#operator = new ChaosOperator(options);
    this.#running = options.clients === 0 ? Promise.resolve() : this.#run();
  }

  /**
   * Stops the clients. Unless `withinMs` is 0, then checks that no lock of the last round and no
   * namespace stays for that long.
   */
  async end(withinMs: number): Promise<void> {
    this.#ending.abort();
    await this.#running;
    if (withinMs > 0 && this.counts.grants > 0) await this.#takeLocks(withinMs);
    if (withinMs > 0)
      for (const namespace of await this.#operator.deleteAll(AbortSignal.timeout(withinMs)))
        this.#options.report(
          "recovery",
          `the namespace ${namespace} could not be deleted after all faults were healed`,
        );
    await this.#operator.close();
  }

  get #prefix(): string {
    return `chaos-${this.#options.run}-round${this.#rounds}/`;
  }

  async #run(): Promise<void> {
    while (!this.#ending.signal.aborted) {
      this.#rounds += 1;
      await this.#round();
    }
  }

  async #round(): Promise<void> {
    const { clients: count, nowMs, report } = this.#options;
    const over = sharedController();
    const deleted = this.#operator.deleteAll(over.signal);
    this.#namespace = `chaos-${this.#options.run}-round${this.#rounds}`;
    if (this.#rounds % 2 === 0 || !(await this.#createNamespace())) this.#namespace = DEFAULT_NAMESPACE;
    const recorder = new Recorder(realClock, realClock.nowMs() - nowMs(), this.counts);
    const round: Round = { prefix: this.#prefix, recorder, clients: [], over: over.signal };
    const seats = Array.from({ length: Math.min(count, CLIENTS_MAX) }, (_, at) => this.#keepFilled(round, at + 1));
    await abortablePause(realClock, ROUND_MS, this.#ending.signal);
    over.abort();
    await Promise.all([...seats, deleted]);
    for (const { checker, what } of recorder.finish()) report(checker, what);
  }

  /** Resolves to whether clients can use the round's namespace. The permissions of NATS may allow only its creation. */
  async #createNamespace(): Promise<boolean> {
    if (!(await this.#operator.create(this.#namespace))) return false;
    const { signal } = this.#ending;
    const client = await this.#connect(`${this.#prefix}probe`, new Recorder(realClock, 0), false, signal);
    if (client === null) return false;
    const keys = await client.graft.kv.count({ signal }).catch(() => null);
    await stop(client);
    return keys !== null;
  }

  /** Runs one client at a time until the round is over. A client that is killed gets a successor. */
  async #keepFilled({ prefix, recorder, clients, over }: Round, seat: number): Promise<void> {
    const { rng, report } = this.#options;
    for (let instance = 1; !over.aborted; instance++) {
      const name = `${prefix}client${seat}.${instance}`;
      const client = await this.#connect(name, recorder, seat === CLIENTS_MAX, over);
      if (client === null) return;
      clients.push(client);
      const ended = new AbortController();
      startActivities({
        client,
        recorder,
        prefix,
        over,
        report,
        peers: clients,
        rng: rng.fork(`${this.#rounds} ${seat} ${instance}`),
        isWatcher: seat <= WATCHERS,
        deletesPrefixes: seat === 1 && this.#namespace !== DEFAULT_NAMESPACE,
        evict: () => void this.#operator.evict(this.#namespace, name),
        onKilled: () => ended.abort(),
      });
      const { signal, unlink } = linkSignals(over, ended.signal);
      await new Promise((resolve) => onAbort(signal, resolve)).finally(unlink);
      await stop(client);
    }
  }

  /** Tries until NATS answers. Returns null if `signal` aborts first. */
  async #connect(
    name: string,
    recorder: Recorder,
    releaseOnDisconnect: boolean,
    signal: AbortSignal,
  ): Promise<RecordedClient | null> {
    const { cluster, nats, report } = this.#options;
    const scope = this.#namespace === DEFAULT_NAMESPACE ? {} : { namespace: this.#namespace };
    const options = { ...scope, name, releaseOnDisconnect, ttlMs: CLIENT_TTL_MS, callTimeoutMs: CALL_TIMEOUT_MS };
    while (!signal.aborted) {
      try {
        // Lease ids are drawn from `random`, and the same seed may be run twice on one cluster.
        const started = { cluster, nats: { ...nats, name: "chaos-coordination" }, random: secureRandom };
        return new RecordedClient(await LiveClientProcess.start(started), recorder, options);
      } catch (error) {
        outcomeOfError(error, () => report("client", `${name} threw ${String(error)}`));
        await abortablePause(realClock, RETRY_MS, signal);
      }
    }
    return null;
  }

  /** A lock whose holder has died must become free by itself. */
  async #takeLocks(withinMs: number): Promise<void> {
    const signal = AbortSignal.timeout(withinMs);
    const client = await this.#connect(`${this.#prefix}verifier`, new Recorder(realClock, 0), false, signal);
    for (const [name, limit] of LOCKS) {
      const lock = this.#prefix + name;
      if (client === null || !(await isTaken(client, lock, limit, signal)))
        this.#options.report("recovery", `${lock} could not be locked after all faults were healed`);
    }
    if (client !== null) await stop(client);
  }
}

async function isTaken(client: RecordedClient, lock: string, limit: number, signal: AbortSignal): Promise<boolean> {
  let isGranted = false;
  const work = (): void => {
    isGranted = true;
  };
  while (!isGranted && !signal.aborted)
    await client.graft.locks
      .request(lock, { limit, signal }, work)
      .catch(() => abortablePause(realClock, RETRY_MS, signal));
  return isGranted;
}

async function stop(client: RecordedClient): Promise<void> {
  client.resume();
  if (!client.hasEnded) await within(client.close(), CLOSE_MS);
  await client.kill();
}
