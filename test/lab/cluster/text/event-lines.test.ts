/** Tests which event lines are printed when a node campaigns again and again. */
import { expect, test } from "vitest";
import { EventLines } from "../../../../src/lab/cluster/text/event-lines.ts";
import { spansText } from "../../../../src/lab/cluster/text/span.ts";

const change = (node, from, to, cause, term = 1) => ({ type: "stateChange", node, from, to, cause, term });
const preVote = (node) => [
  change(node, "follower", "preCandidate", "electionTimeout"),
  change(node, "preCandidate", "follower", "votedForOther"),
];
const election = (term) => [
  change("n1", "preCandidate", "candidate", "preVoteWon", term),
  change("n1", "candidate", "preCandidate", "electionLost", term),
];
const times = (count, events) => Array.from({ length: count }, (_, at) => events(at + 1)).flat();

function shown(events, everyMs = 100): string[] {
  const lines = new EventLines();
  return events
    .map((event, at) => lines.lineFor(event, at * everyMs))
    .flatMap((line) => (line === null ? [] : [spansText(line("en").slice(1), false)]));
}

test("nodes in a minority that campaign for a minute print only three lines each, and no line mentions a vote", () => {
  expect(shown(times(150, () => [...preVote("n1"), ...preVote("n2")]))).toEqual([
    "n1 follower → pre-candidate, term 1 (election timeout)",
    "n1 pre-candidate → follower, term 1 (gave way to a rival)",
    "n2 follower → pre-candidate, term 1 (election timeout)",
    "n2 pre-candidate → follower, term 1 (gave way to a rival)",
    "n1 keeps campaigning without winning; repeated attempts are not shown",
    "n2 keeps campaigning without winning; repeated attempts are not shown",
  ]);
});

test("of many failed elections in rising terms, only the first two rounds and the final victory are printed", () => {
  const lines = shown([...times(50, election), change("n1", "candidate", "leader", "electionWon", 51)]);
  expect(lines.slice(3)).toEqual([
    "n1 candidate → pre-candidate, term 2 (lost the election)",
    expect.stringContaining("n1 keeps campaigning"),
    "n1 candidate → leader, term 51 (won the election)",
  ]);
});

test.each([
  { type: "leaderChange", node: "n3", term: 2 },
  { type: "faultEnded", statement: "isolate n1", active: { hits: 3 } },
  { type: "nodeStarted", node: "n3" },
])("the output stops hiding a node's repeated election attempts after a $type event", (event) => {
  expect(shown([...times(5, () => preVote("n1")), event, ...preVote("n1")]).slice(-2)).toEqual(shown(preVote("n1")));
});

test("campaigns that are far apart in time are all printed", () => {
  expect(
    shown(
      times(5, () => preVote("n1")),
      10_000,
    ),
  ).toHaveLength(10);
});

test("a link can break without a partition, so its event says that later messages are lost only during one", () => {
  expect(shown([{ type: "lineBroke", between: [["eu"], ["us"]] }])).toEqual([
    expect.stringMatching(/between \[eu\] and \[us\] broke .* while a partition separates them$/),
  ]);
});
