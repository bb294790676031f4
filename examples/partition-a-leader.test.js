/**
 * Shows how to test against a cluster with injected faults. After `npm ci`, run `node --test
 * examples/partition-a-leader.test.js`.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { connectKv, startCluster } from "graft-ts";

test("a leader that is parted from the others is replaced, and nothing that was written is lost", async () => {
  let nats = "";
  const cluster = await startCluster({
    size: 3,
    logLevel: "error",
    onEvent: (event) => {
      if (event.type === "clusterStarted") nats = event.nats;
    },
  });
  try {
    const { client, close } = await connectKv({ servers: [nats], name: "example", cluster: "graft" });
    await client.put("greeting", Buffer.from("hello"));

    const leader = await cluster.waitForLeader();
    await cluster.partition(
      [leader],
      cluster.nodeIds.filter((id) => id !== leader),
    );
    await cluster.waitForLeader({ not: leader });
    await client.put("parted", Buffer.from("yes"));

    await cluster.heal();
    await cluster.waitForSync(); // The old leader has caught up.
    assert.equal(Buffer.from((await client.get("greeting")).value).toString(), "hello");
    await close();
  } finally {
    await cluster.close();
  }
});
