/** Lists the benchmarks by name. A new benchmark also needs the message `about.NAME` in `src/i18n`. */

import { runOwnNode } from "./clusters/own-node.ts";
import { coordination } from "./elections/coordination.ts";
import { REPLICA, runReplica } from "./elections/coordination-replica.ts";
import { electionBench } from "./elections/election.ts";
import { failover } from "./elections/failover.ts";
import { figure16 } from "./elections/figure16.ts";
import { heartbeat } from "./elections/heartbeat.ts";
import { quickBench } from "./elections/quick.ts";
import { transferBench } from "./elections/transfer.ts";
import type { Benches } from "./harness/command.ts";
import { DEGRADED_TURN, serveDegradedTurn } from "./systems/degraded/turn.ts";
import { degraded } from "./systems/degraded.ts";
import { FLOOR_MEMBER, runFloorMember } from "./systems/deployed/floor-member.ts";
import { DEPLOYED_TURN, serveTurn } from "./systems/deployed/turn.ts";
import { deployed } from "./systems/deployed.ts";
import { FAN_OUT_TURN, serveFanOut } from "./systems/neighbours/fan-out.ts";
import { GREEDY_PROCESS, serveGreedy } from "./systems/neighbours/greedy-process.ts";
import { NEIGHBOURS_TURN, serveNeighboursTurn } from "./systems/neighbours/turn.ts";
import { neighbours } from "./systems/neighbours.ts";
import { commit } from "./throughput/commit.ts";
import { GROWTH, serveGrowth } from "./throughput/growth.ts";
import { scale } from "./throughput/scale.ts";
import { SCALE_CLUSTER, serveScale } from "./throughput/scale-cluster.ts";

export const BENCHES: Benches = {
  election: electionBench,
  failover,
  transfer: transferBench,
  heartbeat,
  commit,
  coordination,
  figure16,
  scale,
  deployed,
  neighbours,
  degraded,
  quick: quickBench,
};

/** The subprocesses that benchmarks start with `bench.js NAME JSON`. */
export const BENCH_PROCESSES: Readonly<Record<string, (args: readonly string[]) => Promise<void>>> = {
  "own-node": ([json = "{}"]) => runOwnNode(JSON.parse(json)),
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
