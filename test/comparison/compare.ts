/**
 * Simulates one situation from stories.ts with the current client and with the clients of earlier releases, and formats
 * the measurements as a table.
 */
import { graftOver } from "../../src/lib/client/graft.ts";
import { MEASURES, mean } from "./ledger.ts";
import { Service } from "./service.ts";
import { STORIES } from "./stories.ts";

export { STORIES };

/** Two versions draw different random numbers, so a relative difference below this value is noise. */
const TOLERANCE = 0.1;
/** The tolerance for the number of completed ticks, which varies far less than the other measurements. */
const TOLERANCE_OF_COMPLETED = 0.01;

const LABEL_WIDTH = 34;
const FIGURE_WIDTH = 10;

export async function compare(title: string, releases, seeds: number): Promise<string> {
  const columns = [];
  for (const { version, graftOver: client } of [...releases, { version: "today", graftOver }]) {
    const runs = [];
    for (let seed = 1; seed <= seeds; seed++) runs.push(await new Service(client, seed).play(STORIES[title]));
    const means = Object.keys(runs[0]).map((name) => [name, mean(runs.map((run) => run[name]))]);
    columns.push({ version, figures: Object.fromEntries(means) });
  }
  return `${title}\n${tableOf(columns)}`;
}

/** Formats the measurements as a table with one column for each version. The last column must be the current code. */
export function tableOf(columns): string {
  const today = columns.at(-1).figures;
  const row = (label, cells) =>
    `  ${label}`.padEnd(LABEL_WIDTH) + cells.map((cell) => cell.padStart(FIGURE_WIDTH)).join("");
  const versions = columns.map(({ version }) => version);
  const lines = [row("", versions)];
  for (const [name, measure] of Object.entries(MEASURES)) {
    if (!(name in today)) continue;
    const cells = columns.map(({ figures }) => figures[name].toFixed(1));
    const better = columns.filter(({ figures }) => isWorse(measure, today[name], figures[name]));
    const mark = better.length > 0 ? `   WORSE than ${better.map(({ version }) => version).join(" and ")}` : "";
    lines.push(row(measure.label, cells) + mark);
  }
  return lines.join("\n");
}

function isWorse({ slack, moreIsBetter }, today: number, released: number): boolean {
  if (moreIsBetter) return released - today > Math.max(slack, TOLERANCE_OF_COMPLETED * released);
  return today - released > Math.max(slack, TOLERANCE * released);
}
