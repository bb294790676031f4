/**
 * The log checkers skip a node only if nothing that they read has changed. A member is identified
 * by its id and incarnation.
 */
import { expect, test } from "vitest";
import { ByMember } from "../../../src/lab/checkers/by-member.ts";
import { LastChecked } from "../../../src/lab/checkers/last-checked.ts";
import type { ServerState } from "../../../src/lib/raft/core/state.ts";
import { initialState } from "../../../src/lib/raft/core/state.ts";
import { configurationOfVoters, DEFAULT_TIMING } from "../../../src/lib/raft/core/types.ts";

const self = { id: "n1", incarnation: "one" };
const noOp = (index: number, term: number) => ({ type: "noOp", index, term }) as const;

function fresh(): ServerState {
  return initialState({
    self,
    configuration: configurationOfVoters([self]),
    hardState: { term: 3, votedFor: null },
    timing: DEFAULT_TIMING,
    seed: 1,
    entries: [noOp(1, 1), noOp(2, 2)],
  });
}

test.each<[string, (state: ServerState) => void]>([
  ["the term", (state) => (state.term += 1)],
  ["the role", (state) => (state.role = { name: "stopped" })],
  ["commitIndex", (state) => (state.commitIndex += 1)],
  ["verifiedIndex", (state) => (state.verifiedIndex += 1)],
  ["appliedIndex", (state) => (state.appliedIndex += 1)],
  ["the last entry", (state) => state.log.entries.splice(1, 1, noOp(2, 3))],
  ["the length of the log", (state) => state.log.entries.push(noOp(3, 3))],
  ["where the log begins", (state) => (state.log.base = { index: 0, term: 0 })],
  [
    "the snapshot",
    (state) =>
      (state.snapshot = { last: { index: 1, term: 1 }, configuration: configurationOfVoters([self]), bytes: 1 }),
  ],
  ["the members", (state) => state.log.configurations.push({ index: 2, configuration: configurationOfVoters([self]) })],
])("the log checkers skip an unchanged node, and check it once more after a change of %s", (_, change) => {
  const lastChecked = new LastChecked();
  const state = fresh();
  const isNew = (): boolean => lastChecked.isNew({ instance: "n1#1", id: "n1", incarnation: "one", state });
  expect([isNew(), isNew()]).toEqual([true, false]);
  change(state);
  expect([isNew(), isNew()]).toEqual([true, false]);
});

test("the log checkers check a restarted node again, although its state is unchanged", () => {
  const lastChecked = new LastChecked();
  const state = fresh();
  const isNew = (instance: string): boolean => lastChecked.isNew({ instance, id: "n1", incarnation: "one", state });
  expect([isNew("n1#1"), isNew("n1#2"), isNew("n1#1")]).toEqual([true, true, false]);
});

test("the map ByMember keeps separate values for members that differ in id or incarnation", () => {
  const known = new ByMember<number>();
  known.set(self, 1);
  known.set({ ...self, incarnation: "two" }, 2);
  known.set({ ...self, id: "n2" }, 3);
  expect(known.get({ ...self })).toBe(1);
  expect(known.get({ ...self, incarnation: "two" })).toBe(2);
  expect(known.get({ id: "n2", incarnation: "two" })).toBeUndefined();
});
