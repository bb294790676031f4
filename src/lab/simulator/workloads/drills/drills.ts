/**
 * The last phase of a mixed seed. A drill causes one event in the cluster that has survived the faults, and checks a
 * time that the manual promises for it. There is no other load and no spike of latency, so each bound is a plain sum of
 * the drawn delays (`bounds.ts`).
 */
import type { Rng } from "../../../rng.ts";
import type { SimulatedEnvironment } from "../../environment/environment.ts";
import { latencyOf } from "../../environment/link-conditions.ts";
import type { DrillSite } from "./bounds.ts";
import { laggingFollower } from "./catch-up.ts";
import { deadLease, disconnect, lockHandOver } from "./claims.ts";
import { Drill } from "./drill.ts";
import { fullDisks } from "./full-disks.ts";
import { calls, clientClose, keyTtl, largeWrites } from "./keys.ts";
import { lastingCuts } from "./lasting-cuts.ts";
import { crash, freeze, leaderTransfer } from "./leadership.ts";
import { shardMove } from "./shards.ts";
import { stepIn, ticks, trigger } from "./ticks.ts";

/**
 * The large values come late, because they would lengthen every later snapshot. The cuts leave priorities
 * suspended, so they come last.
 */
const DRILLS = {
  crash,
  freeze,
  leaderTransfer,
  calls,
  lockHandOver,
  deadLease,
  disconnect,
  clientClose,
  keyTtl,
  stepIn,
  ticks,
  trigger,
  shardMove,
  laggingFollower,
  fullDisks,
  largeWrites,
  lastingCuts,
};

export type DrillName = keyof typeof DRILLS;
export const DRILL_NAMES = Object.keys(DRILLS) as readonly DrillName[];

/** The faults may have removed so many members that none can be spared. */
const VOTERS_MIN: Partial<Record<DrillName, number>> = {
  crash: 3,
  freeze: 3,
  laggingFollower: 3,
  fullDisks: 3,
  leaderTransfer: 2,
  lastingCuts: 3,
};
/** The chance that a mixed seed has each drill. */
const SHARE = 0.4;

export const drawDrills = (rng: Rng): DrillName[] => DRILL_NAMES.filter(() => rng.chance(SHARE));

export async function runDrills(
  environment: SimulatedEnvironment,
  site: DrillSite,
  names: readonly DrillName[],
): Promise<void> {
  if (names.length === 0) return;
  environment.conditions.hasSpikes = false;
  await environment.pass(latencyOf(site.network).spikeMs);
  try {
    for (const name of names) {
      const drill = new Drill(environment, site, name);
      await drill.settle();
      if (environment.cluster.voters().length < (VOTERS_MIN[name] ?? 1)) continue;
      environment.trace.write(`drill ${name}`);
      await DRILLS[name](drill);
      await drill.close();
    }
  } catch (error) {
    environment.report("promised time", error instanceof Error ? error.message : String(error));
  }
}
