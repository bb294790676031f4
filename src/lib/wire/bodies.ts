/**
 * Converts the bodies of Raft's messages between the core's types and protobuf.
 *
 * Encoding throws if a number is not a safe integer, because that is a bug. Decoding rejects the whole body in that
 * case. An absent field has the zero value of its type, as in proto3. A chunk must lie within its snapshot, and no
 * entry or snapshot may have a later term than the leader that sends it.
 */

import type { AppendEntries, Body, HeartbeatAck, InstallSnapshot, VoteResponse } from "../raft/core/message.ts";
import type { Term } from "../raft/core/types.ts";
import type { ServiceHeartbeat, ServiceStatus } from "../service/ports/message-fields.ts";
import type { DecodeProblem } from "./codec-types.ts";
import { configurationFrom, wireConfiguration } from "./configurations.ts";
import { checkedCount, isCount } from "./counts.ts";
import { entriesFrom, wireEntries } from "./entries.ts";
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
      wire.voteResponse = {
        granted: body.granted,
        onTime: !body.early,
        waivesLease: body.waivesLease === true,
        candidate: body.candidate === undefined ? "" : checkedName(body.candidate, "candidate"),
      };
      return;
    case "heartbeat": {
      const { commonCommands = "", extraCommands = "" }: ServiceHeartbeat = body;
      wire.heartbeat = {
        round: checkedCount(body.round, "round"),
        commitIndex: checkedCount(body.commitIndex, "commitIndex"),
        successor: body.successor === undefined ? "" : checkedName(body.successor, "successor"),
        connection: body.connection === undefined ? "" : checkedConnection(body.connection),
        diskFull: body.isDiskFull === true,
        commonCommands,
        extraCommands,
      };
      return;
    }
    case "heartbeatAck": {
      const status: ServiceStatus | undefined = body.status;
      wire.heartbeatAck = {
        round: checkedCount(body.round, "round"),
        verifiedIndex: checkedCount(body.verifiedIndex, "verifiedIndex"),
        matchIndex: checkedCount(body.matchIndex, "matchIndex"),
        priority: checkedCount(body.priority, "priority"),
        featureLevel: checkedCount(status?.featureLevel ?? 0, "featureLevel"),
        leaseMs: checkedCount(status?.leaseMs ?? 0, "leaseMs"),
        appliedIndex: checkedCount(status?.appliedIndex ?? 0, "appliedIndex"),
        replaying: status?.isReplaying === true,
        commands: status?.commands ?? "",
        memoryPercent: checkedCount(status?.memoryPercent ?? 0, "memoryPercent"),
        syncMs: checkedCount(status?.syncMs ?? 0, "syncMs"),
        stateDigest: status?.stateDigest ?? "",
        ranWithoutMachine: status?.hasRunWithoutMachine === true,
        diskFull: status?.isDiskFull === true,
        commonCommands: status?.commonCommands ?? "",
      };
      return;
    }
    case "timeoutNow":
      wire.timeoutNow = {};
      return;
    case "appendEntries":
      wire.appendEntries = {
        prevIndex: checkedCount(body.prev.index, "prev.index"),
        prevTerm: checkedCount(body.prev.term, "prev.term"),
        commitIndex: checkedCount(body.commitIndex, "commitIndex"),
        entries: wireEntries(body.entries, body.prev),
      };
      return;
    case "appendAck":
      wire.appendAck = { matchIndex: checkedCount(body.matchIndex, "matchIndex") };
      return;
    case "appendRefusal":
      wire.appendRefusal = {
        prevIndex: checkedCount(body.prevIndex, "prevIndex"),
        hintIndex: checkedCount(body.hint.index, "hint.index"),
        hintTerm: checkedCount(body.hint.term, "hint.term"),
      };
      return;
    case "installSnapshot":
      wire.installSnapshot = {
        lastIndex: checkedCount(body.last.index, "last.index"),
        lastTerm: checkedCount(body.last.term, "last.term"),
        configuration: wireConfiguration(body.configuration),
        totalBytes: checkedCount(body.totalBytes, "totalBytes"),
        offset: checkedCount(body.offset, "offset"),
        data: body.data,
      };
      return;
    case "snapshotAck":
      wire.snapshotAck = {
        lastIndex: checkedCount(body.lastIndex, "lastIndex"),
        offset: checkedCount(body.offset, "offset"),
        installed: body.installed,
      };
      return;
    case "readIndexRequest":
      wire.readIndexRequest = { requestId: checkedCount(body.requestId, "requestId") };
      return;
    case "readIndexResponse":
      wire.readIndexResponse = {
        requestId: checkedCount(body.requestId, "requestId"),
        index: checkedCount(body.index, "index"),
      };
      return;
  }
}

/** The fields of a decoded body. protobufjs fills in every scalar and list that the sender has left out. */
type Fields<Name extends Body["type"], Wire = NonNullable<WireEnvelope[Name]>> = {
  readonly [Field in keyof Wire]-?: NonNullable<Wire[Field]>;
};

type WireBody = { [Name in Body["type"]]: { readonly type: Name; readonly fields: Fields<Name> } }[Body["type"]];

/**
 * Returns the body in the field `type`, or its problem. `term` is the envelope's term, which the caller has validated.
 */
export function bodyFromWire(wire: WireEnvelope, type: Body["type"], term: Term): Body | DecodeProblem {
  const body = { type, fields: wire[type] } as WireBody;
  const isInRange = Object.values(body.fields).every((value) => typeof value !== "number" || isCount(value));
  return isInRange ? bodyFrom(body, term) : "outOfRange";
}

function bodyFrom({ type, fields }: WireBody, term: Term): Body | DecodeProblem {
  switch (type) {
    case "preVoteRequest": {
      const last = { index: fields.lastLogIndex, term: fields.lastLogTerm };
      return { type, nextTerm: fields.nextTerm, last, isHinted: fields.hinted, tiebreaker: fields.tiebreaker };
    }
    case "preVoteResponse":
      return { type, nextTerm: fields.nextTerm, granted: fields.granted };
    case "voteRequest":
      return { type, last: { index: fields.lastLogIndex, term: fields.lastLogTerm }, transfer: fields.transfer };
    case "voteResponse":
      return voteResponse(fields);
    case "heartbeat":
      return heartbeat(fields);
    case "heartbeatAck":
      return heartbeatAck(fields);
    case "timeoutNow":
      return { type };
    case "appendEntries":
      return appendEntries(fields, term);
    case "appendAck":
      return { type, matchIndex: fields.matchIndex };
    case "appendRefusal":
      return { type, prevIndex: fields.prevIndex, hint: { index: fields.hintIndex, term: fields.hintTerm } };
    case "installSnapshot":
      return installSnapshot(fields, term);
    case "snapshotAck":
      return { type, lastIndex: fields.lastIndex, offset: fields.offset, installed: fields.installed };
    case "readIndexRequest":
      return { type, requestId: fields.requestId };
    case "readIndexResponse":
      return { type, requestId: fields.requestId, index: fields.index };
  }
}

/** An empty string stands for an absent field. */
function voteResponse({
  granted,
  onTime,
  waivesLease,
  candidate,
}: Fields<"voteResponse">): VoteResponse | DecodeProblem {
  if (candidate !== "" && !isName(candidate)) return "outOfRange";
  return {
    type: "voteResponse",
    granted,
    early: !onTime,
    ...(waivesLease && { waivesLease }),
    ...(candidate === "" ? {} : { candidate }),
  };
}

function heartbeat(fields: Fields<"heartbeat">): ServiceHeartbeat | DecodeProblem {
  const { round, commitIndex, successor, connection, commonCommands, extraCommands } = fields;
  if ((successor !== "" && !isName(successor)) || (connection !== "" && !isConnection(connection))) return "outOfRange";
  return {
    type: "heartbeat",
    round,
    commitIndex,
    ...(successor === "" ? {} : { successor }),
    ...(connection === "" ? {} : { connection }),
    ...(fields.diskFull && { isDiskFull: true as const }),
    ...(commonCommands !== "" && { commonCommands }),
    ...(extraCommands !== "" && { extraCommands }),
  };
}

function heartbeatAck(fields: Fields<"heartbeatAck">): HeartbeatAck {
  const { round, verifiedIndex, matchIndex, priority } = fields;
  const ack: HeartbeatAck = { type: "heartbeatAck", round, verifiedIndex, matchIndex, priority };
  const { featureLevel, leaseMs, appliedIndex, syncMs, commands, commonCommands, memoryPercent, stateDigest } = fields;
  if (featureLevel === 0) return ack;
  const status = {
    featureLevel,
    leaseMs,
    appliedIndex,
    isReplaying: fields.replaying,
    ...(syncMs > 0 && { syncMs }),
    ...(commands !== "" && { commands }),
    ...(commonCommands !== "" && { commonCommands }),
    ...(memoryPercent > 0 && { memoryPercent }),
    ...(stateDigest !== "" && { stateDigest }),
    ...(fields.ranWithoutMachine && { hasRunWithoutMachine: true as const }),
    ...(fields.diskFull && { isDiskFull: true as const }),
  };
  return { ...ack, status };
}

function appendEntries(fields: Fields<"appendEntries">, term: Term): AppendEntries | DecodeProblem {
  const prev = { index: fields.prevIndex, term: fields.prevTerm };
  const entries = entriesFrom(fields.entries, prev, term);
  if (typeof entries === "string") return entries;
  return { type: "appendEntries", prev, entries, commitIndex: fields.commitIndex };
}

/** The data is copied, because it outlives the socket's buffer. */
function installSnapshot(fields: Fields<"installSnapshot">, term: Term): InstallSnapshot | DecodeProblem {
  const { totalBytes, offset, data } = fields;
  const last = { index: fields.lastIndex, term: fields.lastTerm };
  if (last.term > term || offset > totalBytes || data.length > totalBytes - offset) return "outOfRange";
  if (data.length === 0 && totalBytes > 0) return "outOfRange";
  const configuration = configurationFrom(fields.configuration);
  if (typeof configuration === "string") return configuration;
  return { type: "installSnapshot", last, configuration, totalBytes, offset, data: new Uint8Array(data) };
}
