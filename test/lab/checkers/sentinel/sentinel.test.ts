/**
 * The sentinel checks a cluster by listening to its traffic. Each of its checks is tested with hand-made messages that
 * satisfy it, and with some that violate it.
 */
import { describe, expect, test } from "vitest";
import { Sentinel } from "../../../../src/lab/checkers/sentinel/sentinel.ts";
import {
  ack,
  append,
  breachesOf,
  command,
  frame,
  grant,
  heartbeat,
  invariantsBrokenBy,
  memberOf,
  requestVotes,
} from "./frames.ts";

describe("the sentinel's check of one leader per term", () => {
  test("accepts different leaders in different terms", () => {
    expect(invariantsBrokenBy(heartbeat("n1", 1), heartbeat("n2", 2), heartbeat("n1", 3))).toEqual([]);
  });

  test("reports two nodes that send heartbeats in the same term as one violation, and names both", () => {
    const found = breachesOf(heartbeat("n1", 4), heartbeat("n2", 4), heartbeat("n1", 4), heartbeat("n2", 4));
    expect(found).toEqual([{ law: "oneLeader", what: "n1~inc-n1 and n2~inc-n2 both lead term 4" }]);
  });

  test("counts a node that sends entries as a leader", () => {
    expect(invariantsBrokenBy(heartbeat("n1", 4), append("n2", 4, [command(1, 4)]))).toEqual(["oneLeader"]);
  });

  test("reports a leader that still leads the same term after a restart", () => {
    expect(invariantsBrokenBy(heartbeat("n1", 4), heartbeat("n1/2", 4))).toEqual(["oneLeader"]);
    expect(invariantsBrokenBy(heartbeat("n1", 4), heartbeat("n1/2", 5))).toEqual([]);
  });

  test("treats another cluster of the same name separately", () => {
    expect(invariantsBrokenBy(heartbeat("n1", 4), { ...heartbeat("n2", 4), clusterId: "c2" })).toEqual([]);
  });
});

describe("the sentinel's check of one vote per term", () => {
  test("accepts a repeated vote for the same candidate", () => {
    expect(invariantsBrokenBy(grant("n3", 2, "n1"), grant("n3", 2, "n1"), grant("n3", 3, "n2"))).toEqual([]);
  });

  test("reports a second vote for another candidate, even after a restart", () => {
    expect(invariantsBrokenBy(grant("n3", 2, "n1"), grant("n3", 2, "n2"))).toEqual(["oneVote"]);
    expect(invariantsBrokenBy(grant("n3", 2, "n1"), grant("n3/2", 2, "n2"))).toEqual(["oneVote"]);
  });

  test("reports a leader that votes for another node in its own term, but lets a restarted candidate change its vote", () => {
    expect(invariantsBrokenBy(heartbeat("n1", 2), grant("n1", 2, "n2"))).toEqual(["oneVote"]);
    expect(invariantsBrokenBy(requestVotes("n1", 2), grant("n1/2", 2, "n2"))).toEqual([]);
  });

  test("does not report a second vote if it is a refusal, or comes from a new incarnation of the node", () => {
    const refusal = frame("n3", 2, { type: "voteResponse", granted: false, early: false }, "n2");
    expect(invariantsBrokenBy(grant("n3", 2, "n1"), refusal)).toEqual([]);
    const { message, ...rest } = grant("n3", 2, "n2");
    const from = { id: "n3", incarnation: "other" };
    if (message === null) throw new Error("a grant says something");
    expect(invariantsBrokenBy(grant("n3", 2, "n1"), { ...rest, from, message: { ...message, from } })).toEqual([]);
  });
});

describe("the sentinel's check that terms never decrease", () => {
  test("reports a node that sends the same kind of message with a lower term, without having restarted", () => {
    expect(invariantsBrokenBy(ack("n2", 5, "n1"), ack("n2", 4, "n1"))).toEqual(["term"]);
    expect(invariantsBrokenBy(heartbeat("n1", 5), heartbeat("n1", 4))).toEqual(["term"]);
  });

  test("accepts a node whose delayed response of term 4 follows its vote request of term 5", () => {
    expect(invariantsBrokenBy(requestVotes("n2", 5), ack("n2", 4, "n1"), ack("n2", 5, "n1"))).toEqual([]);
  });

  test("lets a node fall back to a lower term after a restart only if it sent no response in the higher term", () => {
    expect(invariantsBrokenBy(requestVotes("n2", 5), ack("n2/2", 4, "n1"))).toEqual([]);
    expect(invariantsBrokenBy(ack("n2", 5, "n1"), ack("n2/2", 4, "n1"))).toEqual(["term"]);
  });

  test("accepts a delayed message that the node had sent before it restarted", () => {
    expect(invariantsBrokenBy(ack("n2", 4, "n1"), ack("n2/2", 5, "n1"), ack("n2", 4, "n1"))).toEqual([]);
  });
});

describe("the sentinel's check of committed entries", () => {
  test("reports a leader whose commitIndex decreases within its term", () => {
    expect(invariantsBrokenBy(heartbeat("n1", 2, 7), heartbeat("n1", 2, 6))).toEqual(["commitIndex"]);
    expect(invariantsBrokenBy(heartbeat("n1", 2, 7), heartbeat("n2", 3, 6), heartbeat("n2", 3, 7))).toEqual([]);
  });

  test("reports a later leader that replaces a committed entry", () => {
    const committed = [append("n1", 2, [command(1, 2), command(2, 2)]), heartbeat("n1", 2, 2)];
    expect(invariantsBrokenBy(...committed, append("n2", 3, [command(2, 2), command(3, 3)]))).toEqual([]);
    expect(invariantsBrokenBy(...committed, append("n2", 3, [command(2, 3)]))).toEqual(["committedEntries"]);
  });

  test("accepts the replacement of an uncommitted entry", () => {
    const sent = [append("n1", 2, [command(1, 2), command(2, 2)]), heartbeat("n1", 2, 1)];
    expect(invariantsBrokenBy(...sent, append("n2", 3, [command(2, 3)]), heartbeat("n2", 3, 2))).toEqual([]);
  });

  test("accepts old entries from a deposed leader that does not know it is deposed", () => {
    const newer = [append("n2", 3, [command(1, 3)]), heartbeat("n2", 3, 1)];
    expect(invariantsBrokenBy(...newer, append("n1", 2, [command(1, 2)]))).toEqual([]);
  });

  test("reports two leaders that commit different entries at one index, in either order", () => {
    const older = [append("n1", 2, [command(1, 2)]), heartbeat("n1", 2, 1)];
    const newer = [append("n2", 3, [command(1, 3)]), heartbeat("n2", 3, 1)];
    expect(invariantsBrokenBy(...older, ...newer)).toEqual(["committedEntries"]);
    expect(invariantsBrokenBy(...newer, ...older)).toEqual(["committedEntries"]);
  });

  test("reports the replacement of a committed entry, even if it saw the commit before it saw the entry", () => {
    const late = [heartbeat("n1", 2, 3), append("n1", 2, [command(3, 2)], 3)];
    expect(invariantsBrokenBy(...late, append("n2", 3, [command(3, 3)]))).toEqual(["committedEntries"]);
  });

  test("reports different entries with the same index and term", () => {
    expect(invariantsBrokenBy(append("n1", 2, [command(1, 2, "a")]), append("n2", 3, [command(1, 2, "a")]))).toEqual(
      [],
    );
    expect(invariantsBrokenBy(append("n1", 2, [command(1, 2, "a")]), append("n2", 3, [command(1, 2, "b")]))).toEqual([
      "logMatching",
    ]);
  });

  test("forgets old indexes, and still checks the latest ones", () => {
    const entries = Array.from({ length: 30_000 }, (_, at) => command(at + 1, 2));
    const committed = [append("n1", 2, entries), heartbeat("n1", 2, 30_000)];
    expect(invariantsBrokenBy(...committed, append("n2", 3, [command(29_999, 3)]))).toContain("committedEntries");
    expect(invariantsBrokenBy(...committed, append("n2", 3, [command(5, 3)]))).toEqual([]);
  });

  test("does not start tracking a long-forgotten entry again when the leader resends it to a lagging follower", () => {
    const entries = Array.from({ length: 30_000 }, (_, at) => command(at + 1, 2));
    const again = append("n1", 2, [command(5, 2)], 30_000);
    expect(invariantsBrokenBy(append("n1", 2, entries, 30_000), again, append("n2", 3, [command(5, 3)]))).toEqual([]);
  });

  test("still checks the latest entry promptly after the commit index has jumped by a hundred million", {
    timeout: 5_000,
  }, () => {
    const long = 100_000_000;
    const early = append("n1", 2, [command(1, 2)], 1);
    const late = [heartbeat("n1", 2, long), append("n1", 2, [command(long, 2)], long)];
    expect(invariantsBrokenBy(...late, append("n2", 3, [command(long, 3)]))).toEqual(["committedEntries"]);
    expect(invariantsBrokenBy(early, ...late, append("n2", 3, [command(long, 3)]))).toEqual(["committedEntries"]);
  });
});

describe("the sentinel's check of applied entries", () => {
  const reported = (...digests: readonly string[]) => {
    const breaches: string[] = [];
    const sentinel = new Sentinel(({ law, what }) => breaches.push(`${law}: ${what}`));
    for (const [at, digest] of digests.entries())
      sentinel.handleApplied({ clusterId: "c1", member: memberOf(`n${at + 1}`), block: { from: 1, to: 256, digest } });
    return { breaches, sighted: sentinel.sighted };
  };

  test("accepts a range of entries that has the same hash on all nodes", () => {
    expect(reported("00", "00", "00")).toMatchObject({ breaches: [], sighted: { comparisons: 2 } });
  });

  test("reports two nodes whose hashes of the same range of entries differ, and names both", () => {
    expect(reported("00", "00", "01").breaches).toEqual([
      "appliedEntries: n3~inc-n3 has applied other entries from 1 to 256 than n1~inc-n1",
    ]);
  });
});

test("the sentinel reports how many frames, leaders and committed entries it has seen", () => {
  const sentinel = new Sentinel(() => {});
  for (const one of [heartbeat("n1", 4, 9), heartbeat("n2", 6, 12)]) sentinel.handle(one);
  expect(sentinel.sighted).toEqual({ frames: 2, term: 6, leaders: 2, committedIndex: 12, comparisons: 0 });
});
