/**
 * A follower that loads the leader's snapshot never holds the old and the new store in memory together, and never
 * serves a partly loaded state.
 */
import { expect, test } from "vitest";
import { configurationIn } from "../../../../src/lib/raft/core/state.ts";
import { busyReplica } from "../../node/restore/old-cluster.ts";
import { JournalMachine } from "../../raft/driver/journal-machine.ts";
import { settled } from "../../raft/driver/network-rig.ts";
import { follower } from "../../raft/driver/rig.ts";

/** Returns a follower whose state machine is loading a snapshot, until `finish` is called. */
async function restoring() {
  const rig = await follower();
  const gate = { finish: (): void => undefined, hasBegun: false };
  const restore = rig.machine.restore.bind(rig.machine);
  rig.machine.restore = async (chunks) => {
    gate.hasBegun = true;
    await new Promise<void>((resolve) => Object.assign(gate, { finish: resolve }));
    return restore(chunks);
  };
  const data = await busyReplica(new JournalMachine()).data();
  const last = { index: 50, term: 1 };
  const configuration = configurationIn(rig.state);
  rig.receive("n2", 1, { type: "installSnapshot", last, configuration, totalBytes: data.length, offset: 0, data });
  while (!gate.hasBegun) {
    await settled();
    rig.clock.settle();
    rig.storage.sync();
  }
  return { rig, finish: () => gate.finish() };
}

test("restoring a snapshot frees the old store's keys before it reads the first byte of the snapshot", async () => {
  const replica = busyReplica();
  const data = await replica.data();
  const keysSeen: number[] = [];
  async function* chunks() {
    keysSeen.push(replica.store.state.keys.size);
    yield data;
  }
  await replica.sessions.restore(chunks());
  expect([keysSeen, replica.store.state.keys.size]).toEqual([[0], 2]);
});

test("while a follower is loading a snapshot, a stale read is refused, and stateHash() waits until the load is complete", async () => {
  const { rig, finish } = await restoring();
  const read = () => rig.request({ type: "read", consistency: "stale", query: Buffer.from("count") }).answers;
  expect(read()).toMatchObject([{ code: "OVERLOADED" }]);
  const hash = rig.driver.application.stateHash();
  finish();
  expect(await hash).toMatchObject({ appliedIndex: 50 });
  expect(read()).toMatchObject([{ type: "ok", index: 50 }]);
});
