/** Checks that a warning of Node.js fails a live test, wherever the test's code has caused it. */
import { execFileSync } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { Worker } from "node:worker_threads";
import { test } from "vitest";

const BAD_TIMER = "setTimeout(() => {}, 2 ** 31)";

const runProcess = (code: string): void => void execFileSync(process.execPath, ["-e", code], { stdio: "ignore" });

test.fails("a listener leak in the test's own thread fails the test", () => {
  const emitter = new EventEmitter().setMaxListeners(1);
  emitter.on("leak", () => {}).on("leak", () => {});
});

test.fails("a Node.js warning about a timer in a worker fails the test", async () => {
  await once(new Worker(BAD_TIMER, { eval: true, stderr: true }), "exit");
});

test.fails("a Node.js warning about a timer in a child process fails the test", () => runProcess(BAD_TIMER));

test("a GraftWarning does not fail the test", () => runProcess('process.emitWarning("expected", "GraftWarning")'));
