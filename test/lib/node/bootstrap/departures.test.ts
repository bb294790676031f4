/** A follower's request to leave and the leader's answer, over a wire with the real codec. Time is virtual. */
import { expect, test } from "vitest";
import { GraftError } from "../../../../src/lib/errors.ts";
import { Departures } from "../../../../src/lib/node/bootstrap/departures.ts";
import type { DepartureHost } from "../../../../src/lib/raft/ports/departure-host.ts";
import type { FormedBody } from "../../../../src/lib/raft/ports/formation.ts";
import { createFormationCodec } from "../../../../src/lib/wire/formation-codec.ts";
import { noKeys } from "../../../../src/lib/wire/signature.ts";
import { member, readyLeader } from "../../raft/driver/rig.ts";
import { VirtualClock } from "../../raft/driver/virtual-clock.ts";

const codec = createFormationCodec("c", noKeys);

/** n2 asks n1, the leader, to remove it. */
function leave(removeMember: DepartureHost["removeMember"], isSupervised = false) {
  const clock = new VirtualClock();
  const host: DepartureHost = { leader: () => "n1", removeMember, afterDrain: (action) => action() };
  const nodes: Departures[] = ["n1", "n2"].map((id) => {
    const isClosed = isSupervised && id === "n1";
    const announce = (extra: Partial<FormedBody>): void => {
      const body: FormedBody = {
        type: "formed",
        clusterId: "c",
        members: [],
        learners: [],
        isClosed,
        changeIndex: 0,
        ...extra,
      };
      const decoded = codec.decode(codec.encode({ from: member(id), size: 0, leaseMs: 0, body }));
      if (!decoded.ok || decoded.message.body.type !== "formed") throw new Error("not decoded");
      for (const node of nodes) node.receive(decoded.message, decoded.message.body);
    };
    return new Departures({
      self: member(id),
      clusterName: "c",
      isSupervised: isClosed,
      clock,
      host: () => host,
      announce,
    });
  });
  return { clock, left: (nodes[1] as Departures).leave(1_000) };
}

test("the leader's refusal reaches the follower", async () => {
  const { left } = leave(() => Promise.reject(new GraftError("TOO_FEW_VOTERS", "needed")));
  await expect(left).rejects.toMatchObject({ code: "TOO_FEW_VOTERS", values: { node: "n2" } });
});

test("a supervised leader removes nobody", async () => {
  const { left } = leave(() => expect.unreachable(), true);
  await expect(left).rejects.toMatchObject({ code: "CLUSTER_SUPERVISED" });
});

test("a request is repeated while another change is under way, and is uncertain without a confirmation", async () => {
  let requests = 0;
  const { left, clock } = leave(async () => {
    requests += 1;
    throw new GraftError("CHANGE_UNDER_WAY", "later");
  });
  for (let ms = 0; ms < 1_000; ms += 100) {
    await Promise.resolve();
    clock.pass(100);
  }
  await expect(left).rejects.toMatchObject({ code: "UNCERTAIN" });
  expect([requests, clock.alarms]).toEqual([10, 0]);
});

test("repeated requests start no second removal while the first is pending", async () => {
  let requests = 0;
  const { left, clock } = leave(() => new Promise(() => (requests += 1)));
  clock.pass(1_000);
  await expect(left).rejects.toMatchObject({ code: "UNCERTAIN" });
  expect(requests).toBe(1);
});

test("a former incarnation cannot remove the member that has its id", async () => {
  const { driver } = await readyLeader();
  const removed = driver.departureHost.removeMember({ id: "n2", incarnation: "lost" }, 1_000);
  await expect(removed).rejects.toMatchObject({ code: "UNKNOWN_NODE" });
});
