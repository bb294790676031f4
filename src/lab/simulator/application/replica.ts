/** One process of a user's application, from its start to its end. */

import { format } from "node:util";
import type { Graft, GraftOverDeps } from "../../../lib/client/graft.ts";
import type { TracedCall } from "../../../lib/client/monitor/call-tracer.ts";
import { neverSettled } from "../../../lib/client/simulation-seam.ts";
import type { Clock } from "../../../lib/platform/clock.ts";
import type { CallKind } from "../../../lib/service/typed-machine/format.ts";
import { SimulatedProcess } from "../environment/process.ts";
import { errorNameOf, isInterruption, mayBeGivingUp } from "./blame.ts";
import type { RequestChain } from "./deadlocks.ts";
import { type OutgoingCall, type ReplicaMoment, type ServiceState, waitStepOf } from "./moments.ts";
import type { ReplicaContext, SimulatedApplication } from "./options.ts";
import type { RunRecord } from "./record.ts";
import { type ClientOwner, ReplicaClients } from "./replica-clients.ts";
import { type CodeOwner, scopeOf } from "./sandbox.ts";
import { claimLabel, type StoryEvent } from "./story.ts";
import { countCrashes } from "./tally.ts";

export interface ReplicaSupervisor {
  onMoment(moment: ReplicaMoment, replica: ReplicaProcess): void;
  /** Called when the process has ended itself, and was not asked to stop. */
  onExit(replica: ReplicaProcess): void;
}

/** After its signal has aborted, a main function has this long to return before its clients are closed. */
const CLOSE_AFTER_MS = 5000;
/** The broker notices the end of a process after this time. */
const NOTICED_MS = 0.1;
/** An outage explains an error of the application for this long after a call has timed out in it. */
const GIVING_UP_MS = 30_000;

export class ReplicaProcess extends SimulatedProcess implements CodeOwner, ClientOwner {
  readonly name: string;
  readonly context: ReplicaContext;
  readonly clients: ReplicaClients;
  readonly scope = scopeOf(this);
  readonly nestedRequests: RequestChain[] = [];
  readonly endListeners = new Set<() => void>();
  /** When a call last left or timed out in an outage, for each service that has not answered this process since. */
  readonly outagesMet = new Map<ServiceState, number>();
  isStopping = false;
  readonly #record: RunRecord;
  readonly #supervisor: ReplicaSupervisor | null;
  readonly #stop = new AbortController();
  /** The work under claims that a stop waits for, with the names of those claims. */
  readonly #draining = new Map<Promise<unknown>, string>();
  #main: Promise<unknown> = Promise.resolve();
  /** The number of the last event in which the code of this process may run. */
  #lastEvent = Number.POSITIVE_INFINITY;

  /** A process without a supervisor belongs to the test. No fault hits it, so none explains its errors. */
  constructor(name: string, record: RunRecord, supervisor: ReplicaSupervisor | null = null) {
    super(record.environment.broker, name, record.rngFor(name), { enter: (callback) => this.#enter(callback) });
    this.name = name;
    this.#record = record;
    this.#supervisor = supervisor;
    this.host.setWall(record.wallMs - this.host.clock.wallMs());
    record.processes.set(this.host.clock, this);
    this.clients = new ReplicaClients(this, record);
    const graft = this.clients.open(this.link, this.isReplica ? record.settings.client : {});
    const log = (...values: unknown[]): void => {
      this.onResume();
      this.tell("log", { text: format(...values) });
    };
    this.context = { graft, signal: this.#stop.signal, name, log };
  }

  get isReplica(): boolean {
    return this.#supervisor !== null;
  }

  get holding(): string[] {
    return [...new Set([...Array.from(this.clients.claims, claimLabel), ...this.#draining.values()])];
  }

  /** The ids of the work that has begun and not yet settled. */
  get runningWork(): string[] {
    return [...this.clients.runs.keys()];
  }

  tell(type: StoryEvent["type"], details: Partial<StoryEvent> = {}): StoryEvent | null {
    return this.isAlive ? this.#record.tell(this.name, type, details) : null;
  }

  /** Marks a moment at which a fault can hit. */
  reach(step: string, call?: OutgoingCall): void {
    if (this.isAlive) this.#supervisor?.onMoment({ step, work: this.runningWork, call }, this);
  }

  /** Calls `work` in this process, in an event of its own. */
  call<T>(work: () => T | Promise<T>): Promise<T> {
    return new Promise((resolve) => this.host.inputAfter(0, () => resolve((async () => await work())())));
  }

  /** The process stays alive after `main` has returned, so a fault can still kill it. */
  start(main: SimulatedApplication["replica"]): void {
    this.tell("starts");
    this.#main = this.call(() => main(this.context)).catch((error: unknown) => this.onError(error));
  }

  /**
   * Aborts the signal and closes the clients. The process ends when its main function and all work
   * under claims have returned.
   */
  stop(): void {
    if (this.isStopping) return;
    this.isStopping = true;
    void this.call(async () => {
      this.#noteRunningWork();
      this.#stop.abort();
      await Promise.race([this.#main, new Promise<void>((resolve) => this.host.inputAfter(CLOSE_AFTER_MS, resolve))]);
      this.#noteRunningWork();
      const closed = this.clients.all.map((graft) => graft.shutDown());
      // Further work may begin while the ticks finish.
      for (const graft of this.clients.all) void graft.untilClosing().then(() => this.#noteRunningWork());
      await Promise.allSettled(closed);
      await Promise.allSettled([this.#main, ...this.#draining.keys()]);
      this.end("stopped");
    });
  }

  /** With `isSilent`, what the process has just sent is lost too. */
  end(type: "stopped" | "killed" | "exits" | "crashes", text = "", isSilent = false): void {
    if (!this.isAlive) return;
    this.tell(type, { text, holding: this.holding });
    this.#record.tally.lostClaims += this.clients.claims.size;
    this.host.die();
    for (const link of this.clients.links) {
      link.abandon(NOTICED_MS, isSilent);
      // The rest of the current event still runs, and must send nothing.
      void link.close();
    }
    if (!this.#record.isEnding) this.#lastEvent = this.#record.environment.loop.events;
    for (const listener of this.endListeners) listener();
    if (type !== "killed" && !this.isStopping) this.#supervisor?.onExit(this);
  }

  exit(code: unknown): never {
    if (this.isReplica && this.isAlive && Number(code ?? 0) !== 0) countCrashes(this.#record.tally, "process.exit");
    if (this.isReplica) this.end("exits");
    throw new Error(`${this.name} has called process.exit`);
  }

  /** Stands in for `connect`. The options of the call come before the option `client` of `simulate`. */
  connect({ cluster, namespace, ...given }: Omit<GraftOverDeps, "link" | "clock" | "random">): Graft | Promise<never> {
    // The replicas would share a client of the setup, and no fault would ever hit it.
    if (this.name === "setup") this.onEscape("foreignClient");
    if (!this.isAlive || this.#record.failure !== null) return neverSettled();
    this.#record.checkOneStore(cluster, namespace);
    const { client } = this.isReplica ? this.#record.settings : { client: {} };
    const own = Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined));
    return this.clients.open(this.#record.environment.broker.connect(this.name, this.host), { ...client, ...own });
  }

  admitsClient(clock: Clock): boolean {
    // A listener runs in the process that emits its event, so it may use the client of another process.
    const process = this.#record.processes.get(clock);
    if (process === undefined) this.onEscape("foreignClient");
    else process.onResume();
    return process !== undefined;
  }

  isExplained(error: unknown): boolean {
    const isInOutage = [...this.outagesMet.values()].some((atMs) => this.#record.nowMs < atMs + GIVING_UP_MS);
    if (isInOutage && mayBeGivingUp(error)) return true;
    return this.isReplica && (this.isStopping || this.#record.tally.faults > 0) && isInterruption(error);
  }

  onError(error: unknown): void {
    if (!this.isAlive) return;
    // The listeners of replicas run in the setup when it emits an event, and a fake may wait for the
    // callback of a dead replica.
    if (this.name === "setup" && isInterruption(error)) return;
    if (!this.isExplained(error)) return this.#record.fail("error", this.name, { cause: error });
    if (this.isStopping) return;
    countCrashes(this.#record.tally, errorNameOf(error));
    this.end("crashes", errorNameOf(error));
  }

  onEscape(reason: keyof typeof ESCAPES): void {
    this.#record.fail(reason, this.name, { cause: errorHere(ESCAPES[reason]) });
    if (reason !== "endlessLoop") return;
    // A loop that retries a call ends only with the run or with its process.
    if (this.#record.isAfterCheck) this.host.die();
    this.#stop.abort();
    for (const { signal } of this.clients.all.flatMap(({ jobs }) => jobs)) signal.abort(() => this.#stop.signal.reason);
  }

  onResume(): void {
    if (this.#record.environment.loop.events <= this.#lastEvent || this.#record.isAfterCheck) return;
    this.#lastEvent = Number.POSITIVE_INFINITY; // Each process is reported once.
    this.#record.tally.wokenDead += 1;
    this.#record.tell(this.name, "wokenDead");
  }

  onTimer(delayMs: number): void {
    this.reach(waitStepOf(delayMs));
  }

  onCall(call: TracedCall, hasEnded: boolean): void {
    this.clients.onCall(call, hasEnded);
  }

  onMachineRequest(kind: CallKind, request: Uint8Array): void {
    this.clients.onMachineRequest(kind, request);
  }

  #noteRunningWork(): void {
    for (const { result, claim } of this.clients.all.flatMap(({ jobs }) => jobs)) {
      if (this.clients.acquiredTokens.has(claim.token)) continue;
      const forget = (): boolean => this.#draining.delete(result);
      this.#draining.set(result, claimLabel(claim));
      result.then(forget, forget);
    }
  }

  #enter(callback: () => void): void {
    try {
      this.scope.runInAsyncScope(callback);
    } catch (error) {
      this.onError(error);
    }
  }
}

const ESCAPES = { realIo: "real I/O", foreignClient: "a client from outside", endlessLoop: "an endless loop" };

/** The application's own frames lie below those of Node, so the usual ten are too few. */
function errorHere(what: string): Error {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 30;
  const error = new Error(`${what} was noticed here`);
  Error.stackTraceLimit = stackTraceLimit;
  return error;
}
