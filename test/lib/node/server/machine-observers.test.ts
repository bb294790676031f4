/** How the leader holds, wakes and paces the clients of live queries. */
import { describe, expect, test } from "vitest";
import { COOLDOWN_MS_MAX } from "../../../../src/lib/node/server/coordinator/machine-observers.ts";
import { ClientAccount } from "../../../../src/lib/node/server/flow/client-accounts.ts";
import { RefusalCode } from "../../../../src/lib/wire/store-codec.ts";
import { StoreLeader } from "./store-leader.ts";

const HOLD_MS = 3000;

const observe = (leader: StoreLeader, knownVersion: string, sender?: ClientAccount) =>
  leader.read("default", { observeMachine: { knownVersion } }, HOLD_MS, sender);

const versionOf = (leader: StoreLeader) => observe(leader, "").result.machineVersion;

function change(leader: StoreLeader) {
  leader.machineState = {};
  leader.settle();
}

/** Returns a client whose live queries have just cost the leader `costMs`. */
function clientAfterRound(leader: StoreLeader, costMs: number) {
  const client = new ClientAccount("c");
  Object.assign(client.repeatedReads, { costMs, lastAtMs: leader.nowMs });
  return client;
}

/** Returns how long it takes until `read` is answered, in steps of 10 ms. */
function waitMsOf(leader: StoreLeader, read: { response: unknown }) {
  const startMs = leader.nowMs;
  while (read.response === null && leader.nowMs < startMs + 2 * HOLD_MS) leader.pass(10);
  return leader.nowMs - startMs;
}

test("a client that knows the version is held until the state changes, and then gets another version", () => {
  const leader = new StoreLeader();
  const version = versionOf(leader);
  const read = observe(leader, version);
  leader.put("default", "key");
  leader.pass(1000);
  expect([read.response, leader.coordinator.watcherCount]).toEqual([null, 1]);
  change(leader);
  expect(read.result.machineVersion).not.toBe(version);
  expect([read.result.machineVersion, leader.coordinator.watcherCount]).toEqual([versionOf(leader), 0]);
});

test("a change while no client is held is reported to the next one at once", () => {
  const leader = new StoreLeader();
  const version = versionOf(leader);
  change(leader);
  expect(observe(leader, version).result.machineVersion).not.toBe(version);
});

test("a client whose time is over gets the same version", () => {
  const leader = new StoreLeader();
  const version = versionOf(leader);
  const read = observe(leader, version);
  expect([waitMsOf(leader, read), read.result.machineVersion]).toEqual([HOLD_MS, version]);
});

test("a node that leads again dismisses its held clients and those in a cooldown, and has another version for the same state", () => {
  const leader = new StoreLeader();
  const version = versionOf(leader);
  const reads = [observe(leader, version), observe(leader, "old", clientAfterRound(leader, 100))];
  leader.term = 2;
  leader.settle();
  expect(reads.map(({ response }) => response)).toMatchObject([{ code: "NOT_LEADER" }, { code: "NOT_LEADER" }]);
  expect(versionOf(leader)).not.toBe(version);
});

test("at the limit watchers, a client is refused whether or not its version is current, unless it knows none", () => {
  const leader = new StoreLeader();
  leader.execute("default", { setLimits: { limits: [{ name: "watchers", value: 1 }] } });
  const version = versionOf(leader);
  observe(leader, version);
  for (const known of [version, "old"])
    expect(observe(leader, known).result.refusal).toMatchObject({ code: RefusalCode.LIMIT_EXCEEDED, name: "watchers" });
  expect(versionOf(leader)).toBe(version);
  expect(leader.read("default", { observeElection: { name: "job" } }, HOLD_MS).result.refusal.name).toBe("watchers");
});

test("the survey of the limit watchers sees which client is held", () => {
  const leader = new StoreLeader();
  const sender = new ClientAccount("c");
  observe(leader, versionOf(leader), sender);
  expect([...leader.coordinator.heldWatchesIn(leader.store.namespaces.default)]).toEqual([
    { sender, kind: "machine", count: 1, watched: "machine.watch" },
  ]);
});

test("another namespace learns nothing about the state machine", () => {
  const leader = new StoreLeader();
  leader.create("shop");
  expect(leader.read("shop", { observeMachine: {} }).result).toMatchObject({
    machineVersion: "",
    refusal: { code: RefusalCode.INVALID, name: "namespace" },
  });
});

describe("the rest after a client's queries", () => {
  test.each([
    [19.9, 60],
    [5000, COOLDOWN_MS_MAX],
  ])("a round of %d ms delays the next version by %d ms, and only that one", (costMs, restMs) => {
    const leader = new StoreLeader();
    const client = clientAfterRound(leader, costMs);
    expect(waitMsOf(leader, observe(leader, "old", client))).toBe(restMs);
    client.repeatedReads.lastAtMs = leader.nowMs;
    expect(waitMsOf(leader, observe(leader, "old", client))).toBe(10);
  });

  test("a change during the rest waits for its end, and a later change does not wait", () => {
    const leader = new StoreLeader();
    const early = observe(leader, versionOf(leader), clientAfterRound(leader, 19.9));
    leader.pass(20);
    change(leader);
    expect(waitMsOf(leader, early)).toBe(40);
    const late = observe(leader, versionOf(leader), clientAfterRound(leader, 19.9));
    leader.pass(60);
    change(leader);
    expect(late.response).not.toBeNull();
  });

  test("a client with cheap queries does not wait for the costly ones of another", () => {
    const leader = new StoreLeader();
    const version = versionOf(leader);
    const costly = observe(leader, version, clientAfterRound(leader, 200));
    const cheap = observe(leader, version, clientAfterRound(leader, 1));
    change(leader);
    expect(waitMsOf(leader, cheap)).toBe(10);
    expect(waitMsOf(leader, costly)).toBe(600);
  });

  test("a client whose queries never end gets the new version when its time is over", () => {
    const leader = new StoreLeader();
    const client = clientAfterRound(leader, 100);
    const read = observe(leader, "old", client);
    while (read.response === null && leader.nowMs < 2 * HOLD_MS) {
      client.repeatedReads.lastAtMs = leader.nowMs;
      leader.pass(10);
    }
    expect(leader.nowMs).toBe(HOLD_MS);
  });
});
