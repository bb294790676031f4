/** The Chinese messages of the benchmark command. */
import type { BENCH_EN } from "../en/bench.ts";

export const BENCH_ZH: Readonly<Record<keyof typeof BENCH_EN, string>> = {
  help: `npm run bench -- 名称 [选项]

  deployed      三个进程加公开的客户端，并与 etcd、JetStream、redlock 对比
  neighbours    贪婪客户端旁边的普通客户端，并与 etcd 对比；一次变更送达 256 个监听
  degraded      磁盘或链路变慢时的持续写入，并与 etcd 对比
  timing        哪种选举超时和心跳间隔适合某个网络（有单独的 --help）
  quick         崩溃、卡死和心跳的初步结果（选项与 election 相同）
  election      从进程启动到选出第一个领导者
  failover      从故障发生到新领导者产生、取得租约、客户端的第一次写入得到确认
  transfer      计划内的领导权移交，以及客户端写入的中断时长
  heartbeat     心跳有多准时，空闲集群占用多少 CPU
  commit        提交与读取的延迟和吞吐
  coordination  任务在实例之间的交接
  scale         节点、键和客户端增多，日志变长时，哪些开销随之增长
  figure16      重做 Raft 论文图 16 的十条曲线
  endurance     数百万次提交期间的内存与磁盘

通用选项：
  --trials 次数       每个用例重复多少次（默认值大约跑一到六分钟；endurance 用 --commits）
  --nodes 数目        集群节点数；能按规模分别测量的项目可以写多个，用逗号隔开
  --case 名称,名称    只跑其中几个用例
  --out 目录          写出 名称.json（含全部样本），并画成 名称.svg 和 名称.png
  --against 文件      与以前写出的 JSON 逐项比较
  --json              只输出一行摘要
  --cpu-prof 目录     把各线程的性能剖析写入该目录，并列出最耗时的函数
  --lang en|zh        本说明的语言（默认取自环境变量）
  --help

部分项目的选项：
  --broker embedded|nats-server      election、failover、transfer、heartbeat、commit、coordination（embedded）
  --peers 名称,名称                  轮流测量：graft（failover）；etcd（commit、deployed、scale）；
                                     jetstream、floor（commit、deployed）；redlock（deployed）
  --rtt, --jitter, --loss, --sync, --pause, --pause-every, --election-timeout, --heartbeat, --lease
                                     election、failover、heartbeat：在指定网络上测一组配置（见 timing --help）
  --seconds 秒数                     deployed（3）、neighbours（5）、degraded（8）：每项指标测量多久
  --runs 次数                        deployed、neighbours、degraded、scale（keys、clients）：运行多次并汇总（1）
  --keys 数目,数目                   scale：存储中有多少个键（100000,1000000）
  --systems 名称,名称                neighbours：graft-ts、released、etcd、jetstream（全部）
  --lines loopback,100mbit           neighbours：每个成员的链路（两种都测）
  --released 目录                    deployed：同时测量该目录下已构建的包；neighbours：再用它作为贪婪客户端测一遍
  --outstanding 数目,数目            commit：同时有多少个请求在途（1,16,128,256,1024）
  --connections 数目,数目            commit：客户端开多少个连接（1,8）
  --value-bytes 字节,字节            commit（256）
  --commits 次数、--snapshot-every 条数    endurance

按 Ctrl-C 会有序结束，并给出已经测得的结果。
每个数字旁都有机器负载：机器同时在忙别的事情时，测得的数字说明不了什么。
各项测的是什么，见 docs/zh/reference/benchmarks.md。
`,
  "usage.noBench": "要跑哪一项？可选：{known}",
  "usage.unknownBench": "没有 {value} 这一项。可选：{known}",
  "usage.unknownBenchNear": "没有 {value} 这一项。是不是 {suggestion}？",
  "usage.extra": "{value}：一次只能跑一项",
  "usage.unknownOption": "没有选项 {value}。可用的有：{known}",
  "usage.unknownOptionNear": "没有选项 {value}。是不是 {suggestion}？",
  "usage.noValue": "{option} 后面要有值",
  "usage.noValueWanted": "{option} 后面不带值",
  "usage.badValue": "{option} {value} 不合要求，允许的是：{allowed}",
  "usage.badPath": "{option} 是空的，需要一个路径",
  "usage.oneNumber": "{option} {value}：这一项只接受一个数",
  "usage.notBesidePeers": "{option} 不能与 --peers 同用",
  "usage.oneBesidePeers": "{option} {value}：与 --peers 同用时只接受一个数",
  "usage.noPackage": "--released 需要一个已构建的 graft-ts 包所在的目录，但找不到 {file}",
  "usage.releasedTogether": "--systems 中的 released 与 --released 目录 必须同时给出",
  "usage.sentence": "{problem}。",
  "usage.foreign": "{bench} 没有选项 {option}，它属于 {owners}",
  "against.unreadable": "--against {file}：{reason}",
  "against.otherBench": "--against {file} 是 {found} 的结果，不是 {bench} 的",
  "against.otherMachine": "以前那次的机器或版本不同（{before}；现在是 {now}），比较时请留意",
  "against.otherOptions": "以前那次是 {before}，这次是 {now}，比较时请留意",
  "against.head": "与 {file}（{date}）相比：",
  "against.spread": "{name}：p50 为 {median} 倍（{medianVerdict}），p99 为 {tail} 倍（{tailVerdict}）",
  "against.rate": "{name}：{ratio} 倍（{verdict}）",
  "against.missing": "{name}：以前那次没有",
  "verdict.better": "更好",
  "verdict.worse": "更差",
  "verdict.noise": "在误差之内",
  "column.case": "测量项",
  "column.unit": "单位",
  circumstances: "负载：开始 {loadBefore}，结束 {load}；{cores} 核，{cpu}；node {node}；落盘：{sync}",
  interrupted: "中途停下，以下是已经测得的",
  written: "已写入：{files}",
  "noPicture.packages": "没有画图：需要先执行 npm install -D echarts @resvg/resvg-js dejavu-fonts-ttf",
  "noPicture.nothing": "没有画图：没有可画的内容",
  nothing: "什么也没有测到",
  "out.failed": "--out {folder}：{reason}",
  "failover.crash": "领导者的工作线程崩溃",
  "failover.kill": "领导者进程被 kill -9",
  "failover.pause": "领导者线程卡死",
  "failover.cut-out": "单向断开：领导者发不出消息",
  "failover.cut-in": "单向断开：领导者收不到消息",
  "failover.nats-lost": "领导者与 NATS 断开连接",
  "failover.crash-503": "崩溃，普通 nats-server，仅靠 503",
  "failover.crash-503-idle": "无写入时崩溃，普通 nats-server，仅靠 503",
  "failover.nats-restart": "NATS 重启，中断 {ms} 毫秒",
  "failover.timeout": "崩溃，仅靠超时 {min}-{max}，心跳 {heartbeatMs}",
  "row.afterStart": "刚启动时",
  "row.later": "一分钟后",
  "row.leader": "到选出新领导者",
  "row.lease": "到它取得租约",
  "row.write": "到第一次写入得到确认",
  "row.noticing": "阶段 1：发现故障",
  "row.voting": "阶段 2：投票",
  "row.commit": "阶段 3：首次提交",
  "row.lostTerms": "出现没有领导者的任期",
  "row.fromStart": "从进程启动到选出领导者",
  "row.fromReady": "从工作线程就绪到选出领导者",
  "row.longestWait": "写入客户端的最长等待",
  "row.usualWait": "它平时的等待",
  "row.addedWait": "两者之差",
  "row.gap": "两次心跳的间隔",
  "row.off": "与设定间隔的偏差",
  "row.changes": "领导者变更",
  "title.coldStart": "冷启动",
  "title.restart": "所有节点重启",
  "title.transfer": "领导权移交",
  "title.timeouts": "崩溃，超时 {range} 毫秒",
  "title.cpu": "空闲集群每秒的 CPU 占用",
  "title.idle": "心跳，不加额外负载",
  "title.busy": "心跳，所有核心满载",
  "term.max": "最大",
  "term.mean": "平均",
  "term.trials": "%（试验占比）",
  "term.core": "%（单核）",
  "term.changes": "次",
  "term.syncBatch": "每个节点对每批写入执行 fdatasync",
  "term.syncVote": "每次投票前执行 fdatasync",
  "term.syncNothing": "没有写入",
  group: "{title}（{nodes} 个节点，{broker}）",
  histogram: "{group}：{row}",
  fewSamples: "p50 至少需要 3 个样本，p90 需要 10 个，p99 需要 100 个。加大 --trials 可以得到更多样本。",
  measuring: "正在测量；按 Ctrl-C 可查看已有的结果",
  noNatsServer: "{name}：已跳过，PATH 中没有 nats-server",
  "against.cell": "{ratio} 倍（{verdict}）",
  "against.new": "以前那次没有",
  summary: "在本机测量选举、故障转移和心跳",
  intro:
    "在本机启动一个集群，测量它的选举和心跳，不会连接你的任何服务器。\n各用例见 docs/zh/reference/running-benchmarks.md。",
  "about.quick": "约半分钟内给出崩溃、卡死和心跳的初步结果（默认）",
  "about.failover": "选举延迟：从故障发生到选出新领导者、取得租约、完成第一次写入",
  "about.election": "冷启动：从进程启动到选出第一个领导者",
  "about.heartbeat": "心跳的间隔，以及空闲集群的 CPU 占用",
  "about.transfer": "领导权移交，以及客户端写入的中断时长",
  "about.figure16": "Raft 论文图 16 的十条曲线",
  "help.trials": "每个用例的试验次数；测心跳时为秒数",
  "help.nodes": "节点数（默认：3，figure16 为 5）",
  "help.case": "只运行 failover、heartbeat 或 figure16 的这些用例",
  "help.broker": "要启动的 NATS 服务器（默认：embedded）",
  "help.out": "把包含样本的 NAME.json 写入这个目录",
  "help.against": "与以前写出的 JSON 文件比较",
  "help.election-timeout": "选举超时的范围",
  "help.heartbeat": "心跳间隔",
  "help.lang": "消息的语言（默认取自环境变量）",
  "help.lease": "领导者租约（默认：最短超时的 60%）",
  "help.pause": "每个节点不时停顿多久",
  "help.rtt": "节点之间额外的往返时间",
  "allowed.trials": "1 到 1000000 的整数",
  "allowed.nodes": "不超过 99 的整数，测故障转移时至少为 3",
  "allowed.case": "用例名称，例如 crash,pause",
  "allowed.broker": "embedded 或 nats-server",
  "allowed.out": "目录的路径",
  "allowed.against": "由 --out 写出的 JSON 文件",
  "example.trials": "足以给出 p99 的故障转移次数",
  "example.network": "在较慢的网络上测你的超时配置",
  exit: "退出码：0 测量完成，1 失败，2 用法错误，130 被中断（仍会给出已有的结果）。",
};
