/**
 * The activity that calls `once`. It also checks two promises for which the events of clients are not enough:
 * a waiter that keeps its lease does not repeat the work that it waited for, and `close` does not cut the
 * work off before its `drainMs` to finish and its `drainMs` to stop.
 */
import type { Grant } from "../../../../lib/client/claims/work.ts";
import { type CreateActivity, GIVEN_UP } from "../../../workload/activity.ts";
import { patience, requested, work } from "../../../workload/claim-activities.ts";
import type { SimulatedActivityDeps } from "./process.ts";

/** Some work takes this long to finish once its client is closing. That is more than the default of `drainMs`. */
const LAST_STEP_MS = 11_000;

export const runOnce: CreateActivity<SimulatedActivityDeps> = (deps) => {
  const { process, store, ttlMs, calm, nowMs, record, report } = deps;
  const { graft, rng } = process;
  /**
   * After a call that failed before its work began, its claim may still join the queue, and could be taken
   * for one of the next call.
   */
  let mayHaveStrayClaim = false;
  return {
    async step() {
      const name = rng.chance(0.8) ? "once0" : "once1";
      const claim = requested(deps, name);
      const keepMs = Math.ceil(ttlMs * rng.scaled(0.01, 3));
      const drainMs = rng.chance(0.7) ? 2 * LAST_STEP_MS : rng.pick([0, ttlMs]);
      const earlierClaims = mayHaveStrayClaim ? null : store.claims.length;
      const run = async (grant: Grant): Promise<void> => {
        if (earlierClaims !== null) checkWaiter(deps, grant, earlierClaims);
        mayHaveStrayClaim = false;
        // Work that begins late in a close is sure only of its time to stop.
        const promisedMs = process.isClosing ? drainMs : 2 * drainMs;
        process.onClosed = (tookMs) => {
          if (tookMs < promisedMs - 1)
            report("once", `close cut ${claim} off after ${Math.round(tookMs)} ms, within its ${promisedMs} ms`);
        };
        await work(deps, claim, grant, { longChance: 0.4, lastStepMs: () => (process.isClosing ? LAST_STEP_MS : 0) });
        process.onClosed = () => undefined;
        if (!calm.aborted && rng.chance(0.3)) throw GIVEN_UP;
        record({ type: "finished", atMs: nowMs(), claim });
      };
      mayHaveStrayClaim = true;
      const { ran } = await graft.once(name, run, { keepMs, drainMs, signal: patience(deps, 0.2) });
      mayHaveStrayClaim = false;
      record({ type: "once", atMs: nowMs(), claim, ran, keepMs });
      return true;
    },
  };
};

/** `earlierClaims` is the number of claims that the store had seen before the call that now runs its work. */
function checkWaiter(
  { process, store, report }: SimulatedActivityDeps,
  { name, fencingToken }: Grant,
  earlierClaims: number,
): void {
  const first = store.claims.slice(earlierClaims).find(({ client, lock }) => client === process.name && lock === name);
  if (first?.sawCompletion && first.leaseId === store.granted(process.name, name, fencingToken)?.leaseId)
    report("once", `${process.name} runs ${name} again, which was completed while it waited with the same lease`);
}
