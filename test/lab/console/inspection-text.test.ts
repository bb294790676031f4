/** Tests the output of the prompt commands `show` and `log`. */
import { expect, test } from "vitest";
import { translatorFor } from "../../../src/i18n/messages.ts";
import { logLines, stateLines } from "../../../src/lab/console/inspection-text.ts";
import { reportOf } from "../../cli/fake-environment.ts";

const translate = translatorFor("en");
const VIEW = {
  role: "preCandidate",
  term: 2,
  votedFor: "n3",
  leader: null,
  votes: ["n1"],
  connected: true,
  timerMs: 612,
  leaseMs: null,
  base: 0,
  last: 9,
  commit: 8,
  applied: 7,
};

test("`show` labels a pre-candidate's votes as pre-votes, and leaves out the rows that do not apply", () => {
  const voters = ["n1", "n2", "n3"].map((id) => ({ id, incarnation: "a" }));
  expect(stateLines(translate, reportOf("n1", { voters, snapshotIndex: 0, lastContactMs: 1500 }), VIEW)).toEqual([
    "n1: pre-candidate in term 2",
    "leader                none",
    "voted for             n3",
    "pre-votes from        n1",
    "log                   last index 9, committed 8, applied 7",
    "voters                n1, n2, n3",
    "election timeout in   612 ms",
    "since leader contact  1.5 s",
    "NATS                  connected",
  ]);
});

test("`log` shows each entry's progress, and escapes the control characters of a key", () => {
  const entries = [
    { index: 7, term: 1, kind: "put", name: "a\x1b[2J" },
    { index: 8, term: 2, kind: "noOp", name: "" },
    { index: 9, term: 2, kind: "delete", name: "b" },
  ];
  expect(logLines(translate, "n1", { view: VIEW, entries })).toEqual([
    "the end of the log of n1: entries 7 to 9",
    "INDEX  TERM  STATUS         ENTRY",
    "7      1     applied        put a\\x1b[2J",
    "8      2     committed      no-op of a new leader",
    "9      2     not committed  delete b",
  ]);
});

test.each([
  [0, "the log of n1 is empty"],
  [9, "n1 has a snapshot up to index 9, and no entry after it"],
])("`log` says so if there are no entries after index %i", (base, line) => {
  expect(logLines(translate, "n1", { view: { ...VIEW, base }, entries: [] })).toEqual([line]);
});
