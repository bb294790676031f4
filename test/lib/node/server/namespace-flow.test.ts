/** Tests that a namespace which floods the leader gets only its fair share, however many clients it appears to have. */
import { expect, test } from "vitest";
import { ClientAccount } from "../../../../src/lib/node/server/flow/client-accounts.ts";
import {
  ALLOWANCES_COST_MAX,
  CommandScheduler,
  QUEUED_COST_MAX,
} from "../../../../src/lib/node/server/flow/command-scheduler.ts";
import { NamespaceQueue } from "../../../../src/lib/node/server/flow/namespace-queue.ts";
import { ReadScheduler, WAITING_READS_MAX } from "../../../../src/lib/node/server/flow/read-scheduler.ts";
import { READS_MAX } from "../../../../src/lib/raft/core/read-index.ts";
import type { OnRequest, Respond } from "../../../../src/lib/service/ports/client-listener.ts";
import { type StoreQuery, storeQueries } from "../../../../src/lib/wire/store-codec.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";

let clients = 0;
const newClient = (namespace: string) => new ClientAccount(`c${++clients}`, namespace);

const GET = { get: { key: "k" } };
const RENEWAL = { renewLease: { lease: { id: "l" } } };
const CLAIM = { awaitClaim: { leaseId: "l", claim: 1 } };

test("a namespace with one client is served as often as a namespace with a hundred", () => {
  const queue = new NamespaceQueue<{ client: ClientAccount; expectedCost: number }>();
  const lone = newClient("shop");
  for (let at = 0; at < 100; at += 1) queue.push({ client: newClient("flood"), expectedCost: 10 });
  for (let at = 0; at < 3; at += 1) queue.push({ client: lone, expectedCost: 10 });
  const order: string[] = [];
  while (queue.runNext(({ client }) => (order.push(client.namespace) > 0 ? 10 : 0)));
  expect(order.slice(0, 6)).toEqual(["flood", "shop", "flood", "shop", "flood", "shop"]);
  expect([order.length, queue.size]).toEqual([103, 0]);
});

/** Returns a command scheduler whose admitted commands never complete, so that its queue fills up. */
function commandRig() {
  const seen = { admitted: 0, refused: [] as string[] };
  const scheduler = new CommandScheduler(new VirtualClock(), () => {
    seen.admitted += 1;
  });
  const submit = (namespace: string, bytes: number) =>
    scheduler.submit(
      newClient(namespace),
      { type: "propose", clientId: 0, sequence: 0, command: new Uint8Array(bytes) },
      () => seen.refused.push(namespace),
    );
  return { seen, submit };
}

test("a namespace that has filled the queue of commands is refused, and another namespace is not", () => {
  const { seen, submit } = commandRig();
  for (let bytes = 0; bytes < QUEUED_COST_MAX.all + 1_000_000; bytes += 250_000) submit("flood", 250_000);
  for (let at = 0; at < 20; at += 1) submit("shop", 250_000);
  expect(new Set(seen.refused)).toEqual(new Set(["flood"]));
});

test("a flood of small commands from many clients of one namespace neither fills the log nor blocks another namespace", () => {
  const { seen, submit } = commandRig();
  for (let at = 0; at < 2000; at += 1) submit("flood", 1024);
  const { admitted } = seen;
  expect(admitted * 1024).toBeLessThan(2 * ALLOWANCES_COST_MAX);
  submit("shop", 100);
  expect(seen.admitted).toBe(admitted + 1);
});

test("the large commands of one namespace are not starved by a flood of small commands from another namespace", () => {
  const clock = new VirtualClock();
  const log: { bytes: number; respond: Respond }[] = [];
  const scheduler = new CommandScheduler(clock, (request, respond) => {
    log.push({ bytes: request.type === "propose" ? request.command.length : 0, respond });
  });
  const submit = (client: ClientAccount, bytes: number) =>
    scheduler.submit(client, { type: "propose", clientId: 0, sequence: 0, command: new Uint8Array(bytes) }, () => {});
  const flood = newClient("flood");
  const shop = newClient("shop");
  for (let at = 0; at < 3000; at += 1) submit(flood, 20);
  for (let at = 0; at < 3; at += 1) submit(shop, 250_000);
  const before = log.length;
  for (const { respond } of log) {
    respond({ type: "ok", index: 1, result: new Uint8Array() });
    clock.settle();
  }
  const positions = log.slice(before).flatMap(({ bytes }, at) => (bytes === 250_000 ? [at] : []));
  expect(positions.map((at, turn) => at - (positions[turn - 1] ?? 0) <= 64)).toEqual([true, true, true]);
});

function readRig(admit: OnRequest) {
  const clock = new VirtualClock();
  const uplink = { hasRoom: false, sent() {} };
  const scheduler = new ReadScheduler({ clock, admit, uplink });
  scheduler.open();
  const answers: string[] = [];
  const read = (namespace: string, query: StoreQuery, count = 1) => {
    const request = {
      type: "read",
      consistency: "linearizable",
      query: storeQueries.encode(query),
      store: { waitMs: 0 },
    } as const;
    for (let at = 0; at < count; at += 1)
      scheduler.submit(newClient(namespace), request, ({ type }) => answers.push(`${namespace} ${type}`));
  };
  return { clock, uplink, scheduler, answers, read };
}

test("a flood of reads and lease renewals from many clients of one namespace does not get the reads of another namespace refused", () => {
  let waiting = 0;
  const { answers, read } = readRig(() => {
    waiting += 1;
  });
  read("flood", GET, 2 * WAITING_READS_MAX.all);
  read("flood", RENEWAL, 2 * WAITING_READS_MAX.renewals);
  read("shop", GET, 1000);
  read("shop", RENEWAL, 1000);
  expect(new Set(answers)).toEqual(new Set(["flood error"]));
  expect(waiting).toBeLessThan(READS_MAX);
});

test("a flood of queries about lock claims in one namespace does not delay the reads of another namespace", () => {
  const { clock, uplink, scheduler, answers, read } = readRig((_, respond, enqueue) =>
    enqueue(() => respond({ type: "ok", index: 1, result: new Uint8Array() }), respond),
  );
  read("flood", CLAIM, 1000);
  read("shop", GET);
  answers.length = 0;
  uplink.hasRoom = true;
  scheduler.requestTurn();
  clock.settle();
  expect(answers.slice(0, 2)).toContain("shop ok");
});
