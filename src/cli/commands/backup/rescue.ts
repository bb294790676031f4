/**
 * `graft rescue`: makes a one-node cluster of a survivor's data folder. It shows its plan first, and changes nothing
 * without `--yes` or an answer that was typed on a terminal.
 */
import { createInterface } from "node:readline";
import { columns, printable } from "../../../i18n/text-width.ts";
import type { RescuePlan } from "../../../lib/node/restore/rescue.ts";
import { runRescue } from "../../../lib/node/restore/rescue-thread.ts";
import { toHalfWidth } from "../../../lib/platform/full-width.ts";
import { fileName, optionalFlag } from "../../args/arguments.ts";
import { DATA_SYNONYMS, switchFlag, valueFlag } from "../../args/flags.ts";
import type { CommandEnvironment, InputStream } from "../../environment.ts";
import type { CliCommand } from "../../framework/command.ts";
import { type CommandRun, defineCommand } from "../../framework/define-command.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { ProgressBar } from "../../terminal/progress-bar.ts";
import { foreignFolderOf, warnOfOwner } from "./owner-warning.ts";
import {
  type FolderSettings,
  folderSettingsOf,
  MAX_TTL_FLAG,
  reportCluster,
  restoreTranslator,
  restoreText as text,
} from "./restore-report.ts";

interface RescueSettings extends FolderSettings {
  readonly stateMachine: string | undefined;
  readonly yes: boolean;
}

export interface RescueEnvironment extends CommandEnvironment {
  readonly stdin: InputStream;
}

export const RESCUE_COMMAND: CliCommand<RescueSettings, RescueEnvironment> = defineCommand({
  name: "graft rescue",
  intro: text("rescue.intro"),
  flags: [
    valueFlag("data", "DIR", null, { help: text("rescue.data"), synonyms: DATA_SYNONYMS }),
    valueFlag("state-machine", "FILE", null, { help: text("rescue.stateMachine") }),
    MAX_TTL_FLAG,
    switchFlag("yes", { help: text("rescue.yes") }),
  ],
  examples: [
    ["--data data/n1", text("rescue.example")],
    ["--data data/n1 --max-ttl 30s --yes", text("rescue.exampleYes")],
  ],
  exit: text("rescue.exit"),
  settingsOf: ({ given }): RescueSettings => ({
    ...folderSettingsOf(given),
    stateMachine: optionalFlag(given, "state-machine", fileName) ?? undefined,
    yes: given.has("yes"),
  }),
  async perform(run, settings, { env, stdin, stdout, nowMs }: RescueEnvironment) {
    const canAsk = !run.json && stdin.isTTY === true && stdout.isTTY === true;
    const bar = new ProgressBar(run.stderr, nowMs);
    let label = text("rescue.reading");
    const confirm = async (plan: RescuePlan): Promise<boolean> => {
      bar.clear();
      label = text("rescue.copying");
      showPlan(run, plan, settings.stateMachine !== undefined);
      return settings.yes || (canAsk && (await ask(run, stdin)));
    };
    const { rescued } = await runRescue(settings.dataDir, {
      stateMachine: settings.stateMachine,
      maxTtlMs: settings.maxTtlMs,
      confirm,
      onProgress: ({ bytes, totalBytes }) => bar.show(label(run.language), bytes, totalBytes),
    }).finally(() => bar.clear());
    if (rescued !== null) {
      reportCluster(run, "rescued", rescued, settings);
      warnOfOwner(run, foreignFolderOf(settings.dataDir), env);
      return 0;
    }
    run.emitJson("notConfirmed", {});
    run.printError(restoreTranslator(run.language)("notConfirmed"));
    return 1;
  },
  processEnvironment: () => ({ ...thisProcess, stdin: process.stdin }),
});

function showPlan(run: CommandRun, plan: RescuePlan, hasStateMachine: boolean): void {
  const translate = restoreTranslator(run.language);
  const { cluster, node, keys, leases, namespaces, lastTerm: term, lastIndex: index } = plan;
  run.emitJson("plan", plan);
  if (plan.isResumed) run.print(translate("plan.resumed"));
  run.print(translate("plan.head", { folder: printable(plan.folder), node, cluster }));
  const contents = translate(hasStateMachine ? "plan.contentsWithMachine" : "plan.contentsValue", { keys, leases });
  const rows = columns([
    [translate("plan.members"), plan.voters.join(", ")],
    [translate("plan.last"), translate("plan.lastValue", { term, index })],
    [translate("plan.contents"), contents],
    ...(namespaces === 0
      ? []
      : [[translate("plan.namespaces"), translate("plan.namespacesValue", { namespaces })] as const]),
  ]);
  run.print(`${rows.join("\n")}\n\n${translate("plan.effects", { node, index, keptIn: printable(plan.keptIn) })}\n`);
}

/** The end of the input counts as no. */
async function ask(run: CommandRun, input: InputStream): Promise<boolean> {
  run.stdout.write(restoreTranslator(run.language)("ask"));
  const lines = createInterface({ input, terminal: false });
  try {
    for await (const line of lines) return /^(yes|是)$/i.test(toHalfWidth(line).trim());
    return false;
  } finally {
    lines.close();
  }
}
