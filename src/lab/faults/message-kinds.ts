/**
 * The names of messages in scenarios. Requests have the Raft paper's names, and a response is named after its request.
 * Each message of the core has exactly one name, which means the same on every backend.
 */
import type { Body } from "../../lib/raft/core/message.ts";

export type MessageType = Body["type"];

export const MESSAGE_KINDS: Readonly<Record<string, readonly MessageType[]>> = {
  PreVote: ["preVoteRequest"],
  PreVoteAnswer: ["preVoteResponse"],
  RequestVote: ["voteRequest"],
  RequestVoteAnswer: ["voteResponse"],
  AppendEntries: ["appendEntries"],
  AppendEntriesAnswer: ["appendAck", "appendRefusal"],
  Heartbeat: ["heartbeat"],
  HeartbeatAnswer: ["heartbeatAck"],
  InstallSnapshot: ["installSnapshot"],
  InstallSnapshotAnswer: ["snapshotAck"],
  ReadIndex: ["readIndexRequest"],
  ReadIndexAnswer: ["readIndexResponse"],
  TimeoutNow: ["timeoutNow"],
};

export const messageKindOf = (type: MessageType): string =>
  Object.entries(MESSAGE_KINDS).find(([, types]) => types.includes(type))?.[0] ?? type;
