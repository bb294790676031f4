/**
 * A pause must not cause an election. A thread that was frozen finds its timer expired and the leader's heartbeats
 * unread, and must read them before it checks the timer. The frozen node is n3, so it runs in the test's own thread.
 */
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { openBroker } from "../../src/lab/cluster/broker-handle.ts";
import { newFormation } from "../../src/lab/cluster/formation.ts";
import { type OpenNode, openNode } from "../../src/lib/node/open-node.ts";
import { NodeWorker } from "../../src/lib/node/worker/node-worker.ts";
import type { OpenedNode } from "../../src/lib/node/worker/protocol.ts";
import type { Logger } from "../../src/lib/platform/log.ts";
import type { RoleStatus } from "../../src/lib/raft/core/effect.ts";
import { DEFAULT_TIMING, type NodeId, type Timing } from "../../src/lib/raft/core/types.ts";
import type { Driver } from "../../src/lib/raft/driver/driver.ts";
import type { Announcement } from "../../src/lib/raft/driver/driver-deps.ts";
import { STEADY, testFolder, workerOptions } from "../support/live-cluster.ts";

const PAUSES = 10;
const HEARTBEAT_MS = 20;
/**
 * The timing of the node that is frozen. Its election timeout is long enough that a stall of the host does not trigger
 * it, but shorter than in `STEADY`, because each pause lasts two timeouts.
 */
const SHORT: Timing = {
  ...DEFAULT_TIMING,
  electionTimeoutMinMs: 1_200,
  electionTimeoutMaxMs: 1_250,
  heartbeatMs: HEARTBEAT_MS,
};
/** The nodes that are not frozen get long timeouts, so that a busy machine does not make them campaign. */
const LONG: Timing = { ...STEADY, heartbeatMs: HEARTBEAT_MS };
const QUIET: Logger = { debug: () => undefined, info: () => undefined, warn: () => undefined, error: () => undefined };

/** Blocks this thread. Its sockets stay open. */
function freeze(forMs: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, forMs);
}

/** Runs n1 and n2 in workers and n3 in this thread, and records the role changes that they announce. */
class Three {
  readonly ofN3: Announcement[] = [];
  readonly #statuses = new Map<NodeId, RoleStatus>();
  readonly #checks = new Set<() => void>();

  async start(): Promise<Driver> {
    const folder = await testFolder();
    const broker = await openBroker([], "embedded");
    onTestFinished(() => broker.close());
    const workers = ["n1", "n2"].map((id) => this.#spawn(id, join(folder, id)));
    const n3 = await this.#openHere(join(folder, "n3"), broker.servers);
    const opened = new Map<NodeId, OpenedNode>();
    for (const { id, worker } of workers) opened.set(id, await worker.call((api) => api.open(broker.servers)));
    opened.set("n3", { incarnation: n3.identity.incarnation, formation: n3.formation, latest: n3.latest });
    const formation = newFormation(opened, { leaseMs: 0, featureLevel: 4 }, "f".repeat(32));
    await Promise.all([n3.form(formation), ...workers.map(({ worker }) => worker.call((api) => api.form(formation)))]);
    const [driver] = await Promise.all([n3.start(), ...workers.map(({ worker }) => worker.call((api) => api.start()))]);
    onTestFinished(() => driver.close());
    return driver;
  }

  #spawn(id: NodeId, folder: string): { readonly id: NodeId; readonly worker: NodeWorker } {
    const options = workerOptions(folder, { nodeId: id, clusterName: "pause", timing: LONG });
    const worker = new NodeWorker(options, (event) => {
      if (event.type === "announce") this.#handle(id, event.announcement);
    });
    onTestFinished(() => worker.terminate());
    return { id, worker };
  }

  #openHere(folder: string, natsServers: readonly string[]): Promise<OpenNode> {
    const onAnnounce = (announcement: Announcement): void => {
      this.ofN3.push(announcement);
      this.#handle("n3", announcement);
    };
    const observer = { onLease: () => undefined, onAnnounce, onStopped: () => undefined };
    return openNode({
      nodeId: "n3",
      clusterName: "pause",
      folder,
      natsServers,
      timing: SHORT,
      snapshotEvery: 1000,
      priority: 0,
      log: QUIET,
      observer,
    });
  }

  #handle(id: NodeId, { to }: Announcement): void {
    this.#statuses.set(id, to);
    for (const check of [...this.#checks]) check();
  }

  /** Resolves once all three nodes follow one leader for which `fits` returns true. */
  agreedOn(fits: (leader: NodeId) => boolean): Promise<RoleStatus> {
    return new Promise((resolve) => {
      const check = (): void => {
        const n3 = this.#statuses.get("n3");
        if (n3 === undefined || n3.leader === null || !fits(n3.leader)) return;
        for (const id of ["n1", "n2"]) if (this.#statuses.get(id)?.leader !== n3.leader) return;
        this.#checks.delete(check);
        resolve(n3);
      };
      this.#checks.add(check);
      check();
    });
  }
}

test("a follower that is frozen for two election timeouts, ten times, reads the queued heartbeats and never campaigns", async () => {
  const three = new Three();
  const driver = await three.start();
  const first = await three.agreedOn(() => true);
  if (first.leader === "n3") await driver.transferLeadership(null);
  const { leader, term } = await three.agreedOn((leader) => leader !== "n3");
  three.ofN3.length = 0;
  for (let pause = 1; pause <= PAUSES; pause++) {
    const { heartbeats } = driver.report();
    freeze(2 * SHORT.electionTimeoutMaxMs);
    await expect
      .poll(() => driver.report().heartbeats)
      .toBeGreaterThanOrEqual(heartbeats + (2 * SHORT.electionTimeoutMaxMs) / HEARTBEAT_MS);
    expect(three.ofN3).toEqual([]);
    expect(driver.report()).toMatchObject({ role: "follower", leader, term });
  }
});
