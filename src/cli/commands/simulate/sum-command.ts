/**
 * `npm run simulate -- --sum FILE ...`: adds up the `--json` summaries of campaigns, so that a large campaign can be
 * split into several runs. Only the last line of each file is read. The exit code is that of one campaign over all the
 * seeds.
 */

import type { Translate } from "../../../i18n/messages.ts";
import { reasonOf } from "../../../lib/errors.ts";
import { RESULT_FILE_BYTES_MAX, readTextFile } from "../../../lib/platform/text-file.ts";
import { describeSimulatorMisuse, SIMULATE_PROGRAM, simulatorParser } from "../../args/simulate-arguments.ts";
import type { CliCommand } from "../../command.ts";
import type { CommandEnvironment } from "../../environment.ts";
import { thisProcess } from "../../this-process.ts";
import { parseSummary, type Summary, summaryText, summed } from "./summary.ts";

export interface SumCommandEnvironment extends CommandEnvironment {
  readonly readFile: (path: string) => Promise<string>;
}

export const SUM_COMMAND: CliCommand<readonly string[], SumCommandEnvironment> = {
  name: SIMULATE_PROGRAM,
  parse: simulatorParser({ options: { sum: { type: "boolean" } }, allowPositionals: true }, (_values, paths) => paths),
  help: (translate, program) => translate("simulate.sumHelp", { program }),
  describeMisuse: describeSimulatorMisuse,
  async run({ settings: paths, json, translate, stdout, stderr }, { readFile }) {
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
};

async function read(path: string, readFile: SumCommandEnvironment["readFile"], translate: Translate): Promise<Summary> {
  const text = await readFile(path);
  const summary = parseSummary(text.trimEnd().split("\n").at(-1) ?? "");
  if (summary === null) throw new RangeError(translate("simulate.noSummary", { path }));
  return summary;
}
