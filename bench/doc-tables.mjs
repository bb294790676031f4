/** Defines the runs behind docs/benchmarks*.md, and the figures that each table takes from them. See `write-docs.mjs`. */

/**
 * @typedef {readonly [english: string, chinese: string]} Text
 * @typedef {readonly [casePart: string, field: string]} Cell A field of the first case whose name contains `casePart`.
 * @typedef {{ label: Text, run: keyof typeof RUNS, cells: readonly Cell[] }} Row
 * @typedef {{ head: Text, rows: readonly Row[] }} Table The columns of `head` are separated by " | ".
 */

/** Maps the name of each run, which is also the folder of its results, to its arguments. */
export const RUNS = {
  crash: "failover --case crash --trials 200",
  "crash-server": "failover --case crash --trials 200 --broker nats-server",
  kill: "failover --case kill --trials 200",
  "kill-server": "failover --case kill --trials 200 --broker nats-server",
  noresponders: "failover --case crash-503 --trials 50",
  other: "failover --case pause,cut-out,cut-in,nats-lost,nats-restart --trials 8",
  timeouts:
    "failover --case crash,kill,crash-503,crash-503-idle,timeout-500,timeout-150,timeout-50,timeout-12 --trials 40",
  graft: "failover --peers graft --trials 20",
  transfer: "transfer --trials 100",
  election: "election --trials 50",
  heartbeat: "heartbeat --trials 30",
  figure16: "figure16 --trials 30",
  peers: "commit --peers etcd,jetstream --outstanding 1,256,1024 --trials 2000",
  "peers-server": "commit --peers etcd --outstanding 1,256,1024 --trials 2000 --broker nats-server",
  commit: "commit --case put,linearizable,stale --outstanding 1,16,128,1024 --connections 1 --trials 1000",
  values: "commit --value-bytes 16,4096,65536 --case put --outstanding 1,128 --connections 1 --trials 1000",
  sizes: "commit --nodes 1,3,5,7,9 --case put --outstanding 1,1024 --connections 1 --trials 1000",
  coordination: "coordination --trials 10 --broker nats-server",
  scale: "scale --nodes 3,9,25,51 --trials 3",
};

/** Maps each chart in docs/ to the run that draws it. */
export const CHARTS = {
  "bench-failover.svg": "timeouts",
  "bench-transfer.svg": "transfer",
  "bench-election.svg": "election",
  "bench-heartbeat.svg": "heartbeat",
  "bench-figure16.svg": "figure16",
  "bench-commit.svg": "commit",
  "bench-scale.svg": "scale",
};

/** @type {(casePart: string, ...names: string[]) => Cell[]} */
const fields = (casePart, ...names) => names.map((name) => [casePart, name]);

/** @type {(label: Text | string | number, run: Row["run"], cells: Cell[]) => Row} */
const row = (label, run, cells) => ({ label: Array.isArray(label) ? label : [`${label}`, `${label}`], run, cells });

/** `end` is the end of the case's title, which selects the case in a run that has several. */
const failover = (label, run, end = "") =>
  row(label, run, [
    ...fields(`${end}: to a new leader`, "n", "p50", "p99"),
    [`${end}: to the first acknowledged write`, "p50"],
    [`${end}: to its lease`, "p50"],
  ]);

const fault = (label, run, title) => failover(label, run, `${title}, 3 nodes, embedded`);

const timeouts = (range, heartbeatMs) =>
  fault([`crash, no hints, timeouts ${range}`, `崩溃，无提示，超时 ${range}`], "timeouts", `heartbeat ${heartbeatMs}`);

const besideGo = (name, timing) =>
  row([`${name}, ${timing}`, `${name}，${timing}`], "graft", [
    ...fields(`${name}: kill -9 of the leader's process to a new leader, ${timing}`, "p50", "p99"),
    [`${name}: CPU of the idle nodes, ${timing}`, "rate"],
  ]);

const spread = (label, run, casePart) => row(label, run, fields(casePart, "n", "p50", "p99"));

function peer(label, run, name, operation) {
  const load = (pressure) => `${operation}, 3 nodes, 256 B, ${pressure}`;
  return row(label, run, [
    [`${name}: ${load("1 outstanding")}`, "p50"],
    [`${name}: rate of ${load("256 outstanding on 8")}`, "rate"],
    [`${name}: ${load("256 outstanding on 8")}`, "p99"],
    [`${name}: rate of ${load("1024 outstanding on 1")}`, "rate"],
  ]);
}

const workload = (label, run, { title = "commit", nodes = 3, bytes = 256, outstanding = 128 }) =>
  row(label, run, [
    [`${title}, ${nodes} nodes, ${bytes} B, 1 outstanding`, "p50"],
    [`${title} rate, ${nodes} nodes, ${bytes} B, ${outstanding} outstanding`, "rate"],
  ]);

const nodeCosts = (nodes) =>
  row(nodes, "scale", [
    [`start to leader, ${nodes} nodes`, "rate"],
    [`crash of the leader to the next, ${nodes} nodes`, "p50"],
    [`idle CPU of the process, ${nodes} nodes`, "rate"],
    [`memory of a node, ${nodes} nodes`, "rate"],
  ]);

const logCosts = (label, log) =>
  row(label, "scale", [
    [`restart of a follower, ${log}`, "p50"],
    [`memory of a node for ${log}`, "rate"],
  ]);

/** @type {Record<string, Table>} */
export const TABLES = {
  failover: {
    head: [
      "fault | n | new leader, p50 | p99 | first write, p50 | lease, p50",
      "故障 | n | 新领导者 p50 | p99 | 首次写入 p50 | 租约 p50",
    ],
    rows: [
      failover(["worker crash", "工作线程崩溃"], "crash"),
      failover(["worker crash, nats-server", "工作线程崩溃，nats-server"], "crash-server"),
      failover("`kill -9`", "kill"),
      failover(["`kill -9`, nats-server", "`kill -9`，nats-server"], "kill-server"),
      failover(["crash, 503 hint only", "崩溃，只有 503 提示"], "noresponders"),
      fault(["leader loses NATS", "领导者与 NATS 断开"], "other", "connection to NATS"),
      fault(["NATS down for 100 ms", "NATS 停机 100 毫秒"], "other", "down for 100 ms"),
      fault(["leader paused", "领导者暂停"], "other", "leader's thread"),
      fault(["leader cannot send", "领导者发不出消息"], "other", "is not heard"),
      fault(["leader cannot receive", "领导者收不到消息"], "other", "does not hear"),
      timeouts("500-1000", 100),
      timeouts("150-300", 30),
      timeouts("50-100", 10),
      timeouts("12-24", 3),
    ],
  },
  graft: {
    head: [
      "library, timeouts/heartbeat | new leader, p50 ms | p99 ms | idle CPU, % of a core",
      "库，超时/心跳 | 新领导者 p50（毫秒） | p99（毫秒） | 空闲 CPU（单核 %）",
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
    head: ["until the successor starts, ms | n | p50 | p99", "到继任者开始工作的时间（毫秒） | n | p50 | p99"],
    rows: [
      spread(["from `kill -9`, TTL 5000", "从 `kill -9` 算起，TTL 为 5000"], "coordination", "start, TTL"),
      spread(
        ["from `kill -9`, `releaseOnDisconnect`", "从 `kill -9` 算起，`releaseOnDisconnect`"],
        "coordination",
        "releaseOnDisconnect",
      ),
      spread(["from the end of the drained work, SIGTERM", "从工作收尾完毕算起，SIGTERM"], "coordination", "SIGTERM"),
    ],
  },
  calls: {
    head: [
      "call | n | one at a time, per second | 256 at once, per second | speed-up",
      "调用 | n | 逐个调用，每秒 | 256 个并发，每秒 | 加速倍数",
    ],
    rows: ["kv.put", "node.propose"].map((call) =>
      row(`\`${call}\``, "coordination", [
        ...fields(`${call}, one at a time`, "n", "p50"),
        [`${call}, 256 at once`, "p50"],
        [`${call}, speed-up`, "p50"],
      ]),
    ),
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
  peers: {
    head: [
      "system | 1 outstanding, p50 ms | 256 on 8 connections, per second | p99 ms | 1024 on 1 connection, per second",
      "系统 | 1 个在途，p50（毫秒） | 8 个连接共 256 个在途，每秒 | p99（毫秒） | 1 个连接 1024 个在途，每秒",
    ],
    rows: [
      peer(["put: graft-ts", "写：graft-ts"], "peers", "graft-ts", "put"),
      peer(["put: graft-ts, nats-server", "写：graft-ts，nats-server"], "peers-server", "graft-ts", "put"),
      peer(["put: floor", "写：下限模型"], "peers", "floor", "put"),
      peer(["put: etcd", "写：etcd"], "peers", "etcd (synced)", "put"),
      peer(["put: JetStream, synced", "写：JetStream，每次落盘"], "peers", "JetStream (synced)", "put"),
      peer(["put: JetStream, default", "写：JetStream，默认"], "peers", "JetStream (synced every 2 min)", "put"),
      peer(["get: graft-ts", "读：graft-ts"], "peers", "graft-ts", "get"),
      peer(["get: graft-ts, nats-server", "读：graft-ts，nats-server"], "peers-server", "graft-ts", "get"),
      peer(["get: etcd", "读：etcd"], "peers", "etcd (synced)", "get"),
      peer(["get: JetStream, default", "读：JetStream，默认"], "peers", "JetStream (synced every 2 min)", "get"),
    ],
  },
  workloads: {
    head: [
      "operation | 1 outstanding, p50 ms | 128 outstanding, per second",
      "操作 | 1 个在途，p50（毫秒） | 128 个在途，每秒",
    ],
    rows: [
      workload(["linearizable read", "线性一致读"], "commit", { title: "linearizable read" }),
      workload(["stale read", "`stale` 读"], "commit", { title: "stale read" }),
      ...[16, 256, 4096, 65_536].map((bytes) =>
        workload([`put, ${bytes} B`, `写，${bytes} B`], bytes === 256 ? "commit" : "values", { bytes }),
      ),
    ],
  },
  sizes: {
    head: [
      "nodes | 1 outstanding, p50 ms | 1024 outstanding, per second",
      "节点数 | 1 个在途，p50（毫秒） | 1024 个在途，每秒",
    ],
    rows: [1, 3, 5, 7, 9].map((nodes) => workload(nodes, "sizes", { nodes, outstanding: 1024 })),
  },
  nodes: {
    head: [
      "nodes | start to leader, ms | failover, p50 ms | idle CPU, % of a core | MiB per node",
      "节点数 | 启动到选出领导者（毫秒） | 故障转移 p50（毫秒） | 空闲 CPU（单核 %） | 每节点内存（MiB）",
    ],
    rows: [3, 9, 25, 51].map(nodeCosts),
  },
  log: {
    head: [
      "log entries | follower restart, p50 ms | extra MiB per node",
      "日志条数 | 跟随者重启 p50（毫秒） | 每节点多占内存（MiB）",
    ],
    rows: [
      ...[1000, 10_000, 100_000, 300_000].map((entries) => logCosts(entries, `${entries} entries, without`)),
      logCosts(["300000, snapshot every 100000", "300000，每 100000 条一次快照"], "300000 entries, a snapshot"),
    ],
  },
};
