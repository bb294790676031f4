/**
 * A leader publishes one AppendEntries for all followers that need the same entries. These tests run real drivers,
 * codec and transports in virtual time.
 */
import { expect, test } from "vitest";
import type { Effect } from "../../../../src/lib/raft/core/effect.ts";
import type { Entry } from "../../../../src/lib/raft/core/entry.ts";
import { lastPosition } from "../../../../src/lib/raft/core/log.ts";
import { IN_FLIGHT_MESSAGES_MAX } from "../../../../src/lib/raft/core/progress.ts";
import { DEFAULT_TIMING } from "../../../../src/lib/raft/core/types.ts";
import { SharedAppends } from "../../../../src/lib/raft/driver/shared-appends.ts";
import { createCodec } from "../../../../src/lib/wire/codec.ts";
import type { InFlight } from "../../../support/memory-nats.ts";
import { NetworkRig } from "./network-rig.ts";

const SETTLED_MS = DEFAULT_TIMING.electionTimeoutMaxMs + 100;
const codec = createCodec();

async function settledCluster() {
  /**
   * The AppendEntries that NATS has delivered: "n2 as all" for a shared message, "n2 as n2" for one sent to n2 alone.
   */
  const appends: string[] = [];
  const deaf = new Set<string>();
  function delayMs({ to, bytes }: InFlight): number {
    const decoded = codec.decode(bytes);
    const message = decoded.ok ? decoded.frame.message : null;
    if (message?.body.type === "appendEntries") appends.push(`${to} as ${message.to ?? "all"}`);
    return deaf.has(to) ? Infinity : 1;
  }
  const rig = new NetworkRig({ size: 3, delayMs, timing: DEFAULT_TIMING });
  const start = (id: string) => rig.start(id, undefined, true);
  const leader = await start("n1");
  await start("n2");
  const n3 = await start("n3");
  await rig.pass(SETTLED_MS);
  /** Commits `count` commands one at a time, and returns the AppendEntries that were delivered for them. */
  async function write(count = 1): Promise<string[]> {
    appends.length = 0;
    for (let done = 0; done < count; done += 1) {
      const before = leader.state.commitIndex;
      leader.listener.request({ type: "propose", clientId: 0, sequence: 0, command: Buffer.from("x") });
      await rig.pass(4);
      expect(leader.state.commitIndex).toBe(before + 1);
    }
    return appends;
  }
  return { rig, leader, n3, deaf, start, write };
}

test("the leader publishes one AppendEntries for all followers when they are at the same log position", async () => {
  const { leader, n3, write } = await settledCluster();
  expect(await write()).toEqual(["n2 as all", "n3 as all"]);
  expect(n3.state.log.durableIndex).toBe(leader.state.commitIndex);
});

test("the leader stops sending entries to a follower that does not acknowledge them, and includes it in broadcasts again once it has caught up", async () => {
  const { rig, leader, n3, deaf, write } = await settledCluster();
  deaf.add("n3");
  await write(IN_FLIGHT_MESSAGES_MAX);
  expect(await write()).toEqual(["n2 as n2"]);
  deaf.clear();
  await rig.pass(SETTLED_MS);
  expect(await write()).toEqual(["n2 as all", "n3 as all"]);
  expect(lastPosition(n3.state.log)).toEqual(lastPosition(leader.state.log));
});

test("the leader sends AppendEntries to each follower separately, instead of broadcasting, for as long as a non-member is listening", async () => {
  const { rig, start, write } = await settledCluster();
  const stranger = await start("n4");
  await rig.pass(SETTLED_MS);
  expect(await write()).toEqual(["n2 as n2", "n3 as n3"]);
  rig.crash(stranger);
  await rig.pass(SETTLED_MS);
  expect(await write()).toEqual(["n2 as all", "n3 as all"]);
});

test("the leader sends no entries to a removed member, even if that member has been silent since its removal", async () => {
  const { rig, leader, deaf, write } = await settledCluster();
  deaf.add("n3");
  await Promise.all([leader.driver.changeMembers({ type: "remove", id: "n3" }), rig.pass(20)]);
  expect(await write()).toEqual(["n2 as n2"]);
});

test("the leader sends AppendEntries to each voter separately, instead of broadcasting, until a lagging learner has caught up", async () => {
  const { rig, leader, deaf, start, write } = await settledCluster();
  deaf.add("n4");
  const learner = await start("n4");
  const added = leader.driver.changeMembers({ type: "add", member: learner.state.self });
  await rig.pass(SETTLED_MS);
  expect(await write()).toEqual(["n2 as n2", "n3 as n3"]);
  deaf.clear();
  await Promise.all([added, rig.pass(3 * SETTLED_MS)]);
  expect(await write()).toEqual(["n2 as all", "n3 as all", "n4 as all"]);
});

test("SharedAppends merges only identical AppendEntries into one message, and keeps the order of each follower's messages", async () => {
  const { state } = (await settledCluster()).leader;
  const { self: from, term } = state;
  function append(to: string | null, index: number, length: number): Effect {
    const entries = Array.from({ length }, (_, at): Entry => ({ type: "noOp", index: index + at + 1, term }));
    const body = { type: "appendEntries", prev: { index, term }, entries, commitIndex: 0 } as const;
    return { type: "send", message: { from, to, term, body } };
  }
  const shared = new SharedAppends(state);
  shared.merge([], 0);
  const ofN2 = [append("n2", 5, 1), append("n2", 6, 1)];
  const withN3 = (...ofN3: Effect[]) => shared.merge([...ofN2, ...ofN3], SETTLED_MS);
  expect(withN3(append("n3", 5, 1), append("n3", 6, 1))).toEqual([append(null, 5, 1), append(null, 6, 1)]);
  expect(withN3(append("n3", 5, 1))).toEqual([append(null, 5, 1), append("n2", 6, 1)]);
  for (const ofN3 of [[append("n3", 5, 2)], [append("n3", 4, 1), append("n3", 5, 1)]])
    expect(withN3(...ofN3)).toEqual([...ofN2, ...ofN3]);
});
