/** How a command waits when the buffer of its output is full. */
import { getEventListeners } from "node:events";
import { PassThrough } from "node:stream";
import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import { GuardedOutput, OUTPUT_BACKLOG_MAX } from "../../../src/cli/terminal/guarded-output.ts";

test.each<[string, (stream: PassThrough, stop: AbortController) => unknown]>([
  ["the reader catches up", (stream) => stream.resume()],
  ["the stream breaks", (stream) => stream.destroy(new Error("broken"))],
  ["the command is stopped", (_, stop) => stop.abort()],
])("when the output buffer is full, waitForReader waits until %s", async (_, end) => {
  const stream = new PassThrough();
  const stop = new AbortController();
  const output = new GuardedOutput(stream);
  output.write("x".repeat(OUTPUT_BACKLOG_MAX - 1));
  await output.waitForReader(stop.signal);
  output.write("x");
  const waiting = output.waitForReader(stop.signal);
  expect(await Promise.race([waiting, setImmediate("waits")])).toBe("waits");
  end(stream, stop);
  await waiting;
  await output.waitForReader(stop.signal);
  expect(getEventListeners(stop.signal, "abort")).toEqual([]);
});
