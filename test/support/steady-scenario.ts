/** Slows a scenario down, so that a live cluster can play it on a host that stalls. */
import type { Scenario } from "../../src/lab/scenario/language/syntax.ts";
import { STEADY_FACTOR } from "./live-cluster.ts";

/**
 * Whether a field of a scenario is a duration to multiply. Every duration is named `ms` or ends with `Ms`. The broker's
 * downtime is not multiplied, because a request must outlast both it and an election, and a live run gives each request
 * a fixed 9 s.
 */
const isStretched = (name: string): boolean => /^ms$|Ms$/.test(name) && name !== "downMs";

function stretched(value: unknown, name = ""): unknown {
  if (typeof value === "number") return isStretched(name) ? value * STEADY_FACTOR : value;
  if (Array.isArray(value)) return value.map((item) => stretched(item, name));
  if (typeof value !== "object" || value === null || value instanceof Map) return value;
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, stretched(member, key)]));
}

/**
 * Returns the scenario with all durations multiplied by STEADY_FACTOR, including the defaults. The source text that is
 * stored with each statement is not changed.
 */
export const steadyScenario = (scenario: Scenario): Scenario => stretched(scenario) as Scenario;
