/** Starts, restarts and stops the replicas of an application, as a supervisor of processes does. */

import { deadlocked } from "./deadlocks.ts";
import type { SimulatedApplication } from "./options.ts";
import type { RunRecord } from "./record.ts";
import { ReplicaProcess, type ReplicaSupervisor } from "./replica.ts";

const RESTART_MS = 1000;
/** The default of Kubernetes. */
const GRACE_MS = 30_000;
/** At the end of a run, work gets at least this long to return. */
const LAST_STOP_MS = 120_000;

type Main = SimulatedApplication["replica"];

export class Replicas implements ReplicaSupervisor {
  onMoment: ReplicaSupervisor["onMoment"] = () => undefined;
  readonly #record: RunRecord;
  readonly #main: Main;
  /** The latest process of each name. */
  readonly #latest = new Map<string, { readonly replica: ReplicaProcess; readonly main: Main }>();

  constructor(record: RunRecord, main: Main) {
    this.#record = record;
    this.#main = main;
  }

  /** The latest process of each name, including those that wait for their restart. */
  get all(): ReplicaProcess[] {
    return Array.from(this.#latest.values(), ({ replica }) => replica);
  }

  get alive(): ReplicaProcess[] {
    return this.all.filter(({ isAlive }) => isAlive);
  }

  start(main = this.#main, name = `replica-${this.#latest.size + 1}`): ReplicaProcess {
    const replica = new ReplicaProcess(name, this.#record, this);
    this.#latest.set(name, { replica, main });
    replica.start(main);
    return replica;
  }

  startAll(): void {
    for (let count = 0; count < this.#record.settings.replicas; count++) this.start();
  }

  /** None of the replicas starts again. */
  killAll(): void {
    for (const replica of this.all) replica.end("killed");
    this.#latest.clear();
  }

  /** Replaces a process that has ended, unless that has been done. */
  restart(ended: ReplicaProcess): void {
    const latest = this.#latest.get(ended.name);
    if (latest?.replica === ended) this.start(latest.main, ended.name);
  }

  onExit(replica: ReplicaProcess): void {
    this.#record.environment.loop.after(RESTART_MS, () => replica.isStopping || this.restart(replica));
  }

  /** Asks the process to stop, and kills it after `graceMs`. It does not start again by itself. */
  async stop(replica: ReplicaProcess, graceMs = GRACE_MS): Promise<void> {
    if (graceMs > 0) replica.tell("deployed", { holding: replica.holding });
    replica.stop();
    await this.#record.waitWhile(graceMs, () => replica.isAlive);
    replica.end("killed");
  }

  async stopAll(): Promise<void> {
    await this.#checkDeadlocks();
    this.#record.isEnding = true;
    this.#record.tell("test", "allStop");
    for (const replica of this.all) replica.stop();
    await this.#record.waitWhile(Math.max(LAST_STOP_MS, this.#record.settings.calmMs), () => this.alive.length > 0);
    // A replica without a claim may only be waiting for one that has.
    const stuck = this.alive.find(({ holding }) => holding.length > 0) ?? this.alive[0];
    if (stuck !== undefined) this.#record.fail("neverEnds", stuck.name, { holding: stuck.holding });
  }

  /** A request may still give up by its own signal, so only a deadlock that lasts is a failure. */
  async #checkDeadlocks(): Promise<void> {
    let stuck = this.alive.flatMap(({ nestedRequests }) => nestedRequests);
    await this.#record.waitWhile(LAST_STOP_MS, () => {
      stuck = deadlocked(stuck, this.#record.isLocked);
      return stuck.length > 0;
    });
    for (const { name, holding, nestedRequests } of this.alive) {
      const request = nestedRequests.find((one) => stuck.includes(one));
      if (request) this.#record.fail("deadlock", name, { holding, detail: String(request[0]?.target) });
    }
  }
}
