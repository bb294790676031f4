/** Chooses the namespaces of a run, and creates them. */
import { DEFAULT_NAMESPACE } from "../../../lib/raft/ports/store.ts";
import type { Rng } from "../../scenario/rng.ts";
import type { Phases } from "../phases.ts";
import type { CoordinationWorkload } from "./workload.ts";

/** The share of the runs with the coordination workload that have two namespaces. */
const NAMESPACES_SHARE = 1 / 3;
const PAIRS: readonly (readonly string[])[] = [
  [DEFAULT_NAMESPACE, "shop"],
  ["shop", "billing"],
];

const CREATION_GAP_MS = 200;
const CREATION_ATTEMPTS_MAX = 600;

/** Each namespace gets a workload of its own, with the same names of keys and locks. */
export const drawNamespaces = (rng: Rng): readonly string[] =>
  rng.chance(NAMESPACES_SHARE) ? rng.pick(PAIRS) : [DEFAULT_NAMESPACE];

/** Resolves to whether all namespaces exist. Call this before the faults begin. */
export async function createNamespaces(workloads: readonly CoordinationWorkload[], phases: Phases): Promise<boolean> {
  const missing = (): CoordinationWorkload[] => workloads.filter(({ operator }) => !operator.isSettled);
  for (let attempt = 0; attempt < CREATION_ATTEMPTS_MAX && missing().length > 0; attempt += 1) {
    for (const { operator } of missing()) operator.poll();
    await phases.pass(CREATION_GAP_MS, () => missing().length === 0);
  }
  return missing().length === 0;
}
