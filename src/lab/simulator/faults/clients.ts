/** Faults of the processes of the coordination workload. Their durations are drawn around the TTL of a lease. */
import type { ClientProcess } from "../coordination/process.ts";
import type { CoordinationWorkload } from "../coordination/workload.ts";
import { cutLink } from "../link-conditions.ts";
import type { FaultTable, FaultTools } from "./tools.ts";

export function clientFaults(tools: FaultTools, workload: CoordinationWorkload): FaultTable {
  const { rng } = tools;
  const durationMs = (): number => workload.ttlMs * rng.scaled(0.3, 4);
  const onVictim = (strike: (victim: ClientProcess) => unknown): string | null => {
    const { processes } = workload;
    const victim = processes.length === 0 ? null : rng.pick(processes);
    return victim === null || strike(victim) === false ? null : victim.name;
  };

  function cut({ hostName }: ClientProcess): void {
    const [deaf, mute] = [cutLink(null, hostName), cutLink(hostName, null)];
    tools.applyRules(rng.pick([[deaf], [mute], [deaf, mute]]), durationMs());
  }

  return {
    killClient: () => onVictim((victim) => (rng.chance(0.7) ? victim.die(0.1, false) : victim.die(durationMs(), true))),
    closeClient: () => onVictim((victim) => victim.close()),
    pauseClient: () => onVictim((victim) => victim.pause(durationMs(), rng.chance(0.3))),
    cutClient: () => onVictim(cut),
    disconnectClient: () =>
      onVictim(({ link }) => link.lose(rng.scaled(0.1, durationMs()), rng.scaled(1, durationMs()))),
    clogClient: () => onVictim(({ link }) => link.clog(durationMs())),
  };
}
