/** What clients see when a node of a simulated cluster is short of memory. */
import { expect, test } from "vitest";
import { CALM_MS, REPORT_WAIT_MS } from "../../../src/lib/service/memory/alarm-decision.ts";
import { type Client, hold, present, type Simulation, simulated, TTL_MS } from "./simulated.ts";

const REFUSED = { code: "LIMIT_EXCEEDED", values: { limit: "memory", allowed: 0 } };

let keys = 0;
/** Writes a new key, and returns "written" or the limit that refused it. */
const grow = (client: Client) =>
  client.kv.put(`new/${keys++}`, "v").then(
    () => "written",
    (error) => error.values.limit ?? error.code,
  );

/** Makes a follower report 85% of its memory budget in use, and waits until the cluster raises its memory alarm. */
async function raiseAlarm(simulation: Simulation) {
  const leader = await simulation.leader();
  const node = present(simulation.nodes.find((one) => one !== leader));
  node.memoryShare = 0.85;
  await simulation.sleep(500);
  return node;
}

test(
  "when a follower is short of memory, writes that grow the store are refused, but deletes, locks, lease renewals and expiry go on",
  simulated(async (simulation) => {
    const client = simulation.client();
    for (const key of ["deleted", "shrunk", "same"]) await client.kv.put(key, "value");
    await client.kv.put("expiring", "v", { ttlMs: 2000 });
    const before = hold(client, "before");
    await simulation.until(() => before.grant);
    await raiseAlarm(simulation);

    await expect(client.kv.put("new", "v")).rejects.toMatchObject({
      ...REFUSED,
      message: expect.stringContaining("short of memory"),
    });
    await expect(client.kv.put("same", "longer value", { ttlMs: 60_000 })).rejects.toMatchObject(REFUSED);
    await expect(client.once("report", () => expect.unreachable())).rejects.toMatchObject(REFUSED);
    await client.kv.delete("deleted");
    await client.kv.put("shrunk", "v");
    await client.kv.put("same", "other");
    expect(await simulation.client().locks.request("during", () => "held")).toBe("held");
    await simulation.sleep(3 * TTL_MS);
    before.release();
    expect(await before.outcome).toBe("released");
    const values = await Promise.all(["deleted", "shrunk", "same", "expiring", "new"].map((key) => client.kv.get(key)));
    expect(values.map((entry) => entry?.string())).toEqual([undefined, "v", "other", undefined, undefined]);
    await simulation.expectEqualStates();
  }),
);

test(
  "the memory alarm ends only when every voter has stayed well below its memory budget for a while",
  simulated(async (simulation) => {
    const client = simulation.client();
    const node = await raiseAlarm(simulation);
    node.memoryShare = 0.75;
    await simulation.sleep(2 * CALM_MS);
    expect(await grow(client)).toBe("memory");
    node.memoryShare = 0.5;
    await simulation.sleep(CALM_MS - 1000);
    expect(await grow(client)).toBe("memory");
    await simulation.sleep(2000);
    expect(await grow(client)).toBe("written");
  }),
);

test(
  "the memory alarm survives a leader change, and a restart of all nodes from their snapshots",
  simulated(async (simulation) => {
    const client = simulation.client();
    const node = await raiseAlarm(simulation);
    // Using 75% of the memory budget keeps an existing alarm on, but is too little to raise a new one.
    node.memoryShare = 0.75;
    const raisedAt = simulation.committed;
    await simulation.replaceLeader();
    for (let count = 0; count < 30; count++) expect(await grow(client)).toBe("memory");
    await simulation.until(() => simulation.nodes.every(({ state }) => (state?.snapshot?.last.index ?? 0) > raisedAt));
    simulation.stopAll()();
    await simulation.leader();
    await simulation.sleep(2 * CALM_MS);
    expect(await grow(client)).toBe("memory");
    await simulation.expectEqualStates();
  }, "cluster of 3, snapshot every 10 entries"),
);

test(
  "when the node that is short of memory dies, the memory alarm stays on for a while and then ends",
  simulated(async (simulation) => {
    const client = simulation.client();
    (await raiseAlarm(simulation)).die("kill");
    await simulation.sleep(REPORT_WAIT_MS);
    expect(await grow(client)).toBe("memory");
    await simulation.sleep(CALM_MS + 2000);
    expect(await grow(client)).toBe("written");
  }),
);
