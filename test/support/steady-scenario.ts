/** Slows a scenario down, so that a live cluster can play it on a host that stalls. */
import type { Scenario } from "../../src/lab/scenario/language/syntax.ts";
import { STEADY_FACTOR } from "./live-cluster.ts";

/**
 * The name of every time in a scenario is `ms`, or ends with `Ms`. The broker's downtime stays as it is, because a
 * request must outlast both it and an election, and the live backend gives each request a fixed 9 s.
 */
const isStretched = (name: string): boolean => /^ms$|Ms$/.test(name) && name !== "downMs";

function stretched(value: unknown, name = ""): unknown {
  if (typeof value === "number") return isStretched(name) ? value * STEADY_FACTOR : value;
  if (Array.isArray(value)) return value.map((item) => stretched(item, name));
  if (typeof value !== "object" || value === null || value instanceof Map) return value;
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, stretched(member, key)]));
}

/** Multiplies the times, including the defaults, so that they keep their proportions. The lines keep their text. */
export const steadyScenario = (scenario: Scenario): Scenario => stretched(scenario) as Scenario;
