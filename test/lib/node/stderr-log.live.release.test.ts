/** The default log and the package's warnings, in a program whose standard error is broken or stalled. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, existsSync, openSync } from "node:fs";
import { text } from "node:stream/consumers";
import { buildSync } from "esbuild";
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { toStderr } from "../../../src/lib/node/stderr-log.ts";
import { LOG_BACKLOG_MAX } from "../../../src/lib/platform/log-limit.ts";

beforeEach(({ skip }) => skip(!existsSync("/dev/full"), "needs /dev/full"));

function start(body: string, stderr: "full" | "closed" | "open") {
  const contents = `
    import { setImmediate as turn } from "node:timers/promises";
    import { Worker } from "node:worker_threads";
    import { WARNINGS } from "../../../src/lib/client/monitor/log-text.ts";
    import { toStderr } from "../../../src/lib/node/stderr-log.ts";
    process.on("uncaughtExceptionMonitor", ({ code }) => console.log("uncaught", code));
    // Like a node's thread, this one is piped to the standard error.
    new Worker("setInterval(() => {}, 1000)", { eval: true }).unref();
    ${body}`;
  const stdin = { contents, resolveDir: import.meta.dirname };
  const { outputFiles } = buildSync({ stdin, bundle: true, format: "esm", platform: "node", write: false });
  const full = openSync("/dev/full", "w");
  const child = spawn(process.execPath, ["--input-type=module"], {
    stdio: ["pipe", "pipe", stderr === "full" ? full : "pipe"],
  });
  closeSync(full);
  onTestFinished(() => void child.kill());
  if (stderr === "closed") child.stderr.destroy();
  child.stdin.end(outputFiles[0].text);
  return child;
}

describe.each([
  ["full", "ENOSPC"],
  ["closed", "EPIPE"],
] as const)("if the standard error is %s", (stderr, code) => {
  test.each([
    ["a node's lines", 'toStderr("line")'],
    ["a client's warnings", 'WARNINGS.warn({}, "line")'],
  ])(
    "%s are dropped without crashing the program, but the program's own write to stderr still throws",
    async (_, log) => {
      const body = `
      for (const lines of [1, 1, 20, 1]) {
        for (let count = 0; count < lines; count += 1) ${log};
        await turn();
      }
      console.log("survived");
      process.stderr.write("own");`;
      expect(await text(start(body, stderr).stdout)).toBe(`survived\nuncaught ${code}\n`);
    },
  );
});

test("when the reader of stderr stalls, log lines beyond the buffer limit are dropped, and a final line gives their count", async () => {
  const total = (2 * LOG_BACKLOG_MAX) / 1024;
  const child = start(`for (let n = 0; n < ${total}; n += 1) toStderr("x".repeat(1023)); console.log("done");`, "open");
  await once(child.stdout, "data");
  const lines = (await text(child.stderr)).trimEnd().split("\n");
  expect(JSON.parse(lines.pop())).toMatchObject({ level: 40, dropped: total - lines.length });
  expect(lines.length).toBeGreaterThanOrEqual(total / 2);
});

test("log lines go through process.stderr.write, so a spy on it sees them", () => {
  const write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  toStderr("line");
  expect(write.mock.calls.map(([line]) => line)).toEqual(["line\n"]);
});
