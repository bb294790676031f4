/**
 * `graft restore`: makes a one-node cluster of a backup. An interruption is harmless, so signals
 * keep their default action.
 */
import { restoreBackup } from "../../../lib/node/restore/restore.ts";
import { optionalFlag, parseName } from "../../args/arguments.ts";
import { DATA_SYNONYMS, NAME_SYNONYMS, valueFlag } from "../../args/flags.ts";
import { sourceOf } from "../../args/standard-streams.ts";
import type { CliCommand } from "../../framework/command.ts";
import { defineCommand } from "../../framework/define-command.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { ProgressBar } from "../../terminal/progress-bar.ts";
import { refuseTerminal } from "./backup-report.ts";
import { foreignFolderOf, warnOfOwner } from "./owner-warning.ts";
import { folderSettingsOf, MAX_TTL_FLAG, reportCluster, restoreText as text } from "./restore-report.ts";

export const RESTORE_COMMAND: CliCommand = defineCommand({
  name: "graft restore",
  intro: text("restore.intro"),
  operands: "FILE",
  flags: [
    valueFlag("data", "DIR", null, { help: text("restore.data"), synonyms: DATA_SYNONYMS }),
    valueFlag("name", "NAME", null, { help: text("restore.name"), synonyms: NAME_SYNONYMS }),
    valueFlag("id", "ID", null, { help: text("restore.id") }),
    MAX_TTL_FLAG,
  ],
  examples: [
    ["orders.backup --data data/n1 --max-ttl 30s", text("restore.example")],
    ["orders.backup --data copy --name orders-test --max-ttl 0", text("restore.exampleCopy")],
  ],
  exit: text("restore.exit"),
  settingsOf({ operands: [file, ...more], given, badArguments }) {
    if (file === undefined || more.length > 0) throw badArguments();
    const [cluster, id] = ["name", "id"].map((option) => optionalFlag(given, option, parseName) ?? undefined);
    return { file, cluster, id, ...folderSettingsOf(given) };
  },
  async perform(run, { file, ...options }, { env, nowMs }) {
    const source = sourceOf(file);
    if (refuseTerminal(source, run)) return 2;
    const bar = new ProgressBar(run.stderr, nowMs);
    const label = text("restore.progress")(run.language);
    const foreign = foreignFolderOf(options.dataDir);
    const restored = await restoreBackup(source, {
      ...options,
      onProgress: ({ bytes, totalBytes }) => bar.show(label, bytes, totalBytes),
    }).finally(() => bar.clear());
    reportCluster(run, "restored", restored, options);
    warnOfOwner(run, foreign, env);
    return 0;
  },
  processEnvironment: () => thisProcess,
});
