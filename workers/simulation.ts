/** The worker of the simulator's thread pool. A task runs a range of seeds in sequence or one seed of an application, or measures one timing. */
import { runSeeds, type SeedsTask } from "../src/lab/simulator/campaign.ts";
import type { Verdict } from "../src/lab/simulator/run.ts";

export { simulateTiming } from "../src/lab/simulator/timing-run.ts";
export { seedsOfModule, trySeedOfModule } from "./application-tasks.ts";

export default (task: SeedsTask): Promise<Verdict[]> => runSeeds(task);
