/** When a client leaves its cluster for another. */
import { expect, test, vi } from "vitest";
import { ClusterPin } from "../../../../src/lib/client/session/cluster-pin.ts";
import { successorId, temporaryId } from "../../../../src/lib/wire/lineage.ts";

const OWN = "a".repeat(32);
const UNRELATED = "b".repeat(32);
const RESTORED = successorId(OWN, 1000, "c".repeat(32));
const RESTORED_LATER = successorId(OWN, 2000, "d".repeat(32));

/** Lets `other` refuse a request of a client that is pinned to `own`, and returns the pinned id afterwards. */
async function idAfterRefusal(own, other, { isSilent = () => true, isNamed = false, rivalId = null } = {}) {
  const pin = new ClusterPin({ cluster: "app", clusterId: isNamed ? own : undefined });
  pin.servedBy(own);
  const error = pin.refusedBy({ clusterId: other, rivalId }, { callRoll: async () => isSilent(pin) });
  for (const id of [own, other]) expect(error.message).toContain(id);
  await new Promise(setImmediate);
  return pin.id;
}

test("a client moves to a cluster that was restored from its own, once its own is silent", async () => {
  expect(await idAfterRefusal(OWN, RESTORED)).toBe(RESTORED);
  expect(await idAfterRefusal(RESTORED, RESTORED_LATER)).toBe(RESTORED_LATER);
});

test("a client never moves to an unrelated cluster, or back to an earlier one", async () => {
  expect(await idAfterRefusal(OWN, UNRELATED)).toBe(OWN);
  expect(await idAfterRefusal(RESTORED, OWN)).toBe(RESTORED);
  expect(await idAfterRefusal(RESTORED_LATER, RESTORED)).toBe(RESTORED_LATER);
});

test("a client stays while a node of its own cluster answers any of the roll calls", async () => {
  const isSilent = vi.fn().mockReturnValue(false).mockReturnValueOnce(true).mockReturnValueOnce(true);
  expect(await idAfterRefusal(OWN, RESTORED, { isSilent })).toBe(OWN);
});

test("a client stays if its own cluster serves it during the roll calls", async () => {
  const isSilent = (pin) => {
    pin.servedBy(OWN);
    return true;
  };
  expect(await idAfterRefusal(OWN, RESTORED, { isSilent })).toBe(OWN);
});

test("a client does not choose between two restored clusters", async () => {
  expect(await idAfterRefusal(OWN, RESTORED, { rivalId: RESTORED_LATER })).toBe(OWN);
});

test("a client that was given an id does not follow a restore", async () => {
  expect(await idAfterRefusal(OWN, RESTORED, { isNamed: true })).toBe(OWN);
});

test("a client leaves a silent cluster with temporary data for any other", async () => {
  const temporary = temporaryId(OWN);
  expect(await idAfterRefusal(temporary, UNRELATED)).toBe(UNRELATED);
  expect(await idAfterRefusal(temporary, UNRELATED, { isSilent: () => false })).toBe(temporary);
});

test("a refusal is WRONG_CLUSTER only once it is clear that the client stays", async () => {
  const pin = new ClusterPin({ cluster: "app" });
  pin.servedBy(OWN);
  const refusalOf = (clusterId) => pin.refusedBy({ clusterId, rivalId: null }, { callRoll: async () => false });
  expect(refusalOf(RESTORED).code).toBe("NO_LEADER");
  await new Promise(setImmediate);
  expect(refusalOf(RESTORED)).toMatchObject({ code: "WRONG_CLUSTER", values: { expected: OWN, found: RESTORED } });
  expect(refusalOf(UNRELATED)).toMatchObject({ code: "WRONG_CLUSTER", values: { expected: OWN, found: UNRELATED } });
});
