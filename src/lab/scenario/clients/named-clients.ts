/**
 * The named clients of one scenario: starts them, injects their faults, and evaluates conditions about them.
 *
 * A key that a named client writes is left out of the linearizability check, because a TTL or a lease may delete it.
 */

import type { LockState } from "../../../lib/client/claims/locks.ts";
import { abortablePause } from "../../../lib/platform/signals.ts";
import { outcomeOfError } from "../../workload/client-call.ts";
import { RecordedClient, type RecordedClientOptions } from "../../workload/clients/recorded-client.ts";
import { Recorder } from "../../workload/clients/recorder.ts";
import { type Backend, type Finding, INTERRUPTION_MS, type ScenarioAnswer, UnsupportedAction } from "../backend.ts";
import type { ClientCondition, ClientFaultStep, ClientOperation, ClientStart } from "../language/client-syntax.ts";
import type { CheckedHistory } from "./line-checks.ts";
import { type ClientView, NAMED_CALL_TIMEOUT_MS, NamedClient } from "./named-client.ts";

const QUERY_GAP_MS = 10;
/** News that is not stamped within this time is checked after a later line. */
const STAMP_MS = 100;
/** The client that asks for the queues of locks. No named client can have this name. */
const OBSERVER = "scenario/observer";

/** Evaluates one condition for the duration of one line. */
export interface ClientProbe {
  /** False until the cluster has answered, if the condition needs its answer. */
  isReady(): boolean;
  holds(): boolean;
  /** The time since the cluster last answered, or 0 if the condition needs no answer. */
  silentMs(): number;
  stop(): void;
}

/** Returns null if the answer is unknown, because the queue is longer than the part that the cluster lists. */
function isWaiting(client: string, lock: LockState | null): boolean | null {
  if (lock === null) return false;
  if (lock.waiters.some((one) => one.client === client)) return true;
  return lock.waiterCount > lock.waiters.length ? null : false;
}

export class NamedClients implements CheckedHistory {
  readonly #backend: Backend;
  readonly #clients = new Map<string, NamedClient>();
  readonly #pausedUntilMs = new Map<string, number>();
  readonly #bugs: Finding[] = [];
  /** The keys that named clients have written, or have tried to write. */
  readonly keys = new Set<string>();
  #recorder: Recorder | null = null;
  #observer: RecordedClient | null = null;

  constructor(backend: Backend) {
    this.#backend = backend;
  }

  get names(): readonly string[] {
    return [...this.#clients.keys()];
  }

  get views(): ClientView[] {
    return [...this.#clients.values()].map(({ view }) => view);
  }

  get eventCount(): number {
    return this.#recorder?.eventCount ?? 0;
  }

  violations(eventCount: number): readonly Finding[] {
    return this.#recorder?.violations(eventCount) ?? [];
  }

  /**
   * Ends a line: waits until the news so far is part of the history, and puts all later events after it. Returns the
   * exceptions that clients have thrown.
   */
  async settle(): Promise<readonly Finding[]> {
    const recorder = this.#recorder;
    if (recorder?.isBehind) await this.#backend.until(() => !recorder.isBehind, STAMP_MS);
    recorder?.endInstant();
    return this.#bugs;
  }

  /** Ends all clients, and runs the final checks. */
  async end(): Promise<readonly Finding[]> {
    await Promise.all([...[...this.#clients.values()].map((client) => client.kill()), this.#observer?.kill()]);
    return [...this.#bugs, ...(this.#recorder?.finish() ?? [])];
  }

  async start({ client: name, ttlMs, releaseOnDisconnect, site }: ClientStart): Promise<void> {
    const recorded = await this.#connect({ name, releaseOnDisconnect, ...(ttlMs === null ? {} : { ttlMs }) }, site);
    this.#clients.set(name, new NamedClient(recorded, this.#onBug));
  }

  /** Never rejects. @throws UnsupportedAction */
  request({ client, call }: ClientOperation): Promise<ScenarioAnswer> {
    if (call.type === "put") this.keys.add(call.key);
    if (call.type === "transact") for (const { key } of call.writes) this.keys.add(key);
    return this.#client(client).call(call);
  }

  /** @throws UnsupportedAction */
  async fault({ client: name, fault, forMs }: ClientFaultStep): Promise<void> {
    const client = this.#client(name);
    const { recorded } = client;
    switch (fault) {
      case "crash":
        return client.kill();
      case "stop":
        return void recorded.close().catch(this.#onBug);
      case "resume":
        this.#pausedUntilMs.delete(name);
        return recorded.resume();
      case "pause":
      case "suspend":
        return recorded[fault](this.#longestPauseMs(name, forMs));
      case "clog":
      case "disconnect":
        return recorded.process[fault](forMs ?? INTERRUPTION_MS);
    }
  }

  /** A client stays paused until the last of its pauses ends. Null stands for a pause that lasts until `resume`. */
  #longestPauseMs(name: string, forMs: number | null): number | null {
    const { nowMs } = this.#backend;
    const longestMs = Math.max(forMs ?? Infinity, (this.#pausedUntilMs.get(name) ?? 0) - nowMs);
    this.#pausedUntilMs.set(name, nowMs + longestMs);
    return longestMs === Infinity ? null : longestMs;
  }

  async probe(condition: ClientCondition): Promise<ClientProbe> {
    if (condition.type === "unclaimed") return this.#queueProbe(condition.claim, (lock) => lock === null);
    const client = this.#client(condition.client);
    const known = (holds: () => boolean): ClientProbe => ({
      isReady: () => true,
      holds,
      silentMs: () => 0,
      stop: () => undefined,
    });
    if (condition.type === "saw") return known(() => client.saw(condition.key, condition.change));
    if (condition.type === "sees") return known(() => client.sees(condition));
    const { claim, state, is } = condition;
    if (state !== "waits") return known(() => (state === "holds" ? client.holds(claim) : client.hasLost(claim)) === is);
    return this.#queueProbe(claim, (lock) => isWaiting(condition.client, lock) === is);
  }

  /** Asks the cluster for the state of `lock` again and again, until the probe is stopped. */
  async #queueProbe(lock: string, test: (state: LockState | null) => boolean): Promise<ClientProbe> {
    this.#observer ??= await this.#connect({ name: OBSERVER, releaseOnDisconnect: false });
    const observer = this.#observer;
    const clients = [...this.#clients.values()].map(({ recorded }) => recorded);
    const stopped = new AbortController();
    let latest: boolean | null = null;
    let answeredMs = this.#backend.nowMs;
    const poll = async (): Promise<void> => {
      while (!stopped.signal.aborted) {
        try {
          latest = test(await observer.queue(lock, clients));
          answeredMs = this.#backend.nowMs;
        } catch (error) {
          outcomeOfError(error, this.#onBug);
        }
        await abortablePause(observer.process.clock, QUERY_GAP_MS, stopped.signal);
      }
    };
    void poll();
    return {
      isReady: () => latest !== null,
      holds: () => latest === true,
      silentMs: () => this.#backend.nowMs - answeredMs,
      stop: () => stopped.abort(),
    };
  }

  async #connect(options: Omit<RecordedClientOptions, "callTimeoutMs">, site?: string): Promise<RecordedClient> {
    const { clientHost, nowMs } = this.#backend;
    this.#recorder ??= new Recorder(clientHost.clock, clientHost.clock.nowMs() - nowMs);
    const process = await clientHost.start(options.name, site);
    return new RecordedClient(process, this.#recorder, { ...options, callTimeoutMs: NAMED_CALL_TIMEOUT_MS });
  }

  #client(name: string): NamedClient {
    const client = this.#clients.get(name);
    if (client === undefined) throw new UnsupportedAction(`there is no client ${name}`);
    return client;
  }

  readonly #onBug = (error: unknown): void =>
    void this.#bugs.push({ checker: "client", what: `a client threw ${String(error)}` });
}
