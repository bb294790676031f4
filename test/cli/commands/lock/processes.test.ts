/** Tests how `graft lock` finds out whether a real process group still has a running process. */
import { spawn } from "node:child_process";
import { expect, test } from "vitest";
import { hasLiveProcess, processStat } from "../../../../src/cli/commands/lock/processes.ts";
import { signalGroup } from "../../../../src/cli/commands/lock/watchdog.ts";

test.skipIf(process.platform !== "linux")(
  "a process group whose only process is a zombie counts as having no live process (needs Linux)",
  () => {
    const child = spawn(process.execPath, ["-e", "setTimeout(() => {}, 30_000)"], { detached: true, stdio: "ignore" });
    const pid = Number(child.pid);
    const wasLive = hasLiveProcess(pid);
    child.kill("SIGKILL");
    // Node cannot reap the child while this thread blocks.
    while (processStat(pid)?.isZombie === false) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
    expect([wasLive, signalGroup(pid, 0), hasLiveProcess(pid)]).toEqual([true, true, false]);
  },
);
