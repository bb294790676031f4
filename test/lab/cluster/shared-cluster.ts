/** A cluster of three nodes that all tests of a file or a suite share. Its faults are healed after each test. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach } from "vitest";
import {
  type Cluster,
  type ClusterEvent,
  type ClusterNode,
  type ClusterOptions,
  startCluster,
} from "../../../src/index.ts";
import { CALM, settledLeader } from "../../support/live-cluster.ts";

export const PATIENT = { timeoutMs: "1m" };

/** The fields are set before each test. */
export interface SharedCluster {
  cluster: Cluster;
  dataDir: string;
  leader: ClusterNode;
  one: ClusterNode;
  other: ClusterNode;
  /** The events since the test began. */
  readonly events: ClusterEvent[];
}

export function sharedCluster(options: ClusterOptions = {}): SharedCluster {
  const shared = { events: [] } as unknown as SharedCluster;

  beforeAll(async () => {
    shared.dataDir = await mkdtemp(join(tmpdir(), "graft-test-"));
    const clusterKeyFile = join(shared.dataDir, "key");
    await writeFile(clusterKeyFile, `${"5a".repeat(32)}\n`);
    shared.cluster = await startCluster({
      dataDir: shared.dataDir,
      clusterKeyFile,
      timing: CALM,
      logLevel: "silent",
      onEvent: (event) => shared.events.push(event),
      ...options,
    });
  });

  beforeEach(async () => {
    const { cluster } = shared;
    await cluster.waitForSync(PATIENT);
    shared.leader = cluster.node(await settledLeader(cluster));
    [shared.one, shared.other] = cluster.nodeIds.map((id) => cluster.node(id)).filter((node) => node !== shared.leader);
    shared.events.length = 0;
  });

  afterEach(() => shared.cluster.heal());

  afterAll(async () => {
    await shared.cluster.close();
    await rm(shared.dataDir, { recursive: true });
  });

  return shared;
}
