/**
 * Crashes a random one of five nodes every 200 ms while clients write, with real workers, disks and messages. In the
 * end every acknowledged write must be there, all state machines must be equal, and no term may have had two leaders.
 * GRAFT_CRASHES sets the number of crashes (25 by default, and 300 under `npm run soak`). TEST_SEED repeats the
 * choices of a run, but not its timing.
 */
import { setTimeout as pause } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { type Cluster, startCluster } from "../../src/lab/cluster/cluster.ts";
import type { ClusterEvent } from "../../src/lab/cluster/events.ts";
import { connectKv } from "../../src/lib/client/session/connect.ts";
import { isGraftError } from "../../src/lib/errors.ts";
import type { NodeId, Term } from "../../src/lib/raft/core/types.ts";
import { random, Writer } from "../e2e/workload.ts";
import { repeats } from "../support/repeats.ts";
import { SEED } from "../support/seed.ts";

const CRASHES = Number(process.env.GRAFT_CRASHES ?? repeats(25, 300));
const CRASH_EVERY_MS = 200;
/**
 * After this many crashes, the test waits for new writes before the next crash. On a slow host, nodes would otherwise
 * crash faster than they restart.
 */
const CRASHES_IN_A_ROW = 8;
const DOWN_MS_MAX = 100;
const WRITERS = 16;
const TIMING = { electionTimeoutMinMs: 150, electionTimeoutMaxMs: 300, heartbeatMs: 30 };

class Leaders {
  readonly #byTerm = new Map<Term, NodeId>();
  readonly violations: string[] = [];

  get terms(): number {
    return this.#byTerm.size;
  }

  handle(event: ClusterEvent): void {
    if (event.type === "nodeStopped" && event.error !== null)
      this.violations.push(`${event.node} stopped: ${event.error.code} ${event.error.message}`);
    if (event.type !== "leaderChange") return;
    const other = this.#byTerm.get(event.term);
    if (other !== undefined) this.violations.push(`${other} and ${event.node} lead term ${event.term}`);
    this.#byTerm.set(event.term, event.node);
  }
}

/** Restarts a node, and tries again if the next crash hits before the node is up. */
async function restarted(cluster: Cluster, id: NodeId): Promise<void> {
  while (!cluster.node(id).running) {
    try {
      await cluster.node(id).restart();
    } catch (error) {
      if (!isGraftError(error) || error.code !== "NODE_STOPPED") throw error;
    }
  }
}

/** Waits for new writes. If none come, the error shows what each node reports. */
async function untilWritten(cluster: Cluster, countAcknowledged: () => number): Promise<void> {
  try {
    await expect.poll(countAcknowledged).toBeGreaterThan(countAcknowledged() + 2 * WRITERS);
  } catch (cause) {
    const reports = await Promise.all(cluster.nodeIds.map((id) => cluster.node(id).report().catch(String)));
    throw new Error(`The writes have stopped: ${JSON.stringify(reports)}`, { cause });
  }
}

/** Crashes a random node in each period, even if it is still starting or the others are no majority. */
async function crashAtRandom(cluster: Cluster, countAcknowledged: () => number, chance: () => number): Promise<void> {
  const restarting = new Set<Promise<void>>();
  for (let crashes = 0; crashes < CRASHES; ) {
    if (crashes % CRASHES_IN_A_ROW === 0) await untilWritten(cluster, countAcknowledged);
    await pause(CRASH_EVERY_MS);
    const up = cluster.nodeIds.filter((id) => cluster.node(id).running);
    const victim = up[Math.floor(chance() * up.length)];
    const downMs = chance() * DOWN_MS_MAX;
    if (victim === undefined) continue;
    crashes += 1;
    const instance = cluster
      .node(victim)
      .crash()
      .then(() => pause(downMs))
      .then(() => restarted(cluster, victim))
      .finally(() => restarting.delete(instance));
    restarting.add(instance);
  }
  await Promise.all(restarting);
}

/** Polls until every node has applied the longest log, and returns their state hashes at that index. */
async function finalHashes(cluster: Cluster): Promise<string[]> {
  for (;;) {
    const nodes = cluster.nodeIds.map((id) => cluster.node(id));
    const reports = await Promise.all(nodes.map((node) => node.report()));
    const hashes = await Promise.all(nodes.map((node) => node.stateHash()));
    const end = Math.max(...reports.map(({ lastIndex }) => lastIndex));
    if (hashes.every(({ appliedIndex }) => appliedIndex === end)) return hashes.map(({ hash }) => hash);
    await pause(20);
  }
}

test(`seed ${SEED}: nothing acknowledged is lost in ${CRASHES} random crashes that are 200 ms apart`, {
  timeout: (CRASHES + 120) * 1000,
}, async () => {
  const leaders = new Leaders();
  let nats = "";
  const cluster = await startCluster({
    size: 5,
    timing: TIMING,
    snapshotEvery: 2_000,
    logLevel: "silent",
    onEvent: (event) => {
      if (event.type === "clusterStarted") nats = event.nats;
      leaders.handle(event);
    },
  });
  onTestFinished(() => cluster.close());
  await cluster.waitForLeader();
  const writers: Writer[] = [];
  for (let number = 0; number < WRITERS; number++) {
    const connection = await connectKv({ servers: [nats], name: `w${number}`, cluster: "graft", callTimeoutMs: 3_000 });
    onTestFinished(() => connection.close());
    writers.push(new Writer(connection.client, `w${number}-`));
  }
  const writing = Promise.all(writers.map((writer) => writer.run()));
  const countAcknowledged = () => writers.reduce((sum, writer) => sum + writer.acknowledged, 0);
  await crashAtRandom(cluster, countAcknowledged, random(SEED));
  for (const writer of writers) writer.stop();
  await writing;
  const acknowledged = countAcknowledged();
  const uncertain = writers.reduce((sum, writer) => sum + writer.uncertain, 0);
  process.stdout.write(`${CRASHES} crashes, ${leaders.terms} terms, ${acknowledged} writes, ${uncertain} uncertain\n`);
  const lost = await Promise.all(writers.map((writer) => writer.violations()));
  expect(lost.flat(), `seed ${SEED}`).toEqual([]);
  expect(new Set(await finalHashes(cluster)).size, `seed ${SEED}`).toBe(1);
  expect(leaders.violations, `seed ${SEED}`).toEqual([]);
});
