/**
 * Tests how long `close` waits for callbacks that run under a lock, an election or `once`, and when it does not wait.
 */

import { AsyncResource } from "node:async_hooks";
import { describe, expect, test } from "vitest";
import type { GrantedWork } from "../../../../src/lib/client/claims/work.ts";
import { aborted, type Client, deferred, hold, present, simulated } from "../simulated.ts";

type Call = (client: Client, work: GrantedWork<unknown>, options: { drainMs?: number }) => Promise<unknown>;

const CALLS: [string, Call][] = [
  ["a lock", (client, work, options) => client.locks.request("job", options, work)],
  ["a once", (client, work, options) => client.once("job", work, options)],
  ["an election", (client, work, options) => client.election("job").run(work, options)],
];

describe.each(CALLS)("close() during 15 s of work under %s", (kind, call) => {
  // A once has its drainMs to finish, and as long again to stop.
  const isOnce = kind === "a once";
  test.each([
    { own: {}, ofClose: {}, waitsS: isOnce ? 15 : 10 },
    { own: { drainMs: 30_000 }, ofClose: {}, waitsS: 15 },
    { own: { drainMs: 3000 }, ofClose: {}, waitsS: isOnce ? 6 : 3 },
    { own: {}, ofClose: { drainMs: 30_000 }, waitsS: 15 },
    { own: { drainMs: 30_000 }, ofClose: { drainMs: 2000 }, waitsS: isOnce ? 4 : 2 },
  ])("waits $waitsS s, given the options $own for the work and $ofClose for close()", ({ own, ofClose, waitsS }) =>
    simulated(async (sim) => {
      const client = sim.client({ ttlMs: 60_000 });
      const started = deferred();
      call(client, () => Promise.all([started.resolve(), sim.sleep(15_000)]), own).catch(() => undefined);
      await started.promise;
      const closingMs = sim.now;
      await client.close(ofClose);
      expect(Math.round((sim.now - closingMs) / 1000)).toBe(waitsS);
    }, "cluster of 1")(),
  );
});

test(
  "a second close() can shorten the wait for running work, and a close() with an invalid drainMs leaves the client open",
  simulated(async (sim) => {
    const client = sim.client();
    const holder = hold(client, "job");
    await sim.until(() => holder.grant);
    await expect(client.close({ drainMs: -1 })).rejects.toMatchObject({ values: { option: "drainMs" } });
    expect(holder.grant?.signal.aborted).toBe(false);
    const closingMs = sim.now;
    // After `process.on("SIGTERM", client.close)`, close() is called with the signal's name as its argument.
    await Promise.all([client.close("SIGTERM" as never), sim.sleep(1000).then(() => client.close({ drainMs: 0 }))]);
    expect(Math.round((sim.now - closingMs) / 1000)).toBe(1);
  }, "cluster of 1"),
);

test(
  "close() waits, up to drainMs, until the cluster has recorded that a once() job is complete, so the job does not run again",
  simulated(async (sim) => {
    const client = sim.client({ ttlMs: 60_000 });
    const finished = deferred();
    const work = (): void => {
      void sim.sleep(12_000).then(sim.cut(client.name, null));
      finished.resolve();
    };
    const outcome = client.once("report", work, { drainMs: 30_000 });
    await finished.promise;
    await sim.sleep(10);
    await client.close();
    expect([await outcome, await sim.client().once("report", () => {})]).toEqual([{ ran: true }, { ran: false }]);
  }, "cluster of 1"),
);

test(
  "close() waits for a lock's callback to finish, even if it is called from an event listener created inside that callback",
  simulated(async (sim) => {
    const client = sim.client();
    let onSignal: (() => Promise<void>) | undefined;
    const outcome = client.locks.request("job", async ({ signal, kv }) => {
      // Node.js runs all listeners of a signal in the asynchronous context in which the first one was added.
      onSignal = AsyncResource.bind(() => client.close());
      await aborted(signal);
      await sim.sleep(1000);
      await kv.put("last", "step");
      return "drained";
    });
    await sim.until(() => onSignal);
    const closingMs = sim.now;
    await present(onSignal)();
    expect(sim.now - closingMs).toBeGreaterThanOrEqual(1000);
    expect(await outcome).toBe("drained");
  }, "cluster of 1"),
);

test.each(CALLS)(
  "close() that is called in a lock nested in the work of %s waits for other work, but not for its own callers",
  (_, call) =>
    simulated(async (sim) => {
      const client = sim.client();
      const other = client.once("other", () => sim.sleep(1000));
      const closed = deferred();
      const inner = async (): Promise<void> => {
        await sim.sleep(10);
        await client.close();
        closed.resolve();
      };
      const startMs = sim.now;
      call(client, () => client.locks.request("inner", inner), {}).catch(() => undefined);
      await closed.promise;
      expect([await other, Math.round((sim.now - startMs) / 1000)]).toEqual([{ ran: true }, 1]);
    }, "cluster of 1")(),
);

describe.each(CALLS)("the work of %s can keep writing until it returns", (_, call) => {
  test.each([
    { how: "awaits close()", order: ["close resolved", "last write"] },
    { how: "triggers a listener that calls close()", order: ["last write", "close resolved"] },
  ])("even if the work itself $how", ({ how, order }) =>
    simulated(async (sim) => {
      const client = sim.client();
      const seen: string[] = [];
      const close = () => client.close().then(() => seen.push("close resolved"));
      const shutdown = new AbortController();
      shutdown.signal.addEventListener("abort", close);
      const work: GrantedWork<void> = async ({ kv }) => {
        if (how === "awaits close()") await close();
        else shutdown.abort();
        await sim.sleep(1000);
        await kv.put("state", "done");
        seen.push("last write");
      };
      await call(client, work, {});
      await sim.sleep(100);
      expect([seen, client.state]).toEqual([order, "closed"]);
    }, "cluster of 1")(),
  );
});

test(
  "two once() callbacks that both await close() do not deadlock",
  simulated(async (sim) => {
    const client = sim.client();
    const work = (ms: number) => client.once(`after ${ms}`, () => sim.sleep(ms).then(() => client.close()));
    expect(await Promise.all([work(500), work(1000)])).toEqual([{ ran: true }, { ran: true }]);
  }, "cluster of 1"),
);
