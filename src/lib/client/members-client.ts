/**
 * Asks a cluster's leader for the members, and has it change them (`graft.<cluster>.members`).
 *
 * Law: what was not done is asked for again until the time is over; a change that nobody has answered is never sent twice, and may yet
 * come about. "Nothing was changed" is said only where that is so.
 */
import type { NodeId } from "../core/types.ts";
import { GraftError } from "../errors.ts";
import { natsRefused } from "../nats/errors.ts";
import { members } from "../nats/subjects.ts";
import { within } from "../platform/deadline.ts";
import type { MembersReport, MembersRequest } from "../ports/members.ts";
import type { LinkFrame, NatsLink } from "../transport/link-transport.ts";
import { answerFrom, encodeMembersMessage, errorOf, type MembersAnswer } from "../wire/members-messages.ts";
import { isName } from "../wire/names.ts";
import { invalid } from "./arguments.ts";

/** Of a leader that hangs there is no answer; the next one is asked then. */
const LIST_WAIT_MS = 1000;
/** Also for the answer of another, where one has said that it does not lead. */
const RETRY_MS = 250;
/** How often a call that gets no answer asks whether the leader is draining. */
const DRAIN_POLL_MS = 500;

type Done = Exclude<MembersAnswer, { type: "error" }>;

export interface MembersClientOptions {
  readonly link: NatsLink;
  readonly cluster: string;
  /** For each call. The time that the leader spends draining its `lead()` work does not count. */
  readonly timeoutMs: number;
}

export class MembersClient {
  readonly #options: MembersClientOptions;
  readonly #calls = new Set<Call>();
  #isClosed = false;

  /** Use `connectMembers`. */
  constructor(options: MembersClientOptions) {
    this.#options = options;
    const { link, cluster } = options;
    link.watch({
      onPublicationRefused: (subject, reason) => {
        if (subject === members(cluster))
          for (const call of this.#calls) call.fail(natsRefused(link.servers, "a request", reason));
      },
    });
  }

  /** Who the members are, and how they do. @throws GraftError NO_LEADER, NATS_REFUSED, CLIENT_CLOSED */
  async list(): Promise<MembersReport> {
    const answer = await this.#request({ type: "list" });
    if (answer.type !== "members") throw new GraftError("INVALID_REQUEST", "it was not understood", { reason: "list" });
    const { cluster, term, members: all } = answer;
    return { cluster, term, members: all };
  }

  /**
   * Takes `id` out of the cluster for good; to come back it needs an empty folder. Resolves once that is committed.
   * @throws GraftError NO_LEADER, NATS_REFUSED, UNKNOWN_NODE, LAST_VOTER, TOO_FEW_VOTERS, CHANGE_UNDER_WAY, CLUSTER_SUPERVISED, INVALID_OPTION,
   * CLIENT_CLOSED: nothing was changed; UNCERTAIN: it may yet commit
   */
  async remove(id: NodeId): Promise<void> {
    if (!isName(id)) throw invalid("id", id, "1 to 64 letters, digits, _ or -");
    await this.#request({ type: "remove", id });
  }

  /**
   * Has the leader hand over to `id`, or to whoever is in step and was heard of last. Resolves once it leads no more.
   * The leader first drains its `lead()` work, and the timeout is extended by that time.
   * @throws GraftError NO_LEADER, NATS_REFUSED, UNKNOWN_NODE, NOT_A_VOTER, INVALID_OPTION, CLIENT_CLOSED: nothing was changed;
   * TIMED_OUT, UNCERTAIN: the lead may have passed on, or not
   */
  async lead(id: NodeId | null = null): Promise<void> {
    if (id !== null && !isName(id)) throw invalid("id", id, "1 to 64 letters, digits, _ or -");
    await this.#request({ type: "lead", id });
  }

  /** What is under way, or comes later, is refused at once. For who has opened the link, and is about to close it. @internal */
  close(): void {
    this.#isClosed = true;
    for (const call of this.#calls) call.fail(call.mayBeDone ? uncertain(CLOSED) : closed());
  }

  async #request(request: MembersRequest): Promise<Done> {
    if (this.#isClosed) throw closed();
    const { link, cluster, timeoutMs } = this.#options;
    const call = new Call(performance.now() + timeoutMs);
    const inbox = link.newInbox();
    const answers = link.subscribe(
      inbox,
      (frame) => call.handleFrame(frame),
      (reason) => call.fail(natsRefused(link.servers, "an inbox", reason)),
    );
    this.#calls.add(call);
    try {
      for (;;) {
        const isSent = link.publish(members(cluster), encodeMembersMessage(request), inbox);
        call.mayBeDone = request.type !== "list" && (isSent || call.isInDoubt);
        const answer = isSent ? await this.#answerTo(request, call) : "nobody";
        if (typeof answer === "object") return answer;
        // There must be time to hear of the next one as well.
        const isOver = call.leftMs <= 2 * RETRY_MS;
        if (request.type !== "list" && (answer === "late" || (isOver && call.isInDoubt)))
          throw uncertain(`no answer within ${timeoutMs} ms`);
        if (isOver) throw noLeader(cluster);
        if (answer === "nobody") call.mayBeDone &&= call.isInDoubt;
        const meanwhile = answer === "nobody" ? await within(call.answered, RETRY_MS) : answer;
        if (meanwhile !== "late") return meanwhile;
      }
    } finally {
      this.#calls.delete(call);
      answers.drain();
    }
  }

  /** While a change goes unanswered, asks whether the leader is draining, and extends the call's deadline once if it is. */
  async #answerTo(request: MembersRequest, call: Call): Promise<Done | "nobody" | "late"> {
    const next = call.next();
    if (request.type === "list") return within(next, Math.min(call.leftMs, LIST_WAIT_MS));
    const { link, cluster, timeoutMs } = this.#options;
    const inbox = link.newInbox();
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
        if (!call.isExtended) link.publish(members(cluster), encodeMembersMessage({ type: "list" }), inbox);
      }
    } finally {
      reports.drain();
    }
  }
}

/**
 * What is heard of one request, however often it was sent. One that does not lead says so at once; who does lead may take longer, and
 * then gets it a second time: it refuses that one, since a change is under way, which is this very change.
 */
class Call {
  /** It was sent again, though somebody may be about to do it. */
  isInDoubt = false;
  /** A change that somebody may have got. */
  mayBeDone = false;
  /** The deadline was moved because of a drain. */
  isExtended = false;
  #endsAtMs: number;
  #retry: () => void = () => undefined;
  #settle: (done: Done) => void = () => undefined;
  #fail: (error: GraftError) => void = () => undefined;
  /** @throws GraftError of the leader's */
  readonly answered = new Promise<Done>((resolve, reject) => {
    this.#settle = resolve;
    this.#fail = reject;
  });

  constructor(endsAtMs: number) {
    this.#endsAtMs = endsAtMs;
    this.answered.catch(() => undefined); // it may be refused when nobody waits any more
  }

  readonly fail = (error: GraftError): void => this.#fail(error);

  get leftMs(): number {
    return this.#endsAtMs - performance.now();
  }

  /** Moves the deadline to `ms` from now. Only the first call has an effect. */
  extend(ms: number): void {
    if (!this.isExtended) this.#endsAtMs = performance.now() + ms;
    this.isExtended = true;
  }

  /** "nobody": it may be sent again. */
  next(): Promise<Done | "nobody"> {
    const retry = new Promise<"nobody">((resolve) => {
      this.#retry = () => resolve("nobody");
    });
    return Promise.race([this.answered, retry]);
  }

  handleFrame(frame: LinkFrame): void {
    const answer = frame.isNoResponders ? null : answerFrom(frame.bytes);
    if (frame.isNoResponders) this.#retry();
    else if (answer === null) return;
    else if (answer.type !== "error") this.#settle(answer);
    else if (answer.code === "NOT_LEADER") setTimeout(() => this.#retryInDoubt(), RETRY_MS);
    else if (answer.code === "CHANGE_UNDER_WAY" && this.isInDoubt) this.#retry();
    else this.#fail(errorOf(answer));
  }

  /** Another may lead, and answer as well; but it has had its time. */
  #retryInDoubt(): void {
    this.isInDoubt = true;
    this.#retry();
  }
}

const noLeader = (cluster: string): GraftError =>
  new GraftError("NO_LEADER", `nobody leads the cluster ${cluster}, or it does not take such requests`, {
    reason: "no answer",
  });

const uncertain = (reason: string): GraftError =>
  new GraftError("UNCERTAIN", `the change may yet come about: ${reason}`, { reason });

const CLOSED = "the client was closed";

const closed = (): GraftError => new GraftError("CLIENT_CLOSED", CLOSED, { reason: CLOSED });
