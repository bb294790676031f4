/** What an application can see of its client: the state, the events, the log and the counters. */

import { type ErrorCode, type GraftError, isGraftError } from "../../errors.ts";
import type { Clock } from "../../platform/clock.ts";
import { type ListenerOwner, Listeners, type ListenersOf } from "../../platform/listeners.ts";
import type { Logger } from "../../platform/log.ts";
import { linkSignals, onAbort } from "../../platform/signals.ts";
import { emitWarning } from "../../platform/stderr.ts";
import { thrownText } from "../../platform/thrown-text.ts";
import type { ShortTtl } from "../lease/lease-ttl.ts";
import type { SessionActivity } from "../session/activity.ts";
import type { ClusterTiming } from "../session/cluster-timing.ts";
import type { Reachability } from "../session/reachability.ts";
import type { ClaimRequest } from "../values/claim-request.ts";
import { ClientLog } from "./client-log.ts";
import { WARNINGS } from "./log-text.ts";

/** Whether a client can reach its cluster, as far as it knows. */
export type ClientState = "ready" | "noLeader" | "disconnected" | "closed";

/** The events of a `Graft`. */
export interface GraftEvents {
  /**
   * The state has changed. `cause` is null for "ready". Otherwise its code is NO_LEADER, WRONG_CLUSTER,
   * AMBIGUOUS_CLUSTER, CLIENT_CLOSED or one of NATS_*.
   */
  readonly state: { readonly state: ClientState; readonly cause: GraftError | null };
  /**
   * A claim that the client held is lost, or an ephemeral key has ended with the lease and is not written again. A
   * claim that is released, and whatever ends with `close`, causes no event.
   */
  readonly claimLost: {
    readonly kind: "lock" | "election" | "once" | "key";
    readonly name: string;
    readonly cause: GraftError;
  };
}

/** The counters of a client since its creation, and what it holds now. */
export interface ClientStats {
  /** The calls that were made, including those that the library makes itself, as for schedules and shards. */
  readonly calls: number;
  /**
   * The requests that were sent again, renewals and the reads of watches included, by the code of the
   * attempt that had failed.
   */
  readonly retries: Readonly<Partial<Record<ErrorCode, number>>>;
  /** Those of the `calls` that failed with a GraftError, by its code. */
  readonly failures: Readonly<Partial<Record<ErrorCode, number>>>;
  /** The claims that are held now. */
  readonly claims: number;
  /** The number of `claimLost` events. */
  readonly claimsLost: number;
  /** The watches, mirrors and live queries that are open now, including the library's own. */
  readonly watches: number;
  /** The memory of the commands and reads that wait for an answer. */
  readonly queuedBytes: number;
}

export interface MonitorDeps {
  readonly cluster: string;
  readonly clock: Clock;
  readonly activity: SessionActivity;
  readonly logger?: Logger | undefined;
  /** Receives the warning of a TTL that is too short, if there is no logger. */
  readonly onShortTtl?: ((message: string) => void) | undefined;
  /** Receives the signs of a wrong cluster or cluster name, if no call, listener or logger would show them. */
  readonly onUnnoticed?: ((cause: GraftError) => void) | undefined;
  /** Lets the simulator follow each claim that is granted. The result is called when the claim ends. */
  readonly onClaim?: ((request: ClaimRequest, isValid: () => boolean) => (isLost: boolean) => void) | undefined;
  /** Lets the simulator see what work has thrown after it was told to stop. */
  readonly onDroppedError?: ((error: unknown, signal: AbortSignal) => void) | undefined;
  /** Lets the simulator see each error that a job passes to its `onError`. */
  readonly onHandledError?: ((error: unknown) => void) | undefined;
  /**
   * While this returns true, a failed call never settles. That ends the retry loops of a
   * simulated process that is gone.
   */
  readonly isHalted?: (() => boolean) | undefined;
}

const STATE_LINES: Readonly<Record<ClientState, readonly [keyof Logger, string]>> = {
  ready: ["info", "the client reaches the cluster again"],
  noLeader: ["warn", "the client reaches no leader"],
  disconnected: ["warn", "the client has no connection to NATS"],
  closed: ["debug", "the client is closed"],
};

/** The causes of the state "noLeader". */
const WITHOUT_LEADER: readonly ErrorCode[] = ["NO_LEADER", "WRONG_CLUSTER", "AMBIGUOUS_CLUSTER"];

/** The codes of a call whose time ran out. Such an error names the cluster. */
const TIMEOUTS: readonly ErrorCode[] = [...WITHOUT_LEADER, "TIMED_OUT", "UNCERTAIN"];

/** WRONG_CLUSTER usually lasts until somebody acts, so it is reported this often while requests fail with it. */
const REMINDER_MS = 60_000;

const SINGLE_REPLIES =
  "NATS carries only one reply to this account, so the client asks for each grant and change; for pushes and batches, set response_type: Stream on all service exports of the cluster";

export class ClientMonitor {
  readonly reachability: Reachability;
  readonly timing: ClusterTiming;
  readonly counts = { calls: 0, claims: 0, claimsLost: 0, watches: 0 };
  /** The application has called `run`, `watch` or `observe`, which wait for a leader without a timeout. */
  hasEndlessCall = false;
  /** The application has called `close`. */
  isClosing = false;
  /** Reports the problems of all listeners of the client and of its mirrors. */
  readonly listenerOwner: ListenerOwner;
  readonly listeners: ListenersOf<GraftEvents>;
  /** These are called when the client finds that only another cluster answers. */
  readonly onWrongCluster = new Set<(cause: GraftError) => void>();
  readonly simulator: Pick<MonitorDeps, "onClaim" | "onDroppedError" | "onHandledError" | "isHalted">;
  readonly #activity: SessionActivity;
  readonly #clock: Clock;
  readonly #log: ClientLog | null;
  readonly #failures: Partial<Record<ErrorCode, number>> = {};
  readonly #onShortTtl: MonitorDeps["onShortTtl"];
  readonly #onUnnoticed: MonitorDeps["onUnnoticed"];
  #current: GraftEvents["state"];
  #hasWarnedOfListener = false;
  #hasWarnedOfLeader = false;
  #nextReminderMs = Number.NEGATIVE_INFINITY;

  constructor({ cluster, clock, activity, logger, onUnnoticed, onShortTtl, ...simulator }: MonitorDeps) {
    this.simulator = simulator;
    this.#activity = activity;
    this.#clock = clock;
    this.timing = activity.timing;
    this.#onShortTtl = onShortTtl;
    this.#log = logger === undefined ? null : new ClientLog(logger, cluster, clock);
    this.#onUnnoticed = logger === undefined ? onUnnoticed : undefined;
    const warnings = this.#log ?? new ClientLog(WARNINGS, cluster, clock);
    this.listenerOwner = {
      clock,
      isClosing: () => this.isClosing,
      onError: this.onListenerError,
      warn: (values, message) => warnings.write("warn", values, message),
    };
    this.listeners = {
      state: new Listeners(this.listenerOwner, { event: "state" }),
      claimLost: new Listeners(this.listenerOwner, { event: "claimLost" }),
    };
    this.reachability = activity.reachability;
    this.#current = stateFor(this.reachability.problem);
    this.reachability.onChange = () => this.#followReachability();
    activity.onClusterChange = (from, to) =>
      this.#log?.write("warn", { from, to }, "the client's cluster is gone, so it now uses the one that replaces it");
    activity.route.onSingleReplies = () =>
      this.#log === null ? emitWarning(SINGLE_REPLIES, "GraftWarning") : this.#log.write("warn", {}, SINGLE_REPLIES);
  }

  /** False while only the first reply to a request reaches the client. */
  get receivesPushes(): boolean {
    return this.#activity.route.carriesMany;
  }

  get state(): ClientState {
    return this.#current.state;
  }

  /**
   * Counts a watch or a live query as open, until `close` is called or one of `signals` aborts. A generator that nobody
   * reads never reaches its `finally`, so the count cannot wait for that. `signal` aborts with the first of `signals`.
   */
  openWatch(...signals: (AbortSignal | undefined)[]): { signal: AbortSignal; close(): void } {
    const { signal, unlink } = linkSignals(...signals);
    this.hasEndlessCall = true;
    this.counts.watches += 1;
    let isOpen = true;
    const close = (): void => {
      if (isOpen) this.counts.watches -= 1;
      isOpen = false;
      unlink();
    };
    onAbort(signal, close);
    return { signal, close };
  }

  stats(): ClientStats {
    const { retries, queuedBytes } = this.#activity;
    return { ...this.counts, retries: { ...retries }, failures: { ...this.#failures }, queuedBytes };
  }

  /**
   * Reports what a listener of the application has thrown. Without a logger, the first such error
   * becomes a process warning.
   */
  readonly onListenerError = (error: unknown): void => {
    const message = "a listener of the client has thrown";
    if (this.#log !== null) return this.#log.write("error", { err: error }, message);
    if (!this.#hasWarnedOfListener) emitWarning(`${message}: ${thrownText(error)}`, "GraftWarning");
    this.#hasWarnedOfListener = true;
  };

  /** Without a logger, this causes a process warning. */
  electionWorkReturnsAtOnce(election: string): void {
    const message =
      "the work of an election keeps returning at once, and each return makes the next candidate the leader; " +
      'to stay the leader, wait for the signal of the work, as in: if (!signal.aborted) await events.once(signal, "abort")';
    if (this.#log !== null) return this.#log.write("warn", { election }, message);
    emitWarning(`${JSON.stringify(election)}: ${message}`, { type: "GraftWarning", code: "GRAFT_SHORT_TERMS" });
  }

  ttlTooShort(values: ShortTtl): void {
    const message = "the client's TTL is too short to keep its claims through a failover";
    if (this.#log !== null) return this.#log.write("warn", values, message);
    const { ttlMs, electionTimeoutMaxMs, advisedTtlMs } = values;
    this.#onShortTtl?.(
      `${message}: it is ${ttlMs} ms, and the cluster's election timeout is up to ${electionTimeoutMaxMs} ms. A new client that sets no TTL asks for ${advisedTtlMs} ms.`,
    );
  }

  callFailed(error: unknown): void {
    if (!isGraftError(error)) return;
    this.#failures[error.code] = (this.#failures[error.code] ?? 0) + 1;
    if (TIMEOUTS.includes(error.code) && error.values.cluster !== undefined) this.reachability.timedOut();
  }

  claimLost(kind: GraftEvents["claimLost"]["kind"], name: string, cause: GraftError): void {
    this.counts.claimsLost += 1;
    this.#log?.write("warn", { kind, claim: name, reason: cause.values.reason }, "the client has lost a claim");
    this.listeners.claimLost.emit({ kind, name, cause });
  }

  closed(cause: GraftError): void {
    this.#enter({ state: "closed", cause });
  }

  #followReachability(): void {
    const { problem, hasEverAnswered } = this.reachability;
    if (this.state === "closed") return;
    if (problem?.code !== this.#current.cause?.code) this.#enter(stateFor(problem));
    if (problem === null || !WITHOUT_LEADER.includes(problem.code)) return;
    if (problem.code === "WRONG_CLUSTER") return this.#remindOfWrongCluster(problem);
    if (this.#hasWarnedOfLeader || (problem.code === "NO_LEADER" && hasEverAnswered)) return;
    this.#hasWarnedOfLeader = this.hasEndlessCall;
    this.#warnIfUnnoticed(problem);
  }

  #remindOfWrongCluster(cause: GraftError): void {
    const nowMs = this.#clock.nowMs();
    if (nowMs < this.#nextReminderMs) return;
    this.#nextReminderMs = nowMs + REMINDER_MS;
    const message = "only another cluster of the same name answers, so the client's jobs and watches wait";
    this.#log?.write("error", { code: cause.code, reason: cause.message }, message);
    this.#warnIfUnnoticed(cause);
  }

  #warnIfUnnoticed(cause: GraftError): void {
    if (this.hasEndlessCall && this.listeners.state.count === 0) this.#onUnnoticed?.(cause);
  }

  #enter(next: GraftEvents["state"]): void {
    const { state, cause } = next;
    const [level, message] = STATE_LINES[state];
    this.#current = next;
    this.#log?.write(level, cause === null ? { state } : { state, code: cause.code, reason: cause.message }, message);
    this.listeners.state.emit(next);
    if (cause?.code === "WRONG_CLUSTER") for (const report of this.onWrongCluster) report(cause);
  }
}

function stateFor(cause: GraftError | null): GraftEvents["state"] {
  if (cause === null) return { state: "ready", cause };
  return { state: WITHOUT_LEADER.includes(cause.code) ? "noLeader" : "disconnected", cause };
}
