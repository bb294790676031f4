/** Runs the measurement of `deployed/fan-out.ts` on a fresh cluster. */

import { serveJob } from "../../clusters/job-process.ts";
import { Scratch } from "../../clusters/scratch.ts";
import { measureFanOut } from "../deployed/fan-out.ts";
import { SYSTEMS, type SystemName } from "../deployed/turn.ts";

export const FAN_OUT_TURN = "neighbours-fan-out";

export interface FanOutJob {
  readonly system: SystemName;
  readonly seconds: number;
}

export interface FanOutResult {
  readonly title: string;
  readonly changesMs: readonly number[];
}

export const serveFanOut = ({ system, seconds }: FanOutJob): Promise<never> =>
  serveJob<FanOutResult>(async (send) => {
    const deployment = await SYSTEMS[system].deploy(new Scratch().path);
    const { tookMs } = await measureFanOut(deployment, seconds);
    send({ title: deployment.title, changesMs: tookMs.kept });
    await deployment.close();
  });
