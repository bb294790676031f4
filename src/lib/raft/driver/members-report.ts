/** Builds the leader's report on each member from the core's state, without changing that state. */
import { silentMs } from "../core/contact.ts";
import { isReplaying } from "../core/extensions/apply-lag.ts";
import { enabledFeatureLevel } from "../core/extensions/feature-level.ts";
import { lastPosition } from "../core/log.ts";
import { allMembers, isVoter } from "../core/quorum.ts";
import { configurationIn, type Leader, type ServerState } from "../core/state.ts";
import type { Member } from "../core/types.ts";
import type { MemberReport, MembersReport } from "../ports/members.ts";

export type { MemberReport, MembersReport, MembersRequest } from "../ports/members.ts";

/** Returns null if this node is not the leader. */
export function reportOfMembers(state: ServerState, cluster: string, nowMs: number): MembersReport | null {
  const { role, term } = state;
  if (role.name !== "leader") return null;
  const configuration = configurationIn(state);
  const members = allMembers(configuration)
    .map((member) => (member.id === state.self.id ? reportOfLeader(state) : reportOf(state, role, member, nowMs)))
    .sort((a, b) => (a.id < b.id ? -1 : 1));
  return { cluster, term, featureLevel: enabledFeatureLevel(state), leaseMs: configuration.leaseMs, members };
}

function reportOfLeader(state: ServerState): MemberReport {
  const { self, appliedIndex, commitIndex, preferences } = state;
  const replaying = isReplaying(state);
  const behind = replaying ? commitIndex - appliedIndex : 0;
  const { featureLevel } = preferences;
  return { id: self.id, role: "leader", silentMs: 0, behind, replaying, appliedIndex, featureLevel };
}

function reportOf(state: ServerState, leader: Leader, member: Member, nowMs: number): MemberReport {
  const { id } = member;
  const progress = leader.progress.get(id);
  const { matchIndex = 0, status } = progress ?? {};
  const reachedIndex = status?.isReplaying === true ? Math.min(matchIndex, status.appliedIndex) : matchIndex;
  return {
    id,
    role: isVoter(configurationIn(state), member) ? "follower" : "learner",
    silentMs: progress === undefined ? 0 : Math.round(silentMs(progress, nowMs)),
    behind: matchIndex === 0 ? null : lastPosition(state.log).index - reachedIndex,
    replaying: status?.isReplaying === true,
    ...(status === undefined ? {} : { appliedIndex: status.appliedIndex, featureLevel: status.featureLevel }),
  };
}
