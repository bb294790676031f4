/** The injector's rules for crashes, on a node and a broker that are fakes. */
import { expect, onTestFinished, test, vi } from "vitest";
import { FaultInjector } from "../../../src/lab/cluster/faults/fault-injector.ts";

const CRASH = { type: "crash", nodes: ["n1"] } as const;

function rig() {
  const nothing = async () => undefined;
  const node = {
    running: true,
    isDismissed: false,
    dismissals: 0,
    setFaults: nothing,
    thaw: nothing,
    terminate: async () => void Object.assign(node, { running: false, isDismissed: true }),
    restart: async () => void Object.assign(node, { running: true, isDismissed: false }),
  };
  const broker = { stop: nothing, start: vi.fn(nothing), thaw: nothing };
  const injector = new FaultInjector({
    nodeIds: ["n1"],
    hasBroker: true,
    onListed: nothing,
    onUnlisted: nothing,
    faultyNode: () => node,
    faultyBroker: async () => broker,
  });
  onTestFinished(() => injector.close());
  const inject = (fault, forMs) => injector.inject(fault, { force: true, forMs });
  return { injector, node, broker, inject };
}

test("two crashes that begin together keep the node down until both have ended", async () => {
  const { injector, node, inject } = rig();
  await Promise.all([inject(CRASH, null), inject(CRASH, 1)]);
  await expect.poll(() => injector.faults).toMatchObject([{ endsAtMs: null }]);
  expect(node.running).toBe(false);
});

test("if a node is crashed again while it restarts, only the new crash is listed as a fault", async () => {
  const { injector, node, inject } = rig();
  await inject(CRASH, null);
  await node.restart();
  await inject(CRASH, 60_000);
  expect(injector.faults).toMatchObject([{ endsAtMs: expect.any(Number) }]);
});

test("heal restarts a crashed node although the broker starts only at the second attempt", async () => {
  const { injector, node, broker, inject } = rig();
  await inject(CRASH, null);
  await inject({ type: "brokerStop", forMs: null }, null);
  broker.start.mockRejectedValueOnce(new Error("the port is in use"));
  await injector.heal();
  expect(node.running).toBe(true);
});
