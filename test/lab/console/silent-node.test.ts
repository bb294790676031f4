/** The prompt stays usable beside a node that never answers. Time is virtual. */
import { expect, onTestFinished, test, vi } from "vitest";
import { thisProcess } from "../../../src/cli/framework/this-process.ts";
import { PromptExecutor } from "../../../src/lab/console/prompt-executor.ts";

test("`show` gives up on a silent node after half a second", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const never = () => new Promise(() => {});
  const cluster = { leader: null, nodeIds: ["n1"], node: () => ({ running: true, report: never, inspect: never }) };
  const executor = new PromptExecutor({ cluster, language: "en", timers: thisProcess.timers } as never);
  const onAnswer = vi.fn();
  void executor.execute({ type: "show", node: "n1" }).then(onAnswer);

  await vi.advanceTimersByTimeAsync(499);
  expect(onAnswer).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1);
  expect(onAnswer).toHaveBeenCalledWith({ ok: false, lines: [expect.stringContaining("n1 does not answer")] });
});
