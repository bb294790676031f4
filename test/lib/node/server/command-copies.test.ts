/** The retries of a command that waits in the leader's queue share its answer. */
import { expect, test, vi } from "vitest";
import type { ClientAccount } from "../../../../src/lib/node/server/flow/client-accounts.ts";
import { CommandCopies } from "../../../../src/lib/node/server/flow/command-scheduler.ts";
import type { ClientRequest, Respond } from "../../../../src/lib/service/ports/client-listener.ts";

const ALICE = { id: "alice" } as ClientAccount;
const BOB = { id: "bob" } as ClientAccount;
const ANSWER = { type: "ok" } as Parameters<Respond>[0];

const command = (sequence: number, clientId = 7) => ({ type: "propose", clientId, sequence }) as ClientRequest;

test("a retry of a waiting command gets the same answer as the first copy", () => {
  const copies = new CommandCopies();
  const first = vi.fn();
  const retry = vi.fn();
  const answer = copies.track(ALICE, command(1), first);
  expect(copies.joins(ALICE, command(1), retry)).toBe(true);
  answer(ANSWER);
  expect([first.mock.calls, retry.mock.calls]).toEqual([[[ANSWER]], [[ANSWER]]]);
});

test("a retry that arrives after the answer is handled as a new command, because no further answer would come", () => {
  const copies = new CommandCopies();
  copies.track(ALICE, command(1), vi.fn())(ANSWER);
  expect(copies.joins(ALICE, command(1), vi.fn())).toBe(false);
});

test.each([
  ["another sequence number", ALICE, command(2)],
  ["another session", ALICE, command(1, 8)],
  ["another client", BOB, command(1)],
])("a command with %s is not a copy", (_, client, other) => {
  const copies = new CommandCopies();
  copies.track(ALICE, command(1), vi.fn());
  expect(copies.joins(client, other, vi.fn())).toBe(false);
});

test("commands without a session are never copies of each other", () => {
  const copies = new CommandCopies();
  copies.track(ALICE, command(0, 0), vi.fn());
  expect(copies.joins(ALICE, command(0, 0), vi.fn())).toBe(false);
});

test("at most eight copies share an answer", () => {
  const copies = new CommandCopies();
  copies.track(ALICE, command(1), vi.fn());
  const joined = Array.from({ length: 9 }, () => copies.joins(ALICE, command(1), vi.fn()));
  expect(joined.filter(Boolean)).toHaveLength(7);
});
