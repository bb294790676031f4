/** Runs seeds on the compiled simulator in dist, which is much faster than running the sources under Vitest. */
import { availableParallelism } from "node:os";
import { afterAll, expect } from "vitest";
import { seedFailureText } from "../../../../src/cli/commands/simulate/command.ts";
import { SIMULATE_PROGRAM } from "../../../../src/cli/commands/simulate/program.ts";
import { translatorFor } from "../../../../src/i18n/messages.ts";
import type { SeedsTask } from "../../../../src/lab/simulator/search/campaign.ts";
import { simulationPool } from "../../../../src/lab/simulator/search/pool.ts";
import type { Verdict } from "../../../../src/lab/simulator/search/run.ts";
import { SEED } from "../../../support/seed.ts";

/**
 * Returns a function that simulates `count` seeds. A violation fails the test, and the message has the command that
 * replays it. If no fault profile is given, each seed picks one at random.
 *
 * Call this once in a file, because each new thread spends about 10 s on compiling the simulator.
 */
export function seedPlayer(): (profile: string | null, count: number, from?: number) => Promise<Verdict[]> {
  const pool = simulationPool<SeedsTask, Verdict[]>(availableParallelism());
  afterAll(() => pool.destroy());
  return async (profile, count, from = SEED) => {
    const tasks = Array.from({ length: count }, (_, at) => ({ from: from + at, count: 1, nodes: null, profile }));
    const verdicts = (await Promise.all(tasks.map((task) => pool.run(task)))).flat();
    const failed = verdicts.find(({ violations }) => violations.length > 0);
    if (failed !== undefined)
      expect.fail(seedFailureText(failed, { nodes: null, profile }, translatorFor("en"), SIMULATE_PROGRAM));
    expect(verdicts).toHaveLength(count);
    return verdicts;
  };
}
