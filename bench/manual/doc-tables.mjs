/**
 * Defines the runs behind docs/reference/benchmarks.md and its translation, and the figures that each table takes from
 * them. See `write-docs.mjs`.
 */

/**
 * @typedef {readonly [english: string, chinese: string]} Text
 * @typedef {readonly [casePart: string, field: string] | null} Cell A field of the first case whose name contains `casePart`.
 * @typedef {{ label: Text, run: keyof typeof RUNS, cells: readonly Cell[] }} Row
 * @typedef {(result: import("../harness/result-file.ts").ResultFile, language: number) => string} Note
 * @typedef {{ head: Text, rows: readonly Row[], note?: Note }} Table The columns of `head` are separated by " | ". `note` gets the first run.
 */

/**
 * The comparison is divided into the cases of one client and those of many, so that each part
 * takes less than 20 minutes.
 */
const DEPLOYED = "deployed --peers etcd,jetstream,redlock,floor --runs 3 --seconds 3";

const SWEEP = "failover --case pause --election-timeout 150-300,500-1000 --nodes 3,5,7 --simulated";

/** Maps the name of each run, which is also the folder of its results, to its arguments. */
export const RUNS = {
  fleet: `${DEPLOYED} --case fleet-puts,fleet-locks,lock,fan-out`,
  deployed: `${DEPLOYED} --trials 1 --case puts,gets,memory,latency,lock-latency,large,hand-over`,
  puts: "deployed --peers etcd,jetstream --runs 3 --seconds 2 --case puts,web-puts",
  signals: "deployed --peers etcd,jetstream --runs 3 --trials 1 --case kill,stop,term",
  idle: "deployed --peers etcd,jetstream --seconds 3 --case idle",
  neighbours: "neighbours --lines 100mbit --case reads,writes,watches,resumes,burst,locks",
  degraded: "degraded",
  growth: "scale --case keys,clients --keys 1000000 --trials 1",
  failover: "failover --case crash,cut-in,nats-lost,nats-restart --trials 9",
  graft: "failover --peers graft --trials 6",
  coordination: "coordination --trials 9 --broker nats-server",
  election: "election --trials 15",
  heartbeat: "heartbeat --case idle --trials 30",
  figure16: "figure16 --case 150-150,150-155,150-200,12-24 --trials 20",
  sweep: `${SWEEP} --lang en`,
  "sweep-zh": `${SWEEP} --lang zh`,
  timing: "timing --rtt 80ms --sync 20ms --pause 700ms --live-trials 0",
};

/** Maps each chart in docs/images to the run that draws it. */
export const CHARTS = {
  "bench-deployed.svg": "deployed",
  "bench-fleet.svg": "fleet",
  "bench-sweep.svg": "sweep",
  "bench-sweep.zh.svg": "sweep-zh",
  "timing.svg": "timing",
};

/** @type {(casePart: string, ...names: string[]) => Cell[]} */
const fields = (casePart, ...names) => names.map((name) => [casePart, name]);

/** @type {(label: Text | string | number, run: Row["run"], cells: Cell[]) => Row} */
const row = (label, run, cells) => ({ label: Array.isArray(label) ? label : [`${label}`, `${label}`], run, cells });

const STORES = ["etcd", "JetStream"];
const PEERS = [...STORES, "redlock"];

/**
 * The end of each figure's title in `deployed/figures.ts`, its label, and the peers that have it. The
 * floor has these figures too.
 */
const WITH_FLOOR = [
  ["puts by 64 connections", ["puts/s, 64 connections", "每秒写入，64 个连接"]],
  ["released by 64 connections", ["free locks/s, 64 connections", "每秒获取空闲的锁，64 个连接"], ["etcd", "redlock"]],
  ["256 B, warm", ["puts/s, 256 concurrent", "每秒写入，256 个并发"]],
  ["64 KiB", ["puts/s of 64 KiB, 32 concurrent", "每秒写入 64 KiB 的值，32 个并发"]],
  ["64 connections, p50", ["change to 256 watches, p50 ms", "变更送达 256 个监听，p50（毫秒）"]],
  ["at a time, p50", ["single put, p50 ms", "逐个写入，p50（毫秒）"]],
  ["free lock at a time, p50", ["single free lock, p50 ms", "逐个获取空闲的锁，p50（毫秒）"], ["etcd", "redlock"]],
];

const WITHOUT_FLOOR = [
  ["at a time, p99", ["single put, p99 ms", "逐个写入，p99（毫秒）"]],
  ["right after the start", ["puts/s, 256 concurrent, without warm-up", "每秒写入，256 个并发，未预热"]],
  ["concurrent gets", ["gets/s, 256 concurrent", "每秒读取，256 个并发"]],
  ["16 clients", ["hand-overs/s of one lock, 16 clients", "一把锁的每秒交接，16 个客户端"], ["etcd"]],
  ["lead(), p50", ["planned hand-over of `lead()`, ms", "`lead()` 的计划内交接（毫秒）"], []],
  ["largest member", ["largest member after load, MiB", "负载之后最大成员的内存（MiB）"]],
];

const PUTS = [
  ["256 B, warm", ["puts/s, 256 concurrent", "每秒写入，256 个并发"]],
  ["one put each", ["puts/s of a web server, 256 concurrent requests", "Web 服务器的每秒写入，256 个并发请求"]],
];

const SIGNALS = [
  ["kill -9, p50", ["writer's wait at `kill -9`, ms", "`kill -9` 时写入方的等待（毫秒）"]],
  ["SIGSTOP, p50", ["writer's wait at SIGSTOP, ms", "SIGSTOP 时写入方的等待（毫秒）"]],
  ["SIGTERM, p50", ["writer's wait at SIGTERM, ms", "SIGTERM 时写入方的等待（毫秒）"]],
];

const IDLE = [
  ["an idle member", ["largest idle member, MiB", "空闲时最大成员的内存（MiB）"]],
  ["idle members", ["three idle members, % of a core", "三个空闲成员的 CPU（单核 %）"]],
];

/** @type {(title: string, ...names: string[]) => Cell[]} */
const rates = (title, ...names) => names.map((name) => [`${title}: ${name}`, "rate"]);

/** @type {(title: string) => Row["run"]} */
function runOf(title) {
  if (SIGNALS.some(([signal]) => signal === title)) return "signals";
  if (title.includes("idle")) return "idle";
  return title.includes("64 connections") || title.includes("16 clients") ? "fleet" : "deployed";
}

const peersRow = (run, [title, label, peers = STORES]) =>
  row(label, run, [
    ...rates(title, "graft-ts"),
    ...PEERS.flatMap((peer) => (peers.includes(peer) ? rates(title, peer) : null)),
  ]);

const deployedRow = (figure) => peersRow(runOf(figure[0]), figure);

const floorRow = ([title, label]) =>
  row(
    label,
    runOf(title),
    rates(title, "floor", "CPU of graft-ts", "CPU of floor", "NATS messages of graft-ts", "NATS messages of floor"),
  );

/** @type {Note} */
function peerVersions({ cases }, language) {
  const peers = PEERS.flatMap(
    (peer) => cases.find(({ name }) => name.includes(`: ${peer}`))?.name.split(": ")[1] ?? [],
  );
  const last = peers.pop();
  return [`The peers are ${peers.join(", ")} and ${last}.`, `对比系统为 ${peers.join("、")} 和 ${last}。`][language];
}

const degradedRow = (name, label) =>
  row(
    label,
    "degraded",
    [
      ["lost claims", "rate"],
      ["carried rate", "rate"],
      ["put", "p99"],
    ].flatMap(([figure, field]) => ["graft-ts", "etcd"].map((system) => [`${name}, ${system}: ${figure}`, field])),
  );

const neighboursRow = (kind, label) =>
  row(label, "neighbours", [
    ...rates(`${kind}, 100mbit, graft-ts`, "new terms", "bystander's lost claims", "bystander's failed calls"),
    ...fields(`${kind}, 100mbit, graft-ts: bystander's put`, "n", "p50", "p99"),
    [`${kind}, 100mbit, etcd: bystander's put`, "p99"],
  ]);

const growth = (size, type, chinese) =>
  row([`${size.toLocaleString("en")} ${type}`, `${size.toLocaleString("en")} ${chinese}`], "growth", [
    [`operations, ${size} ${type}`, "rate"],
    [`memory of the largest node, ${size} ${type}`, "rate"],
    [`restart of a follower, ${size} ${type}`, "p50"],
    [`lost leases, ${size} ${type}`, "rate"],
  ]);

/** `title` is the end of the case's title. */
function fault(label, title) {
  const name = `${title}, 3 nodes, embedded`;
  return row(label, "failover", [
    [`${name}: to a new leader`, "p50"],
    [`${name}: to the first acknowledged write`, "p50"],
    [`${name}: to its lease`, "p50"],
  ]);
}

const besideGo = (timing) =>
  row(
    timing,
    "graft",
    ["graft-ts", "Go graft"].map((name) => [
      `${name}: kill -9 of the leader's process to a new leader, ${timing}`,
      "p50",
    ]),
  );

const median = (label, run, casePart) => row(label, run, fields(casePart, "p50"));
const spread = (label, run, casePart) => row(label, run, fields(casePart, "n", "p50", "p99"));

/** @type {Record<string, Table>} */
export const TABLES = {
  deployed: {
    head: ["measure | graft-ts | etcd | JetStream | redlock", "指标 | graft-ts | etcd | JetStream | redlock"],
    rows: [...WITH_FLOOR, ...WITHOUT_FLOOR, ...IDLE].map(deployedRow),
    note: peerVersions,
  },
  puts: {
    head: ["measure | graft-ts | etcd | JetStream | redlock", "指标 | graft-ts | etcd | JetStream | redlock"],
    rows: PUTS.map((figure) => peersRow("puts", figure)),
    note: peerVersions,
  },
  floor: {
    head: [
      "measure | floor | CPU of graft-ts, µs | floor's | messages of graft-ts | floor's",
      "指标 | 基线 | graft-ts 的 CPU（微秒） | 基线的 CPU | graft-ts 的消息数 | 基线的消息数",
    ],
    rows: WITH_FLOOR.map(floorRow),
  },
  neighbours: {
    head: [
      "greedy load | new terms | lost claims | failed calls | n | p50 | p99 | etcd's p99",
      "贪婪负载 | 新任期 | 丢失的锁 | 失败的调用 | n | p50 | p99 | etcd 的 p99",
    ],
    rows: [
      neighboursRow("reads", ["600 large gets", "600 次大值读取"]),
      neighboursRow("writes", ["32 large puts", "32 次大值写入"]),
      neighboursRow("watches", ["a large value to 200 watches", "一个大值送达 200 个监听"]),
      neighboursRow("resumes", ["2,000 watches resume", "2,000 个监听恢复"]),
      neighboursRow("burst", ["20,000 small puts", "20,000 次小值写入"]),
      neighboursRow("locks", ["4,000 lock requests", "4,000 个加锁请求"]),
    ],
  },
  degraded: {
    head: [
      "fault | lost claims | etcd's | puts/s | etcd's | p99 ms | etcd's",
      "故障 | 丢失的锁 | etcd | 每秒写入 | etcd | p99（毫秒） | etcd",
    ],
    rows: [
      degradedRow("far-follower", ["round trip to the only follower +100 ms", "到仅存跟随者的往返 +100 毫秒"]),
      degradedRow("syncs-60ms", ["all syncs +60 ms", "所有刷盘 +60 毫秒"]),
      degradedRow("syncs-1200ms", ["all syncs +1.2 s", "所有刷盘 +1.2 秒"]),
      degradedRow("slow-leader", ["first leader's syncs +800 ms", "最初的领导者刷盘 +800 毫秒"]),
    ],
  },
  growth: {
    head: [
      "size | puts/s | largest node, MiB | follower restart, ms | lost leases",
      "规模 | 每秒写入 | 最大节点的内存（MiB） | 跟随者重启（毫秒） | 丢失租约的次数",
    ],
    rows: [growth(1_000_000, "keys", "个键"), ...[100, 1000].map((size) => growth(size, "clients", "个客户端"))],
  },
  signals: {
    head: ["measure | graft-ts | etcd | JetStream | redlock", "指标 | graft-ts | etcd | JetStream | redlock"],
    rows: SIGNALS.map(deployedRow),
  },
  failover: {
    head: ["fault | new leader | first write | lease", "故障 | 新领导者 | 首次写入 | 租约"],
    rows: [
      fault(["worker crash", "工作线程崩溃"], "leader's worker"),
      fault(["leader loses NATS", "领导者与 NATS 断开"], "connection to NATS"),
      fault(["NATS down for 100 ms", "NATS 停机 100 毫秒"], "down for 100 ms"),
      fault(["leader cannot receive", "领导者收不到消息"], "does not hear"),
    ],
  },
  graft: {
    head: ["timeouts/heartbeat | graft-ts | Go graft", "超时/心跳 | graft-ts | Go graft"],
    rows: ["500-1000/100", "12-24/3"].map(besideGo),
  },
  other: {
    head: ["measurement | n | p50 | p99", "指标 | n | p50 | p99"],
    rows: [
      spread(["process start to first leader, ms", "从进程启动到选出领导者（毫秒）"], "election", "process start"),
      spread(
        ["heartbeat gap, idle cluster, ms", "心跳间隔，集群空闲（毫秒）"],
        "heartbeat",
        "heartbeats, idle machine",
      ),
    ],
  },
  succession: {
    head: ["until the successor starts, ms | p50", "到继任者开始工作的时间（毫秒） | p50"],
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
    head: ["timeouts | p50 | mean | max", "超时 | p50 | 均值 | 最大"],
    rows: ["150-150", "150-155", "150-200", "12-24"].map((range) =>
      row(range, "figure16", fields(`${range} ms`, "p50", "mean", "max")),
    ),
  },
};
