/**
 * The leader runs each typed command once as a trial before appending it. `TrialOrder` shares that time fairly: the
 * client whose trials have used the least time goes first.
 */
import { expect, test } from "vitest";
import { TrialOrder } from "../../../../../src/lib/service/typed-machine/cluster/trial-order.ts";

/**
 * Simulates `turns` turns in which every client has a command waiting that takes `costsMs[client]`. Returns the client
 * that went first in each turn.
 */
function takeTurns(order: TrialOrder, costsMs: Record<number, number>, turns: number): number[] {
  return Array.from({ length: turns }, () => {
    const [client = 0] = order.beginTurn(Object.keys(costsMs).map(Number), (id) => id);
    order.charge(client, 0, costsMs[client] ?? 0);
    return client;
  });
}

test("TrialOrder gives two busy clients equal running time, even if one client's commands take three times as long", () => {
  const turns = takeTurns(new TrialOrder(), { 1: 300, 2: 100 }, 12);
  expect(turns.slice(turns.indexOf(1, 1)).slice(0, 8)).toEqual([1, 2, 2, 2, 1, 2, 2, 2]);
});

test("TrialOrder alternates between two clients' slow commands, even if one client has used far less running time in the past", () => {
  const order = new TrialOrder();
  for (let turn = 0; turn < 50; turn += 1) {
    order.beginTurn([], () => 0);
    order.charge(1, 0, 1);
    order.charge(2, 0, 100);
  }
  expect(takeTurns(order, { 1: 150, 2: 150 }, 4)).toEqual([1, 2, 1, 2]);
});

test("TrialOrder still gives an existing client its turn while a stream of new clients keeps arriving", () => {
  const order = new TrialOrder();
  takeTurns(order, { 1: 20 }, 1);
  const turns = [2, 3, 4].flatMap((newClient) => takeTurns(order, { 1: 20, [newClient]: 20 }, 1));
  expect(turns).toContain(1);
});

test("TrialOrder runs one command of each client before any second command when several clients begin bursts together", () => {
  expect(takeTurns(new TrialOrder(), { 1: 100, 2: 100, 3: 100, 4: 100 }, 8)).toEqual([1, 2, 3, 4, 1, 2, 3, 4]);
});

test("TrialOrder measures a client's wait from the end of its last command, even after another client has run for much longer", () => {
  const order = new TrialOrder();
  order.charge(1, 4000, 4010);
  order.charge(2, 4010, 4400);
  order.beginTurn([1, 2], (id) => id);
  expect(order.heldUpSinceMs(3, { clientId: 1, sinceMs: 0 })).toBe(4010);
});

test("when TrialOrder estimates the queueing delay for a client's new command, it counts only clients that would run first", () => {
  const order = new TrialOrder();
  order.beginTurn([1, 2], (id) => id);
  order.charge(1, 4000, 4100);
  order.charge(2, 4100, 4400);
  expect(order.heldUpSinceMs(2, { clientId: 1, sinceMs: 0 })).toBe(4100);
  expect(order.heldUpSinceMs(1, { clientId: 2, sinceMs: 0 })).toBe(Infinity);
});
