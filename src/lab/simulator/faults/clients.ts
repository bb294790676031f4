/** Faults of the processes of the coordination workload. Their durations are drawn around the TTL of a lease. */
import type { ClientProcess } from "../coordination/process.ts";
import type { CoordinationWorkload } from "../coordination/workload.ts";
import { cutLink } from "../link-conditions.ts";
import type { FaultTable, FaultTools } from "./tools.ts";

export function clientFaults(tools: FaultTools, workload: CoordinationWorkload): FaultTable {
  const { rng, loop } = tools;

  /** Strikes a process, with a bias towards those that hold a claim. */
  const onVictim = (strike: (victim: ClientProcess, forMs: number) => unknown) => (): string | null => {
    const { processes, ttlMs } = workload;
    if (processes.length === 0) return null;
    const holders = processes.filter(({ working }) => working > 0);
    const victim = rng.pick(holders.length > 0 && rng.chance(0.6) ? holders : processes);
    const forMs = ttlMs * rng.between(0.3, 3);
    victim.busyUntilMs = loop.nowMs + forMs;
    return strike(victim, forMs) === false ? null : `${victim.name} for ${Math.round(forMs)} ms`;
  };

  function cut({ hostName }: ClientProcess, forMs: number): void {
    const [deaf, mute] = [cutLink(null, hostName), cutLink(hostName, null)];
    tools.applyRules(rng.pick([[deaf], [mute], [deaf, mute]]), forMs);
  }

  /** Delays and reorders the requests or the answers by up to a TTL, and sometimes cuts the process off halfway. */
  function delay(victim: ClientProcess, forMs: number): void {
    const direction = rng.pick([cutLink(null, victim.hostName), cutLink(victim.hostName, null)]);
    tools.applyRules([{ ...direction, loss: 0, reordering: 1, reorderMs: workload.ttlMs }], forMs);
    if (rng.chance(0.5)) return;
    victim.busyUntilMs += forMs;
    tools.later(forMs / 2, () => tools.applyRules([cutLink(victim.hostName, null)], 2 * workload.ttlMs));
  }

  return {
    killClient: onVictim((victim, forMs) => (rng.chance(0.7) ? victim.die(0.1, false) : victim.die(forMs, true))),
    closeClient: onVictim((victim) => victim.close()),
    pauseClient: onVictim((victim, forMs) => victim.pause(forMs, rng.chance(0.3))),
    cutClient: onVictim(cut),
    delayClient: onVictim(delay),
    disconnectClient: onVictim(({ link }, forMs) => link.lose(rng.scaled(0.1, forMs), forMs)),
    clogClient: onVictim(({ link }, forMs) => link.clog(forMs)),
  };
}
