/**
 * The leader crashes repeatedly: its worker is terminated without warning, and restarts from its disk. The threads,
 * disks and NATS messages are real.
 */

import { expect, onTestFinished, test } from "vitest";
import { startCluster } from "../../src/lab/cluster/cluster.ts";
import type { ClusterEvent } from "../../src/lab/cluster/events.ts";
import type { NodeId, Term } from "../../src/lib/raft/core/types.ts";
import type { NodeReport } from "../../src/lib/raft/driver/report.ts";
import { settledLeader } from "../support/live-cluster.ts";
import { repeats } from "../support/repeats.ts";

const CRASHES = repeats(10, 50);
const TIMING = { electionTimeoutMinMs: 150, electionTimeoutMaxMs: 300, heartbeatMs: 30 };

/**
 * Checks the nodes' events and reports against Raft's guarantees as they arrive. Events and reports travel on separate
 * message ports, so their relative order is unknown. They are therefore compared only across a crash, which closes both
 * ports.
 */
class Recorder {
  readonly leaders = new Map<Term, NodeId>();
  readonly violations: string[] = [];
  /** The highest term in each node's events, across its restarts. */
  readonly #reported = new Map<NodeId, Term>();

  handle(event: ClusterEvent): void {
    if (event.type === "stateChange") this.#noteTerm(event.node, event.term);
    if (event.type === "nodeStopped" && event.error !== null)
      this.violations.push(`${event.node} stopped: ${event.error.code}`);
    if (event.type !== "leaderChange") return;
    const other = this.leaders.get(event.term);
    if (other !== undefined) this.violations.push(`${other} and ${event.node} lead term ${event.term}`);
    this.leaders.set(event.term, event.node);
  }

  reportedBy(node: NodeId): Term {
    return this.#reported.get(node) ?? 0;
  }

  /**
   * Checks that a restarted node has kept its term and its vote. `reported` is the term of its last event before the
   * crash.
   */
  compare(before: NodeReport, reported: Term, after: NodeReport): void {
    const known = Math.max(before.term, reported);
    if (after.term < known) this.violations.push(`${after.id} knew term ${known}, and restarts in ${after.term}`);
    const voted = before.votedFor?.id;
    const votes = after.votedFor?.id;
    if (after.term === before.term && voted !== votes)
      this.violations.push(`${before.id} voted for ${voted} in term ${before.term}, and now for ${votes}`);
  }

  #noteTerm(node: NodeId, term: Term): void {
    if (term < this.reportedBy(node))
      this.violations.push(`${node} went from term ${this.reportedBy(node)} back to ${term}`);
    this.#reported.set(node, Math.max(this.reportedBy(node), term));
  }
}

test("each crash of the leader leads to a new leader, no term has two leaders, and no vote is forgotten", {
  timeout: 120_000,
}, async () => {
  const recorder = new Recorder();
  const cluster = await startCluster({
    size: 5,
    timing: TIMING,
    logLevel: "silent",
    onEvent: (event) => recorder.handle(event),
  });
  onTestFinished(() => cluster.close());
  for (let crash = 1; crash <= CRASHES; crash++) {
    const leader = await settledLeader(cluster);
    const before = await cluster.node(leader).report();
    await cluster.node(leader).crash();
    const reported = recorder.reportedBy(leader);
    const successor = await cluster.waitForLeader();
    const { term } = await cluster.node(successor).report();
    expect([crash, successor]).not.toEqual([crash, leader]);
    expect(term).toBeGreaterThan(before.term);
    await cluster.node(leader).restart();
    recorder.compare(before, reported, await cluster.node(leader).report());
    expect(recorder.violations).toEqual([]);
  }
  expect(recorder.leaders.size).toBeGreaterThan(CRASHES);
});
