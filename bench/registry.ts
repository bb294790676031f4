/** Lists the benchmarks by name. Add a new benchmark here and to the help text in `src/i18n`. */
import type { Bench } from "./bench.ts";
import { commit } from "./commit.ts";
import { coordination } from "./coordination.ts";
import { REPLICA, runReplica } from "./coordination-replica.ts";
import { DEGRADED_TURN, serveDegradedTurn } from "./degraded/turn.ts";
import { degraded } from "./degraded.ts";
import { FLOOR_MEMBER, runFloorMember } from "./deployed/floor-member.ts";
import { DEPLOYED_TURN, serveTurn } from "./deployed/turn.ts";
import { deployed } from "./deployed.ts";
import { electionBench } from "./election.ts";
import { endurance } from "./endurance.ts";
import { serve } from "./endurance-cluster.ts";
import { failover } from "./failover.ts";
import { figure16 } from "./figure16.ts";
import { GROWTH, serveGrowth } from "./growth.ts";
import { heartbeat } from "./heartbeat.ts";
import { FAN_OUT_TURN, serveFanOut } from "./neighbours/fan-out.ts";
import { GREEDY_PROCESS, serveGreedy } from "./neighbours/greedy-process.ts";
import { NEIGHBOURS_TURN, serveNeighboursTurn } from "./neighbours/turn.ts";
import { neighbours } from "./neighbours.ts";
import { runOwnNode } from "./own-node.ts";
import { quickBench } from "./quick.ts";
import { scale } from "./scale.ts";
import { SCALE_CLUSTER, serveScale } from "./scale-cluster.ts";
import { transferBench } from "./transfer.ts";

export const BENCHES: Readonly<Record<string, Bench>> = {
  election: electionBench,
  failover,
  transfer: transferBench,
  heartbeat,
  commit,
  coordination,
  figure16,
  scale,
  endurance,
  deployed,
  neighbours,
  degraded,
  quick: quickBench,
};

/** The subprocesses that benchmarks start with `bench.js NAME JSON`. */
export const BENCH_PROCESSES: Readonly<Record<string, (args: readonly string[]) => Promise<void>>> = {
  "own-node": ([json = "{}"]) => runOwnNode(JSON.parse(json)),
  "endurance-cluster": ([json = "{}"]) => serve(JSON.parse(json)),
  [SCALE_CLUSTER]: ([json = "{}"]) => serveScale(JSON.parse(json)),
  [DEPLOYED_TURN]: ([json = "{}"]) => serveTurn(JSON.parse(json)),
  [NEIGHBOURS_TURN]: ([json = "{}"]) => serveNeighboursTurn(JSON.parse(json)),
  [DEGRADED_TURN]: ([json = "{}"]) => serveDegradedTurn(JSON.parse(json)),
  [GREEDY_PROCESS]: ([json = "{}"]) => serveGreedy(JSON.parse(json)),
  [FAN_OUT_TURN]: ([json = "{}"]) => serveFanOut(JSON.parse(json)),
  [GROWTH]: ([json = "{}"]) => serveGrowth(JSON.parse(json)),
  [REPLICA]: ([json = "{}"]) => runReplica(JSON.parse(json)),
  [FLOOR_MEMBER]: ([json = "{}"]) => runFloorMember(JSON.parse(json)),
};
