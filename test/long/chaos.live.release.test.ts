/**
 * Runs the chaos command on five nodes, as a user would: at the level "rough" and then at "brutal", each for half of
 * GRAFT_CHAOS_SECONDS (default 20). The same TEST_SEED gives the same plan of faults.
 */
import { expect, test } from "vitest";
import { Running } from "../e2e/run-cluster.ts";
import { repeats } from "../support/repeats.ts";
import { SEED } from "../support/seed.ts";

const SECONDS = Number(process.env.GRAFT_CHAOS_SECONDS ?? repeats(20, 120)) / 2;

test.each(["rough", "brutal"])(
  `random faults at the chaos level %s, with seed ${SEED}, cause no safety violation in a cluster of five nodes`,
  {
    timeout: (SECONDS + 240) * 1000,
  },
  async (level) => {
    const size = ["--size", "5", "--json", "--log-level", "silent"];
    const chaos = new Running([...size, "--chaos", level, "--seed", String(SEED), "--duration", `${SECONDS}s`]);
    const { code, lines } = await chaos.finished();
    const summary = lines.at(-1);
    expect({ code, violations: summary?.violations }, `seed ${SEED}`).toEqual({ code: 0, violations: [] });
    expect(summary).toMatchObject({ type: "chaosEnded", verdict: "ok", seed: SEED });
    expect(Number(summary?.operations)).toBeGreaterThan(SECONDS * 5);
  },
);
