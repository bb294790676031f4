/**
 * Host and process faults: kills, power losses, pauses, suspensions and wall clock jumps. Only the disk survives a
 * crash.
 */
import type { FaultTable, FaultTools } from "./tools.ts";

export function machineFaults(tools: FaultTools): FaultTable {
  const { rng, cluster } = tools;
  return {
    kill: tools.onVictim((victim) => victim.die("kill")),
    powerLoss: tools.onVictim((victim) => victim.die("power")),
    powerLossOfAll: () => {
      for (const node of cluster.nodes) node.die("power");
      return "all";
    },
    close: tools.onVictim((victim) => victim.close()),
    pause: tools.onVictim((victim) => tools.pause(victim, tools.durationMs())),
    suspend: tools.onVictim((victim) => tools.suspend(victim, tools.durationMs())),
    // The clock only jumps forward. A backward jump followed by an equally long suspension is outside the lease's fault
    // model.
    wallJump: tools.onVictim((victim) => victim.setWall(rng.scaled(1, 100_000))),
  };
}
