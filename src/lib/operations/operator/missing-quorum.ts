/** Finds the voters without which a cluster can commit nothing, from the answers of its nodes. */

import { sidesWithoutMajority } from "../../raft/core/quorum.ts";
import { type Member, type NodeId, sameMember } from "../../raft/core/types.ts";
import type { NodeReport } from "../../raft/driver/report.ts";
import type { Alarm, NodeStatus } from "./node-status.ts";

/** The voters that keep a cluster from committing anything. */
export interface MissingQuorum {
  /** A change of members needs a majority of both the old and the new voters, and has only one of the two. */
  readonly isChangeStuck: boolean;
  /** The voters that do not answer. */
  readonly down: readonly NodeId[];
  /** The voters whose id answers, but from another data folder than the member's. */
  readonly dataLost: readonly NodeId[];
  /** The voters whose disk is full or hangs. */
  readonly cannotStore: readonly NodeId[];
  /** The voters whose syncs hold a change up for over 5 s each. The change may still complete by itself. */
  readonly stalled: readonly NodeId[];
}

type Lack = Exclude<keyof MissingQuorum, "isChangeStuck">;

/** An operator who changes the members is waiting, so a disk is named well before it has the alarm `diskHung`. */
const STALLED_SYNC_MS = 5_000;

/**
 * Returns null if enough voters work. `newest` names the voters, and `down` those that did not answer. `statuses` holds
 * no answers of strangers.
 */
export function missingQuorum(
  newest: NodeReport,
  statuses: readonly NodeStatus[],
  down: readonly NodeId[],
): MissingQuorum | null {
  const lack = (voter: Member): Lack | null => (down.includes(voter.id) ? "down" : lackOf(voter, statuses));
  const broken = sidesWithoutMajority(newest, (voter) => lack(voter) === null || lack(voter) === "stalled");
  const waiting = sidesWithoutMajority(newest, (voter) => lack(voter) === null);
  const isChanging = newest.outgoing.length > 0;
  // If every set of voters waits for a stalled disk, the cluster is just slow, and no change is the cause.
  const isStalledChange = broken.length === 0 && waiting.length === 1 && isChanging;
  const short = isStalledChange ? waiting : broken;
  if (short.length === 0) return null;
  const idsWith = (kind: Lack): NodeId[] => [
    ...new Set(short.flat().flatMap((voter) => (lack(voter) === kind ? voter.id : []))),
  ];
  return {
    isChangeStuck: isChanging && short.length === 1,
    down: idsWith("down"),
    dataLost: idsWith("dataLost"),
    cannotStore: idsWith("cannotStore"),
    stalled: isStalledChange ? idsWith("stalled") : [],
  };
}

export const cannotStore = ({ alarms }: NodeStatus): boolean =>
  alarms.some(({ type }) => type === "diskFull" || type === "diskHung");

const isStalled = ({ type, values }: Alarm): boolean => type === "diskSlow" && Number(values.syncMs) > STALLED_SYNC_MS;

/** A leader that has sent its list of members, but no status, counts as working. */
function lackOf(voter: Member, statuses: readonly NodeStatus[]): Lack | null {
  const answers = statuses.filter(({ id }) => id === voter.id);
  const own = answers.find(({ report }) => report !== null && sameMember(report, voter));
  if (own === undefined) return answers.some(hasEmptyFolder) ? "dataLost" : null;
  if (cannotStore(own)) return "cannotStore";
  return own.alarms.some(isStalled) ? "stalled" : null;
}

/** A node without a report may also be starting on its own folder, or be a founder that waits for the proposer. */
const hasEmptyFolder = ({ waitingFor }: NodeStatus): boolean => waitingFor !== null && waitingFor.type !== "proposer";
