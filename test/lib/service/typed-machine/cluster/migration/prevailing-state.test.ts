import { expect, test } from "vitest";
import {
  NO_STATE,
  prevails,
} from "../../../../../../src/lib/service/typed-machine/cluster/migration/prevailing-state.ts";

/** A letter is a state, "-" is none, and "?" is a voter that has not reported. "!" marks a run without the module. */
function winners(voters: string): string {
  const words = voters.split(" ");
  const reported = words.filter((word) => word !== "?");
  const reports = reported.map((word, at) => ({
    id: `n${at}`,
    digest: word[0] === "-" ? NO_STATE : word[0],
    hasRunWithoutMachine: word.endsWith("!"),
  }));
  const won = reports.filter(({ digest }) => prevails(digest, reports, words.length - reported.length));
  return [...new Set(won.map(({ digest }) => digest))].join(" ");
}

test.each([
  ["a a ?", "a"],
  ["a b b", "b"],
  ["a b ?", ""],
  ["a ? ?", ""],
  ["a ?", "a"],
  ["a b c", "a b c"],
  ["a b b ? ?", ""],
  ["a b b b ?", "b"],
  ["a - -", "a"],
  ["- - -", NO_STATE],
  ["- - ?", ""],
  ["a b! b!", "a"],
  ["a! b", "b"],
  ["a! ?", ""],
  ["a! a! ?", ""],
  ["a b b!", "b"],
  ["a! b! b!", "b"],
  ["a! - -", "a"],
])("among the voters %j, the prevailing states are %j", (voters, expected) => {
  expect(winners(voters)).toBe(expected);
});
