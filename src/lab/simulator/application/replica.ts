/** One process of a user's application, from its start to its end. It adds its claims, writes and log lines to the story. */
import { format } from "node:util";
import { hasCode } from "../../../lib/client/calls/store-access.ts";
import { Graft, graftDepsOver } from "../../../lib/client/graft.ts";
import { JOBS_PREFIX } from "../../../lib/client/jobs/records.ts";
import type { TracedCall } from "../../../lib/client/monitor/call-tracer.ts";
import type { ProposalClient } from "../../../lib/client/session/session-client.ts";
import type { ClaimRequest } from "../../../lib/client/versions/claim-commands.ts";
import { isGraftError } from "../../../lib/errors.ts";
import type { Logger } from "../../../lib/raft/ports/log.ts";
import { LockKind } from "../../../lib/wire/store-messages.ts";
import { isExplainedByFaults } from "../../workload/activity.ts";
import { SimulatedProcess } from "../environment/process.ts";
import type { RequestChain } from "./deadlocks.ts";
import type { ReplicaContext, SimulatedApplication } from "./options.ts";
import type { RunRecord } from "./record.ts";
import { type CodeOwner, scopeOf } from "./sandbox.ts";
import { claimLabel, type StoryEvent } from "./story.ts";

/** What a fault can aim at: a grant, a wait under a claim, the start of a write, and the answer to a call. */
export const MOMENTS = ["claim", "wait", "write", "answer"] as const;
export type ReplicaMoment = (typeof MOMENTS)[number];

export interface ReplicaSupervisor {
  onMoment(moment: ReplicaMoment, replica: ReplicaProcess): void;
  /** Called when the process has ended itself, and was not asked to stop. */
  onExit(replica: ReplicaProcess): void;
}

const WRITE = /^(machine\.command|kv\.(json\.)?(put|delete|compareAnd|transact|increment|update))/;
const READ = /^(machine\.query|kv\.(json\.)?(get|list|count))/;

/** After its signal has aborted, a main function has this long to return before its client is closed. */
const CLOSE_AFTER_MS = 5000;

export class ReplicaProcess extends SimulatedProcess implements CodeOwner {
  readonly name: string;
  readonly context: ReplicaContext;
  readonly scope = scopeOf(this);
  readonly nestedRequests: RequestChain[] = [];
  isStopping = false;
  readonly #record: RunRecord;
  readonly #supervisor: ReplicaSupervisor | null;
  readonly #stop = new AbortController();
  readonly #claims = new Set<ClaimRequest>();
  /** The work under claims that a stop waits for, with the names of those claims. */
  readonly #draining = new Map<Promise<unknown>, string>();
  /** The tokens of `locks.acquire`. Such a lock has no callback, and may be left to `close`. */
  readonly #acquired = new Set<number>();
  #writes = 0;
  #main: Promise<unknown> = Promise.resolve();

  /** A process without a supervisor belongs to the test. No fault strikes it, so none explains its errors. */
  constructor(name: string, record: RunRecord, supervisor: ReplicaSupervisor | null = null) {
    const { broker } = record.environment;
    super(broker, name, record.rngFor(name), { enter: (callback) => this.#enter(callback) });
    this.name = name;
    this.#record = record;
    this.#supervisor = supervisor;
    this.host.setWall(record.wallMs - this.host.clock.wallMs());
    const client = supervisor === null ? {} : record.settings.client;
    const deps = graftDepsOver({ ...client, ...this.clientDeps, name, logger: this.#logger(client.logger) });
    const graft = new Graft({
      ...deps,
      client: this.#observed(deps.client),
      onClaim: (request, isValid) => this.#onClaim(request, isValid),
      isHalted: () => record.failure !== null || !this.isAlive,
      onDroppedError: (error, signal, hasHandler) => this.#onDroppedError(error, signal, hasHandler),
    });
    const log = (...values: unknown[]): void => this.tell("log", { text: format(...values) });
    this.context = { graft, signal: this.#stop.signal, name, log };
    if (!broker.isUp) this.link.lose(0, 0);
  }

  get holding(): string[] {
    return [...new Set([...Array.from(this.#claims, claimLabel), ...this.#draining.values()])];
  }

  tell(type: StoryEvent["type"], details: Partial<StoryEvent> = {}): void {
    if (this.isAlive) this.#record.tell(this.name, type, details);
  }

  /** Calls `work` in this process, in an event of its own. */
  call<T>(work: () => T | Promise<T>): Promise<T> {
    return new Promise((resolve) => this.host.inputAfter(0, () => resolve((async () => await work())())));
  }

  start(main: SimulatedApplication["replica"]): void {
    this.tell("starts");
    this.#main = this.call(() => main(this.context)).catch((error: unknown) => this.onError(error));
  }

  /** Aborts the signal and closes the client. The process ends when its main function and all work under claims have returned. */
  stop(): void {
    if (this.isStopping) return;
    this.isStopping = true;
    void this.call(async () => {
      this.#noteRunningWork();
      this.#stop.abort();
      await Promise.race([this.#main, new Promise<void>((resolve) => this.host.inputAfter(CLOSE_AFTER_MS, resolve))]);
      this.#noteRunningWork();
      await Promise.allSettled([this.context.graft.shutDown(), this.#main, ...this.#draining.keys()]);
      this.end("stopped");
    });
  }

  /** With `isSilent`, what the process has just sent is lost too. */
  end(type: "stopped" | "killed" | "exits" | "crashes", text = "", isSilent = false): void {
    if (!this.isAlive) return;
    this.tell(type, { text, holding: this.holding });
    this.#record.counts.lostClaims += this.#claims.size;
    this.kill(0.1, isSilent);
    // The rest of the current event still runs, and must send nothing.
    void this.link.close();
    if (type !== "killed" && !this.isStopping) this.#supervisor?.onExit(this);
  }

  exit(): never {
    if (this.#supervisor !== null) this.end("exits");
    throw new Error(`${this.name} has called process.exit`);
  }

  onError(error: unknown): void {
    if (!this.isAlive) return;
    // The setup has no client, but the listeners of replicas run in it when it emits an event.
    if (this.name === "setup" && isInterruption(error)) return;
    if (!this.#isExplained(error)) this.#record.fail("error", this.name, { cause: error });
    else if (!this.isStopping) this.end("crashes", nameOf(error));
  }

  onEscape(reason: "realIo" | "endlessLoop"): void {
    this.#record.fail(reason, this.name, { cause: errorHere(reason === "realIo" ? "real I/O" : "an endless loop") });
    if (reason === "realIo") return;
    this.#stop.abort();
    for (const { signal } of this.context.graft.jobs) signal.abort(() => this.#stop.signal.reason);
  }

  onTimer(): void {
    if (this.#claims.size > 0) this.#supervisor?.onMoment("wait", this);
  }

  onCall({ operation, target = "", result, error }: TracedCall, hasEnded: boolean): void {
    if (operation === "locks.acquire" && result) this.#acquired.add(Object(result).fencingToken);
    const isWrite = WRITE.test(operation);
    if (!(isWrite || (hasEnded && READ.test(operation))) || String(target).startsWith(JOBS_PREFIX)) return;
    const text = `${operation} ${target}`.trim();
    if (!hasEnded) this.tell("calls", { text });
    else if (error !== undefined) this.tell("callFails", { text: `${text}: ${nameOf(error)}` });
    if (hasCode(error, "UNCERTAIN")) this.#record.counts.uncertainWrites += 1;
    if (isWrite) this.#writes += hasEnded ? -1 : 1;
    if (hasEnded) this.#supervisor?.onMoment("answer", this);
  }

  /** A call may read before it writes, and a job writes its records without a call. So a write begins when its command does. */
  #observed(client: ProposalClient): ProposalClient {
    const writer = (): ProposalClient => {
      if (this.#writes > 0 || this.#claims.size > 0) this.#supervisor?.onMoment("write", this);
      return client;
    };
    return {
      execute: (...args) => writer().execute(...args),
      submit: (...args) => writer().submit(...args),
      query: (...args) => client.query(...args),
      queryStore: (...args) => client.queryStore(...args),
    };
  }

  #onClaim(request: ClaimRequest, isValid: () => boolean): (isLost: boolean) => void {
    const text = claimLabel(request);
    this.#claims.add(request);
    this.tell("gets", { text });
    this.#record.checkExclusion(request, () => this.isAlive && isValid());
    this.#supervisor?.onMoment("claim", this);
    return (isLost) => {
      this.#claims.delete(request);
      this.tell(isLost ? "loses" : "releases", { text });
      // The end of a `once` records that its work is complete.
      if (request.kind === LockKind.ONCE) this.#supervisor?.onMoment("write", this);
      if (isLost && this.isAlive) this.#record.counts.lostClaims += 1;
    };
  }

  /** A job with `onError` expects errors of its own. Jest's failed expectations have no name. */
  #onDroppedError(cause: unknown, signal: AbortSignal, hasHandler: boolean): void {
    const error = Object(cause);
    const isExpected = hasHandler && !/^(Assertion|Type|Reference)Error$/.test(error.name) && !error.matcherResult;
    const hasGivenUp = isInterruption(cause) || (signal.aborted && [cause, error.cause].includes(signal.reason));
    if (this.isAlive && !isExpected && !hasGivenUp) this.#record.fail("error", this.name, { cause });
  }

  #noteRunningWork(): void {
    for (const { result, claim } of this.context.graft.jobs) {
      if (this.#acquired.has(claim.token)) continue;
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

  #isExplained(error: unknown): boolean {
    return this.#supervisor !== null && (this.isStopping || this.#record.counts.faults > 0) && isInterruption(error);
  }

  /** The client only logs what a job or a listener has thrown, so a failed assertion in there would otherwise pass. */
  #logger(given: Logger | undefined): Logger {
    const at =
      (level: keyof Logger) =>
      (values: { readonly err?: unknown }, message: string): void => {
        if (!this.isAlive) return;
        if (level === "error" && "err" in values && !this.#isExplained(values.err))
          this.#record.fail("unhandled", this.name, { cause: values.err });
        scopeOf(undefined).runInAsyncScope(() => given?.[level](values, message));
      };
    return { debug: at("debug"), info: at("info"), warn: at("warn"), error: at("error") };
  }
}

/** The application's own frames lie below those of Node, so the usual ten are too few. */
function errorHere(what: string): Error {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 30;
  const error = new Error(`${what} was noticed here`);
  Error.stackTraceLimit = stackTraceLimit;
  return error;
}

const nameOf = (error: unknown): string => (isGraftError(error) ? error.code : String(Object(error).name));

/** Whether the error, or the one that it wraps, says that a call was cut short. */
function isInterruption(error: unknown, depth = 0): boolean {
  if (depth > 8 || hasCode(error, "FEATURE_NOT_ENABLED")) return false;
  const { name, cause, errors } = Object(error);
  if (isExplainedByFaults(error) || name === "AbortError" || name === "TimeoutError") return true;
  const wrapped: unknown[] = Array.isArray(errors) && errors.length > 0 ? errors : [cause];
  return wrapped.every((one) => isInterruption(one, depth + 1));
}
