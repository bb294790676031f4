/** Tests how `graft lock` starts its program. The watchdog, which runs that program, is a fake. */
import childProcess from "node:child_process";
import { EventEmitter } from "node:events";
import { syncBuiltinESMExports } from "node:module";
import { expect, onTestFinished, test, vi } from "vitest";
import { runGuarded } from "../../../../src/cli/commands/lock/guarded-program.ts";

test("graft listens for Ctrl-Z before it asks the watchdog to run the program, and until that has ended", async () => {
  const before = process.listenerCount("SIGTSTP");
  const addedListeners = () => process.listenerCount("SIGTSTP") - before;
  const addedAtRun: number[] = [];
  const watchdog = Object.assign(new EventEmitter(), {
    send: ({ type }) => type === "run" && addedAtRun.push(addedListeners()),
  });
  const spawn = vi.spyOn(childProcess, "spawn").mockReturnValue(watchdog as never);
  syncBuiltinESMExports();
  onTestFinished(() => {
    spawn.mockRestore();
    syncBuiltinESMExports();
  });

  const grant = { fencingToken: 1, lost: new AbortController().signal };
  const ended = runGuarded({} as never, grant as never, { argv: ["true"], ttlMs: 5_000, graceMs: 100 }, () => {});
  watchdog.emit("message", { type: "ended" });
  await ended;
  expect([addedAtRun, addedListeners()]).toEqual([[1], 0]);
});
