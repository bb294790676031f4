/** NATS refuses a replica for less than its lease. That ends its `run`, which must leave nothing behind. */
import { expect, test } from "vitest";
import { refusedClient } from "../refused-client.ts";
import { aborted, type Client, type Simulation } from "../simulated.ts";
import { EVERY_2_S, onOneNode } from "./schedule-replicas.ts";

const serveShards = (client: Client): Promise<void> => client.shards("mail", 4).run(({ signal }) => aborted(signal));

async function endByRefusal(sim: Simulation, run: (client: Client) => Promise<void>): Promise<Client> {
  const client = refusedClient(sim, { ttlMs: 60_000 });
  const code = run(client).catch((error) => error.code);
  await sim.sleep(3000);
  const permit = client.refuse();
  expect(await code).toBe("NATS_REFUSED");
  await sim.sleep(1000);
  permit();
  await sim.sleep(4000);
  return client;
}

test.each<[string, (client: Client) => Promise<void>]>([
  ["shards", serveShards],
  ["a schedule", (client) => client.schedule("job", EVERY_2_S).run(() => {})],
])("the keys of a refused run of %s are deleted when NATS permits that again", (_, run) =>
  onOneNode(async (sim) => {
    const client = await endByRefusal(sim, run);
    const keys = [...(await client.kv.mirror({ prefix: "_graft/" })).keys()];
    expect(keys.filter((key) => /\/(starts|replicas|newcomers|counts)\//.test(key))).toEqual([]);
  })(),
);

test(
  "the next run of a refused client serves all shards",
  onOneNode(async (sim) => {
    const client = await endByRefusal(sim, serveShards);
    void serveShards(client);
    await sim.until(() => client.stats().claims === 4, 1000);
  }),
);
