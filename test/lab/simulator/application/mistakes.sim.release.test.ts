import { describe, expect, test } from "vitest";
import { connect, defineMachine, simulate } from "../../../../src/index.ts";
import { repeats } from "../../../support/repeats.ts";
import { applications } from "./applications.mjs";

const wrong = applications(false, { connect, defineMachine });
const corrected = applications(true, { connect, defineMachine });

describe.each(Object.keys(wrong))('the sample application "%s"', (name) => {
  test("fails in the simulator with the default options because of its deliberate bug, and the report has at most 25 lines", async () => {
    const [create, options, finding] = wrong[name];
    const error = await simulate(create, options).catch((error) => error);
    expect(error.code).toBe("SIMULATION_FAILED");
    expect(error.message).toMatch(finding);
    expect(error.message.split("\n").length).toBeLessThanOrEqual(25);
  });

  test("passes in the simulator once its deliberate bug is fixed", async () => {
    const [create, options] = corrected[name];
    const seeds = repeats(4, 300);
    const report = await simulate(create, { ...options, seeds });
    expect(report.seeds).toBe(seeds);
    expect(report.warnings.join()).not.toContain("woke");
    expect(report.faults).toBeGreaterThan(0);
    if (name === "elections") expect(report.lostClaims).toBeGreaterThan(0);
    if (name === "uncertainWrites") expect(report.uncertainWrites).toBeGreaterThan(0);
  });
});

test("a failure report shows only the fault that caused the failure, and running its seed again gives the same report", async () => {
  const [create] = wrong.elections;
  const options = { faults: ["freeze"], calmMs: 0 } as const;
  const { message, values, cause } = await simulate(create, options).catch((error) => error);
  expect(cause.code).toBe("ERR_ASSERTION");
  expect(message.match(/freezes/g)).toHaveLength(1);
  expect(message).toMatch(/s replica-\d freezes for [\d.]+ s, holding controller\n.* s replica-\d gets controller/);
  await expect(simulate(create, { ...options, seed: values.seed })).rejects.toMatchObject({ message });
});
