/**
 * Tests the sentinel, which checks a cluster by listening to its traffic, with hand-made election messages of the
 * protocol `graft`.
 */
import { describe, expect, test } from "vitest";
import { GraftSentinel } from "../../../../src/lab/checkers/sentinel/graft-sentinel.ts";
import { decodeElection, encodeElection } from "../../../../src/lib/node/compat/election-codec.ts";
import type { ElectionMessage } from "../../../../src/lib/node/compat/ports.ts";

const heartbeat = (leader: string, term: number): ElectionMessage => ({ type: "heartbeat", term, leader });
const vote = (voter: string | null, candidate: string, term: number): ElectionMessage => ({
  type: "voteResponse",
  term,
  candidate,
  granted: true,
  voter,
});

/** Encodes and decodes each message, feeds it to a new sentinel, and returns the invariants that are violated. */
function invariantsBrokenBy(...messages: readonly ElectionMessage[]): string[] {
  const invariants: string[] = [];
  const sentinel = new GraftSentinel(({ law }) => invariants.push(law));
  for (const message of messages) {
    const subjectOf = message.type === "voteResponse" ? message.candidate : "";
    const decoded = decodeElection(message.type, encodeElection(message), subjectOf);
    if (!decoded.ok) throw new Error(decoded.problem);
    sentinel.handle(decoded.message);
  }
  return invariants;
}

describe("the checker that listens to elections in the protocol `graft`", () => {
  test("reports nothing when each term has one leader", () => {
    expect(invariantsBrokenBy(vote("b", "a", 1), heartbeat("a", 1), heartbeat("b", 2), heartbeat("a", 3))).toEqual([]);
  });

  test("reports two leaders in one term", () => {
    expect(invariantsBrokenBy(heartbeat("a", 2), heartbeat("b", 2))).toEqual(["oneLeader"]);
  });

  test("reports a voter that votes twice in a term, and a leader that votes for another node", () => {
    expect(invariantsBrokenBy(vote("c", "a", 2), vote("c", "b", 2))).toEqual(["oneVote"]);
    expect(invariantsBrokenBy(heartbeat("a", 2), vote("a", "b", 2))).toEqual(["oneVote"]);
  });

  test("accepts two anonymous votes for different candidates in one term", () => {
    expect(invariantsBrokenBy(vote(null, "a", 2), vote(null, "b", 2))).toEqual([]);
  });

  test("reports a term that decreases", () => {
    expect(invariantsBrokenBy(heartbeat("a", 3), heartbeat("a", 2))).toEqual(["term"]);
    expect(invariantsBrokenBy(vote("c", "a", 3), vote("c", "b", 2))).toEqual(["term"]);
  });
});
