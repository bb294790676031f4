/** Brokers that are stopped, paused and restarted under a live cluster. */
import { spawnSync } from "node:child_process";
import { describe, expect, test } from "vitest";
import { connectKv } from "../../../src/lib/client/session/connect.ts";
import { becomes, ended, faultBench, leads, nobody, SHORT_TIMEOUTS } from "./bench.ts";

const noServer = spawnSync("nats-server", ["--version"]).error !== undefined;
const KINDS = noServer ? (["embedded"] as const) : (["embedded", "nats-server"] as const);

describe.each(KINDS)("the broker, %s,", (broker) => {
  test("makes the leader step down when it is stopped, and serves the cluster again after heal", async () => {
    const { cluster, leader, event, events, until, putMs } = await faultBench({ broker, timing: SHORT_TIMEOUTS });
    let from = events.length;
    await expect(cluster.broker.stop("60s")).rejects.toMatchObject({ code: "FAULT_BREAKS_QUORUM" });
    await cluster.broker.stop("60s", { force: true });
    await event(becomes(leader, "follower", "disconnected"), from);
    from = events.length;
    await cluster.heal();
    await event(leads, from);
    for (const id of cluster.nodeIds) await until(id, ({ connected }) => connected);
    await putMs();
  });

  test("gets a new connection from every node after it restarts", async () => {
    const { cluster, until, putMs } = await faultBench({ broker, timing: SHORT_TIMEOUTS });
    await cluster.broker.restart("50ms");
    for (const id of cluster.nodeIds) await until(id, ({ connected, traffic }) => connected && traffic.reconnects > 0);
    await putMs();
  });

  test("comes back on heal before its restart delay is over", async () => {
    const { cluster, leader, event, events, putMs } = await faultBench({ broker, timing: SHORT_TIMEOUTS });
    const from = events.length;
    const isRestarted = cluster.broker.restart("10s");
    await event(becomes(leader, "follower", "disconnected"), from);
    await cluster.heal();
    await event(leads, from);
    await putMs();
    await cluster.close();
    await isRestarted;
  });

  test("stays stopped or paused until the longest of its overlapping faults ends", async () => {
    const { cluster, event, events } = await faultBench({ broker, timing: SHORT_TIMEOUTS });
    await cluster.broker.stop("60s", { force: true });
    await cluster.broker.stop(1);
    await cluster.broker.restart(0);
    await event(ended("brokerStop"));
    const { nats } = await cluster.access();
    await expect(connectKv({ ...nats, name: "test", cluster: "graft" })).rejects.toMatchObject({
      code: "NATS_UNREACHABLE",
    });
    let from = events.length;
    await cluster.heal();
    await event(leads, from);
    const leader = cluster.leader ?? nobody();
    from = events.length;
    await cluster.broker.pause("60s", { force: true });
    await cluster.broker.pause(1);
    await event(ended("brokerPause"), from);
    await event(becomes(leader, "follower", "lostQuorum"), from);
  });

  test("keeps its connections open while it is paused, and resumes when the pause ends", async () => {
    const { cluster, leader, event, events, until, putMs } = await faultBench({ broker, timing: SHORT_TIMEOUTS });
    const from = events.length;
    // The leader steps down after 0.9 s, and a connection that is silent for 2 s may count as dead.
    await cluster.broker.pause("1500ms", { force: true });
    await event(becomes(leader, "follower", "lostQuorum"), from);
    await event(({ type }) => type === "faultEnded", from);
    await putMs();
    for (const id of cluster.nodeIds)
      expect((await until(id, ({ connected }) => connected)).traffic.reconnects).toBe(0);
    expect(cluster.leader ?? nobody()).toMatch(/^n/);
  });
});
