/**
 * The live queries of one client. They share one held read (`ObserveMachine` in proto/store.proto), whose answer, the
 * *notice*, says only that the state machine has a new version. Each live query then asks its ordinary query again, but
 * only when its consumer waits for the next result.
 *
 * Invariants:
 * - A result counts for the version that had arrived when its query was sent. So no change is missed.
 * - A query is linearizable, and is sent after the previous result has arrived. So results never go back in time.
 */
import { DEFAULT_NAMESPACE } from "../../service/ports/store.ts";
import { resultDigest } from "../../wire/client-codec.ts";
import { HOLD_MS, hasCode, isTemporary } from "../calls/store-access.ts";
import type { ClientContext } from "../context.ts";
import type { SessionActivity } from "../session/activity.ts";
import { machineUnavailable } from "../session/namespace.ts";
import type { ProposalClient } from "../session/session-client.ts";
import { QueryRounds, type Question } from "./query-rounds.ts";
import { RoundPace } from "./round-pace.ts";
import { SharedRequest } from "./shared-request.ts";

/** The leader answers a client that knows no version at once, and takes no slot under the limit `watchers` for it. */
const NO_VERSION = "";

/** A live query throws when its query has failed this often in a row, although the cluster has answered in between. */
const FAILURES_MAX = 3;

const isOverloaded = (error: unknown): boolean => hasCode(error, "OVERLOADED");

interface Answer {
  readonly version: string;
  readonly digest: Uint8Array;
  /** Null if the result is the one that the question knew. */
  readonly result: Uint8Array | null;
}

export class LiveQueries {
  readonly #client: ProposalClient;
  readonly #context: ClientContext;
  readonly #pace: RoundPace;
  /** A first result waits for no pause, so it has rounds of its own. */
  readonly #firstRounds: QueryRounds<Answer>;
  readonly #laterRounds: QueryRounds<Answer>;
  #notice = { version: NO_VERSION, index: 0 };
  /** The held read. The leader keeps it even if it is abandoned, so a new live query joins it in any case. */
  #observation: SharedRequest<void> | null = null;
  /** The read by which the live queries whose queries have failed learn that the cluster answers. */
  #probe: SharedRequest<void> | null = null;
  /** The number of held reads that have had a slot under the limit `watchers`, and were answered. */
  #slotsHad = 0;
  #wasRefused = false;

  constructor(client: ProposalClient, context: ClientContext, activity: SessionActivity) {
    const { clock, closing } = context;
    this.#client = client;
    this.#context = context;
    this.#pace = new RoundPace(clock, activity, closing);
    const send = (question: Question, signal: AbortSignal): Promise<Answer> => this.#send(question, signal);
    this.#firstRounds = new QueryRounds({ clock, send, pace: (sendRound) => sendRound() });
    this.#laterRounds = new QueryRounds({ clock, send, pace: (sendRound) => this.#pace.run(sendRound) });
  }

  /** Yields the encoded result of `query`, and then each different one. It ends with `signals` or the client. */
  async *follow(query: Uint8Array, signals: readonly (AbortSignal | undefined)[]): AsyncGenerator<Uint8Array, void> {
    const { store, monitor, closing } = this.#context;
    if (this.#client.namespace !== DEFAULT_NAMESPACE) throw machineUnavailable(this.#client.namespace);
    const { signal, close } = monitor.openWatch(...signals, closing);
    const slotsBefore = this.#slotsHad;
    // The client gives up its slot with each notice. So a live query that has had one waits for a free slot.
    const mayPass = (error: unknown): boolean =>
      isTemporary(error) || (hasCode(error, "LIMIT_EXCEEDED") && this.#slotsHad > slotsBefore);
    let version = NO_VERSION;
    let knownDigest: Uint8Array | undefined;
    try {
      for (;;) {
        while (version === this.#notice.version)
          await store.persist(() => this.#noticeAfter(version, signal), signal, mayPass);
        const answer: Answer = await this.#answerTo({ query, knownDigest }, signal);
        signal.throwIfAborted();
        version = answer.version;
        knownDigest = answer.digest;
        if (answer.result !== null) yield answer.result;
      }
    } catch (error) {
      if (!signal.aborted) throw error;
    } finally {
      close();
    }
  }

  /**
   * Asks a query, and waits through an outage. The query itself may be the cause of the outage, because one that
   * outlasts the election timeout deposes each leader that runs it. So after a failure it is sent again only when the
   * cluster has answered another read, and only a few times. A query that is refused as OVERLOADED has not run.
   */
  async #answerTo(question: Question, signal: AbortSignal): Promise<Answer> {
    const { store } = this.#context;
    const rounds = question.knownDigest === undefined ? this.#firstRounds : this.#laterRounds;
    for (let attempt = 1; ; attempt += 1) {
      try {
        return await store.persist(() => rounds.ask(question, signal), signal, isOverloaded);
      } catch (error) {
        if (!isTemporary(error) || attempt === FAILURES_MAX) throw error;
      }
      await store.persist(() => this.#reachCluster(signal), signal);
    }
  }

  /** Resolves when the cluster has answered a read that runs no handler. */
  #reachCluster(signal: AbortSignal): Promise<void> {
    if (this.#probe?.abandoned.aborted === false) return this.#probe.join(signal);
    const probe = new SharedRequest<void>();
    this.#probe = probe;
    const reaching = this.#context.store.reachMajority({ signal: probe.abandoned }).finally(() => {
      if (this.#probe === probe) this.#probe = null;
    });
    void probe.settleWith(reaching);
    return probe.join(signal);
  }

  /** Resolves when the held read has ended, or at once if `version` is outdated. The version may still be the same. */
  #noticeAfter(version: string, signal: AbortSignal): Promise<void> {
    // During the pause before a retry, another live query may have got the notice.
    if (version !== this.#notice.version) return Promise.resolve();
    if (this.#observation !== null) return this.#observation.join(signal);
    const observation = new SharedRequest<void>();
    this.#observation = observation;
    const observing = this.#observe(observation.abandoned).finally(() => {
      this.#observation = null;
    });
    void observation.settleWith(observing);
    return observation.join(signal);
  }

  async #observe(abandoned: AbortSignal): Promise<void> {
    const { store, clock } = this.#context;
    // While the client waits for a slot, every other request asks for the version alone, so that changes still arrive.
    const knownVersion = this.#wasRefused ? NO_VERSION : this.#notice.version;
    this.#wasRefused = false;
    try {
      const notice = await store.query({ observeMachine: { knownVersion } }, { waitMs: HOLD_MS, signal: abandoned });
      this.#notice = { version: notice.machineVersion, index: notice.revision };
      if (knownVersion !== NO_VERSION) this.#slotsHad += 1;
      this.#pace.noteRead(clock.nowMs() - notice.sentAtMs);
    } catch (error) {
      if (abandoned.aborted) return;
      this.#wasRefused = hasCode(error, "LIMIT_EXCEEDED");
      throw error;
    }
  }

  async #send({ query, knownDigest }: Question, signal: AbortSignal): Promise<Answer> {
    const { clock } = this.#context;
    const notice = this.#notice;
    const sentAtMs = clock.nowMs();
    const { result, index } = await this.#client.query(query, "linearizable", { signal }, knownDigest);
    this.#pace.noteRead(clock.nowMs() - sentAtMs);
    if (index > notice.index) this.#pace.noteLogAhead();
    const { version } = notice;
    if (knownDigest !== undefined && result.length === 0) return { version, digest: knownDigest, result: null };
    return { version, digest: resultDigest(result), result };
  }
}
