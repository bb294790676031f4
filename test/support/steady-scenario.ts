/** Slows a scenario down, so that a live cluster can play it on a host that stalls. */
import type { Scenario } from "../../src/lab/scenario/language/syntax.ts";
import { STEADY_FACTOR } from "./live-cluster.ts";

/** The name of every time in a scenario is `ms`, or ends with `Ms`. */
function stretched(value: unknown, name = ""): unknown {
  if (typeof value === "number") return /^ms$|Ms$/.test(name) ? value * STEADY_FACTOR : value;
  if (Array.isArray(value)) return value.map((item) => stretched(item, name));
  if (typeof value !== "object" || value === null || value instanceof Map) return value;
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, stretched(member, key)]));
}

/** Multiplies all times, including the defaults, so that they keep their proportions. The lines keep their text. */
export const steadyScenario = (scenario: Scenario): Scenario => stretched(scenario) as Scenario;
