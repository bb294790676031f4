/**
 * The restore from a backup: all nodes are stopped and their folders are copied, the cluster runs on for a while, and
 * then all folders are put back. The clients keep running throughout.
 *
 * What happens between the backup and the restore is meant to be lost, so the checkers must not see it. The nodes spend
 * that time on copies of their disks, and report to a second set of checkers whose findings are ignored. To the real
 * checkers the fault is one long outage, in which the outcome of every call is unknown.
 */

import { Checkers } from "../environment/checkers.ts";
import { type FaultTable, type FaultTarget, type FaultTools, mendDisk } from "./tools.ts";

export function rollbackFaults(tools: FaultTools, workloads: readonly FaultTarget[]): FaultTable {
  const { cluster, rng, loop, timing } = tools;

  function rollBack(): string | null {
    if (cluster.isReplacing) return null;
    // An old host would report the history that is about to be undone to the checkers.
    for (const old of cluster.oldHosts) old.die("power");
    const ignored = new Checkers(() => loop.nowMs, timing);
    for (const node of cluster.nodes) {
      node.die("power");
      mendDisk(node);
      node.runOnCopy(ignored);
    }
    const restores = workloads.flatMap((workload) => workload.onBackup?.(rng) ?? []);
    for (const node of cluster.nodes) cluster.restart(node);

    const forMs = tools.timeoutsMs(1, 5);
    tools.runAlone(forMs, () => {
      for (const node of cluster.nodes) {
        node.die("power");
        node.discardCopy();
      }
      for (const restore of restores) restore();
      for (const node of cluster.nodes) cluster.restart(node);
    });
    return `all folders, after ${Math.round(forMs)} ms`;
  }

  return workloads.some(({ forbidsRollback }) => forbidsRollback) ? {} : { rollback: rollBack };
}
