/** Tests which requests for a namespace a leader accepts. The test plays the other members. */
import { expect, test } from "vitest";
import { QUERY_BYTES_MAX } from "../../../../src/lib/service/admission.ts";
import { PendingProposals } from "../../../../src/lib/service/requests/pending-proposals.ts";
import { loggedCommands } from "../../../../src/lib/wire/store-codec.ts";
import { heartbeatAck, type Rig, readyLeader, TIMING } from "../../raft/driver/rig.ts";

const create = (rig: Rig, namespace: string) =>
  rig.store.applyLoggedCommand(loggedCommands.encode({ createNamespace: { namespace } }), 1);

function confirmLeader(rig: Rig): void {
  rig.clock.pass(TIMING.heartbeatMs);
  rig.receive("n2", 1, heartbeatAck(rig.sentOf("heartbeat").at(-1)?.body.round ?? 1));
}

const EXTENDED = {
  type: "propose",
  clientId: 0,
  sequence: 0,
  command: new Uint8Array(),
  pipelining: { floor: 0, target: "extended" },
} as const;

test("a request for an unknown namespace gets UNKNOWN_NAMESPACE only after a majority has confirmed the leader, and is not appended", async () => {
  const rig = await readyLeader();
  const { answers } = rig.request({ ...EXTENDED, namespace: "shop" });
  rig.clock.settle();
  expect(answers).toEqual([]);
  confirmLeader(rig);
  expect(answers).toMatchObject([{ code: "UNKNOWN_NAMESPACE", message: expect.stringContaining("shop") }]);
  expect(rig.state.log.entries).toHaveLength(1);
});

test("a request for an unknown namespace gets a retryable error if the namespace is created while the leader confirms its leadership", async () => {
  const rig = await readyLeader();
  const { answers } = rig.request({ type: "register", namespace: "shop" });
  create(rig, "shop");
  confirmLeader(rig);
  expect(answers).toMatchObject([{ code: "OVERLOADED", mayHaveExecuted: false }]);
});

test("the leader queues at most 1024 requests for unknown namespaces while it confirms its leadership, and refuses more with OVERLOADED", async () => {
  const rig = await readyLeader();
  const requests = Array.from({ length: 1025 }, () => rig.request({ type: "register", namespace: "shop" }));
  expect(requests.flatMap(({ answers }) => answers)).toMatchObject([{ code: "OVERLOADED" }]);
  confirmLeader(rig);
  expect(rig.request({ type: "register", namespace: "shop" }).answers).toEqual([]);
});

test("a namespace that has reached its byte limit for pending queries does not block the queries of another namespace", async () => {
  const rig = await readyLeader();
  create(rig, "shop");
  const read = { type: "read", consistency: "linearizable", query: new Uint8Array(QUERY_BYTES_MAX) } as const;
  const requests = [read, read, { ...read, namespace: "shop" }].map((request) => rig.request(request));
  expect(requests.map(({ answers }) => answers.length)).toEqual([0, 1, 0]);
});

test("a command with the client id and sequence number of a pending command counts as its retry only in the same namespace", () => {
  let requestId = 0;
  const pending = new PendingProposals(0, () => ++requestId);
  const command = { ...EXTENDED, clientId: 7, sequence: 1 };
  pending.openCommand(0, () => {}, { ...command, namespace: "shop" });
  const copies = [command, { ...command, namespace: "bank" }, { ...command, namespace: "shop" }];
  expect(copies.map((copy) => pending.joins(copy, () => {}))).toEqual([false, false, true]);
});
