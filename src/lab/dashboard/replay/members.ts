/** Follows who votes during a run, and says what each configuration in the log changes. */
import type { ConfigurationEntry } from "../../../lib/raft/core/entry.ts";
import { configurationAt, type Log } from "../../../lib/raft/core/log.ts";
import { allMembers } from "../../../lib/raft/core/quorum.ts";
import { configurationIn, type ServerState } from "../../../lib/raft/core/state.ts";
import { type Configuration, featureLevelOf, isJoint, type Member, sameMember } from "../../../lib/raft/core/types.ts";
import { byName } from "../history.ts";
import type { ConfigurationChange, MemberIds, Membership, ShownEntry } from "./format.ts";

const idsOf = (members: readonly Member[]): string[] => members.map(({ id }) => id).sort(byName);

const memberIdsOf = ({ voters, outgoing, learners }: Configuration): MemberIds => ({
  voters: idsOf(voters),
  outgoing: idsOf(outgoing),
  learners: idsOf(learners),
});

/** Returns the id of a member of `some` that `others` lacks. Members change one at a time. */
const onlyIn = (some: readonly Member[], others: readonly Member[]): string | undefined =>
  some.find((one) => !others.some((other) => sameMember(one, other)))?.id;

const hasSameSettings = (a: Configuration, b: Configuration): boolean =>
  a.leaseMs === b.leaseMs && a.nextLeaseMs === b.nextLeaseMs && featureLevelOf(a) === featureLevelOf(b);

function changeOf(before: Configuration, after: Configuration): ConfigurationChange {
  if (isJoint(after)) return { type: "joint" };
  const oldVoters = isJoint(before) ? before.outgoing : before.voters;
  const promoted = onlyIn(after.voters, oldVoters);
  if (promoted !== undefined) return { type: "voter", node: promoted };
  const added = onlyIn(after.learners, before.learners);
  if (added !== undefined) return { type: "learner", node: added };
  const gone = onlyIn([...oldVoters, ...before.learners], allMembers(after));
  if (gone === undefined) return { type: hasSameSettings(before, after) ? "check" : "settings" };
  // The replacement of a voter is a learner with the same id.
  return { type: idsOf(after.learners).includes(gone) ? "learner" : "removed", node: gone };
}

/** Describes an entry that has just been appended to `log`. */
export const shownConfiguration = (
  { index, configuration }: ConfigurationEntry,
  log: Log,
): NonNullable<ShownEntry["configuration"]> => ({
  ...memberIdsOf(configuration),
  change: changeOf(configurationAt(log, index - 1), configuration),
});

/** Records the members as the latest leader has them. A removed node cannot be asked, because it may never be told. */
export class MembershipLog {
  readonly all: Membership[] = [];
  /** The ids that have been in a committed configuration. */
  readonly #known = new Set<string>();
  #term = 0;
  #latest = "";

  /** Call this after a step of a node that leads, or that led before the step. */
  update(state: ServerState, atMs: number): void {
    if (state.term < this.#term) return;
    this.#term = state.term;
    const configuration = configurationIn(state);
    // A node that has left stays removed, even if a new leader does not know yet that this is committed.
    const removedBefore = this.all.at(-1)?.removed ?? [];
    const committed = idsOf(allMembers(configurationAt(state.log, state.commitIndex)));
    const present = [...idsOf(allMembers(configuration)), ...committed.filter((id) => !removedBefore.includes(id))];
    for (const id of committed) this.#known.add(id);
    const members = { ...memberIdsOf(configuration), removed: [...this.#known].filter((id) => !present.includes(id)) };
    const text = JSON.stringify(members);
    if (text !== this.#latest) this.all.push({ atMs, ...members });
    this.#latest = text;
  }
}
