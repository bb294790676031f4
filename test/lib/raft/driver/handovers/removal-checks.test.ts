/**
 * Before a leader removes a voter, it checks that the remaining voters can still commit entries. In these tests n1
 * leads three voters and is asked to remove n2. Time is virtual.
 */
import { expect, test } from "vitest";
import { heartbeatAck, member, readyLeader, statusOf, utf8 } from "../rig.ts";

const TIMEOUT_MS = 10_000;

/**
 * Returns a leader of three voters. The returned `stores` maps each follower that answers to a function that gives the
 * index up to which it has stored the log.
 */
async function cluster() {
  const rig = await readyLeader();
  const all = () => rig.driver.report().lastIndex;
  const stores: Record<string, () => number> = { n2: all, n3: all };
  const status = statusOf({});
  const pass = async (ms: number) => {
    for (let leftMs = ms; leftMs > 0; leftMs -= 20) {
      rig.storage.sync();
      for (const [id, stored] of Object.entries(stores))
        rig.receive(id, 1, { ...heartbeatAck(rig.state.role.round, stored()), status });
      for (let turns = 0; turns < 10; turns += 1) await Promise.resolve();
      rig.clock.pass(20);
    }
  };
  /**
   * Requests a membership change and waits for it. Returns the error's fields (or the code "done"), the seconds that it
   * took, and the number of voters afterwards.
   */
  const outcomeOf = async (change: object = { type: "remove", id: "n2" }) => {
    let outcome = null;
    let tookMs = 0;
    rig.driver.changeMembers(change, TIMEOUT_MS).then(
      () => (outcome = { code: "done" }),
      ({ code, message, values }) => (outcome = { code, message, ...values }),
    );
    for (; outcome === null; tookMs += 20) await pass(20);
    return { ...outcome, seconds: Math.floor((tookMs + 100) / 1000), voters: rig.driver.report().voters.length };
  };
  await pass(100);
  return { rig, stores, status, pass, outcomeOf };
}

const REFUSED = { code: "TOO_FEW_VOTERS", node: "n2", nodes: "n3", voters: 3 };

test("removing a voter while another voter is dead is refused after a second, and a second attempt is refused at once", async () => {
  const { stores, outcomeOf } = await cluster();
  delete stores.n3;
  expect(await outcomeOf()).toMatchObject({ ...REFUSED, reason: "silent", seconds: 1 });
  expect(await outcomeOf()).toMatchObject({ ...REFUSED, reason: "silent", seconds: 0 });
});

test("removing a voter is refused if a remaining voter answers heartbeats but stores no entries for almost the whole timeout", async () => {
  const { stores, outcomeOf } = await cluster();
  stores.n3 = () => 1;
  const outcome = await outcomeOf();
  expect(outcome).toMatchObject({ ...REFUSED, reason: "notStored", seconds: 9 });
  expect(outcome.message).not.toMatch(/try again/i);
});

test("removing a voter fails with advice to try again if a remaining voter is still catching up at the timeout", async () => {
  const { rig, stores, outcomeOf } = await cluster();
  for (let count = 0; count < 50; count++)
    rig.request({ type: "propose", clientId: 0, sequence: 0, command: utf8("a") });
  rig.clock.settle();
  const fromMs = rig.clock.nowMs();
  stores.n3 = () => 1 + Math.floor((rig.clock.nowMs() - fromMs) / 1000);
  const message = expect.stringContaining("Try again");
  expect(await outcomeOf()).toMatchObject({ ...REFUSED, reason: "catchingUp", seconds: 9, message });
});

test("removing a voter succeeds while the remaining follower is replaying its log, as long as that follower stores new entries", async () => {
  const { status, outcomeOf } = await cluster();
  status.isReplaying = true;
  expect(await outcomeOf()).toMatchObject({ code: "done", voters: 2, seconds: 0 });
});

test("a leader with a full disk refuses to remove a voter when the remaining majority would need the leader's own disk", async () => {
  const { rig, outcomeOf } = await cluster();
  rig.storage.recheckSpace = () => undefined;
  rig.storage.full = true;
  expect(await outcomeOf()).toMatchObject({ ...REFUSED, nodes: "n1" });
});

test("replacing a voter is refused, like removing it, if a remaining voter stores no entries", async () => {
  const { stores, outcomeOf } = await cluster();
  stores.n3 = () => 1;
  expect(await outcomeOf({ type: "add", member: { ...member("n2"), incarnation: "new" } })).toMatchObject(REFUSED);
});

test("a removal that is held up by a stalled voter fails with CHANGE_UNDER_WAY when another change removes that voter first", async () => {
  const { rig, stores, pass, outcomeOf } = await cluster();
  stores.n3 = () => 1;
  const codes: string[] = [];
  rig.driver.changeMembers({ type: "remove", id: "n2" }).catch(({ code }) => codes.push(code));
  await pass(100);
  expect(await outcomeOf({ type: "remove", id: "n3" })).toMatchObject({ code: "done", voters: 2 });
  expect(codes).toEqual(["CHANGE_UNDER_WAY"]);
});

test("a removal fails with NOT_LEADER if the leader is deposed or closed while checking that the remaining voters are healthy", async () => {
  for (const end of [(rig) => rig.receiveHeartbeat("n2", 2), (rig) => void rig.driver.close()]) {
    const { rig } = await cluster();
    const removed = rig.driver.changeMembers({ type: "remove", id: "n2" });
    rig.clock.settle();
    end(rig);
    await expect(removed).rejects.toMatchObject({ code: "NOT_LEADER" });
    await rig.driver.close();
    expect(rig.clock.alarms).toBe(0);
  }
});

test("a voter stays in the cluster if its removal is no longer wanted once the leader has checked the other voters' health", async () => {
  const { rig, pass } = await cluster();
  const outcome = rig.driver.departureHost.removeMember(member("n2"), TIMEOUT_MS, () => false).catch((error) => error);
  await pass(1_000);
  expect(rig.driver.report().voters).toHaveLength(3);
  expect(await outcome).toMatchObject({ code: "TIMED_OUT" });
});
