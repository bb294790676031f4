/** Another subscriber of the cluster's subjects replies to every request, as a JetStream stream does. */
import { connect as connectNats } from "nats";
import { expect, onTestFinished, test } from "vitest";
import { connectOperator, startCluster } from "../../src/index.ts";

test("the operator client ignores the reply of a JetStream stream that listens on the same subject, and waits for the leader's answer", async () => {
  const cluster = await startCluster({ size: 1, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  const leader = cluster.node(await cluster.waitForLeader());
  const servers = (await cluster.access()).nats.servers.join(",");
  const stream = await connectNats({ servers });
  const operator = await connectOperator({ servers, cluster: cluster.name });
  onTestFinished(async () => void (await Promise.all([stream.close(), operator.close()])));
  await operator.createNamespace("shop");

  // The leader is frozen until the stream has replied, so the stream's reply arrives first.
  const requests = stream.subscribe("graft.graft.operator.>", { max: 1 });
  await Promise.all([stream.flush(), leader.freeze(null)]);
  const outcome = operator.setLimits("absent", { watchers: 10 }).catch((error: unknown) => error);
  for await (const request of requests) request.respond('{"stream":"audit","seq":1}');
  await stream.flush();
  leader.thaw();
  expect(await outcome).toMatchObject({ code: "UNKNOWN_NAMESPACE" });
});
