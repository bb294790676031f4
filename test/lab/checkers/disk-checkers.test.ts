/**
 * The checkers that compare the messages, state and decisions of servers with what their disks have
 * confirmed, and with each other.
 */
import { beforeEach, describe, expect, test } from "vitest";
import { DurableState, isMajority } from "../../../src/lab/checkers/durable-state.ts";
import { Ledger } from "../../../src/lab/checkers/ledger.ts";
import { MajorityBacking } from "../../../src/lab/checkers/majority-backing.ts";
import { OwnCommitFirst } from "../../../src/lab/checkers/own-commit-first.ts";
import { PersistBeforeReply } from "../../../src/lab/checkers/persist-before-reply.ts";
import { QuorumContact } from "../../../src/lab/checkers/quorum-contact.ts";
import { Reads } from "../../../src/lab/checkers/reads.ts";
import { Snapshots } from "../../../src/lab/checkers/snapshots.ts";
import { VerifiedIndex } from "../../../src/lab/checkers/verified-index.ts";
import type { Entry } from "../../../src/lib/raft/core/entry.ts";
import { append } from "../../../src/lib/raft/core/log.ts";
import type { Body, Message } from "../../../src/lib/raft/core/message.ts";
import { DEFAULT_TIMING, type Member } from "../../../src/lib/raft/core/types.ts";
import type { Recovered, StorageBatch } from "../../../src/lib/raft/ports/storage.ts";
import { entry, MEMBERS, view } from "./views.ts";

let found: string[] = [];
const report = (violation: string): void => void found.push(violation);
beforeEach(() => {
  found = [];
});

const member = (id: string, incarnation = id.repeat(16)): Member => ({ id, incarnation });
const nothing: StorageBatch = { formation: null, hardState: null, entries: [], restartFrom: null };
const vote = (term: number, id: string): StorageBatch => ({ ...nothing, hardState: { term, votedFor: member(id) } });
const log = (...entries: Entry[]): StorageBatch => ({ ...nothing, entries });

function disks(written: Readonly<Record<string, readonly StorageBatch[]>>): DurableState {
  const durable = new DurableState();
  for (const [id, batches] of Object.entries(written))
    for (const batch of batches) {
      durable.writing(member(id), batch);
      durable.written(member(id), batch);
    }
  return durable;
}

const recovered = (entries: readonly Entry[], term = 3, votedFor: string | null = "n1"): Recovered => ({
  identity: { clusterName: "c", nodeId: "n1", incarnation: "n1".repeat(16) },
  formation: null,
  hardState: { term, votedFor: votedFor === null ? null : member(votedFor) },
  base: { index: 0, term: 0 },
  entries,
  tornBytes: 0,
});

const NO_SNAPSHOT = { index: 0, term: 0 };

describe("the checkers' model of each node's disk", () => {
  test("drops the old entries from the index at which new ones are written, and treats entries in a snapshot as stored", () => {
    const durable = disks({ n1: [log(entry(1, 1), entry(2, 1), entry(3, 1)), log(entry(2, 2))] });
    expect([1, 2, 3].map((index) => durable.termAt(member("n1"), index))).toEqual([1, 2, null]);
    durable.snapshot(member("n1"), { index: 2, term: 2 });
    expect(durable.termAt(member("n1"), 1)).toBe("inSnapshot");
    durable.written(member("n1"), { ...nothing, restartFrom: { index: 7, term: 3 } });
    expect([6, 7, 8].map((index) => durable.holds(member("n1"), index, 3))).toEqual([true, true, false]);
  });

  test("keeps a separate disk for each incarnation", () => {
    const durable = disks({ n1: [vote(3, "n2"), log(entry(1, 1))] });
    expect(durable.holds(member("n1", "new"), 1, 1)).toBe(false);
    expect(durable.voteOf(member("n1", "new"), 3)).toBeNull();
    expect(durable.voteOf(member("n1"), 3)).toEqual(member("n2"));
  });

  const before = { n1: [vote(3, "n1"), log(entry(1, 1), entry(2, 3))] };

  test("accepts a restarted node that finds a write on its disk which was never confirmed", () => {
    const durable = disks(before);
    durable.writing(member("n1"), log(entry(2, 4)));
    expect(durable.found(member("n1"), recovered([entry(1, 1), entry(2, 4)], 4, null), NO_SNAPSHOT)).toBeNull();
  });

  test.each<[string, Recovered, string]>([
    ["the term", recovered([entry(1, 1), entry(2, 3)], 2), "term 3 and the vote for n1 were confirmed"],
    ["the vote", recovered([entry(1, 1), entry(2, 3)], 3, null), "term 3 and the vote for n1 were confirmed"],
    ["an entry", recovered([entry(1, 1)]), "the entry 2:t3 was confirmed, and is not found"],
    ["which entry it was", recovered([entry(1, 1), entry(2, 2)]), "the entry 2:t3 was confirmed, and is not found"],
  ])("reports a restarted node that has lost %s", (_, now, what) => {
    expect(disks(before).found(member("n1"), now, NO_SNAPSHOT)).toContain(what);
  });

  test("reports a restarted node that has lost a snapshot whose write was confirmed", () => {
    const durable = disks({});
    durable.snapshot(member("n1"), { index: 9, term: 1 });
    expect(durable.found(member("n1"), recovered([]), { index: 4, term: 1 })).toContain(
      "a snapshot up to 9 was confirmed",
    );
  });

  test("lets a restarted node lack the entries after its snapshot only if the snapshot conflicts with its log", () => {
    const found = (term: number): string | null =>
      disks(before).found(member("n1"), { ...recovered([]), base: { index: 1, term } }, { index: 1, term });
    expect(found(2)).toBeNull();
    expect(found(1)).toBe("the entry 2:t3 was confirmed, and is not found");
  });

  test("requires a majority of both the new and the old voters in a joint configuration", () => {
    const joint = { ...MEMBERS, outgoing: ["n3", "n4", "n5"].map((id) => member(id)) };
    const among =
      (...ids: string[]) =>
      ({ id }: Member): boolean =>
        ids.includes(id);
    expect(isMajority(MEMBERS, among("n1", "n2"))).toBe(true);
    expect(isMajority(MEMBERS, among("n1"))).toBe(false);
    expect(isMajority(joint, among("n1", "n2", "n3"))).toBe(false);
    expect(isMajority(joint, among("n1", "n3", "n4"))).toBe(true);
  });
});

describe("the checker that elections and commits have a majority on disk", () => {
  const led = (commitIndex: number) =>
    view("n1#1", { term: 3, leads: true, commitIndex, entries: [entry(1, 1), entry(2, 3)] });
  const elected = { n1: [vote(3, "n1")], n2: [vote(3, "n1")] };

  test("accepts a leader and a commit that the disks of a majority back", () => {
    const durable = disks(elected);
    const checker = new MajorityBacking(report, durable);
    checker.check(led(0));
    for (const id of ["n2", "n3"]) durable.written(member(id), log(entry(1, 1), entry(2, 3)));
    checker.check(led(2));
    expect(found).toEqual([]);
  });

  test.each<[string, DurableState]>([
    ["only its own vote", disks({ n1: [vote(3, "n1")] })],
    ["a vote for another", disks({ n1: [vote(3, "n1")], n2: [vote(3, "n3")] })],
    [
      "a vote for another incarnation of its id",
      disks({ n1: [vote(3, "n1")], n2: [{ ...nothing, hardState: { term: 3, votedFor: member("n1", "new") } }] }),
    ],
    ["a vote in another term", disks({ n1: [vote(3, "n1")], n2: [vote(2, "n1")] })],
  ])("reports a leader that lacks a majority, because the disks show %s", (_, durable) => {
    new MajorityBacking(report, durable).check(led(0));
    expect(found).toEqual(["n1#1 leads term 3, for which no majority has voted"]);
  });

  const sent = (term: number, to: string, granted = true): Message => ({
    from: member("n2"),
    to,
    term,
    body: { type: "voteResponse", granted, early: false, candidate: member(to).incarnation },
  });

  test("still counts a vote after the voter has stored a later term in its place", () => {
    const durable = disks({ n1: [vote(3, "n1")], n2: [vote(4, "n3")] });
    durable.onSend(sent(3, "n1"));
    new MajorityBacking(report, durable).check(led(0));
    expect(found).toEqual([]);
  });

  test("does not count a refused vote", () => {
    const durable = disks({ n1: [vote(3, "n1")], n2: [vote(4, "n3")] });
    durable.onSend(sent(3, "n1", false));
    new MajorityBacking(report, durable).check(led(0));
    expect(found).toEqual(["n1#1 leads term 3, for which no majority has voted"]);
  });

  test.each<[string, DurableState]>([
    ["is not on the disk", disks({ n1: [vote(3, "n1")], n2: [vote(2, "n1")] })],
    ["the disk has given to another", disks({ n1: [vote(3, "n1")], n2: [vote(3, "n3"), vote(4, "n3")] })],
  ])("does not count a granted vote that %s", (_, durable) => {
    durable.onSend(sent(3, "n1"));
    new MajorityBacking(report, durable).check(led(0));
    expect(found).toEqual(["n1#1 leads term 3, for which no majority has voted"]);
  });

  test.each<[string, StorageBatch]>([
    ["one copy", nothing],
    ["a copy of another entry", log(entry(1, 1), entry(2, 2))],
  ])("reports a leader that commits an entry which only it has stored (on the disks: %s)", (_, other) => {
    const durable = disks(elected);
    const checker = new MajorityBacking(report, durable);
    checker.check(led(0));
    durable.written(member("n1"), log(entry(1, 1), entry(2, 3)));
    durable.written(member("n2"), other);
    checker.check(led(2));
    expect(found).toEqual(["n1#1 leads term 3 and commits 2:t3, which no majority holds"]);
  });

  test("does not check entries that were committed before the node became leader", () => {
    new MajorityBacking(report, disks(elected)).check(led(1));
    expect(found).toEqual([]);
  });
});

describe("the persist-before-reply checker", () => {
  const sent = (body: Body, term = 3): Message => ({ from: member("n1"), to: "n2", term, body });
  const { state } = view("n1#1", { term: 3, entries: [entry(1, 1), entry(2, 3)] });
  const granted = sent({ type: "voteResponse", granted: true, early: false });
  const acked = sent({ type: "appendAck", matchIndex: 2 });
  const kept = disks({ n1: [vote(3, "n2"), log(entry(1, 1), entry(2, 3))] });

  test("accepts responses whose term, vote and entries are on disk, and any request", () => {
    const checker = new PersistBeforeReply(report, kept);
    for (const one of [granted, acked]) checker.onSend("n1#1", one, state);
    checker.onSend("n1#1", sent({ type: "timeoutNow" }, 9), state);
    checker.check(view("n1#1", { term: 3, entries: [entry(1, 1), entry(2, 3)] }));
    expect(found).toEqual([]);
  });

  test.each<[string, Message, DurableState, string]>([
    ["term", sent({ type: "appendRefusal", prevIndex: 1, hint: { index: 0, term: 0 } }, 4), kept, "its disk has 3"],
    ["vote", granted, disks({ n1: [vote(3, "n3")] }), "its disk has n3"],
    ["entry", acked, disks({ n1: [vote(3, "n2"), log(entry(1, 1))] }), "its disk has less"],
    ["right entry", acked, disks({ n1: [vote(3, "n2"), log(entry(1, 1), entry(2, 2))] }), "its disk has t2"],
  ])("reports a response that is sent without the %s on disk", (_, message, durable, what) => {
    new PersistBeforeReply(report, durable).onSend("n1#1", message, state);
    expect(found).toEqual([expect.stringContaining(what)]);
  });

  test("accepts a delayed acknowledgement of an older term, although the acknowledged entries have since been overwritten", () => {
    const later = view("n1#1", { term: 4, entries: [] }).state;
    new PersistBeforeReply(report, disks({ n1: [vote(4, "n2")] })).onSend("n1#1", acked, later);
    expect(found).toEqual([]);
  });

  test("reports an entry that is treated as durable before the disk confirms it", () => {
    new PersistBeforeReply(report, disks({ n1: [log(entry(1, 1), entry(2, 2))] })).check(
      view("n1#1", { term: 3, entries: [entry(1, 1), entry(2, 3)] }),
    );
    expect(found).toEqual(["n1#1 treats 2:t3 as durable, but its disk has not confirmed it"]);
  });
});

describe("the checker of verifiedIndex, up to which a follower's log must match the leader's", () => {
  const looked = (verifiedIndex: number, ...entries: Entry[]): string[] => {
    const checker = new VerifiedIndex(report);
    checker.check(view("n1#1", { term: 3, leads: true, entries: [entry(1, 1), entry(2, 3)] }));
    const follower = view("n2#1", { term: 3, entries });
    follower.state.verifiedIndex = verifiedIndex;
    checker.check(follower);
    return found;
  };

  test("accepts a log that matches up to that index, whatever follows", () => {
    expect(looked(2, entry(1, 1), entry(2, 3), entry(3, 2))).toEqual([]);
    expect(looked(1, entry(1, 1), entry(2, 2))).toEqual([]);
    expect(looked(0, entry(1, 2))).toEqual([]);
  });

  test.each<[string, number, Entry[], string]>([
    ["another's entry", 2, [entry(1, 1), entry(2, 2)], "n1#1, its leader, holds t3"],
    ["more than the leader has", 3, [entry(1, 1), entry(2, 3), entry(3, 2)], "n1#1, its leader, has none there"],
    ["more than there is", 2, [entry(1, 1)], "its log ends at 1"],
  ])("reports a verifiedIndex that covers %s", (_, verifiedIndex, entries, what) => {
    expect(looked(verifiedIndex, ...entries)).toEqual([expect.stringContaining(what)]);
  });
});

describe("the snapshot checker", () => {
  const ledger = new Ledger();
  ledger.add({ type: "configuration", index: 1, term: 1, configuration: MEMBERS }, 1, "n1#1");
  ledger.add(entry(2, 2), 2, "n1#1");
  const withSnapshot = (index: number, term: number, configuration = MEMBERS) => {
    const seen = view("n1#1", { term: 3, entries: [] });
    seen.state.snapshot = { last: { index, term }, configuration, bytes: 1 };
    return seen;
  };

  test("accepts successive snapshots of committed entries", () => {
    const checker = new Snapshots(report, ledger);
    for (const seen of [withSnapshot(1, 1), withSnapshot(2, 2), withSnapshot(2, 2)]) checker.check(seen);
    expect(found).toEqual([]);
  });

  test.each<[string, ReturnType<typeof withSnapshot>[], string]>([
    ["with a wrong term", [withSnapshot(2, 3)], "n1#1 has a snapshot up to 2:t3, and n1#1 committed 2:t2 no-op"],
    ["with other members", [withSnapshot(2, 2, { ...MEMBERS, voters: [] })], "with other members"],
    ["that goes back", [withSnapshot(2, 2), withSnapshot(1, 1)], "has a snapshot up to 1, and had one up to 2"],
  ])("reports a snapshot %s", (_, seen, what) => {
    const checker = new Snapshots(report, ledger);
    for (const one of seen) checker.check(one);
    expect(found).toEqual([expect.stringContaining(what)]);
  });
});

describe("the read checker", () => {
  test("reports a read that misses an entry committed before the read began, but lets it miss later entries", () => {
    const ledger = new Ledger();
    ledger.add(entry(1, 1), 1, "n1#1");
    const served = new Reads(report, ledger).begin("n2#1");
    ledger.add(entry(2, 1), 1, "n1#1");
    served(1);
    expect(found).toEqual([]);
    served(0);
    expect(found).toEqual(["n2#1 serves a read at index 0, but index 1 was committed before the read was requested"]);
  });
});

describe("the checker that a leader commits before it changes members", () => {
  const change: Entry = { type: "configuration", index: 2, term: 3, configuration: MEMBERS };
  const led = (commitIndex: number, leads = true) => {
    const seen = view("n1#1", { term: 3, leads, commitIndex, entries: [] });
    append(seen.state.log, [entry(1, 3), change]);
    return seen;
  };

  test("accepts a change by a leader that has committed in its term, and any change in a follower's log", () => {
    const checker = new OwnCommitFirst(report);
    checker.check(led(1));
    checker.check(led(0, false));
    expect(found).toEqual([]);
  });

  test("reports a change by a leader that has not committed in its term", () => {
    new OwnCommitFirst(report).check(led(0));
    expect(found).toEqual(["n1#1 leads term 3 and changes members at 2, before it has committed 1"]);
  });
});

describe("the quorum contact checker", () => {
  const { heartbeatMs } = DEFAULT_TIMING;
  const { state } = view("n1#1", { term: 3, leads: true, entries: [] });
  const beat: Message = {
    from: member("n1"),
    to: null,
    term: 3,
    body: { type: "heartbeat", round: 1, commitIndex: 0 },
  };
  const ack: Message = {
    from: member("n2"),
    to: "n1",
    term: 3,
    body: { type: "heartbeatAck", round: 1, verifiedIndex: 0, matchIndex: 0, priority: 0 },
  };
  const lead = (beats: number, isAnswered: (beat: number) => boolean): string[] => {
    const checker = new QuorumContact(report, DEFAULT_TIMING);
    for (let count = 0; count < beats; count++) {
      checker.onSend("n1#1", beat, state, count * heartbeatMs);
      if (isAnswered(count)) checker.onSend("n2#1", ack, null, count * heartbeatMs + 1);
    }
    return found;
  };

  test("accepts a leader that gets responses from a majority, or has lacked them only briefly", () => {
    expect(lead(200, () => true)).toEqual([]);
    expect(lead(15, () => false)).toEqual([]);
  });

  test("reports a leader that keeps leading without responses from a majority", () => {
    expect(lead(50, (count) => count < 5)).toEqual([
      "n1#1 still leads term 3, although no majority has responded for a long time",
    ]);
  });
});
