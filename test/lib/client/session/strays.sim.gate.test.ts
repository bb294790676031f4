/** A second cluster with the same name and the same node ids runs on the client's NATS. */
import { expect, test } from "vitest";
import { follow, simulated } from "../simulated.ts";

const STRAYS = ["r1", "r2", "r3"];

/** Starts the stray cluster beside a client that has written `plan`. */
const withStray = (body) =>
  simulated(
    async (simulation, client) => {
      const strays = STRAYS.map((name) => simulation.environment.node(name));
      await simulation.until(() => strays.some(({ isLeader }) => isLeader));
      await simulation.sleep(500);
      await body({ simulation, client, strays });
    },
    "cluster of 3",
    1,
    async (simulation) => {
      const client = simulation.client({ callTimeoutMs: 3000 });
      const written = client.kv.put("plan", "paid");
      await simulation.environment.awaitFormation(written);
      await simulation.environment.addRival(STRAYS);
      return client;
    },
  );

const planOf = async ({ kv }) => (await kv.get("plan"))?.string();

test(
  "a running client is served by its own cluster alone, also across a change of leader",
  withStray(async ({ simulation, client }) => {
    const seen = follow(client, "count");
    for (let round = 1; round <= 40; round++) {
      if (round === 20) await simulation.replaceLeader();
      expect(await client.kv.increment("count")).toBe(round);
      expect(await planOf(client)).toBe("paid");
    }
    await simulation.until(() => seen.state.get("count") === "40");
    expect(seen.lines.filter((line) => line === "reset")).toHaveLength(1);
  }),
);

test(
  "a new client is refused while two leaders hear each other, and is served soon after the stray has stopped",
  withStray(async ({ simulation, strays }) => {
    const fresh = simulation.client({ callTimeoutMs: 3000 });
    await expect(fresh.kv.put("plan", "free")).rejects.toMatchObject({ code: "AMBIGUOUS_CLUSTER" });
    for (const node of strays) node.die("kill");
    expect(await planOf(fresh)).toBe("paid");
  }),
);

test(
  "a new client that names its cluster is served beside a stray",
  withStray(async ({ simulation }) => {
    const named = simulation.client({ clusterId: simulation.environment.cluster.clusterId });
    expect(await planOf(named)).toBe("paid");
  }),
);

test(
  "while only the stray answers, calls fail with both ids, and they succeed when the client's cluster is back",
  withStray(async ({ simulation, client, strays }) => {
    const start = simulation.stopAll();
    await simulation.sleep(10_000);
    const values = {
      expected: simulation.environment.cluster.clusterId,
      found: strays[0].driver.formation().clusterId,
    };
    await expect(client.kv.put("plan", "free")).rejects.toMatchObject({ code: "WRONG_CLUSTER", values });
    start();
    await simulation.leader();
    expect(await planOf(client)).toBe("paid");
  }),
);

test(
  "a burst of large writes needs no retry beside a stray whose leader has the same node id",
  withStray(async ({ simulation, client, strays }) => {
    const leaderId = (nodes) => nodes.findIndex(({ isLeader }) => isLeader);
    while (leaderId(simulation.nodes) !== leaderId(strays)) await simulation.replaceLeader();
    for (let round = 0; round < 10; round++) await planOf(client);
    const { retries } = client.stats();
    await Promise.all(Array.from({ length: 200 }, (_, at) => client.kv.put(`large/${at}`, "x".repeat(10_000))));
    expect(client.stats().retries).toEqual(retries);
  }),
);
