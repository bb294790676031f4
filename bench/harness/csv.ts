/**
 * Writes the table of a run as CSV (RFC 4180), with a row for each setting and measurement. Like the JSON, it
 * is for programs and spreadsheets, so its names are English in every language and its figures are not
 * rounded to three digits.
 */
import { benchTranslatorFor } from "./messages.ts";
import type { Recorded } from "./record.ts";
import type { ResultFile } from "./result-file.ts";
import { flagTextsOf, type SettingValues, type SweptFlag } from "./setting.ts";
import { settingColumnsOf, supportsPercentile } from "./table.ts";

type Cell = string | number;
type Column = readonly [name: string, cellOf: (one: Recorded) => Cell];

const english = benchTranslatorFor("en");

const tailColumn = (name: "p90" | "p99"): Column => [
  name,
  (one) => ("n" in one && supportsPercentile(one.n, name) ? one[name] : ""),
];

/** As in the table, a single figure stands in the column of the mean. */
const FIGURE_COLUMNS: readonly Column[] = [
  ["n", (one) => ("n" in one ? one.n : (one.trials ?? ""))],
  ["p50", (one) => ("n" in one ? one.p50 : "")],
  tailColumn("p90"),
  tailColumn("p99"),
  ["max", (one) => ("n" in one ? one.max : "")],
  ["mean", (one) => ("n" in one ? one.mean : one.rate)],
  ["unit", ({ unit }) => unit],
];

export function resultCsv({ options, cases }: ResultFile): string {
  const titleOf = ({ label }: Recorded): string => label?.(english)[options.sweep ? "title" : "group"] ?? "";
  const columns: Column[] = [
    ...(cases.some(({ label }) => label !== undefined) ? [["case", titleOf] as const] : []),
    ["measurement", ({ label, name }) => label?.(english).row ?? name],
    ...settingColumnsOf(options).flatMap((flag) => columnsOfFlag(flag, cases)),
    ...FIGURE_COLUMNS,
  ];
  const rows = [columns.map(([name]) => name), ...cases.map((one) => columns.map(([, cellOf]) => cellOf(one)))];
  return rows.map((cells) => `${cells.map(quoted).join(",")}\r\n`).join("");
}

/** A capped heartbeat has two columns, so that both hold plain numbers. */
function columnsOfFlag(flag: SweptFlag, cases: readonly Recorded[]): Column[] {
  const column = (name: string, cellOf: (setting: SettingValues) => Cell | undefined): Column => [
    name,
    ({ setting }) => (setting && cellOf(setting)) ?? "",
  ];
  if (flag !== "heartbeat") return [column(flag, (setting) => flagTextsOf(setting)[flag])];
  const used = column(flag, ({ usedHeartbeatMs }) => usedHeartbeatMs);
  const isCapped = cases.some(({ setting }) => setting?.usedHeartbeatMs !== setting?.heartbeatMs);
  return isCapped ? [used, column("heartbeat-asked", ({ heartbeatMs }) => heartbeatMs)] : [used];
}

const quoted = (cell: Cell): string =>
  /[",\r\n]/.test(String(cell)) ? `"${String(cell).replaceAll('"', '""')}"` : String(cell);
