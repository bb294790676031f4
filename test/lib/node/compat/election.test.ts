/** Tests guarantees of protocol `graft` that the Go library nats-io/graft lacks. Each test covers one of its flaws. */
import fc from "fast-check";
import { afterEach, describe, expect, test } from "vitest";
import { stepElection } from "../../../../src/lib/node/compat/election.ts";
import { brokenInvariant, electionSnapshot } from "../../../../src/lib/node/compat/invariants.ts";
import type { ElectionEvent } from "../../../../src/lib/node/compat/protocol.ts";
import { type ElectionState, initialElection } from "../../../../src/lib/node/compat/state.ts";
import { indexIn, positionOf, Rig, refuseWrites } from "./rig.ts";

let rig = new Rig(3);
afterEach(() => rig.closeAll());

const election = (ballot = { term: 0, votedFor: null as string | null }): ElectionState =>
  initialElection({ self: "a", size: 3, ballot, seed: 1 });

const requestFrom = (candidate: string, term: number): ElectionEvent => ({
  type: "receive",
  acceptable: true,
  message: { type: "voteRequest", term, candidate, position: new Uint8Array() },
});

describe("a vote", () => {
  test("goes to one candidate of a term, and a second candidate is refused", async () => {
    rig = new Rig(3);
    await rig.start("a");
    const first = rig.peer("first");
    const second = rig.peer("second");
    first.request(4);
    await rig.pass(5);
    second.request(4);
    await rig.pass(5);
    expect(first.last("voteResponse")).toMatchObject({ term: 4, granted: true });
    expect(second.last("voteResponse")).toMatchObject({ term: 4, granted: false });
    expect(rig.ballot("a")).toEqual({ term: 4, votedFor: "first" });
  });

  test("is not taken back by a heartbeat of its own term, so a later candidate of that term is refused", async () => {
    rig = new Rig(3);
    const node = await rig.start("a");
    const winner = rig.peer("winner");
    const late = rig.peer("late");
    await rig.until(() => node.state === "candidate");
    winner.beat(1);
    await rig.pass(5);
    late.request(1);
    await rig.pass(5);
    expect(late.last("voteResponse")).toMatchObject({ term: 1, granted: false });
    expect(rig.ballot("a")).toEqual({ term: 1, votedFor: "a" });
  });

  test("is not taken back by a save that failed, so a second candidate of that term is refused", async () => {
    rig = new Rig(3);
    await rig.start("a");
    const first = rig.peer("first");
    const second = rig.peer("second");
    refuseWrites(rig.disk("a"), true);
    first.request(4);
    await rig.pass(5);
    refuseWrites(rig.disk("a"), false);
    second.request(4);
    await rig.pass(5);
    expect(first.last("voteResponse")).toMatchObject({ granted: false });
    expect(second.last("voteResponse")).toMatchObject({ granted: false });
    expect(rig.ballot("a")).toEqual({ term: 4, votedFor: "first" });
  });

  test("or term that failed to be saved is retried, and the node reports no leader until the save succeeds", async () => {
    rig = new Rig(3);
    const node = await rig.start("a");
    const reported: (string | null)[] = [];
    node.on("leaderChange", ({ leader }) => reported.push(leader));
    const leader = rig.peer("leader");
    const beats = async (count: number): Promise<void> => {
      for (let beat = 0; beat < count; beat++) {
        leader.beat(2);
        await rig.pass(100);
      }
    };
    refuseWrites(rig.disk("a"), true);
    await beats(50);
    const refused = rig.codesOf("a").filter((code) => code === "STATE_NOT_SAVED").length;
    expect(refused).toBeGreaterThan(1);
    expect(refused).toBeLessThanOrEqual(11); // The test runs for 5 s, and attempts are at least 500 ms apart.
    expect([node.leader, reported]).toEqual([null, []]);
    refuseWrites(rig.disk("a"), false);
    await beats(7);
    expect([node.leader, node.term, reported]).toEqual(["leader", 2, ["leader"]]);
    expect(rig.ballot("a")).toEqual({ term: 2, votedFor: null });
  });

  test("is given once a term, however many copies of the request arrive", async () => {
    rig = new Rig(5);
    await rig.start("a");
    const fake = rig.peer();
    for (let copy = 0; copy < 3; copy++) fake.request(4);
    await rig.pass(5);
    fake.request(4);
    await rig.pass(5);
    expect(rig.network.of("voteResponse", "a").filter(({ granted }) => granted)).toHaveLength(1);
  });

  test("that was sent before a restart is not sent again when the candidate repeats its request", async () => {
    rig = new Rig(3);
    const node = await rig.start("a");
    const fake = rig.peer();
    fake.request(4);
    await rig.pass(5);
    await node.close();
    await rig.start("a");
    fake.request(4);
    await rig.pass(5);
    expect(rig.network.of("voteResponse", "a")).toHaveLength(1);
  });

  test("is sent only after its sync, and survives a power cut", async () => {
    rig = new Rig(3);
    await rig.start("a");
    const fake = rig.peer();
    const disk = rig.disk("a");
    const sentAt: string[] = [];
    disk.onOperation = ({ type, path }) =>
      sentAt.push(`${type} ${path.split("/").at(-1)} after ${rig.network.sent.length}`);
    fake.request(4);
    await rig.pass(5);
    expect(sentAt).toEqual([
      "create graft-state.json.next after 1",
      "write graft-state.json.next after 1",
      "sync graft-state.json.next after 1",
      "rename graft-state.json after 1",
      "syncFolder node after 1",
    ]);
    expect(rig.network.of("voteResponse", "a")).toMatchObject([{ granted: true }]);
    disk.crash(() => 0);
    expect(rig.ballot("a")).toEqual({ term: 4, votedFor: "fake" });
  });
});

describe("votes for a candidate", () => {
  test("that name their voter count once, however many copies arrive", async () => {
    rig = new Rig(5);
    const node = await rig.start("a");
    await rig.until(() => node.state === "candidate");
    const fake = rig.peer();
    await rig.pass(5);
    for (let copy = 0; copy < 4; copy++) fake.vote("a", 1, "b");
    await rig.pass(5);
    expect(node.state).toBe("candidate");
    fake.vote("a", 1, "c");
    await rig.pass(5);
    expect(node.report()).toMatchObject({ role: "leader", promise: "onePerTerm", votes: { named: ["a", "b", "c"] } });
  });

  test("are counted even if they name no voter, but the node then reports that one leader per term is not guaranteed", async () => {
    rig = new Rig(3);
    const node = await rig.start("a");
    const fake = rig.peer();
    await rig.elect(node, fake);
    expect(node.report()).toMatchObject({
      promise: "nothing",
      votes: { named: ["a"], anonymous: 1 },
      anonymousVotes: 1,
      guardsOff: ["preVote", "checkQuorum", "lease", "namedVotes"],
    });
  });

  test("are not counted if they are of another term, are refusals, or carry the candidate's own name", async () => {
    rig = new Rig(3);
    const node = await rig.start("a");
    await rig.until(() => node.state === "candidate");
    const fake = rig.peer();
    await rig.pass(5);
    fake.vote("a", 0);
    fake.vote("a", 1, "a");
    rig.network.send("fake", { type: "voteResponse", term: 1, candidate: "a", granted: false, voter: null });
    await rig.pass(5);
    expect(node.state).toBe("candidate");
  });

  test("do not elect it before its own vote is on disk", () => {
    const state = election();
    stepElection(state, { type: "connected" }, 0);
    stepElection(state, { type: "wake" }, 1000);
    const vote = { type: "voteResponse", term: 1, candidate: "a", granted: true, voter: null } as const;
    for (let votes = 0; votes < 4; votes++)
      stepElection(state, { type: "receive", message: vote, acceptable: true }, 1001);
    expect(state.role.name).toBe("candidate");
    const effects = stepElection(state, { type: "persisted", writeId: 1, ballot: { term: 1, votedFor: "a" } }, 1002);
    expect(state.role.name).toBe("leader");
    expect(effects[0]).toEqual({ type: "send", message: { type: "heartbeat", term: 1, leader: "a" } });
  });

  test("are requested only once per term, because a repeated vote that names no voter would count twice", async () => {
    rig = new Rig(3);
    await rig.start("a");
    await rig.pass(20_000);
    const terms = rig.network.of("voteRequest", "a").map(({ term }) => term);
    expect(new Set(terms).size).toBe(terms.length);
  });
});

describe("a leader", () => {
  test("sends its first heartbeat as soon as it is elected, and then one in every heartbeat interval", async () => {
    rig = new Rig(1);
    const node = await rig.start("a");
    await rig.until(() => node.isLeader());
    await rig.pass(350);
    const [first = 0, ...rest] = rig.network.sent
      .filter(({ message }) => message.type === "heartbeat")
      .map(({ atMs }) => atMs);
    const requestAtMs = rig.network.sent.find(({ message }) => message.type === "voteRequest")?.atMs;
    expect(first).toBe(requestAtMs);
    expect(rest.map((atMs) => atMs - first)).toEqual([100, 200, 300]);
  });

  test("that loses NATS steps down, reports NATS_LOST, and campaigns only after it reconnects", async () => {
    rig = new Rig(3);
    const node = await rig.start("a");
    await rig.elect(node, rig.peer());
    const sent = rig.network.sent.length;
    rig.network.emit("a", "disconnected");
    await rig.flush();
    expect([node.state, node.isLeader(), node.report().connected]).toEqual(["follower", false, false]);
    expect(rig.codesOf("a")).toEqual(["NATS_LOST"]);
    await rig.pass(10_000);
    expect(rig.network.sent).toHaveLength(sent);
    rig.network.emit("a", "connected");
    await rig.pass(1001);
    expect([node.state, node.term]).toEqual(["candidate", 2]);
  });

  test("that hears another leader of its term steps down and reports TWO_LEADERS", async () => {
    rig = new Rig(3);
    const node = await rig.start("a");
    const fake = rig.peer();
    await rig.elect(node, fake);
    fake.beat(node.term);
    await rig.pass(5);
    expect([node.state, node.leader]).toEqual(["follower", "fake"]);
    expect(rig.errors.get("a")).toMatchObject([
      { code: "TWO_LEADERS", values: { leader: "a", other: "fake", term: 1 } },
    ]);
    expect(node.report().rivalries).toBe(1);
  });

  test("that was paused for an election timeout returns false from isLeader()", async () => {
    rig = new Rig(3);
    const node = await rig.start("a");
    await rig.elect(node, rig.peer());
    expect(node.isLeader()).toBe(true);
    rig.clock.freeze(500);
    expect(node.isLeader()).toBe(false);
  });
});

test("a follower that hears two leaders of one term reports TWO_LEADERS once, and follows the first", async () => {
  rig = new Rig(3);
  const node = await rig.start("a");
  const first = rig.peer("first");
  const second = rig.peer("second");
  for (let round = 0; round < 3; round++) {
    first.beat(3);
    second.beat(3);
    await rig.pass(100);
  }
  expect(node.leader).toBe("first");
  expect(rig.codesOf("a")).toEqual(["TWO_LEADERS"]);
});

test("after a pause, a follower handles waiting heartbeats before it starts an election", async () => {
  rig = new Rig(3);
  const node = await rig.start("a");
  const fake = rig.peer();
  fake.beat(1);
  await rig.pass(5);
  rig.clock.freeze(5_000);
  rig.clock.fireDue();
  rig.network.deliver("a", { type: "heartbeat", term: 1, leader: "fake" });
  await rig.flush();
  expect([node.state, node.leader]).toEqual(["follower", "fake"]);
});

describe("a message that carries the receiver's own id", () => {
  test.each(["heartbeat", "voteRequest"] as const)(
    "stops the node with DUPLICATE_ID if it is a %s of a term that the node never reached",
    async (type) => {
      rig = new Rig(3);
      const node = await rig.start("a");
      const position = new Uint8Array();
      rig.network.deliver(
        "a",
        type === "heartbeat" ? { type, term: 9, leader: "a" } : { type, term: 9, candidate: "a", position },
      );
      await rig.flush();
      expect(node.state).toBe("stopped");
      expect(rig.codesOf("a")).toEqual(["DUPLICATE_ID"]);
      expect(rig.ballot("a")).toEqual({ term: 0, votedFor: null });
    },
  );

  test("is ignored if its term is not new, because it may come from an earlier run", async () => {
    rig = new Rig(3);
    const node = await rig.start("a");
    rig.peer().beat(4, "b");
    await rig.pass(5);
    rig.network.deliver("a", { type: "heartbeat", term: 4, leader: "a" });
    await rig.flush();
    expect([node.state, node.leader]).toEqual(["follower", "b"]);
  });

  test("is ignored if the node sent it over its previous connection", () => {
    const state = election();
    stepElection(state, { type: "connected" }, 0);
    stepElection(state, { type: "wake" }, 1000);
    stepElection(state, { type: "disconnected" }, 1001);
    stepElection(state, { type: "connected" }, 1002);
    expect(stepElection(state, requestFrom("a", 1), 1003)).toEqual([]);
    stepElection(state, { type: "wake" }, 3000);
    expect(stepElection(state, requestFrom("a", 2), 3001)).toEqual([{ type: "duplicateId" }]);
  });

  test("counts as a harmless echo on a NATS connection that echoes, and as a duplicate id on any other", () => {
    for (const [echoes, reported] of [
      [true, []],
      [false, [{ type: "duplicateId" }]],
    ] as const) {
      const state = initialElection({ self: "a", size: 3, ballot: { term: 0, votedFor: null }, seed: 1, echoes });
      stepElection(state, { type: "connected" }, 0);
      stepElection(state, { type: "wake" }, 1000);
      expect(stepElection(state, requestFrom("a", 1), 1001)).toEqual(reported);
    }
  });
});

describe("a failure of the application's hook", () => {
  test("grantVote makes the node refuse the vote and report HOOK_FAILED", async () => {
    rig = new Rig(3);
    const hooks = {
      currentState: () => positionOf(1),
      grantVote: (position: Uint8Array) => indexIn(position.subarray(9)) > -1,
    };
    await rig.start("a", { hooks: { ...hooks, grantVote: () => hooks.grantVote(JSON.parse("null")) } });
    const fake = rig.peer();
    fake.request(2);
    await rig.pass(5);
    expect(fake.last("voteResponse")).toMatchObject({ term: 2, granted: false });
    expect(rig.codesOf("a")).toEqual(["HOOK_FAILED"]);
  });

  test.each([
    ["when it throws", () => JSON.parse("no state")],
    ["when it returns something other than bytes", () => JSON.parse('"text"')],
  ])("currentState is reported as HOOK_FAILED, and no vote request is sent, %s", async (_, currentState) => {
    rig = new Rig(3);
    await rig.start("a", { hooks: { currentState, grantVote: () => true } });
    await rig.pass(1001);
    expect(rig.network.sent).toEqual([]);
    expect(rig.codesOf("a")).toEqual(["HOOK_FAILED"]);
  });
});

test("each vote request carries the value that the currentState hook returns when the request is sent", async () => {
  rig = new Rig(3);
  let index = 1;
  await rig.start("a", { hooks: { currentState: () => positionOf(index), grantVote: () => true } });
  await rig.pass(1001);
  index = 2;
  await rig.pass(1001);
  expect(rig.network.of("voteRequest").map(({ position }) => indexIn(position))).toEqual([1, 2]);
});

test("a sync that failed stops the node, and nothing is written after it", async () => {
  rig = new Rig(3);
  const node = await rig.start("a");
  const fake = rig.peer();
  const io = Object.assign(new Error("EIO"), { code: "EIO" });
  rig.disk("a").failOperation = ({ type }) => (type === "sync" ? io : null);
  fake.request(3);
  await rig.pass(5);
  expect(node.state).toBe("stopped");
  expect(rig.codesOf("a")).toEqual(["STORAGE_FAILED"]);
  expect(rig.network.of("voteResponse")).toEqual([]);
});

/** One server gets random events in random order, and its disk sometimes fails. */
test("under random events, a server votes once per term and breaks no invariant", () => {
  const name = fc.constantFrom("a", "b", "c");
  const term = fc.nat(6);
  const message = fc.oneof(
    fc.record({
      type: fc.constant("voteRequest" as const),
      term,
      candidate: name,
      position: fc.constant(new Uint8Array()),
    }),
    fc.record({ type: fc.constant("heartbeat" as const), term, leader: name }),
    fc.record({
      type: fc.constant("voteResponse" as const),
      term,
      candidate: fc.constant("a"),
      granted: fc.boolean(),
      voter: fc.option(name),
    }),
  );
  const happening = fc.oneof(
    { weight: 6, arbitrary: fc.record({ type: fc.constant("receive" as const), message, acceptable: fc.boolean() }) },
    { weight: 2, arbitrary: fc.constant({ type: "wake" as const }) },
    { weight: 3, arbitrary: fc.constant({ type: "saved" as const }) },
    { weight: 1, arbitrary: fc.constant({ type: "persistFailed" as const }) },
    { weight: 1, arbitrary: fc.constantFrom({ type: "connected" as const }, { type: "disconnected" as const }) },
    { weight: 1, arbitrary: fc.constant({ type: "restart" as const }) },
  );
  fc.assert(
    fc.property(fc.array(happening, { maxLength: 60 }), (happenings) => {
      let state = election();
      let disk = { term: 0, votedFor: null as string | null };
      let pending: {
        writeId: number;
        ballot: typeof disk | null;
        release: readonly { type: string; term: number }[];
      }[] = [];
      const votes = new Map<number, string>();
      const give = (term: number, to: string): void => {
        expect(votes.get(term) ?? to).toBe(to);
        votes.set(term, to);
      };
      const apply = (event: ElectionEvent, nowMs: number): void => {
        const before = electionSnapshot(state);
        for (const effect of stepElection(state, event, nowMs)) {
          if (effect.type === "persist") pending.push(effect);
          if (effect.type === "send" && effect.message.type === "voteResponse")
            expect(effect.message.granted).toBe(false);
        }
        expect(brokenInvariant(before, state)).toBeNull();
        if (state.role.name === "leader") give(state.term, "a");
      };
      let nowMs = 0;
      apply({ type: "connected" }, nowMs);
      for (const one of happenings) {
        nowMs += 700;
        if (one.type === "saved") {
          const [next] = pending;
          if (next === undefined) continue;
          pending = pending.slice(1);
          if (next.ballot === null) continue;
          disk = next.ballot;
          for (const sent of next.release)
            if ("granted" in sent && sent.granted === true && "candidate" in sent)
              give(sent.term, String(sent.candidate));
            else if (sent.type === "voteRequest") give(sent.term, "a");
          apply({ type: "persisted", writeId: next.writeId, ballot: disk }, nowMs);
        } else if (one.type === "persistFailed") {
          if (pending.length === 0) continue;
          pending = [];
          apply(one, nowMs);
        } else if (one.type === "restart") {
          state = election(disk);
          pending = [];
          apply({ type: "connected" }, nowMs);
        } else if (one.type === "wake" || state.role.name !== "stopped") apply(one, nowMs);
      }
    }),
    { numRuns: 500 },
  );
});

test("five graft-ts nodes elect at most one leader per term, despite duplicated messages and crashes", async () => {
  rig = new Rig(5);
  rig.network.copies = 2;
  const ids = ["a", "b", "c", "d", "e"];
  await rig.startAll(...ids);
  for (let round = 0; round < 25; round++) {
    await rig.pass(137 * (1 + (round % 5)));
    const id = ids[(round * 3) % 5] ?? "a";
    await Promise.all(rig.nodes.filter((node) => node.id === id).map((node) => node.close()));
    rig.disk(id).crash((bound) => round % bound);
    await rig.start(id);
  }
  await rig.until(() => rig.in("leader").length === 1);
  const leaders = new Map<number, string>();
  for (const { term, leader } of rig.network.of("heartbeat"))
    expect(leaders.set(term, leaders.get(term) ?? leader).get(term)).toBe(leader);
  const grants = new Map<string, string>();
  for (const { term, voter, candidate, granted } of rig.network.of("voteResponse"))
    if (granted)
      expect(grants.set(`${term} ${voter}`, grants.get(`${term} ${voter}`) ?? candidate).get(`${term} ${voter}`)).toBe(
        candidate,
      );
  expect(leaders.size).toBeGreaterThan(5);
});
