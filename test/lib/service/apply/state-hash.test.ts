import { expect, test } from "vitest";
import type { StateHash } from "../../../../src/lib/service/apply/state-hash.ts";
import { type Rig, readyLeader } from "../../raft/driver/rig.ts";

/** Returns a single-node cluster that has executed `commands`. */
async function after(...commands: readonly string[]): Promise<Rig> {
  const rig = await readyLeader({ size: 1 });
  for (const command of commands) {
    rig.propose(command);
    rig.clock.settle();
    rig.sync();
  }
  return rig;
}

/** Computes the state hash, and calls `meanwhile` in each turn of the event loop until it is ready. */
async function hashOf(rig: Rig, meanwhile = (): void => undefined): Promise<StateHash> {
  const computed: StateHash[] = [];
  const done = rig.driver.application.stateHash().then((hash) => computed.push(hash));
  while (computed.length === 0) {
    await new Promise((resolve) => setImmediate(resolve));
    meanwhile();
    rig.clock.settle();
  }
  await done;
  return computed[0] as StateHash;
}

test("stateHash() gives equal hashes for equal states and different hashes for different states, and reports the applied index", async () => {
  const [one, same, other] = await Promise.all([after("a", "b"), after("a", "b"), after("a", "c")]);
  const hash = await hashOf(one);
  expect(hash).toEqual({ appliedIndex: one.state.appliedIndex, hash: expect.stringMatching(/^[0-9a-f]{64}$/) });
  expect(await hashOf(same)).toEqual(hash);
  expect((await hashOf(other)).hash).not.toBe(hash.hash);
});

test("the state hash covers the sessions as well as the state machine", async () => {
  const [one, other] = await Promise.all([after("a"), after("a")]);
  other.request({ type: "register" });
  other.clock.settle();
  other.sync();
  expect(other.machine.journal).toEqual(one.machine.journal);
  expect((await hashOf(other)).hash).not.toBe((await hashOf(one)).hash);
});

test("stateHash() hashes the state as it was at the time of the call, even though the node keeps applying entries", async () => {
  const large = "a".repeat(200_000);
  const rig = await after(large, "a");
  const { appliedIndex } = rig.state;
  let turns = 0;
  const before = await hashOf(rig, () => {
    turns += 1;
    rig.propose("b");
    rig.clock.settle();
    rig.sync();
  });
  expect(before).toEqual({ ...(await hashOf(await after(large, "a"))), appliedIndex });
  expect(turns).toBeGreaterThan(1);
  expect((await hashOf(rig)).hash).not.toBe(before.hash);
});
