/** Membership changes during which the leader is lost. */
import { describe, expect, test } from "vitest";
import { changeThroughLeader, formationByLeader, type Leaders } from "../../../src/lab/cluster/member-change.ts";
import { type ErrorCode, GraftError } from "../../../src/lib/errors.ts";
import { configurationOfVoters } from "../../../src/lib/raft/core/types.ts";
import type { Formation } from "../../../src/lib/raft/ports/storage.ts";

/** Fake leaders that answer successive changes with these error codes. Null stands for success. */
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

describe("a membership change", () => {
  test("succeeds through the next leader if the first leader is lost, even if retries get CHANGE_UNDER_WAY for a while", async () => {
    await remove(["UNCERTAIN", "CHANGE_UNDER_WAY", "CHANGE_UNDER_WAY", "UNKNOWN_NODE"]);
    await remove(["NODE_STOPPED", "CHANGE_UNDER_WAY", null]);
  });

  test("fails with CHANGE_UNDER_WAY if the leader refuses it because another change is pending", async () => {
    await expect(remove(["CHANGE_UNDER_WAY"])).rejects.toMatchObject({ code: "CHANGE_UNDER_WAY" });
    await expect(remove(["NOT_LEADER", "CHANGE_UNDER_WAY"])).rejects.toMatchObject({ code: "CHANGE_UNDER_WAY" });
  });

  test("fails with UNCERTAIN if its first attempt has an unknown outcome and all retries are blocked by a pending change", async () => {
    const answers: ErrorCode[] = ["UNCERTAIN", "CHANGE_UNDER_WAY", "CHANGE_UNDER_WAY", "CHANGE_UNDER_WAY"];
    await expect(remove(answers, 70)).rejects.toMatchObject({ code: "UNCERTAIN" });
  });

  test("that adds a member fails with UNCERTAIN if the leader is lost before the new member is known to be a voter", async () => {
    const { node } = leaders(["UNCERTAIN", "ALREADY_MEMBER"]);
    const left = ["n1", "n1"];
    const waitForLeader = async (): Promise<string> => left.shift() ?? Promise.reject(new GraftError("TIMED_OUT", ""));
    const member = { id: "n4", incarnation: "a" };
    const added = changeThroughLeader({ node, waitForLeader }, { type: "add", member }, 10_000);
    await expect(added).rejects.toMatchObject({ code: "UNCERTAIN" });
  });

  test("that adds a member fails if the member is removed before it becomes a voter", async () => {
    const member = { id: "n4", incarnation: "a" };
    const added = changeThroughLeader(leaders(["UNCERTAIN", "UNKNOWN_NODE"]), { type: "add", member }, 10_000);
    await expect(added).rejects.toMatchObject({ code: "UNCERTAIN", message: expect.stringContaining("UNKNOWN_NODE") });
  });

  test("times out as UNCERTAIN if the leader hangs", async () => {
    const { waitForLeader, node } = leaders([]);
    const hanging: Leaders = {
      waitForLeader,
      node: (id) => ({ ...node(id), changeMembers: () => new Promise(() => {}) }),
    };
    await expect(changeThroughLeader(hanging, { type: "remove", id: "n2" }, 20)).rejects.toMatchObject({
      code: "UNCERTAIN",
    });
  });

  test("is sent to the next leader as soon as one replaces a hung leader", async () => {
    const { node } = leaders(["UNKNOWN_NODE"]);
    const left = ["n1", "n1"];
    const replaced: Leaders = {
      waitForLeader: async () => left.shift() ?? "n2",
      node: (id) => ({ ...node(id), ...(id === "n1" ? { changeMembers: () => new Promise(() => {}) } : {}) }),
    };
    await changeThroughLeader(replaced, { type: "remove", id: "n3" }, 60_000);
  });

  test("fails with UNCERTAIN if the leader hangs and no other leader is elected", async () => {
    const { node } = leaders([]);
    const left = ["n1"];
    const alone: Leaders = {
      waitForLeader: async () => left.shift() ?? Promise.reject(new GraftError("TIMED_OUT", "no leader")),
      node: (id) => ({ ...node(id), changeMembers: () => new Promise(() => {}) }),
    };
    const removed = changeThroughLeader(alone, { type: "remove", id: "n3" }, 60_000);
    await expect(removed).rejects.toMatchObject({ code: "UNCERTAIN" });
  });

  test("is retried on the next leader after NOT_LEADER, and that leader's refusal is passed on", async () => {
    await remove(["NOT_LEADER", null]);
    await expect(remove(["NOT_LEADER", "UNKNOWN_NODE"])).rejects.toMatchObject({ code: "UNKNOWN_NODE" });
  });
});

describe("a request for the cluster's id and configuration", () => {
  const formation: Formation = { clusterId: "c", configuration: configurationOfVoters([]) };
  const responding = (...answers: readonly (() => Promise<Formation>)[]): Leaders => {
    const left = [...answers];
    const { waitForLeader, node } = leaders([]);
    return {
      waitForLeader,
      node: (id) => ({ ...node(id), formation: () => (left.shift() ?? expect.fail("asked again"))() }),
    };
  };

  test("is answered by the next leader if the first one has stopped", async () => {
    const gone = () => Promise.reject(new GraftError("NODE_STOPPED", "gone"));
    expect(
      await formationByLeader(
        responding(gone, async () => formation),
        10_000,
      ),
    ).toBe(formation);
  });

  test("times out if the leader hangs", async () => {
    const hangs = (): Promise<Formation> => new Promise(() => {});
    await expect(formationByLeader(responding(hangs), 20)).rejects.toMatchObject({ code: "TIMED_OUT" });
  });
});
