/**
 * Nothing may be left waiting when a consumer leaves a watch or an election observer early, or when work throws a
 * thenable.
 */
import { getEventListeners } from "node:events";
import { describe, expect, test } from "vitest";
import { type Client, simulated } from "../simulated.ts";

describe.each([
  ["a watch", (client: Client, signal?: AbortSignal) => client.kv.watch({ prefix: "config/", signal })],
  ["an observer", (client: Client, signal?: AbortSignal) => client.election("mailer").observe({ signal })],
])("the iterator of %s, while it waits for a change,", (_, iterate) => {
  test(
    "ends at once on return(), and no longer counts towards the limit on watchers",
    simulated(async (sim) => {
      const client = sim.client();
      await client.limits.set({ watchers: 1 });
      const { signal } = new AbortController();
      const iterator = iterate(client, signal);
      await iterator.next();
      const pending = iterator.next();
      await sim.sleep(100);
      const leftMs = sim.now;
      expect(await iterator.return()).toEqual({ done: true, value: undefined });
      expect(await pending).toEqual({ done: true, value: undefined });
      expect(sim.now).toBe(leftMs);
      expect(getEventListeners(signal, "abort")).toEqual([]);

      await sim.sleep(4000);
      const next = iterate(sim.client());
      await next.next();
      expect(await Promise.race([next.next(), sim.sleep(1000).then(() => "waits")])).toBe("waits");
    }),
  );

  test(
    "ends on throw(), which rejects with the given error",
    simulated(async (sim) => {
      const iterator = iterate(sim.client());
      await iterator.next();
      const pending = iterator.next();
      await sim.sleep(100);
      await expect(iterator.throw(new Error("the socket broke"))).rejects.toThrow("the socket broke");
      expect(await pending).toEqual({ done: true, value: undefined });
    }),
  );
});

test.each([
  ["a lock", (client: Client, work: () => never) => client.locks.request("job", work)],
  ["a once", (client: Client, work: () => never) => client.once("job", work)],
  ["an election", (client: Client, work: () => never) => client.election("job").run(work)],
])("when the work of %s throws a thenable, the call rejects with it and close() does not wait", (_, call) =>
  simulated(async (sim) => {
    const client = sim.client();
    // biome-ignore lint/suspicious/noThenProperty: the test needs a thenable that never settles
    const thenable = { then() {} };
    const outcome = call(client, () => {
      throw thenable;
    });
    expect(await outcome.catch((error: unknown) => error === thenable)).toBe(true);
    const closingMs = sim.now;
    await client.close();
    expect(sim.now - closingMs).toBeLessThan(1000);
  })(),
);
