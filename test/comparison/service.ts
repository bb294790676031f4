/**
 * A service on a simulated node: replicas that run schedules and shards, and a supervisor that restarts those that
 * crash. The replicas use only the public API of the client that they are given, with its default options.
 */
import { parseScenario } from "../../src/lab/scenario/language/parse.ts";
import { SimulatedProcess } from "../../src/lab/simulator/environment/process.ts";
import { ScenarioEnvironment } from "../../src/lab/simulator/scenario/environment.ts";
import { Ledger } from "./ledger.ts";

const RESTART_MS = 1000;
const SAMPLE_MS = 100;
const STORY_MS_MAX = 3_600_000;
const SILENT = { debug() {}, info() {}, warn() {}, error() {} };

/** A daily schedule that is due once, 10 s into the simulation, because each simulation begins at midnight. */
export const DAILY = { cron: "10 0 0 * * *" };
const BEGINS_MS = Date.parse("2030-01-01T00:00:00Z");

export interface Job {
  readonly name: string;
  /** The options of `graft.schedule`, with an `everyMs` or the times of `DAILY`. */
  readonly options: object;
  readonly work: (replica: Replica, signal: AbortSignal) => unknown;
}

export interface Program {
  readonly jobs?: readonly Job[];
  readonly shards?: number;
  /** Each process crashes after this time. */
  readonly lifeMs?: number;
  readonly clockAheadMs?: number;
}

class Replica extends SimulatedProcess {
  readonly shards = new Set();
  isWanted = true;

  /** A process that is restarted has a new `name`, and the same `hostName`. */
  constructor(service: Service, name: string, hostName: string, program: Program) {
    super(service.environment.broker, name, service.environment.rng.fork(name));
    Object.assign(this, { service, hostName, program });
    this.host.setWall(service.wallMs + (program.clockAheadMs ?? 0) - this.host.clock.wallMs());
    this.#countMessages();
    this.graft = service.graftOver({ ...this.clientDeps, name, logger: SILENT });
    for (const job of program.jobs ?? [])
      void this.graft.schedule(job.name, job.options).run((tick) => this.#runTick(job, tick), { onError() {} });
    if (program.shards) void this.graft.shards("users", program.shards).run((grant) => this.#serveShard(grant));
    if (program.lifeMs) void this.sleep(program.lifeMs).then(() => this.crash());
  }

  /** Never resolves if the process dies meanwhile. */
  sleep(ms: number) {
    return new Promise((resolve) => this.host.inputAfter(ms, resolve));
  }

  crash() {
    if (!this.isAlive) return;
    this.#end();
    this.service.ledger.deaths += 1;
    void this.service.sleep(RESTART_MS).then(() => this.isWanted && this.service.start(this.program, this.hostName));
  }

  /** Ends the process for good, as SIGKILL does. */
  terminate() {
    this.isWanted = false;
    this.#end();
  }

  /** Ends the process for good, as a handler of SIGTERM does. */
  async close() {
    await this.graft.close();
    this.terminate();
  }

  #end() {
    this.kill();
    // Close the NATS link too: the callback that is running continues after the kill, and must not send anything.
    void this.link.close();
  }

  async #runTick(job: Job, { dueAt, signal }) {
    if (!this.isAlive) return;
    const run = this.service.ledger.beginRun(job.name, dueAt.getTime(), this.hostName, this.service.wallMs);
    await job.work(this, signal);
    run.isComplete = this.isAlive;
  }

  async #serveShard({ shard, signal }) {
    this.shards.add(shard);
    if (!signal.aborted) await new Promise((resolve) => signal.addEventListener("abort", resolve));
    this.shards.delete(shard);
  }

  #countMessages() {
    const publish = this.link.publish.bind(this.link);
    this.link.publish = (...message) => {
      this.service.ledger.messages += 1;
      return publish(...message);
    };
  }
}

export class Service {
  readonly #replicas: Replica[] = [];
  readonly #jobs = new Map<string, Job>();
  #shards = 0;
  #beganAtMs = 0;
  ledger = new Ledger(BEGINS_MS);

  constructor(graftOver, seed: number) {
    this.graftOver = graftOver;
    this.environment = new ScenarioEnvironment(parseScenario("cluster of 1").cluster, 1, seed, null);
  }

  get wallMs() {
    return BEGINS_MS + this.environment.loop.nowMs - this.#beganAtMs;
  }

  get alive() {
    return this.#replicas.filter(({ isAlive }) => isAlive);
  }

  /** Runs `story`, which simulates one situation on this service, and returns the measurements. */
  async play(story: (service: Service) => Promise<void>) {
    const { environment } = this;
    await environment.form();
    await environment.pass(1000);
    this.#beganAtMs = environment.loop.nowMs;
    this.#sampleShards();
    let isOver = false;
    const measures = story(this).then(() => this.#measure());
    measures.finally(() => (isOver = true)).catch(() => undefined);
    await environment.pass(STORY_MS_MAX, () => isOver);
    if (!isOver) throw new Error(`The story has not ended. Violations: ${JSON.stringify(environment.violations)}`);
    return measures;
  }

  start(program: Program, hostName = `host-${this.#replicas.length + 1}`) {
    for (const job of program.jobs ?? []) this.#jobs.set(job.name, job);
    this.#shards = program.shards ?? this.#shards;
    const replica = new Replica(this, `replica-${this.#replicas.length + 1}`, hostName, program);
    this.#replicas.push(replica);
    return replica;
  }

  startMany(count: number, program: Program) {
    return Array.from({ length: count }, () => this.start(program));
  }

  /**
   * Performs a rolling deployment: starts a replacement for each replica, and closes the old replica `stepMs` later.
   */
  async deploy(replicas: readonly Replica[], stepMs: number) {
    for (const old of replicas) {
      this.start(old.program);
      await this.sleep(stepMs);
      await old.close();
    }
  }

  async stopNodesFor(ms: number) {
    const { cluster } = this.environment;
    for (const node of cluster.nodes) node.die("kill");
    await this.sleep(ms);
    for (const node of cluster.nodes) cluster.start(node);
  }

  sleep(ms: number) {
    return new Promise((resolve) => this.environment.loop.after(ms, resolve));
  }

  /** Waits until this many seconds have passed since the simulation began. */
  untilSecond(second: number) {
    return this.sleep(BEGINS_MS + 1000 * second - this.wallMs);
  }

  /** Discards the measurements that were taken so far. */
  measureFromNow() {
    this.ledger = new Ledger(this.wallMs);
  }

  #sampleShards() {
    const shares = this.alive.map(({ shards }) => shards.size);
    if (this.#shards > 0) this.ledger.sampleShards(this.#shards, shares, SAMPLE_MS);
    this.environment.loop.after(SAMPLE_MS, () => this.#sampleShards());
  }

  async #measure() {
    const { ledger, wallMs } = this;
    this.measureFromNow();
    const { graft } = this.start({});
    for (const { name, options } of this.#jobs.values()) {
      const { nextAt } = await graft.schedule(name, options).status();
      ledger.endJob(name, ticksOf(options, wallMs), nextAt.getTime(), wallMs);
    }
    return ledger.measures();
  }
}

/** Returns the times at which a job was due since the simulation began. */
function ticksOf({ everyMs }, untilMs: number): number[] {
  if (everyMs === undefined) return [BEGINS_MS + 10_000];
  return Array.from({ length: Math.floor((untilMs - BEGINS_MS) / everyMs) }, (_, at) => BEGINS_MS + (at + 1) * everyMs);
}
