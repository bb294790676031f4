/** What a leader knows of whether its followers are up, and whom it therefore lets lead next. */
import { describe, expect, test } from "vitest";
import { answersPromptly, contactOf, isDown, isResponsive } from "../../../../src/lib/raft/core/contact.ts";
import { fitVoters, successorOf } from "../../../../src/lib/raft/core/extensions/succession.ts";
import { appendAck, b, c, heartbeatAck, leader, on, receiveFrom, TIMING } from "./unit.ts";

/** Returns a leader that b has just elected. c has never answered. */
function elected() {
  const { state, nowMs } = leader();
  const report = (from, status) => {
    const ack = heartbeatAck(1);
    receiveFrom(state, from, 1, { ...ack, status: { ...ack.status, ...status } }, nowMs);
  };
  return {
    state,
    nowMs,
    report,
    contact: (id) => contactOf(state.role.progress.get(id)),
    successor: () => successorOf(state, state.role, nowMs),
    fitIds: (atMs = nowMs) => fitVoters(state, state.role, atMs).map(({ member }) => member.id),
  };
}

describe("a new leader", () => {
  test("counts a vote as an answer, and counts the silence of the other followers from its election", () => {
    const { contact, nowMs } = elected();
    expect([contact("b"), contact("c")]).toEqual([
      { hasAnswered: true, silentSinceMs: nowMs },
      { hasAnswered: false, silentSinceMs: nowMs },
    ]);
  });

  test.each([
    ["an acknowledged entry as an answer", appendAck(1), true, 0],
    ["an acknowledged heartbeat as an answer, from the time at which it was sent", heartbeatAck(2), true, 100],
    ["the refusal of an older term's heartbeat as no answer", heartbeatAck(0), false, 0],
  ])("counts %s", (_, body, hasAnswered, afterMs) => {
    const { state, contact, nowMs } = elected();
    on(state, { type: "wake" }, nowMs + 100);
    receiveFrom(state, c, 1, body, nowMs + 150);
    expect(contact("c")).toEqual({ hasAnswered, silentSinceMs: nowMs + afterMs });
  });

  test("does not date a follower's answer back when an older acknowledgement arrives late", () => {
    const { state, contact, nowMs } = elected();
    on(state, { type: "wake" }, nowMs + 100);
    for (const body of [heartbeatAck(2), heartbeatAck(1), appendAck(1)]) receiveFrom(state, c, 1, body, nowMs + 150);
    expect(contact("c").silentSinceMs).toBe(nowMs + 100);
  });
});

test.each([
  [99, true, true, false],
  [100, false, true, false],
  [200, false, false, false],
  [1_000, false, false, false],
  [1_001, false, false, true],
])("with timeouts of 100-200 ms, a follower silent for %d ms is prompt: %s, responsive: %s, down: %s", (ms, ...is) => {
  const { state, nowMs } = elected();
  const quick = { ...state, timing: { ...TIMING, electionTimeoutMinMs: 100, electionTimeoutMaxMs: 200 } };
  const progress = { ...state.role.progress.get("b"), answeredMs: Math.ceil(nowMs) };
  expect([answersPromptly, isResponsive, isDown].map((ask) => ask(quick, progress, Math.ceil(nowMs) + ms))).toEqual(is);
});

describe("the choice of the next leader", () => {
  test("finds a voter fit only from its first answer until it has been silent for an election timeout", () => {
    const { fitIds, report, nowMs } = elected();
    expect(fitIds()).toEqual(["b"]);
    report(c, {});
    expect(fitIds()).toEqual(["b", "c"]);
    expect(fitIds(nowMs + TIMING.electionTimeoutMinMs + 1)).toEqual([]);
  });

  test.each([
    ["has a slow disk", { syncMs: 200 }, ["b"], "b"],
    ["replays its log", { isReplaying: true }, [], "b"],
    ["has a full disk", { isDiskFull: true }, [], "c"],
  ])("where b %s (%j) and c has never answered, finds %j fit and names %s the successor", (_, status, ...expected) => {
    const { fitIds, report, successor } = elected();
    report(b, status);
    expect([fitIds(), successor()]).toEqual(expected);
  });
});
