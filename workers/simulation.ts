/** Some seeds, one after the other, in a thread of their own: a task of the simulator's pool. */
import { runSeeds, type SeedsTask } from "../src/lab/simulator/campaign.ts";
import type { Verdict } from "../src/lab/simulator/run.ts";

export default (task: SeedsTask): Promise<Verdict[]> => runSeeds(task);
