/**
 * One system's turn in the degraded benchmark. This process deploys a fresh cluster, is its clients, and makes
 * it slow under their load.
 */

import { serveJob } from "../../clusters/job-process.ts";
import { Scratch } from "../../clusters/scratch.ts";
import { pause } from "../../clusters/waits.ts";
import { type Deployment, DIRECT, MEMBERS, type Route } from "../deployed/system.ts";
import { SYSTEMS } from "../deployed/turn.ts";
import { LongLink } from "./long-link.ts";
import { SlowSyncs } from "./slow-syncs.ts";
import { holdLock, measureSteadyPuts } from "./steady-load.ts";

export const DEGRADED_TURN = "degraded-turn";

export type Degradation =
  /** One follower is this far from the leader, and the other one stops. */
  | { readonly type: "distance"; readonly roundTripMs: number }
  | { readonly type: "syncs"; readonly of: "all" | "leader"; readonly ms: number };

export interface DegradedJob {
  readonly system: "graft-ts" | "etcd";
  readonly fault: Degradation;
  /** The time between the fault and the measurement. */
  readonly settleSeconds: number;
  readonly seconds: number;
}

export interface DegradedResult {
  /** The system's name and version. */
  readonly title: string;
  readonly isClaimLost: boolean;
  /** Null stands for a put that has failed. */
  readonly putsMs: readonly (number | null)[];
}

interface DegradableCluster {
  readonly deployment: Deployment;
  degrade(leader: number): void;
}

/** The load runs on the fast cluster first, so that a system that adapts has learnt the short delay. */
const WARM_SECONDS = 3;

/**
 * How often an entry and its acknowledgement together take the follower's route. etcd's entries
 * take the leader's route.
 */
const FOLLOWER_CROSSINGS = { "graft-ts": 2, etcd: 1 } as const;

export const serveDegradedTurn = (job: DegradedJob): Promise<never> =>
  serveJob<DegradedResult>(async (report) => {
    const { system, fault, settleSeconds, seconds } = job;
    const { deployment, degrade } = await (fault.type === "syncs"
      ? onSlowDisks(system, fault)
      : onLongLinks(system, fault.roundTripMs));
    const leader = await deployment.leader();
    const writer = await deployment.connect(leader);
    const holder = await deployment.connect(leader);
    const lost = await holdLock(holder);
    const [putsMs] = await Promise.all([
      measureSteadyPuts(writer, WARM_SECONDS + settleSeconds, seconds),
      pause(1000 * WARM_SECONDS).then(async () => degrade(await deployment.leader())),
    ]);
    report({ title: deployment.title, isClaimLost: lost.aborted, putsMs });
    // An orderly stop would wait for the slow disks.
    for (let member = 0; member < MEMBERS; member += 1) deployment.members.signal(member, "SIGKILL");
    await deployment.close();
  });

async function onSlowDisks(
  system: DegradedJob["system"],
  { of, ms }: Extract<Degradation, { type: "syncs" }>,
): Promise<DegradableCluster> {
  const { path } = new Scratch();
  const syncs = new SlowSyncs(path);
  return {
    deployment: await SYSTEMS[system].deploy(path, DIRECT, MEMBERS, (member) => syncs.launcher(member)),
    degrade(leader) {
      for (let member = 0; member < MEMBERS; member += 1)
        if (of === "all" || member === leader) syncs.delay(member, ms);
    },
  };
}

async function onLongLinks(system: DegradedJob["system"], roundTripMs: number): Promise<DegradableCluster> {
  const links = Array.from({ length: MEMBERS }, () => new LongLink());
  const route: Route = async (member, port) => links[member]?.route(port) ?? port;
  const deployment = await SYSTEMS[system].deploy(new Scratch().path, route);
  return {
    deployment,
    degrade(leader) {
      for (const [member, link] of links.entries())
        if (member !== leader) link.delayMs = roundTripMs / FOLLOWER_CROSSINGS[system];
      deployment.members.signal((leader + 1) % MEMBERS, "SIGTERM");
    },
  };
}
