/** Tests `stepClusterChoice`: which cluster a client pins, when it resends a message, and when it moves. */
import { describe, expect, test } from "vitest";
import { failureMessage } from "../../../../src/i18n/error-message.ts";
import {
  type ChoiceEvent,
  errorOfRefusal,
  newClusterChoice,
  stepClusterChoice,
} from "../../../../src/lib/client/session/cluster-choice.ts";
import { DEFAULT_TIMING } from "../../../../src/lib/raft/core/types.ts";
import { successorId, temporaryId } from "../../../../src/lib/wire/lineage.ts";

const OWN = "a".repeat(32);
const UNRELATED = "b".repeat(32);
const RESTORED = successorId(OWN, 1000, "c".repeat(32));
const RESTORED_LATER = successorId(OWN, 2000, "d".repeat(32));

const leaderOf = (clusterId: string, rivalId: string | null = null) => ({ clusterId, rivalId });

const announced = (clusterId: string, rivalId: string | null = null, sharesSubject = false): ChoiceEvent => ({
  type: "announced",
  leader: leaderOf(clusterId, rivalId),
  sharesSubject,
});

const answer = (clusterId: string): ChoiceEvent => ({
  type: "replied",
  origin: { ...leaderOf(clusterId), isFailure: false },
  resends: 0,
});

const failure = (clusterId: string, resends = 0, rivalId: string | null = null): ChoiceEvent => ({
  type: "replied",
  origin: { ...leaderOf(clusterId, rivalId), isFailure: true },
  resends,
});

const UNANSWERED: ChoiceEvent = { type: "rollCallEnded", isUnanswered: true };
const ANSWERED: ChoiceEvent = { type: "rollCallEnded", isUnanswered: false };
/** The reply to a request that names its cluster does not repeat the id. */
const PLAIN_ANSWER: ChoiceEvent = { type: "replied", origin: null, resends: 0 };

/** A client that `own` has served, or a new one if `own` is null. */
function clientOf(own: string | null, { isNamed = false, electionTimeoutMaxMs = 0 } = {}) {
  const choice = newClusterChoice("app", isNamed && own !== null ? own : undefined);
  const step = (event: ChoiceEvent) => stepClusterChoice(choice, event, electionTimeoutMaxMs);
  if (own !== null) step({ type: "served", clusterId: own });
  /** Leaves the running roll call and all further ones unanswered, and returns their number. */
  const staySilent = (): number => {
    let rounds = 1;
    while (step(UNANSWERED).some(({ type }) => type === "callRoll")) rounds += 1;
    return rounds;
  };
  return { choice, step, staySilent };
}

/** Lets `other` refuse a request while `own` is silent, and returns the pinned id afterwards. */
function idAfterRefusal(own: string, other: string, { isNamed = false, rivalId = null as string | null } = {}) {
  const { choice, step, staySilent } = clientOf(own, { isNamed });
  const refuser = leaderOf(other, rivalId);
  step({ type: "refused", refuser });
  for (const id of [own, other]) expect(errorOfRefusal(choice, refuser).message).toContain(id);
  staySilent();
  return choice.id;
}

describe("pinning", () => {
  test("a client pins the first cluster that serves it, and no later one", () => {
    const { choice, step } = clientOf(null);
    expect(step(answer(OWN))).toEqual([]);
    step({ type: "served", clusterId: UNRELATED });
    expect(choice.id).toBe(OWN);
  });

  test("neither an announcement nor a failure pins a cluster", () => {
    const { choice, step } = clientOf(null);
    expect([step(announced(OWN)), step(failure(OWN)), choice.id]).toEqual([[], [], null]);
  });

  test("a new client that a leader with a rival refuses fails with AMBIGUOUS_CLUSTER", () => {
    const { choice, step } = clientOf(null);
    const error = { code: "AMBIGUOUS_CLUSTER", values: { clusterIds: `${OWN}, ${UNRELATED}` } };
    expect(step(failure(UNRELATED, 0, OWN))).toMatchObject([{ type: "fail", error }]);
    expect(choice.id).toBe(null);
  });
});

describe("replies of another cluster", () => {
  test("a refused message is resent 16 times, and then fails with WRONG_CLUSTER", () => {
    const { step } = clientOf(OWN);
    expect(step(failure(UNRELATED, 15))).toEqual([{ type: "resend" }]);
    expect(step(failure(UNRELATED, 16))).toMatchObject([{ type: "fail", error: { code: "WRONG_CLUSTER" } }]);
  });

  test("another cluster's answer to a request that named no cluster is not accepted", () => {
    expect(clientOf(OWN).step(answer(UNRELATED))).toEqual([{ type: "resend" }]);
  });

  test.each<[string, ChoiceEvent, object[]]>([
    ["answers", PLAIN_ANSWER, [{ type: "findLeader" }]],
    ["announces a leader", announced(OWN), []],
    ["answers a roll call", { type: "present", clusterId: OWN }, []],
  ])("after a message has failed, none is resent until the client's cluster %s", (_, event, effects) => {
    const { step } = clientOf(OWN);
    step(failure(UNRELATED, 16));
    expect(step(failure(UNRELATED))).toMatchObject([{ type: "fail" }]);
    expect(step(event)).toEqual(effects);
    expect(step(failure(UNRELATED))).toEqual([{ type: "resend" }]);
  });

  test.each([
    ["a refusal", failure(UNRELATED)],
    ["the announcement of a foreign leader with the listener's node id", announced(UNRELATED, null, true)],
  ])("after %s the subject counts as shared for 256 answers", (_, event) => {
    const { choice, step } = clientOf(OWN);
    step(announced(UNRELATED));
    step(announced(OWN, null, true));
    expect(choice.sharedRepliesLeft).toBe(0);
    step(event);
    for (let count = 0; count < 255; count += 1) step(PLAIN_ANSWER);
    expect(choice.sharedRepliesLeft).toBe(1);
  });
});

describe("moving", () => {
  test("a client moves to a cluster that was restored from its own, once its own is silent", () => {
    expect(idAfterRefusal(OWN, RESTORED)).toBe(RESTORED);
    expect(idAfterRefusal(RESTORED, RESTORED_LATER)).toBe(RESTORED_LATER);
  });

  test("a move takes four roll calls, one at a time, and the client forgets the refusals before it", () => {
    const { choice, step } = clientOf(OWN);
    const callRoll = { type: "callRoll", clusterId: OWN };
    expect(step(failure(RESTORED, 16))).toMatchObject([callRoll, { type: "fail" }]);
    expect(step(announced(RESTORED))).toEqual([]);
    for (let round = 1; round < 4; round += 1) expect(step(UNANSWERED)).toEqual([callRoll]);
    expect(step(UNANSWERED)).toEqual([{ type: "moved", from: OWN, to: RESTORED }]);
    expect(choice).toEqual({ ...newClusterChoice("app"), id: RESTORED });
  });

  test("a cluster with longer election timeouts gets more roll calls", () => {
    const { step, staySilent } = clientOf(OWN, { electionTimeoutMaxMs: 2.1 * DEFAULT_TIMING.electionTimeoutMaxMs });
    step(announced(RESTORED));
    expect(staySilent()).toBe(9);
  });

  test("a client never moves to an unrelated cluster, or back to an earlier one", () => {
    expect(idAfterRefusal(OWN, UNRELATED)).toBe(OWN);
    expect(idAfterRefusal(RESTORED, OWN)).toBe(RESTORED);
    expect(idAfterRefusal(RESTORED_LATER, RESTORED)).toBe(RESTORED_LATER);
  });

  test.each([0, 1, 2, 3])(
    "a client stays while a node of its own cluster answers, after %i silent rounds",
    (silent) => {
      const { choice, step } = clientOf(OWN);
      step(announced(RESTORED));
      for (let round = 0; round < silent; round += 1) step(UNANSWERED);
      expect([step(ANSWERED), choice.id]).toEqual([[], OWN]);
    },
  );

  test.each<[string, ChoiceEvent]>([
    ["serves it", { type: "served", clusterId: OWN }],
    ["announces a leader", announced(OWN)],
    ["answers an earlier roll call", { type: "present", clusterId: OWN }],
  ])("a client stays if its own cluster %s during the roll calls", (_, event) => {
    const { choice, step, staySilent } = clientOf(OWN);
    step(announced(RESTORED));
    step(event);
    expect([staySilent(), choice.id]).toEqual([1, OWN]);
  });

  test("a client does not choose between two restored clusters, even if the second appears during the roll calls", () => {
    expect(idAfterRefusal(OWN, RESTORED, { rivalId: RESTORED_LATER })).toBe(OWN);
    const { choice, step, staySilent } = clientOf(OWN);
    step(announced(RESTORED));
    step(announced(RESTORED, RESTORED_LATER));
    staySilent();
    expect(choice.id).toBe(OWN);
  });

  test("a client that was given an id does not follow a restore", () => {
    expect(idAfterRefusal(OWN, RESTORED, { isNamed: true })).toBe(OWN);
  });

  test("a client leaves a cluster with temporary data for any other, if one roll call stays unanswered", () => {
    const temporary = temporaryId(OWN);
    const { choice, step, staySilent } = clientOf(temporary);
    step(announced(UNRELATED));
    expect([step(ANSWERED), choice.id]).toEqual([[], temporary]);
    step(announced(UNRELATED));
    expect([staySilent(), choice.id]).toEqual([1, UNRELATED]);
  });

  test.each([
    ["an unrelated", UNRELATED, /does not have the data.*backup before you/, /没有预期集群的数据.*备份/],
    ["a restored", RESTORED, /was restored or rescued(?!.*backup)/, /恢复或抢救出来的(?!.*备份)/],
  ])("WRONG_CLUSTER says what %s cluster means for the data", (_, found, english, chinese) => {
    const error = errorOfRefusal(clientOf(OWN, { isNamed: true }).choice, leaderOf(found));
    expect(error.message).toMatch(english);
    expect(failureMessage("en", error)).toMatch(english);
    expect(failureMessage("zh", error)).toMatch(chinese);
  });

  test("a refusal is WRONG_CLUSTER only once it is clear that the client stays", () => {
    const { choice, step } = clientOf(OWN);
    const refusalOf = (clusterId: string) => errorOfRefusal(choice, leaderOf(clusterId));
    step({ type: "refused", refuser: leaderOf(RESTORED) });
    expect(refusalOf(RESTORED).code).toBe("NO_LEADER");
    step(ANSWERED);
    for (const found of [RESTORED, UNRELATED])
      expect(refusalOf(found)).toMatchObject({ code: "WRONG_CLUSTER", values: { expected: OWN, found } });
  });
});
