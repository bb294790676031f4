/**
 * Sends single attempts of a request, classifies their failures, and repeats a request until its deadline.
 *
 * Invariant: errors are truthful (docs/internals/architecture.md, rule 10). Only UNCERTAIN means that a command may
 * have been executed or may still be. After one attempt with an unknown outcome, the call can fail only with UNCERTAIN,
 * whatever later attempts are refused for.
 */

import { type ErrorCode, GraftError, lastReasonOf, NO_LEADER_CAUSES } from "../../errors.ts";
import { type Backoff, backoffMs } from "../../platform/backoff.ts";
import type { Clock } from "../../platform/clock.ts";
import { explainTimeout } from "../../platform/timeouts.ts";
import { type ClientResponse, MISSED_REQUEST } from "../../service/ports/client-listener.ts";
import type { CallerCodec } from "../../wire/client-codec.ts";
import type { SessionActivity } from "./activity.ts";
import type { SentAttempt } from "./reachability.ts";
import type { ClientTransport, RequestOptions, RequestOutcome } from "./transport.ts";

export interface AttemptDeps {
  readonly transport: ClientTransport;
  readonly codec: CallerCodec;
  readonly clock: Clock;
  /** Returns a number in [0, 1). It spreads the retries of many clients over time. */
  readonly random: () => number;
  readonly activity?: SessionActivity | undefined;
}

/** The result of a command or query. */
export interface Outcome {
  readonly index: number;
  readonly result: Uint8Array;
}

/** Describes an attempt that did not succeed. */
export interface Failure {
  readonly code: ErrorCode;
  readonly reason: string;
  /** The command may have been executed. */
  readonly inDoubt: boolean;
  /** Another attempt cannot succeed. */
  readonly final: boolean;
  /**
   * True if the attempt went to a dead subscriber. Waiting would not help the next attempt, so the backoff does not
   * grow.
   */
  readonly isLost?: boolean;
  /** Further values of the error: `nodes` and `command` for a missing feature, `refusal` for a refused reconnect. */
  readonly values?: Readonly<Record<string, string>>;
  /** If another cluster of the name is in the way: the error, which names the clusters. */
  readonly error?: GraftError;
  /** The size of a result that was larger than the read accepted. */
  readonly resultBytes?: number;
}

/** The retry state of one call. */
export interface Attempts {
  deadlineMs: number;
  /** The number of failed attempts. */
  count: number;
}

export interface RetryOptions {
  readonly subject: "propose" | "read";
  /** How long the leader may hold the request. Each attempt waits this much longer. */
  readonly holdMs?: number;
  /** How long such requests have recently taken. */
  readonly delayMs?: number;
  readonly isUrgent?: boolean;
  readonly takePush?: RequestOptions["takePush"];
  /** No further attempt is made once this returns true. */
  readonly isOutdated?: () => boolean;
  /** No further attempt is made once this has aborted. */
  readonly signal?: AbortSignal | undefined;
}

const ATTEMPT_TIMEOUT: Backoff = { firstMs: 1_000, maxMs: 4_000 };
const RETRY_PAUSE: Backoff = { firstMs: 20, maxMs: 500 };

/**
 * Returns the timeout of the next attempt. `delayMs` is how long such requests have recently taken, and `holdMs` is how
 * long the leader may hold this one.
 */
export const attemptTimeoutMs = ({ count, deadlineMs }: Attempts, nowMs: number, delayMs = 0, holdMs = 0): number =>
  Math.min(deadlineMs - nowMs, holdMs + 2 * delayMs + backoffMs(ATTEMPT_TIMEOUT, count));

/** Converts a reply to an outcome or a failure, and tells `Reachability` whether a leader has answered. */
export function classify(deps: AttemptDeps, reply: RequestOutcome, attempt: SentAttempt): Outcome | Failure {
  const answer = answerIn(deps, reply);
  const reachability = deps.activity?.reachability;
  if (reachability === undefined || reply.kind === "closed") return answer;
  if ("result" in answer || answer.final) reachability.answered(attempt.needsMajority);
  else if (answer.code === "OVERLOADED" || answer === OUT_OF_ORDER) reachability.answered(false);
  else reachability.failed(attempt, answer, deps.transport.leaderAnnouncements);
  return answer;
}

function answerIn({ codec, transport, activity }: AttemptDeps, reply: RequestOutcome): Outcome | Failure {
  if (reply.kind !== "reply") return unanswered(reply, transport.namespace);
  const decoded = codec.decodeResponse(reply.bytes);
  if (!decoded.ok) return GARBLED;
  activity?.timing.note(decoded.electionTimeoutMaxMs);
  const { response } = decoded;
  return response.type === "ok" ? response : refusal(response);
}

/** Sends a request that is harmless to repeat until it succeeds, fails permanently, or runs out of time. */
export async function retry(
  deps: AttemptDeps,
  bytes: Uint8Array,
  options: RetryOptions & { readonly deadlineMs: number },
): Promise<Outcome> {
  const answer = await repeat(deps, bytes, { deadlineMs: options.deadlineMs, count: 0 }, options);
  if ("result" in answer) return answer;
  throw errorOf(deps, answer, false);
}

/** Works like `retry`, but returns the last failure instead of throwing it. */
export async function repeat(
  deps: AttemptDeps,
  bytes: Uint8Array,
  attempts: Attempts,
  { subject, holdMs = 0, delayMs, isUrgent = false, takePush, isOutdated, signal }: RetryOptions,
): Promise<Outcome | Failure> {
  const { clock, transport } = deps;
  const { deadlineMs } = attempts;
  let failure: Failure = NOT_SENT;
  for (let nowMs = clock.nowMs(); nowMs < deadlineMs && signal?.aborted !== true; nowMs = clock.nowMs()) {
    const { leaderAnnouncements } = transport;
    const timeoutMs = attemptTimeoutMs(attempts, nowMs, delayMs, holdMs);
    if (failure !== NOT_SENT) deps.activity?.countRetry(failure.code);
    const reply = await transport[subject](bytes, timeoutMs, { deadlineMs, isUrgent, takePush });
    const answer = classify(deps, reply, { sentAtMs: nowMs, holdMs, needsMajority: isUrgent || subject === "propose" });
    if ("result" in answer) return answer;
    failure = answer;
    attempts.count += 1;
    if (failure.final || isOutdated?.()) break;
    await backOff(deps, { ...attempts, failure }, leaderAnnouncements);
  }
  return failure;
}

/**
 * Waits for a random time between half and all of the backoff. The deadline or a new leader ends the wait early.
 * `announcements` is the count of leader announcements when the failed attempt began. If another has arrived since
 * then, there is no wait.
 */
export async function backOff(
  deps: AttemptDeps,
  { count, deadlineMs, failure }: Attempts & { readonly failure: Failure },
  announcements: number,
): Promise<void> {
  const { clock, random, transport } = deps;
  if (transport.leaderAnnouncements !== announcements) return;
  const fullMs = backoffMs(RETRY_PAUSE, failure.isLost ? 0 : count - 1);
  const untilMs = Math.min(deadlineMs, clock.nowMs() + fullMs * (0.5 + random() / 2));
  await new Promise<void>((resolve) => {
    const timer = clock.at(untilMs, () => {
      forget();
      resolve();
    });
    const forget = transport.onLeader(() => {
      timer.cancel();
      resolve();
    });
  });
}

const failing = (code: ErrorCode, reason: string, inDoubt: boolean, final = false): Failure => ({
  code,
  reason,
  inDoubt,
  final,
});

export const NOT_SENT = failing("TIMED_OUT", "the time was up before it could be sent", false);
const GARBLED = failing("TIMED_OUT", "the answer was not understood", true);

const NO_RESPONDERS = failing("NO_LEADER", "no leader is reachable through this NATS server", false);
const unserved = (namespace: string): Failure =>
  failing("NO_LEADER", `no leader serves the namespace ${namespace} through this NATS server`, false);
export const NO_ANSWER = failing("TIMED_OUT", "no answer in time", true);
/** A new leader has announced that it listens, so the retry needs no backoff. */
const LEADER_CHANGED = failing("TIMED_OUT", "the leader changed before it answered", true);

/** The command arrived before an earlier one of its session. It is sent again as soon as the earlier ones are done. */
export const OUT_OF_ORDER = failing("TIMED_OUT", "an earlier command was not done in time", false);

function disconnected({ wasSent, refusal }: Extract<RequestOutcome, { kind: "disconnected" }>): Failure {
  const lost = "the connection to NATS was lost";
  if (refusal === undefined) return failing("TIMED_OUT", lost, wasSent);
  const reason = `${lost}, and an attempt to log in again failed: ${refusal}`;
  return { ...failing("TIMED_OUT", reason, wasSent), values: { refusal } };
}

function unanswered(reply: Exclude<RequestOutcome, { kind: "reply" }>, namespace: string | undefined): Failure {
  switch (reply.kind) {
    case "noResponders":
      return namespace === undefined ? NO_RESPONDERS : unserved(namespace);
    case "otherCluster":
      return { ...failing(reply.error.code, String(reply.error.values.reason), false), error: reply.error };
    case "timedOut":
      return NO_ANSWER;
    case "leaderChanged":
      return LEADER_CHANGED;
    case "disconnected":
      return disconnected(reply);
    case "closed":
      return failing("CLIENT_CLOSED", "the client was closed", reply.wasSent, true);
  }
}

/**
 * Converts an error response. SESSION_EXPIRED means that this attempt was not executed. Its `mayHaveExecuted` flag
 * refers to earlier attempts, and is ignored because the client knows more about those than the cluster does.
 */
function refusal(response: Extract<ClientResponse, { type: "error" }>): Failure {
  const { code, message, mayHaveExecuted } = response;
  switch (code) {
    case "SESSION_EXPIRED":
      return failing(code, message, false, true);
    case "TOO_LARGE":
    case "UNKNOWN_NAMESPACE":
    case "INVALID_REQUEST":
      return failing(code, message, mayHaveExecuted, true);
    case "FEATURE_NOT_ENABLED": {
      const { nodes = "", command } = response;
      const values: Failure["values"] = command === undefined ? { nodes } : { nodes, command };
      return { ...failing(code, message, mayHaveExecuted, true), values };
    }
    case "OUT_OF_ORDER":
      return OUT_OF_ORDER;
    case "OVERLOADED":
      if (response.resultBytes === undefined) return failing(code, message, mayHaveExecuted);
      return { ...failing(code, message, mayHaveExecuted, true), resultBytes: response.resultBytes };
    case "UNCERTAIN":
      return { ...failing("TIMED_OUT", message, true), isLost: message === MISSED_REQUEST };
    case "NOT_LEADER":
    case "NODE_STOPPED":
      return failing("NO_LEADER", message, mayHaveExecuted);
  }
}

/**
 * Returns the error for a call's last failure. If the failure is not final, the call has run out of time. The error
 * then names the cluster, because a wrong name is a possible cause.
 */
export function errorOf(
  { transport: { cluster, namespace } }: AttemptDeps,
  failure: Failure,
  inDoubt: boolean,
): GraftError {
  const { code, values } = failure;
  const named: Record<string, string> = failure.final || cluster === undefined ? {} : { cluster };
  const stated = reasonFor(failure, inDoubt);
  const reason = "cluster" in named ? `${stated} (cluster ${cluster})` : stated;
  const scope = (code === "UNKNOWN_NAMESPACE" || code === "NO_LEADER") && namespace !== undefined ? { namespace } : {};
  const message = code === "NO_LEADER" ? `${reason}. ${noLeaderCauses(namespace)}` : reason;
  const last = failure.error ?? new GraftError(code, message, { reason, ...named, ...values, ...scope });
  return inDoubt ? uncertain(reason, named, { cause: last }) : last;
}

/** Logs show the causes of an error too, so the cause of UNCERTAIN has no verdict either. */
const reasonFor = ({ reason }: Failure, inDoubt: boolean): string => (inDoubt ? lastReasonOf(reason) : reason);

/** In a namespace, a leader that does not subscribe to the namespace's subjects looks like no leader. */
const noLeaderCauses = (namespace: string | undefined): string =>
  namespace === undefined
    ? NO_LEADER_CAUSES
    : `${NO_LEADER_CAUSES}. If all show a leader, NATS does not let it subscribe`;

/** Returns what a call rejects with when `signal` aborts. `failure` is that of its last attempt. */
export function abortError(deps: AttemptDeps, signal: AbortSignal, failure: Failure, inDoubt: boolean): unknown {
  const { reason: cause } = signal;
  const state = failure === NOT_SENT ? "it has not answered" : reasonFor(failure, inDoubt);
  explainTimeout(cause, signal, `the cluster ${deps.transport.cluster}`, state);
  if (!inDoubt) return cause;
  const reason = `the call was aborted after it was sent: ${lastReasonOf(cause)}`;
  return new GraftError("UNCERTAIN", `the outcome is not known: ${reason}`, { reason }, { cause });
}

export const uncertain = (
  reason: string,
  values: Readonly<Record<string, string>> = {},
  options?: ErrorOptions,
): GraftError => new GraftError("UNCERTAIN", `the outcome is not known: ${reason}`, { reason, ...values }, options);
