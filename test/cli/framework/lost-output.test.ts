/** Tests the exit code and the message of a command whose output could not be written completely. */
import { expect, test } from "vitest";
import { type OutputKind, runCommand } from "../../../src/cli/framework/command.ts";
import { defineCommand } from "../../../src/cli/framework/define-command.ts";
import { FakeStream } from "../fake-environment.ts";

interface Situation {
  readonly output?: OutputKind;
  readonly exitCode?: number;
  /** The code of an error that the stream emits only after the command has ended. */
  readonly error?: string;
  readonly isFile?: boolean;
  readonly isCut?: boolean;
}

async function run({ output = "result", exitCode = 0, error, isFile = false, isCut = false }: Situation) {
  const stdout = Object.assign(new FakeStream(), { isFile });
  const stderr = new FakeStream();
  const flush = async (): Promise<boolean> => {
    if (error !== undefined) stdout.emit("error", Object.assign(new Error(error), { code: error }));
    return !isCut;
  };
  const environment = { args: [], env: {}, stdout, stderr, nowMs: () => 0, flush };
  const command = defineCommand({
    name: "graft test",
    intro: () => "",
    flags: [],
    examples: [],
    exit: () => "",
    output,
    settingsOf: () => null,
    perform: async () => exitCode,
    processEnvironment: () => environment,
  });
  return [await runCommand(command, environment), stderr.text];
}

const failed = (code: string): string => `graft test: the output cannot be written: ${code}.\n`;
const CUT = "graft test: the output is incomplete, because it was not read in time after the signal.\n";

test.each<[string, Situation, number, string]>([
  ["a result whose last write fails", { error: "ENOSPC" }, 1, failed("ENOSPC")],
  ["a result in a file on a failing disk", { error: "EIO", isFile: true }, 1, failed("EIO")],
  ["a result that is cut after a signal", { isCut: true }, 1, CUT],
  ["a negative answer whose write fails", { exitCode: 3, error: "ENOSPC" }, 3, failed("ENOSPC")],
  ["an interrupted command that is cut", { exitCode: 130, isCut: true }, 130, CUT],
  ["a log that is cut after a signal", { output: "log", isCut: true }, 0, CUT],
  ["a log whose write fails", { output: "log", error: "ENOSPC" }, 1, failed("ENOSPC")],
  ["a program beside a write that fails", { output: "program", error: "ENOSPC" }, 0, failed("ENOSPC")],
])(
  "a command that cannot write all its output says so once on stderr, and exits with the right code (case: %s)",
  async (_, situation, exitCode, message) => {
    expect(await run(situation)).toEqual([exitCode, message]);
  },
);

test.each(["EPIPE", "ECONNRESET", "EOF", "EIO"])(
  "a command exits with 0 and no message if the reader of its output has gone away (%s)",
  async (error) => {
    expect(await run({ error, isCut: true })).toEqual([0, ""]);
  },
);
