/** Faults of the processes of the coordination workload. Their durations are drawn around the TTL of a lease. */

import { DEFAULT_NAMESPACE } from "../../../../lib/service/ports/store.ts";
import { cutBothWays, cutLink } from "../../environment/link-conditions.ts";
import { FAST_RATE, SLOW_RATE } from "../../faults/slewed-clocks.ts";
import type { FaultTable, FaultTools } from "../../faults/tools.ts";
import type { Evidence } from "./evidence.ts";
import { MEMBER_PREFIX, member } from "./member-activity.ts";
import { type NamespaceOperator, sendOperatorCommand } from "./namespace-operator.ts";
import { runOnce } from "./once-activity.ts";
import type { ClientProcess } from "./process.ts";

export interface ClientFaultTarget {
  readonly namespace: string;
  readonly evidence: Evidence;
  readonly operator: NamespaceOperator;
  readonly ttlMs: number;
  readonly processes: ClientProcess[];
  onOnceFinished: (runner: ClientProcess) => void;
  has(activity: typeof member): boolean;
}

export function clientFaults(tools: FaultTools, workload: ClientFaultTarget): FaultTable {
  const { rng, loop } = tools;
  const { namespace, operator } = workload;
  const isDeletable = namespace !== DEFAULT_NAMESPACE;

  /**
   * Hits a process, with a bias towards those that hold a claim. Its namespace is sometimes deleted and created
   * meanwhile, so that it misses both, and takes its lease, its session and its cursors to the new namespace.
   */
  const onVictim = (hit: (victim: ClientProcess, forMs: number) => unknown) => (): string | null => {
    const { ttlMs } = workload;
    const processes = workload.processes.filter(({ isSpared }) => !isSpared);
    if (processes.length === 0) return null;
    const holders = processes.filter(({ working }) => working > 0);
    const victim = rng.pick(holders.length > 0 && rng.chance(0.7) ? holders : processes);
    const forMs = ttlMs * rng.between(0.5, 3);
    victim.busyUntilMs = loop.nowMs + forMs;
    if (hit(victim, forMs) === false) return null;
    const isDeleted = isDeletable && rng.chance(0.35) && operator.recreate();
    return `${victim.name} for ${Math.round(forMs)} ms${isDeleted ? `, while ${namespace} is deleted` : ""}`;
  };

  function cut({ hostName }: ClientProcess, forMs: number): void {
    const deaf = cutLink(null, hostName);
    const mute = cutLink(hostName, null);
    tools.applyRules(rng.pick([[deaf], [mute], [deaf, mute]]), forMs);
  }

  /** Cuts the process off while its own clock is slow or the leader's is fast, so that it gives up its lease late. */
  function cutWhileSlewed(victim: ClientProcess, forMs: number): boolean {
    const { leader } = tools.cluster;
    const outageMs = workload.ttlMs + forMs;
    const isSlewed =
      leader !== null && rng.chance(0.5)
        ? tools.slew(leader, FAST_RATE, outageMs)
        : tools.slew(victim.host, SLOW_RATE, outageMs);
    if (!isSlewed) return false;
    victim.busyUntilMs += workload.ttlMs;
    tools.applyRules(cutBothWays(null, victim.hostName), outageMs);
    return true;
  }

  /**
   * Cuts the process off until its lease ends, and again as soon as it has written its ephemeral
   * key under the next lease.
   */
  function cutTwice(victim: ClientProcess, forMs: number): boolean {
    const { store } = workload.evidence;
    const key = MEMBER_PREFIX + victim.name;
    if (!store.entries.has(key)) return false;
    const rules = cutBothWays(null, victim.hostName);
    const outageMs = 1.05 * workload.ttlMs + forMs / 10;
    const cutAgain = (): void => {
      tools.applyRules(rules, outageMs);
      for (const ttls of [0, 0.1, 0.2, 0.3])
        tools.later(outageMs + ttls * workload.ttlMs, () => victim.host.input(victim.writeStatus));
    };
    victim.isSpared = true;
    tools.applyRules(rules, outageMs);
    store.onNextPut.set(key, () => tools.later(0, cutAgain));
    return true;
  }

  /**
   * From now on, the others miss their answers whenever a process completes a `once`, but too
   * briefly to lose their leases.
   */
  function deafenAtCompletion(): string {
    const forMs = workload.ttlMs * rng.between(0.1, 0.5);
    // Longer work lets a queue form.
    for (const process of workload.processes) process.busyUntilMs = loop.nowMs + 2 * workload.ttlMs;
    workload.onOnceFinished = (runner) => {
      const rules = workload.processes
        .filter((other) => other !== runner)
        .map(({ hostName }) => cutLink(null, hostName));
      tools.later(0, () => tools.applyRules(rules, forMs));
    };
    return `for ${Math.round(forMs)} ms`;
  }

  /** Delays and reorders the requests or the answers by up to a TTL, and sometimes cuts the process off halfway. */
  function delay(victim: ClientProcess, forMs: number): void {
    const direction = rng.pick(cutBothWays(null, victim.hostName));
    tools.applyRules([{ ...direction, loss: 0, reordering: 1, reorderMs: workload.ttlMs }], forMs);
    if (rng.chance(0.5)) return;
    victim.busyUntilMs += forMs;
    tools.later(forMs / 2, () => tools.applyRules([cutLink(victim.hostName, null)], 2 * workload.ttlMs));
  }

  /**
   * Only a client whose work is fenced is evicted at once. The leader is sometimes replaced
   * before the lease has run out.
   */
  function evict({ name, releasesOnDisconnect }: ClientProcess, forMs: number): boolean {
    const { cluster } = tools;
    const leaseId = workload.evidence.store.leaseIdsOf(name).at(-1);
    const now = releasesOnDisconnect && rng.chance(0.5);
    if (leaseId === undefined || !sendOperatorCommand(cluster, { evictClient: { namespace, leaseId, now } }))
      return false;
    if (rng.chance(0.4)) tools.later(rng.scaled(0.1, forMs / 3), () => cluster.leader?.transferLeadership(null));
    return true;
  }

  return {
    killClient: onVictim((victim, forMs) => (rng.chance(0.7) ? victim.kill() : victim.kill(forMs, true))),
    closeClient: onVictim((victim) => victim.close()),
    pauseClient: onVictim((victim, forMs) => victim.pause(forMs, rng.chance(0.3))),
    cutClient: onVictim(cut),
    cutClientWhileSlewed: onVictim(cutWhileSlewed),
    delayClient: onVictim(delay),
    disconnectClient: onVictim(({ link }, forMs) => link.lose(rng.scaled(0.1, forMs), forMs)),
    clogClient: onVictim(({ link }, forMs) => link.clog(forMs)),
    evictClient: onVictim(evict),
    ...(isDeletable ? { recreateNamespace: () => (operator.recreate() ? namespace : null) } : {}),
    ...(workload.has(member) ? { cutClientTwice: onVictim(cutTwice) } : {}),
    ...(workload.has(runOnce) ? { deafenAtCompletion } : {}),
  };
}
