/**
 * Decides which of the voters' states may become the first outcome of a typed state machine.
 *
 * The state of more voters wins. But a node that has run without the module may have begun anew from `initial`, so a
 * state that only such nodes have loses to any other. A voter that has no state supports none.
 */
import type { NodeId } from "../../../../raft/core/types.ts";

/** The digest of a member on which no logged command has started the state machine. */
export const NO_STATE = "none";

export interface ReportedState {
  readonly id: NodeId;
  readonly digest: string;
  readonly hasRunWithoutMachine: boolean;
}

interface Support {
  readonly isTrusted: boolean;
  readonly voters: number;
}

const beats = (one: Support, other: Support): boolean =>
  one.isTrusted === other.isTrusted ? one.voters > other.voters : one.isTrusted;

function supportOf(digest: string, reports: readonly ReportedState[]): Support {
  const holders = digest === NO_STATE ? [] : reports.filter((report) => report.digest === digest);
  return { isTrusted: holders.some(({ hasRunWithoutMachine }) => !hasRunWithoutMachine), voters: holders.length };
}

/** Whether no other state beats that of `digest`, whatever the `awaited` remaining voters will report. */
export function prevails(digest: string, reports: readonly ReportedState[], awaited: number): boolean {
  const own = supportOf(digest, reports);
  const others = reports.filter((report) => report.digest !== digest);
  // NO_STATE has no support, so here it stands for a state that only the awaited voters have.
  return [...new Set([NO_STATE, ...others.map((report) => report.digest)])].every((other) => {
    const { isTrusted, voters } = supportOf(other, others);
    return !beats({ isTrusted: isTrusted || awaited > 0, voters: voters + awaited }, own);
  });
}
