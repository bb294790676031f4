// What the benchmarks are to reach. A goal has a name in English and one in Chinese, the result that it is read from, bounds
// (`atMost` or `atLeast`), and `figures`, which is given a way to find a case by a part of its name.

const named = (part) => (find) => find(part);

/** One case's `figure`, divided by another's. */
const ratio = (figure, above, below) => (find) => ({ rate: find(above)[figure] / find(below)[figure] });

const goal = (english, chinese, key, figures, bounds) => ({ names: [english, chinese], key, figures, ...bounds });

const CRASH = "crash/failover";
const SHORT = "timeout12/failover";
const PEERS = "peers/commit";
const LEADER = named("to a new leader");
const ONE = "put, 3 nodes, 256 B, 1 outstanding";
const MANY = "3 nodes, 256 B, 256 outstanding on 8";
const MOST = "256 B, 1024 outstanding on 1";

export const GOALS = [
  goal("crash of the leader's worker: new leader, ms", "领导者的工作线程崩溃：新领导者，毫秒", CRASH, LEADER, {
    atMost: { p50: 4, p99: 20 },
  }),
  goal(
    "the same: times as fast as Go graft, p50",
    "同上：速度是 Go 版 graft 的几倍，p50",
    "graft/failover",
    named("in threads: p50 of the failover, 500"),
    { atLeast: { rate: 100 } },
  ),
  goal(
    "the same: first acknowledged write, ms",
    "同上：第一次得到确认的写入，毫秒",
    CRASH,
    named("acknowledged write"),
    { atMost: { p50: 7 } },
  ),
  goal(
    "the same: lease, ms (leaseMs and its margin are 306)",
    "同上：取得租约，毫秒（leaseMs 加余量为 306）",
    CRASH,
    named("to its lease"),
    { atMost: { p50: 316 } },
  ),
  goal(
    "kill -9 of the leader's process: new leader, ms",
    "kill -9 领导者进程：新领导者，毫秒",
    "kill/failover",
    LEADER,
    { atMost: { p50: 8, p99: 30 } },
  ),
  goal("timeouts of 12-24 ms alone: new leader, ms", "只靠 12-24 毫秒的超时：新领导者，毫秒", SHORT, LEADER, {
    atMost: { mean: 25, max: 100 },
  }),
  goal(
    "the same: terms without a leader, % of trials",
    "同上：无人当选的任期，占试验的 %",
    SHORT,
    named("without a leader"),
    { atMost: { rate: 5 } },
  ),
  goal(
    "plain nats-server, 503 alone: new leader, ms",
    "普通 nats-server，只有 503：新领导者，毫秒",
    "noresponders/failover",
    LEADER,
    { atMost: { p50: 150, p99: 300 } },
  ),
  goal(
    "planned hand-over: what it adds to a client's wait, ms",
    "计划内移交：客户端多等多久，毫秒",
    "transfer/transfer",
    named("less the usual"),
    { atMost: { p50: 2 } },
  ),
  goal(
    "cold start, process start to leader, ms",
    "冷启动，从进程启动到领导者，毫秒",
    "election/election",
    named("process start"),
    { atMost: { p50: 350 } },
  ),
  goal("commit, one client, ms", "单个客户端的一次提交，毫秒", PEERS, named(`graft-ts: ${ONE}`), {
    atMost: { p50: 0.9 },
  }),
  goal(
    "the same: times etcd's p50",
    "同上：p50 是 etcd 的几倍",
    PEERS,
    ratio("p50", `graft-ts: ${ONE}`, `etcd (synced): ${ONE}`),
    { atMost: { rate: 1.2 } },
  ),
  goal(
    "256 commits outstanding on 8 connections: times etcd's rate",
    "8 个连接上 256 个提交在途：速率是 etcd 的几倍",
    PEERS,
    named(`to etcd (synced): rate of put, ${MANY}`),
    { atLeast: { rate: 4 } },
  ),
  goal(
    "the same: times etcd's p99",
    "同上：p99 是 etcd 的几倍",
    PEERS,
    ratio("p99", `graft-ts: put, ${MANY}`, `etcd (synced): put, ${MANY}`),
    { atMost: { rate: 1 } },
  ),
  goal(
    "1024 outstanding: commits a second",
    "1024 个在途：每秒提交数",
    PEERS,
    named(`graft-ts: rate of put, 3 nodes, ${MOST}`),
    { atLeast: { rate: 70_000 } },
  ),
  goal(
    "the same: share of the floor's rate",
    "同上：与下限模型的速率之比",
    PEERS,
    named(`to floor: rate of put, 3 nodes, ${MOST}`),
    { atLeast: { rate: 0.6 } },
  ),
  goal(
    "256 linearizable reads outstanding on 8 connections: times etcd's rate",
    "8 个连接上 256 个线性一致读在途：速率是 etcd 的几倍",
    PEERS,
    named(`to etcd (synced): rate of get, ${MANY}`),
    { atLeast: { rate: 4 } },
  ),
  goal(
    "idle cluster, a minute after its start, % of a core",
    "空闲集群，启动一分钟之后，占一个核心的 %",
    "heartbeat/heartbeat",
    named("a minute later"),
    { atMost: { mean: 3 } },
  ),
  goal(
    "9 nodes: share of the commits a second of 3",
    "9 个节点：每秒提交数与 3 个节点之比",
    "sizes/commit",
    ratio("rate", `rate, 9 nodes, ${MOST}`, `rate, 3 nodes, ${MOST}`),
    { atLeast: { rate: 0.5 } },
  ),
];
