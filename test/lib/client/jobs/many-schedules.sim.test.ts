import { expect, test } from "vitest";
import { simulated } from "../simulated.ts";
import { recordingClient } from "./recording-client.ts";
import { messagesOf, onOneNode, untilSecond } from "./schedule-replicas.ts";

test(
  "500 runs that are due together share log entries, and a paused schedule among them stays out",
  onOneNode(async (sim) => {
    const client = sim.client();
    const begun = new Map();
    const schedules = Array.from({ length: 501 }, (_, at) => client.schedule(`${at}`, { everyMs: 20_000 }));
    for (const schedule of schedules) void schedule.run(({ name }) => void begun.set(name, sim.committed));
    await untilSecond(sim, 18);
    await schedules[7].pause();
    await untilSecond(sim, 19.9);
    const before = sim.committed;
    await untilSecond(sim, 25);
    expect([begun.size, begun.has("7")]).toEqual([500, false]);
    expect(Math.max(...begun.values()) - before).toBeLessThan(200);
    for (const schedule of schedules.slice(480)) expect((await schedule.status()).lastRun.outcome).toBe("succeeded");
  }),
);

test(
  "with syncs of 1.2 s, two replicas run each of 1,000 schedules once a tick, and a bystander's puts go on",
  simulated(async (sim) => {
    const replicas = [recordingClient(sim), recordingClient(sim)];
    const runs = [];
    const work = ({ name, dueAt }) => void runs.push(`${name} ${dueAt.getTime()}`);
    for (const client of replicas)
      for (let at = 0; at < 1000; at++) void client.schedule(`${at}`, { everyMs: 50_000 }).run(work);
    await untilSecond(sim, 30);
    for (const node of sim.nodes) node.disk.slowMs = 1200;
    const { kv } = sim.client();
    await kv.put("bystander", "");
    while (sim.now < 140_000) {
      const startedMs = sim.now;
      await kv.put("bystander", "");
      expect(sim.now - startedMs).toBeLessThan(4 * 1200);
    }
    expect([runs.length, new Set(runs).size]).toEqual([2000, 2000]);
    expect(messagesOf(...replicas.map((client) => ({ client })))).toBe("");
  }, "cluster of 3, segments of 8388608 bytes"),
);

test(
  "a job that crashes its process does not use up the starts of the jobs that are due with it",
  onOneNode(async (sim) => {
    const names = Array.from({ length: 30 }, (_, at) => `${at}`);
    const startReplica = () => {
      const client = recordingClient(sim);
      const work = ({ name }) => {
        if (name !== "15") return;
        client.kill();
        void sim.sleep(100).then(startReplica);
      };
      for (const name of names) void client.schedule(name, { everyMs: 100_000 }).run(work);
    };
    startReplica();
    await untilSecond(sim, 190);
    const reader = sim.client();
    const statuses = await Promise.all(names.map((name) => reader.schedule(name).status()));
    expect(statuses.map(({ lastRun }) => lastRun.outcome)).toEqual(
      names.map((name) => (name === "15" ? "failed" : "succeeded")),
    );
  }),
);
