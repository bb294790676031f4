import { describe, expect, test } from "vitest";
import { configurationIn } from "../../../../src/lib/raft/core/state.ts";
import { follower, heartbeatAck, member, type Rig, readyLeader, statusOf } from "./rig.ts";

const leaseOf = ({ state }: Rig) => [configurationIn(state).leaseMs, configurationIn(state).nextLeaseMs];

/**
 * Makes the followers `ids` answer the latest heartbeat, reporting that they prefer `leaseMs` and have stored the log
 * up to `storedIndex`.
 */
function answer(rig: Rig, ids: string[], leaseMs: number, storedIndex = rig.state.log.entries.length) {
  const round = rig.sentOf("heartbeat").at(-1)?.body.round ?? 0;
  for (const id of ids) rig.receive(id, 1, { ...heartbeatAck(round, storedIndex), status: statusOf({ leaseMs }) });
  if (rig.storage.writing) rig.sync();
}

function pass(rig: Rig, ms: number, ids: string[], leaseMs: number) {
  for (let passed = 0; passed < ms; passed += 5) {
    rig.clock.pass(5);
    answer(rig, ids, leaseMs);
  }
}

/**
 * Returns a leader that has begun to change the lease duration. It has appended the first of the change's two entries,
 * which no follower has stored yet.
 */
async function changing(from: number, to: number) {
  const rig = await readyLeader({ leaseMs: from, preferences: { featureLevel: 4, leaseMs: to } });
  answer(rig, ["n2", "n3"], to, 1);
  expect(leaseOf(rig)).toEqual([from, to]);
  return rig;
}

/**
 * Returns the duration of the leader's latest lease, from the sending of the latest heartbeat and including the safety
 * margin.
 */
function heldMs(rig: Rig) {
  const { role } = rig.state;
  const lease = rig.leases.at(-1);
  if (role.name !== "leader" || !lease) throw new Error("no lease");
  return Math.round(lease.untilMs + lease.marginMs - (role.rounds.at(-1)?.sentAtMs ?? 0));
}

describe("heartbeats", () => {
  test("are sent three times per lease duration when heartbeatMs is longer than a third of leaseMs", async () => {
    const rig = await readyLeader({ leaseMs: 15 });
    const before = rig.sentOf("heartbeat").length;
    rig.clock.pass(20);
    expect(rig.sentOf("heartbeat").length - before).toBe(4);
  });
});

describe("the duration of the leader's lease", () => {
  test("does not change while the voters are configured with different values of leaseMs", async () => {
    const rig = await readyLeader({ leaseMs: 60, preferences: { featureLevel: 4, leaseMs: 90 } });
    answer(rig, ["n2"], 90);
    answer(rig, ["n3"], 60);
    expect(leaseOf(rig)).toEqual([60, undefined]);
  });

  test.each([
    [60, 90],
    [90, 30],
  ])(
    "changes from %i to %i ms once the old duration has passed, with the shorter of the two used meanwhile",
    async (from, to) => {
      const rig = await changing(from, to);
      answer(rig, ["n2", "n3"], to);
      pass(rig, from, ["n2", "n3"], to);
      expect([...leaseOf(rig), heldMs(rig)]).toEqual([from, to, Math.min(from, to)]);
      pass(rig, 30, ["n2", "n3"], to);
      expect([...leaseOf(rig), heldMs(rig)]).toEqual([to, undefined, to]);
    },
  );

  test("does not finish changing until every voter has stored the entry that announces the change", async () => {
    const rig = await changing(60, 90);
    pass(rig, 150, ["n2"], 90);
    expect(leaseOf(rig)).toEqual([60, 90]);
    answer(rig, ["n3"], 90);
    expect(leaseOf(rig)).toEqual([90, undefined]);
  });

  describe.each([
    [30, 90],
    [90, 30],
  ])("while it changes from %i to %i ms", (leaseMs, nextLeaseMs) => {
    async function followerInChange() {
      const rig = await follower({ leaseMs });
      const configuration = { ...configurationIn(rig.state), nextLeaseMs };
      const entries = [{ type: "configuration", index: 1, term: 1, configuration } as const];
      rig.receive("n2", 1, { type: "appendEntries", prev: { index: 0, term: 0 }, entries, commitIndex: 1 });
      rig.sync();
      return rig;
    }

    test("a voter assumes that the leader's lease may run for the longer of the two durations", async () => {
      const rig = await followerInChange();
      rig.clock.pass(60);
      rig.receive("n3", 2, { type: "voteRequest", last: { index: 1, term: 1 }, transfer: true });
      rig.sync();
      expect(rig.state.votedFor).toEqual(member("n3"));
      expect(rig.sentOf("voteResponse").at(-1)?.body.early).toBe(true);
    });

    test("a successor waits for the longer duration before it takes a lease", async () => {
      const rig = await followerInChange();
      rig.receive("n2", 1, { type: "timeoutNow" });
      rig.sync();
      rig.grant("n3", 2);
      const { role } = rig.state;
      expect(role.name === "leader" && role.leaseFromMs - role.electedAtMs).toBeGreaterThan(90);
    });
  });
});
