/** Finds the voters without which a cluster can commit nothing, from the answers of its nodes. */

import { majority } from "../../raft/core/quorum.ts";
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
}

type Lack = Exclude<keyof MissingQuorum, "isChangeStuck">;

/** An operator who changes the members is waiting, so a disk is named well before it has the alarm `diskHung`. */
const STALLED_SYNC_MS = 5_000;

/** Returns null if enough voters work. `newest` names the voters, and `down` the nodes that did not answer. */
export function missingQuorum(
  newest: NodeReport,
  statuses: readonly NodeStatus[],
  down: readonly NodeId[],
): MissingQuorum | null {
  const sides = [newest.voters, newest.outgoing].filter((side) => side.length > 0);
  const failing = (isBadDisk: (alarm: Alarm) => boolean): MissingQuorum | null => {
    const lack = (voter: Member): Lack | null =>
      down.includes(voter.id) ? "down" : lackOf(voter, statuses, isBadDisk);
    const short = sides.filter((side) => side.filter((voter) => lack(voter) === null).length < majority(side.length));
    if (short.length === 0) return null;
    const idsWith = (kind: Lack): NodeId[] => [
      ...new Set(short.flat().flatMap((voter) => (lack(voter) === kind ? voter.id : []))),
    ];
    return {
      isChangeStuck: short.length < sides.length,
      down: idsWith("down"),
      dataLost: idsWith("dataLost"),
      cannotStore: idsWith("cannotStore"),
    };
  };
  // If both sets of voters have stalled disks, the cluster is just slow, and the change is not the cause.
  const early = failing((alarm) => isBroken(alarm) || isStalled(alarm));
  return early?.isChangeStuck ? early : failing(isBroken);
}

const isBroken = ({ type }: Alarm): boolean => type === "diskFull" || type === "diskHung";

const isStalled = ({ type, values }: Alarm): boolean => type === "diskSlow" && Number(values.syncMs) > STALLED_SYNC_MS;

/** A voter that runs and sends no status, as version 0.1 does, counts as working. */
function lackOf(voter: Member, statuses: readonly NodeStatus[], isBadDisk: (alarm: Alarm) => boolean): Lack | null {
  const answers = statuses.filter(({ id }) => id === voter.id);
  const own = answers.find(({ report }) => report !== null && sameMember(report, voter));
  if (own !== undefined) return own.alarms.some(isBadDisk) ? "cannotStore" : null;
  return answers.some(hasOtherFolder) ? "dataLost" : null;
}

/** A node without a report may also be starting on its own folder, or be a founder that waits for the proposer. */
const hasOtherFolder = ({ report, waitingFor }: NodeStatus): boolean =>
  report !== null || (waitingFor !== null && waitingFor.type !== "proposer");
