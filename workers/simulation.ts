/**
 * The worker of the simulator's thread pool. A task runs a range of seeds in sequence or one seed of an application, or
 * measures a timing or some failovers.
 */
import { runSeeds, type SeedsTask } from "../src/lab/simulator/search/campaign.ts";
import type { Verdict } from "../src/lab/simulator/search/run.ts";

export { simulateTiming } from "../src/lab/timing/simulated.ts";
export { simulateFailovers } from "../src/lab/timing/simulated-failovers.ts";
export { seedsOfModuleInThread, trySeedOfModule } from "./application-tasks.ts";

export default (task: SeedsTask): Promise<Verdict[]> => runSeeds(task);
