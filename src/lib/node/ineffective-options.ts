/** Logs a warning for each option that the existing cluster overrides. The node still starts. */

import type { Logger } from "../platform/log.ts";
import type { NodeReport } from "../raft/driver/report.ts";

/** The options as the caller gave them, without defaults. */
interface GivenOptions {
  readonly size?: number | undefined;
  readonly join?: boolean;
  readonly leaseMs?: number | undefined;
  readonly featureLevel?: number | undefined;
}

export function warnOfIneffectiveOptions(
  log: Logger,
  { size, join, leaseMs, featureLevel }: GivenOptions,
  cluster: Pick<NodeReport, "voters" | "leaseMs" | "featureLevel">,
): void {
  const warn = (option: string, value: number, why: string): void =>
    log.warn({ option, value }, `${option} ${value} has no effect: ${why}`);
  if (size !== undefined && join === true) warn("size", size, "with join, the node does not form a cluster");
  else if (size !== undefined && size !== cluster.voters.length)
    warn(
      "size",
      size,
      `the cluster exists and has ${cluster.voters.length} voters. Add or remove members to change that`,
    );
  if (leaseMs !== undefined && leaseMs !== cluster.leaseMs)
    warn("leaseMs", leaseMs, `the cluster keeps ${cluster.leaseMs} until all voters run with the same new value`);
  if (featureLevel !== undefined && featureLevel < cluster.featureLevel)
    warn(
      "featureLevel",
      featureLevel,
      `the cluster is at level ${cluster.featureLevel}, and the level never decreases`,
    );
}
