/** Says where a case stands in the table. Its name stays English, because result files and `--against` identify the case by it. */
import type { BENCH_EN } from "../../src/i18n/en/bench.ts";
import type { Language } from "../../src/i18n/language.ts";
import { type BenchOptions, sizeOf } from "./arguments.ts";
import type { BenchTranslate } from "./messages.ts";

export type CaseTitle = (language: Language) => string;
export type CaseLabel = (translate: BenchTranslate) => { readonly group: string; readonly row: string };
type RowKey = Extract<keyof typeof BENCH_EN, `row.${string}`>;

/** Returns a function that gives the recorder's option for one row below the heading `title`. */
export const rowsUnder =
  (title: CaseTitle, options: BenchOptions) =>
  (row: RowKey): { readonly label: CaseLabel } => ({
    label: (translate) => {
      const group = translate("group", {
        title: title(translate.language),
        nodes: sizeOf(options),
        broker: options.broker,
      });
      return { group: [group, options.setting?.flags ?? []].flat().join(" "), row: translate(row) };
    },
  });
