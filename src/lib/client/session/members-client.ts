/**
 * The administration client. It sends requests to the leader on `graft.<cluster>.members` to list and change the
 * members.
 *
 * A request that was certainly not executed is retried until the deadline. A change that got no answer is never sent
 * again, and may still commit. An error says that nothing was changed only if that is certain. So NATS gets the chance
 * to refuse the subject and the inbox before a change is sent, and a later refusal leaves the outcome open.
 *
 * The leaders of all clusters of one name receive each request. So a change names the cluster that the client has
 * pinned (`cluster-choice.ts`). It is sent only after that cluster's leader has listed the members, because with another
 * leader listening, NATS no longer says that the right one is absent.
 */

import { clientClosed, type ErrorCode, GraftError, invalidOption, NO_LEADER_CAUSES } from "../../errors.ts";
import { natsRefused } from "../../nats/errors.ts";
import type { LinkFrame, NatsLink } from "../../nats/link.ts";
import { awaitRefusals, trySubject } from "../../nats/refusals.ts";
import { members, operatorInbox } from "../../nats/subjects.ts";
import { within } from "../../platform/deadline.ts";
import { namingCluster } from "../../platform/timeouts.ts";
import { hostNowMs, setTimeout } from "../../platform/timers.ts";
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
import { ClusterPin } from "./cluster-pin.ts";
import { isAbsentFromStatus } from "./operator-roll-call.ts";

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
  readonly #calls = new Set<Call>();
  readonly #pin: ClusterPin;
  #isClosed = false;

  /** Use `connectMembers` instead. */
  constructor(options: MembersClientOptions) {
    this.#options = options;
    const { link, cluster, clusterId } = options;
    this.#pin = new ClusterPin({ cluster, clusterId, callRoll: (id) => isAbsentFromStatus(link, cluster, id) });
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
    const endsAtMs = hostNowMs() + this.#timeoutOf(request);
    if (request.type !== "list") await this.#send({ type: "list" }, endsAtMs);
    return this.#send(request, endsAtMs);
  }

  #encoded(request: MembersRequest): Uint8Array {
    return encodeMembersMessage({ ...request, clusterId: this.#pin.id ?? undefined });
  }

  async #send(request: MembersRequest, endsAtMs: number): Promise<Done> {
    if (this.#isClosed) throw clientClosed();
    const { link, cluster } = this.#options;
    const timeoutMs = this.#timeoutOf(request);
    const call = new Call(request.type, endsAtMs);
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
      for (;;) {
        const isSent =
          (request.type === "list" || (await this.#mayChange(call))) &&
          link.publish(members(cluster), this.#encoded(withTimeLeft(request, call)), inbox);
        call.mayBeDone = request.type !== "list" && (isSent || call.isInDoubt);
        const answer = isSent ? await this.#answerTo(request, call, newInbox()) : "retry";
        if (typeof answer === "object") return answer;
        // A retry needs enough time left to receive its answer.
        const isOver = call.leftMs <= 2 * RETRY_MS;
        if (request.type !== "list" && (answer === "late" || (isOver && call.isInDoubt)))
          throw uncertain(`no answer within ${timeoutMs} ms`);
        if (isOver) throw call.refusal ?? noLeader(cluster, isSent ? answer : "unsent");
        if (answer === "retry") call.mayBeDone &&= call.isInDoubt;
        const meanwhile = answer === "retry" ? await within(call.answered, RETRY_MS) : answer;
        if (meanwhile !== "late") return meanwhile;
      }
    } catch (error) {
      return namingCluster(cluster)(error);
    } finally {
      this.#calls.delete(call);
      answers?.drain();
    }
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
      await within(Promise.race([call.answered, awaitRefusals(link)]), Math.min(LIST_WAIT_MS, call.leftMs / 4));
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
    return (await within(Promise.race([call.answered, tried]), call.leftMs)) === true && !this.#isClosed;
  }

  /**
   * Waits for the answer to one attempt. While a change is unanswered, it polls whether the leader is draining, and if
   * so extends the call's deadline once.
   */
  async #answerTo(request: MembersRequest, call: Call, inbox: string): Promise<Done | "retry" | "late"> {
    const next = call.next();
    if (request.type === "list") return within(next, Math.min(call.leftMs, LIST_WAIT_MS));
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
        const answer = await within(next, Math.min(call.leftMs, timeoutMs / 2, DRAIN_POLL_MS));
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
  #endsAtMs: number;
  #retry: () => void = () => undefined;
  readonly #answer = withResolvers<Done>();
  /** Resolves with the answer, or rejects with the leader's GraftError. */
  readonly answered = this.#answer.promise;

  constructor(type: MembersRequest["type"], endsAtMs: number) {
    this.#type = type;
    this.#endsAtMs = endsAtMs;
    this.answered.catch(() => undefined); // The promise may be rejected after the caller has stopped waiting.
  }

  get leftMs(): number {
    return this.#endsAtMs - hostNowMs();
  }

  /** Moves the deadline to `ms` from now. Only the first call has an effect. */
  extend(ms: number): void {
    if (!this.isExtended) this.#endsAtMs = hostNowMs() + ms;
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
    this.#answer.reject(this.mayBeDone ? uncertain(cause.message, { cause }) : cause);
  }

  retry(): void {
    this.#retry();
  }

  handleAnswer(answer: Exclude<MembersAnswer, { type: "otherCluster" }>): void {
    this.refusal = null;
    if (answer.type !== "error") this.#answer.resolve(answer);
    else if (answer.code === "NOT_LEADER") setTimeout(() => this.#retryInDoubt(), RETRY_MS);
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
