/** A leader and a follower of a typed state machine without a cluster, and random values for their state. */
import fc from "fast-check";
import { expect } from "vitest";
import { defineMachine } from "../../../../src/lib/service/typed-machine/definition.ts";
import { decodeMachineResult, encodeCall } from "../../../../src/lib/service/typed-machine/format.ts";
import type { OutcomeRun } from "../../../../src/lib/service/typed-machine/outcomes.ts";
import { Containers } from "../../../../src/lib/service/typed-machine/state/containers.ts";
import { TypedMachine } from "../../../../src/lib/service/typed-machine/typed-machine.ts";
import { entriesOf } from "./logged-outcomes.ts";

export function applyAll(machine: TypedMachine, { parts, last }: ReturnType<typeof entriesOf>) {
  for (const part of parts) machine.applyPart(part);
  expect(machine.fits(last)).toBe(true);
  return decodeMachineResult(machine.applyOutcome(last, 1));
}

/**
 * Returns a leader that runs any function as its command, and a follower that has no command and another `initial`.
 * `limits` has the most items of a plain container on each.
 */
export function pair<State extends object>(initial: State, limits: { leader?: number; follower?: number } = {}) {
  let handler = (_: State): unknown => undefined;
  const leader = new TypedMachine(
    defineMachine({ initial: () => initial, commands: { run: (state) => handler(state) } }),
    new Containers(limits.leader),
  );
  const follower = new TypedMachine(
    defineMachine({ initial: () => ({ other: true }), commands: {}, queries: { run: (state) => handler(state) } }),
    new Containers(limits.follower),
  );
  const first = entriesOf(leader.firstOutcome(1));
  for (const machine of [leader, follower]) applyAll(machine, first);
  const ownRun = leader.beginRun();
  function log(change: typeof handler, run: OutcomeRun = ownRun, term = 1) {
    handler = change;
    const outcome = run.run(encodeCall("command", "run", undefined));
    if ("problem" in outcome) throw new Error(outcome.problem);
    return { ...entriesOf(run.append(outcome, term)), changeBytes: outcome.change.length };
  }
  function query(read: typeof handler) {
    handler = read;
    return decodeMachineResult(follower.query(encodeCall("query", "run", undefined)));
  }
  return { leader, follower, log, query, execute: (change: typeof handler) => applyAll(follower, log(change)) };
}

/** Returns all objects and arrays in a value, the value itself included. */
export const containersIn = (value: unknown): object[] =>
  typeof value === "object" && value !== null ? [value, ...Object.values(value).flatMap(containersIn)] : [];

export function expectCanonical(value: unknown): void {
  const all = containersIn(value);
  expect(new Set(all).size).toBe(all.length);
  expect(all.every((one) => Object.isFrozen(one) && (Array.isArray(one) || Object.getPrototypeOf(one) === null))).toBe(
    true,
  );
}

export const KEYS = fc.constantFrom(
  "a",
  "b",
  "c",
  "d",
  "0",
  "7",
  "10",
  "07",
  "4294967294",
  "4294967295",
  "__proto__",
  "toString",
  "茶",
);
const TEXTS = fc
  .array(fc.constantFrom("x".repeat(20), "a line of some length\n", "\ud83d", "\ude00", '"'))
  .map((all) => all.join(""));
export const { value: VALUES } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.oneof(fc.nat(3), fc.constantFrom(null, true, 0.1, -1e300), TEXTS),
    fc.array(fc.nat(2), { maxLength: 40, size: "max" }),
    fc.array(tie("value")),
    fc.dictionary(KEYS, tie("value")),
  ),
}));

export const copyOf = (value: unknown) => JSON.parse(JSON.stringify(value));
