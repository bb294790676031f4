/**
 * Elections among clients. An election is a lock that its candidates request again and again, and
 * that others can observe.
 */

import { abortablePause, linkSignals, untilAborted } from "../../platform/signals.ts";
import { CLAIM_VALUE_BYTES_MAX } from "../../store/limits.ts";
import { LockKind } from "../../wire/store-messages.ts";
import { bindMethods } from "../calls/bind-methods.ts";
import { isTemporary } from "../calls/store-access.ts";
import type { ClientContext } from "../context.ts";
import type { CallOptions } from "../session/arguments.ts";
import { checkedClaimName, checkedOptions, checkedSignal, checkFunction } from "../values/arguments.ts";
import { checkedValue } from "../values/kv-arguments.ts";
import { leadersOf } from "../watch/leaders.ts";
import { acquire, type ClientClaim } from "./claim.ts";
import { checkedDrainMs, type GrantedWork, type WorkOptions, type WorkRunner } from "./work.ts";

/** The options of `Election.run`. */
export interface ElectionOptions {
  /** Ends the campaign. The work is aborted, and keeps its claim until it returns or `drainMs` is over. */
  readonly signal?: AbortSignal | undefined;
  /** What observers see while this client leads, such as its address. At most 1024 bytes. */
  readonly value?: string;
  /** How long a shutdown waits for the work to return, in ms from 0 to 3,600,000. The default is 10,000. */
  readonly drainMs?: number;
}

/** The client that leads an election. */
export interface ElectionLeader {
  /** The option `value` of the leader's `run`. */
  readonly value: string;
  /** The option `name` of the leader's client. */
  readonly client: string;
  readonly fencingToken: number;
}

/** A client is elected at most this often, so that work which returns at once does not flood the log. */
const TERM_MS_MIN = 100;

/**
 * After this many terms in a row whose work has returned at once, `run` warns. Such work has probably left a
 * timer or a server running.
 */
const SHORT_TERMS_MAX = 10;

/**
 * An election with a name. `graft.election(name)` returns it.
 * @example
 * await graft.election("mailer").run(async ({ signal }) => {
 *   while (!signal.aborted) await sendNextMail();
 * });
 */
export class Election {
  readonly name: string;
  readonly #context: ClientContext;
  readonly #runner: WorkRunner;

  /** Use `graft.election`. @internal */
  constructor(name: string, context: ClientContext, runner: WorkRunner) {
    this.name = checkedClaimName(name);
    this.#context = context;
    this.#runner = runner;
    bindMethods<Election>(this, ["run", "observe"]);
  }

  /**
   * Campaigns, and calls `work` each time this client is elected. When the work returns or the claim is lost, the
   * client goes to the end of the queue. It keeps campaigning while NATS or the cluster is down, and resolves when
   * `options.signal` has aborted or the client is closed.
   * @throws what `work` throws while its signal is not aborted; GraftError INVALID_OPTION, LIMIT_EXCEEDED;
   * NATS_REFUSED if NATS refuses a permission, even briefly
   * @example
   * await graft.election("mailer").run(({ signal }) => serve(signal), { signal: shutdown, value: "10.0.0.7:8080" });
   */
  run(work: GrantedWork<unknown>, options?: ElectionOptions): Promise<void> {
    return this.#context.tracer.call("election.run", this.name, async () => {
      checkFunction("work", work);
      const given = checkedOptions("options", options, ["signal", "value", "drainMs"]);
      const described = { what: "electionValue", name: this.name } as const;
      const value = new Uint8Array(checkedValue(given.value ?? "", described, CLAIM_VALUE_BYTES_MAX));
      const drainMs = checkedDrainMs(given.drainMs);
      const request = { kind: LockKind.ELECTION, name: this.name, value };
      const { store, clock, closing, finishing } = this.#context;
      closing.throwIfAborted();
      this.#context.monitor.hasEndlessCall = true;
      const { signal: stop, unlink } = linkSignals(checkedSignal(given.signal), closing);
      // While ticks finish at a close, a leader goes on, but no new term begins.
      const { signal: withdrawn, unlink: unlinkWithdrawn } = linkSignals(stop, finishing);
      let shortTerms = 0;
      let hasWarned = false;
      try {
        while (!withdrawn.aborted) {
          const claim = await acquire(this.#context, request, withdrawn).catch(async (error: unknown) => {
            if (!withdrawn.aborted && !isTemporary(error)) throw error;
            await store.pauseBeforeRetry(withdrawn);
            return null;
          });
          if (claim === null) continue;
          const nextMs = clock.nowMs() + TERM_MS_MIN;
          const hasReturnedAtOnce = await this.#lead(claim, work, { stop, drainMs });
          shortTerms = hasReturnedAtOnce ? shortTerms + 1 : 0;
          if (shortTerms === SHORT_TERMS_MAX && !hasWarned) {
            hasWarned = true;
            this.#context.monitor.electionWorkReturnsAtOnce(this.name);
          }
          if (clock.nowMs() < nextMs) await abortablePause(clock, nextMs - clock.nowMs(), withdrawn);
        }
        await untilAborted(stop);
      } finally {
        unlinkWithdrawn();
        unlink();
      }
    });
  }

  /**
   * Yields the current leader, or null if there is none, and then each new one. A leader that came and went while
   * the consumer was busy or between two answers of the cluster is left out. The iteration ends when `signal` aborts
   * or the client is closed.
   * @example
   * for await (const leader of graft.election("mailer").observe({ signal })) route(leader?.value);
   */
  observe(options?: { readonly signal?: AbortSignal | undefined }): AsyncGenerator<ElectionLeader | null, void> {
    return this.#context.tracer.iterate("election.observe", this.name, (left) => this.#observe(left, options));
  }

  async *#observe(left: AbortSignal, options?: CallOptions): AsyncGenerator<ElectionLeader | null, void> {
    const given = checkedOptions("options", options, ["signal"]);
    const { closing } = this.#context;
    const { signal, unlink } = linkSignals(checkedSignal(given.signal), closing, left);
    this.#context.monitor.hasEndlessCall = true;
    try {
      for await (const leader of leadersOf(this.name, this.#context.store, signal))
        yield leader && {
          value: Buffer.from(leader.value).toString(),
          client: leader.client,
          fencingToken: leader.token,
        };
    } catch (error) {
      if (!signal.aborted) throw error;
    } finally {
      unlink();
    }
  }

  /**
   * Runs one term, and returns whether its work has returned within `TERM_MS_MIN` without an abort. After a loss the
   * client does not campaign before the work has returned, so it never runs the work twice at once.
   */
  async #lead(claim: ClientClaim, work: GrantedWork<unknown>, options: WorkOptions): Promise<boolean> {
    const { clock } = this.#context;
    const startMs = clock.nowMs();
    const running = this.#runner.start(claim, work, options);
    const drop = (error: unknown): void =>
      this.#context.monitor.simulator.onDroppedError?.(error, running.signal.signal);
    // Work that passes its signal on ends with an error when that aborts, which is no failure.
    running.result.catch((error: unknown) => running.hasFailed || drop(error));
    try {
      await running.drained;
      if (running.hasFailed) await running.result;
      return !running.signal.aborted && clock.nowMs() - startMs < TERM_MS_MIN;
    } catch (error) {
      // The work may have run into the loss of its claim before the client has noticed it.
      await claim.release();
      if (claim.loss === null) throw error;
      drop(error);
      return false;
    } finally {
      await claim.release();
    }
  }
}
