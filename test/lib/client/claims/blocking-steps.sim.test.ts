/**
 * How long each step may be if work blocks the event loop again and again, and yields with `setImmediate` in between.
 *
 * Work begins in a timer or on input, such as the grant of its lock. Node runs the `setImmediate` callbacks next, and
 * only then the timers. So no renewal is sent between the first two steps, and the last one may be a sixth of the TTL
 * old when they begin. The client relies on 90% of the TTL less 25 ms, which leaves each step 36.7% less 12.5 ms.
 */
import { expect, test } from "vitest";
import { RENEWALS_PER_TTL } from "../../../../src/lib/client/lease/lease.ts";
import { nextTurn } from "../../../../src/lib/platform/clock.ts";
import { type Simulation, simulated } from "../simulated.ts";

const STEPS = 8;
/** When the work begins, as parts of the time between two renewals. */
const BEGINNINGS = [0.01, 0.25, 0.5, 0.75, 0.99];

/** Returns "kept", or the code of the error with which the request for the lock fails. */
async function workInSteps(sim: Simulation, ttlMs: number, stepMs: number, afterMs: number): Promise<string> {
  const { locks, host, name } = sim.client({ ttlMs });
  // The renewals count from the request for the lock, which also requests the lease.
  const due = sim.sleep(ttlMs + afterMs);
  const work = async (): Promise<string> => {
    await due;
    for (let step = 1; step <= STEPS; step += 1) {
      host.pause();
      await sim.sleep(stepMs);
      // A simulated host runs its timers whenever it resumes, so it stays paused between the first two steps.
      if (step === 1) continue;
      host.resume();
      await nextTurn(host.clock);
    }
    return "kept";
  };
  return locks.request(name, work).catch((error) => error.code);
}

async function outcomesOf(sim: Simulation, ttlMs: number, percent: number): Promise<Set<string>> {
  const stepMs = (ttlMs * percent) / 100;
  const runs = BEGINNINGS.map((part) => workInSteps(sim, ttlMs, stepMs, (part * ttlMs) / RENEWALS_PER_TTL));
  return new Set(await Promise.all(runs));
}

test.each([
  [30, 200],
  [35, 1000],
  [36, 5000],
])("blocking steps of %d percent of a TTL of %d ms keep a lock, whenever they begin", (percent, ttlMs) =>
  simulated(async (sim) => {
    expect(await outcomesOf(sim, ttlMs, percent)).toEqual(new Set(["kept"]));
  }, "cluster of 1")(),
);

test.each([
  [31, 200],
  [36, 1000],
  [37, 5000],
])("blocking steps of %d percent of a TTL of %d ms lose a lock if they begin just before a renewal", (percent, ttlMs) =>
  simulated(async (sim) => {
    expect(await outcomesOf(sim, ttlMs, percent)).toEqual(new Set(["kept", "LOCK_LOST"]));
  }, "cluster of 1")(),
);
