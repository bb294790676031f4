/**
 * Tests the texts that explain a leader change: the output of the command `why`, and the lines that a cluster and
 * `graft node` print.
 */
import { expect, test } from "vitest";
import { translatorFor } from "../../../src/i18n/messages.ts";
import { whyNodeSentence, whySentence } from "../../../src/i18n/why-sentence.ts";
import { EventLines } from "../../../src/lab/cluster/text/event-lines.ts";
import { spansText } from "../../../src/lab/cluster/text/span.ts";
import { whyLines } from "../../../src/lab/console/why-text.ts";
import type { Why, WhyEvidence } from "../../../src/lib/operations/diagnostics/leader-change/explain.ts";

const NO_EVIDENCE: WhyEvidence = {
  silenceMs: null,
  hint: null,
  campaign: "electionTimeout",
  askedMs: 25,
  steppedDown: null,
  quorumSilenceMs: null,
  stops: [],
  diskOwesMs: null,
  syncMaxMs: null,
  reconnects: null,
  natsEchoMs: null,
  errorCode: null,
  missedBy: [],
};
const CRASH: Why = {
  leader: "n2",
  term: 2,
  atMs: 0,
  previous: "n1",
  cause: "crash",
  blamed: ["n1"],
  forMs: null,
  final: true,
  evidence: { ...NO_EVIDENCE, silenceMs: 80, hint: "connectionEnded", campaign: "leaderGone", missedBy: ["n2", "n3"] },
};
const FIRST: Why = { ...CRASH, term: 1, previous: null, cause: "firstElection", blamed: [], evidence: NO_EVIDENCE };
const UNKNOWN: Why = { ...CRASH, cause: "unknown", blamed: [], final: false, evidence: NO_EVIDENCE };

const english = translatorFor("en");
const chinese = translatorFor("zh");

test("the command `why` prints each fact about a leader's crash on its own line", () => {
  expect(whyLines(english, CRASH)).toEqual([
    "how n2 became the leader of term 2",
    "cause     n1 died",
    "signs     n2 had received nothing from n1 for 80 ms",
    "          NATS reported that the connection had ended",
    "          n2, n3 reported losing n1",
    "campaign  n2 asked for votes without waiting for its election timer",
    "result    n2 had the votes of a majority after 25 ms",
  ]);
});

test("the command `why` shows the old leader's reason for stepping down, and marks an explanation that is not yet final", () => {
  const evidence: WhyEvidence = { ...NO_EVIDENCE, steppedDown: "diskFailed", errorCode: "STORAGE_FAILED" };
  expect(whyLines(english, { ...CRASH, cause: "diskFailed", evidence }).slice(1, 4)).toEqual([
    "cause       the disk of n1 failed",
    "old leader  n1 stepped down (disk failed)",
    "            n1 stopped with the error STORAGE_FAILED",
  ]);
  expect(whyLines(english, UNKNOWN).at(-1)).toBe("this explanation may still change");
});

test("`why` names no old leader and no timeout for the first election", () => {
  expect(whyLines(english, FIRST).slice(1, -1)).toEqual([
    "cause     the cluster had no leader yet",
    "campaign  n2 asked for votes after it had connected",
  ]);
});

test.each([
  [CRASH, false, /^n2 was elected because n1 died; n2 had received nothing .* 80 ms; NATS reported/],
  [CRASH, true, /^updated cause of the election in term 2: n1 died; /],
  [FIRST, false, /^n2 was elected because the cluster had no leader yet$/],
  [UNKNOWN, false, /^n2 was elected, but the cause is not known; this explanation may still change$/],
])(
  "a cluster prints one line for a new leader, and then one line for the cause of the election (case %#)",
  (why, refined, expected) => {
    const lines = new EventLines();
    const textOf = (event) => spansText(lines.lineFor(event, 0)("en").slice(1), false);
    expect(textOf({ type: "leaderChange", node: "n2", term: why.term })).toBe(`n2 leads term ${why.term}`);
    expect(textOf({ type: "why", why, refined })).toMatch(expected);
  },
);

test("the Chinese explanation of a leader change lets the evidence follow the cause directly", () => {
  expect(whySentence(chinese, CRASH, false)).toBe(
    "n2 成为任期 2 的领导者：n1 崩溃；n2 已有 80 ms 没有收到原领导者的消息；NATS 通知该连接已结束",
  );
});

test("`graft node` explains a leader change in fixed words, in English and Chinese", () => {
  expect([english, chinese].map((translate) => whyNodeSentence(translate, CRASH, false))).toEqual([
    "n2 leads term 2: n1 died; n2 had received nothing from the previous leader for 80 ms; NATS reported that the connection had ended",
    "n2 成为任期 2 的领导者：n1 崩溃；n2 已有 80 ms 没有收到原领导者的消息；NATS 通知该连接已结束",
  ]);
});

test.each<[Why["cause"], string[], string]>([
  ["partition", ["n1"], "n1 was cut off for at least 1.2 s"],
  ["diskStalled", ["n1"], "the disk of n1 did not answer for at least 1.2 s"],
  ["overloaded", ["n1"], "busy for at least 1.2 s"],
  ["lowMemory", ["n1"], "stopped its event loop for at least 1.2 s"],
  ["paused", ["n2", "n3"], "n2, n3 was paused for at least 1.2 s"],
  ["eventLoopBlocked", ["n3"], "the event loop of n3 was blocked for at least 1.2 s"],
  ["paused", ["n1"], "n1 was paused for 1.2 s"],
  ["eventLoopBlocked", ["n1"], "the event loop of n1 was blocked for 1.2 s"],
])(
  'the duration of %s of %j says "at least" unless it is a stall of the old leader, but never in `graft node`',
  (cause, blamed, text) => {
    const why = { ...CRASH, cause, blamed, forMs: 1200 };
    expect(whySentence(english, why, false)).toContain(text);
    expect(whyLines(english, why)[1]).toContain(text);
    expect(whySentence(chinese, why, false)).toContain(
      text.includes("at least") ? "，至少持续了 1.2 s" : "，持续 1.2 s",
    );
    expect(whyNodeSentence(english, why, false)).toContain(text.replace("at least ", ""));
    expect(whyNodeSentence(chinese, why, false)).toContain("，持续 1.2 s");
  },
);
