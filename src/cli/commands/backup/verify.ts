/** `graft verify`: checks a backup or a data folder without changing it. */
import { verify } from "../../../lib/operations/backup/verify.ts";
import { sourceOf } from "../../args/standard-streams.ts";
import type { StoppableEnvironment } from "../../environment.ts";
import { defineCommand } from "../../framework/define-command.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { pathOf, refuseTerminal, runAndDescribe, backupText as text } from "./backup-report.ts";

export const VERIFY_COMMAND = defineCommand({
  name: "graft verify",
  intro: text("verify.intro"),
  operands: "DIR|FILE",
  flags: [],
  examples: [
    ["orders.backup", text("verify.exampleFile")],
    ["data/n1", text("verify.exampleFolder")],
  ],
  exit: text("verify.exit"),
  settingsOf: pathOf,
  async perform(run, path, environment) {
    const source = sourceOf(path);
    if (refuseTerminal(source, run)) return 2;
    return runAndDescribe(run, environment, "verify", (options) => verify(source, options));
  },
  processEnvironment: (): StoppableEnvironment => thisProcess,
});
