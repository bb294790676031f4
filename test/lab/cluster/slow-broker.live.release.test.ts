/** On a busy host, the broker of a large cluster may not get to answer within a node's connect timeout. */
import { expect, onTestFinished, test, vi } from "vitest";
import * as brokers from "../../../src/lab/cluster/broker-handle.ts";
import { startCluster } from "../../../src/lab/cluster/cluster.ts";
import { ClusterNode } from "../../../src/lab/cluster/cluster-node.ts";
import { QUICK } from "../../support/live-cluster.ts";

test("a cluster starts although its own broker answers only after a node's connect timeout", async () => {
  const { openBroker } = brokers;
  let broker: brokers.BrokerHandle | undefined;
  vi.spyOn(brokers, "openBroker").mockImplementation(async (...args) => {
    broker = await openBroker(...args);
    await broker.faults?.freeze(null);
    return broker;
  });
  const { open } = ClusterNode.prototype;
  const failures: unknown[] = [];
  vi.spyOn(ClusterNode.prototype, "open").mockImplementation(function (this: ClusterNode) {
    return open.call(this).catch((error) => {
      failures.push(error.code);
      broker?.faults?.thaw();
      throw error;
    });
  });
  const cluster = await startCluster({ size: 1, timing: QUICK, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  expect(failures[0]).toBe("NATS_UNREACHABLE");
  expect(await cluster.waitForLeader()).toBe("n1");
});
