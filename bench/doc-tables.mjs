/** Defines the runs behind docs/reference/benchmarks.md and its translation, and the figures that each table takes from them. See `write-docs.mjs`. */

/**
 * @typedef {readonly [english: string, chinese: string]} Text
 * @typedef {readonly [casePart: string, field: string, presence?: "optional"] | null} Cell A field of the first case whose name contains `casePart`.
 * @typedef {{ label: Text, run: keyof typeof RUNS, cells: readonly Cell[] }} Row
 * @typedef {(result: import("./result-file.ts").ResultFile, language: number) => string} Note
 * @typedef {{ head: Text, rows: readonly Row[], note?: Note }} Table The columns of `head` are separated by " | ".
 */

const BUSY_CASES = "puts,gets,memory,latency,fleet-puts,fleet-locks,large,lock,kill,stop,term,hand-over";

/** Maps the name of each run, which is also the folder of its results, to its arguments. */
export const RUNS = {
  deployed: `deployed --peers etcd,jetstream,redlock --runs 3 --trials 1 --case ${BUSY_CASES}`,
  idle: "deployed --peers etcd,jetstream --runs 3 --case idle",
  neighbours: "neighbours",
  degraded: "degraded",
  keys: "scale --case keys --keys 1000000 --trials 1 --runs 5 --peers etcd",
  clients: "scale --case clients --trials 1",
  failover: "failover --case crash,kill,pause,cut-out,cut-in,nats-lost,nats-restart --trials 8",
  graft: "failover --peers graft --trials 20",
  coordination: "coordination --trials 10 --broker nats-server",
  transfer: "transfer --trials 100",
  election: "election --trials 50",
  heartbeat: "heartbeat --trials 30",
  figure16: "figure16 --trials 30",
};

/** Maps each chart in docs/ to the run that draws it. */
export const CHARTS = { "bench-deployed.svg": "deployed", "bench-figure16.svg": "figure16" };

/** @type {(casePart: string, ...names: string[]) => Cell[]} */
const fields = (casePart, ...names) => names.map((name) => [casePart, name]);

/** @type {(label: Text | string | number, run: Row["run"], cells: Cell[]) => Row} */
const row = (label, run, cells) => ({ label: Array.isArray(label) ? label : [`${label}`, `${label}`], run, cells });

const PEERS = { etcd: "etcd", jetstream: "JetStream", redlock: "redlock" };
const STORES = ["etcd", "jetstream"];

/** The end of each figure's title in `deployed/figures.ts`, its label, and the peers that have it. */
const DEPLOYED = [
  ["puts by 64 connections", ["puts by 64 connections, one call each, per second", "64 个连接各自逐个写入，每秒"]],
  [
    "released by 64 connections",
    ["free locks taken and released by 64 connections, per second", "64 个连接各自获取并释放空闲的锁，每秒"],
    ["etcd", "redlock"],
  ],
  ["256 B, warm", ["256 concurrent puts of 256 B, per second", "256 个并发写入（256 B），每秒"]],
  [
    "right after the start",
    ["such puts in the first 5 s after the start, per second", "启动后最初 5 秒的这种写入，每秒"],
  ],
  ["concurrent gets", ["256 concurrent gets, per second", "256 个并发读取，每秒"]],
  ["at a time, p50", ["one put at a time, p50 ms", "逐个写入，p50（毫秒）"]],
  ["at a time, p99", ["one put at a time, p99 ms", "逐个写入，p99（毫秒）"]],
  ["64 KiB", ["32 concurrent puts of 64 KiB, per second", "32 个并发写入（64 KiB），每秒"]],
  ["16 clients", ["hand-overs of one lock among 16 clients, per second", "16 个客户端争用一把锁，每秒交接"], ["etcd"]],
  ["largest member", ["memory of the largest member, MiB", "最大成员的内存（MiB）"]],
  ["kill -9, p50", ["a writer's longest wait at `kill -9`, ms", "`kill -9` 时写入方的最长等待（毫秒）"]],
  ["SIGSTOP, p50", ["a writer's longest wait at SIGSTOP, ms", "SIGSTOP 时写入方的最长等待（毫秒）"]],
  ["SIGTERM, p50", ["a writer's longest wait at SIGTERM, ms", "SIGTERM 时写入方的最长等待（毫秒）"]],
  ["lead(), p50", ["planned hand-over of `lead()` work, ms", "`lead()` 工作的计划内交接（毫秒）"], []],
];

function deployedRow([title, label, peers = STORES]) {
  const cells = (nameOf) => Object.keys(PEERS).map((peer) => (peers.includes(peer) ? [nameOf(peer), "rate"] : null));
  return row(label, "deployed", [
    [`${title}: graft-ts`, "rate"],
    ...cells((peer) => `${title}: ${PEERS[peer]}`),
    ...cells((peer) => `${title}: ratio to ${peer}`),
  ]);
}

const idleRow = (title, label) =>
  row(
    label,
    "idle",
    ["graft-ts", "etcd", "JetStream", "ratio to etcd", "ratio to jetstream"].map((name) => [
      `${title}: ${name}`,
      "rate",
    ]),
  );

/**
 * Names the version of each peer, and the rows in which that peer is better.
 * @type {Note}
 */
function wherePeersWin({ cases }, language) {
  const find = (part) => cases.find(({ name }) => name.includes(part));
  const lines = Object.entries(PEERS).map(([peer, title]) => {
    const won = DEPLOYED.filter(([part]) => {
      const ratio = find(`${part}: ratio to ${peer}`);
      return ratio !== undefined && (ratio.better === "more" ? ratio.rate < 1 : ratio.rate > 1);
    }).map(([, label]) => label[language]);
    const name = find(`: ${title}`).name.split(": ")[1];
    if (won.length === 0) return [`${name} is better in no row.`, `${name} 没有哪一项更好。`][language];
    return [`**${name} is better** in: ${won.join("; ")}.`, `**${name} 更好的项目**：${won.join("；")}。`][language];
  });
  return lines.join("\n\n");
}

const degradedRow = (name, system) =>
  row([`\`${name}\`, ${system}`, `\`${name}\`，${system}`], "degraded", [
    ...["lost claims", "carried rate"].map((figure) => [`${name}, ${system}: ${figure}`, "rate"]),
    ...fields(`${name}, ${system}: put`, "n", "p50", "p99"),
    ...["rate", "p99"].map((figure) =>
      system === "etcd" ? null : [`${name}: ${figure} ratio to etcd`, "rate", "optional"],
    ),
  ]);

/** The kinds of greedy client, and whether the line limits each. */
const GREEDY = { reads: true, writes: true, watches: true, resumes: false, burst: false, locks: false };

function neighboursRow(kind, line) {
  const own = `${kind}, ${line}, graft-ts`;
  return row([`\`${kind}\`, ${line}`, `\`${kind}\`，${line}`], "neighbours", [
    ...["new terms", "bystander's lost claims", "bystander's failed calls"].map((name) => [`${own}: ${name}`, "rate"]),
    ...fields(`${own}: bystander's put`, "n", "p50", "p99"),
    [`${kind}, ${line}, etcd: bystander's put`, "p99"],
    [`${own}: p99 ratio to etcd`, "rate"],
    GREEDY[kind] && line !== "loopback" ? [`${own}: greedy client's share of the line`, "rate"] : null,
  ]);
}

const growth = (size, type, chinese) =>
  row([`${size.toLocaleString("en")} ${type}`, `${size.toLocaleString("en")} ${chinese}`], type, [
    [`operations, ${size} ${type}`, "rate"],
    [`CPU of an operation, ${size} ${type}`, "rate"],
    [`memory of the largest node, ${size} ${type}`, "rate"],
    [`restart of a follower, ${size} ${type}`, "p50"],
    [`lost leases, ${size} ${type}`, "rate"],
  ]);

/** `title` is the end of the case's title. */
function fault(label, title) {
  const name = `${title}, 3 nodes, embedded`;
  return row(label, "failover", [
    ...fields(`${name}: to a new leader`, "n", "p50"),
    [`${name}: to the first acknowledged write`, "p50"],
    [`${name}: to its lease`, "p50"],
  ]);
}

const besideGo = (name, timing) =>
  row([`${name}, ${timing}`, `${name}，${timing}`], "graft", [
    ...fields(`${name}: kill -9 of the leader's process to a new leader, ${timing}`, "p50"),
    [`${name}: CPU of the idle nodes, ${timing}`, "rate"],
  ]);

const median = (label, run, casePart) => row(label, run, fields(casePart, "n", "p50"));
const spread = (label, run, casePart) => row(label, run, fields(casePart, "n", "p50", "p99"));

/** @type {Record<string, Table>} */
export const TABLES = {
  deployed: {
    head: [
      "measure | graft-ts | etcd | JetStream | redlock | ÷ etcd | ÷ JetStream | ÷ redlock",
      "指标 | graft-ts | etcd | JetStream | redlock | ÷ etcd | ÷ JetStream | ÷ redlock",
    ],
    rows: DEPLOYED.map(deployedRow),
    note: wherePeersWin,
  },
  idle: {
    head: [
      "after a minute without calls | graft-ts | etcd | JetStream | ÷ etcd | ÷ JetStream",
      "一分钟没有调用之后 | graft-ts | etcd | JetStream | ÷ etcd | ÷ JetStream",
    ],
    rows: [
      idleRow("an idle member", ["memory of the largest member, MiB", "最大成员的内存（MiB）"]),
      idleRow("idle members", ["CPU of the three members, % of a core", "三个成员的 CPU（单核的百分比）"]),
    ],
  },
  neighbours: {
    head: [
      "greedy client, line | new terms | lost claims | failed calls | puts | p50 ms | p99 ms | etcd's p99 | graft-ts ÷ etcd | share of the line, %",
      "贪婪客户端，线路 | 新任期 | 丢失的锁 | 失败的调用 | 写入次数 | p50（毫秒） | p99（毫秒） | etcd 的 p99 | graft-ts ÷ etcd | 线路份额（%）",
    ],
    rows: Object.keys(GREEDY).flatMap((kind) => ["loopback", "100mbit"].map((line) => neighboursRow(kind, line))),
  },
  degraded: {
    head: [
      "case, system | lost claims | puts carried per second | n | p50 ms | p99 ms | rate ÷ etcd | p99 ÷ etcd",
      "场景，系统 | 丢失的锁 | 每秒完成的写入 | n | p50（毫秒） | p99（毫秒） | 速率 ÷ etcd | p99 ÷ etcd",
    ],
    rows: ["far-follower", "syncs-60ms", "syncs-1200ms", "slow-leader"].flatMap((name) =>
      ["graft-ts", "etcd"].map((system) => degradedRow(name, system)),
    ),
  },
  "fan-out": {
    head: ["one change to 256 watches, ms | n | p50 | p99", "一次变更送达 256 个监听（毫秒） | n | p50 | p99"],
    rows: Object.entries({ "graft-ts": "graft-ts", etcd: "etcd", jetstream: "JetStream" }).map(([system, title]) =>
      spread(title, "neighbours", `connections, ${system}: until the last`),
    ),
  },
  growth: {
    head: [
      "size | operations per second | CPU of one, µs | largest node, MiB | follower restart, ms | lost leases",
      "规模 | 每秒操作数 | 每次操作的 CPU（微秒） | 最大节点的内存（MiB） | 跟随者重启（毫秒） | 丢失租约的次数",
    ],
    rows: [
      growth(1_000_000, "keys", "个键"),
      row(["1,000,000 keys in etcd", "etcd 中 1,000,000 个键"], "keys", [
        null,
        null,
        ["memory of the largest node, 1000000 etcd keys", "rate"],
        ["restart of a follower, 1000000 etcd keys", "p50"],
        null,
      ]),
      ...[100, 1000].map((size) => growth(size, "clients", "个客户端")),
    ],
  },
  failover: {
    head: [
      "fault | n | new leader, p50 | first write, p50 | lease, p50",
      "故障 | n | 新领导者 p50 | 首次写入 p50 | 租约 p50",
    ],
    rows: [
      fault(["worker crash", "工作线程崩溃"], "leader's worker"),
      fault("`kill -9`", "leader's process"),
      fault(["leader loses NATS", "领导者与 NATS 断开"], "connection to NATS"),
      fault(["NATS down for 100 ms", "NATS 停机 100 毫秒"], "down for 100 ms"),
      fault(["leader paused", "领导者暂停"], "leader's thread"),
      fault(["leader cannot send", "领导者发不出消息"], "is not heard"),
      fault(["leader cannot receive", "领导者收不到消息"], "does not hear"),
    ],
  },
  graft: {
    head: [
      "library, timeouts/heartbeat | new leader, p50 ms | idle CPU, % of a core",
      "库，超时/心跳 | 新领导者 p50（毫秒） | 空闲 CPU（单核 %）",
    ],
    rows: ["500-1000/100", "12-24/3"].flatMap((timing) => [besideGo("graft-ts", timing), besideGo("Go graft", timing)]),
  },
  other: {
    head: ["measurement | n | p50 | p99", "指标 | n | p50 | p99"],
    rows: [
      spread(["leadership transfer, ms", "领导权移交（毫秒）"], "transfer", "to the new leader"),
      spread(["a client's extra wait during it, ms", "移交时客户端多等的时间（毫秒）"], "transfer", "less the usual"),
      spread(["process start to first leader, ms", "从进程启动到选出领导者（毫秒）"], "election", "process start"),
      spread(["heartbeat gap, idle host, ms", "心跳间隔，主机空闲（毫秒）"], "heartbeat", "heartbeats, idle machine"),
      spread(["heartbeat gap, all cores busy, ms", "心跳间隔，核心全忙（毫秒）"], "heartbeat", "cores busy"),
      spread(["idle CPU after a minute, % of a core", "一分钟后的空闲 CPU（单核 %）"], "heartbeat", "a minute later"),
    ],
  },
  succession: {
    head: ["until the successor starts, ms | n | p50", "到继任者开始工作的时间（毫秒） | n | p50"],
    rows: [
      median(["from `kill -9`, TTL 5000", "从 `kill -9` 算起，TTL 为 5000"], "coordination", "start, TTL"),
      median(
        ["from `kill -9`, `releaseOnDisconnect`", "从 `kill -9` 算起，`releaseOnDisconnect`"],
        "coordination",
        "releaseOnDisconnect",
      ),
      median(["from the end of the drained work, SIGTERM", "从工作收尾完毕算起，SIGTERM"], "coordination", "SIGTERM"),
    ],
  },
  figure16: {
    head: [
      "timeouts | p50 | mean | max | trials with a lost term, %",
      "超时 | p50 | 均值 | 最大 | 有任期无人当选的试验（%）",
    ],
    rows: ["150-150", "150-155", "150-200", "150-300", "50-100", "12-24"].map((range) =>
      row(range, "figure16", [...fields(`${range} ms`, "p50", "mean", "max"), [`${range} ms: terms`, "rate"]]),
    ),
  },
};
