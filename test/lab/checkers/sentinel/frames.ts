/**
 * Builds Raft messages (frames), and feeds them to the sentinel, which checks a cluster by listening to its traffic.
 */

import type { SentinelViolation } from "../../../../src/lab/checkers/sentinel/invariants.ts";
import { Sentinel } from "../../../../src/lab/checkers/sentinel/sentinel.ts";
import type { Entry } from "../../../../src/lib/raft/core/entry.ts";
import type { Body } from "../../../../src/lib/raft/core/message.ts";
import type { Index, NodeId, Term } from "../../../../src/lib/raft/core/types.ts";
import type { Frame } from "../../../../src/lib/wire/codec-types.ts";

export const memberOf = (id: NodeId) => ({ id, incarnation: `inc-${id}` });

/** Builds a frame from `speaker`. `n1` names that node's first run, and `n1/2` its second. */
export function frame(speaker: string, term: Term, body: Body, to: NodeId | null = null): Frame {
  const [id = "", instance = "1"] = speaker.split("/");
  const from = memberOf(id);
  return { clusterId: "c1", boot: `boot-${id}-${instance}`, from, message: { from, to, term, body } };
}

export const heartbeat = (speaker: string, term: Term, commitIndex = 0): Frame =>
  frame(speaker, term, { type: "heartbeat", round: 1, commitIndex });

export const grant = (speaker: string, term: Term, to: NodeId): Frame =>
  frame(speaker, term, { type: "voteResponse", granted: true, early: false }, to);

export const ack = (speaker: string, term: Term, to: NodeId): Frame =>
  frame(speaker, term, { type: "heartbeatAck", round: 1, verifiedIndex: 0, matchIndex: 0, priority: 0 }, to);

export const requestVotes = (speaker: string, term: Term): Frame =>
  frame(speaker, term, { type: "voteRequest", last: { index: 0, term: 0 }, transfer: false });

export const command = (index: Index, term: Term, text = "x"): Entry => ({
  type: "command",
  index,
  term,
  command: Buffer.from(text),
});

/** Builds an AppendEntries frame. The entry before `entries` has term 2, or term 0 at the start of the log. */
export const append = (speaker: string, term: Term, entries: readonly Entry[], commitIndex = 0): Frame => {
  const index = (entries[0]?.index ?? 1) - 1;
  const prev = { index, term: index === 0 ? 0 : 2 };
  return frame(speaker, term, { type: "appendEntries", prev, entries, commitIndex }, "n9");
};

/** Feeds the frames to a new sentinel in order, and returns the violations that it reports. */
export function breachesOf(...frames: readonly Frame[]): SentinelViolation[] {
  const breaches: SentinelViolation[] = [];
  const sentinel = new Sentinel((breach) => breaches.push(breach));
  for (const one of frames) sentinel.handle(one);
  return breaches;
}

export const invariantsBrokenBy = (...frames: readonly Frame[]): string[] =>
  breachesOf(...frames).map(({ law }) => law);
