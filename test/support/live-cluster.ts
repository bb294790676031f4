/**
 * Helpers for tests with real workers: timings, folders that are removed after the test, and a NATS server that never
 * answers.
 */

import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { onTestFinished } from "vitest";
import type { Cluster } from "../../src/lab/cluster/cluster.ts";
import type { NodeWorkerOptions } from "../../src/lib/node/worker/node-worker.ts";
import { DEFAULT_TIMING, type Timing } from "../../src/lib/raft/core/types.ts";
import { freePort } from "./free-port.ts";

export const QUICK: Timing = {
  electionTimeoutMinMs: 150,
  electionTimeoutMaxMs: 300,
  heartbeatMs: 30,
  earlyStartStepMs: 10,
};

/**
 * Tests that expect a stable leader, term or lease make the default timeouts this many times longer. They then pass on
 * a host that is busy, or stalls for a second.
 */
export const STEADY_FACTOR = 4;

export const STEADY: Timing = {
  ...DEFAULT_TIMING,
  electionTimeoutMinMs: STEADY_FACTOR * DEFAULT_TIMING.electionTimeoutMinMs,
  electionTimeoutMaxMs: STEADY_FACTOR * DEFAULT_TIMING.electionTimeoutMaxMs,
};

/**
 * A fault of this duration outlasts the long election timeout of the timing `STEADY`, even if a stall delays the timer.
 */
export const PAST_STEADY_TIMEOUT_MS = STEADY.electionTimeoutMaxMs + 1_500;

/**
 * For a cluster that several tests share. No election timeout expires during a brief fault or a stall of the host, so
 * the leader changes only when a test asks for it.
 */
export const CALM: Timing = {
  ...DEFAULT_TIMING,
  electionTimeoutMinMs: 15_000,
  electionTimeoutMaxMs: 20_000,
  heartbeatMs: 50,
};

/** The command-line flags that set the long election timeouts of `STEADY`. */
export const STEADY_FLAGS = ["--election-timeout", `${STEADY.electionTimeoutMinMs}-${STEADY.electionTimeoutMaxMs}`];

/**
 * Waits until all running nodes follow one leader, and returns it. On a busy host, a node may win a PreVote just before
 * it hears from the first leader, and its new term then deposes that leader. `STEADY` does not prevent this, because
 * the first PreVotes and their retries do not wait for an election timeout.
 */
export async function settledLeader(cluster: Cluster): Promise<string> {
  for (;;) {
    const leader = await cluster.waitForLeader();
    const nodes = cluster.nodeIds.map((id) => cluster.node(id)).filter(({ running }) => running);
    const reports = await Promise.all(nodes.map((node) => node.report()));
    if (reports.every((report) => report.leader === leader && report.term === reports[0].term)) return leader;
    await sleep(10);
  }
}

export async function testFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "graft-test-"));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  return folder;
}

/** Points TMPDIR to a new folder until the test ends, and returns that folder. */
export async function ownTemporaryFolder(): Promise<string> {
  const folder = join(await testFolder(), "tmp");
  await mkdir(folder);
  const { TMPDIR: before } = process.env;
  process.env.TMPDIR = folder;
  onTestFinished(() => {
    if (before === undefined) delete process.env.TMPDIR;
    else process.env.TMPDIR = before;
  });
  return folder;
}

/** Returns the address of a server that accepts connections and never answers. */
export async function silentServer(): Promise<string> {
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket);
    socket.on("error", () => undefined);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(async () => {
    for (const socket of sockets) socket.destroy();
    await new Promise((resolve) => server.close(resolve));
  });
  const { port } = server.address() as AddressInfo;
  return `nats://127.0.0.1:${port}`;
}

/** Returns a loopback address without a listener. */
export const nobodysAddress = async (): Promise<string> => `nats://127.0.0.1:${await freePort()}`;

/** Returns default options for a node worker. */
export const workerOptions = (folder: string, given: Partial<NodeWorkerOptions> = {}): NodeWorkerOptions => ({
  nodeId: "n1",
  clusterName: "c",
  folder,
  timing: QUICK,
  snapshotEvery: 1000,
  stateMachine: null,
  priority: 0,
  recording: null,
  security: {},
  clusterKeyFile: null,
  logLevel: "silent",
  ...given,
});
