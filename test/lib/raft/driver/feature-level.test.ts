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

/**
 * Returns a leader that has appended, but not committed, the entry that raises the cluster's feature level (entry 2).
 */
async function raisingLeader() {
  const rig = await readyLeader({ preferences: NEW });
  report(rig, "n2", NEW);
  report(rig, "n3", NEW);
  return rig;
}

describe("the cluster's feature level", () => {
  test("that a follower supports is reported in each of its heartbeat acknowledgements", async () => {
    const rig = await follower({ preferences: NEW });
    expect(rig.sentOf("heartbeatAck").at(-1)?.body.status).toMatchObject({ featureLevel: 2 });
  });

  test("is raised once every member has reported support for the higher level, and takes effect when that entry is committed", async () => {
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

  test("is not raised when a member that had reported support for the higher level is downgraded to release 0.1", async () => {
    const rig = await readyLeader({ preferences: NEW });
    report(rig, "n2", NEW);
    report(rig, "n2");
    report(rig, "n3", NEW);
    expect(levelOf(rig)).toBe(1);
  });

  test("is not raised until the learners too have reported support for the higher level", async () => {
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
    "stays low if %s, so a request that needs the higher level ends in FEATURE_NOT_ENABLED",
    async (_, own, first, second, nodes) => {
      const rig = await readyLeader({ preferences: own });
      report(rig, "n3", first);
      expect(rig.request(STORE_QUERY).answers).toMatchObject([{ code: "NOT_LEADER" }]);
      report(rig, "n2", second);
      expect(rig.request(STORE_QUERY).answers).toMatchObject([{ code: "FEATURE_NOT_ENABLED", nodes }]);
    },
  );

  test("is not raised while a member stays silent, and the FEATURE_NOT_ENABLED error names that member", async () => {
    const rig = await readyLeader({ preferences: NEW });
    for (let ms = 0; ms <= TIMING.electionTimeoutMaxMs; ms += TIMING.heartbeatMs) {
      rig.clock.pass(TIMING.heartbeatMs);
      rig.receive("n3", 1, { ...heartbeatAck(rig.sentOf("heartbeat").at(-1)?.body.round ?? 1), status: NEW });
    }
    expect(rig.request(STORE_QUERY).answers).toMatchObject([{ code: "FEATURE_NOT_ENABLED", nodes: "n2" }]);
  });

  test("is stamped on the leader's messages as soon as it is raised, so that nodes of older releases ignore them", async () => {
    const rig = await raisingLeader();
    rig.clock.pass(TIMING.heartbeatMs);
    const raises = rig.sentOf("appendEntries").filter(({ body }) => body.entries.some(({ index }) => index === 2));
    expect(raises.length).toBeGreaterThan(0);
    expect(raises.filter(({ featureLevel }) => featureLevel !== 2)).toEqual([]);
    expect(rig.sentOf("heartbeat").map(({ featureLevel }) => featureLevel)).toEqual([undefined, 2]);
  });

  test("is not stamped on a follower's answers, so that a leader of an older release can still read them", async () => {
    const rig = await follower({ preferences: NEW, featureLevel: 2 });
    expect(rig.sentOf("heartbeatAck").map(({ featureLevel }) => featureLevel)).toEqual([undefined]);
  });

  test("is being raised when a membership change is requested: the change waits instead of being refused", async () => {
    const rig = await raisingLeader();
    const added = rig.driver.changeMembers({ type: "add", member: member("n4") });
    added.catch(() => undefined);
    rig.clock.settle();
    rig.sync();
    rig.acknowledge("n2", 1, 2);
    expect(configurationIn(rig.state)).toMatchObject({ featureLevel: 2, learners: [member("n4")] });
  });

  test("keeps a node that supports only a lower level from joining, and the leader logs one warning that names the node", async () => {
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
