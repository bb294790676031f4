/** Parses a command line of `npm run bench` for a test. */
import type { BenchTask } from "../../bench/harness/command.ts";
import { npmBenchCommand } from "../../bench/npm-command.ts";
import { BENCHES } from "../../bench/registry.ts";
import { problemSentence } from "../../src/cli/args/usage.ts";
import { translatorFor } from "../../src/i18n/messages.ts";

/** @throws Error with the English message, if the command line is refused */
export function requestOf(...args: readonly string[]): BenchTask {
  const command = npmBenchCommand(BENCHES);
  const invocation = command.parse(args, {});
  if (invocation.type === "run") return invocation.settings;
  throw new Error(
    invocation.type === "misused" ? problemSentence(translatorFor("en"), invocation.problem, command) : invocation.type,
  );
}
