/** `graft schedule` runs in this process. Its program is a stand-in, because the watchdog exists only in the build. */
import { setImmediate as turn } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { runGuarded } from "../../../../src/cli/commands/lock/guarded-program.ts";
import { SCHEDULE_COMMAND } from "../../../../src/cli/commands/schedule/run.ts";
import { runCommand } from "../../../../src/cli/framework/command.ts";
import { thisProcess } from "../../../../src/cli/framework/this-process.ts";
import { startCluster } from "../../../../src/index.ts";
import { STEADY } from "../../../support/live-cluster.ts";
import { FakeEnvironment } from "../../fake-environment.ts";

vi.mock("../../../../src/cli/commands/lock/guarded-program.ts");

test("a tick whose program exits with 0 after it was asked to stop runs again", async () => {
  const cluster = await startCluster({ size: 1, timing: STEADY, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  const dueTimes: unknown[] = [];
  const listeners = new Map<string, () => void>();
  vi.spyOn(thisProcess, "onSignal").mockImplementation((signal, listener) => {
    listeners.set(signal, listener);
    return () => listeners.delete(signal);
  });
  vi.mocked(runGuarded).mockImplementation(async (_run, _grant, { variables }) => {
    dueTimes.push(variables?.GRAFT_DUE_AT);
    await turn();
    // SIGQUIT stops only the program, and SIGTERM ends the command too.
    listeners.get(dueTimes.length === 1 ? "SIGQUIT" : "SIGTERM")?.();
    return { end: { type: "exited", code: 0 }, wasLost: false, leftProcesses: false };
  });
  const access = ["--nats", String((await cluster.access()).nats.servers)];
  const fake = new FakeEnvironment({ args: ["report", "--every", "500ms", ...access, "--", process.execPath] });
  expect(await runCommand(SCHEDULE_COMMAND, fake.environment)).toBe(130);
  expect(dueTimes).toEqual([expect.any(String), dueTimes[0]]);
});
