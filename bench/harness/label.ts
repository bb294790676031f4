/**
 * Says where a case stands in the table. Its name stays English, because result files and `--against`
 * identify the case by it. That name contains the English text of its row, which users pass to `--fail-if-worse`.
 */

import type { BENCH_EN } from "../../src/i18n/en/bench.ts";
import type { Language } from "../../src/i18n/language.ts";
import { type BenchOptions, sizeOf } from "./arguments.ts";
import type { BenchTranslate } from "./messages.ts";
import { flagTextsOf, settingValuesOf } from "./setting.ts";

export type CaseTitle = (language: Language) => string;
/** `group` is `title` with the size and the setting. A sweep has columns for those, and uses `title`. */
export type CaseLabel = (translate: BenchTranslate) => Readonly<Record<"title" | "group" | "row", string>>;
type RowKey = Extract<keyof typeof BENCH_EN, `row.${string}`>;

/** Returns a function that gives the recorder's option for one row below the heading `title`. */
export const rowsUnder =
  (title: CaseTitle, options: BenchOptions) =>
  (row: RowKey): { readonly label: CaseLabel } => ({
    label: (translate) => {
      const { setting, simulated } = options;
      const plain = title(translate.language);
      const nodes = sizeOf(options);
      const group = translate("group", {
        title: plain,
        nodes,
        broker: simulated ? translate("simulated") : options.broker,
      });
      const heartbeat = `--heartbeat ${flagTextsOf(settingValuesOf(nodes, setting)).heartbeat}`;
      const flags = setting === undefined ? "" : ` ${setting.flags.replace(/--heartbeat .*?(?= --|$)/, heartbeat)}`;
      return {
        title: simulated ? translate("simulated.title", { title: plain }) : plain,
        group: group + flags,
        row: translate(row),
      };
    },
  });
