/** Another subscriber of the cluster's subjects replies to every request, as a JetStream stream does. */
import { expect, test } from "vitest";
import { simulated, TTL_MS } from "./simulated.ts";

test.each(['{"stream":"audit","seq":1}', "", "+OK"])(
  "a client does not mistake the reply %j from another NATS subscriber for the leader's answer",
  (text) =>
    simulated(async (sim) => {
      const client = sim.client();
      const stream = sim.client().link;
      const publish = client.link.publish.bind(client.link);
      client.link.publish = (subject, bytes, reply = "") =>
        stream.publish(reply, Buffer.from(text)) && publish(subject, bytes, reply);
      const counts = await client.locks.request("job", async ({ kv }) => {
        await sim.sleep(2 * TTL_MS);
        return Promise.all([kv.increment("n"), kv.increment("n"), kv.increment("n")]);
      });
      expect([counts, client.stats().retries]).toEqual([[1, 2, 3], {}]);
    }, "cluster of 1")(),
);
