import { expect, test, vi } from "vitest";
import { WorkRunner } from "../../../src/lib/client/claims/work.ts";
import { LazyAbort } from "../../../src/lib/platform/lazy-abort.ts";

test("LazyAbort keeps the reason of the first abort, and creates that reason once, when it is first needed", () => {
  const lazy = new LazyAbort();
  const createReason = vi.fn(() => new Error("first"));
  lazy.abort(createReason);
  lazy.abort(() => new Error("second"));
  expect([lazy.aborted, createReason.mock.calls.length]).toEqual([true, 0]);
  expect(() => lazy.throwIfAborted()).toThrow("first");
  expect([lazy.signal.aborted, createReason.mock.calls.length]).toEqual([true, 1]);
});

test("when one LazyAbort forwards its abort to another, both signals are aborted with the same reason before any listener runs", () => {
  const source = new LazyAbort();
  const follower = new LazyAbort();
  source.forwardTo(follower);
  const seen: boolean[] = [];
  for (const { signal } of [source, follower])
    signal.addEventListener("abort", () => seen.push(source.signal.aborted && follower.signal.aborted));
  source.abort(() => new Error("lost"));
  expect(seen).toEqual([true, true]);
  expect(follower.signal.reason).toBe(source.signal.reason);
});

test("forwardTo passes an abort on to another LazyAbort, whether the abort comes before or after the call, unless the forwarding is cancelled", () => {
  const source = new LazyAbort();
  const before = new LazyAbort();
  const after = new LazyAbort();
  source.forwardTo(before);
  source.abort(() => "lost");
  source.forwardTo(after);
  expect([before.signal.reason, after.signal.reason]).toEqual(["lost", "lost"]);
  const cancelled = new LazyAbort();
  const spared = new LazyAbort();
  cancelled.forwardTo(spared)();
  cancelled.abort(() => "lost");
  expect(spared.aborted).toBe(false);
});

test("the signal that a lock's callback receives is created lazily, but can be spread, proxied, inherited and assigned like a plain property", async () => {
  const lost = new LazyAbort();
  const claim = { name: "job", lost, untilWritesSent: () => null };
  const grant = await new WorkRunner(null, () => null).start(claim, (given) => given, {}).result;
  expect(Reflect.ownKeys({ ...grant })).toEqual(["name", "fencingToken", "kv", "signal", "lost"]);
  for (const view of [{ ...grant }, new Proxy(grant, {}), Object.create(grant)]) expect(view.lost).toBe(lost.signal);
  const other = AbortSignal.abort();
  grant.lost = other;
  expect(grant.lost).toBe(other);
});
