/**
 * `npm run simulate -- --sum FILE ...`: adds up the `--json` summaries of campaigns, so that a large campaign can be
 * split into several runs. Only the last line of each file is read. The exit code is that of one campaign over all the
 * seeds.
 */
import { parseArgs } from "node:util";
import { reasonOf } from "../../../lib/errors.ts";
import { parseSummary, type Summary, summaryText, summed } from "./summary.ts";

export interface SumCommandEnvironment {
  readonly args: readonly string[];
  readonly stdout: { write(text: string): unknown };
  readonly stderr: { write(text: string): unknown };
  readonly readFile: (path: string) => Promise<string>;
}

export const wantsSum = (args: readonly string[]): boolean => args.includes("--sum");

export async function runSumCommand({ args, stdout, stderr, readFile }: SumCommandEnvironment): Promise<number> {
  try {
    const { values, positionals } = parseArgs({
      args: [...args],
      allowPositionals: true,
      options: { sum: { type: "boolean" }, json: { type: "boolean", default: false } },
    });
    const sum = summed(await Promise.all(positionals.map((path) => read(path, readFile))));
    stdout.write(values.json ? `${JSON.stringify(sum)}\n` : summaryText(sum));
    return sum.violations === 0 ? 0 : 1;
  } catch (error) {
    stderr.write(`${reasonOf(error)}\n`);
    return 2;
  }
}

async function read(path: string, readFile: SumCommandEnvironment["readFile"]): Promise<Summary> {
  const text = await readFile(path);
  const summary = parseSummary(text.trimEnd().split("\n").at(-1) ?? "");
  if (summary === null) throw new RangeError(`${path} does not end with the summary of a campaign`);
  return summary;
}
