/** How the nodes of both protocols report a listener that holds up its events. */
import { setImmediate as turn } from "node:timers/promises";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { type NodeEngine, RaftNode } from "../../../src/lib/node/raft-node.ts";
import type { ElectedNode } from "../../../src/lib/node/start-node.ts";
import { realClock } from "../../../src/lib/platform/real-clock.ts";
import { recordWarnings } from "../../support/warnings.ts";
import { Rig } from "./compat/rig.ts";

/** A node whose `stateChange` listener has been in one call for 10 s. */
interface StuckNode {
  readonly node: ElectedNode;
  stepDown(): unknown;
}

const forever = () => new Promise(() => {});

async function stuckRaftNode(): Promise<StuckNode> {
  const nowMs = vi.spyOn(realClock, "nowMs").mockReturnValue(0);
  onTestFinished(() => nowMs.mockRestore());
  const engine = { shutDown: async () => {}, guard: { jobs: [], drain: async () => {} } } as unknown as NodeEngine;
  const node = new RaftNode({ id: "a", clusterName: "zy", engine, client: null }).on("stateChange", forever);
  const follower = { role: "follower", term: 1, leader: null } as const;
  const leader = { role: "leader", term: 1, leader: "a" } as const;
  node.hear(follower, leader, "electionWon");
  await turn();
  nowMs.mockReturnValue(10_000);
  return { node, stepDown: () => node.hear(leader, follower, "heardHigherTerm") };
}

async function stuckGraftNode(): Promise<StuckNode> {
  const rig = new Rig(1);
  onTestFinished(() => rig.closeAll());
  const node = (await rig.start("a")).on("stateChange", ({ to }) => to === "leader" && forever());
  await rig.until(() => node.isLeader());
  await rig.pass(10_000);
  const stepDown = () => {
    rig.peer().beat(node.term + 1, "new");
    return rig.pass(5);
  };
  return { node, stepDown };
}

describe.each([
  ["raft", stuckRaftNode],
  ["graft", stuckGraftNode],
])("a node of protocol %s, whose listener has been in one call for 10 s,", (_, stuckNode) => {
  test("emits a process warning at the next event", async () => {
    const warnings = recordWarnings();
    const { stepDown } = await stuckNode();
    expect(warnings()).toEqual([]);
    await stepDown();
    expect(warnings()).toEqual([expect.stringMatching(/is called again.*"node":"a","event":"stateChange"/)]);
  });

  test("does not warn when it is closed", async () => {
    const warnings = recordWarnings();
    const { node } = await stuckNode();
    await node.close();
    expect([node.state, warnings()]).toEqual(["stopped", []]);
  });
});
