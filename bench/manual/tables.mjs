/** The tables of docs/reference/benchmarks.md and of the README, and the figures that each takes from the runs. */

/**
 * @typedef {readonly [english: string, chinese: string]} Text
 * @typedef {import("./runs.mjs").Run} Run
 * @typedef {(cases: import("./runs.mjs").Case[]) => number | null | undefined} Cell Null stands for a dash, and
 *   undefined for a figure that the results lack.
 * @typedef {{ label: Text, run: Run, cells: readonly Cell[] }} Row
 * @typedef {{ head: Text, rows: readonly Row[], isExcerpt?: boolean }} Table " | " separates the columns of `head`.
 */

/** With fewer samples, the 99th percentile is merely the maximum. */
const P99_SAMPLES_MIN = 100;

/** @type {Cell} */
const NONE = () => null;

/**
 * Returns cells for fields of the first case whose name contains `casePart`.
 * @type {(casePart: string, ...fields: string[]) => Cell[]}
 */
const fieldsOf = (casePart, ...fields) =>
  fields.map((field) => (cases) => {
    const found = cases.find(({ name }) => name.includes(casePart));
    return field === "p99" && found?.n < P99_SAMPLES_MIN ? null : found?.[field];
  });

/** @type {(title: string, ...names: string[]) => Cell[]} */
const ratesOf = (title, ...names) => names.flatMap((name) => fieldsOf(`${title}: ${name}`, "rate"));

/**
 * Returns cells for fields of a line that a script has printed. The first line is 0.
 * @type {(line: number, ...fields: string[]) => Cell[]}
 */
const printed = (line, ...fields) => fields.map((field) => (lines) => lines[line]?.[field]);

/** @type {(label: Text | string, run: Run, cells: Cell[]) => Row} */
const row = (label, run, cells) => ({ label: typeof label === "string" ? [label, label] : label, run, cells });

const STORES = ["etcd", "JetStream"];
const LOCKS = ["etcd", "redlock"];
const PEERS = [...STORES, "redlock"];

/**
 * The figures of `deployed`. `title` is the end of a title in `deployed/figures.ts`. `peers` have the figure too, and
 * are the stores by default.
 * @type {Record<string, { run: Run, title: string, label: Text, peers?: string[] }>}
 */
const DEPLOYED = {
  kill: {
    run: "signals",
    title: "kill -9, p50",
    label: ["a writer's wait when the leader crashes (`kill -9`), ms", "领导者崩溃（`kill -9`）时写入方的等待（毫秒）"],
  },
  stop: {
    run: "signals",
    title: "SIGSTOP, p50",
    label: ["a writer's wait when the leader freezes (SIGSTOP), ms", "领导者冻结（SIGSTOP）时写入方的等待（毫秒）"],
  },
  term: {
    run: "signals",
    title: "SIGTERM, p50",
    label: ["a writer's wait when the leader stops (SIGTERM), ms", "领导者正常停止（SIGTERM）时写入方的等待（毫秒）"],
  },
  puts: { run: "client", title: "256 B, warm", label: ["puts/s, 256 concurrent", "每秒写入，256 个并发"] },
  firstPuts: {
    run: "client",
    title: "right after the start",
    label: ["puts/s, 256 concurrent, without warm-up", "每秒写入，256 个并发，未预热"],
  },
  webPuts: {
    run: "client",
    title: "one put each",
    label: ["puts/s of a web server, 256 concurrent requests", "Web 服务器的每秒写入，256 个并发请求"],
  },
  fleetPuts: {
    run: "fleet",
    title: "puts by 64 connections",
    label: ["puts/s, 64 connections", "每秒写入，64 个连接"],
  },
  largePuts: {
    run: "client",
    title: "64 KiB",
    label: ["puts/s of 64 KiB, 32 concurrent", "每秒写入 64 KiB 的值，32 个并发"],
  },
  gets: { run: "client", title: "concurrent gets", label: ["gets/s, 256 concurrent", "每秒读取，256 个并发"] },
  putP50: { run: "client", title: "put at a time, p50", label: ["single put, p50 ms", "逐个写入，p50（毫秒）"] },
  putP99: { run: "client", title: "put at a time, p99", label: ["single put, p99 ms", "逐个写入，p99（毫秒）"] },
  fanOut: {
    run: "fleet",
    title: "64 connections, p50",
    label: ["change to 256 watches, p50 ms", "变更送达 256 个监听，p50（毫秒）"],
  },
  fleetLocks: {
    run: "fleet",
    title: "released by 64 connections",
    label: ["free locks taken and released per second, 64 connections", "每秒获取并释放空闲的锁，64 个连接"],
    peers: LOCKS,
  },
  lockP50: {
    run: "client",
    title: "free lock at a time, p50",
    label: ["single free lock, p50 ms", "逐个获取空闲的锁，p50（毫秒）"],
    peers: LOCKS,
  },
  lock: {
    run: "fleet",
    title: "16 clients",
    label: ["hand-overs/s of one lock, 16 clients", "一把锁的每秒交接，16 个客户端"],
    peers: ["etcd"],
  },
  memory: {
    run: "client",
    title: "largest member",
    label: ["largest member after load, MiB", "负载之后最大成员的内存（MiB）"],
  },
  idleMemory: {
    run: "idle",
    title: "an idle member",
    label: ["largest idle member, MiB", "空闲时最大成员的内存（MiB）"],
  },
  idleCpu: {
    run: "idle",
    title: "idle members",
    label: ["three idle members, % of a core", "三个空闲成员的 CPU（单核 %）"],
  },
};

/** @type {(columns: string[], figures: string[]) => Table} */
function besidePeers(columns, figures) {
  const systems = ["graft-ts", ...columns].join(" | ");
  const rows = figures.map((figure) => {
    const { run, title, label, peers = STORES } = DEPLOYED[figure];
    const cells = columns.flatMap((peer) => (peers.includes(peer) ? ratesOf(title, peer) : NONE));
    return row(label, run, [...ratesOf(title, "graft-ts"), ...cells]);
  });
  return { head: [`measure | ${systems}`, `指标 | ${systems}`], rows };
}

/**
 * `title` is the end of the case's title.
 * @type {(label: Text, title: string) => Row}
 */
function faultRow(label, title) {
  const ends = ["to a new leader", "to the first acknowledged write", "to its lease"];
  const cells = ends.flatMap((end) => fieldsOf(`${title}, 3 nodes, embedded: ${end}`, "p50"));
  return row(label, "failover", cells);
}

/** @type {(timing: string) => Row} */
function goGraftRow(timing) {
  const title = `kill -9 of the leader's process to a new leader, ${timing}`;
  const cells = ["graft-ts", "Go graft"].flatMap((name) => fieldsOf(`${name}: ${title}`, "p50"));
  return row(timing, "go-graft", cells);
}

/** @type {(label: Text, casePart: string) => Row} */
const successionRow = (label, casePart) => row(label, "succession", fieldsOf(casePart, "p50"));

/** @type {(kind: string, label: Text) => Row} */
const neighboursRow = (kind, label) =>
  row(label, "neighbours", [
    ...ratesOf(`${kind}, 100mbit, graft-ts`, "new terms", "bystander's lost claims", "bystander's failed calls"),
    ...fieldsOf(`${kind}, 100mbit, graft-ts: bystander's put`, "n", "p50", "p99"),
    ...fieldsOf(`${kind}, 100mbit, etcd: bystander's put`, "p99"),
  ]);

/** @type {(name: string, label: Text) => Row} */
function degradedRow(name, label) {
  const ofBoth = (figure, field) =>
    ["graft-ts", "etcd"].flatMap((system) => fieldsOf(`${name}, ${system}: ${figure}`, field));
  return row(label, "degraded", [
    ...ofBoth("lost claims", "rate"),
    ...ofBoth("carried rate", "rate"),
    ...ofBoth("put", "p99"),
  ]);
}

/** @type {(label: string, run: Run) => Row} */
const schedulesRow = (label, run) =>
  row(label, run, [
    ...["n", "p50", "p99", "max"].map((field) => (lines) => lines[0].lateMs[field]),
    (lines) => lines[0].tickCpuMs / 1000,
    ...printed(0, "idleCpuPercent", "replicaMib"),
  ]);

/** @type {(size: number, type: string, chinese: string) => Row} */
const growthRow = (size, type, chinese) =>
  row([`${size.toLocaleString("en")} ${type}`, `${size.toLocaleString("en")} ${chinese}`], "growth", [
    ...fieldsOf(`operations, ${size} ${type}`, "rate"),
    ...fieldsOf(`memory of the largest node, ${size} ${type}`, "rate"),
    ...fieldsOf(`restart of a follower, ${size} ${type}`, "p50"),
    ...fieldsOf(`lost leases, ${size} ${type}`, "rate"),
  ]);

/**
 * The filling also ends at the quota. Such a run does not show how much fits into the memory, so it has no figures.
 * @type {(label: Text | string, run: Run) => Row}
 */
function memoryRow(label, run) {
  const cellOf = (field) => (lines) => lines.find(({ refusedBy }) => refusedBy === "memory")?.[field];
  return row(label, run, ["limitMib", "keys", "storeMib", "peakMib"].map(cellOf));
}

/** @type {(label: Text, run: Run) => Row} */
const typedRow = (label, run) =>
  row(label, run, printed(0, "n", "p50Ms", "p99Ms", "cpuPerCommandMs", "heapMib", "restartCpuMs"));

/** @type {(label: Text | string, line: number) => Row} */
const changeRow = (label, line) =>
  row(label, "change", printed(line, "n", "p50Ms", "p99Ms", "nodesCpuPerChangeMs", "clientsCpuPerChangeMs"));

/** @type {(label: Text | string, line: number) => Row} */
const commandsRow = (label, line) =>
  row(label, "commands", printed(line, "n", "commandsPerSecond", "p50Ms", "p99Ms", "resultsPerSecondEach"));

/** @type {Record<string, Table>} */
export const TABLES = {
  readme: { ...besidePeers(PEERS, ["kill", "stop", "puts", "fleetPuts", "putP50", "fleetLocks"]), isExcerpt: true },
  signals: besidePeers(STORES, ["kill", "stop", "term"]),
  failover: {
    head: ["fault | new leader | first write | lease", "故障 | 新领导者 | 首次写入 | 租约"],
    rows: [
      faultRow(["worker crash", "工作线程崩溃"], "leader's worker"),
      faultRow(["leader loses NATS", "领导者与 NATS 断开"], "connection to NATS"),
      faultRow(["NATS down for 100 ms", "NATS 停机 100 毫秒"], "down for 100 ms"),
      faultRow(["leader cannot receive", "领导者收不到消息"], "does not hear"),
    ],
  },
  "go-graft": {
    head: ["timeouts/heartbeat | graft-ts | Go graft", "超时/心跳 | graft-ts | Go graft"],
    rows: ["500-1000/100", "12-24/3"].map(goGraftRow),
  },
  succession: {
    head: ["until the successor starts, ms | p50", "到继任者开始工作的时间（毫秒） | p50"],
    rows: [
      successionRow(["from `kill -9`, TTL 5000", "从 `kill -9` 算起，TTL 为 5000"], "start, TTL"),
      successionRow(
        ["from `kill -9`, `releaseOnDisconnect`", "从 `kill -9` 算起，`releaseOnDisconnect`"],
        "releaseOnDisconnect",
      ),
      successionRow(["from the end of the drained work, SIGTERM", "从工作收尾完毕算起，SIGTERM"], "SIGTERM"),
    ],
  },
  figure16: {
    head: ["timeouts | n | p50 | mean | max", "超时 | n | p50 | 均值 | 最大"],
    rows: ["150-150", "150-155", "150-200", "12-24"].map((range) =>
      row(range, "figure16", fieldsOf(`${range} ms`, "n", "p50", "mean", "max")),
    ),
  },
  store: besidePeers(STORES, [
    "puts",
    "firstPuts",
    "webPuts",
    "fleetPuts",
    "largePuts",
    "gets",
    "putP50",
    "putP99",
    "fanOut",
  ]),
  locks: besidePeers(LOCKS, ["fleetLocks", "lockP50", "lock"]),
  resources: besidePeers(STORES, ["memory", "idleMemory", "idleCpu"]),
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
  schedules: {
    head: [
      "system | n | p50 | p99 | last | CPU of the tick, s | idle CPU, % | replica, MiB",
      "系统 | n | p50 | p99 | 最晚 | 该触发点的 CPU（秒） | 空闲 CPU（%） | 实例内存（MiB）",
    ],
    rows: [schedulesRow("graft-ts", "schedules"), schedulesRow("BullMQ", "bullmq")],
  },
  growth: {
    head: [
      "size | puts/s | largest node, MiB | follower restart, ms | lost leases",
      "规模 | 每秒写入 | 最大节点的内存（MiB） | 跟随者重启（毫秒） | 丢失租约的次数",
    ],
    rows: [growthRow(1_000_000, "keys", "个键"), ...[100, 1000].map((size) => growthRow(size, "clients", "个客户端"))],
  },
  memory: {
    head: [
      "value | limit, MiB | keys | quota used, MiB | peak memory, MiB",
      "值 | 上限（MiB） | 键数 | 已用配额（MiB） | 内存峰值（MiB）",
    ],
    rows: [
      memoryRow("100 B", "memory-small"),
      memoryRow("1 kB", "memory-medium"),
      memoryRow("100 kB", "memory-large"),
      memoryRow(["200 KiB, then overwritten", "200 KiB，随后覆盖写入"], "memory-overwritten"),
    ],
  },
  typed: {
    head: [
      "command | n | p50 | p99 | CPU of a command | heap | CPU of a restart",
      "命令 | n | p50 | p99 | 每条命令的 CPU | 堆 | 重启的 CPU",
    ],
    rows: [
      typedRow(["adds to a counter", "给计数器加一"], "counter"),
      typedRow(["changes a record in a map of 1,000", "修改映射中的一条记录，共 1,000 条"], "map-small"),
      typedRow(["changes a record in a map of 100,000", "修改映射中的一条记录，共 100,000 条"], "map-medium"),
      typedRow(["changes a record in a map of 1,000,000", "修改映射中的一条记录，共 1,000,000 条"], "map-large"),
      typedRow(["pushes and shifts in a queue of 1,000", "向队列加入一条、取出一条，共 1,000 条"], "queue-small"),
      typedRow(["pushes and shifts in a queue of 100,000", "向队列加入一条、取出一条，共 100,000 条"], "queue-medium"),
      typedRow(
        ["pushes and shifts in a queue of 1,000,000", "向队列加入一条、取出一条，共 1,000,000 条"],
        "queue-large",
      ),
      typedRow(
        ["Redis: changes a record in a hash of 1,000,000", "Redis：修改哈希中的一条记录，共 1,000,000 条"],
        "map-redis",
      ),
    ],
  },
  change: {
    head: [
      "live queries | n | p50 | p99 | CPU of the nodes | CPU of the clients",
      "实时查询 | n | p50 | p99 | 节点的 CPU | 客户端的 CPU",
    ],
    rows: [
      changeRow("1", 0),
      changeRow(["100 different ones", "100 个不同的"], 1),
      changeRow(["1,000 different ones", "1,000 个不同的"], 2),
      changeRow(["1,000 equal ones", "1,000 个相同的"], 3),
      changeRow(["10 in each of 100 clients", "100 个客户端各 10 个"], 4),
    ],
  },
  commands: {
    head: [
      "live queries | n | commands/s | p50 ms | p99 ms | results/s of each live query",
      "实时查询 | n | 每秒命令数 | p50（毫秒） | p99（毫秒） | 每个实时查询每秒的结果数",
    ],
    rows: [
      commandsRow(["none", "无"], 0),
      commandsRow("1", 1),
      commandsRow(["1,000 in one client", "一个客户端 1,000 个"], 2),
      commandsRow(["10 in each of 100 clients", "100 个客户端各 10 个"], 3),
    ],
  },
  seed: {
    head: ["measure | n | p50 | p99", "指标 | n | p50 | p99"],
    rows: [row(["CPU time, ms", "CPU 时间（毫秒）"], "seed", printed(0, "n", "p50Ms", "p99Ms"))],
  },
};
