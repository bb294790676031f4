/**
 * A client for any replicated state machine. It executes commands exactly once (Raft thesis, section 6.3), and retries
 * commands and reads until their deadline.
 *
 * Invariant: errors are truthful (docs/architecture.md, rule 10). Only UNCERTAIN means that a command may have been
 * executed or may still be. After one attempt with an unknown outcome, the call can fail only with UNCERTAIN, whatever
 * later attempts are refused for.
 *
 * Invariant: a command keeps its sequence number through all attempts, and is the only command in its session until it
 * is answered or abandoned. If an abandoned command is still in transit, the next sequence number makes the cluster
 * ignore it.
 *
 * The commands of one client therefore run one at a time; `session-pool.ts` uses several sessions for concurrency.
 * Reads never queue.
 */
import { type ErrorCode, GraftError, reasonOf } from "../errors.ts";
import type { ClientRequest, ClientResponse, Consistency } from "../ports/client-listener.ts";
import type { Clock } from "../ports/clock.ts";
import { proposalOf } from "../wire/client-codec.ts";
import type { ClientProposal } from "../wire/proposal.ts";
import { checkedConsistency } from "./arguments.ts";
import type { ClientTransport, Reply, SessionCodec } from "./transport.ts";

export interface SessionClientDeps {
  readonly transport: ClientTransport;
  readonly codec: SessionCodec;
  readonly clock: Clock;
  /** Returns a number in [0, 1). It spreads the retries of many clients over time. */
  readonly random: () => number;
  /** The time limit of each call, measured from its start. The default is 5000. */
  readonly timeoutMs?: number;
}

export interface Outcome {
  readonly index: number;
  readonly result: Uint8Array;
}

/**
 * A client for any state machine, as returned by `connectClient`. A method copies its bytes, so the caller may change
 * them as soon as the call returns.
 * @example
 * const { index } = await client.execute(Buffer.from("increment"));
 * const { result } = await client.query(Buffer.from("count"), "linearizable");
 */
export interface CommandClient {
  /**
   * Executes a command exactly once, and resolves with its log index and the state machine's result.
   * @throws GraftError UNCERTAIN if the command may have been executed. Any other code means that it was not executed.
   */
  execute(command: Uint8Array): Promise<Outcome>;
  /**
   * Runs a read-only query on the state machine.
   * @throws GraftError NO_LEADER, OVERLOADED, TIMED_OUT, TOO_LARGE, INVALID_REQUEST, INVALID_OPTION, CLIENT_CLOSED
   */
  query(query: Uint8Array, consistency: Consistency): Promise<Outcome>;
}

/** For callers that must copy a command before the client is connected. */
export interface ProposalClient extends CommandClient {
  /** Works like `execute`, for a command that is already copied. */
  submit(proposal: ClientProposal): Promise<Outcome>;
}

const TIMEOUT_MS = 5_000;
/** The first attempt times out after this time. The timeout doubles with each attempt, up to `ATTEMPT_MS_MAX`. */
const ATTEMPT_MS_MIN = 1_000;
const ATTEMPT_MS_MAX = 4_000;
const BACKOFF_MS_MIN = 20;
const BACKOFF_MS_MAX = 500;

/** Describes an attempt that did not succeed. */
interface Failure {
  readonly code: ErrorCode;
  readonly reason: string;
  /** The command may have been executed. */
  readonly inDoubt: boolean;
  /** Another attempt cannot succeed. */
  readonly final: boolean;
}

interface Session {
  readonly clientId: number;
  lastSequence: number;
}

/** The retry state of one call. */
interface Attempts {
  readonly deadlineMs: number;
  count: number;
  inDoubt: boolean;
}

export class SessionClient implements ProposalClient {
  readonly #deps: SessionClientDeps;
  #session: Session | null = null;
  /** Settles when all earlier commands have been answered or abandoned. */
  #queueTail: Promise<unknown> = Promise.resolve();

  constructor(deps: SessionClientDeps) {
    this.#deps = deps;
  }

  async execute(command: Uint8Array): Promise<Outcome> {
    return this.submit(proposalOf(command));
  }

  submit(proposal: ClientProposal): Promise<Outcome> {
    const attempts = this.#attempts();
    const outcome = this.#queueTail.then(() => this.#inSession(proposal, attempts));
    this.#queueTail = outcome.catch(() => undefined);
    return outcome;
  }

  async query(query: Uint8Array, consistency: Consistency): Promise<Outcome> {
    const bytes = this.#deps.codec.encodeRequest({
      type: "read",
      consistency: checkedConsistency(consistency),
      query,
    });
    return this.#retry(this.#attempts(), "read", bytes);
  }

  #attempts(): Attempts {
    const { clock, timeoutMs = TIMEOUT_MS } = this.#deps;
    return { deadlineMs: clock.nowMs() + timeoutMs, count: 0, inDoubt: false };
  }

  async #inSession(proposal: ClientProposal, attempts: Attempts): Promise<Outcome> {
    for (;;) {
      const session = this.#session ?? (await this.#register(attempts.deadlineMs));
      const { clientId } = session;
      session.lastSequence += 1;
      try {
        return await this.#retry(attempts, "propose", proposal.inSession(clientId, session.lastSequence));
      } catch (error) {
        if (!isExpired(error)) throw error;
        this.#session = null;
        if (attempts.deadlineMs <= this.#deps.clock.nowMs()) throw error;
      }
    }
  }

  /** A registration with an unknown outcome is harmless. It is repeated, and the unused session expires. */
  async #register(deadlineMs: number): Promise<Session> {
    const attempts = { deadlineMs, count: 0, inDoubt: false };
    const { index } = await this.#retry(attempts, "register", this.#deps.codec.encodeRequest({ type: "register" }));
    this.#session = { clientId: index, lastSequence: 0 };
    return this.#session;
  }

  /** Sends a request until it succeeds, fails permanently, or runs out of time. */
  async #retry(attempts: Attempts, type: ClientRequest["type"], bytes: Uint8Array): Promise<Outcome> {
    const { clock, transport } = this.#deps;
    let failure: Failure = NOT_SENT;
    for (let leftMs = attempts.deadlineMs - clock.nowMs(); leftMs > 0; leftMs = attempts.deadlineMs - clock.nowMs()) {
      const timeoutMs = Math.min(leftMs, doubled(ATTEMPT_MS_MIN, attempts.count, ATTEMPT_MS_MAX));
      const { leaderAnnouncements } = transport;
      const answer = this.#classify(await this.#send(type, bytes, timeoutMs, attempts));
      if ("result" in answer) return answer;
      failure = answer;
      attempts.count += 1;
      attempts.inDoubt ||= failure.inDoubt && type === "propose";
      if (failure.final) break;
      // Skip the backoff if a leader has announced itself since the attempt began, even in the same turn as the
      // failure.
      if (transport.leaderAnnouncements === leaderAnnouncements) await this.#backOff(attempts);
    }
    throw errorOf(failure, attempts.inDoubt);
  }

  async #send(
    type: ClientRequest["type"],
    bytes: Uint8Array,
    timeoutMs: number,
    { inDoubt }: Attempts,
  ): Promise<Reply> {
    const { transport } = this.#deps;
    try {
      return await (type === "read" ? transport.read(bytes, timeoutMs) : transport.propose(bytes, timeoutMs));
    } catch (error) {
      if (!inDoubt) throw error;
      throw uncertain(reasonOf(error));
    }
  }

  #classify(reply: Reply): Outcome | Failure {
    if (reply.kind !== "reply") return unanswered(reply);
    const decoded = this.#deps.codec.decodeResponse(reply.bytes);
    if (!decoded.ok) return GARBLED;
    return decoded.response.type === "ok" ? decoded.response : refusal(decoded.response);
  }

  /** Waits for a random time between half and all of the backoff. The deadline or a new leader ends the wait early. */
  #backOff({ count, deadlineMs }: Attempts): Promise<void> {
    const { clock, random, transport } = this.#deps;
    const fullMs = doubled(BACKOFF_MS_MIN, count - 1, BACKOFF_MS_MAX);
    const untilMs = Math.min(deadlineMs, clock.nowMs() + fullMs * (0.5 + random() / 2));
    return new Promise((resolve) => {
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
}

const doubled = (first: number, times: number, max: number): number => Math.min(max, first * 2 ** Math.min(times, 20));

const failing = (code: ErrorCode, reason: string, inDoubt: boolean, final = false): Failure => ({
  code,
  reason,
  inDoubt,
  final,
});

const NOT_SENT = failing("TIMED_OUT", "the time was up before it could be sent", false);
const GARBLED = failing("TIMED_OUT", "the answer was not understood", true);

const NO_RESPONDERS = failing("NO_LEADER", "nobody leads the cluster", false);
const NO_ANSWER = failing("TIMED_OUT", "no answer in time", true);
/** The new leader already listens, so the retry does not wait. */
const LEADER_CHANGED = failing("TIMED_OUT", "the leader changed before it answered", true);

function unanswered(reply: Exclude<Reply, { kind: "reply" }>): Failure {
  switch (reply.kind) {
    case "noResponders":
      return NO_RESPONDERS;
    case "timedOut":
      return NO_ANSWER;
    case "leaderChanged":
      return LEADER_CHANGED;
    case "disconnected":
      return failing("TIMED_OUT", "the connection to NATS was lost", reply.wasSent);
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
    case "INVALID_REQUEST":
      return failing(code, message, mayHaveExecuted, true);
    case "OVERLOADED":
      return failing(code, message, mayHaveExecuted);
    case "UNCERTAIN":
      return failing("TIMED_OUT", message, true);
    case "NOT_LEADER":
    case "NODE_STOPPED":
      return failing("NO_LEADER", message, mayHaveExecuted);
  }
}

const errorOf = ({ code, reason }: Failure, inDoubt: boolean): GraftError =>
  inDoubt ? uncertain(reason) : new GraftError(code, reason, { reason });

const uncertain = (reason: string): GraftError =>
  new GraftError("UNCERTAIN", `the outcome is not known: ${reason}`, { reason });

const isExpired = (error: unknown): boolean => error instanceof GraftError && error.code === "SESSION_EXPIRED";
