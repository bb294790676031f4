import { beforeEach, describe, expect, test } from "vitest";
import type { Answer } from "../../../../src/lib/raft/core/effect.ts";
import type { ClientResponse } from "../../../../src/lib/service/ports/client-listener.ts";
import { PendingProposals, type WriteRequest } from "../../../../src/lib/service/requests/pending-proposals.ts";

const OK: ClientResponse = { type: "ok", index: 5, result: new Uint8Array([1]) };
const accepted = (index: number, term = 1): Answer => ({ type: "accepted", index, term });
const readAt = (index: number): Answer => ({ type: "readAt", index });

let pending: PendingProposals;
let answers: ClientResponse[];
let served: number;

beforeEach(() => {
  let lastRequestId = 0;
  pending = new PendingProposals(3, () => ++lastRequestId);
  answers = [];
  served = 0;
});

const keep = (response: ClientResponse): void => void answers.push(response);
const commandOf = (clientId: number, sequence: number): WriteRequest => ({
  type: "propose",
  clientId,
  sequence,
  command: new Uint8Array(),
});
const openCommand = (command = commandOf(0, 0)): number => pending.openCommand(0, keep, command);
const openRead = (atMs = 0): number =>
  pending.openRead(atMs, keep, () => {
    served += 1;
  });
const reported = () =>
  answers.map((answer) => (answer.type === "ok" ? "ok" : { code: answer.code, may: answer.mayHaveExecuted }));

describe("a pending command", () => {
  test("is answered with its result once the log entry with its index and term is applied", () => {
    pending.answer(openCommand(), accepted(5), null);
    expect(answers).toEqual([]);
    pending.executed(4, 1, OK);
    expect(answers).toEqual([]);
    pending.executed(5, 1, OK);
    expect(answers).toEqual([OK]);
    expect(pending.waiting).toBe(0);
  });

  test("gets NOT_LEADER, not the other entry's result, when an entry of another term takes its index", () => {
    pending.answer(openCommand(), accepted(5, 1), null);
    pending.executed(5, 2, OK);
    expect(reported()).toEqual([{ code: "NOT_LEADER", may: false }]);
  });

  test("that was accepted when leadership is lost gets UNCERTAIN", () => {
    pending.answer(openCommand(), accepted(5), null);
    pending.leadershipLost("n2");
    expect(answers).toMatchObject([{ code: "UNCERTAIN", mayHaveExecuted: true, leader: "n2" }]);
    pending.executed(5, 1, OK);
    expect(answers).toHaveLength(1);
  });

  test.each([
    ["notLeader", "NOT_LEADER"],
    ["overloaded", "OVERLOADED"],
    ["transferring", "OVERLOADED"],
  ] as const)(
    "that the Raft core refuses with %s gets the error %s, and is reported as not executed",
    (refusal, code) => {
      pending.answer(openCommand(), { type: "refused", refusal }, "n3");
      expect(answers).toMatchObject([{ code, mayHaveExecuted: false, leader: "n3" }]);
      expect(pending.waiting).toBe(0);
    },
  );

  test("that is still queued for the Raft core when leadership is lost gets NOT_LEADER, once the core has refused it", () => {
    const requestId = openCommand();
    pending.leadershipLost("n2");
    expect(answers).toEqual([]);
    pending.answer(requestId, { type: "refused", refusal: "notLeader" }, "n2");
    expect(reported()).toEqual([{ code: "NOT_LEADER", may: false }]);
  });
});

describe("a client's retry of a command", () => {
  const again = (clientId: number, sequence: number) => {
    const received: ClientResponse[] = [];
    return { joined: pending.joins(commandOf(clientId, sequence), (response) => received.push(response)), received };
  };

  test("shares the answer of the pending original and is not proposed again", () => {
    const requested = openCommand(commandOf(7, 3));
    const early = again(7, 3);
    pending.answer(requested, accepted(5), null);
    const late = again(7, 3);
    expect([early.joined, late.joined, pending.waiting]).toEqual([true, true, 1]);
    pending.leadershipLost("n2");
    const uncertain = { code: "UNCERTAIN", mayHaveExecuted: true };
    expect([answers, early.received, late.received]).toMatchObject([[uncertain], [uncertain], [uncertain]]);
  });

  test("gets UNCERTAIN once more than 16 retries of that command are waiting, so that memory stays bounded", () => {
    pending.answer(openCommand(commandOf(7, 3)), accepted(5), null);
    const reported: ClientResponse[] = [];
    for (let nth = 0; nth < 100_000; nth += 1)
      pending.joins(commandOf(7, 3), (response) => {
        reported.push(response);
      });
    expect(reported).toHaveLength(100_000 - 16);
    expect(reported[0]).toMatchObject({ code: "UNCERTAIN", mayHaveExecuted: true });
    pending.executed(5, 1, OK);
    expect(reported.slice(-16)).toEqual(Array.from({ length: 16 }, () => OK));
  });

  test("gets NODE_STOPPED, like the original, if the node stops before the command has reached the Raft core", () => {
    openCommand(commandOf(7, 3));
    const { received } = again(7, 3);
    pending.close();
    expect([answers, received]).toMatchObject([[{ code: "NODE_STOPPED" }], [{ code: "NODE_STOPPED" }]]);
  });

  test("is treated as a new request once the original has been answered, whether with a result or an error", () => {
    pending.answer(openCommand(commandOf(7, 3)), accepted(5), null);
    pending.executed(5, 1, OK);
    pending.answer(openCommand(commandOf(8, 1)), { type: "refused", refusal: "overloaded" }, null);
    pending.answer(openCommand(commandOf(9, 1)), accepted(6), null);
    pending.leadershipLost(null);
    openCommand(commandOf(6, 1));
    pending.close();
    for (const [clientId, sequence] of [
      [7, 3],
      [8, 1],
      [9, 1],
      [6, 1],
    ] as const)
      expect(again(clientId, sequence).joined).toBe(false);
  });

  test("is recognised only if a pending command has the same session and sequence number", () => {
    pending.answer(openCommand(commandOf(7, 3)), accepted(5), null);
    pending.answer(openCommand(commandOf(0, 0)), accepted(6), null);
    expect([again(7, 4).joined, again(8, 3).joined, again(0, 0).joined]).toEqual([false, false, false]);
    expect(pending.joins({ type: "register" }, () => undefined)).toBe(false);
  });

  test("is still recognised as a retry after an earlier command has been answered", () => {
    pending.answer(openCommand(commandOf(7, 3)), accepted(5), null);
    pending.answer(openCommand(commandOf(7, 4)), accepted(6), null);
    pending.executed(5, 1, OK);
    expect(again(7, 4).joined).toBe(true);
  });
});

describe("a pending read", () => {
  test("is served once its read index is applied", () => {
    pending.answer(openRead(), readAt(5), null);
    pending.applied(4);
    expect(served).toBe(0);
    pending.applied(5);
    pending.applied(6);
    expect(served).toBe(1);
  });

  test("is served at once if its read index is already applied", () => {
    pending.answer(openRead(), readAt(3), null);
    expect(served).toBe(1);
    expect(pending.waiting).toBe(0);
  });

  test("that is not confirmed when leadership is lost is refused", () => {
    const requestId = openRead();
    pending.leadershipLost("n2");
    pending.answer(requestId, readAt(1), null);
    expect(answers).toMatchObject([{ code: "NOT_LEADER", mayHaveExecuted: false, leader: "n2" }]);
    expect(served).toBe(0);
  });

  test("that was confirmed before leadership was lost is still served", () => {
    pending.answer(openRead(), readAt(5), null);
    pending.leadershipLost("n2");
    pending.applied(5);
    expect([served, answers]).toEqual([1, []]);
  });

  test("fails after exactly ten seconds without confirmation, while reads that began later keep waiting", () => {
    openRead(1_000);
    openRead(1_001);
    pending.expire(10_999);
    expect(answers).toEqual([]);
    pending.expire(11_000);
    expect(reported()).toEqual([{ code: "NOT_LEADER", may: false }]);
    pending.expire(11_001);
    expect(answers).toHaveLength(2);
  });

  test("that is retried from its own error callback when leadership is lost stays pending instead of failing again", () => {
    const again = (): void => void pending.openRead(0, keep, () => undefined);
    pending.openRead(0, again, () => undefined);
    pending.leadershipLost(null);
    expect(answers).toEqual([]);
    expect(pending.waiting).toBe(1);
  });
});

describe("when the node stops", () => {
  test("accepted commands get UNCERTAIN, and all other pending requests are reported as not executed", () => {
    pending.answer(openCommand(), accepted(5), null);
    openCommand();
    openRead();
    pending.answer(openRead(), readAt(9), null);
    pending.close();
    expect(reported()).toEqual([
      { code: "NOT_LEADER", may: false },
      { code: "UNCERTAIN", may: true },
      { code: "NODE_STOPPED", may: false },
      { code: "NODE_STOPPED", may: false },
    ]);
    expect(pending.waiting).toBe(0);
  });

  test("answers from the Raft core and results of commands that arrive afterwards are ignored", () => {
    const requestId = openCommand();
    pending.close();
    pending.answer(requestId, accepted(5), null);
    pending.executed(5, 1, OK);
    expect(answers).toHaveLength(1);
  });
});

test("PendingProposals ignores an answer from the Raft core that has an unknown request id", () => {
  pending.answer(99, accepted(5), null);
  pending.executed(5, 1, OK);
  expect([answers, pending.waiting]).toEqual([[], 0]);
});
