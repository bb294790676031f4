/** A change of members whose leader is lost on the way. */
import { describe, expect, test } from "vitest";
import { changeThroughLeader, formationByLeader, type Leaders } from "../../../src/lab/cluster/member-change.ts";
import { configurationOfVoters } from "../../../src/lib/core/types.ts";
import { type ErrorCode, GraftError } from "../../../src/lib/errors.ts";
import type { Formation } from "../../../src/lib/ports/storage.ts";

/** Leaders that answer one after the other: null is "done". */
function leaders(answers: (ErrorCode | null)[]): Leaders {
  const left = [...answers];
  return {
    waitForLeader: async () => "n1",
    node: () => ({
      changeMembers: async () => {
        const code = left.shift();
        if (code === undefined) throw new Error("asked more often than expected");
        if (code !== null) throw new GraftError(code, code);
      },
      formation: async () => Promise.reject(new Error("not asked for")),
      report: async () => Promise.reject(new Error("not asked for")),
    }),
  };
}

const remove = (answers: (ErrorCode | null)[], timeoutMs = 10_000): Promise<void> =>
  changeThroughLeader(leaders(answers), { type: "remove", id: "n2" }, timeoutMs);

describe("a change of members", () => {
  test("that the lost leader has begun is completed by the next one, and is no other change in the way", async () => {
    await remove(["UNCERTAIN", "CHANGE_UNDER_WAY", "CHANGE_UNDER_WAY", "UNKNOWN_NODE"]);
    await remove(["NODE_STOPPED", "CHANGE_UNDER_WAY", null]);
  });

  test("is refused where another is under way and none of its own can be: nothing was changed", async () => {
    await expect(remove(["CHANGE_UNDER_WAY"])).rejects.toMatchObject({ code: "CHANGE_UNDER_WAY" });
    await expect(remove(["NOT_LEADER", "CHANGE_UNDER_WAY"])).rejects.toMatchObject({ code: "CHANGE_UNDER_WAY" });
  });

  test("that was in doubt, and for which another stands in the way to the end, stays in doubt", async () => {
    const answers: ErrorCode[] = ["UNCERTAIN", "CHANGE_UNDER_WAY", "CHANGE_UNDER_WAY", "CHANGE_UNDER_WAY"];
    await expect(remove(answers, 70)).rejects.toMatchObject({ code: "UNCERTAIN" });
  });

  test("that is in the log stays in doubt where nobody leads who could tell whether the member votes", async () => {
    const { node } = leaders(["UNCERTAIN", "ALREADY_MEMBER"]);
    const left = ["n1", "n1"];
    const waitForLeader = async (): Promise<string> => left.shift() ?? Promise.reject(new GraftError("TIMED_OUT", ""));
    const member = { id: "n4", incarnation: "a" };
    const added = changeThroughLeader({ node, waitForLeader }, { type: "add", member }, 10_000);
    await expect(added).rejects.toMatchObject({ code: "UNCERTAIN" });
  });

  test("that adds a member is not done where that was removed before it could vote", async () => {
    const member = { id: "n4", incarnation: "a" };
    const added = changeThroughLeader(leaders(["UNCERTAIN", "UNKNOWN_NODE"]), { type: "add", member }, 10_000);
    await expect(added).rejects.toMatchObject({ code: "UNCERTAIN", message: expect.stringContaining("UNKNOWN_NODE") });
  });

  test("is given up, and in doubt, where the leader that was asked hangs", async () => {
    const { waitForLeader, node } = leaders([]);
    const hanging: Leaders = {
      waitForLeader,
      node: (id) => ({ ...node(id), changeMembers: () => new Promise(() => {}) }),
    };
    await expect(changeThroughLeader(hanging, { type: "remove", id: "n2" }, 20)).rejects.toMatchObject({
      code: "UNCERTAIN",
    });
  });

  test("whose leader hangs is asked of the next as soon as there is one, and not after a minute", async () => {
    const { node } = leaders(["UNKNOWN_NODE"]);
    const left = ["n1", "n1"];
    const replaced: Leaders = {
      waitForLeader: async () => left.shift() ?? "n2",
      node: (id) => ({ ...node(id), ...(id === "n1" ? { changeMembers: () => new Promise(() => {}) } : {}) }),
    };
    await changeThroughLeader(replaced, { type: "remove", id: "n3" }, 60_000);
  });

  test("whose leader hangs stays in doubt where nobody follows it", async () => {
    const { node } = leaders([]);
    const left = ["n1"];
    const alone: Leaders = {
      waitForLeader: async () => left.shift() ?? Promise.reject(new GraftError("TIMED_OUT", "no leader")),
      node: (id) => ({ ...node(id), changeMembers: () => new Promise(() => {}) }),
    };
    const removed = changeThroughLeader(alone, { type: "remove", id: "n3" }, 60_000);
    await expect(removed).rejects.toMatchObject({ code: "UNCERTAIN" });
  });

  test("that nobody is known to have taken is asked of the next leader, and its refusal is passed on", async () => {
    await remove(["NOT_LEADER", null]);
    await expect(remove(["NOT_LEADER", "UNKNOWN_NODE"])).rejects.toMatchObject({ code: "UNKNOWN_NODE" });
  });
});

describe("what a new member has to know", () => {
  const formation: Formation = { clusterId: "c", configuration: configurationOfVoters([]) };
  const responding = (...answers: readonly (() => Promise<Formation>)[]): Leaders => {
    const left = [...answers];
    const { waitForLeader, node } = leaders([]);
    return {
      waitForLeader,
      node: (id) => ({ ...node(id), formation: () => (left.shift() ?? expect.fail("asked again"))() }),
    };
  };

  test("is told by the next leader where the one that was asked is gone", async () => {
    const gone = () => Promise.reject(new GraftError("NODE_STOPPED", "gone"));
    expect(
      await formationByLeader(
        responding(gone, async () => formation),
        10_000,
      ),
    ).toBe(formation);
  });

  test("is not waited for longer than for a leader, where that hangs", async () => {
    const hangs = (): Promise<Formation> => new Promise(() => {});
    await expect(formationByLeader(responding(hangs), 20)).rejects.toMatchObject({ code: "TIMED_OUT" });
  });
});
