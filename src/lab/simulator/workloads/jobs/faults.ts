/** The faults of the replicas that run schedules and shards. Their durations are drawn around the TTL of a lease. */

import { cutLink } from "../../environment/link-conditions.ts";
import type { FaultTable, FaultTools } from "../../faults/tools.ts";
import type { JobReplica, JobsWorkload } from "./replica.ts";

export function jobFaults(tools: FaultTools, workload: JobsWorkload, alive: () => readonly JobReplica[]): FaultTable {
  const { rng, broker } = tools;
  const durationMs = (): number => Math.round(workload.ttlMs * rng.between(0.3, 2.5));

  /** Hits a replica, with a bias towards the one that began the latest tick. */
  const onReplica = (hit: (victim: JobReplica) => unknown) => (): string | null => {
    const replicas = alive().filter(({ host }) => !host.isPaused);
    if (replicas.length === 0) return null;
    const runner = replicas.find(({ name }) => name === workload.ticks.attempts.at(-1)?.runner);
    const victim = runner !== undefined && rng.chance(0.5) ? runner : rng.pick(replicas);
    hit(victim);
    return victim.name;
  };

  return {
    outage() {
      const forMs = durationMs();
      if (broker.isUp && rng.chance(0.5)) broker.restart(forMs);
      else tools.applyRules([cutLink(null, null)], forMs);
      return `for ${forMs} ms`;
    },
    killReplica: onReplica((victim) => victim.kill()),
    closeReplica: onReplica((victim) => victim.close()),
    stopReplica: onReplica((victim) => victim.stop()),
    pauseReplica: onReplica((victim) => victim.block(durationMs())),
    cutReplica: onReplica(({ name }) =>
      tools.applyRules([rng.pick([cutLink(name, null), cutLink(null, name)])], durationMs()),
    ),
    clogReplica: onReplica(({ link }) => link.clog(durationMs())),
    skewReplica: onReplica((victim) => victim.skewClock(workload.everyMs * rng.between(-5, 5))),
  };
}
