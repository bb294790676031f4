// What docs/benchmarks*.md show, made by the commands that they name.
//   node .ci/bench-docs.mjs RESULTS             fills tables and pictures from RESULTS
//   node .ci/bench-docs.mjs --measure RESULTS   runs the commands first; the machine should have nothing else to do
//   ... --only FOLDER,FOLDER                    measures only these
import { spawnSync } from "node:child_process";
import { copyFileSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { GOALS } from "./bench-goals.mjs";

const root = fileURLToPath(new URL("..", import.meta.url));

/** Over the embedded broker, and as `NAME-server` over a nats-server. */
const overBoth = (name, command) => ({
  [name]: command,
  [`${name}-server`]: `${command} --broker nats-server`,
});

/** Folder of the results, and the command that fills it. About three hours in all. */
const RUNS = {
  peers: "commit --peers etcd,jetstream --outstanding 1,256,1024 --trials 2000",
  "peers-server": "commit --peers etcd --outstanding 1,256,1024 --trials 2000 --broker nats-server",
  sizes: "commit --nodes 1,3,5,7,9 --case put --outstanding 1,1024 --connections 1 --trials 1000",
  "sizes-server": "commit --nodes 3,9 --case put --outstanding 1024 --connections 1 --broker nats-server",
  ...overBoth("crash", "failover --case crash --trials 200"),
  ...overBoth("kill", "failover --case kill --trials 200"),
  ...overBoth("transfer", "transfer --trials 100"),
  ...overBoth("election", "election --trials 50"),
  ...overBoth("heartbeat", "heartbeat --trials 30"),
  ...overBoth("graft", "failover --peers graft --trials 20"),
  "noresponders-server": "failover --case crash-503 --trials 50",
  values: "commit --value-bytes 16,4096,65536 --case put --outstanding 1,128 --connections 1 --trials 1000",
  commit: "commit --case put,linearizable,stale --outstanding 1,16,128,1024 --connections 1 --trials 1000",
  scale: "scale --nodes 3,9,25,51 --trials 3",
  ...overBoth("timeout12", "failover --case timeout-12 --trials 1000"),
  idle: "failover --case crash-503-idle --trials 100",
  fall: "failover --case crash,kill,crash-503,crash-503-idle,timeout-500,timeout-150,timeout-50,timeout-12 --trials 40",
  other: "failover --case pause,cut-out,cut-in,nats-lost,nats-restart --trials 8",
  figure16: "figure16 --trials 30",
};

/** Which result is drawn, by the picture's name. */
const PICTURES = {
  "bench-failover.svg": "fall/failover",
  "bench-transfer.svg": "transfer/transfer",
  "bench-election.svg": "election/election",
  "bench-heartbeat.svg": "heartbeat/heartbeat",
  "bench-figure16.svg": "figure16/figure16",
  "bench-commit.svg": "commit/commit",
  "bench-scale.svg": "scale/scale",
};

const PAGES = ["benchmarks", "benchmarks-throughput"];

/** By the ending of a page's name. */
const WORDS = {
  ".md": {
    head: "| case | n | p50 | p90 | p99 | max | mean |",
    under: ({ date, cpu, loadBefore, load }) => `${date}, ${cpu}, load ${loadBefore} before, ${load} after.`,
    rates: "| case | n | p50, ms | p99 | max | a second | CPU of each, us |",
    goals: "| measure | to reach | embedded broker | nats-server |",
    missed: "**not reached**",
    index: 0,
  },
  ".zh.md": {
    head: "| 用例 | n | p50 | p90 | p99 | 最大 | 均值 |",
    under: ({ date, cpu, loadBefore, load }) => `${date}，${cpu}，负载开始 ${loadBefore}，结束 ${load}。`,
    rates: "| 用例 | n | p50，毫秒 | p99 | 最大 | 每秒次数 | 每次的 CPU，μs |",
    goals: "| 指标 | 目标 | 内置 broker | nats-server |",
    missed: "**未达到**",
    index: 1,
  },
};

const short = (value) => (value >= 100 ? String(Math.round(value)) : String(Number(value.toPrecision(3))));

/** Beside a bound, one digit may decide. */
const fine = (value) => (value >= 100 && value < 1000 ? String(Number(value.toFixed(1))) : short(value));

function resultOf(folder, key) {
  const file = join(folder, `${key}.json`);
  return existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : null;
}

function row(one) {
  if ("rate" in one) return `| ${one.name}: ${short(one.rate)} ${one.unit} | | | | | | |`;
  const figures = [one.p50, one.p90, one.p99, one.max, one.mean].map(short);
  return `| ${one.name}, ${one.unit} | ${one.n} | ${figures.join(" | ")} |`;
}

/** `commit` gives the rate and the CPU right behind each latency: one row holds all three. */
const rowsWithRates = (cases) =>
  cases.flatMap((one, at) => {
    if ("rate" in one) return [];
    const figures = [one.p50, one.p99, one.max, cases[at + 1].rate, cases[at + 2].rate].map(short);
    return `| ${one.name} | ${one.n} | ${figures.join(" | ")} |`;
  });

function table(key, result, { head, rates, under }) {
  const circumstances = under({
    date: `${result.date.slice(0, 16).replace("T", " ")} UTC`,
    cpu: result.cpu,
    loadBefore: result.loadBefore.toFixed(2),
    load: result.load.toFixed(2),
  });
  const [top, rows] = result.bench === "commit" ? [rates, rowsWithRates(result.cases)] : [head, result.cases.map(row)];
  const command = `\`npm run bench -- ${RUNS[dirname(key)]}\``;
  return [top, "|---|---|---|---|---|---|---|", ...rows, "", `${command} · ${circumstances}`].join("\n");
}

const listOf = (names, figures) =>
  names.map((name) => `${name === "rate" ? "" : `${name} `}${fine(figures[name])}`).join(", ");

function verdict({ cases }, { key, figures, atMost, atLeast }, { missed }) {
  const measured = figures((part) => {
    const one = cases.find(({ name }) => name.includes(part));
    if (one === undefined) throw new Error(`${key} has no case with ${part} in its name`);
    return one;
  });
  const names = Object.keys(atMost ?? atLeast);
  const isReached = names.every((name) => (atMost ? measured[name] <= atMost[name] : measured[name] >= atLeast[name]));
  return `${listOf(names, measured)} ${isReached ? "✓" : missed}`;
}

/** `before`: the rows that there are; a cell whose result is not here stays. */
function goal(folder, words, before, one) {
  const bounds = one.atMost ?? one.atLeast;
  const start = `| ${one.names[words.index]} | ${one.atMost ? "≤" : "≥"} ${listOf(Object.keys(bounds), bounds)} |`;
  const known = before
    .find((line) => line.startsWith(start))
    ?.slice(start.length)
    .split("|");
  const cells = [one.key, one.key.replace("/", "-server/")].map((key, at) => {
    const result = resultOf(folder, key);
    return result === null ? (known?.[at].trim() ?? "–") : verdict(result, one, words);
  });
  return `${start} ${cells.join(" | ")} |`;
}

const goals = (folder, words, before) =>
  [words.goals, "|---|---|---|---|", ...GOALS.map((one) => goal(folder, words, before, one))].join("\n");

function fill(folder) {
  const pages = PAGES.flatMap((page) => Object.entries(WORDS).map(([ending, words]) => [page + ending, words]));
  for (const [name, words] of pages) {
    const file = join(root, "docs", name);
    const text = readFileSync(file, "utf8").replace(
      /<!-- (table (\S+)|goals) -->[\s\S]*?<!-- end -->/g,
      (whole, mark, key) => {
        if (key === undefined) return `<!-- goals -->\n${goals(folder, words, whole.split("\n"))}\n<!-- end -->`;
        const result = resultOf(folder, key);
        if (result === null) process.stderr.write(`no ${key}: its table is left as it is\n`);
        return result === null ? whole : `<!-- ${mark} -->\n${table(key, result, words)}\n<!-- end -->`;
      },
    );
    writeFileSync(file, text);
  }
  for (const [name, key] of Object.entries(PICTURES))
    if (existsSync(join(folder, `${key}.svg`))) copyFileSync(join(folder, `${key}.svg`), join(root, "docs", name));
}

function measure(folder, only) {
  for (const [name, command] of Object.entries(RUNS)) {
    if (only !== null && !only.includes(name)) continue;
    process.stderr.write(`${name}: npm run bench -- ${command}\n`);
    const program = [join(root, "dist/bench.js"), ...command.split(" "), "--out", join(folder, name)];
    const { status } = spawnSync(process.execPath, program, { stdio: "inherit" });
    if (status !== 0) throw new Error(`${name} ended with ${status}`);
  }
}

const args = process.argv.slice(2);
const at = args.indexOf("--only");
const only = at < 0 ? null : (args.splice(at, 2)[1] ?? "").split(",");
const isMeasuring = args[0] === "--measure";
const folder = args.at(-1);
if (folder === undefined || folder.startsWith("--")) throw new Error("where are the results?");
if (isMeasuring) measure(folder, only);
fill(folder);
