/** Clients get their typed commands tried in the order of the time that their trials have used. */
import { expect, test } from "vitest";
import { TrialOrder } from "../../../../../src/lib/raft/driver/requests/trial-order.ts";

/** Each client always has a command waiting, which takes `costsMs[client]`. Returns the clients that got the turns. */
function takeTurns(order: TrialOrder, costsMs: Record<number, number>, turns: number): number[] {
  return Array.from({ length: turns }, () => {
    const [client = 0] = order.beginTurn(Object.keys(costsMs).map(Number), (id) => id);
    order.charge(client, 0, costsMs[client] ?? 0);
    return client;
  });
}

test("two busy clients get equal time, whatever their commands cost", () => {
  const turns = takeTurns(new TrialOrder(), { 1: 300, 2: 100 }, 12);
  expect(turns.slice(turns.indexOf(1, 1)).slice(0, 8)).toEqual([1, 2, 2, 2, 1, 2, 2, 2]);
});

test("a client that has sent only quick commands has saved no time for a later burst", () => {
  const order = new TrialOrder();
  for (let turn = 0; turn < 50; turn += 1) {
    order.beginTurn([], () => 0);
    order.charge(1, 0, 1);
    order.charge(2, 0, 100);
  }
  expect(takeTurns(order, { 1: 150, 2: 150 }, 4)).toEqual([1, 2, 1, 2]);
});

test("a stream of new clients does not keep a client that has used some time waiting for ever", () => {
  const order = new TrialOrder();
  takeTurns(order, { 1: 20 }, 1);
  const turns = [2, 3, 4].flatMap((newClient) => takeTurns(order, { 1: 20, [newClient]: 20 }, 1));
  expect(turns).toContain(1);
});

test("clients whose bursts begin together each get a turn before any gets a second", () => {
  expect(takeTurns(new TrialOrder(), { 1: 100, 2: 100, 3: 100, 4: 100 }, 8)).toEqual([1, 2, 3, 4, 1, 2, 3, 4]);
});

test("a waiting client's last trial is remembered when new clients have raised the level above it", () => {
  const order = new TrialOrder();
  order.charge(1, 4000, 4010);
  order.charge(2, 4010, 4400);
  order.beginTurn([1, 2], (id) => id);
  expect(order.heldUpSinceMs(3, { clientId: 1, sinceMs: 0 })).toBe(4010);
});

test("a client that is ahead in the order holds a new command up only since its last trial", () => {
  const order = new TrialOrder();
  order.beginTurn([1, 2], (id) => id);
  order.charge(1, 4000, 4100);
  order.charge(2, 4100, 4400);
  expect(order.heldUpSinceMs(2, { clientId: 1, sinceMs: 0 })).toBe(4100);
  expect(order.heldUpSinceMs(1, { clientId: 2, sinceMs: 0 })).toBe(Infinity);
});
