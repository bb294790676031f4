/**
 * The clients of one simulated process. They add its claims, work and writes to the story, the tally
 * and the moments for faults.
 */
import { hasCode } from "../../../lib/client/calls/store-access.ts";
import { Graft, type GraftOverDeps, graftDepsOver } from "../../../lib/client/graft.ts";
import { JOBS_PREFIX } from "../../../lib/client/jobs/records.ts";
import type { TracedCall } from "../../../lib/client/monitor/call-tracer.ts";
import { CALL_TIMEOUT_MS, type ProposalClient } from "../../../lib/client/session/session-client.ts";
import type { ClaimRequest } from "../../../lib/client/values/claim-request.ts";
import type { Logger } from "../../../lib/platform/log.ts";
import { type CallKind, decodeCall } from "../../../lib/service/typed-machine/format.ts";
import type { SimulatedLink } from "../environment/link.ts";
import type { SimulatedProcess } from "../environment/process.ts";
import { errorNameOf, errorTextOf } from "./blame.ts";
import { WRITE_STEP } from "./moments.ts";
import type { RunRecord } from "./record.ts";
import { currentOwner, scopeOf } from "./sandbox.ts";
import { type CallOutcome, claimLabel, inspectedText, type StoryEvent } from "./story.ts";
import { ALL_LOCKS, rowOfWork, type WorkName, workIdOf, workUnder } from "./tally.ts";

/** What the clients need of their process. */
export interface ClientOwner extends SimulatedProcess {
  readonly name: string;
  readonly isReplica: boolean;
  tell(type: StoryEvent["type"], details?: Partial<StoryEvent>): StoryEvent | null;
  reach(step: string): void;
  isExplained(error: unknown): boolean;
}

type ReplicaClientOptions = Pick<
  GraftOverDeps,
  "name" | "ttlMs" | "callTimeoutMs" | "releaseOnDisconnect" | "maxRuns" | "logger"
>;

type CallText = Pick<StoryEvent, "text" | "digest">;

/** This leaves room in a line of the story for the error of the call. */
const INPUT_LENGTH_MAX = 120;

const WRITE = /^(machine\.command|kv\.(json\.)?(put|delete|compareAnd|transact|increment|update))/;
const READ = /^(machine\.query|kv\.(json\.)?(get|list|count))/;

/** The calls that return a revision. */
const MEANINGS: Readonly<Record<string, CallOutcome["meaning"]>> = {
  "kv.put": "revision",
  "kv.json.put": "revision",
  "kv.delete": "removedRevision",
  "kv.json.delete": "removedRevision",
};

/** The calls that ask for work to be run. */
const WORK_KINDS: Readonly<Record<string, WorkName["kind"]>> = {
  "schedule.run": "schedule",
  "election.run": "election",
  "shards.run": "shards",
  "locks.request": "locks",
  "locks.acquire": "locks",
  once: "locks",
};

export class ReplicaClients {
  readonly all: Graft[] = [];
  readonly links: SimulatedLink[] = [];
  readonly claims = new Set<ClaimRequest>();
  /** The tokens of `locks.acquire`. Such a lock has no callback, and may be left to `close`. */
  readonly acquiredTokens = new Set<number>();
  /** The number of runs that are under way, by the id of their work. */
  readonly runs = new Map<string, number>();
  readonly #owner: ClientOwner;
  readonly #record: RunRecord;
  readonly #writeEvents = new WeakMap<TracedCall, StoryEvent | null>();
  readonly #machineCalls = new WeakMap<TracedCall, CallText>();
  /** A call of the state machine that has begun, and is about to send its request. */
  #sending: TracedCall | null = null;
  #pendingWrites = 0;

  constructor(owner: ClientOwner, record: RunRecord) {
    this.#owner = owner;
    this.#record = record;
  }

  /** Each client needs a link of its own, which is closed with it. */
  open(link: SimulatedLink, options: ReplicaClientOptions): Graft {
    const { name, clientDeps } = this.#owner;
    const logger = this.#logger(options.logger);
    // The simulated cluster stands in for the one that the application names, whatever its id.
    const deps = graftDepsOver({ name, ...options, ...clientDeps, link, logger });
    const graft = new Graft({
      ...deps,
      client: this.#observed(deps.client),
      onClaim: (request, isValid) => this.#onClaim(request, isValid, options.releaseOnDisconnect === true),
      onWork: (claim) => this.#onWork(workUnder(claim)),
      isHalted: () => this.#record.failure !== null || !this.#owner.isAlive,
      onHandledError: (error) => this.#onHandledError(error),
      onDroppedError: (cause, signal) => {
        if (this.#owner.isAlive && this.#record.errors.isMistakeDespiteAbort(cause, signal))
          this.#record.fail("error", name, { cause });
      },
    });
    for (const limitMs of [options.ttlMs, options.callTimeoutMs])
      this.#record.noteClientLimit(limitMs ?? CALL_TIMEOUT_MS);
    if (!this.#record.environment.broker.isUp) link.lose(0, 0);
    this.all.push(graft);
    this.links.push(link);
    return graft;
  }

  onCall(call: TracedCall, hasEnded: boolean): void {
    const { operation, target = "", result, error } = call;
    const isOfMachine = operation === "machine.command" || operation === "machine.query";
    this.#sending = isOfMachine && !hasEnded ? call : null;
    // The setup has no client, so a call in it comes from a replica's listener. An idle replica calls `close` too.
    const isOfReplica = this.#owner.isReplica || this.#owner.name === "setup";
    if (isOfReplica && !hasEnded && operation !== "close") this.#record.tally.calls += 1;
    const kind = WORK_KINDS[operation];
    if (kind !== undefined && this.#owner.isReplica)
      rowOfWork(this.#record.tally, kind === "locks" ? ALL_LOCKS : { kind, name: String(target) });
    if (operation === "locks.acquire" && result) this.acquiredTokens.add(Object(result).fencingToken);
    const isWrite = WRITE.test(operation);
    if (!(isWrite || (hasEnded && READ.test(operation))) || String(target).startsWith(JOBS_PREFIX)) return;
    const told = this.#machineCalls.get(call) ?? { text: `${operation} ${target}`.trim() };
    if (!hasEnded && !isOfMachine) this.#writeEvents.set(call, this.#owner.tell("calls", told));
    if (error !== undefined) this.#owner.tell("callFails", { ...told, text: `${told.text}: ${errorNameOf(error)}` });
    else if (hasEnded && isWrite) this.#tellResult(call);
    if (hasCode(error, "UNCERTAIN")) this.#record.tally.uncertainWrites += 1;
    if (isWrite) this.#pendingWrites += hasEnded ? -1 : 1;
    if (hasEnded) this.#owner.reach(`has the answer to ${operation}`);
  }

  /**
   * A traced call does not carry its input, because subscribers may record it. A call sends its request at once,
   * though, so the input is read from there.
   */
  onMachineRequest(kind: CallKind, request: Uint8Array): void {
    const call = this.#sending;
    if (call === null) return;
    const decoded = decodeCall(kind, request);
    if ("problem" in decoded || decoded.name !== call.target) return;
    this.#sending = null;
    const { name, input } = decoded;
    const whole = input === undefined ? "" : inspectedText(input);
    const shown = whole.length > INPUT_LENGTH_MAX ? `${whole.slice(0, INPUT_LENGTH_MAX)}…` : whole;
    const told = { text: `${call.operation} ${name}(${shown})`, digest: this.#record.digestOf(input) };
    this.#machineCalls.set(call, told);
    if (kind === "command") this.#writeEvents.set(call, this.#owner.tell("calls", told));
  }

  #onHandledError(error: unknown): void {
    this.#owner.tell("jobFails", { text: errorTextOf(error) });
    if (this.#owner.isAlive && this.#record.errors.isBug(error))
      this.#record.fail("error", this.#owner.name, { cause: error });
  }

  #tellResult(write: TracedCall): void {
    const { operation, result } = write;
    const event = this.#writeEvents.get(write) ?? null;
    const meaning = result === null ? undefined : MEANINGS[operation];
    this.#record.tellOutcome(event, { type: "returns", ...(meaning && { meaning }) }, result, () =>
      inspectedText(result, 0),
    );
  }

  /**
   * A call may read before it writes, and work records its end without a call. So a write begins when its command does.
   */
  #observed(client: ProposalClient): ProposalClient {
    const writer = (): ProposalClient => {
      if (this.#pendingWrites > 0 || this.runs.size > 0) this.#owner.reach(WRITE_STEP);
      return client;
    };
    return {
      namespace: client.namespace,
      execute: (...args) => writer().execute(...args),
      submit: (proposal, target, signal) => {
        if (target === "machine") currentOwner()?.onMachineRequest("command", proposal.command);
        return writer().submit(proposal, target, signal);
      },
      query: (query, ...rest) => {
        currentOwner()?.onMachineRequest("query", query);
        return client.query(query, ...rest);
      },
      queryStore: (...args) => client.queryStore(...args),
    };
  }

  #onClaim(request: ClaimRequest, isValid: () => boolean, mayEndUnnoticed: boolean): (isLost: boolean) => void {
    const text = claimLabel(request);
    this.claims.add(request);
    this.#owner.tell("gets", { text });
    this.#record.checkExclusion(request, () => this.#owner.isAlive && isValid(), mayEndUnnoticed);
    return (isLost) => {
      this.claims.delete(request);
      this.#owner.tell(isLost ? "loses" : "releases", { text });
      if (isLost && this.#owner.isAlive) this.#record.tally.lostClaims += 1;
    };
  }

  #onWork(work: WorkName): () => void {
    if (!this.#owner.isReplica) return () => undefined;
    const row = rowOfWork(this.#record.tally, work);
    row.runs += 1;
    row.firstRunMs = Math.min(row.firstRunMs, this.#record.nowMs);
    const id = workIdOf(work);
    this.runs.set(id, (this.runs.get(id) ?? 0) + 1);
    this.#owner.reach("begins its work");
    return () => {
      const left = (this.runs.get(id) ?? 0) - 1;
      if (left > 0) this.runs.set(id, left);
      else this.runs.delete(id);
    };
  }

  /** The client only logs what a job or a listener has thrown, so a failed assertion in there would otherwise pass. */
  #logger(given: Logger | undefined): Logger {
    const at =
      (level: keyof Logger) =>
      (values: { readonly err?: unknown }, message: string): void => {
        if (!this.#owner.isAlive) return;
        if (level === "error" && "err" in values && !this.#owner.isExplained(values.err))
          this.#record.fail("unhandled", this.#owner.name, { cause: values.err });
        scopeOf(undefined).runInAsyncScope(() => given?.[level](values, message));
      };
    return { debug: at("debug"), info: at("info"), warn: at("warn"), error: at("error") };
  }
}
