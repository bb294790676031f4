import { beforeEach, describe, expect, test } from "vitest";
import type { Answer } from "../../../../src/lib/core/effect.ts";
import { PendingProposals, type WriteRequest } from "../../../../src/lib/driver/requests/pending-proposals.ts";
import type { ClientResponse } from "../../../../src/lib/ports/client-listener.ts";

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

describe("a command", () => {
  test("is answered with its outcome once the entry of its index and term is executed", () => {
    pending.answer(openCommand(), accepted(5), null);
    expect(answers).toEqual([]);
    pending.executed(4, 1, OK);
    expect(answers).toEqual([]);
    pending.executed(5, 1, OK);
    expect(answers).toEqual([OK]);
    expect(pending.waiting).toBe(0);
  });

  test("whose place another term's entry has taken was surely not executed, and is not given the other's outcome", () => {
    pending.answer(openCommand(), accepted(5, 1), null);
    pending.executed(5, 2, OK);
    expect(reported()).toEqual([{ code: "NOT_LEADER", may: false }]);
  });

  test("that was accepted when leadership is lost may yet commit, and is not said to be refused", () => {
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
  ] as const)("that the core refuses (%s) was surely not executed: %s", (refusal, code) => {
    pending.answer(openCommand(), { type: "refused", refusal }, "n3");
    expect(answers).toMatchObject([{ code, mayHaveExecuted: false, leader: "n3" }]);
    expect(pending.waiting).toBe(0);
  });

  test("that the core has not seen when leadership is lost is still the core's to refuse", () => {
    const requestId = openCommand();
    pending.leadershipLost("n2");
    expect(answers).toEqual([]);
    pending.answer(requestId, { type: "refused", refusal: "notLeader" }, "n2");
    expect(reported()).toEqual([{ code: "NOT_LEADER", may: false }]);
  });
});

describe("a command of a session that comes again", () => {
  const again = (clientId: number, sequence: number) => {
    const received: ClientResponse[] = [];
    return { joined: pending.joins(commandOf(clientId, sequence), (response) => received.push(response)), received };
  };

  test("while it waits gets the same answer, whatever that is, and is not asked for anew", () => {
    const requested = openCommand(commandOf(7, 3));
    const early = again(7, 3);
    pending.answer(requested, accepted(5), null);
    const late = again(7, 3);
    expect([early.joined, late.joined, pending.waiting]).toEqual([true, true, 1]);
    pending.leadershipLost("n2");
    const uncertain = { code: "UNCERTAIN", mayHaveExecuted: true };
    expect([answers, early.received, late.received]).toMatchObject([[uncertain], [uncertain], [uncertain]]);
  });

  test("again and again is told soon that nothing is known, and costs neither memory nor stack", () => {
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

  test("that the core has not seen when the node stops is refused, to all who asked", () => {
    openCommand(commandOf(7, 3));
    const { received } = again(7, 3);
    pending.close();
    expect([answers, received]).toMatchObject([[{ code: "NODE_STOPPED" }], [{ code: "NODE_STOPPED" }]]);
  });

  test("after its answer is a request of its own, however that came about", () => {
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

  test("is another where session or sequence is, or where there is no session", () => {
    pending.answer(openCommand(commandOf(7, 3)), accepted(5), null);
    pending.answer(openCommand(commandOf(0, 0)), accepted(6), null);
    expect([again(7, 4).joined, again(8, 3).joined, again(0, 0).joined]).toEqual([false, false, false]);
    expect(pending.joins({ type: "register" }, () => undefined)).toBe(false);
  });

  test("is still known when one before it is answered", () => {
    pending.answer(openCommand(commandOf(7, 3)), accepted(5), null);
    pending.answer(openCommand(commandOf(7, 4)), accepted(6), null);
    pending.executed(5, 1, OK);
    expect(again(7, 4).joined).toBe(true);
  });
});

describe("a read", () => {
  test("is served once all up to its index is applied", () => {
    pending.answer(openRead(), readAt(5), null);
    pending.applied(4);
    expect(served).toBe(0);
    pending.applied(5);
    pending.applied(6);
    expect(served).toBe(1);
  });

  test("is served at once where that is applied already", () => {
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

  test("that was confirmed before leadership was lost is served all the same: it is of a time when this node led", () => {
    pending.answer(openRead(), readAt(5), null);
    pending.leadershipLost("n2");
    pending.applied(5);
    expect([served, answers]).toEqual([1, []]);
  });

  test("that nobody has answered for ten seconds is given up, not a moment before, and younger ones are not", () => {
    openRead(1_000);
    openRead(1_001);
    pending.expire(10_999);
    expect(answers).toEqual([]);
    pending.expire(11_000);
    expect(reported()).toEqual([{ code: "NOT_LEADER", may: false }]);
    pending.expire(11_001);
    expect(answers).toHaveLength(2);
  });

  test("that is asked anew by whoever hears of the loss is not refused in the same breath", () => {
    const again = (): void => void pending.openRead(0, keep, () => undefined);
    pending.openRead(0, again, () => undefined);
    pending.leadershipLost(null);
    expect(answers).toEqual([]);
    expect(pending.waiting).toBe(1);
  });
});

describe("when the node stops", () => {
  test("what was accepted may yet commit, what was not is surely not executed, and nobody is left without an answer", () => {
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

  test("what comes later finds nobody", () => {
    const requestId = openCommand();
    pending.close();
    pending.answer(requestId, accepted(5), null);
    pending.executed(5, 1, OK);
    expect(answers).toHaveLength(1);
  });
});

test("answers to requests of others pass by", () => {
  pending.answer(99, accepted(5), null);
  pending.executed(5, 1, OK);
  expect([answers, pending.waiting]).toEqual([[], 0]);
});
