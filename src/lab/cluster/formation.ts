/**
 * Determines from the opened nodes which cluster they belong to and who its members are.
 *
 * A first configuration is created only if all folders are empty. An existing cluster keeps its configuration, and
 * completes a formation that a crash interrupted (docs/internals/architecture.md, Formation). The members come from the
 * most up-to-date log (Raft paper §5.4.1), not from the number of folders: every committed change is in that log, or in
 * the log of a member that it names.
 */

import { GraftError } from "../../lib/errors.ts";
import type { OpenedNode } from "../../lib/node/worker/protocol.ts";
import { isUpToDate } from "../../lib/raft/core/log.ts";
import { type Configuration, configurationOfVoters, type Member, type NodeId } from "../../lib/raft/core/types.ts";
import type { Formation } from "../../lib/raft/ports/storage.ts";
import type { CheckedOptions } from "./options.ts";

export interface Roster {
  /** The cluster's id and latest configuration, for members whose folder is empty. */
  readonly formation: Formation;
  /** In numeric order, so n2 comes before n10. */
  readonly members: readonly NodeId[];
  /** The opened nodes that are not members, or are no longer members. */
  readonly nonMembers: readonly NodeId[];
}

/**
 * Returns the cluster that the nodes belong to, or null if all of them are new.
 * @throws GraftError DATA_FOLDER_OF_ANOTHER if the nodes belong to two clusters
 */
export function rosterOf(folder: string, nodes: ReadonlyMap<NodeId, OpenedNode>): Roster | null {
  const formed = [...nodes.values()].flatMap(({ formation, latest }) =>
    formation === null ? [] : [{ clusterId: formation.clusterId, latest }],
  );
  const [first] = formed;
  if (first === undefined) return null;
  for (const other of formed) if (other.clusterId !== first.clusterId) throw ofTwoClusters(folder, first, other);
  const { configuration } = formed.map(({ latest }) => latest).reduce((a, b) => (isUpToDate(a.last, b.last) ? a : b));
  const members = [...new Set(membersOf(configuration).map(({ id }) => id))].sort(byNumber);
  const nonMembers = [...nodes.keys()].filter((id) => !members.includes(id));
  return { formation: { clusterId: first.clusterId, configuration }, members, nonMembers };
}

const membersOf = ({ voters, outgoing, learners }: Configuration): Member[] => [...voters, ...outgoing, ...learners];

/** Sorts n2 before n10. An `Intl.Collator` would do the same, but is slow to create. */
export const byNumber = (a: NodeId, b: NodeId): number => a.length - b.length || (a < b ? -1 : 1);

/**
 * Call this before any new folder is created beside the existing ones.
 * @throws GraftError CLUSTER_SIZE_DIFFERS
 */
export function refuseOtherSize(folder: string, { members }: Roster, size: number): void {
  if (members.length === size) return;
  throw new GraftError("CLUSTER_SIZE_DIFFERS", `${folder} holds a cluster of ${members.length} nodes`, {
    folder,
    size,
    found: members.length,
  });
}

/** Returns the nodes that the configuration names with another incarnation than that of their folder. */
export function wipedMembers({ configuration }: Formation, opened: ReadonlyMap<NodeId, OpenedNode>): Member[] {
  const members = membersOf(configuration);
  return [...opened].flatMap(([id, { incarnation }]) => {
    const known = members.filter((member) => member.id === id);
    const isKnown = known.length === 0 || known.some((member) => member.incarnation === incarnation);
    return isKnown ? [] : [{ id, incarnation }];
  });
}

/**
 * All of `nodes` are voters, under the incarnations of their folders. They run the same code, so they
 * start at its feature level.
 */
export function newFormation(
  nodes: ReadonlyMap<NodeId, OpenedNode>,
  { leaseMs, featureLevel }: Pick<CheckedOptions, "leaseMs" | "featureLevel">,
  clusterId: string,
): Formation {
  const voters = [...nodes].map(([id, { incarnation }]) => ({ id, incarnation }));
  return { clusterId, configuration: configurationOfVoters(voters, leaseMs, featureLevel) };
}

const ofTwoClusters = (
  folder: string,
  first: Pick<Formation, "clusterId">,
  other: Pick<Formation, "clusterId">,
): GraftError =>
  new GraftError("DATA_FOLDER_OF_ANOTHER", `${folder} holds nodes of two clusters`, {
    folder,
    expected: first.clusterId,
    found: other.clusterId,
  });
