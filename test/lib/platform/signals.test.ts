import { getEventListeners } from "node:events";
import { expect, test } from "vitest";
import { onAbort } from "../../../src/lib/platform/signals.ts";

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
