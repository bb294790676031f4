/**
 * Election bugs that real Raft systems have shipped, replayed on the virtual cluster. After every step the lab checks
 * its invariants: one leader per term, one vote per term across restarts, and no answer before its write is durable.
 */
import { describe, expect, test } from "vitest";
import { Lab, memberOf } from "./lab.ts";
import type { LabOptions } from "./lab-node.ts";
import { flightsOf } from "./network.ts";

const THREE = ["n1", "n2", "n3"];
const FIVE = ["n1", "n2", "n3", "n4", "n5"];

const request = (lab: Lab): void => lab.settle(({ message }) => message.body.type.startsWith("preVote"));

/** Returns a connected cluster whose leader is n1. */
function ledByN1(options: Partial<LabOptions> = {}): Lab {
  const lab = new Lab({ ids: THREE, seed: 1, ...options });
  lab.connectAll();
  lab.run(400);
  expect(lab.leading()).toEqual(["n1"]);
  return lab;
}

/** Returns a cluster in which n1 and n3 both campaign in term 1. Their vote requests are still in flight. */
function twoCandidates(options: Partial<LabOptions> = {}): Lab {
  const lab = new Lab({ ids: THREE, seed: 1, promptDisk: true, ...options });
  lab.connectAll();
  lab.expire("n1");
  lab.expire("n3");
  for (const link of ["n1>n3", "n3>n1"]) lab.network.take(flightsOf(link));
  request(lab);
  expect([lab.state("n1").role.name, lab.state("n3").role.name]).toEqual(["candidate", "candidate"]);
  return lab;
}

test("a pre-candidate that returns to follower on the leader's heartbeat keeps the vote that it cast in that term", () => {
  const lab = twoCandidates();
  lab.deliver(flightsOf("n1>n2", "voteRequest"));
  lab.deliver(flightsOf("n2>n1"));
  expect(lab.leading()).toEqual(["n1"]);
  lab.expire("n2");
  expect(lab.state("n2")).toMatchObject({ term: 1, role: { name: "preCandidate" } });
  lab.deliver(flightsOf("n1>n2", "heartbeat"));
  expect(lab.state("n2")).toMatchObject({ term: 1, votedFor: memberOf("n1"), role: { name: "follower" } });
  lab.network.take(flightsOf("n2>n3"));
  lab.deliver(flightsOf("n3>n2", "voteRequest"));
  expect(lab.network.take(flightsOf("n2>n3")).map(({ message }) => message.body)).toEqual([
    { type: "voteResponse", granted: false, early: false },
  ]);
});

describe("a vote either survives a crash or was never sent", () => {
  test("after a power cut before the sync, the vote was not sent and the server may vote for another candidate", () => {
    const lab = twoCandidates({ promptDisk: false });
    lab.deliver(flightsOf("n1>n2", "voteRequest"));
    expect(lab.state("n2").votedFor).toEqual(memberOf("n1"));
    expect(lab.flights.filter(flightsOf("n2>n1", "voteResponse"))).toEqual([]);
    lab.restart("n2");
    lab.connect("n2");
    lab.persist("n3");
    lab.deliver(flightsOf("n3>n2", "voteRequest"));
    lab.persist("n2");
    lab.deliver(flightsOf("n2>n3"));
    expect(lab.leading()).toEqual(["n3"]);
  });

  test("after a power cut after the sync, the server keeps its vote and refuses another candidate", () => {
    const lab = twoCandidates();
    lab.deliver(flightsOf("n1>n2", "voteRequest"));
    lab.restart("n2");
    lab.connect("n2");
    lab.deliver(flightsOf("n3>n2", "voteRequest"));
    lab.deliver(flightsOf("n2>n3", "voteResponse"));
    expect(lab.state("n2").votedFor).toEqual(memberOf("n1"));
    expect(lab.leading()).toEqual([]);
  });
});

test("a voter that restarts with an empty disk counts as a different member: its vote is ignored, and it does not campaign", () => {
  const lab = new Lab({ ids: THREE, seed: 1, lasts: { n1: { index: 9, term: 0 }, n2: { index: 9, term: 0 } } });
  lab.connectAll();
  lab.run(3000);
  const term = lab.state("n2").term;
  lab.wipe("n2");
  lab.crash("n1");
  lab.connect("n2");
  lab.run(60_000);
  expect(lab.leading()).toEqual([]);
  expect(lab.state("n3").term).toBe(term);
  expect(lab.state("n3").ignored.otherIncarnation).toBeGreaterThan(0);
  expect(lab.state("n2").role.name).toBe("follower");
  lab.restart("n1");
  lab.connect("n1");
  lab.run(3000);
  expect(lab.leading()).toEqual(["n1"]);
});

describe("one broken link", () => {
  test("leader and term do not change when the leader and one follower cannot reach each other", () => {
    const lab = ledByN1();
    lab.network.cut("n1", "n3");
    lab.network.cut("n3", "n1");
    lab.run(60_000);
    expect(lab.leading()).toEqual(["n1"]);
    expect(THREE.map((id) => lab.state(id).term)).toEqual([1, 1, 1]);
  });

  test("leader and term do not change when only messages from the leader to one follower are lost", () => {
    const lab = ledByN1();
    lab.network.cut("n1", "n3");
    lab.run(60_000);
    expect(lab.leading()).toEqual(["n1"]);
    expect(lab.state("n1").term).toBe(1);
    lab.network.heal();
    lab.run(2000);
    expect(lab.state("n3")).toMatchObject({ term: 1, role: { name: "follower", leader: memberOf("n1") } });
  });

  test("a leader that can send but not receive steps down, and another server is elected", () => {
    const lab = ledByN1();
    lab.network.cut("n2", "n1");
    lab.network.cut("n3", "n1");
    lab.run(1200);
    expect(lab.leading()).toEqual([]);
    lab.run(2000);
    expect(lab.leading()).toHaveLength(1);
    expect(lab.leading()).not.toEqual(["n1"]);
    const changes = lab.changes.length;
    lab.run(60_000);
    expect(lab.changes.slice(changes).filter((line) => !line.includes("n1:"))).toEqual([]);
  });

  test("a leader that can receive but not send is replaced, and follows its successor without disrupting it", () => {
    const lab = ledByN1();
    lab.network.cut("n1", "n2");
    lab.network.cut("n1", "n3");
    lab.run(3000);
    const [successor = ""] = lab.leading();
    expect(["n2", "n3"]).toContain(successor);
    lab.run(60_000);
    expect(lab.leading()).toEqual([successor]);
    expect(lab.state("n1").role).toMatchObject({ name: "follower", leader: memberOf(successor) });
  });
});

describe("PreVote never locks a majority out", () => {
  const logs = [
    { index: 0, term: 0 },
    { index: 1, term: 1 },
    { index: 9, term: 1 },
    { index: 2, term: 5 },
  ];
  const pairs = logs.flatMap((ofA) => logs.filter(({ term }) => term <= 1).map((ofC) => [ofA, ofC] as const));

  test.each(pairs)(
    "the two surviving servers of three elect a leader, although one is in term 5 (last entry %o) and the other in term 1 (last entry %o)",
    (ofA, ofC) => {
      const lab = new Lab({
        ids: THREE,
        seed: 1,
        disks: { n1: { term: 5, votedFor: null }, n2: { term: 5, votedFor: null }, n3: { term: 1, votedFor: null } },
        lasts: { n1: ofA, n3: ofC },
      });
      lab.crash("n2");
      lab.connect("n1");
      lab.run(2000);
      lab.connect("n3");
      expect(lab.runUntil(() => lab.leading().length === 1, 3000)).toBe(true);
      expect(lab.state(lab.leading()[0] ?? "").term).toBe(6);
    },
  );

  test("after the leader of three servers crashes, one of the other two wins a PreVote", () => {
    const lab = ledByN1();
    lab.crash("n1");
    lab.expire("n2");
    lab.expire("n3");
    lab.deliver();
    lab.deliver();
    expect(["n2", "n3"].map((id) => lab.state(id).role.name)).toContain("candidate");
  });
});

test("duplicated vote replies elect nobody", () => {
  const lab = new Lab({ ids: FIVE, seed: 1, promptDisk: true });
  lab.connectAll();
  lab.expire("n1");
  request(lab);
  lab.deliver(flightsOf("n1>n2", "voteRequest"));
  for (let copies = 0; copies < 4; copies += 1) lab.network.duplicate(flightsOf("n2>n1", "voteResponse"));
  expect(lab.deliver(flightsOf("n2>n1", "voteResponse"))).toBe(16);
  expect(lab.leading()).toEqual([]);
  lab.deliver(flightsOf("n1>n3", "voteRequest"));
  lab.deliver(flightsOf("n3>n1", "voteResponse"));
  expect(lab.leading()).toEqual(["n1"]);
});

test("when the last terms are equal, the server with the shorter log is never elected", () => {
  for (let seed = 1; seed <= 20; seed += 1) {
    const disk = { term: 3, votedFor: null };
    const lab = new Lab({
      ids: THREE,
      seed,
      disks: { n1: disk, n2: disk, n3: disk },
      lasts: { n1: { index: 4, term: 3 }, n2: { index: 5, term: 3 }, n3: { index: 5, term: 3 } },
    });
    lab.connectAll();
    lab.run(5000);
    expect(lab.leading()).toHaveLength(1);
    expect(lab.leading()).not.toEqual(["n1"]);
  }
});

test("a burst of messages delayed for seconds changes neither the term nor the leader", () => {
  const lab = ledByN1();
  for (const id of ["n1", "n2"]) {
    lab.network.freeze(id, "n3");
    lab.network.freeze("n3", id);
  }
  lab.run(2900);
  expect(lab.state("n3").role.name).toBe("preCandidate");
  expect(lab.flights.length).toBeGreaterThan(20);
  const changes = lab.changes.length;
  lab.network.thaw(lab.nowMs);
  lab.run(10_000);
  expect(lab.changes.slice(changes).filter((line) => !line.includes("n3:"))).toEqual([]);
  expect(lab.changes.length - changes).toBeLessThanOrEqual(3);
  expect(lab.leading()).toEqual(["n1"]);
  expect(lab.state("n3")).toMatchObject({ term: 1, role: { name: "follower", leader: memberOf("n1") } });
});

test("a burst of delayed messages from and to a deposed leader does not restore its leadership", () => {
  const lab = ledByN1();
  for (const id of ["n2", "n3"]) {
    lab.network.freeze("n1", id);
    lab.network.freeze(id, "n1");
  }
  lab.run(2900);
  const [leader = ""] = lab.leading();
  expect(["n2", "n3"]).toContain(leader);
  expect(lab.state("n1").role.name).not.toBe("leader");
  expect(
    lab.flights.filter(({ message }) => message.from.id === "n1" && message.body.type === "heartbeat").length,
  ).toBeGreaterThan(5);
  const { term } = lab.state(leader);
  lab.network.thaw(lab.nowMs);
  lab.run(10_000);
  expect(lab.leading()).toEqual([leader]);
  expect(THREE.map((id) => lab.state(id).term)).toEqual([term, term, term]);
});

test("the leader does not change in ten minutes of 1% message loss and repeated pauses of a follower", () => {
  const lab = ledByN1({ ids: FIVE, lossRate: 0.01 });
  const changes = lab.changes.length;
  for (let second = 0; second < 600; second += 1) {
    const paused = FIVE[second % FIVE.length] ?? "n1";
    for (const id of FIVE) if (id !== paused) lab.network.freeze(id, paused);
    lab.run(200);
    lab.network.thaw(lab.nowMs);
    lab.run(800);
  }
  expect(lab.changes.slice(changes)).toEqual([]);
});

test("a candidate that crashes before its own vote is on disk may vote for another candidate in that term, never having led", () => {
  const lab = twoCandidates({ promptDisk: false });
  lab.deliver(flightsOf("n1>n2", "voteRequest"));
  lab.persist("n2");
  lab.deliver(flightsOf("n2>n1", "voteResponse"));
  expect(lab.state("n1").role.name).toBe("candidate");
  expect(lab.flights.filter(flightsOf(null, "heartbeat"))).toEqual([]);
  lab.restart("n1");
  lab.connect("n1");
  lab.persist("n3");
  lab.deliver(flightsOf("n3>n1", "voteRequest"));
  lab.persist("n1");
  lab.deliver(flightsOf("n1>n3", "voteResponse"));
  expect(lab.leading()).toEqual(["n3"]);
  expect(lab.invariants.leaders.get(1)).toEqual(memberOf("n3"));
});

describe("a delayed TimeoutNow", () => {
  test("that arrives after the transfer was abandoned, but in the same term, still makes its receiver the only leader", () => {
    const lab = ledByN1();
    lab.network.freeze("n1", "n3");
    lab.transfer("n1", "n3");
    const [late] = lab.network.take(flightsOf("n1>n3", "timeoutNow"));
    if (late === undefined) throw new Error("nothing was sent");
    lab.network.thaw(lab.nowMs);
    lab.run(5000);
    expect(lab.leading()).toEqual(["n1"]);
    lab.arrive(late);
    lab.run(2000);
    expect(lab.leading()).toEqual(["n3"]);
    expect(THREE.map((id) => lab.state(id).term)).toEqual([2, 2, 2]);
  });

  test("is ignored if it arrives in a later term, or if its receiver has restarted meanwhile", () => {
    const lab = ledByN1();
    lab.transfer("n1", "n3");
    const [late] = lab.network.take(flightsOf("n1>n3", "timeoutNow"));
    if (late === undefined) throw new Error("nothing was sent");
    lab.restart("n3");
    lab.arrive(late);
    lab.connect("n3");
    lab.arrive(late);
    expect(lab.state("n3").term).toBe(1);
    lab.transfer("n1", "n2");
    lab.run(1000);
    expect(lab.leading()).toEqual(["n2"]);
    lab.arrive(late);
    lab.run(1000);
    expect(lab.leading()).toEqual(["n2"]);
    expect(lab.state("n3").term).toBe(2);
  });
});
