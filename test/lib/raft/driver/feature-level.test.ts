import { describe, expect, test } from "vitest";
import { configurationIn } from "../../../../src/lib/raft/core/state.ts";
import { featureLevelOf } from "../../../../src/lib/raft/core/types.ts";
import { follower, heartbeatAck, member, type Rig, readyLeader, settledLeader, statusOf, TIMING } from "./rig.ts";

const NEW = statusOf();
const POSTPONED = statusOf({ featureLevel: 1 });

const STORE_QUERY = { type: "read", consistency: "stale", query: new Uint8Array(), store: { waitMs: 0 } } as const;

const levelOf = (rig: Rig) => featureLevelOf(configurationIn(rig.state));

const report = (rig: Rig, id: string, status?: typeof NEW) =>
  rig.receive(id, 1, { ...heartbeatAck(1), ...(status && { status }) });

/** Returns a leader that has appended the raise of the feature level as entry 2, but has not committed it. */
async function raisingLeader() {
  const rig = await readyLeader({ preferences: NEW });
  report(rig, "n2", NEW);
  report(rig, "n3", NEW);
  return rig;
}

describe("the feature level", () => {
  test("is reported by a follower with each heartbeat acknowledgement", async () => {
    const rig = await follower({ preferences: NEW });
    expect(rig.sentOf("heartbeatAck").at(-1)?.body.status).toMatchObject({ featureLevel: 2 });
  });

  test("is raised once every member has reported it, and is enabled once that is committed", async () => {
    const rig = await readyLeader({ preferences: NEW });
    report(rig, "n2", NEW);
    expect(levelOf(rig)).toBe(1);
    report(rig, "n3", NEW);
    expect([levelOf(rig), rig.driver.report().featureLevel]).toEqual([2, 1]);
    rig.sync();
    rig.acknowledge("n2", 1, 2);
    expect(rig.driver.report().featureLevel).toBe(2);
  });

  test.each([
    ["a member runs version 0.1", NEW, undefined],
    ["a member postpones it", NEW, POSTPONED],
    ["the leader postpones it", POSTPONED, NEW],
  ])("is not raised while %s", async (_, own, other) => {
    const rig = await readyLeader({ preferences: own });
    report(rig, "n2", NEW);
    report(rig, "n3", other);
    expect(levelOf(rig)).toBe(1);
  });

  test("is not raised when a member that had reported it goes back to version 0.1", async () => {
    const rig = await readyLeader({ preferences: NEW });
    report(rig, "n2", NEW);
    report(rig, "n2");
    report(rig, "n3", NEW);
    expect(levelOf(rig)).toBe(1);
  });

  test("is not raised until the learners have reported it too", async () => {
    const rig = await readyLeader({ preferences: NEW });
    rig.driver.admit(member("n4"), 1);
    rig.clock.settle();
    rig.sync();
    rig.acknowledge("n2", 1, 2);
    report(rig, "n2", NEW);
    report(rig, "n3", NEW);
    expect(levelOf(rig)).toBe(1);
    report(rig, "n4", NEW);
    expect(levelOf(rig)).toBe(2);
  });

  test.each([
    ["a member postpones it", NEW, POSTPONED, NEW, "n3"],
    ["two members postpone it", NEW, POSTPONED, POSTPONED, "n2, n3"],
    ["the leader postpones it", POSTPONED, NEW, NEW, "n1"],
  ])(
    "is given as the reason for a refusal only after all members have reported, with NOT_LEADER until then, if %s",
    async (_, own, first, second, nodes) => {
      const rig = await readyLeader({ preferences: own });
      report(rig, "n3", first);
      expect(rig.request(STORE_QUERY).answers).toMatchObject([{ code: "NOT_LEADER" }]);
      report(rig, "n2", second);
      expect(rig.request(STORE_QUERY).answers).toMatchObject([{ code: "FEATURE_NOT_ENABLED", nodes }]);
    },
  );

  test("is refused with an error that names a member that stays silent for an election timeout", async () => {
    const rig = await readyLeader({ preferences: NEW });
    for (let ms = 0; ms <= TIMING.electionTimeoutMaxMs; ms += TIMING.heartbeatMs) {
      rig.clock.pass(TIMING.heartbeatMs);
      rig.receive("n3", 1, { ...heartbeatAck(rig.sentOf("heartbeat").at(-1)?.body.round ?? 1), status: NEW });
    }
    expect(rig.request(STORE_QUERY).answers).toMatchObject([{ code: "FEATURE_NOT_ENABLED", nodes: "n2" }]);
  });

  test("marks the leader's entries and heartbeats from the raise on, so that old nodes drop them", async () => {
    const rig = await raisingLeader();
    rig.clock.pass(TIMING.heartbeatMs);
    const raises = rig.sentOf("appendEntries").filter(({ body }) => body.entries.some(({ index }) => index === 2));
    expect(raises.length).toBeGreaterThan(0);
    expect(raises.filter(({ featureLevel }) => featureLevel !== 2)).toEqual([]);
    expect(rig.sentOf("heartbeat").map(({ featureLevel }) => featureLevel)).toEqual([undefined, 2]);
  });

  test("does not mark a follower's answers, which an old leader may still need", async () => {
    const rig = await follower({ preferences: NEW, featureLevel: 2 });
    expect(rig.sentOf("heartbeatAck").map(({ featureLevel }) => featureLevel)).toEqual([undefined]);
  });

  test("lets a change of members wait for the raise instead of refusing it", async () => {
    const rig = await raisingLeader();
    const added = rig.driver.changeMembers({ type: "add", member: member("n4") });
    added.catch(() => undefined);
    rig.clock.settle();
    rig.sync();
    rig.acknowledge("n2", 1, 2);
    expect(configurationIn(rig.state)).toMatchObject({ featureLevel: 2, learners: [member("n4")] });
  });

  test("keeps an older node from joining, and names it in the log once", async () => {
    const rig = await settledLeader({ size: 1, preferences: NEW, featureLevel: 2 });
    rig.driver.admit(member("n2"), 1);
    rig.driver.admit(member("n2"), 1);
    rig.driver.admit(member("n3"), 2);
    rig.clock.settle();
    expect(configurationIn(rig.state).learners).toEqual([member("n3")]);
    expect(rig.logged.filter(({ level }) => level === "warn")).toEqual([
      { level: "warn", message: expect.stringMatching(/^n2 cannot join: .* level 1, .* level 2/) },
    ]);
  });
});
