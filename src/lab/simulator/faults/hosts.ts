/**
 * Host and process faults: kills, power losses, pauses, suspensions and wall clock jumps. Only the disk survives a
 * crash.
 */
import type { SimulatedNode } from "../node.ts";
import type { FaultTable, FaultTools } from "./tools.ts";

export function machineFaults(tools: FaultTools): FaultTable {
  const { rng, cluster } = tools;
  const onVictim = (strike: (victim: SimulatedNode) => unknown): string | null => {
    const victim = tools.victim();
    return victim === null || strike(victim) === false ? null : victim.id;
  };
  return {
    kill: () => onVictim((victim) => victim.die("kill")),
    powerLoss: () => onVictim((victim) => victim.die("power")),
    powerLossOfAll: () => {
      for (const node of cluster.nodes) node.die("power");
      return "all";
    },
    close: () => onVictim((victim) => victim.close()),
    pause: () => onVictim((victim) => tools.pause(victim, tools.durationMs())),
    suspend: () => onVictim((victim) => tools.suspend(victim, tools.durationMs())),
    // The clock only jumps forward. A backward jump followed by an equally long suspension is outside the lease's fault
    // model.
    wallJump: () => onVictim((victim) => victim.setWall(rng.scaled(1, 100_000))),
  };
}
