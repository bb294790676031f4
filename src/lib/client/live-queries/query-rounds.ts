/**
 * Sends the queries of a client's live queries in rounds. A round has the queries that were waiting when it began, and
 * the next round begins when all of them have been answered.
 *
 * Invariant: a query is shared only until it is sent. A query in flight may have been answered from a state that is
 * older than the last result of a live query that joins later.
 */
import { type Clock, nextTurn } from "../../platform/clock.ts";
import { SharedRequest } from "./shared-request.ts";

/**
 * The most queries of a round that are in flight. The client's other reads share a queue with them, and would otherwise
 * wait for a whole round.
 */
export const QUERIES_IN_FLIGHT_MAX = 64;

export interface Question {
  readonly query: Uint8Array;
  /** The digest of the last result, if there was one. */
  readonly knownDigest: Uint8Array | undefined;
}

export interface QueryRoundsDeps<Answer> {
  readonly clock: Clock;
  readonly send: (question: Question, signal: AbortSignal) => Promise<Answer>;
  /** Decides when a round is sent. `sendRound` resolves to the number of queries that it has sent. */
  readonly pace: (sendRound: () => Promise<number>) => Promise<unknown>;
}

interface Unsent<Answer> {
  readonly question: Question;
  readonly request: SharedRequest<Answer>;
}

const textOf = (bytes: Uint8Array = new Uint8Array()): string => Buffer.from(bytes).toString("latin1");

export class QueryRounds<Answer> {
  readonly #deps: QueryRoundsDeps<Answer>;
  /** By the digest and the query. */
  readonly #unsent = new Map<string, Unsent<Answer>>();
  #isRunning = false;

  constructor(deps: QueryRoundsDeps<Answer>) {
    this.#deps = deps;
  }

  /** Resolves with the answer to a query that is sent after this call. Rejects with the reason of `signal`. */
  async ask(question: Question, signal: AbortSignal): Promise<Answer> {
    const key = textOf(question.knownDigest) + textOf(question.query);
    const equal = this.#unsent.get(key);
    const unsent =
      equal?.request.abandoned.aborted === false ? equal : { question, request: new SharedRequest<Answer>() };
    this.#unsent.set(key, unsent);
    if (!this.#isRunning) void this.#run();
    try {
      return await unsent.request.join(signal);
    } finally {
      if (this.#unsent.get(key)?.request.abandoned.aborted) this.#unsent.delete(key);
    }
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    while (this.#unsent.size > 0) {
      // The live queries that one notice has woken all ask in the same turn.
      await nextTurn(this.#deps.clock);
      await this.#deps.pace(() => this.#sendRound());
    }
    this.#isRunning = false;
  }

  async #sendRound(): Promise<number> {
    const keys = [...this.#unsent.keys()];
    const remaining = keys.values();
    let sent = 0;
    const sendInTurn = async (): Promise<void> => {
      for (const key of remaining) {
        const unsent = this.#unsent.get(key);
        if (unsent === undefined) continue;
        this.#unsent.delete(key);
        sent += 1;
        await unsent.request.settleWith(this.#deps.send(unsent.question, unsent.request.abandoned));
      }
    };
    await Promise.all(Array.from({ length: Math.min(keys.length, QUERIES_IN_FLIGHT_MAX) }, sendInTurn));
    return sent;
  }
}
