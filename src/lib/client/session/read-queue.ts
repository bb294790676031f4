/**
 * Limits a client's reads in flight, so that their results fit the connection's bandwidth. The other reads wait here,
 * in the order of the calls, so that results never pile up in front of the answer to a renewal.
 *
 * The size of a result is not known in advance. Each read reserves the size of recent results in the window, and states
 * the largest result that it accepts. If the result is larger, the leader sends only its size, and the read is sent
 * again when the window has room.
 *
 * A read's time limit counts from its call, or from the last answer that arrived while it waited here.
 */
import { Fifo } from "../../platform/fifo.ts";
import { onAbort } from "../../platform/signals.ts";
import type { ClientRequest } from "../../service/ports/client-listener.ts";
import { type AttemptDeps, abortError, errorOf, type Failure, NOT_SENT, type Outcome, repeat } from "./attempts.ts";
import { ClientWindow } from "./client-window.ts";
import { nextExpectedBytes, QueueBudget, REQUEST_OVERHEAD_BYTES } from "./send-limits.ts";

/** The most reads in flight. This is half of the waiting reads that a leader allows one client. */
const READS_IN_FLIGHT_MAX = 1024;

/** Every read accepts a result up to this size, because a refusal would save few bytes. */
const ACCEPTED_BYTES_MIN = 512;

export type ReadRequest = Extract<ClientRequest, { type: "read" }>;

interface Read {
  readonly request: ReadRequest;
  readonly calledAtMs: number;
  readonly timeoutMs: number;
  readonly signal: AbortSignal | undefined;
  readonly stopListening: (() => void) | undefined;
  readonly resolve: (outcome: Outcome) => void;
  readonly reject: (error: unknown) => void;
  /** The size of the result, once the leader has reported it. */
  resultBytes: number | null;
}

export class ReadQueue {
  readonly #deps: AttemptDeps;
  readonly #window: ClientWindow;
  readonly #budget: QueueBudget;
  readonly #unsent = new Fifo<Read>();
  /**
   * The reads that must be sent again because their results were too large. They are older than `#unsent`, so they go
   * first.
   */
  readonly #deferred = new Fifo<Read>();
  #inFlight = 0;
  #expectedBytes = 0;
  #answeredAtMs = Number.NEGATIVE_INFINITY;
  /**
   * Why the last read failed, unless one has been answered since. Reads that time out in the queue report this failure
   * too.
   */
  #failure: Failure = NOT_SENT;

  constructor(deps: AttemptDeps) {
    this.#deps = deps;
    this.#window = new ClientWindow(deps);
    this.#budget = new QueueBudget(deps.activity);
  }

  /**
   * Queues a read. The bytes of its query must not change afterwards. If `signal` aborts, the read rejects at once, and
   * is dropped unsent when it reaches the front of the queue.
   */
  read(request: ReadRequest, timeoutMs: number, signal?: AbortSignal): Promise<Outcome> {
    return new Promise((resolve, reject) => {
      if (signal?.aborted) return reject(signal.reason);
      const refusal = this.#budget.take(request.query.length);
      if (refusal !== null) return reject(refusal);
      const calledAtMs = this.#deps.clock.nowMs();
      const stopListening =
        signal && onAbort(signal, () => reject(abortError(this.#deps, signal, this.#failure, false)));
      this.#unsent.push({ request, calledAtMs, timeoutMs, signal, stopListening, resolve, reject, resultBytes: null });
      this.#sendMore();
    });
  }

  #sendMore(): void {
    while (this.#inFlight < READS_IN_FLIGHT_MAX) {
      const queue = this.#deferred.size > 0 ? this.#deferred : this.#unsent;
      const read = queue.first;
      if (read === undefined || !this.#window.admits()) return;
      queue.shift();
      void this.#send(read);
    }
  }

  async #send(read: Read): Promise<void> {
    const { clock } = this.#deps;
    const requestBytes = read.request.query.length + REQUEST_OVERHEAD_BYTES;
    const flight = this.#window.send(requestBytes + (read.resultBytes ?? this.#expectedBytes), clock.nowMs());
    const attempts = { deadlineMs: Math.max(read.calledAtMs, this.#answeredAtMs) + read.timeoutMs, count: 0 };
    this.#inFlight += 1;
    let answer: Outcome | Failure | { readonly error: unknown };
    try {
      const options = { subject: "read", signal: read.signal, delayMs: this.#window.delayMs } as const;
      answer = await repeat(this.#deps, this.#encoded(read), attempts, options);
    } catch (error) {
      answer = await { error }; // The await lets `#sendMore` return first, as it does for any answer.
    }
    this.#inFlight -= 1;
    if ("result" in answer && attempts.count === 0)
      this.#window.acknowledge(flight, clock.nowMs(), requestBytes + answer.result.length);
    else this.#window.abandon(flight);
    this.#handle(read, answer);
    this.#sendMore();
  }

  /**
   * Encodes a read with the largest result that it accepts: twice its reservation, or its share of the window if that
   * is more. There is no limit if it is the only read in flight, or has reserved the size that the leader reported.
   */
  #encoded({ request, resultBytes }: Read): Uint8Array {
    const { codec } = this.#deps;
    if (this.#inFlight === 1 || resultBytes !== null) return codec.encodeRequest(request);
    const shareBytes = Math.floor(this.#window.limitBytes / this.#inFlight);
    return codec.encodeRequest(request, Math.max(ACCEPTED_BYTES_MIN, 2 * this.#expectedBytes, shareBytes));
  }

  #handle(read: Read, answer: Outcome | Failure | { readonly error: unknown }): void {
    if ("code" in answer && answer.resultBytes !== undefined && read.resultBytes === null) {
      read.resultBytes = answer.resultBytes;
      this.#answered(answer.resultBytes);
      return this.#deferred.push(read);
    }
    read.stopListening?.();
    this.#budget.release(read.request.query.length);
    if ("error" in answer) return read.reject(answer.error);
    if ("result" in answer) {
      this.#answered(answer.result.length);
      return read.resolve(answer);
    }
    if (answer !== NOT_SENT && !answer.final) this.#failure = answer;
    read.reject(errorOf(this.#deps, answer === NOT_SENT ? this.#failure : answer, false));
  }

  #answered(resultBytes: number): void {
    this.#expectedBytes = nextExpectedBytes(this.#expectedBytes, resultBytes);
    this.#answeredAtMs = this.#deps.clock.nowMs();
    this.#failure = NOT_SENT;
  }
}
