/**
 * The administration client. It sends requests to the leader on `graft.<cluster>.members` to list and change the
 * members.
 *
 * A request that was certainly not executed is retried until the deadline. A change that got no answer is never sent
 * again, and may still commit. An error says that nothing was changed only if that is certain. So NATS gets the chance
 * to refuse the subject and the inbox before a change is sent, and a later refusal leaves the outcome open.
 *
 * The leaders of all clusters of one name receive each request. So a change names the cluster that the client has
 * pinned (`cluster-choice.ts`). It is sent only after that cluster's leader has listed the members, because with
 * another leader listening, NATS no longer says that the right one is absent.
 */

import {
  clientClosed,
  type ErrorCode,
  GraftError,
  invalidOption,
  lastReasonOf,
  NO_LEADER_CAUSES,
} from "../../errors.ts";
import { natsRefused } from "../../nats/errors.ts";
import type { LinkFrame, NatsLink } from "../../nats/link.ts";
import { awaitRefusals, trySubject } from "../../nats/refusals.ts";
import { members, operatorInbox } from "../../nats/subjects.ts";
import type { Clock } from "../../platform/clock.ts";
import { within } from "../../platform/deadline.ts";
import { realClock } from "../../platform/real-clock.ts";
import { namingCluster } from "../../platform/timeouts.ts";
import { withResolvers } from "../../platform/with-resolvers.ts";
import type { NodeId } from "../../raft/core/types.ts";
import type { MembersReport, MembersRequest } from "../../raft/ports/members.ts";
import {
  answerFrom,
  encodeMembersMessage,
  type MembersAnswer,
  membersErrorOf,
  REMOVAL_TIMEOUT_MS_MAX,
} from "../../wire/members-messages.ts";
import { isName } from "../../wire/names.ts";
import type { ClusterPin } from "./cluster-pin.ts";
import { newOperatorPin } from "./operator-pin.ts";
import { type AttemptResult, retryUntilAnswered } from "./operator-retries.ts";

/** How long one attempt of `list` waits. A frozen leader never answers, and a retry can reach the next leader. */
const LIST_WAIT_MS = 1000;
/**
 * The wait before a retry. A NOT_LEADER answer may come from a former leader, so the client first waits this long for
 * the current leader to answer the same request.
 */
const RETRY_MS = 250;
/** How often a call that gets no answer asks whether the leader is draining. */
const DRAIN_POLL_MS = 500;

/** The next leader refuses a second copy of a removal with these codes, if it has the first copy in its log. */
const AFTER_REMOVAL: readonly ErrorCode[] = ["UNKNOWN_NODE", "TIMED_OUT"];

type Done = Extract<MembersAnswer, { type: "members" | "done" }>;

export interface MembersClientOptions {
  readonly link: NatsLink;
  readonly cluster: string;
  readonly clusterId?: string | undefined;
  /** The time limit of each call. The time that the leader spends draining its `lead()` work does not count. */
  readonly timeoutMs: number;
  /** The time limit of `remove`. Default: `timeoutMs`. */
  readonly removalTimeoutMs?: number;
  /** The default is the real clock. */
  readonly clock?: Clock;
}

/**
 * Lists and changes the members of a cluster. `connectMembers` creates it.
 * @example
 * const { members } = await client.list();
 * await client.lead("n2");
 * await client.remove("n1");
 */
export class MembersClient {
  readonly #options: MembersClientOptions;
  readonly #clock: Clock;
  readonly #calls = new Set<Call>();
  readonly #pin: ClusterPin;
  #isClosed = false;

  /** Use `connectMembers` instead. */
  constructor(options: MembersClientOptions) {
    this.#options = options;
    const { link, cluster, clusterId, clock = realClock } = options;
    this.#clock = clock;
    this.#pin = newOperatorPin(link, clock, cluster, clusterId);
    link.watch({
      onPublicationRefused: (subject, reason) => {
        if (subject === members(cluster))
          for (const call of this.#calls) call.abandon(natsRefused(link, "a request", reason));
      },
    });
  }

  /**
   * Returns the members and their status.
   * @throws GraftError NO_LEADER, NATS_REFUSED, CLIENT_CLOSED
   */
  async list(): Promise<MembersReport> {
    const answer = await this.#request({ type: "list" });
    if (answer.type !== "members")
      throw new GraftError("INVALID_REQUEST", "the answer to a list request was not understood", { reason: "list" });
    const { cluster, term, featureLevel, leaseMs, members: all } = answer;
    return { cluster, term, featureLevel, leaseMs, members: all };
  }

  /**
   * Removes the node `id` permanently, and resolves when the change is committed. The node needs an empty data folder
   * to rejoin.
   * @throws GraftError NO_LEADER, NATS_REFUSED, UNKNOWN_NODE, LAST_VOTER, TOO_FEW_VOTERS, CHANGE_UNDER_WAY,
   * CLUSTER_SUPERVISED, TIMED_OUT, INVALID_OPTION or CLIENT_CLOSED if nothing was changed; UNCERTAIN if the change may
   * still commit
   */
  async remove(id: NodeId): Promise<void> {
    if (!isName(id)) throw invalidOption("id", id, "1 to 64 letters, digits, _ or -");
    await this.#request({ type: "remove", id });
  }

  /**
   * Transfers leadership to `id`, or by default to the caught-up voter that answered the leader most recently. Resolves
   * when the old leader has stepped down. The leader first drains its `lead()` work, and the timeout is extended by
   * that time.
   * @throws GraftError NO_LEADER, NATS_REFUSED, UNKNOWN_NODE, NOT_A_VOTER, INVALID_OPTION or CLIENT_CLOSED if nothing
   * was changed; TIMED_OUT or UNCERTAIN if leadership may have been transferred
   */
  async lead(id: NodeId | null = null): Promise<void> {
    if (id !== null && !isName(id)) throw invalidOption("id", id, "1 to 64 letters, digits, _ or -");
    await this.#request({ type: "lead", id });
  }

  /** Rejects pending and later calls. The owner of the link calls this before closing the link. @internal */
  close(): void {
    this.#isClosed = true;
    for (const call of this.#calls) call.abandon(clientClosed());
  }

  #timeoutOf({ type }: MembersRequest): number {
    const { timeoutMs, removalTimeoutMs = timeoutMs } = this.#options;
    return type === "remove" ? removalTimeoutMs : timeoutMs;
  }

  async #request(request: MembersRequest): Promise<Done> {
    const endsAtMs = this.#clock.nowMs() + this.#timeoutOf(request);
    if (request.type !== "list") await this.#send({ type: "list" }, endsAtMs);
    return this.#send(request, endsAtMs);
  }

  #encoded(request: MembersRequest): Uint8Array {
    return encodeMembersMessage({ ...request, clusterId: this.#pin.id ?? undefined });
  }

  async #send(request: MembersRequest, endsAtMs: number): Promise<Done> {
    if (this.#isClosed) throw clientClosed();
    const { link, cluster } = this.#options;
    const call = new Call(request.type, endsAtMs, this.#clock);
    let answers: { drain(): void } | undefined;
    this.#calls.add(call);
    try {
      const newInbox = await this.#chooseInboxes(call);
      if (this.#isClosed) throw clientClosed();
      const inbox = newInbox();
      answers = link.subscribe(
        inbox,
        (frame) => this.#receive(call, frame),
        (reason) => call.abandon(natsRefused(link, "an inbox", reason)),
      );
      return await retryUntilAnswered({
        clock: this.#clock,
        leftMs: () => call.leftMs,
        // The pause, and as much again for the answer.
        retryNeedsMs: 2 * RETRY_MS,
        signal: call.ended,
        attempt: () => this.#attempt(request, call, inbox, newInbox),
      });
    } catch (error) {
      return namingCluster(cluster)(error);
    } finally {
      this.#calls.delete(call);
      answers?.drain();
    }
  }

  async #attempt(
    request: MembersRequest,
    call: Call,
    inbox: string,
    newInbox: () => string,
  ): Promise<AttemptResult<Done>> {
    if (call.ended.aborted) return { type: "answered", answer: await call.answered };
    const { link, cluster } = this.#options;
    const isChange = request.type !== "list";
    const isSent =
      (!isChange || (await this.#mayChange(call))) &&
      link.publish(members(cluster), this.#encoded(withTimeLeft(request, call)), inbox);
    call.mayBeDone = isChange && (isSent || call.isInDoubt);
    const answer = isSent ? await this.#answerTo(request, call, newInbox()) : "retry";
    if (typeof answer === "object") return { type: "answered", answer };
    if (answer === "retry") call.mayBeDone &&= call.isInDoubt;
    const error = call.mayBeDone
      ? uncertain(`no answer within ${this.#timeoutOf(request)} ms`)
      : (call.refusal ?? noLeader(cluster, isSent ? answer : "unsent"));
    if (isChange && answer === "late") throw error;
    return { type: "failed", error, pauseMs: answer === "retry" ? RETRY_MS : 0 };
  }

  #receive(call: Call, { bytes, isNoResponders }: LinkFrame): void {
    if (isNoResponders) return call.retry();
    const answer = answerFrom(bytes);
    if (answer === null) return;
    if (answer.type === "otherCluster") {
      call.refusal = this.#pin.refusedBy(answer);
      return;
    }
    if (answer.type !== "members") return call.handleAnswer(answer);
    const { clusterId, rivalId = null } = answer;
    this.#pin.step({ type: "announced", leader: { clusterId, rivalId }, sharesSubject: false });
    this.#pin.servedBy(clusterId);
    // Two leaders that have not heard each other yet both serve a request that names no cluster.
    if (clusterId === this.#pin.id) call.handleAnswer(answer);
  }

  /**
   * Returns a function that creates the inboxes of one call. The replies go to the operator's inbox, because clients of
   * the namespace `default` can read all of `_INBOX.>`. A connection that has an inbox prefix of its own keeps that
   * prefix, unless NATS forbids it.
   * @throws GraftError if the call has failed meanwhile
   */
  async #chooseInboxes(call: Call): Promise<() => string> {
    const { link, cluster } = this.#options;
    const ofLink = (): string => link.newInbox();
    const ofOperator = (): string => operatorInbox(cluster, ofLink());
    if (ofLink().startsWith("_INBOX.")) return ofOperator;
    let isRefused = false;
    const onRefused = (): void => {
      isRefused = true;
    };
    const trial = link.subscribe(ofLink(), () => undefined, onRefused);
    try {
      const waitMs = Math.min(LIST_WAIT_MS, call.leftMs / 4);
      await within(Promise.race([call.answered, awaitRefusals(link)]), waitMs, this.#clock);
      return isRefused ? ofOperator : ofLink;
    } finally {
      trial.drain();
    }
  }

  /**
   * Waits until NATS has had the chance to refuse the subject and the call's inbox. Returns false if the change must
   * not be sent now: NATS does not answer, or an earlier attempt has been answered meanwhile.
   * @throws GraftError if the call has failed meanwhile
   */
  async #mayChange(call: Call): Promise<boolean> {
    const { link, cluster } = this.#options;
    const tried = trySubject(link, members(cluster));
    return (await within(Promise.race([call.answered, tried]), call.leftMs, this.#clock)) === true && !this.#isClosed;
  }

  /**
   * Waits for the answer to one attempt. While a change is unanswered, it polls whether the leader is draining, and if
   * so extends the call's deadline once.
   */
  async #answerTo(request: MembersRequest, call: Call, inbox: string): Promise<Done | "retry" | "late"> {
    const next = call.next();
    if (request.type === "list") return within(next, Math.min(call.leftMs, LIST_WAIT_MS), this.#clock);
    const { link, cluster } = this.#options;
    const timeoutMs = this.#timeoutOf(request);
    const onReport = (frame: LinkFrame): void => {
      const report = frame.isNoResponders ? null : answerFrom(frame.bytes);
      if (report?.type === "members" && typeof report.drainLeftMs === "number")
        call.extend(report.drainLeftMs + timeoutMs);
    };
    const reports = link.subscribe(inbox, onReport, () => undefined);
    try {
      for (;;) {
        const answer = await within(next, Math.min(call.leftMs, timeoutMs / 2, DRAIN_POLL_MS), this.#clock);
        if (answer !== "late" || call.leftMs <= 0) return answer;
        if (!call.isExtended) link.publish(members(cluster), this.#encoded({ type: "list" }), inbox);
      }
    } finally {
      reports.drain();
    }
  }
}

/**
 * The state of one request across all its attempts.
 *
 * An attempt may reach both a former leader, which answers NOT_LEADER at once, and the current leader, which may take
 * longer. The client then retries a change that is already running, and gets CHANGE_UNDER_WAY. So after such a retry
 * (`isInDoubt`), that answer causes another retry instead of a failure. The answer to the earlier attempt may also be
 * lost, so a refusal that a successful earlier attempt would cause leaves the outcome open.
 */
class Call {
  /** True if the request was sent again although a leader may be executing an earlier attempt. */
  isInDoubt = false;
  /** True if the request is a change, and a node may have received it. */
  mayBeDone = false;
  /** True once the deadline has been extended because the leader is draining. */
  isExtended = false;
  /** The latest refusal by another cluster, unless the client's own cluster has answered since. */
  refusal: GraftError | null = null;
  readonly #type: MembersRequest["type"];
  readonly #clock: Clock;
  #endsAtMs: number;
  #retry: () => void = () => undefined;
  readonly #answer = withResolvers<Done>();
  /** Resolves with the answer, or rejects with the leader's GraftError. */
  readonly answered = this.#answer.promise;
  readonly #ending = new AbortController();
  /** Aborts when `answered` has settled. */
  readonly ended = this.#ending.signal;

  constructor(type: MembersRequest["type"], endsAtMs: number, clock: Clock) {
    this.#type = type;
    this.#clock = clock;
    this.#endsAtMs = endsAtMs;
    const end = (): void => this.#ending.abort();
    // This also handles a rejection that comes after the caller has stopped waiting.
    this.answered.then(end, end);
  }

  get leftMs(): number {
    return this.#endsAtMs - this.#clock.nowMs();
  }

  /** Moves the deadline to `ms` from now. Only the first call has an effect. */
  extend(ms: number): void {
    if (!this.isExtended) this.#endsAtMs = this.#clock.nowMs() + ms;
    this.isExtended = true;
  }

  /** Resolves with the answer, or with "retry" when the request may be sent again. */
  next(): Promise<Done | "retry"> {
    const retry = new Promise<"retry">((resolve) => {
      this.#retry = () => resolve("retry");
    });
    return Promise.race([this.answered, retry]);
  }

  /** Ends the call for a reason that says nothing about the attempts that have been sent. */
  abandon(cause: GraftError): void {
    this.#answer.reject(this.mayBeDone ? uncertain(lastReasonOf(cause), { cause }) : cause);
  }

  retry(): void {
    this.#retry();
  }

  handleAnswer(answer: Exclude<MembersAnswer, { type: "otherCluster" }>): void {
    this.refusal = null;
    if (answer.type !== "error") this.#answer.resolve(answer);
    else if (answer.code === "NOT_LEADER") this.#clock.at(this.#clock.nowMs() + RETRY_MS, () => this.#retryInDoubt());
    else if (answer.code === "CHANGE_UNDER_WAY" && this.isInDoubt) this.#retry();
    else if (this.#type === "remove" && this.isInDoubt && AFTER_REMOVAL.includes(answer.code))
      this.abandon(membersErrorOf(answer));
    else this.#answer.reject(membersErrorOf(answer));
  }

  /**
   * Retries after a NOT_LEADER answer, when the wait for the current leader is over. That leader may still have
   * received the first attempt.
   */
  #retryInDoubt(): void {
    this.isInDoubt = true;
    this.#retry();
  }
}

/** The leader waits for the remaining voters until shortly before the caller gives up, so it must know when that is. */
function withTimeLeft(request: MembersRequest, { leftMs }: Call): MembersRequest {
  if (request.type !== "remove") return request;
  return { ...request, timeoutMs: Math.max(1, Math.min(Math.ceil(leftMs), REMOVAL_TIMEOUT_MS_MAX)) };
}

const LAST_ATTEMPT = {
  unsent: "the connection to NATS is down, or does not answer",
  retry: "no node takes the request",
  late: "no answer in time",
} as const;

const noLeader = (cluster: string, attempt: keyof typeof LAST_ATTEMPT): GraftError =>
  new GraftError(
    "NO_LEADER",
    `the cluster ${cluster} has no leader, or its leader does not accept administration requests: ${LAST_ATTEMPT[attempt]}. ${NO_LEADER_CAUSES}`,
    {
      reason: "no answer",
      cluster,
    },
  );

const uncertain = (reason: string, options?: ErrorOptions): GraftError =>
  new GraftError("UNCERTAIN", `the change may still be committed: ${reason}`, { reason }, options);
