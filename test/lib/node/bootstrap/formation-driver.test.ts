/** Tests how a starting node handles cluster announcements that arrive before NATS has confirmed its subscription. */
import { expect, test, vi } from "vitest";
import { FormationDriver } from "../../../../src/lib/node/bootstrap/formation-driver.ts";
import { configurationOfVoters } from "../../../../src/lib/raft/core/types.ts";

const [n1, n2, n3] = ["n1", "n2", "n3"].map((id) => ({ id, incarnation: id }));

/** Runs n3, to which n1 announces `members` while its transport is starting. */
function runHearing(members, { formation = null, learners = [], aim = "form" } = {}) {
  const body = { type: "formed", clusterId: "c", members, learners, isClosed: false, changeIndex: 5 };
  const onRemoved = vi.fn();
  const driver = new FormationDriver({
    aim,
    size: 3,
    leaseMs: 300,
    clusterName: "shop",
    self: n3,
    formation,
    store: { record: { type: "free" }, save: async () => undefined, form: async () => undefined },
    transport: {
      async start(onMessage) {
        onMessage({ from: n1, size: 3, leaseMs: 300, body });
        await new Promise((resolve) => setImmediate(resolve));
      },
      send: () => undefined,
      close: () => undefined,
    },
    clock: { nowMs: () => 0, at: () => ({ cancel: () => undefined }), afterInput: () => undefined },
    makeId: () => "id",
    participant: () => null,
    onWait: () => undefined,
    onRemoved,
  });
  return { running: driver.run(), onRemoved };
}

test("a restarted member that learns of its removal while it is still subscribing reports the removal, and no other error", async () => {
  const formation = { clusterId: "c", configuration: configurationOfVoters([n1, n2, n3], 300) };
  const { running, onRemoved } = runHearing([n1, n2], { formation });
  await expect(running).resolves.toBe(formation);
  expect(onRemoved).toHaveBeenCalledOnce();
});

test("a new node fails with CLUSTER_FULL if it learns that the cluster is full while it is still subscribing", async () => {
  await expect(runHearing([n1, n2]).running).rejects.toMatchObject({ code: "CLUSTER_FULL" });
});

test("a joining node completes its join if it learns of its admission while it is still subscribing", async () => {
  const { running } = runHearing([n1, n2], { learners: [n3], aim: "join" });
  await expect(running).resolves.toMatchObject({ clusterId: "c", admittedIndex: 5 });
});
