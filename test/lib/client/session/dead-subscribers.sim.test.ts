/** Requests that go to a former leader or to its dead connections, which stay subscribed until NATS drops them. */

import { expect, test } from "vitest";
import { CLUSTER_NAME } from "../../../../src/lab/simulator/environment/environment.ts";
import { directSubject, events, LEADERS, proposals, reads } from "../../../../src/lib/nats/subjects.ts";
import { encodeListensEvent } from "../../../../src/lib/wire/listener-events.ts";
import { follow, simulated } from "../simulated.ts";

test(
  "calls stay quick even when NATS delivers most requests to dead members of the leader's queue group",
  simulated(async (simulation) => {
    const { id } = await simulation.leader();
    const { kv } = simulation.client();
    const { link } = simulation.client();
    let swallowed = 0;
    for (const subject of [proposals(CLUSTER_NAME), reads(CLUSTER_NAME)])
      for (let member = 0; member < 16; member++)
        link.subscribe(
          directSubject(id, subject),
          () => swallowed++,
          () => undefined,
          LEADERS,
        );
    for (let call = 0; call < 200; call++) {
      const startMs = simulation.now;
      await (call % 2 === 0 ? kv.put("key", "value") : kv.get("key"));
      expect(simulation.now - startMs).toBeLessThan(700);
    }
    expect(swallowed).toBeGreaterThan(200);
  }),
);

test(
  "a watch that went to a silent former leader resumes as soon as another call has found the leader",
  simulated(async (simulation) => {
    const client = simulation.client();
    const { link } = simulation.client();
    const seen = follow(client, "key");
    await simulation.sleep(500);
    const deaf = link.subscribe(
      directSubject("old", reads(CLUSTER_NAME)),
      () => undefined,
      () => undefined,
    );
    const { clusterId } = simulation.environment.cluster;
    link.publish(events(CLUSTER_NAME, "old"), encodeListensEvent("old", { clusterId }));
    await simulation.sleep(100);
    deaf.drain();
    await client.kv.put("key", "value");
    await simulation.sleep(300);
    expect(seen.state.get("key")).toBe("value");
  }),
);
