/** Removing, replacing and readmitting the nodes of a running cluster. A worker ends when its member is removed. */
import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { ClusterNode } from "../../../src/lab/cluster/cluster-node.ts";
import { ClusterNodes } from "../../../src/lab/cluster/cluster-nodes.ts";
import { DataFolder } from "../../../src/lab/cluster/data-folder.ts";
import type { ClusterEvent } from "../../../src/lab/cluster/events.ts";
import { LogCopies } from "../../../src/lab/cluster/faults/log-copies.ts";
import type { Leaders } from "../../../src/lab/cluster/member-change.ts";
import { MembershipManager } from "../../../src/lab/cluster/membership.ts";
import { type ErrorCode, GraftError } from "../../../src/lib/errors.ts";
import type { MemberChange } from "../../../src/lib/raft/core/event.ts";
import { testFolder } from "../../support/live-cluster.ts";

type Changes = (change: MemberChange) => Promise<void>;

/** Three nodes whose leader refuses each change with `code`. */
const refusing = (code: ErrorCode) => changing(() => Promise.reject(new GraftError(code, "no", { node: "n1" })));

function changing(changeMembers: Changes) {
  const nodes = new ClusterNodes(
    (id) => ({ id, retire: () => undefined, drainAndStop: () => Promise.resolve() }) as unknown as ClusterNode,
  );
  for (const id of ["n1", "n2", "n3"]) nodes.spawn(id);
  const leaders = { waitForLeader: () => Promise.resolve("n2"), node: () => ({ changeMembers }) } as unknown as Leaders;
  const reported: ClusterEvent[] = [];
  const copies = new LogCopies();
  const membership = new MembershipManager({
    nodes,
    leaders,
    data: {} as DataFolder,
    faults: {
      nodeIsNew(id) {
        copies.learning(id);
        return () => undefined;
      },
      nodeVotes: (id) => copies.whole(id),
      nodeIsGone: () => undefined,
    },
    emit: (event) => reported.push(event),
    ending: new AbortController().signal,
  });
  return { nodes, membership, reported, copies };
}

test("removing a node succeeds if the leader answers that the node is already no member", async () => {
  const { nodes, membership, reported } = refusing("UNKNOWN_NODE");
  await membership.remove("n1");
  expect(nodes.ids).toEqual(["n2", "n3"]);
  expect(reported).toEqual([{ type: "nodeRemoved", node: "n1" }]);
});

test("a node whose removal is refused stays in the cluster", async () => {
  const { nodes, membership } = refusing("TOO_FEW_VOTERS");
  await expect(membership.remove("n1")).rejects.toMatchObject({ code: "TOO_FEW_VOTERS" });
  expect(nodes.ids).toEqual(["n1", "n2", "n3"]);
});

test("if the leader refuses to replace a node, the node's old data folder is put back at once", async () => {
  const folder = await testFolder();
  const own = join(folder, "n1");
  mkdirSync(own);
  writeFileSync(join(own, "log"), "all that it had");
  let isThere = false;
  const node = {
    id: "n1",
    running: false,
    async join() {
      mkdirSync(own);
      node.running = true;
      return { id: "n1", incarnation: "new" };
    },
    async terminate() {
      setImmediate(() => (isThere = existsSync(join(own, "log"))));
    },
  };
  const leader = {
    formation: async () => ({}),
    changeMembers: () => Promise.reject(new GraftError("CHANGE_UNDER_WAY", "one at a time")),
  };
  const nodes = new ClusterNodes(() => node as unknown as ClusterNode);
  nodes.spawn("n1");
  const membership = new MembershipManager({
    nodes,
    leaders: { waitForLeader: async () => "n2", node: () => leader } as unknown as Leaders,
    data: new DataFolder(folder, false),
    faults: { nodeIsNew: () => () => undefined, nodeVotes: () => undefined, nodeIsGone: () => undefined },
    emit: () => undefined,
    ending: new AbortController().signal,
  });
  await expect(membership.replace("n1")).rejects.toMatchObject({ code: "CHANGE_UNDER_WAY" });
  expect(isThere).toBe(true);
  expect(readdirSync(folder)).toEqual(["n1"]);
});

const strayed = (id: string) => ({ id, incarnation: `new disk of ${id}` });

test("a member that has lost its data is readmitted once a pending membership change has ended", async () => {
  let isFirst = true;
  const { membership, reported, copies } = changing(async () => {
    expect(copies.isWhole("n3")).toBe(false);
    if (isFirst) {
      isFirst = false;
      throw new GraftError("CHANGE_UNDER_WAY", "one at a time");
    }
  });
  await membership.readmit([strayed("n3")]);
  expect(reported).toEqual([{ type: "nodeReadmitted", node: "n3", error: null }]);
  expect(copies.isWhole("n3")).toBe(true);
});

test("a member that returns with an empty folder is not readmitted if it is removed while it waits", async () => {
  const changed: MemberChange[] = [];
  const { nodes, membership, reported } = changing(async (change) => {
    changed.push(change);
    if (change.type === "add") await membership.remove("n3");
  });
  await membership.readmit([strayed("n1"), strayed("n3")]);
  expect(nodes.ids).toEqual(["n1", "n2"]);
  expect(changed).toEqual([
    { type: "add", member: strayed("n1") },
    { type: "remove", id: "n3" },
  ]);
  expect(reported.map(({ type }) => type)).toEqual(["nodeRemoved", "nodeReadmitted"]);
});

test("a node cannot be replaced while it is being removed", async () => {
  const changed: MemberChange[] = [];
  const { nodes, membership } = changing(async (change) => {
    changed.push(change);
    await expect(membership.replace("n1")).rejects.toMatchObject({ code: "CHANGE_UNDER_WAY" });
  });
  await membership.remove("n1");
  expect(changed).toEqual([{ type: "remove", id: "n1" }]);
  await expect(membership.replace("n1")).rejects.toMatchObject({ code: "UNKNOWN_NODE" });
  expect(nodes.ids).toEqual(["n2", "n3"]);
});
