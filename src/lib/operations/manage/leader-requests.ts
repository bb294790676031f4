/**
 * Sends the operator's requests to the leader, and repeats them until one is answered or the time is up.
 *
 * Invariant: a change is reported as not executed only if no copy of it can have been. The caller makes sure that a
 * second copy does no harm.
 *
 * A search for the leader makes every node report its status, so concurrent reads share one search, and so do
 * concurrent changes.
 */

import { type AttemptResult, retryUntilAnswered } from "../../client/session/operator-retries.ts";
import { clientClosed, GraftError, isGraftError, lastReasonOf, NO_LEADER_CAUSES } from "../../errors.ts";
import type { LinkFrame } from "../../nats/link.ts";
import { subjectChecker } from "../../nats/refusals.ts";
import { operatorRequest } from "../../nats/subjects.ts";
import type { Clock } from "../../platform/clock.ts";
import { within } from "../../platform/deadline.ts";
import { SharedCall } from "../../platform/shared-call.ts";
import { abortable, abortablePause, sharedController } from "../../platform/signals.ts";
import { type Addressee, addresseeOf } from "../operator/addressing.ts";
import type { OperatorChannel } from "../operator/channel.ts";
import { chooseCluster } from "../operator/chosen-cluster.ts";
import { answersIn } from "../operator/cluster-status.ts";
import { type NodeStatus, statusFrom } from "../operator/node-status.ts";
import { ANSWERS_MAX, GRACE_MS, requestStatus } from "../operator/status.ts";
import { isManageAnswer, MANAGE_VERB } from "./messages.ts";

/** A frozen leader never answers, so each attempt ends after this time. Each further attempt gets twice as long. */
const FIRST_ATTEMPT_MS = 1000;
const SEARCH_MS = 500;
const RETRY_MS = 100;
/**
 * A leader is asked again without a search only this soon after its last answer. A process that has taken its place
 * would stay silent, and so cost a whole attempt.
 */
const LEADER_KNOWN_MS = 250;

/** After these errors the request was certainly not executed, and may succeed later. */
const NOT_EXECUTED: readonly string[] = [
  "NOT_LEADER",
  "NO_LEADER",
  "OVERLOADED",
  "NODE_STOPPED",
  "WRONG_CLUSTER",
  "AMBIGUOUS_CLUSTER",
];
const IN_DOUBT: readonly string[] = ["TIMED_OUT", "UNCERTAIN", "NATS_UNREACHABLE"];
/** These errors end a request, but say nothing about a copy that has been sent. */
const ABANDONED: readonly string[] = ["CLIENT_CLOSED", "NATS_REFUSED"];
/** These errors describe the state after all earlier copies of the request, and the caller knows what they mean. */
const ABOUT_THE_STATE: readonly string[] = ["NAMESPACE_EXISTS", "UNKNOWN_NAMESPACE"];

type RequestKind = "read" | "change";

/** The state of one request across all its attempts. */
interface LeaderRequest {
  readonly bytes: Uint8Array;
  readonly kind: RequestKind;
  readonly leftMs: () => number;
  /** How long the next attempt waits for its answer. */
  attemptMs: number;
  /** True once a copy of a change may have been executed. */
  isInDoubt: boolean;
}

export class LeaderRequests {
  readonly #clock: Clock;
  readonly #channel: OperatorChannel;
  readonly #timeoutMs: number;
  readonly #checkSubject: (subject: string) => Promise<void>;
  readonly #closing = sharedController();
  readonly #searches = { read: new SharedCall<Addressee>(), change: new SharedCall<Addressee>() };
  #lastAnswer: { readonly from: Addressee; readonly atMs: number } | null = null;

  constructor(channel: OperatorChannel, timeoutMs: number) {
    this.#clock = channel.clock;
    this.#channel = channel;
    this.#timeoutMs = timeoutMs;
    this.#checkSubject = subjectChecker(channel.link);
  }

  /**
   * @throws GraftError UNCERTAIN if a change may have been executed; otherwise NO_LEADER, FEATURE_NOT_ENABLED,
   * WRONG_CLUSTER, AMBIGUOUS_CLUSTER, NATS_REFUSED, NATS_UNREACHABLE, CLIENT_CLOSED or the leader's error
   */
  send(bytes: Uint8Array, kind: RequestKind): Promise<Uint8Array> {
    const clock = this.#clock;
    const endsAtMs = clock.nowMs() + this.#timeoutMs;
    const leftMs = (): number => Math.max(1, Math.ceil(endsAtMs - clock.nowMs()));
    const request: LeaderRequest = { bytes, kind, leftMs, attemptMs: FIRST_ATTEMPT_MS, isInDoubt: false };
    const attempt = (): Promise<AttemptResult<Uint8Array>> => this.#attempt(request);
    return retryUntilAnswered({ clock, leftMs, retryNeedsMs: RETRY_MS, signal: this.#closing.signal, attempt });
  }

  /** Ends early when the channel is closed. */
  sleep(ms: number): Promise<void> {
    return abortablePause(this.#clock, ms, this.#closing.signal);
  }

  async close(): Promise<void> {
    this.#closing.abort(clientClosed());
    await this.#channel.close();
  }

  async #attempt(request: LeaderRequest): Promise<AttemptResult<Uint8Array>> {
    const { bytes, kind, leftMs } = request;
    let isSent = false;
    try {
      this.#closing.signal.throwIfAborted();
      const leader = this.#knownLeader() ?? (await this.#joinSearch(kind, leftMs));
      this.#closing.signal.throwIfAborted();
      isSent = true;
      const waitMs = Math.min(request.attemptMs, leftMs());
      const answer = await this.#channel.request(MANAGE_VERB, leader, bytes, waitMs, isManageAnswer);
      this.#lastAnswer = { from: leader, atMs: this.#clock.nowMs() };
      return { type: "answered", answer };
    } catch (cause) {
      if (!isGraftError(cause) || ABOUT_THE_STATE.includes(cause.code)) throw cause;
      const { code, values } = cause;
      this.#lastAnswer = null;
      if (code === "TIMED_OUT") request.attemptMs *= 2;
      request.isInDoubt ||= kind === "change" && isSent && (IN_DOUBT.includes(code) || ABANDONED.includes(code));
      const error = request.isInDoubt ? uncertain(cause) : this.#final(cause);
      const mayPass = (NOT_EXECUTED.includes(code) || IN_DOUBT.includes(code)) && values.reason !== NO_CLUSTER;
      if (!mayPass) throw error;
      return { type: "failed", error, pauseMs: RETRY_MS };
    }
  }

  #knownLeader(): Addressee | null {
    const last = this.#lastAnswer;
    return last !== null && this.#clock.nowMs() - last.atMs < LEADER_KNOWN_MS ? last.from : null;
  }

  /** A search ends by the deadline of the request that has started it, which may be later than that of this request. */
  async #joinSearch(kind: RequestKind, leftMs: () => number): Promise<Addressee> {
    const search = this.#searches[kind];
    const isJoining = search.isRunning;
    const found = search.join(() => (kind === "read" ? this.#findLeader(leftMs) : this.#findPermittedLeader(leftMs)));
    return isJoining ? this.#inTime(found, leftMs()) : found;
  }

  /** Lets NATS refuse the leader's subject before a change is sent. The search itself has tested the inbox. */
  async #findPermittedLeader(leftMs: () => number): Promise<Addressee> {
    const leader = await this.#findLeader(leftMs);
    this.#closing.signal.throwIfAborted();
    const subject = operatorRequest(this.#channel.cluster, MANAGE_VERB, leader.id);
    await this.#inTime(abortable(this.#checkSubject(subject), this.#closing.signal), leftMs());
    return leader;
  }

  async #inTime<T>(step: Promise<T>, waitMs: number): Promise<T> {
    const result = await within(step, waitMs, this.#clock);
    if (result === "late") throw noLeader(this.#channel.cluster, "no answer in time");
    return result;
  }

  /**
   * The first node of the pinned cluster that says that it leads is taken at its word. A deposed leader then refuses
   * the request.
   */
  async #findLeader(leftMs: () => number): Promise<Addressee> {
    const { pin } = this.#channel;
    const statuses = await this.#statusesUntilLeader(Math.min(SEARCH_MS, leftMs()));
    if (pin.id === null && statuses.some((status) => leads(status, null))) chooseCluster(this.#channel, statuses);
    const first = pin.id === null ? undefined : statuses.find((status) => leads(status, pin.id));
    if (first !== undefined) return addresseeOf(first);
    // The whole status says why no leader has answered.
    this.#closing.signal.throwIfAborted();
    const status = await requestStatus(this.#channel, Math.min(2 * SEARCH_MS, leftMs()));
    chooseCluster(this.#channel, answersIn(status));
    const { state, leader, nodes } = status;
    if (leader === null) throw noLeader(this.#channel.cluster, state === "noCluster" ? NO_CLUSTER : state);
    const detail = nodes.find(({ id }) => id === leader)?.detail;
    if (detail) return addresseeOf(detail);
    throw noLeader(this.#channel.cluster, `${leader} leads, but sends no status; check its NATS permissions`);
  }

  /** Collects statuses until a leader has answered. Before the first pin, other clusters get a moment more. */
  async #statusesUntilLeader(waitMs: number): Promise<NodeStatus[]> {
    const { pin } = this.#channel;
    const statuses: NodeStatus[] = [];
    let end = (): void => undefined;
    const isFound = new Promise<boolean>((resolve, onError) => {
      const onReply = ({ bytes, isNoResponders }: LinkFrame): void => {
        if (isNoResponders) return resolve(false);
        const status = statusFrom(bytes);
        if (status === null || statuses.length >= ANSWERS_MAX) return;
        statuses.push(status);
        if (leads(status, pin.id)) resolve(true);
      };
      end = this.#channel.send("status", null, new Uint8Array(), { onReply, onError });
    });
    try {
      if ((await within(isFound, waitMs, this.#clock)) === true && pin.id === null) await this.sleep(GRACE_MS);
      return statuses;
    } finally {
      end();
    }
  }

  #final(error: GraftError): GraftError {
    const isLeaderless = ["NOT_LEADER", "NODE_STOPPED", "TIMED_OUT"].includes(error.code);
    return isLeaderless ? noLeader(this.#channel.cluster, error.message) : error;
  }
}

/** Whether the sender of `status` leads the cluster `clusterId`, or any cluster if that is null. */
const leads = ({ report }: NodeStatus, clusterId: string | null): boolean =>
  report?.role === "leader" && (clusterId === null || report.clusterId === clusterId);

const NO_CLUSTER = "no node subscribes to the operator's requests";

/**
 * Whether `error` means that this user or this cluster cannot use the operator's requests at all. Nothing was executed.
 */
export const isChannelUnusable = (error: unknown): boolean =>
  isGraftError(error) && (error.code === "NATS_REFUSED" || error.values.reason === NO_CLUSTER);

const noLeader = (cluster: string, reason: string): GraftError =>
  new GraftError("NO_LEADER", `no leader of the cluster ${cluster} answers: ${reason}. ${NO_LEADER_CAUSES}`, {
    cluster,
    reason,
  });

function uncertain(cause: GraftError): GraftError {
  const reason = lastReasonOf(cause);
  return new GraftError(
    "UNCERTAIN",
    `the change may have been made, or may still be: ${reason}`,
    { reason },
    { cause },
  );
}
