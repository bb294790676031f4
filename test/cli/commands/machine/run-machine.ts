/** Runs `graft machine` in this process, and collects its output. */
import { MACHINE_COMMAND } from "../../../../src/cli/commands/machine/command.ts";
import { runCommand } from "../../../../src/cli/framework/command.ts";
import { FakeEnvironment } from "../../fake-environment.ts";

export async function runMachine(...args: string[]): Promise<{ code: number; stdout: string; stderr: string }> {
  const { environment, stdout, stderr } = new FakeEnvironment({ args });
  return { code: await runCommand(MACHINE_COMMAND, environment), stdout: stdout.text, stderr: stderr.text };
}
