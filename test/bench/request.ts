/** Parses and runs command lines of `npm run bench` in the process of a test. */

import type { Benches, BenchTask } from "../../bench/harness/command.ts";
import { npmBenchCommand } from "../../bench/npm-command.ts";
import { BENCHES } from "../../bench/registry.ts";
import { problemSentence } from "../../src/cli/args/usage.ts";
import { runCommand } from "../../src/cli/framework/command.ts";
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

/** Runs a benchmark command line in this process. A test aborts `stop` to imitate Ctrl-C. */
export async function runBenches(
  args: readonly string[],
  benches: Benches,
  { isTTY = false, stop = new AbortController() } = {},
) {
  const out: string[] = [];
  const err: string[] = [];
  const streamTo = (texts: string[]) => ({ isTTY, write: (text: string) => texts.push(text), on: () => undefined });
  const environment = { args, env: { LANG: "en" }, stdout: streamTo(out), stderr: streamTo(err), nowMs: () => 0 };
  const code = await runCommand(
    npmBenchCommand(benches, () => stop.signal),
    environment,
  );
  return { code, out: out.join(""), err: err.join("") };
}
