/**
 * `graft simulate --sum FILE ...`: adds up the `--json` summaries of campaigns, so that a large campaign can be
 * split into several runs. Only the last line of each file is read. The exit code is that of one campaign over all the
 * seeds.
 */

import type { Translate } from "../../../i18n/messages.ts";
import { reasonOf } from "../../../lib/errors.ts";
import { RESULT_FILE_BYTES_MAX, readTextFile } from "../../../lib/platform/text-file.ts";
import { switchFlag } from "../../args/flags.ts";
import type { CommandEnvironment } from "../../environment.ts";
import { defineCommand } from "../../framework/define-command.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { SIMULATE_PROGRAM } from "./program.ts";
import { parseSummary, type Summary, summaryText, summed } from "./summary.ts";

export interface SumCommandEnvironment extends CommandEnvironment {
  readonly readFile: (path: string) => Promise<string>;
}

export const SUM_COMMAND = defineCommand<readonly string[], SumCommandEnvironment>({
  name: SIMULATE_PROGRAM,
  mode: "--sum",
  operands: "FILE...",
  intro: "sum.intro",
  flags: [switchFlag("sum", { help: "sum.help.sum" })],
  flagHelp: { json: "simulate.help.json" },
  examples: [["--sum first.json second.json", "sum.example"]],
  exit: "sum.exit",
  settingsOf: ({ operands }) => operands,
  async perform({ json, translate, stdout, stderr }, paths, { readFile }) {
    try {
      const sum = summed(await Promise.all(paths.map((path) => read(path, readFile, translate))));
      stdout.write(json ? `${JSON.stringify(sum)}\n` : summaryText(sum));
      return sum.violations === 0 ? 0 : 1;
    } catch (error) {
      stderr.write(`${reasonOf(error)}\n`);
      return 2;
    }
  },
  processEnvironment: () => ({
    ...thisProcess,
    readFile: async (path) => readTextFile("--sum", path, RESULT_FILE_BYTES_MAX),
  }),
});

async function read(path: string, readFile: SumCommandEnvironment["readFile"], translate: Translate): Promise<Summary> {
  const text = await readFile(path);
  const summary = parseSummary(text.trimEnd().split("\n").at(-1) ?? "");
  if (summary === null) throw new RangeError(translate("simulate.noSummary", { path }));
  return summary;
}
