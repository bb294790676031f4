import { getEventListeners } from "node:events";
import { expect, test } from "vitest";
import { onAbort, unlessAborted } from "../../../src/lib/platform/signals.ts";

test("onAbort adds one listener for many callbacks, and calls those that are not cancelled in order, with the abort reason", () => {
  const controller = new AbortController();
  const seen: string[] = [];
  const cancels = ["a", "b", "c"].map((name) => onAbort(controller.signal, (reason) => seen.push(`${name} ${reason}`)));
  expect(getEventListeners(controller.signal, "abort")).toHaveLength(1);
  cancels[1]?.();
  controller.abort("now");
  expect(seen).toEqual(["a now", "c now"]);
});

test("onAbort removes its listener when the last callback is cancelled, and still calls a callback that is added later", () => {
  const controller = new AbortController();
  const seen: string[] = [];
  const cancel = onAbort(controller.signal, () => seen.push("first"));
  cancel();
  expect(getEventListeners(controller.signal, "abort")).toEqual([]);
  onAbort(controller.signal, () => seen.push("second"));
  cancel();
  controller.abort();
  expect(seen).toEqual(["second"]);
});

test("onAbort calls the callback at once if the signal has already aborted, and never without a signal", () => {
  const seen: unknown[] = [];
  const signal = AbortSignal.abort("before");
  onAbort(signal, (reason) => seen.push(reason));
  onAbort(undefined, () => seen.push("no signal"))();
  expect([seen, getEventListeners(signal, "abort")]).toEqual([["before"], []]);
});

test("unlessAborted turns a rejection into null only if the signal has aborted", async () => {
  const failing = () => Promise.reject(new Error("failed"));
  await expect(unlessAborted(failing(), AbortSignal.abort())).resolves.toBeNull();
  await expect(unlessAborted(failing(), new AbortController().signal)).rejects.toThrow("failed");
});
