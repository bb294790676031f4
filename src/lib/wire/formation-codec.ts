/**
 * Encodes and decodes the messages that nodes exchange during formation (FormationMessage in raft.proto), with a tag as
 * in a frame.
 *
 * As in `codec.ts`, decoding checks the signature and the bounds first, validates every field, and returns no view of
 * the input. A proposal must name distinct members, including its sender. No node may be both a voter and a learner.
 */
import type { Member } from "../raft/core/types.ts";
import { boundsProblem, PROTOCOL_VERSION } from "./bounds.ts";
import type { DecodeProblem } from "./codec-types.ts";
import { membersFrom, wireMembers } from "./configurations.ts";
import { checkedCount, isCount } from "./counts.ts";
import {
  type FormationBody,
  type FormationMessage,
  type FormationProposal,
  type FormedBody,
  foundingLevel,
} from "./formation-types.ts";
import { envelopeOf } from "./frame.ts";
import { checkedName, isName } from "./names.ts";
import { tryDecode } from "./protobuf.ts";
import { FormationMessage as Schema, type WireFormationMessage, type WireMember } from "./schema.ts";
import { FORMATION_MESSAGE } from "./shapes.ts";
import { type KeySource, signed, tagProblem } from "./signature.ts";

/** This is twice the size of 128 members with the longest names. */
export const FORMATION_BYTES_MAX = 64 * 1024;

export type DecodedFormation =
  | { readonly ok: true; readonly message: FormationMessage }
  | { readonly ok: false; readonly problem: DecodeProblem };

export interface FormationCodec {
  /** @throws TypeError if a name is invalid; RangeError if a number is not a count. */
  encode(message: FormationMessage): Uint8Array;
  decode(bytes: Uint8Array): DecodedFormation;
}

export const createFormationCodec = (cluster: string, keys: KeySource): FormationCodec => ({
  encode: (message) => signed(Schema.encode(wireOf(cluster, message)).finish(), keys()),
  decode(bytes) {
    const message = decoded(bytes, cluster, keys());
    return typeof message === "string" ? { ok: false, problem: message } : { ok: true, message };
  },
});

const wireOf = (
  cluster: string,
  { from, size, leaseMs, featureLevel, body }: FormationMessage,
): WireFormationMessage => ({
  version: PROTOCOL_VERSION,
  cluster: checkedName(cluster, "cluster"),
  from: checkedName(from.id, "from"),
  incarnation: checkedName(from.incarnation, "incarnation"),
  size: checkedCount(size, "size"),
  leaseMs: checkedCount(leaseMs, "leaseMs"),
  ...(featureLevel === undefined ? {} : { featureLevel: checkedCount(featureLevel, "featureLevel") }),
  ...wireBody(body),
});

function wireBody(body: FormationBody): Partial<WireFormationMessage> {
  if (body.type === "free") return { free: {} };
  if (body.type === "joining") {
    const changeIndex = checkedCount(body.changeIndex, "changeIndex");
    return { joining: { changeIndex, featureLevel: checkedCount(body.featureLevel, "featureLevel") } };
  }
  const { clusterId: id } = body.type === "proposing" ? body.proposal : body;
  const clusterId = checkedName(id, "clusterId");
  switch (body.type) {
    case "bound":
      return { bound: { clusterId, proposer: wireMembers([body.proposer])[0] ?? null } };
    case "proposing":
      return { proposing: { clusterId, members: wireMembers(body.proposal.members) } };
    case "formed":
      return {
        formed: {
          clusterId,
          members: wireMembers(body.members),
          learners: wireMembers(body.learners),
          closed: body.isClosed,
          ...(body.isLeaving === true ? { leaving: true } : {}),
          ...(body.mustStay === undefined ? {} : { mustStay: checkedName(body.mustStay, "mustStay") }),
          ...(body.leaveAttempt === undefined ? {} : { leaveAttempt: checkedName(body.leaveAttempt, "leaveAttempt") }),
          ...(body.leaveLeader === undefined ? {} : { leaveLeader: checkedName(body.leaveLeader, "leaveLeader") }),
          leaveTimeoutMs: checkedCount(body.leaveTimeoutMs ?? 0, "leaveTimeoutMs"),
          changeIndex: checkedCount(body.changeIndex, "changeIndex"),
        },
      };
    case "abandoned":
      return { abandoned: { clusterId } };
  }
}

function decoded(frame: Uint8Array, cluster: string, keys: readonly Uint8Array[]): FormationMessage | DecodeProblem {
  if (frame.length > FORMATION_BYTES_MAX) return "tooLarge";
  const bytes = envelopeOf(frame);
  const problem = tagProblem(frame, keys) ?? boundsProblem(bytes, FORMATION_MESSAGE);
  if (problem !== null) return problem;
  const wire = tryDecode(Schema, bytes);
  if (wire === null) return "malformed";
  if (wire.version !== PROTOCOL_VERSION) return "unknownVersion";
  return messageFrom(wire, cluster);
}

function messageFrom(wire: InstanceType<typeof Schema>, cluster: string): FormationMessage | DecodeProblem {
  const { from: id, incarnation, size, leaseMs, featureLevel } = wire;
  if (wire.cluster !== cluster || !isName(id) || !isName(incarnation)) return "malformed";
  if (!isCount(size) || !isCount(leaseMs) || !isCount(featureLevel)) return "outOfRange";
  const from = { id, incarnation };
  const body = bodyFrom(wire, from, leaseMs);
  return typeof body === "string" ? body : { from, size, leaseMs, ...foundingLevel(featureLevel), body };
}

function bodyFrom(
  { body, joining, bound, proposing, formed, abandoned, featureLevel: level }: InstanceType<typeof Schema>,
  from: Member,
  leaseMs: number,
): FormationBody | DecodeProblem {
  switch (body) {
    case "free":
      return { type: "free" };
    case "joining": {
      const changeIndex = joining?.changeIndex ?? 0;
      const featureLevel = joining?.featureLevel ?? 0;
      if (!isCount(changeIndex) || !isCount(featureLevel)) return "outOfRange";
      return { type: "joining", changeIndex, featureLevel };
    }
    case "bound": {
      const proposer = membersFrom(bound?.proposer ? [bound.proposer] : [])?.[0];
      return isName(bound?.clusterId) && proposer !== undefined
        ? { type: "bound", clusterId: bound.clusterId, proposer }
        : "malformed";
    }
    case "proposing": {
      const proposal = proposalFrom(proposing?.clusterId, proposing?.members, from, leaseMs);
      return proposal === null
        ? "malformed"
        : { type: "proposing", proposal: { ...proposal, ...foundingLevel(level) } };
    }
    case "formed":
      return isCount(formed?.changeIndex ?? 0) ? (formedFrom(formed) ?? "malformed") : "outOfRange";
    case "abandoned":
      return isName(abandoned?.clusterId) ? { type: "abandoned", clusterId: abandoned.clusterId } : "malformed";
    default:
      return "unknownBody";
  }
}

function formedFrom(wire: InstanceType<typeof Schema>["formed"]): FormedBody | null {
  const members = membersFrom(wire?.members);
  const learners = membersFrom(wire?.learners);
  if (!isName(wire?.clusterId) || members === null || learners === null) return null;
  if (learners.some(({ id }) => members.some((member) => member.id === id))) return null;
  const { clusterId, closed, changeIndex, leaving, mustStay, leaveAttempt, leaveLeader, leaveTimeoutMs } = wire;
  return {
    type: "formed",
    clusterId,
    members,
    learners,
    isClosed: closed === true,
    changeIndex: changeIndex ?? 0,
    ...(leaving === true ? { isLeaving: true } : {}),
    ...(isName(mustStay) ? { mustStay } : {}),
    ...(isName(leaveAttempt) ? { leaveAttempt } : {}),
    ...(isName(leaveLeader) ? { leaveLeader } : {}),
    ...(isCount(leaveTimeoutMs) && leaveTimeoutMs > 0 ? { leaveTimeoutMs } : {}),
  };
}

function proposalFrom(
  clusterId: string | null | undefined,
  wire: WireMember[] | null | undefined,
  proposer: Member,
  leaseMs: number,
): FormationProposal | null {
  const members = membersFrom(wire);
  if (!isName(clusterId) || members === null) return null;
  const isOne = members.some(({ id, incarnation }) => id === proposer.id && incarnation === proposer.incarnation);
  return isOne ? { clusterId, proposer, members, leaseMs } : null;
}
