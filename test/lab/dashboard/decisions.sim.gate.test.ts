/** The replay of a scenario records the fields of each Raft message, and why its receiver accepted or refused it. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { recordReplay } from "../../../src/lab/dashboard/replay/record.ts";
import { parseScenario } from "../../../src/lab/scenario/language/parse.ts";

const lesson = (name: string): string =>
  readFileSync(new URL(`../../../examples/lessons/${name}.scenario`, import.meta.url), "utf8");

async function replayOf(text: string) {
  const scenario = parseScenario(text);
  const source = { name: "story", text, scenario, describeFailure: () => "" };
  const { verdict, replay } = await recordReplay(source, { seed: scenario.cluster.seed ?? 1 });
  expect(verdict.failure).toBeNull();
  return replay;
}

const transitsOf = async (text: string) => (await replayOf(text)).transits;

const START = "cluster of 3, lease none\nwait leader\ntry transfer n1\nwait n1 leader\nwrite a = 1\nwait all applied\n";
const STORIES = {
  "a follower that is cut off from the leader": `${START}cut n1 > n3\nwait n3 candidate\nwait 20ms`,
  "two simultaneous pre-candidates": `${START}hold PreVote\npause n1\nwait n2 candidate\nwait n3 candidate
    wait 10ms\nrelease\nwait 20ms`,
  "entries that arrive in a later term": `${START}hold AppendEntries from n1\nbegin write x = 1 on n1\nwait 10ms
    crash n1\nwait leader\nwait 20ms\nrelease\nwait 20ms`,
};

test.each([
  ["figure-8", "voteResponse", "shorterLog", { receiver: "n2", own: { index: 2, term: 1 }, offered: { index: 1 } }],
  ["figure-8", "voteResponse", "upToDate", { term: 4, own: { index: 2, term: 1 }, offered: { index: 2, term: 2 } }],
  ["figure-8", "appendRefusal", "missingEntry", { receiver: "n3", own: { index: 1 }, offered: { index: 2 } }],
  ["figure-8", "appendRefusal", "otherEntry", { sender: "n5", offered: { index: 2, term: 2 } }],
  ["figure-8", "preVoteResponse", "staleTerm", { sender: "n5", term: 3 }],
  ["figure-8e", "preVoteResponse", "olderLastTerm", { receiver: "n3", own: { term: 3 }, offered: { term: 2 } }],
  ["split-vote", "voteResponse", "votedForOther", { sender: "n5", receiver: "n3", votedFor: "n2", term: 2 }],
  ["figure-8", "appendAck", "overwrites", { sender: "n5", offered: { index: 1 }, deleted: { index: 2, term: 1 } }],
  ["partition", "heartbeatAck", "unverifiedCommit", { sender: "n4", receiver: "n1", commit: 1 }],
  ["write", "appendAck", "matches", { receiver: "n2", offered: { index: 1 } }],
])(
  "the replay of the lesson %s labels a %s, and the request that it answers, with the reason %s",
  async (name, kind, reason, facts) => {
    const transits = await transitsOf(lesson(name));
    const responses = transits.filter(({ message, decision }) => message.kind === kind && decision?.reason === reason);
    const { decision } = responses.find((one) => containsAll(one.decision, facts)) ?? {};
    expect(decision).toMatchObject(facts);
    const ways = transits.filter((one) => one.decision === decision).map(({ message }) => [message.from, message.to]);
    expect(ways).toEqual([
      [decision.sender, decision.receiver],
      [decision.receiver, decision.sender],
    ]);
  },
);

function containsAll(value, part): boolean {
  if (typeof part !== "object") return value === part;
  return Object.entries(part).every(([key, inner]) => containsAll(value[key], inner));
}

test.each([
  ["a follower that is cut off from the leader", "preVoteResponse", "hasLeader"],
  ["two simultaneous pre-candidates", "preVoteResponse", "tieBreak"],
  ["entries that arrive in a later term", "appendRefusal", "staleTerm"],
])(
  "the replay of a scenario with %s explains a %s with the reason %s, and gives a reason for every refusal",
  async (story, kind, reason) => {
    const refusals = (await transitsOf(STORIES[story])).filter(({ message }) => message.ok === false);
    expect(refusals.map(({ message, decision }) => [message.kind, decision.reason])).toContainEqual([kind, reason]);
  },
);

test("a replay gives the reason when a follower ignores a vote request to protect its current leader", async () => {
  const transits = await transitsOf(`${START}hold RequestVote\nblock PreVote from n2\npause n1
    wait held RequestVote from n3 to n2\nisolate n3\nresume n1\nwait 150ms\ndeliver held RequestVote to n2\nwait 5ms`);
  const requests = transits.filter(({ message }) => message.kind === "voteRequest" && message.from === "n3");
  expect(requests.map(({ decision }) => decision?.reason)).toContain("protectsLeader");
});

test("a replay shows an AppendEntries with the fields of the Raft paper's Figure 2, and lists only its first entries", async () => {
  const transits = await transitsOf(`${START}isolate n3\nwrite 9 keys one by one\nheal\nwait all applied`);
  const { fields } = transits.findLast(({ message }) => message.to === "n3" && message.count > 4).message;
  expect(Object.keys(fields)).toEqual(["term", "leaderId", "prevLogIndex", "prevLogTerm", "entries", "leaderCommit"]);
  expect(fields.entries).toMatch(
    new RegExp(`^\\[\\{index ${fields.prevLogIndex + 1}, term \\d\\}(, \\{.*?\\}){3}, … \\+\\d\\]$`),
  );
});

test("a replay explains a duplicate AppendEntries as matching the log, not as overwriting it, and leaves routine heartbeats unexplained", async () => {
  const transits = await transitsOf(`${START}link n1 > n2 duplicate 100%\nwrite b = 2\nwait all applied\nwait 500ms`);
  const reasonsOf = (kind: string) =>
    transits.filter(({ message }) => message.kind === kind).map(({ decision }) => decision?.reason);
  expect(reasonsOf("appendEntries")).toContain("matches");
  expect(reasonsOf("appendEntries")).not.toContain("overwrites");
  expect(reasonsOf("heartbeatAck").slice(-4)).toEqual([undefined, undefined, undefined, undefined]);
});

test("a replay shows each put in the logs with the value that it wrote, and shortens a long value", async () => {
  const { entries } = await replayOf(`${START}write a = 2 on n1\nwrite a = "${"值".repeat(40)}"`);
  const values = entries.filter(({ kind }) => kind === "put").map(({ value }) => value);
  expect(values).toEqual(["1", "2", `${"值".repeat(14)}…`]);
});
