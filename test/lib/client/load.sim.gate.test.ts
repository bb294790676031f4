/** A client that makes many or large calls over a slow connection. */
import { expect, test } from "vitest";
import { newHostLink } from "../../../src/lab/simulator/environment/host-link.ts";
import { CLUSTER_NAME } from "../../../src/lab/simulator/scenario/environment.ts";
import { QUEUE_BYTES_MAX } from "../../../src/lib/client/session/send-limits.ts";
import { follow, hold, simulated } from "./simulated.ts";

const times = <T>(count: number, make: (at: number) => T) => Array.from({ length: count }, (_, at) => make(at));
const codes = async (calls: Promise<unknown>[]) =>
  new Set((await Promise.allSettled(calls)).map((one) => (one.status === "fulfilled" ? "ok" : one.reason.code)));

test(
  "over a slow link, writes that together take four call timeouts all succeed without being resent, and the client keeps its lock",
  simulated(async (sim) => {
    const client = sim.client({ hostLink: newHostLink(100_000) });
    const holder = hold(client, "import");
    await sim.until(() => holder.grant);
    expect(await codes(times(200, (at) => client.kv.put(`k/${at}`, new Uint8Array(10_000))))).toEqual(new Set(["ok"]));
    expect(client.traffic.sent).toBeLessThan(1.05 * 2_000_000);
    holder.release();
    expect(await holder.outcome).toBe("released");
  }, "cluster of 1"),
);

test(
  "close waits for queued writes for as long as the cluster answers them",
  simulated(async (sim) => {
    const client = sim.client({ hostLink: newHostLink(100_000) });
    const writes = codes(times(120, () => client.kv.put("k", new Uint8Array(10_000))));
    await client.close();
    expect(await writes).toEqual(new Set(["ok"]));
  }, "cluster of 1"),
);

test(
  "over a slow link, many large reads after many small ones all succeed without being repeated, and the client keeps its lock",
  simulated(async (sim) => {
    const client = sim.client({ hostLink: newHostLink(100_000) });
    await sim.client().kv.put("large", new Uint8Array(10_000));
    const holder = hold(client, "export");
    await Promise.all(times(300, () => client.kv.get("absent")));
    expect(await codes(times(200, () => client.kv.get("large")))).toEqual(new Set(["ok"]));
    expect(client.traffic.received).toBeLessThan(1.05 * 2_000_000);
    holder.release();
    expect(await holder.outcome).toBe("released");
  }, "cluster of 1"),
);

test(
  "a value whose transfer takes longer than the attempt timeout is not sent again",
  simulated(async (sim) => {
    const client = sim.client({ hostLink: newHostLink(100_000) });
    await client.kv.put("k", new Uint8Array(250_000));
    expect((await client.kv.get("k"))?.value.length).toBe(250_000);
    await sim.sleep(3000);
    expect(Math.max(client.traffic.sent, client.traffic.received)).toBeLessThan(260_000);
  }, "cluster of 1"),
);

test(
  "when the cluster stops answering, all queued calls fail within one call timeout, with errors that name the cluster",
  simulated(async (sim) => {
    const { kv } = sim.client({ hostLink: newHostLink(100_000), callTimeoutMs: 2000 });
    await kv.put("large", new Uint8Array(10_000));
    const calls = times(400, (at) => (at % 2 === 0 ? kv.get("large") : kv.put("k", new Uint8Array(10_000))));
    let answeredMs = 0;
    const settled = Promise.allSettled(calls.map((call) => call.then(() => (answeredMs = sim.now))));
    await sim.sleep(3000);
    sim.stopAll();
    const stoppedMs = sim.now;
    const errors = (await settled).flatMap((one) => (one.status === "rejected" ? [one.reason] : []));
    // Answers that were in transit when the nodes stopped still arrive, for at most 700 ms.
    expect(answeredMs - stoppedMs).toBeLessThan(700);
    expect(sim.now - answeredMs).toBeLessThan(2010);
    expect(errors.length).toBeGreaterThan(300);
    expect(errors.length).toBeLessThan(360);
    expect(new Set(errors.map(({ values }) => values.cluster))).toEqual(new Set([CLUSTER_NAME]));
  }, "cluster of 1"),
);

test(
  "a call is refused at once with OVERLOADED when the client's queue is full, and calls are accepted again once it has emptied",
  simulated(async (sim) => {
    const { kv } = sim.client();
    const heal = sim.cut("c1", null);
    const value = new Uint8Array(250_000);
    const queued = codes(times(Math.floor(QUEUE_BYTES_MAX / 250_600), () => kv.put("k", value)));
    const nowMs = sim.now;
    await expect(kv.put("k", value)).rejects.toMatchObject({ code: "OVERLOADED" });
    expect(sim.now).toBe(nowMs);
    expect(await queued).toEqual(new Set(["TIMED_OUT"]));
    heal();
    await kv.put("k", value);
  }, "cluster of 1"),
);

test(
  "a client receives a value once, however many of its watches match it",
  simulated(async (sim) => {
    const client = sim.client();
    const all = times(30, (at) => follow(client, "config/all".slice(0, at % 11)));
    await sim.sleep(200);
    const before = client.traffic.received;
    await sim.client().kv.put("config/all", "x".repeat(100_000));
    await sim.until(() => all.every(({ lines }) => lines.length === 2), 100);
    expect(client.traffic.received - before).toBeLessThan(101_000);
  }, "cluster of 1"),
);

test(
  "a client receives a value once, although the consumers of its watches are busy when it is written",
  simulated(async (sim) => {
    const client = sim.client();
    const all = times(10, () => Object.assign(follow(client, "config/"), { stalled: sim.sleep(10_000) }));
    await sim.sleep(8000);
    await sim.client().kv.put("config/all", "x".repeat(100_000));
    await sim.until(() => all.every(({ lines }) => lines.length === 2));
    expect(client.traffic.received).toBeLessThan(102_000);
  }, "cluster of 1"),
);

test(
  "watches of one client that begin at different times each see exactly the changes after their own initial state",
  simulated(async (sim) => {
    const writer = sim.client();
    const client = sim.client();
    const all = [];
    for (let value = 0; value < 60; value++) {
      all.push(follow(client, value % 2 === 0 ? "a/" : "a/k"));
      await writer.kv.put("a/k", String(value));
    }
    await sim.sleep(100);
    for (const { lines, state } of all) {
      expect(state.get("a/k")).toBe("59");
      expect(lines).toEqual(["reset", ...times(lines.length - 1, (at) => `a/k=${61 - lines.length + at}`)]);
    }
  }),
);

test(
  "a watch whose consumer stalls stops receiving data, does not delay the client's other watches, and later gets every change",
  simulated(async (sim) => {
    const writer = sim.client();
    const client = sim.client();
    const slow = follow(client, "slow/");
    const quick = follow(client, "quick/");
    await sim.sleep(200);
    slow.stalled = sim.sleep(2000);
    for (let value = 0; value < 30; value++) await writer.kv.put("slow/k", String(value).padEnd(100_000));
    await writer.kv.put("quick/k", "x");
    await sim.until(() => quick.state.size === 1, 100);
    expect(client.traffic.received).toBeLessThan(700_000);
    await sim.until(() => slow.lines.length === 31);
    expect(slow.lines.map((line) => line.trim())).toEqual(["reset", ...times(30, (at) => `slow/k=${at}`)]);
  }, "cluster of 1"),
);

test(
  "a watch delivers its initial state even while large values under its prefix are rewritten constantly",
  simulated(async (sim) => {
    const { kv } = sim.client();
    const value = new Uint8Array(150_000);
    for (let at = 0; at < 8; at++) await kv.put(`a/${at}`, value);
    const seen = follow(sim.client({ hostLink: newHostLink(12_500_000) }), "a/");
    for (let writes = 0; seen.state.size === 0; writes++) {
      expect(writes).toBeLessThan(100);
      await Promise.all([kv.put(`a/${writes % 2}`, value), sim.sleep(10)]);
    }
    expect(seen.state.size).toBe(8);
  }, "cluster of 1"),
);

test(
  "a watch with few changes gets them promptly while busy watches of the same client have fallen far behind",
  simulated(async (sim) => {
    const writer = sim.client();
    const client = sim.client({ hostLink: newHostLink(1_000_000) });
    const [first, second, quiet] = ["busy/0", "busy/1", "quiet/"].map((prefix) => follow(client, prefix));
    await sim.sleep(1000);
    const startMs = sim.now;
    await Promise.all(times(200, (at) => writer.kv.put(`busy/${at < 100 ? 0 : 1}`, new Uint8Array(50_000))));
    for (const key of ["quiet/a", "quiet/b"]) {
      await writer.kv.put(key, "x");
      await sim.until(() => quiet.state.has(key), 2000);
    }
    expect(second.revisions.length).toBeLessThan(50);
    await sim.until(() => second.revisions.length === 100);
    expect([first, second, quiet].map(({ lines }) => lines.length)).toEqual([101, 101, 3]);
    expect(sim.now - startMs).toBeLessThan(14_000);
  }, "cluster of 1"),
);
