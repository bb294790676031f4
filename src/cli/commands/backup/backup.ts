/** `graft backup`: writes a backup of a running cluster to a file, or to the standard output. */
import { BACKUP_TIMEOUT_MS, backup } from "../../../lib/operations/backup/backup.ts";
import { clientFlags, connectionOptions, targetOf } from "../../args/client-flags.ts";
import { destinationOf, isStandardOutput } from "../../args/standard-streams.ts";
import type { StoppableEnvironment } from "../../environment.ts";
import { defineCommand } from "../../framework/define-command.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { pathOf, refuseTerminal, runAndDescribe, backupText as text } from "./backup-report.ts";

const COMMAND = defineCommand({
  name: "graft backup",
  intro: text("backup.intro"),
  operands: "FILE",
  flags: clientFlags(`${BACKUP_TIMEOUT_MS / 1000}s`).map((flag) =>
    flag.name === "timeout" ? { ...flag, help: text("backup.timeout") } : flag,
  ),
  examples: [
    ["orders.backup --name orders", text("backup.example")],
    ["- --name orders | gzip > orders.backup.gz", text("backup.examplePipe")],
  ],
  exit: text("backup.exit"),
  settingsOf: (typed) => ({ file: pathOf(typed), ...targetOf(typed) }),
  async perform(run, settings, environment) {
    const destination = destinationOf(settings.file);
    if (refuseTerminal(destination, run)) return 2;
    const target = { ...connectionOptions(settings), name: "graft-backup" };
    return runAndDescribe(run, environment, "backup", (options) => backup(destination, { ...target, ...options }));
  },
  processEnvironment: (): StoppableEnvironment => thisProcess,
});

/** When stdout carries the backup, everything else goes to stderr, also with `--json`. */
export const BACKUP_COMMAND: typeof COMMAND = {
  ...COMMAND,
  run: (request, environment) =>
    COMMAND.run(
      isStandardOutput(request.settings.file) ? { ...request, stdout: request.stderr } : request,
      environment,
    ),
};
