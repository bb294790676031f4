/**
 * Converts the bodies of election and heartbeat messages between the core's types and protobuf. `log-bodies.ts` has the
 * others.
 *
 * Encoding throws if a number is not a safe integer, because that is a bug. Decoding rejects the whole body in that
 * case. An absent field has the zero value of its type, as in proto3.
 */
import type {
  Body,
  Heartbeat,
  HeartbeatAck,
  PreVoteRequest,
  PreVoteResponse,
  TimeoutNow,
  VoteRequest,
  VoteResponse,
} from "../raft/core/message.ts";
import type { Index, NodeId, Term } from "../raft/core/types.ts";
import type { DecodeProblem } from "../raft/ports/codec.ts";
import { checkedCount, isCount, positionFrom } from "./counts.ts";
import { logBodyFromWire, putLogBody } from "./log-bodies.ts";
import { checkedConnection, checkedName, isConnection, isName } from "./names.ts";
import type { WireEnvelope } from "./schema.ts";

/** Sets the envelope field that carries `body`. */
export function putBody(wire: WireEnvelope, body: Body): void {
  switch (body.type) {
    case "preVoteRequest":
      wire.preVoteRequest = {
        nextTerm: checkedCount(body.nextTerm, "nextTerm"),
        lastLogIndex: checkedCount(body.last.index, "last.index"),
        lastLogTerm: checkedCount(body.last.term, "last.term"),
        hinted: body.isHinted,
        tiebreaker: checkedCount(body.tiebreaker, "tiebreaker"),
      };
      return;
    case "preVoteResponse":
      wire.preVoteResponse = { nextTerm: checkedCount(body.nextTerm, "nextTerm"), granted: body.granted };
      return;
    case "voteRequest":
      wire.voteRequest = {
        lastLogIndex: checkedCount(body.last.index, "last.index"),
        lastLogTerm: checkedCount(body.last.term, "last.term"),
        transfer: body.transfer,
      };
      return;
    case "voteResponse":
      wire.voteResponse = { granted: body.granted, onTime: !body.early, waivesLease: body.waivesLease === true };
      return;
    case "heartbeat":
      wire.heartbeat = {
        round: checkedCount(body.round, "round"),
        commitIndex: checkedCount(body.commitIndex, "commitIndex"),
        successor: body.successor === undefined ? "" : checkedName(body.successor, "successor"),
        connection: body.connection === undefined ? "" : checkedConnection(body.connection),
      };
      return;
    case "heartbeatAck":
      wire.heartbeatAck = {
        round: checkedCount(body.round, "round"),
        verifiedIndex: checkedCount(body.verifiedIndex, "verifiedIndex"),
        matchIndex: checkedCount(body.matchIndex, "matchIndex"),
        priority: checkedCount(body.priority, "priority"),
        featureLevel: checkedCount(body.status?.featureLevel ?? 0, "featureLevel"),
        leaseMs: checkedCount(body.status?.leaseMs ?? 0, "leaseMs"),
        appliedIndex: checkedCount(body.status?.appliedIndex ?? 0, "appliedIndex"),
        replaying: body.status?.isReplaying === true,
        commands: body.status?.commands ?? "",
        memoryPercent: checkedCount(body.status?.memoryPercent ?? 0, "memoryPercent"),
        syncMs: checkedCount(body.status?.syncMs ?? 0, "syncMs"),
      };
      return;
    case "timeoutNow":
      wire.timeoutNow = {};
      return;
    default:
      putLogBody(wire, body);
  }
}

/**
 * Returns the body in the field `name`, or its problem. `term` is the envelope's term, which the caller has validated.
 */
export function bodyFromWire(wire: WireEnvelope, name: WireEnvelope["body"], term: Term): Body | DecodeProblem {
  switch (name) {
    case "preVoteRequest":
      return preVoteRequest(wire.preVoteRequest) ?? "outOfRange";
    case "preVoteResponse":
      return preVoteResponse(wire.preVoteResponse) ?? "outOfRange";
    case "voteRequest":
      return voteRequest(wire.voteRequest) ?? "outOfRange";
    case "voteResponse":
      return voteResponse(wire.voteResponse);
    case "heartbeat":
      return heartbeat(wire.heartbeat) ?? "outOfRange";
    case "heartbeatAck":
      return heartbeatAck(wire.heartbeatAck) ?? "outOfRange";
    case "timeoutNow":
      return TIMEOUT_NOW;
    default:
      return logBodyFromWire(wire, name, term);
  }
}

type Wire<Name extends keyof WireEnvelope> = WireEnvelope[Name];

const TIMEOUT_NOW: TimeoutNow = { type: "timeoutNow" };

function preVoteRequest(wire: Wire<"preVoteRequest">): PreVoteRequest | null {
  const nextTerm = wire?.nextTerm ?? 0;
  const last = positionFrom(wire?.lastLogIndex, wire?.lastLogTerm);
  const tiebreaker = wire?.tiebreaker ?? 0;
  if (!isCount(nextTerm) || last === null || !isCount(tiebreaker)) return null;
  return { type: "preVoteRequest", nextTerm, last, isHinted: wire?.hinted === true, tiebreaker };
}

function preVoteResponse(wire: Wire<"preVoteResponse">): PreVoteResponse | null {
  const nextTerm = wire?.nextTerm ?? 0;
  return isCount(nextTerm) ? { type: "preVoteResponse", nextTerm, granted: wire?.granted === true } : null;
}

function voteRequest(wire: Wire<"voteRequest">): VoteRequest | null {
  const last = positionFrom(wire?.lastLogIndex, wire?.lastLogTerm);
  return last === null ? null : { type: "voteRequest", last, transfer: wire?.transfer === true };
}

const voteResponse = (wire: Wire<"voteResponse">): VoteResponse => ({
  type: "voteResponse",
  granted: wire?.granted === true,
  early: wire?.onTime !== true,
  ...(wire?.waivesLease === true ? { waivesLease: true } : {}),
});

/** An empty string stands for an absent field. */
export function heartbeatOf(round: number, commitIndex: Index, successor: NodeId, connection: string): Heartbeat {
  return {
    type: "heartbeat",
    round,
    commitIndex,
    ...(successor === "" ? {} : { successor }),
    ...(connection === "" ? {} : { connection }),
  };
}

function heartbeat(wire: Wire<"heartbeat">): Heartbeat | null {
  const round = wire?.round ?? 0;
  const commitIndex = wire?.commitIndex ?? 0;
  const successor = wire?.successor ?? "";
  const connection = wire?.connection ?? "";
  if (!isCount(round) || !isCount(commitIndex)) return null;
  if ((successor !== "" && !isName(successor)) || (connection !== "" && !isConnection(connection))) return null;
  return heartbeatOf(round, commitIndex, successor, connection);
}

function heartbeatAck(wire: Wire<"heartbeatAck">): HeartbeatAck | null {
  const round = wire?.round ?? 0;
  const verifiedIndex = wire?.verifiedIndex ?? 0;
  const matchIndex = wire?.matchIndex ?? 0;
  const priority = wire?.priority ?? 0;
  if (!isCount(round) || !isCount(verifiedIndex) || !isCount(matchIndex) || !isCount(priority)) return null;
  const ack: HeartbeatAck = { type: "heartbeatAck", round, verifiedIndex, matchIndex, priority };
  const featureLevel = wire?.featureLevel ?? 0;
  if (featureLevel === 0) return ack;
  const leaseMs = wire?.leaseMs ?? 0;
  const appliedIndex = wire?.appliedIndex ?? 0;
  const memoryPercent = wire?.memoryPercent ?? 0;
  if (!isCount(featureLevel) || !isCount(leaseMs) || !isCount(appliedIndex) || !isCount(memoryPercent)) return null;
  const syncMs = wire?.syncMs ?? 0;
  if (!isCount(syncMs)) return null;
  const status = {
    featureLevel,
    leaseMs,
    appliedIndex,
    isReplaying: wire?.replaying === true,
    ...(syncMs > 0 && { syncMs }),
  };
  const commands = wire?.commands ?? "";
  return {
    ...ack,
    status: { ...status, ...(commands !== "" && { commands }), ...(memoryPercent > 0 && { memoryPercent }) },
  };
}
