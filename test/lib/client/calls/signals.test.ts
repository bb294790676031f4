import { getEventListeners } from "node:events";
import { expect, test } from "vitest";
import { onAbort } from "../../../../src/lib/client/calls/signals.ts";

test("many callbacks share one listener, and those that are not cancelled get the reason in order", () => {
  const controller = new AbortController();
  const seen: string[] = [];
  const cancels = ["a", "b", "c"].map((name) => onAbort(controller.signal, (reason) => seen.push(`${name} ${reason}`)));
  expect(getEventListeners(controller.signal, "abort")).toHaveLength(1);
  cancels[1]?.();
  controller.abort("now");
  expect(seen).toEqual(["a now", "c now"]);
});

test("cancelling the last callback leaves no listener, and a later callback is still called", () => {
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
