/**
 * Writes the results of all runs into the manual. A table replaces what stands between `<!-- table NAME -->` and
 * `<!-- end -->`, and the sentence on the host and the versions follows `<!-- origin -->` in the same way.
 */
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../../scripts/project.mjs";
import { casesOf, outFile, RUNS } from "./runs.mjs";
import { TABLES } from "./tables.mjs";

/**
 * The versions that are measured, and the processor.
 * @typedef {Record<"release" | "node" | "cpu" | "etcd" | "nats" | "redis" | "bullmq", string>} Origin
 */

/** The pages of each language, in the order of the texts in `tables.mjs`. */
const LANGUAGES = [
  {
    pages: ["docs/reference/benchmarks.md", "README.md"],
    /** @type {(origin: Origin) => string} */
    originText: ({ release, node, cpu, etcd, nats, redis, bullmq }) =>
      `All figures are from one run of graft-ts ${release} on Node ${node} and ${cpu}.\n` +
      `The other programs are nats-server ${nats} (also for JetStream), etcd ${etcd}, Redis ${redis} and BullMQ ${bullmq}.`,
  },
  {
    pages: ["docs/zh/reference/benchmarks.md", "README.zh-CN.md"],
    /** @type {(origin: Origin) => string} */
    originText: ({ release, node, cpu, etcd, nats, redis, bullmq }) =>
      `所有数字都来自 graft-ts ${release} 的同一次测量，环境为 Node ${node} 和 ${cpu}。\n` +
      `其他程序的版本是 nats-server ${nats}（也用于 JetStream）、etcd ${etcd}、Redis ${redis} 和 BullMQ ${bullmq}。`,
  },
];

/** Maps each chart in docs/images to the run that draws it. */
const CHARTS = { "bench-sweep.svg": "sweep", "bench-sweep.zh.svg": "sweep-zh", "timing.svg": "timing" };

/** @type {(value: number | null) => string} */
function textOf(value) {
  if (value === null) return "–";
  return String(value >= 100 ? Math.round(value) : Number(value.toPrecision(3)));
}

/**
 * Returns a table in Markdown. Unless it only repeats rows of other tables, the commands of its runs follow it.
 * @type {(folder: string, table: import("./tables.mjs").Table, language: number) => string}
 * @throws Error if a result lacks a figure
 */
export function renderTable(folder, { head, rows, isExcerpt = false }, language) {
  const lines = rows.map(({ label, run, cells }) => {
    const cases = casesOf(folder, run);
    const figures = cells.map((cell) => cell(cases));
    if (!figures.every((figure) => figure === null || Number.isFinite(figure)))
      throw new Error(`The results of the run ${run} lack a figure for the row "${label[0]}".`);
    return `| ${[label[language], ...figures.map(textOf)].join(" | ")} |`;
  });
  const rule = `|${"---|".repeat(head[language].split(" | ").length)}`;
  const table = [`| ${head[language]} |`, rule, ...lines].join("\n");
  const commands = [...new Set(rows.map(({ run }) => `\`${RUNS[run]}\``))];
  return isExcerpt ? table : `${table}\n\n${commands.join("<br>\n")}`;
}

/** @type {(folder: string, origin: Origin) => void} */
export function writePages(folder, origin) {
  for (const [language, { pages, originText }] of LANGUAGES.entries())
    for (const path of pages.map((page) => join(ROOT, page))) {
      const text = readFileSync(path, "utf8").replace(
        /(<!-- (?:origin|table (\S+)) -->)[\s\S]*?<!-- end -->/g,
        (_, mark, name) => {
          const content = name === undefined ? originText(origin) : renderTable(folder, TABLES[name], language);
          return `${mark}\n${content}\n<!-- end -->`;
        },
      );
      writeFileSync(path, text);
    }
  for (const [name, run] of Object.entries(CHARTS))
    copyFileSync(outFile(folder, run, "svg"), join(ROOT, "docs/images", name));
}
