/**
 * How chaos ends: all faults are healed, all nodes run, all that was acknowledged is read, and all machines are equal. Law: what
 * does not come back within a time that is long for it is a violation as well; a cluster that stays down is not safe, but useless.
 */
import { setTimeout as pause } from "node:timers/promises";
import { reasonOf } from "../../lib/errors.ts";
import { withinMs } from "../../lib/platform/within.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { ChaosLoad } from "./load.ts";
import type { MembershipChurn } from "./members.ts";
import type { Findings } from "./report.ts";

const RECOVERY_MS = 60_000;
const POLL_MS = 100;

interface RecoveryDeps {
  readonly cluster: Cluster;
  readonly load: ChaosLoad;
  readonly findings: Findings;
  readonly members: MembershipChurn;
  /** Aborted where somebody closes the cluster: then there is nothing to wait for. */
  readonly closed: AbortSignal;
}

/** Rejects where the cluster is closed. */
export async function healAndVerify(
  { cluster, load, findings, members, closed }: RecoveryDeps,
  underWay: ReadonlySet<Promise<unknown>>,
): Promise<void> {
  const deadlineMs = performance.now() + RECOVERY_MS;
  await withinMs(RECOVERY_MS, Promise.allSettled([...underWay]));
  await withinMs(RECOVERY_MS, healed(cluster));
  await withinMs(RECOVERY_MS, members.settle(deadlineMs, closed));
  const down = await untilAllRun(cluster, deadlineMs, closed);
  if (down !== null) findings.violated("recovery", `${down} when all faults were healed`);
  await load.end(RECOVERY_MS);
  const differs = await untilEqual(cluster, performance.now() + RECOVERY_MS, closed);
  if (differs !== null) findings.violated("machines", differs);
}

/** What one node has to say that does not come back is seen afterwards. */
const healed = (cluster: Cluster): Promise<void> => cluster.heal().catch(() => undefined);

/** null: all run. Otherwise who does not, and why. */
async function untilAllRun(cluster: Cluster, deadlineMs: number, closed: AbortSignal): Promise<string | null> {
  for (;;) {
    let problem: string | null = null;
    for (const id of cluster.nodeIds) {
      const node = cluster.node(id);
      if (node.running) continue;
      await node.restart().catch((error: unknown) => {
        problem = `${id} did not start: ${reasonOf(error)}`;
      });
      if (!node.running) problem ??= `${id} did not start`;
    }
    if (problem === null || performance.now() > deadlineMs) return problem;
    await pause(POLL_MS, undefined, { signal: closed });
  }
}

/** null: all nodes have applied the same, as far as the longest log goes. */
async function untilEqual(cluster: Cluster, deadlineMs: number, closed: AbortSignal): Promise<string | null> {
  for (;;) {
    const states = await Promise.all(cluster.nodeIds.map((id) => stateOf(cluster, id))).catch(() => null);
    if (states !== null) {
      const end = Math.max(...states.map(({ lastIndex }) => lastIndex));
      const hashes = new Set(states.map(({ hash }) => hash));
      const isThere = states.every(({ appliedIndex }) => appliedIndex === end);
      if (isThere && hashes.size === 1) return null;
      if (isThere)
        return `the machines differ at ${end}: ${states.map(({ id, hash }) => `${id} ${hash.slice(0, 8)}`).join(", ")}`;
      if (performance.now() > deadlineMs)
        return `${states.map((one) => `${one.id} applied ${one.appliedIndex}`).join(", ")} of ${end}`;
    } else if (performance.now() > deadlineMs) return "not all nodes answer";
    await pause(POLL_MS, undefined, { signal: closed });
  }
}

async function stateOf(cluster: Cluster, id: string) {
  const node = cluster.node(id);
  const { lastIndex } = await node.report();
  return { id, lastIndex, ...(await node.stateHash()) };
}
