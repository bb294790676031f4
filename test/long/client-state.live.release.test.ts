/**
 * What clients see when node processes die. test/lib/client/monitor/state.sim.test.ts checks the same limits in
 * virtual time, for more faults.
 */
import { expect, test } from "vitest";
import type { Graft } from "../../src/index.ts";
import { natsServerMissing, skipNote } from "../conformance/servers.ts";
import { eventually } from "../support/eventually.ts";
import { MixedCluster } from "./upgrade-cluster.ts";

const IDS = ["n1", "n2", "n3"];
const TTL_MS = 5000;

/** Records each state with the time at which the client entered it. */
function statesOf(graft: Graft) {
  const states: { state: string; atMs: number }[] = [];
  graft.on("state", ({ state }) => states.push({ state, atMs: performance.now() }));
  return states;
}

test.skipIf(natsServerMissing)(
  `when a majority of the nodes is killed, clients soon report the state noLeader, and recover once the nodes are back${skipNote}`,
  { timeout: 120_000 },
  async () => {
    const cluster = await MixedCluster.open();
    await Promise.all(IDS.map((id) => cluster.start(id, "current")));
    const holder = await cluster.connect({ ttlMs: TTL_MS });
    const reader = await cluster.connect();
    await holder.kv.put("config/owner", "holder", { ephemeral: true });
    const mirror = await reader.kv.mirror({ prefix: "config/" });
    const leader = await cluster.leader();
    const followers = IDS.filter((id) => id !== leader);
    const ofHolder = statesOf(holder);
    const ofReader = statesOf(reader);

    await Promise.all(followers.map((id) => cluster.node(id).kill()));
    const lostAtMs = performance.now();
    await eventually(() => expect([ofHolder[0]?.state, ofReader[0]?.state]).toEqual(["noLeader", "noLeader"]));
    expect(ofHolder[0]?.atMs).toBeLessThan(lostAtMs + TTL_MS);
    expect(ofReader[0]?.atMs).toBeLessThan(lostAtMs + 10_000);
    expect(performance.now() - lostAtMs).toBeLessThanOrEqual(mirror.ageMs);

    const restartedAtMs = performance.now();
    await Promise.all(followers.map((id) => cluster.start(id, "current")));
    await eventually(() => expect([holder.state, reader.state]).toEqual(["ready", "ready"]));
    await holder.kv.put("config/mode", "fast");
    await eventually(() => expect([...mirror.keys()].sort()).toEqual(["config/mode", "config/owner"]));
    expect(mirror.ageMs).toBeLessThan(performance.now() - lostAtMs);
    expect(ofReader.at(-1)?.atMs).toBeGreaterThan(restartedAtMs);
  },
);
