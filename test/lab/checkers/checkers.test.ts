/**
 * Each checker of a safety property is tested with node states that satisfy the property, and with some that violate
 * it.
 */
import { beforeEach, describe, expect, test } from "vitest";
import { ClientOutcomes } from "../../../src/lab/checkers/client-outcomes.ts";
import { Commitment } from "../../../src/lab/checkers/commitment.ts";
import { ElectionSafety } from "../../../src/lab/checkers/election-safety.ts";
import type { KvOperation, KvOutcome } from "../../../src/lab/checkers/history.ts";
import { LeaderAppendOnly } from "../../../src/lab/checkers/leader-append-only.ts";
import { LeaderCompleteness } from "../../../src/lab/checkers/leader-completeness.ts";
import { LeaderLeases } from "../../../src/lab/checkers/leases.ts";
import { Ledger } from "../../../src/lab/checkers/ledger.ts";
import { LogMatching } from "../../../src/lab/checkers/log-matching.ts";
import { OneChange } from "../../../src/lab/checkers/one-change.ts";
import { OneVote } from "../../../src/lab/checkers/one-vote.ts";
import { RestartMemory } from "../../../src/lab/checkers/restart-memory.ts";
import type { ServerView } from "../../../src/lab/checkers/server-view.ts";
import { StateMachineSafety } from "../../../src/lab/checkers/state-machine-safety.ts";
import type { Entry } from "../../../src/lib/raft/core/entry.ts";
import { append, compactTo } from "../../../src/lib/raft/core/log.ts";
import type { Message } from "../../../src/lib/raft/core/message.ts";
import { command, entry, MEMBERS, view } from "./views.ts";

let found: string[] = [];
const report = (violation: string): void => void found.push(violation);
beforeEach(() => {
  found = [];
});

describe("the election safety checker", () => {
  test("accepts one leader per term, however often it is checked", () => {
    const checker = new ElectionSafety(report);
    checker.check(view("n1#1", { term: 3, leads: true, entries: [] }));
    checker.check(view("n1#1", { term: 3, leads: true, entries: [] }));
    checker.check(view("n2#1", { term: 4, leads: true, entries: [] }));
    expect(found).toEqual([]);
  });

  test.each(["n2#1", "n1#2"])(
    "reports a violation if the process %s leads a term that another process has already led",
    (instance) => {
      const checker = new ElectionSafety(report);
      checker.check(view("n1#1", { term: 3, leads: true, entries: [] }));
      checker.leads(instance, 3);
      expect(found).toEqual([`n1#1 and ${instance} both lead term 3`]);
    },
  );
});

describe("the one-vote checker", () => {
  const grant = (to: string, term: number, incarnation = "a", granted = true): Message => ({
    from: { id: "n1", incarnation },
    to,
    term,
    body: { type: "voteResponse", granted, early: false, candidate: "1" },
  });

  test("accepts a repeated vote, and a refusal to another candidate", () => {
    const checker = new OneVote(report);
    for (const sent of [
      grant("n2", 3),
      grant("n2", 3),
      grant("n3", 3, "a", false),
      grant("n3", 4),
      grant("n3", 3, "b"),
    ])
      checker.onSend(sent);
    expect(found).toEqual([]);
  });

  test("reports votes for two candidates in one term", () => {
    const checker = new OneVote(report);
    checker.onSend(grant("n2", 3));
    checker.onSend(grant("n3", 3));
    expect(found).toEqual([expect.stringContaining("votes for n3~1 in term 3, in which it has voted for n2~1")]);
  });

  test("reports two votes in one term for candidates that have the same id but different incarnations", () => {
    const checker = new OneVote(report);
    const first = grant("n2", 3);
    checker.onSend(first);
    checker.onSend({ ...first, body: { ...first.body, candidate: "2" } });
    expect(found).toEqual([expect.stringContaining("votes for n2~2 in term 3, in which it has voted for n2~1")]);
  });
});

describe("the leader append-only checker", () => {
  test("accepts a leader that appends entries and compacts its log", () => {
    const checker = new LeaderAppendOnly(report);
    const seen = view("n1#1", { term: 3, leads: true, entries: [entry(1, 3)] });
    checker.check(seen);
    append(seen.state.log, [entry(2, 3), entry(3, 3)]);
    checker.check(seen);
    compactTo(seen.state.log, 3);
    checker.check(seen);
    expect(found).toEqual([]);
  });

  test("reports a leader that removes an entry", () => {
    const checker = new LeaderAppendOnly(report);
    checker.check(view("n1#1", { term: 3, leads: true, entries: [entry(1, 3), entry(2, 3)] }));
    checker.check(view("n1#1", { term: 3, leads: true, entries: [entry(1, 3)] }));
    expect(found).toEqual(["n1#1 leads term 3 and removes 2:t3 from its log"]);
  });
});

describe("the log matching checker", () => {
  test("accepts logs whose last entries differ in term", () => {
    const checker = new LogMatching(report);
    checker.check(view("n1#1", { term: 3, entries: [entry(1, 1), entry(2, 2)] }));
    checker.check(view("n2#1", { term: 3, entries: [entry(1, 1), entry(2, 3)] }));
    expect(found).toEqual([]);
  });

  test.each([
    ["of the same log", 1, []],
    ["of another, where the end stays as it was", 3, [expect.stringContaining("n2#1 holds 2:t2 no-op after t3")]],
  ])("checks a node's entries again after its log is compacted to a snapshot %s", (_, term, expected) => {
    const checker = new LogMatching(report);
    const follower = view("n2#1", { term: 3, entries: [entry(1, 1), entry(2, 2)] });
    checker.check(follower);
    compactTo(follower.state.log, 1);
    follower.state.log.base = { index: 1, term };
    checker.check(follower);
    expect(found).toEqual(expected);
  });

  const otherMembers: Entry = { type: "configuration", index: 2, term: 2, configuration: { ...MEMBERS, leaseMs: 7 } };
  const members: Entry = { ...otherMembers, configuration: MEMBERS };

  test.each<[string, Entry, Entry]>([
    ["a no-op and a command", entry(2, 2), command(2, 2, "a")],
    ["a command and a no-op", command(2, 2, "a"), entry(2, 2)],
    ["a configuration and a command", members, command(2, 2, "a")],
    ["two configurations", members, otherMembers],
  ])("reports %s at the same index and term", (_, one, other) => {
    const checker = new LogMatching(report);
    checker.check(view("n1#1", { term: 3, entries: [entry(1, 1), one] }));
    checker.check(view("n2#1", { term: 3, entries: [entry(1, 1), other] }));
    expect(found).toHaveLength(1);
  });

  test("accepts two equal copies of a configuration entry", () => {
    const checker = new LogMatching(report);
    checker.check(view("n1#1", { term: 3, entries: [entry(1, 1), members] }));
    checker.check(view("n2#1", { term: 3, entries: [entry(1, 1), structuredClone(members)] }));
    expect(found).toEqual([]);
  });

  test.each<[string, Entry[]]>([
    ["another command under the same index and term", [entry(1, 1), command(2, 2, "b")]],
    ["another entry before the same one", [entry(1, 2), command(2, 2, "a")]],
  ])("reports two logs that disagree, where the second has %s", (_, entries) => {
    const checker = new LogMatching(report);
    checker.check(view("n1#1", { term: 3, entries: [entry(1, 1), command(2, 2, "a")] }));
    checker.check(view("n2#1", { term: 3, entries }));
    expect(found).toHaveLength(1);
  });
});

describe("the commitment checker", () => {
  const committed = (instance: string, commitIndex: number, ...entries: Entry[]): ServerView =>
    view(instance, { term: 3, commitIndex, entries });

  test("accepts nodes that commit the same entries at different times", () => {
    const checker = new Commitment(report, new Ledger());
    checker.check(committed("n1#1", 2, entry(1, 1), entry(2, 1)));
    checker.check(committed("n2#1", 1, entry(1, 1), entry(2, 2)));
    expect(found).toEqual([]);
  });

  test("reports two nodes that commit different entries at one index", () => {
    const checker = new Commitment(report, new Ledger());
    checker.check(committed("n1#1", 2, entry(1, 1), entry(2, 1)));
    checker.check(committed("n2#1", 2, entry(1, 1), entry(2, 2)));
    expect(found).toEqual(["n2#1 commits 2:t2 no-op, and n1#1 committed 2:t1 no-op"]);
  });

  test("reports a commitIndex and a term that decrease", () => {
    const checker = new Commitment(report, new Ledger());
    checker.check(committed("n1#1", 2, entry(1, 1), entry(2, 1)));
    checker.check(view("n1#1", { term: 2, commitIndex: 1, entries: [entry(1, 1)] }));
    expect(found).toHaveLength(2);
  });

  test("lets a leader commit an entry of an older term only together with one of its own term", () => {
    const shape = (commitIndex: number) => ({ term: 3, leads: true, commitIndex, entries: [entry(1, 2), entry(2, 3)] });
    const good = new Commitment(report, new Ledger());
    good.check(view("n1#1", shape(0)));
    good.check(view("n1#1", shape(2)));
    expect(found).toEqual([]);
    const bad = new Commitment(report, new Ledger());
    bad.check(view("n1#1", shape(0)));
    bad.check(view("n1#1", shape(1)));
    expect(found).toEqual(["n1#1 leads term 3 and commits 1, an entry of term 2"]);
  });

  test("accepts that a new leader starts with committed entries of older terms", () => {
    const checker = new Commitment(report, new Ledger());
    checker.check(committed("n1#1", 0, entry(1, 1)));
    checker.check(view("n1#1", { term: 4, leads: true, commitIndex: 1, entries: [entry(1, 1)] }));
    expect(found).toEqual([]);
  });
});

describe("the checker of one membership change at a time", () => {
  const members = (index: number): Entry => ({ type: "configuration", index, term: 3, configuration: MEMBERS });
  const looked = (leads: boolean): string[] => {
    const ledger = new Ledger();
    ledger.add(members(1), 3, "n1#1");
    const shown = view("n1#1", { term: 3, leads, entries: [] });
    append(shown.state.log, [members(1), members(2)]);
    const checker = new OneChange(report, ledger);
    checker.check(shown);
    expect(found).toEqual([]);
    append(shown.state.log, [members(3)]);
    checker.check(shown);
    return found;
  };

  test("reports two uncommitted changes in a leader's log", () => {
    expect(looked(true)).toEqual(["n1#1 leads term 3 with changes of members at 2 and 3, none of them committed"]);
  });

  test("accepts two uncommitted changes in a follower's log", () => {
    expect(looked(false)).toEqual([]);
  });
});

describe("the leader completeness checker", () => {
  const ledgerOf = (inTerm: number): Ledger => {
    const ledger = new Ledger();
    ledger.add(entry(1, 1), inTerm, "n1#1");
    ledger.add(entry(2, 2), inTerm, "n1#1");
    return ledger;
  };

  test("accepts a later leader with all committed entries, and an earlier leader without them", () => {
    new LeaderCompleteness(report, ledgerOf(2)).check(
      view("n2#1", { term: 3, leads: true, entries: [entry(1, 1), entry(2, 2)] }),
    );
    new LeaderCompleteness(report, ledgerOf(5)).check(view("n2#1", { term: 3, leads: true, entries: [entry(1, 1)] }));
    expect(found).toEqual([]);
  });

  test("reports a later leader that lacks a committed entry", () => {
    new LeaderCompleteness(report, ledgerOf(2)).check(view("n2#1", { term: 3, leads: true, entries: [entry(1, 1)] }));
    expect(found).toEqual([expect.stringContaining("n2#1 leads term 3 without 2:t2 no-op")]);
  });
});

describe("the checker of a restarted node's state", () => {
  const from = { id: "n1", incarnation: "n1".repeat(16) };
  const vote = (term: number): Message => ({
    from,
    to: "n2",
    term,
    body: { type: "voteResponse", granted: true, early: false },
  });
  const ack = (term: number, matchIndex: number): Message => ({
    from,
    to: "n2",
    term,
    body: { type: "appendAck", matchIndex },
  });
  const startsWith = (
    sent: readonly Message[],
    term: number,
    votedFor: string | null,
    entries: Entry[] = [],
  ): string[] => {
    const checker = new RestartMemory(report);
    for (const one of sent) checker.onSend(one);
    const { state } = view("n1#2", { term, entries });
    checker.starts("n1#2", { ...state, votedFor: votedFor === null ? null : { id: votedFor, incarnation: "x" } });
    return found;
  };

  test("accepts a node that kept its term, its vote and its acknowledged entries", () => {
    expect(startsWith([vote(3), ack(3, 2)], 3, "n2", [entry(1, 1), entry(2, 3)])).toEqual([]);
  });

  test("accepts a node that has moved on to a later term without the vote or entries of the earlier term", () => {
    expect(startsWith([vote(3), ack(3, 2)], 4, null)).toEqual([]);
    expect(startsWith([ack(3, 2), vote(4)], 4, "n2")).toEqual([]);
  });

  test.each([
    ["its term", 2, null, [entry(1, 1), entry(2, 3)], "n1#2 starts in term 2, but has responded in term 3"],
    ["its vote", 3, null, [entry(1, 1), entry(2, 3)], "n1#2 starts in term 3 without its vote for n2"],
    ["for whom it was", 3, "n3", [entry(1, 1), entry(2, 3)], "n1#2 starts in term 3 without its vote for n2"],
    ["an entry", 3, "n2", [entry(1, 1)], "n1#2 starts with a log up to 1, but has acknowledged 2 in this term"],
  ] as const)("reports a node that has forgotten %s", (_what, term, votedFor, entries, problem) => {
    expect(startsWith([vote(3), ack(3, 2)], term, votedFor, [...entries])).toEqual([problem]);
  });
});

describe("the state machine safety checker", () => {
  const bytes = (text: string): Uint8Array => Buffer.from(text);

  test("accepts the same commands at the same indexes, also after a snapshot is restored", () => {
    const checker = new StateMachineSafety(report);
    checker.executes("n1#1", 2, bytes("a"), bytes("r"));
    checker.applied("n1#1", 3);
    checker.executes("n1#1", 4, bytes("b"), bytes("r"));
    checker.restored("n2#1");
    checker.executes("n2#1", 4, bytes("b"), bytes("r"));
    expect(found).toEqual([]);
    expect([...checker.commands()].map(({ index }) => index)).toEqual([2, 4]);
  });

  test.each<[string, (checker: StateMachineSafety) => void]>([
    ["another command", (checker) => checker.executes("n2#1", 2, bytes("b"), bytes("r"))],
    ["another result", (checker) => checker.executes("n2#1", 2, bytes("a"), bytes("s"))],
    ["nothing", (checker) => checker.applied("n2#1", 2)],
    ["a command where others executed none", (checker) => checker.executes("n2#1", 1, bytes("a"), bytes("r"))],
    ["one a second time", (checker) => checker.executes("n1#1", 2, bytes("a"), bytes("r"))],
  ])("reports a node that executes %s", (_, breaks) => {
    const checker = new StateMachineSafety(report);
    checker.executes("n1#1", 2, bytes("a"), bytes("r"));
    breaks(checker);
    expect(found.length).toBeGreaterThan(0);
  });
});

describe("the lease checker", () => {
  test("accepts nodes that hold the lease one after another", () => {
    const checker = new LeaderLeases(report);
    checker.held("n1#1", 1, 2);
    checker.held("n1#1", 2, 4);
    checker.held("n2#1", 4, 6);
    checker.held("n1#1", 6, 7);
    expect(found).toEqual([]);
  });

  test("reports two overlapping leases even if they are recorded out of order", () => {
    const checker = new LeaderLeases(report);
    checker.held("n2#1", 5, 9);
    checker.held("n1#1", 1, 6);
    expect(found).toEqual(["n1#1 and n2#1 both hold a lease from 5.000 to 6.000 ms"]);
  });

  test("reports only one violation when two nodes hold the lease at the same time", () => {
    const checker = new LeaderLeases(report);
    checker.held("n1#1", 1, 2);
    checker.held("n1#1", 2, 4);
    checker.held("n2#1", 3, 6);
    checker.held("n2#1", 3.5, 3.6);
    expect(found).toEqual(["n1#1 and n2#1 both hold a lease from 3.000 to 4.000 ms"]);
  });
});

describe("the checker of client outcomes", () => {
  const put = (outcome: KvOutcome): KvOperation => ({
    client: "c1",
    key: "k",
    call: { type: "put", value: "x" },
    isStale: false,
    startMs: 0,
    endMs: 1,
    outcome,
  });
  const executed = { key: "k", value: "x", revision: 5 };

  test.each<[string, KvOutcome, (typeof executed)[]]>([
    ["acknowledged and executed", { type: "done", revision: 5 }, [executed]],
    ["refused and not executed", { type: "refused", code: "NO_LEADER" }, []],
    ["unknown and executed", { type: "unknown" }, [executed]],
    ["unknown and not executed", { type: "unknown" }, []],
    [
      "the same value under another key",
      { type: "done", revision: 5 },
      [executed, { ...executed, key: "l", revision: 6 }],
    ],
  ])("accepts a write: %s", (_, outcome, writes) => {
    new ClientOutcomes(report).finish([put(outcome)], writes);
    expect(found).toEqual([]);
  });

  test.each<[string, KvOutcome, (typeof executed)[], string]>([
    ["acknowledged and lost", { type: "done", revision: 5 }, [], "an acknowledged write is not in"],
    ["acknowledged elsewhere", { type: "done", revision: 4 }, [executed], "an acknowledged write is not in"],
    ["refused and executed", { type: "refused", code: "NO_LEADER" }, [executed], "a refused write was executed"],
    ["executed twice", { type: "unknown" }, [executed, { ...executed, revision: 9 }], "executed 2 times: at 5, 9"],
  ])("reports a write: %s", (_, outcome, writes, what) => {
    new ClientOutcomes(report).finish([put(outcome)], writes);
    expect(found).toEqual([expect.stringContaining(what)]);
  });

  test("reports a stale read of a value that was never written", () => {
    const read = { type: "read", value: "y", revision: 3 } as const;
    new ClientOutcomes(report).finish([{ ...put(read), call: { type: "get" }, isStale: true }], [executed]);
    expect(found).toEqual([expect.stringContaining("a value that was never written")]);
  });
});
