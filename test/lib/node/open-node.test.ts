/** What a node does when its disk fails under the verdict that it must stay stopped. */
import { expect, onTestFinished, test, vi } from "vitest";
import { MemoryFileSystem } from "../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import { realEnvironment } from "../../../src/lib/node/environment.ts";
import { openNode } from "../../../src/lib/node/open-node.ts";
import { realClock } from "../../../src/lib/platform/real-clock.ts";
import { DEFAULT_TIMING } from "../../../src/lib/raft/core/types.ts";
import { MemoryNats } from "../../support/memory-nats.ts";

test("a verdict that cannot be stored is logged as an error, and does not keep the node from stopping", async () => {
  const disk = new MemoryFileSystem();
  const log = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  const node = await openNode(
    {
      nodeId: "n1",
      clusterName: "c",
      folder: "/data/n1",
      natsServers: [],
      timing: DEFAULT_TIMING,
      snapshotEvery: 1000,
      priority: 0,
      log,
      observer: { onLease: vi.fn(), onAnnounce: vi.fn(), onStopped: vi.fn() },
    },
    { ...realEnvironment, fileSystem: disk, connect: async () => new MemoryNats(realClock).connect("n1") },
  );
  onTestFinished(() => node.close());
  disk.failOperation = () => new Error("the disk has failed");
  await node.storeVerdict({ clusterId: "c".repeat(32), code: "CLUSTER_SUPERSEDED", nodes: "n2" });
  expect(log.error.mock.calls).toEqual([
    [{ folder: "/data/n1", err: expect.any(Error) }, expect.stringContaining("do not start a node on it again")],
  ]);
});
