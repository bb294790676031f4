/**
 * Deployed systems for the virtual host. A call of graft-ts takes 100 ms, and one of any other system four times as
 * long. The three members use 10% of a core each, the broker 5% and the client 25%, which makes 60% together.
 */
import { EventEmitter, on } from "node:events";
import { vi } from "vitest";
import * as floor from "../../bench/systems/deployed/floor.ts";
import * as graft from "../../bench/systems/deployed/graft.ts";
import { SYSTEMS, type SystemName } from "../../bench/systems/deployed/turn.ts";
import { addProcess, elapse } from "./virtual-host.ts";

/** For how long graft-ts answers no put after its leader has got the signal. */
const OUTAGE_MS = { SIGKILL: 700, SIGSTOP: 900, SIGTERM: 300 };
const MESSAGES_PER_CALL = 5;

class ScriptedDeployment {
  readonly title: string;
  readonly retriesItself = true;
  readonly usages = [100, 120, 110].map((residentMib) => ({ corePercent: 10, residentMib }));
  readonly members;
  readonly broker;
  /** The time that a degraded disk or link adds to each put. */
  addedMs = (): number => 0;
  onPut = (_key: string, _value: Uint8Array): void => undefined;
  newestTerm = 7;
  readonly #slowness: number;
  readonly #changes = new EventEmitter().setMaxListeners(0);
  readonly #locks = new Map<string, Promise<void>>();
  #outage: Promise<void> | null = null;
  #calls = 0;

  constructor(name: SystemName) {
    this.title = name;
    this.#slowness = name === "graft-ts" ? 1 : 4;
    this.members = {
      pids: this.usages.map(addProcess),
      isAlive: () => false,
      restart: async () => undefined,
      signal: (member: number, signal: string) => {
        if (member === 0) this.#outage = elapse(this.#slowness * OUTAGE_MS[signal]);
      },
    };
    const pids = [addProcess({ corePercent: 5, residentMib: 20 })];
    this.broker = { pids, published: async () => 1000 + MESSAGES_PER_CALL * this.#calls };
  }

  leader = async () => 0;
  term = async () => this.newestTerm;
  address = () => "";
  close = async () => undefined;

  connect = async () => ({
    put: (key, value) => this.#put(key, value),
    putAll: (keys, value) => Promise.all(keys.map((key) => this.#put(key, value))),
    get: () => this.#call().then(() => "value"),
    watch: (key, _after, signal) => this.#watch(key, signal),
    withLock: (name, work) => this.#withLock(name, work),
    close: async () => undefined,
  });

  #call(addedMs = 0): Promise<void> {
    this.#calls += 1;
    return elapse(100 * this.#slowness + addedMs);
  }

  /** A watch shows the value 50 ms after the put is answered. */
  async #put(key: string, value: Uint8Array): Promise<void> {
    this.onPut(key, value);
    await this.#call(this.addedMs());
    await this.#outage;
    if (this.#changes.listenerCount(key) > 0) void elapse(50).then(() => this.#changes.emit(key, value));
  }

  async *#watch(key: string, signal: AbortSignal) {
    const changes = on(this.#changes, key, { signal });
    yield { values: [], cursor: "" };
    try {
      for await (const values of changes) yield { values, cursor: "" };
    } catch {
      // The signal has ended the watch.
    }
  }

  /** Taking a lock is one call, which begins when the previous holder is done. */
  #withLock(name: string, work: (lost: AbortSignal) => Promise<void>): Promise<void> {
    const previous = this.#locks.get(name) ?? Promise.resolve();
    const done = previous.then(() => this.#call()).then(() => work(new AbortController().signal));
    this.#locks.set(name, done);
    return done;
  }
}

/** Scripts all systems. `onDeploy` may change a deployment before the benchmark gets it. */
export function scriptSystems(onDeploy = async (_deployment: ScriptedDeployment, _route): Promise<unknown> => null) {
  for (const [name, system] of Object.entries(SYSTEMS)) {
    let deployment: ScriptedDeployment;
    vi.spyOn(system, "absent").mockResolvedValue(null);
    vi.spyOn(system, "connect").mockImplementation(() => deployment.connect());
    vi.spyOn(system, "deploy").mockImplementation(async (_folder, route) => {
      deployment = new ScriptedDeployment(name as SystemName);
      await onDeploy(deployment, route);
      return deployment as never;
    });
  }
  vi.spyOn(graft, "graftSystem").mockReturnValue(SYSTEMS["graft-ts"]);
  vi.spyOn(floor, "floorSystem").mockReturnValue(SYSTEMS.floor);
}
