/**
 * Converts cluster configurations between the core's types and protobuf.
 *
 * A decoded configuration has at least one voter, at most 128 members with distinct ids in each list, and no id that is
 * both a voter and a learner. All ids and incarnations are valid names.
 */
import { type Configuration, FEATURE_LEVEL_MAX, type Member } from "../raft/core/types.ts";
import type { DecodeProblem } from "./codec-types.ts";
import { checkedCount, isCount } from "./counts.ts";
import { checkedName, isName } from "./names.ts";
import type { WireConfiguration, WireMember } from "./schema.ts";
import { MEMBERS_MAX } from "./shapes.ts";

export function wireConfiguration(configuration: Configuration): WireConfiguration {
  const { voters, outgoing, learners, leaseMs, featureLevel, nextLeaseMs } = configuration;
  return {
    voters: wireMembers(voters),
    outgoing: wireMembers(outgoing),
    learners: wireMembers(learners),
    leaseMs: checkedCount(leaseMs, "leaseMs"),
    ...(featureLevel === undefined ? {} : { featureLevel: checkedCount(featureLevel, "featureLevel") }),
    ...(nextLeaseMs === undefined ? {} : { nextLeaseMs: checkedCount(nextLeaseMs, "nextLeaseMs") }),
  };
}

export function wireMembers(members: readonly Member[]): WireMember[] {
  if (members.length > MEMBERS_MAX) throw new RangeError(`${members.length} members: at most ${MEMBERS_MAX}`);
  return members.map(({ id, incarnation }) => ({
    id: checkedName(id, "member.id"),
    incarnation: checkedName(incarnation, "member.incarnation"),
  }));
}

export function configurationFrom(wire: WireConfiguration | null | undefined): Configuration | DecodeProblem {
  const voters = membersFrom(wire?.voters);
  const outgoing = membersFrom(wire?.outgoing);
  const learners = membersFrom(wire?.learners);
  const leaseMs = wire?.leaseMs ?? 0;
  const featureLevel = wire?.featureLevel ?? 0;
  const nextLeaseMs = wire?.nextLeaseMs ?? null;
  if (!isCount(leaseMs) || !isCount(featureLevel) || !isCount(nextLeaseMs ?? 0)) return "outOfRange";
  if (featureLevel > FEATURE_LEVEL_MAX) return "unknownVersion";
  if (voters === null || outgoing === null || learners === null) return "malformed";
  if (voters.length === 0 || learners.some(({ id }) => voters.some((voter) => voter.id === id))) return "malformed";
  const configuration = { voters, outgoing, learners, leaseMs };
  if (featureLevel <= 1) return configuration;
  return { ...configuration, featureLevel, ...(nextLeaseMs === null ? {} : { nextLeaseMs }) };
}

/** Returns null if an id or incarnation is invalid, or if an id occurs twice. */
export function membersFrom(wire: WireMember[] | null | undefined): Member[] | null {
  const members: Member[] = [];
  const ids = new Set<string>();
  for (const { id, incarnation } of wire ?? []) {
    if (!isName(id) || !isName(incarnation) || ids.has(id)) return null;
    ids.add(id);
    members.push({ id, incarnation });
  }
  return members;
}
