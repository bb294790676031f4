import { describe, expect, test } from "vitest";
import { drawElectionDeadlineMs } from "../../../../src/lib/raft/core/follower.ts";
import { configurationIn } from "../../../../src/lib/raft/core/state.ts";
import { beginTurn } from "../../../../src/lib/raft/core/turn.ts";
import { follower, heartbeatAck, member, type Rig, readyLeader, statusOf, TIMING } from "./rig.ts";

/** Makes member `id` answer the latest heartbeat, reporting that it has stored the whole log. */
function answer(rig: Rig, id: string, isReplaying: boolean, priority = 0) {
  const round = rig.sentOf("heartbeat").at(-1)?.body.round ?? 0;
  const storedIndex = rig.state.log.entries.length;
  const status = statusOf({ isReplaying, appliedIndex: isReplaying ? 0 : storedIndex });
  rig.receive(id, 1, { ...heartbeatAck(round, storedIndex), priority, status });
}

describe("a member that has stored the whole log but is still applying (replaying) it", () => {
  test("is not named by the leader as its successor, even though it answered most recently", async () => {
    const rig = await readyLeader();
    answer(rig, "n3", false);
    rig.clock.pass(TIMING.heartbeatMs);
    answer(rig, "n2", true);
    rig.clock.pass(TIMING.heartbeatMs);
    expect(rig.sentOf("heartbeat").at(-1)?.body.successor).toBe("n3");
  });

  test("is not given leadership for its higher priority until it has finished the replay", async () => {
    const rig = await readyLeader();
    for (let round = 0; round < 20; round++) {
      rig.clock.pass(TIMING.heartbeatMs);
      answer(rig, "n2", true, 9);
    }
    expect(rig.sentOf("timeoutNow")).toEqual([]);
    answer(rig, "n2", false, 9);
    expect(rig.sentOf("timeoutNow")).toMatchObject([{ to: "n2" }]);
  });

  test("is not promoted from learner to voter until it has finished the replay", async () => {
    const rig = await readyLeader();
    rig.driver.admit(member("n4"), 4);
    rig.clock.settle();
    rig.sync();
    rig.acknowledge("n2", 1, 2);
    rig.acknowledge("n4", 1, 2);
    answer(rig, "n4", true);
    expect(configurationIn(rig.state).learners).toEqual([member("n4")]);
    answer(rig, "n4", false);
    expect(configurationIn(rig.state).learners).toEqual([]);
  });

  test("is listed as behind in the leader's report of the members", async () => {
    const rig = await readyLeader();
    answer(rig, "n2", true);
    answer(rig, "n3", false);
    expect(rig.driver.membersReport().members.slice(1)).toMatchObject([
      { id: "n2", behind: 1, replaying: true, appliedIndex: 0 },
      { id: "n3", behind: 0, replaying: false, appliedIndex: 1 },
    ]);
  });

  test("gets a longer election timeout than any other member", async () => {
    const { state } = await follower();
    Object.assign(state, { commitIndex: 9, applyLag: { targetIndex: 9, targetSetAtMs: 0, isReplaying: true } });
    expect(drawElectionDeadlineMs(beginTurn(state, 0))).toBeGreaterThanOrEqual(TIMING.electionTimeoutMaxMs);
  });
});
