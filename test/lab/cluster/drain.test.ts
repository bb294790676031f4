/**
 * Tests the drain, in which a leader waits for the application's work (the callback of `lead()` or `run()`) to return
 * before it hands over or stops. Also tests the `run()` loop. Time is virtual.
 */

import { AsyncLocalStorage, AsyncResource } from "node:async_hooks";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { GraftError } from "../../../src/lib/errors.ts";
import { LeaseCell, newLeaseBuffer } from "../../../src/lib/node/lease-cell.ts";
import { type Lead, LeaseGuard } from "../../../src/lib/node/lease-guard.ts";
import { closedForCaller } from "../../../src/lib/platform/running-jobs.ts";
import { useFakeHostTime } from "../../support/fake-timers.ts";

const CLOCKS = { monotonicNs: () => BigInt(Date.now()) * 1_000_000n, wallMs: () => Date.now() };
const DRAIN_MS = 1_000;

beforeEach(() => useFakeHostTime({ toFake: ["setTimeout", "clearTimeout", "Date"] }));

async function settle(): Promise<void> {
  for (let turns = 0; turns < 3; turns += 1) await new Promise(setImmediate);
}

/** A node that holds a long lease. Each call of `work` is added to `calls`, and returns when the test says so. */
function leader() {
  const cell = new LeaseCell(newLeaseBuffer(), CLOCKS);
  const guard = new LeaseGuard("n1", cell, DRAIN_MS);
  const setTerm = (term: number | null): void => {
    cell.write(
      term === null ? null : { fromMs: Date.now(), untilMs: Date.now() + 60_000, term, marginMs: 6 },
      Date.now,
    );
    guard.poll();
  };
  setTerm(1);
  const calls: (Lead & { finish(): void; fail(error: Error): void })[] = [];
  const work = (lead: Lead): Promise<void> => new Promise((finish, fail) => calls.push({ ...lead, finish, fail }));
  return { guard, driver: cell.work.forDriver(DRAIN_MS, () => guard.poll()), setTerm, calls, work };
}

function watch(promise: Promise<unknown>): { outcome: unknown } {
  const watched: { outcome: unknown } = { outcome: "pending" };
  promise.then(
    () => Object.assign(watched, { outcome: "resolved" }),
    (outcome: unknown) => Object.assign(watched, { outcome }),
  );
  return watched;
}

test("the callback of lead() does not start if the lease has ended again before the callback could run", async () => {
  const { guard, setTerm, calls, work } = leader();
  setTerm(null);
  void guard.lead(work);
  await settle();
  setTerm(1);
  setTerm(null);
  await settle();
  expect(calls).toEqual([]);
});

describe("a leader that prepares to transfer its leadership", () => {
  test("aborts the `signal` of a lead() callback at once, but its `lost` signal only when the lease ends", async () => {
    const { guard, driver, setTerm, calls, work } = leader();
    void guard.lead(work);
    await settle();
    driver.setDraining(true);
    expect(calls[0]?.signal.reason).toMatchObject({ code: "LEAD_LOST", values: { reason: "handover" } });
    expect([calls[0]?.lost.aborted, guard.isLeader(), driver.isAwaited()]).toEqual([false, true, true]);
    await vi.advanceTimersByTimeAsync(60_000);
    expect(calls[0]?.lost.reason).toMatchObject({ code: "LEAD_LOST" });
    setTerm(null);
    calls[0]?.finish();
    await settle();
    expect(driver.isRunning()).toBe(false);
  });

  test("keeps work from starting in lead() until the transfer is called off, even if the lease was just granted", async () => {
    const { guard, driver, setTerm, calls, work } = leader();
    setTerm(null);
    void guard.lead(work);
    await settle();
    setTerm(1);
    driver.setDraining(true);
    await settle();
    expect([calls.length, driver.isRunning()]).toEqual([0, false]);
    driver.setDraining(false);
    await settle();
    expect(calls.map(({ signal }) => signal.aborted)).toEqual([false]);
  });

  test("does not wait for a lead() callback that is itself awaiting the transfer", async () => {
    const { guard, driver, work } = leader();
    let isAwaitedDuring = true;
    void guard.lead(async (lead) => {
      await Promise.resolve();
      await guard.exemptingCaller(async () => {
        await new Promise(setImmediate);
        isAwaitedDuring = driver.isAwaited();
      });
      await work(lead);
    });
    await settle();
    expect([isAwaitedDuring, driver.isAwaited()]).toEqual([false, true]);
  });
});

test("if a lead() callback emits an event whose listener requests a leadership transfer, the transfer still waits for that callback", async () => {
  const { guard, driver, work } = leader();
  const shutdown = new AbortController();
  shutdown.signal.addEventListener("abort", () => guard.exemptingCaller(() => new Promise(() => {})));
  void guard.lead((lead) => {
    shutdown.abort();
    return work(lead);
  });
  await settle();
  expect(driver.isAwaited()).toBe(true);
});

describe("a closing node", () => {
  test("lets a lead() callback that awaits the close continue once all other callbacks have returned", async () => {
    const { guard, driver, calls, work } = leader();
    void guard.lead(work);
    await settle();
    void guard.lead(async (lead) => {
      await closedForCaller(guard.drain(), () => guard.jobs);
      await work(lead);
    });
    await settle();
    const drained = watch(guard.drain());
    expect(calls.map(({ signal }) => signal.aborted)).toEqual([true]);
    calls[0]?.finish();
    await settle();
    expect([calls.length, drained.outcome, driver.isAwaited()]).toEqual([2, "pending", true]);
    calls[1]?.finish();
    await settle();
    expect(drained.outcome).toBe("resolved");
  });

  test("waits for a lead() callback even if the close was started by a signal handler that the callback had installed", async () => {
    const { guard, calls, work } = leader();
    let onSignal = (): Promise<void> => Promise.reject(new Error("the work has not started"));
    void guard.lead((lead) => {
      // Node.js runs all listeners of a signal in the asynchronous context in which the first one was added.
      onSignal = AsyncResource.bind(() => guard.drain());
      return work(lead);
    });
    await settle();
    const closing = watch(onSignal());
    await settle();
    expect(closing.outcome).toBe("pending");
    calls[0]?.finish();
    await settle();
    expect(closing.outcome).toBe("resolved");
  });

  test("waits at most drainMs for a lead() callback, and does not wait for it again on a second close", async () => {
    const { guard, driver, work } = leader();
    void guard.lead(work);
    await settle();
    const drained = watch(guard.drain());
    await vi.advanceTimersByTimeAsync(DRAIN_MS - 1);
    expect(drained.outcome).toBe("pending");
    await vi.advanceTimersByTimeAsync(1);
    // The drain has given up, but the Raft driver still sees the running callback, and logs that it is overdue.
    expect([drained.outcome, driver.isAwaited()]).toEqual(["resolved", true]);
    await guard.drain();
    expect(driver.isAwaited()).toBe(false);
  });
});

describe("the run() loop", () => {
  test("calls its callback again whenever the callback has returned or the node has regained leadership", async () => {
    const { guard, setTerm, calls, work } = leader();
    const running = watch(guard.run(work));
    await settle();
    calls[0]?.finish();
    await settle();
    setTerm(null);
    calls[1]?.fail(new Error("fetch was aborted"));
    await settle();
    setTerm(2);
    await settle();
    expect([calls.map(({ fencingToken }) => fencingToken), running.outcome]).toEqual([[1, 1, 2], "pending"]);
  });

  test("rejects if its callback throws without having been aborted", async () => {
    const { guard } = leader();
    await expect(guard.run(() => Promise.reject(new Error("mine")))).rejects.toThrow("mine");
  });

  test.each(["returns", "is overdue"])(
    "aborts its callback when the caller's signal aborts, and resolves when the callback %s",
    async (how) => {
      const { guard, calls, work } = leader();
      const caller = new AbortController();
      const running = watch(guard.run(work, { signal: caller.signal }));
      await settle();
      caller.abort("enough");
      await settle();
      expect([calls[0]?.signal.reason, calls[0]?.lost.aborted, running.outcome]).toEqual(["enough", false, "pending"]);
      if (how === "returns") calls[0]?.finish();
      else await vi.advanceTimersByTimeAsync(DRAIN_MS);
      await settle();
      expect([running.outcome, calls.length]).toEqual(["resolved", 1]);
    },
  );

  test("resolves without waiting for its callback once the work is abandoned", async () => {
    const { guard, work } = leader();
    const running = watch(guard.run(work));
    await settle();
    guard.close();
    await settle();
    expect(running.outcome).toBe("pending");
    guard.abandonWork();
    await settle();
    expect([running.outcome, vi.getTimerCount()]).toEqual(["resolved", 0]);
  });

  test("does not keep its caller's async context after it has ended, although the node stays open", async () => {
    const { guard } = leader();
    const storage = new AsyncLocalStorage<object>();
    onTestFinished(() => storage.disable());
    async function runOnce(): Promise<WeakRef<object>> {
      const context = {};
      const done = new AbortController();
      await storage.run(context, () => guard.run(() => done.abort(), { signal: done.signal }));
      return new WeakRef(context);
    }
    const contexts = [await runOnce(), await runOnce(), await runOnce()];
    await settle();
    setFlagsFromString("--expose-gc");
    runInNewContext("gc")();
    expect(contexts.map((context) => context.deref())).toEqual([undefined, undefined, undefined]);
    expect(guard.isLeader()).toBe(true);
  });

  test("does not resolve while its node is closing, but only once the node has stopped", async () => {
    const { guard, calls, work } = leader();
    const running = watch(guard.run(work));
    await settle();
    void guard.drain();
    calls[0]?.finish();
    await settle();
    expect([running.outcome, calls.length]).toEqual(["pending", 1]);
    guard.close();
    await settle();
    expect(running.outcome).toBe("resolved");
  });

  test("rejects with the error that stopped the node", async () => {
    const { guard, setTerm, work } = leader();
    setTerm(null);
    const running = guard.run(work);
    guard.close(new GraftError("STORAGE_FAILED", "EIO"));
    await expect(running).rejects.toMatchObject({ code: "STORAGE_FAILED" });
  });
});
