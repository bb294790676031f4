/**
 * Serves one shard on one replica. While the shard is assigned, the worker takes its claim, and takes it again after a
 * loss. Under the claim it calls the work repeatedly, and reports the work's failures.
 */

import { LazyAbort } from "../../../platform/lazy-abort.ts";
import { workFailure } from "../../../platform/running-jobs.ts";
import { abortablePause, linkSignals, onAbort, sharedController } from "../../../platform/signals.ts";
import { asWorkSignal, workEnded } from "../../../platform/work-signals.ts";
import type { ClientClaim } from "../../claims/claim.ts";
import { type Grant, withSignal } from "../../claims/work.ts";
import { errorText } from "../../monitor/log-text.ts";
import { FAILURES_MAX, HEALTHY_MS, type JobRun, pauseMsAfter } from "../job.ts";
import type { ShardPlan } from "./plan.ts";
import { groupPrefixOf } from "./state.ts";

/** What the work of a shard receives. Its `signal` also aborts when the shard is to move to another replica. */
export interface ShardGrant<Shard = string> extends Grant {
  /** One of the names, or a number from 0 if the shards were given as a count. */
  readonly shard: Shard;
}

interface Group<Shard> {
  readonly name: string;
  readonly job: JobRun<ShardGrant<Shard>>;
  readonly plan: ShardPlan<Shard>;
}

/** Work that has run for this long is no longer shown as failing. */
const RECOVERED_MS = 10_000;

export class ShardWorker<Shard> {
  ended = Promise.resolve();
  readonly #group: Group<Shard>;
  readonly #shard: Shard;
  /** Aborts when the plan takes the shard away from this replica. It is null while the shard is not assigned. */
  #moved: AbortController | null = null;
  #showsFailure = false;

  constructor(group: Group<Shard>, shard: Shard) {
    this.#group = group;
    this.#shard = shard;
  }

  assign(isAssigned: boolean): void {
    if (isAssigned === (this.#moved !== null)) return;
    this.#moved?.abort();
    const moved = isAssigned ? new AbortController() : null;
    this.#moved = moved;
    // Wait for the previous ownership to end first, because a shard may be assigned again while its work still drains.
    if (moved !== null) this.ended = this.ended.then(() => this.#own(moved.signal)).catch(this.#group.job.fail);
  }

  async #own(moved: AbortSignal): Promise<void> {
    const { job, name } = this.#group;
    const { signal: stop, unlink } = linkSignals(job.stop, moved);
    while (!stop.aborted) {
      const claim = await job.acquire(groupPrefixOf(name) + this.#shard, stop);
      if (claim !== null) await this.#serveIfAdmitted(claim, stop, moved).finally(() => claim.release());
    }
    unlink();
  }

  /** The mirror may be outdated, so a count is checked again under the claim. */
  async #serveIfAdmitted(claim: ClientClaim, stop: AbortSignal, moved: AbortSignal): Promise<void> {
    const { job, plan } = this.#group;
    if (plan.gate === null) return await this.#serve(claim, moved);
    const { signal, unlink } = linkSignals(stop, claim.lost.signal);
    const isAdmitted = await plan.gate.admits(signal).finally(unlink);
    // The lease may have lapsed during the read.
    if (isAdmitted && !signal.aborted && claim.remainingMs > 0) return await this.#serve(claim, moved);
    await claim.release();
    await job.deps.context.store.pauseBeforeRetry(stop);
  }

  async #serve(claim: ClientClaim, moved: AbortSignal): Promise<void> {
    const { job, name, plan } = this.#group;
    const { signal: over, unlink } = linkSignals(job.draining, moved, claim.lost.signal);
    const shard = this.#shard;
    const startedMs = job.deps.context.clock.nowMs();
    let hasReturned = false;
    const work = async (grant: Grant): Promise<void> => {
      await this.#repeat(Object.assign(grant, { name, shard }), over);
      hasReturned = true;
    };
    await job.deps.runner.start(claim, work, { stop: over, drainMs: job.drainMs }).drained;
    unlink();
    this.#clearFailure();
    if (job.warnIfBlocked(claim, startedMs, { shard })) plan.offer.noteBlock();
    if (hasReturned) return;
    job.gaveUpWork({ shard });
    if (claim.lost.aborted) plan.passOn(shard);
  }

  /**
   * Calls the work again and again until `over` aborts. A call that throws has its signal aborted, and the next call
   * gets a new one. A call that returns keeps its signal, because tasks that it has started may still use it.
   */
  async #repeat(ofClaim: ShardGrant<Shard>, over: AbortSignal): Promise<void> {
    const { deps, work } = this.#group.job;
    const { clock } = deps.context;
    let calls = sharedController();
    onAbort(ofClaim.signal, (reason) => calls.abort(reason));
    for (let failures = 0; !over.aborted; ) {
      const ended = new LazyAbort();
      const unlinkLost = onAbort(ofClaim.lost, (reason) => ended.abort(() => reason));
      const lost = asWorkSignal(ofClaim.lost, ended);
      const grant = Object.assign(withSignal(ofClaim, asWorkSignal(calls.signal, ended)), { lost });
      const startedMs = clock.nowMs();
      const recovery = failures === 0 ? null : clock.at(startedMs + RECOVERED_MS, () => this.#clearFailure());
      try {
        await work(grant);
        failures = 0;
        this.#clearFailure();
      } catch (error) {
        failures = clock.nowMs() - startedMs < HEALTHY_MS ? failures + 1 : 1;
        // An error after `over` has aborted is not a failure: work that passes its signal to other calls ends that way.
        if (!over.aborted) this.#fail(error, ofClaim, failures);
        else this.#group.job.workDropped(error, grant);
        calls.abort(workFailure(`the shard "${ofClaim.shard}" of "${ofClaim.name}"`, error));
        calls = sharedController();
      }
      unlinkLost();
      ended.abort(workEnded);
      recovery?.cancel();
      await abortablePause(clock, pauseMsAfter(failures), over);
    }
  }

  #fail(error: unknown, grant: ShardGrant<Shard>, failures: number): void {
    const { job, plan } = this.#group;
    const shard = this.#shard;
    job.workFailed(error, grant, { shard });
    const failure = { client: job.deps.clientName, failures, error: errorText(error), atMs: job.deps.wallMs() };
    this.#showsFailure = true;
    // If this write fails, it is not repeated. The work's next failure writes the key again.
    grant.kv.put(plan.failureKeyOf(shard), JSON.stringify(failure), { ephemeral: true }).catch(() => undefined);
    if (failures >= FAILURES_MAX && !job.stop.aborted && plan.passOn(shard))
      job.log("warn", { shard, failures }, "a shard that keeps failing is left to another replica");
  }

  #clearFailure(): void {
    if (!this.#showsFailure) return;
    this.#showsFailure = false;
    void this.#group.job.cleanUp(this.#group.plan.failureKeyOf(this.#shard));
  }
}
