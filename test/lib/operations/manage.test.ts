/**
 * Tests the operator's client against fake nodes on an in-memory NATS server, with lost answers, leader changes and
 * nodes of earlier releases. Time is virtual.
 */
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { GraftError } from "../../../src/lib/errors.ts";
import { noLog } from "../../../src/lib/nats/log.ts";
import { storeCapacity } from "../../../src/lib/operations/manage/capacity.ts";
import { type ManagedNode, manageHandler } from "../../../src/lib/operations/manage/handler.ts";
import { Operator } from "../../../src/lib/operations/manage/operator.ts";
import { OperatorChannel } from "../../../src/lib/operations/operator/channel.ts";
import { listenToOperator, type OperatorHandler } from "../../../src/lib/operations/operator/listener.ts";
import { encodeStatus } from "../../../src/lib/operations/operator/node-status.ts";
import { Store } from "../../../src/lib/store/store.ts";
import { type LoggedStoreCommand, loggedCommands, storeCommands } from "../../../src/lib/wire/store-codec.ts";
import { MemoryNats } from "../../support/memory-nats.ts";
import type { VirtualClock } from "../../support/virtual-clock.ts";
import { pauseOn, runningClock } from "../client/session/virtual-time.ts";
import { judged, statusOf } from "./operator/statuses.ts";

const EMPTY = new Uint8Array();

let clock: VirtualClock;

beforeEach(() => {
  clock = runningClock();
});

function operatorOf(verbs: Record<string, OperatorHandler> | null, timeoutMs = 60_000): Operator {
  const nats = new MemoryNats(clock);
  const status: OperatorHandler = (_, reply) => reply(encodeStatus(statusOf("n1")));
  if (verbs !== null)
    listenToOperator(
      { link: nats.connect(), clusterName: "graft", self: { id: "n1", incarnation: "00" }, log: noLog },
      { status, ...verbs },
    );
  const operator = new Operator(new OperatorChannel(nats.connect(), "graft", undefined, clock), timeoutMs);
  onTestFinished(() => operator.close());
  return operator;
}

/**
 * A leader with a real store. `loseNextAnswer` lets the next command commit, and then reports that leadership was lost.
 */
function leader() {
  const store = new Store();
  let index = 0;
  let afterLoss: (() => void) | null = null;
  const log = (command: LoggedStoreCommand) => store.applyLoggedCommand(loggedCommands.encode(command), ++index);
  const node: ManagedNode = {
    store,
    host: {
      confirmLeader: (respond) => respond({ type: "ok", index, result: EMPTY }),
      logCommand(command, respond) {
        const result = store.applyLoggedCommand(command, ++index);
        if (afterLoss === null) return respond({ type: "ok", index, result });
        afterLoss();
        afterLoss = null;
        respond({ type: "error", code: "UNCERTAIN", message: "deposed", mayHaveExecuted: true, leader: null });
      },
    },
    coordinator: { ageOf: () => ({ ageMs: 7, mayBeOlder: false }), watcherCountIn: () => 0, leaseDeadlineMs: () => 9 },
    useOfLease: () => null,
    nowMs: () => 0,
  };
  return {
    store,
    log,
    operator: operatorOf({ manage: manageHandler(() => node) }),
    grant: (id: string, client: string) =>
      store.apply(storeCommands.encode({ grantLease: { id, client, ttlMs: 5000 } }), ++index),
    loseNextAnswer(meanwhile = (): void => undefined) {
      afterLoss = meanwhile;
    },
  };
}

test("createNamespace succeeds when it retries after a lost answer, and fails with NAMESPACE_EXISTS only if the limits differ", async () => {
  const { operator, loseNextAnswer } = leader();
  loseNextAnswer();
  await operator.createNamespace("shop", { leases: 5 });
  await expect(operator.createNamespace("shop", { leases: 6 })).rejects.toMatchObject({ code: "NAMESPACE_EXISTS" });
  expect((await operator.namespace("shop")).limits.leases).toBe(5);
});

test("a repeated deletion, sent because the first answer was lost, does not delete a newer namespace of the same name", async () => {
  const { operator, log, loseNextAnswer } = leader();
  await operator.createNamespace("shop");
  const { id } = await operator.namespace("shop");
  loseNextAnswer(() => {
    log({ namespaceCommand: { namespace: "shop", id, command: {} } });
    log({ createNamespace: { namespace: "shop" } });
  });
  await operator.deleteNamespace("shop", { onProgress: () => expect.unreachable("the deletion is not over") });
  expect(await operator.namespace("shop")).toMatchObject({ isDeleting: false });
});

test("an eviction that is retried after a lost answer succeeds, and does not evict the client's new lease", async () => {
  const { operator, grant, loseNextAnswer } = leader();
  grant("a".repeat(16), "web");
  loseNextAnswer(() => grant("b".repeat(16), "web"));
  await operator.evict({ namespace: "default", leaseId: "a".repeat(16) }, { now: true });
  expect(await operator.clients()).toMatchObject([{ leaseId: "b".repeat(16), isEvicted: false, leftMs: 9 }]);
});

test("clients() returns all clients of a listing that takes several pages, even with names that JSON must escape", async () => {
  const { operator, grant } = leader();
  const ids = Array.from({ length: 200 }, (_, at) => String(at).padStart(16, "0"));
  for (const id of ids) grant(id, "\x01".repeat(256));
  expect((await operator.clients()).map(({ leaseId }) => leaseId)).toEqual(ids);
});

test("a change that may have been made fails with UNCERTAIN, even if its retry is refused with another error", async () => {
  const codes = ["UNCERTAIN", "DISK_FULL", "DISK_FULL"] as const;
  let attempt = 0;
  const operator = operatorOf({ manage: () => Promise.reject(new GraftError(codes[attempt++] ?? "TOO_LARGE", "no")) });
  await expect(operator.setLimits("default", { leases: 1 })).rejects.toMatchObject({ code: "UNCERTAIN" });
  await expect(operator.setLimits("default", { leases: 1 })).rejects.toMatchObject({ code: "DISK_FULL" });
});

test("if the leader never answers, a listing fails with NO_LEADER and a change fails with UNCERTAIN", async () => {
  let wasSent = false;
  const operator = operatorOf({ manage: () => (wasSent = true) }, 150);
  await expect(operator.namespaces()).rejects.toMatchObject({ code: "NO_LEADER" });
  wasSent = false;
  const code = await operator.createNamespace("shop").catch((error: GraftError) => error.code);
  expect([code, wasSent]).toEqual(["UNCERTAIN", true]);
});

test("a call fails at once with NO_LEADER if there is no cluster", async () => {
  await expect(operatorOf(null, Number.POSITIVE_INFINITY).namespaces()).rejects.toMatchObject({ code: "NO_LEADER" });
});

test("closing the operator's client ends a deleteNamespace that is waiting, and later calls fail with CLIENT_CLOSED", async () => {
  const { operator } = leader();
  await operator.createNamespace("shop");
  const deleting = operator.deleteNamespace("shop", { onProgress: () => void operator.close() });
  await expect(deleting).rejects.toMatchObject({ code: "UNCERTAIN" });
  await expect(operator.namespaces()).rejects.toMatchObject({ code: "CLIENT_CLOSED" });
});

test("storeCapacity compares the sum of the namespaces' quotas with the capacity of the node that has the least memory", async () => {
  const GIB = 2 ** 30;
  const { operator } = leader();
  const memory = { heapBytes: 0, heapLimitBytes: 0, residentBytes: 0, budgetPercent: 0 };
  const withMemory = (id: string, gib: number) =>
    statusOf(id, {}, { memory: { ...memory, residentLimitBytes: gib * GIB } });
  const { nodes } = judged([withMemory("n1", 64), withMemory("n2", 4.25)]);
  const capacity = async () => storeCapacity(await operator.namespaces(), nodes);
  await operator.createNamespace("shop", { storeBytes: GIB });
  expect(await capacity()).toEqual({ quotaBytes: 2 * GIB, node: "n2", capacityBytes: 2 * GIB, isOvercommitted: false });
  for (const storeBytes of [GIB + 1, 0]) {
    await operator.setLimits("shop", { storeBytes });
    expect(await capacity()).toMatchObject({ isOvercommitted: true });
  }
});

/** An operator whose only node counts the status requests, and answers them while `leads` is true. */
function countingStatus(timeoutMs?: number) {
  const node = { statusRequests: 0, leads: true };
  const emptyPage = Buffer.from('{"items":[],"next":null}');
  const verbs: Record<string, OperatorHandler> = {
    status(_, reply) {
      node.statusRequests += 1;
      if (node.leads) reply(encodeStatus(statusOf("n1")));
    },
    manage: (_, reply) => reply(emptyPage),
  };
  return { node, operator: operatorOf(verbs, timeoutMs) };
}

test.each([
  ["reads", 1, (operator: Operator) => operator.namespaces()],
  ["changes", 1, (operator: Operator) => operator.setLimits("default", { leases: 1 })],
  ["calls of capacity()", 2, (operator: Operator) => operator.capacity()],
])("concurrent %s share their requests for the status", async (_, searches, call) => {
  const { node, operator } = countingStatus();
  await Promise.all(Array.from({ length: 300 }, () => call(operator)));
  expect(node.statusRequests).toBe(searches);
});

test("a call that has joined a search for the leader goes on when the call that started the search has run out of time", async () => {
  const { node, operator } = countingStatus(2000);
  node.leads = false;
  const first = operator.namespaces().catch((error: GraftError) => error.code);
  // Each search sends two requests, so the second search has begun, and the first call has less than a second left.
  while (node.statusRequests <= 2) await pauseOn(clock, 50);
  const second = operator.namespaces();
  expect(await first).toBe("NO_LEADER");
  node.leads = true;
  expect(await second).toEqual([]);
});
