/**
 * The last phase of a chaos run: heals all faults, restarts all nodes, reads back every acknowledged write, writes a
 * new key and compares the state machines. A cluster that does not recover within a generous timeout also counts as a
 * violation.
 */
import { setTimeout as pause } from "node:timers/promises";
import { reasonOf } from "../../lib/errors.ts";
import type { NatsAccess } from "../../lib/nats/security.ts";
import { within } from "../../lib/platform/deadline.ts";
import type { Cluster } from "../cluster/cluster.ts";
import { finalWriteFailure } from "./final-write.ts";
import type { ChaosLoad } from "./load.ts";
import type { MembershipChurn } from "./membership-churn.ts";
import type { Findings } from "./report.ts";

const RECOVERY_MS = 60_000;
const POLL_MS = 100;

interface RecoveryDeps {
  readonly cluster: Cluster;
  readonly nats: NatsAccess;
  /** The id that the keys of this run contain. */
  readonly run: string;
  readonly load: ChaosLoad;
  readonly findings: Findings;
  readonly members: MembershipChurn;
  /** Aborted when the cluster is closed, which ends all waiting. */
  readonly closed: AbortSignal;
}

/** Rejects if the cluster is closed meanwhile. */
export async function healAndVerify(
  { cluster, nats, run, load, findings, members, closed }: RecoveryDeps,
  underWay: ReadonlySet<Promise<unknown>>,
): Promise<void> {
  const deadlineMs = performance.now() + RECOVERY_MS;
  await within(Promise.allSettled([...underWay]), RECOVERY_MS);
  await within(healed(cluster), RECOVERY_MS);
  // Healing does not start a node that has halted, and the membership changes need a leader.
  await within(startStoppedNodes(cluster), RECOVERY_MS);
  await within(members.settle(deadlineMs, closed), RECOVERY_MS);
  const down = await untilAllRun(cluster, deadlineMs, closed);
  if (down !== null) findings.violated("recovery", `${down} after all faults were healed`);
  await load.end(RECOVERY_MS);
  const failure = await finalWriteFailure(
    { cluster: cluster.name, nats, run, closed },
    performance.now() + RECOVERY_MS,
  );
  if (failure !== null)
    findings.violated("recovery", `a new key could not be written after all faults were healed: ${failure}`);
  const differs = await untilEqual(cluster, performance.now() + RECOVERY_MS, closed);
  if (differs !== null) findings.violated("machines", differs);
}

/** Errors are ignored here, because `untilAllRun` reports a node that does not come back. */
const healed = (cluster: Cluster): Promise<void> => cluster.heal().catch(() => undefined);

/** Returns null once all nodes run. At the deadline, returns which nodes did not start and why. */
async function untilAllRun(cluster: Cluster, deadlineMs: number, closed: AbortSignal): Promise<string | null> {
  for (;;) {
    const problems = await startStoppedNodes(cluster);
    if (problems.length === 0) return null;
    if (performance.now() > deadlineMs) return problems.join("; ");
    await pause(POLL_MS, undefined, { signal: closed });
  }
}

/** Tries once to start each node that is down. Returns a line for each that did not start. */
async function startStoppedNodes(cluster: Cluster): Promise<string[]> {
  const problems: string[] = [];
  for (const id of cluster.nodeIds) {
    // A removal that outlasted the recovery's timeout may end while another node restarts.
    if (!cluster.nodeIds.includes(id)) continue;
    const node = cluster.node(id);
    if (node.running) continue;
    const reason = await node.restart().then(() => null, reasonOf);
    if (reason !== null) problems.push(`${id} did not start: ${reason}`);
    else if (!node.running) problems.push(`${id} did not start`);
  }
  return problems;
}

/**
 * Returns null once all nodes have applied the longest log and have equal states. Otherwise describes the difference.
 */
async function untilEqual(cluster: Cluster, deadlineMs: number, closed: AbortSignal): Promise<string | null> {
  for (;;) {
    const states = await Promise.all(cluster.nodeIds.map((id) => stateOf(cluster, id))).catch(() => null);
    if (states !== null) {
      const end = Math.max(...states.map(({ lastIndex }) => lastIndex));
      const hashes = new Set(states.map(({ hash }) => hash));
      const isThere = states.every(({ appliedIndex }) => appliedIndex === end);
      if (isThere && hashes.size === 1) return null;
      if (isThere)
        return `the state machines differ at index ${end}: ${states.map(({ id, hash }) => `${id} ${hash.slice(0, 8)}`).join(", ")}`;
      if (performance.now() > deadlineMs)
        return `${states.map((one) => `${one.id} applied ${one.appliedIndex}`).join(", ")} of ${end}`;
    } else if (performance.now() > deadlineMs) return "not all nodes answer";
    // A node may halt of a disk fault a moment after that fault was healed.
    else await startStoppedNodes(cluster);
    await pause(POLL_MS, undefined, { signal: closed });
  }
}

async function stateOf(cluster: Cluster, id: string) {
  const node = cluster.node(id);
  const { lastIndex } = await node.report();
  return { id, lastIndex, ...(await node.stateHash()) };
}
