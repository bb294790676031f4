/** The worker of the simulator's thread pool. Each task runs a range of seeds in sequence. */
import { runSeeds, type SeedsTask } from "../src/lab/simulator/campaign.ts";
import type { Verdict } from "../src/lab/simulator/run.ts";

export default (task: SeedsTask): Promise<Verdict[]> => runSeeds(task);
