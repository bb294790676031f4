/** The first outcome holds the whole state. A node compares it with its own, and builds only what differs. */
import { expect, test } from "vitest";
import { defineMachine } from "../../../../src/lib/service/typed-machine/definition.ts";
import { TypedMachine } from "../../../../src/lib/service/typed-machine/typed-machine.ts";
import { entriesOf } from "./logged-outcomes.ts";

const pages = () => Array.from({ length: 8 }, (_, page) => [{ page, text: "x".repeat(70_000) }]);

const machineWith = (state: object): TypedMachine =>
  new TypedMachine(defineMachine({ initial: () => state, commands: {} }));

const firstOutcomeOf = (state: object, term = 1) => entriesOf(machineWith(state).firstOutcome(term));

/** Applies the parts, and expects that none of them replaces the state. */
function applyParts(machine: TypedMachine, parts: readonly Uint8Array[]): void {
  const before = machine.state;
  for (const part of parts) {
    machine.applyPart(part);
    expect(machine.state).toBe(before);
  }
}

function applyAll(machine: TypedMachine, { parts, last }: ReturnType<typeof entriesOf>): void {
  applyParts(machine, parts);
  expect(machine.fits(last)).toBe(true);
  machine.applyOutcome(last, 1);
}

test("a node whose state equals the first outcome keeps that state", () => {
  const node = machineWith({ pages: pages() });
  const before = node.state;
  applyAll(node, firstOutcomeOf({ pages: pages() }));
  expect(node.state).toBe(before);
  expect(node.hasOutcomes).toBe(true);
});

test.each([0, 7])("a node whose page %i differs from the first outcome builds only that page", (odd) => {
  const node = machineWith({ pages: pages().with(odd, []) });
  const before = node.state.pages;
  applyAll(node, firstOutcomeOf({ pages: pages() }));
  expect(node.state).toEqual({ pages: pages() });
  expect(before.filter((page, at) => page !== node.state.pages[at])).toEqual([[]]);
});

test("a node whose keys have another order takes the order of the first outcome", () => {
  const node = machineWith({ a: 1, b: 1 });
  applyAll(node, firstOutcomeOf({ b: 1, a: 1 }));
  expect(Object.keys(node.state)).toEqual(["b", "a"]);
});

test("a leader that fails between two parts leaves the node's state whole, and the next leader's outcome finds it equal", () => {
  const own = { pages: pages(), mark: "own" };
  const node = machineWith(own);
  const before = node.state;
  const lost = firstOutcomeOf({ pages: pages().reverse(), mark: "other" });
  applyParts(node, lost.parts.slice(0, 4));
  expect([node.state, node.hasOutcomes, node.fits(lost.last)]).toEqual([own, false, false]);
  applyAll(node, firstOutcomeOf(own, 2));
  expect(node.state).toBe(before);
});

test("a node that leads after another has failed between two parts logs its own state", () => {
  const node = machineWith({ pages: pages() });
  const follower = machineWith({});
  const lost = firstOutcomeOf({ pages: pages().reverse() });
  for (const machine of [node, follower]) applyParts(machine, lost.parts.slice(0, 4));
  const next = entriesOf(node.firstOutcome(2));
  for (const machine of [node, follower]) applyAll(machine, next);
  expect([node.state, follower.state]).toEqual([{ pages: pages() }, { pages: pages() }]);
});

test("a node that restarts between two parts goes on comparing", async () => {
  const node = machineWith({ pages: pages() });
  const { parts, last } = firstOutcomeOf({ pages: pages() });
  applyParts(node, parts.slice(0, 4));
  const restarted = machineWith({});
  await restarted.restore(node.snapshot());
  const before = restarted.state;
  applyAll(restarted, { parts: parts.slice(4), last });
  expect(restarted.state).toBe(before);
  expect(before).toEqual({ pages: pages() });
});
