/** A client with many watches, which it divides among several shared reads and merges again. */
import { expect, test } from "vitest";
import { HOLD_MS } from "../../../../src/lib/client/calls/store-access.ts";
import { type Client, follow, simulated } from "../simulated.ts";

const times = <T>(count: number, make: (at: number) => T) => Array.from({ length: count }, (_, at) => make(at));
const session = (at: number): string => `sessions/6f9619ff-8b86-d011-${String(at).padStart(6, "0")}`;
const followSessions = (client: Client, count: number) => times(count, (at) => follow(client, session(at)));

/** Resolves to the code with which a watch fails. */
async function failureOf({ kv }: Client, key: string): Promise<unknown> {
  try {
    for await (const _ of kv.watch({ key }));
  } catch (error) {
    return Object(error).code;
  }
}

test(
  "a short watch beside 800 others gets its change, and sends less than a tenth of their keys",
  simulated(async (sim) => {
    const writer = sim.client();
    const client = sim.client();
    followSessions(client, 800);
    await sim.sleep(500);
    const before = client.traffic.sent;
    for (let at = 0; at < 20; at++) {
      const seen = follow(client, `results/${at}/`);
      await sim.sleep(20);
      await writer.kv.put(`results/${at}/k`, "done");
      await sim.until(() => seen.state.size === 1, 50);
      seen.stop();
    }
    expect((client.traffic.sent - before) / 20).toBeLessThan(1000);
  }, "cluster of 1"),
);

test(
  "watches that begin one after another send a few kilobytes each, miss no change, and end up in one read",
  simulated(async (sim) => {
    const writer = sim.client();
    const client = sim.client();
    const all = [];
    for (let value = 0; value < 300; value++) {
      all.push(follow(client, session(0)));
      await sim.sleep(10);
      if (value % 10 === 9) await writer.kv.put(session(0), String(value));
    }
    expect(client.traffic.sent / 300).toBeLessThan(4000);
    await sim.sleep(2 * HOLD_MS);
    for (const [at, { lines }] of all.entries()) {
      const values = times(30, (round) => 10 * round + 9).filter((value) => value >= at);
      expect(lines).toEqual(["reset", ...values.map((value) => `${session(0)}=${value}`)]);
    }
    const before = client.traffic.received;
    await writer.kv.put(session(0), "x".repeat(100_000));
    await sim.sleep(100);
    expect(client.traffic.received - before).toBeGreaterThan(100_000);
    expect(client.traffic.received - before).toBeLessThan(101_000);
  }, "cluster of 1"),
);

test(
  "at the limit on watchers, a new watch gets the slot of one that has just ended, and only the one after it fails",
  simulated(async (sim) => {
    const writer = sim.client();
    const client = sim.client();
    await writer.limits.set({ watchers: 100 });
    const [ended, ...others] = followSessions(client, 100);
    await sim.sleep(500);
    ended?.stop();
    const successor = follow(client, "successor");
    await sim.sleep(100);
    expect(await failureOf(client, "surplus")).toBe("LIMIT_EXCEEDED");
    await Promise.all([writer.kv.put("successor", "x"), writer.kv.put(session(1), "x")]);
    await sim.until(() => successor.state.size === 1 && others[0]?.state.size === 1, 100);
  }, "cluster of 1"),
);

test(
  "watches that a client has replaced leave their slots to other clients",
  simulated(async (sim) => {
    const client = sim.client();
    const other = sim.client();
    await other.limits.set({ watchers: 100 });
    const watches = followSessions(client, 60);
    await sim.sleep(500);
    for (const [at, watch] of watches.slice(0, 25).entries()) {
      watch.stop();
      follow(client, `successor/${at}`);
      await sim.sleep(20);
    }
    followSessions(other, 35);
    await sim.sleep(200);
    expect(other.stats().watches).toBe(35);
  }, "cluster of 1"),
);

test.each([
  ["all", 0],
  ["most", 10],
])("waves of watches that fill several reads stay within the limit on watchers if %s of each wave end", (_, lasting) =>
  simulated(async (sim) => {
    const client = sim.client();
    await client.limits.set({ watchers: 400 });
    // One read has room for 80 such keys.
    const keyOf = (wave: number, at: number): string => `${wave}/${at}/`.padEnd(400, "-");
    const waves: ReturnType<typeof follow>[][] = [];
    for (let wave = 0; wave < 12; wave++) {
      waves.push(times(100, (at) => follow(client, keyOf(wave, at))));
      await sim.sleep(100);
      expect(client.stats().watches).toBe(wave === 0 ? 100 : 200 + (wave - 1) * lasting);
      for (const [at, watch] of (waves.at(-2) ?? []).entries()) if (at % 10 > 0 || lasting === 0) watch.stop();
    }
  }, "cluster of 1")(),
);

test(
  "watches that move to an older read are not counted twice against the limit on watchers",
  simulated(async (sim) => {
    const writer = sim.client();
    const client = sim.client();
    await writer.limits.set({ watchers: 101 });
    followSessions(client, 100);
    await sim.sleep(2000);
    const late = follow(client, "late");
    // The older read has taken the late watch over by now, and the late watch's own request would still be held.
    await sim.sleep(HOLD_MS - 1500);
    await writer.kv.put("late", "x");
    await sim.until(() => late.state.size === 1, 100);
  }, "cluster of 1"),
);

test(
  "watches that move between reads while leaders are replaced see every change once and in order",
  simulated(async (sim) => {
    const writer = sim.client();
    const client = sim.client();
    const all = followSessions(client, 50).slice(0, 1);
    for (let value = 0; value < 80; value++) {
      all.push(follow(client, session(0)));
      await Promise.all([writer.kv.put(session(0), String(value)), value % 20 === 10 && sim.replaceLeader()]);
      await sim.sleep(50);
    }
    await sim.until(() => all.every(({ state }) => state.get(session(0)) === "79"));
    for (const { lines } of all)
      expect(lines).toEqual(["reset", ...times(lines.length - 1, (at) => `${session(0)}=${81 - lines.length + at}`)]);
  }),
);
