/**
 * A restored or rescued cluster says in its id where it comes from, so every member stores and announces that
 * without a further field.
 *
 *     formed cluster     32 random hex digits
 *     temporary cluster  27 random hex digits - "temp"
 *     restored cluster   lineage - first term in base 36 - 10 random hex digits
 *
 * The lineage is a digest of the id with which the first cluster of the line was formed. The first term comes from the
 * wall clock, so it also orders two clusters that were restored from one backup.
 */
import { createHash } from "node:crypto";
import type { Term } from "../raft/core/types.ts";

const RESTORED_ID = /^([0-9a-f]{12})-([0-9a-z]{1,11})-[0-9a-f]{10}$/;

interface Descent {
  readonly lineage: string;
  /** 0 for a cluster that was formed. */
  readonly firstTerm: Term;
}

export function descentOf(clusterId: string): Descent {
  const [, lineage, term = "0"] = RESTORED_ID.exec(clusterId) ?? [];
  return {
    lineage: lineage ?? createHash("sha256").update(clusterId).digest("hex").slice(0, 12),
    firstTerm: Number.parseInt(term, 36),
  };
}

export const successorId = (clusterId: string, firstTerm: Term, randomHex: string): string =>
  `${descentOf(clusterId).lineage}-${firstTerm.toString(36)}-${randomHex.slice(0, 10)}`;

const TEMPORARY_SUFFIX = "-temp";

/** Returns the id of a development cluster whose data is deleted when it stops. */
export const temporaryId = (randomHex: string): string => randomHex.slice(TEMPORARY_SUFFIX.length) + TEMPORARY_SUFFIX;

export const hasTemporaryData = (clusterId: string): boolean => clusterId.endsWith(TEMPORARY_SUFFIX);

export const isRestored = (clusterId: string): boolean => RESTORED_ID.test(clusterId);

/** Whether the cluster was restored, and a node whose current term is `term` has never held an election in it. */
export const hasNeverRun = (clusterId: string, term: Term): boolean =>
  isRestored(clusterId) && descentOf(clusterId).firstTerm === term;

/** Whether the cluster `newer` replaces the cluster `older`, directly or through further restores. */
export function supersedes(newer: string, older: string): boolean {
  const a = descentOf(newer);
  const b = descentOf(older);
  return a.lineage === b.lineage && a.firstTerm > b.firstTerm;
}
