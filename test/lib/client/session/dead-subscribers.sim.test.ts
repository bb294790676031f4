/** A leader that loses power and leads again shares its subject with its dead connections, until NATS drops them. */
import { expect, test } from "vitest";
import { CLUSTER_NAME } from "../../../../src/lab/simulator/environment.ts";
import { directSubject, LEADERS, proposals, reads } from "../../../../src/lib/nats/subjects.ts";
import { simulated } from "../simulated.ts";

test(
  "calls stay quick while NATS gives most attempts to dead subscribers",
  simulated(async (simulation) => {
    const { id } = await simulation.leader();
    const [{ kv }, { link }] = [simulation.client(), simulation.client()];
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
