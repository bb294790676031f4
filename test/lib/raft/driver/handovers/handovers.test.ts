/**
 * Before a planned leadership transfer, the leader asks the application's `lead()` callback to finish and waits for it.
 * That wait is called the drain. These tests run in virtual time.
 */
import { describe, expect, test } from "vitest";
import { GraftError } from "../../../../../src/lib/errors.ts";
import type { LeaderWork } from "../../../../../src/lib/raft/driver/driver-deps.ts";
import { heartbeat, heartbeatAck, type Rig, readyLeader, statusOf, TIMING } from "../rig.ts";

const DRAIN_MS = 1_000;

class FakeWork implements LeaderWork {
  readonly drainMs = DRAIN_MS;
  running = true;
  isDraining = false;
  drains = 0;

  setDraining(isDraining: boolean): void {
    this.isDraining = isDraining;
    if (isDraining) this.drains += 1;
  }

  isRunning = (): boolean => this.running;
  isAwaited = (): boolean => this.running;
}

/**
 * Returns the leader n1, on which the application's `lead()` callback is running. `pass` advances time while the
 * followers in `priorities` answer every heartbeat.
 */
async function workingLeader(priorities: Record<string, number> = { n2: 0, n3: 0 }) {
  const work = new FakeWork();
  const rig = await readyLeader({ work, leaseMs: 60 });
  const replaying = new Set<string>();
  const pass = async (ms: number): Promise<void> => {
    for (let leftMs = ms; leftMs > 0; leftMs -= 10) {
      const { role, term } = rig.state;
      if (role.name === "leader")
        for (const [id, priority] of Object.entries(priorities))
          rig.receive(id, term, {
            ...heartbeatAck(role.round, 1),
            priority,
            status: statusOf({ isReplaying: replaying.has(id) }),
          });
      rig.clock.pass(10);
      for (let turns = 0; turns < 20; turns += 1) await Promise.resolve();
      rig.clock.settle();
    }
  };
  await pass(20);
  return { rig, work, pass, replaying };
}

const outcomeOf = (promise: Promise<void>): Promise<string> =>
  promise.then(
    () => "done",
    (error: unknown) => (error instanceof GraftError ? error.code : String(error)),
  );

const transfers = (rig: Rig): (string | null)[] => rig.sentOf("timeoutNow").map(({ to }) => to);

function depose(rig: Rig): void {
  rig.receive("n2", 2, heartbeat(1));
  rig.sync();
}

test.each([
  ["is sent when no work runs", false, true],
  ["is withheld while work runs", true, undefined],
])(
  "an outgoing leader's notice that it has given up its lease %s in the application's lead() callback",
  async (_, running, waivesLease) => {
    const { rig, work, pass } = await workingLeader();
    rig.state.preferences = { featureLevel: 1, leaseMs: 60 };
    await pass(100);
    work.running = running;
    rig.receive("n2", 2, { type: "voteRequest", last: { index: 1, term: 1 }, transfer: true });
    rig.sync();
    expect(rig.sentOf("voteResponse").map(({ body }) => [body.granted, body.waivesLease])).toEqual([
      [true, waivesLease],
    ]);
    expect(rig.leases.at(-1)).toBeNull();
  },
);

describe("a leadership transfer", () => {
  test("waits for the application's lead() callback to return, while the leader keeps renewing its lease and accepting writes", async () => {
    const { rig, work, pass } = await workingLeader();
    const outcome = outcomeOf(rig.driver.transferLeadership("n2"));
    await pass(DRAIN_MS / 2);
    expect([work.isDraining, transfers(rig)]).toEqual([true, []]);
    expect(rig.leases.at(-1)?.untilMs).toBeGreaterThan(rig.clock.nowMs());
    expect(rig.driver.membersReport().drainLeftMs).toBeLessThan(DRAIN_MS);
    const { answers } = rig.propose("a");
    rig.clock.settle();
    rig.sync();
    rig.acknowledge("n2", 1, 2);
    expect(answers).toMatchObject([{ type: "ok" }]);
    work.running = false;
    await pass(10);
    expect([work.isDraining, transfers(rig)]).toEqual([true, ["n2"]]);
    depose(rig);
    expect([await outcome, work.isDraining]).toEqual(["done", false]);
  });

  test("begins at once when no lead() callback of the application is running", async () => {
    const { rig, work } = await workingLeader();
    work.running = false;
    void outcomeOf(rig.driver.transferLeadership("n2"));
    rig.clock.settle();
    expect([work.isDraining, transfers(rig)]).toEqual([true, ["n2"]]);
  });

  test("goes ahead with a warning if the application's lead() callback is still running drainMs after the first request", async () => {
    const { rig, work, pass } = await workingLeader();
    const outcomes = [outcomeOf(rig.driver.transferLeadership("n2"))];
    await pass(DRAIN_MS - 20);
    outcomes.push(outcomeOf(rig.driver.transferLeadership("n2")));
    expect(transfers(rig)).toEqual([]);
    await pass(40);
    expect(new Set(transfers(rig))).toEqual(new Set(["n2"]));
    depose(rig);
    expect([await Promise.all(outcomes), work.drains]).toEqual([["done", "done"], 1]);
    expect(rig.logged.filter(({ message }) => message.includes("drainMs"))).toMatchObject([{ level: "warn" }]);
  });

  test.each([
    ["an unknown node", "n9", "UNKNOWN_NODE"],
    ["the leader itself", "n1", "done"],
    ["a voter that is down", "n3", "TIMED_OUT"],
  ])("to %s does not interrupt the application's lead() callback", async (_, to, expected) => {
    const { rig, work, pass } = await workingLeader({ n2: 0 });
    await pass(TIMING.electionTimeoutMaxMs);
    const outcome = outcomeOf(rig.driver.transferLeadership(to));
    await pass(TIMING.electionTimeoutMaxMs);
    expect([await outcome, work.drains]).toEqual([expected, 0]);
  });

  test("that times out lets the application's lead() callback start again", async () => {
    const { rig, work, pass } = await workingLeader();
    const outcome = outcomeOf(rig.driver.transferLeadership("n2"));
    await pass(10);
    work.running = false;
    await pass(TIMING.electionTimeoutMaxMs);
    expect([await outcome, work.drains, work.isDraining, rig.role]).toEqual(["TIMED_OUT", 1, false, "leader"]);
  });

  test.each([
    [null, "done"],
    ["n3", "NOT_LEADER"],
  ])(
    "with the target %s ends as %s if the leader is deposed while waiting for the application's lead() callback",
    async (to, expected) => {
      const { rig, work, pass } = await workingLeader();
      const outcome = outcomeOf(rig.driver.transferLeadership(to));
      await pass(10);
      depose(rig);
      await pass(20);
      expect([await outcome, work.isDraining, transfers(rig)]).toEqual([expected, false, []]);
    },
  );

  test("fails with NOT_LEADER when the node stops while the transfer waits for the application's lead() callback", async () => {
    const { rig, pass } = await workingLeader();
    const outcome = outcomeOf(rig.driver.transferLeadership("n2"));
    await pass(10);
    await rig.driver.close();
    await pass(10);
    expect(await outcome).toBe("NOT_LEADER");
  });
});

describe("a leadership transfer to a node of higher priority", () => {
  test("waits for the application's lead() callback to return", async () => {
    const { rig, work, pass } = await workingLeader({ n2: 1, n3: 0 });
    await pass(DRAIN_MS / 2);
    expect([work.isDraining, transfers(rig)]).toEqual([true, []]);
    work.running = false;
    await pass(10);
    expect(transfers(rig)).toEqual(["n2"]);
  });

  test("that keeps failing interrupts the application's lead() callback less and less often", async () => {
    const { work, pass } = await workingLeader({ n2: 1, n3: 0 });
    await pass(80 * TIMING.electionTimeoutMaxMs);
    // Three transfer attempts fit into 80 election timeouts: each takes 5.5 timeouts, and the pauses are 10, 20 and 40.
    expect(work.drains).toBe(3);
  });
});

describe("removing a member", () => {
  const isJoint = (rig: Rig): boolean => rig.driver.formation().configuration.outgoing.length > 0;

  /** Makes the leader and the followers `ids` store the whole log. */
  function store(rig: Rig, ...ids: string[]): void {
    rig.clock.settle();
    rig.sync();
    for (const id of ids) rig.acknowledge(id, 1, rig.driver.report().lastIndex);
  }

  test("leaves the leader's lead() callback running when a follower's hung disk prevents the leader's own removal", async () => {
    const { rig, work, pass } = await workingLeader();
    const outcome = outcomeOf(rig.driver.changeMembers({ type: "remove", id: "n1" }, 100));
    store(rig, "n2");
    await pass(100);
    expect([await outcome, work.drains]).toEqual(["TOO_FEW_VOTERS", 0]);
  });

  test("refuses to remove the leader if a follower's disk hangs while the leader waits for its lead() callback to return", async () => {
    const { rig, work, pass } = await workingLeader();
    const outcome = outcomeOf(rig.driver.changeMembers({ type: "remove", id: "n1" }, 100));
    store(rig, "n2", "n3");
    await pass(DRAIN_MS / 2);
    work.running = false;
    await pass(10);
    store(rig, "n2");
    await pass(100);
    expect([await outcome, work.isDraining, isJoint(rig)]).toEqual(["TOO_FEW_VOTERS", false, false]);
  });

  test("that is the leader first waits for the application's lead() callback to return, without using up the removal's timeout", async () => {
    const { rig, work, pass } = await workingLeader();
    void outcomeOf(rig.driver.changeMembers({ type: "remove", id: "n1" }, 100));
    store(rig, "n2", "n3");
    await pass(DRAIN_MS / 2);
    expect([work.isDraining, isJoint(rig)]).toEqual([true, false]);
    work.running = false;
    await pass(10);
    store(rig, "n2", "n3");
    await pass(10);
    expect([work.isDraining, isJoint(rig)]).toEqual([true, true]);
  });

  test("leaves the leader's lead() callback running when a silent follower prevents the leader's own removal", async () => {
    const { rig, work, pass } = await workingLeader({ n2: 0 });
    await pass(1_100);
    const outcome = await outcomeOf(rig.driver.changeMembers({ type: "remove", id: "n1" }));
    expect([outcome, work.drains]).toEqual(["TOO_FEW_VOTERS", 0]);
  });

  test("that is a follower leaves the application's lead() callback running on the leader", async () => {
    const { rig, work, pass } = await workingLeader();
    void outcomeOf(rig.driver.changeMembers({ type: "remove", id: "n3" }));
    store(rig, "n2");
    await pass(10);
    expect([work.drains, isJoint(rig)]).toEqual([0, true]);
  });
});

describe("a leadership transfer while the other voters are still replaying their logs", () => {
  async function amongReplaying() {
    const leader = await workingLeader();
    leader.replaying.add("n2").add("n3");
    await leader.pass(20);
    return leader;
  }

  test("waits, and goes to the first voter that finishes its replay", async () => {
    const { rig, work, pass, replaying } = await amongReplaying();
    work.running = false;
    void outcomeOf(rig.driver.transferLeadership(null, "shutdown"));
    await pass(1_000);
    expect(transfers(rig)).toEqual([]);
    replaying.delete("n3");
    await pass(30);
    expect(transfers(rig)).toEqual(["n3"]);
  });

  test("times out without interrupting the application's lead() callback", async () => {
    const { rig, work, pass } = await amongReplaying();
    const outcome = outcomeOf(rig.driver.transferLeadership("n2"));
    await pass(4_100);
    expect([await outcome, work.drains, transfers(rig)]).toEqual(["TIMED_OUT", 0, []]);
  });

  test("goes ahead after a wait if the leader is shutting down, although no voter has finished its replay", async () => {
    const { rig, work, pass } = await amongReplaying();
    work.running = false;
    void outcomeOf(rig.driver.transferLeadership(null, "shutdown"));
    await pass(4_100);
    expect(transfers(rig)).toHaveLength(1);
  });
});
