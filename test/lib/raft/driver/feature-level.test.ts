import { describe, expect, test } from "vitest";
import { configurationIn } from "../../../../src/lib/raft/core/state.ts";
import { FEATURE_LEVEL_FLOOR as FLOOR, featureLevelOf } from "../../../../src/lib/raft/core/types.ts";
import type { ClientRequest } from "../../../../src/lib/service/ports/client-listener.ts";
import { follower, heartbeatAck, member, type Rig, readyLeader, settledLeader, statusOf, TIMING } from "./rig.ts";

const NEXT = FLOOR + 1;
const NEW = statusOf({ featureLevel: NEXT });
const POSTPONED = statusOf({ featureLevel: FLOOR });

const levelOf = (rig: Rig) => featureLevelOf(configurationIn(rig.state));

const report = (rig: Rig, id: string, status: typeof NEW) => rig.receive(id, 1, { ...heartbeatAck(1), status });

function commit(rig: Rig, index: number): void {
  rig.clock.settle();
  rig.sync();
  rig.acknowledge("n2", 1, index);
}

/**
 * Returns a leader that has appended, but not committed, the entry that raises the cluster's feature level (entry 2).
 */
async function raisingLeader() {
  const rig = await readyLeader({ preferences: NEW });
  report(rig, "n2", NEW);
  report(rig, "n3", NEW);
  return rig;
}

describe.each([1, 2, 3])("a cluster at feature level %i", (featureLevel) => {
  test("is raised to the floor by its first leader although a member is absent, and no higher", async () => {
    const rig = await readyLeader({ featureLevel, preferences: NEW });
    commit(rig, 2);
    report(rig, "n2", NEW);
    expect([levelOf(rig), rig.driver.report().featureLevel]).toEqual([FLOOR, FLOOR]);
  });

  test("is raised to the floor although a member asks to stay where it is", async () => {
    const rig = await settledLeader({ featureLevel, preferences: POSTPONED });
    report(rig, "n3", statusOf({ featureLevel }));
    rig.acknowledge("n2", 1, 1);
    expect(levelOf(rig)).toBe(FLOOR);
  });

  const command = { type: "propose", clientId: 0, sequence: 0, command: new Uint8Array() } as const;

  test.each<[string, ClientRequest]>([
    ["a registration", { type: "register" }],
    ["a registration in a namespace", { type: "register", namespace: "shop" }],
    ["a plain command", command],
    ["a command for the store", { ...command, pipelining: { floor: 0, target: "store" } }],
    ["an extended command", { ...command, pipelining: { floor: 0, target: "extended" } }],
    ["a command with a lifetime rule", { ...command, pipelining: { floor: 0, target: "extended", lifetimeRule: 1 } }],
  ])(
    "tells a client to try again with %s until the raise is committed, however long that takes",
    async (_, request) => {
      const rig = await settledLeader({ featureLevel, preferences: POSTPONED });
      const tryAgain = [{ code: "NOT_LEADER", mayHaveExecuted: false }];
      expect(rig.request(request).answers).toMatchObject(tryAgain);
      rig.acknowledge("n2", 1, 1);
      rig.sync();
      for (let ms = 0; ms <= TIMING.electionTimeoutMaxMs; ms += TIMING.heartbeatMs) {
        rig.clock.pass(TIMING.heartbeatMs);
        rig.receive("n2", 1, {
          ...heartbeatAck(rig.sentOf("heartbeat").at(-1)?.body.round ?? 1, 1),
          status: POSTPONED,
        });
      }
      expect(rig.request(request).answers).toMatchObject(tryAgain);
      expect([rig.role, rig.state.log.entries.length]).toEqual(["leader", 2]);
      rig.acknowledge("n2", 1, 2);
      expect(rig.request(request).answers).not.toMatchObject(tryAgain);
    },
  );
});

describe("a follower whose cluster has not been raised to the floor yet", () => {
  const read = { type: "read", consistency: "stale", query: Uint8Array.of(0x52, 0) } as const;

  describe.each([
    ["a read in a namespace", { ...read, namespace: "shop" }],
    ["a query of the store", { ...read, store: { waitMs: 0 } }],
  ])("admits %s", (_, request) => {
    test.each([
      [2, [{ code: "NOT_LEADER" }]],
      [3, [{ code: "NOT_LEADER" }]],
      [4, []],
    ])("only from the floor on (level %i)", async (featureLevel, expected) => {
      const rig = await follower({ featureLevel, preferences: POSTPONED });
      expect(rig.request(request).answers).toMatchObject(expected);
    });
  });

  test("names the leader when it refuses a command", async () => {
    const rig = await follower({ featureLevel: 3, preferences: POSTPONED });
    expect(rig.propose("command").answers).toMatchObject([{ code: "NOT_LEADER", leader: "n2" }]);
  });
});

describe("a feature level above the floor", () => {
  test("that a follower supports is reported in each of its heartbeat acknowledgements", async () => {
    const rig = await follower({ preferences: NEW });
    expect(rig.sentOf("heartbeatAck").at(-1)?.body.status).toMatchObject({ featureLevel: NEXT });
  });

  test("is raised once every member has reported support for it, and takes effect when that entry is committed", async () => {
    const rig = await readyLeader({ preferences: NEW });
    report(rig, "n2", NEW);
    expect(levelOf(rig)).toBe(FLOOR);
    report(rig, "n3", NEW);
    expect([levelOf(rig), rig.driver.report().featureLevel]).toEqual([NEXT, FLOOR]);
    commit(rig, 2);
    expect(rig.driver.report().featureLevel).toBe(NEXT);
  });

  test.each([
    ["a member reports a lower one", NEW, POSTPONED],
    ["the leader postpones it", POSTPONED, NEW],
  ])("is not raised while %s", async (_, own, other) => {
    const rig = await readyLeader({ preferences: own });
    report(rig, "n3", other);
    report(rig, "n2", NEW);
    expect(levelOf(rig)).toBe(FLOOR);
  });

  test("is not raised when a member that had reported support for it is downgraded", async () => {
    const rig = await readyLeader({ preferences: NEW });
    report(rig, "n2", NEW);
    report(rig, "n2", POSTPONED);
    report(rig, "n3", NEW);
    expect(levelOf(rig)).toBe(FLOOR);
  });

  test("is not raised until the learners too have reported support for it", async () => {
    const rig = await readyLeader({ preferences: NEW });
    rig.driver.admit(member("n4"), FLOOR);
    commit(rig, 2);
    report(rig, "n2", NEW);
    report(rig, "n3", NEW);
    expect(levelOf(rig)).toBe(FLOOR);
    report(rig, "n4", NEW);
    expect(levelOf(rig)).toBe(NEXT);
  });

  test("is not raised while a member stays silent", async () => {
    const rig = await readyLeader({ preferences: NEW });
    for (let ms = 0; ms <= TIMING.electionTimeoutMaxMs; ms += TIMING.heartbeatMs) {
      rig.clock.pass(TIMING.heartbeatMs);
      rig.receive("n3", 1, { ...heartbeatAck(rig.sentOf("heartbeat").at(-1)?.body.round ?? 1), status: NEW });
    }
    expect(levelOf(rig)).toBe(FLOOR);
  });

  test("is stamped on the leader's messages as soon as it is raised, so that nodes of older releases ignore them", async () => {
    const rig = await raisingLeader();
    rig.clock.pass(TIMING.heartbeatMs);
    const raises = rig.sentOf("appendEntries").filter(({ body }) => body.entries.some(({ index }) => index === 2));
    expect(raises.length).toBeGreaterThan(0);
    expect(raises.filter(({ featureLevel }) => featureLevel !== NEXT)).toEqual([]);
    expect(rig.sentOf("heartbeat").map(({ featureLevel }) => featureLevel)).toEqual([FLOOR, NEXT]);
  });

  test("is not stamped on a follower's answers, so that a leader of an older release can still read them", async () => {
    const rig = await follower({ preferences: NEW, featureLevel: NEXT });
    expect(rig.sentOf("heartbeatAck").map(({ featureLevel }) => featureLevel)).toEqual([undefined]);
  });

  test("is being raised when a membership change is requested: the change waits instead of being refused", async () => {
    const rig = await raisingLeader();
    const added = rig.driver.changeMembers({ type: "add", member: member("n4") });
    added.catch(() => undefined);
    commit(rig, 2);
    expect(configurationIn(rig.state)).toMatchObject({ featureLevel: NEXT, learners: [member("n4")] });
  });

  test("keeps a node that supports only a lower level from joining, and the leader logs one warning that names the node", async () => {
    const rig = await settledLeader({ size: 1, preferences: NEW, featureLevel: NEXT });
    rig.driver.admit(member("n2"), FLOOR);
    rig.driver.admit(member("n2"), FLOOR);
    rig.driver.admit(member("n3"), NEXT);
    rig.clock.settle();
    expect(configurationIn(rig.state).learners).toEqual([member("n3")]);
    expect(rig.logged.filter(({ level }) => level === "warn")).toEqual([
      { level: "warn", message: expect.stringMatching(/^n2 cannot join: .* level 4, .* level 5/) },
    ]);
  });
});
