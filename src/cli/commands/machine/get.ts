/** `graft machine get`. The output is held in memory until all the data has passed its checksum. */
import { printable, printableJson, printableJsonText } from "../../../i18n/text-width.ts";
import { stateInBackup, stateOfCluster } from "../../../lib/operations/backup/machine-state.ts";
import { nameOf } from "../../../lib/platform/named-stream.ts";
import { connectionOptions } from "../../args/client-flags.ts";
import { sourceOf } from "../../args/standard-streams.ts";
import type { StoppableEnvironment } from "../../environment.ts";
import type { ExitCode } from "../../framework/command.ts";
import type { CommandRun } from "../../framework/define-command.ts";
import { objectLine } from "../../terminal/json-lines.ts";
import { refuseTerminal, runWithProgress } from "../backup/backup-report.ts";
import { type GetSettings, machineText } from "./arguments.ts";

export const INDENT = "  ";

export async function printState(
  run: CommandRun,
  { keys, source }: GetSettings,
  environment: StoppableEnvironment,
): Promise<ExitCode> {
  if (typeof source === "string" && refuseTerminal(sourceOf(source), run)) return 2;
  const request = { keys, indent: run.json ? "" : INDENT };
  const state = await runWithProgress(run, environment, "get", (progress) =>
    typeof source === "string"
      ? stateInBackup(sourceOf(source), request, progress)
      : stateOfCluster(request, { ...connectionOptions(source), name: "graft-machine", ...progress }),
  );
  if (state === undefined) return 130;
  const { index } = state;
  switch (state.type) {
    case "found":
      // The value is too large for `emitJson`, so it is written into a line that lacks its end.
      if (run.json)
        run.stdout.write(objectLine(environment.nowMs(), "get", { keys, index }).replace(/}\n$/, ',"value":'));
      await writeText(run, state.text);
      run.stdout.write(run.json ? "}\n" : "\n");
      return 0;
    case "missing": {
      const steps = keys.slice(0, state.foundKeys + 1).map((key) => printableJson([key]));
      run.emitJson("notFound", { keys, index });
      run.printError(machineText("notFound", { path: `state${steps.join("")}` })(run.language));
      return 3;
    }
    case "noState": {
      const file = typeof source === "string" ? printable(nameOf(sourceOf(source))) : null;
      const message = file === null ? machineText("noState") : machineText("noState.backup", { file });
      run.fail("INVALID_REQUEST", message, { reason: state.type });
      return 1;
    }
    case "notTyped":
      run.fail("INVALID_REQUEST", machineText("notTyped"), { reason: state.type });
      return 1;
  }
}

/** A signal has its default action by now, so nothing else needs to end the wait for a slow reader. */
async function writeText({ stdout }: CommandRun, pieces: readonly Buffer[]): Promise<void> {
  const { signal } = new AbortController();
  for (const piece of pieces) {
    if (stdout.isBroken) return;
    stdout.write(printableJsonText(piece.toString()));
    await stdout.waitForReader(signal);
  }
}
