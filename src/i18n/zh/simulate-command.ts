/** Chinese messages of `npm run simulate`. */
import type { SIMULATE_COMMAND_EN } from "../en/simulate-command.ts";

export const SIMULATE_COMMAND_ZH: Readonly<Record<keyof typeof SIMULATE_COMMAND_EN, string>> = {
  "simulate.help": `{program} [--seeds 数目] [--seed 种子] [--nodes 3..7] [--faults 类别] [--minutes 分钟] [--threads 线程数]
  [--trace 文件] [--json] [--lang en|zh]
{program} --app 文件 [--picture 文件] [选项]     （详见 --app --help）
{program} --sum 文件 文件 ... [--json]
{program} --mutants [选项]     （详见 --mutants --help）
{program} --replay 文件 [--trace] [--json] [--lang en|zh]
{program} --model [--depth 步数] [--states 数目] [--json] [--lang en|zh]
{program} --scenario 文件 [--seed 种子] [--trace 文件] [--json] [--lang en|zh]     （详见 --scenario --help）

  --seeds 数目     模拟的次数（默认 100）
  --seed 种子      第一次模拟的种子（默认 1）
  --nodes 数目     初始的投票成员数，3 到 7（默认由种子决定）
  --faults 类别    以哪类故障为主：{profiles}（默认由种子决定）
  --minutes 分钟   到时间后不再开始新的模拟（也可写成 1m30s 这样的时长）；不写 --seeds 时，能跑多少就跑多少
  --threads 线程数 工作线程数（默认每核一个）
  --trace 文件     只运行第一个种子，并把所有事件写入文件
  --skip 1-3,7     去掉这几个故障；--fault-ms 毫秒：此后不再出故障（也可写成 2s 这样的时长；两者都需要 --trace）
  --no-shrink      失败后不缩减用例
  --json           只输出一行 JSON 摘要
  --sum            汇总各文件末行的 JSON 摘要，便于把大批种子分几次运行
  --lang 语言      界面语言：en 或 zh（默认取自环境变量）
  --app 文件       搜索能让你的应用出错的故障（docs/zh/testing.md）
  --mutants        每次往代码里植入一个已知缺陷，检查能否被发现；需要源码仓库
  --replay 文件    回放节点的运行记录，逐步比对
  --model          穷举三个节点的选举所能到达的每个状态
  --scenario 文件  运行场景（docs/zh/reference/scenarios.md）

示例：
  {program} --seeds 1000 --nodes 5    用五个投票成员运行一千次

按 Ctrl-C：完成正在进行的模拟后停止，输出摘要和下次继续的种子，退出码为 130。
`,
  "simulate.sumHelp": `{program} --sum 文件 文件 ... [--json]

  --sum   汇总各文件末行的 JSON 摘要
  --json  以一行 JSON 输出汇总结果
`,
  "simulate.notOneOf": "--{option} {value}：应为 {allowed} 之一",
  "simulate.notWholeNumber": "--{option} {value}：应为 {min} 到 {max} 的整数",
  "simulate.notDuration.ms": "--{option} {value}：应为 {min} 到 {max} 之间的时长，例如 1m30s；不带单位的整数按毫秒计",
  "simulate.notDuration.m": "--{option} {value}：应为 {min} 到 {max} 之间的时长，例如 1m30s；不带单位的整数按分钟计",
  "simulate.needsTrace": "--skip 和 --fault-ms 必须与 --trace 文件 同用",
  "simulate.needsCheckout":
    "--mutants 需要重新构建源码，只能在源码仓库中使用。请克隆 graft-ts，执行 npm ci，然后在仓库中运行此命令。",
  "simulate.noSummary": "{path} 的末行不是模拟结果的摘要",
  "simulate.progress": "已完成 {seeds} 个种子，每秒 {rate} 个，共模拟 {hours} 小时",
  "simulate.stopped": "已停止；可用 {options} 继续",
  "simulate.traced": "种子 {seed}：已向 {path} 写入 {lines} 行",
  "simulate.failed": "种子 {seed} 失败（轨迹 {traceHash}）",
  "simulate.violation": "{checker}，第 {at} 毫秒：{what}",

  "shrink.progress": "正在缩减：已运行 {runs} 次",
  "shrink.notReproduced": "失败没有重现，无法缩减",
  "shrink.done": "经过 {runs} 次运行缩减为：{nodes} 个节点，{faultsBefore} 个故障中的 {faults} 个，{ms} 毫秒",
  "shrink.violations": "缩减后仍然存在的违规：",
  "shrink.files": "完整轨迹见 {name}.trace.txt 和 {name}.json",

  "model.help": `{program} --model [--depth 步数] [--states 数目] [--json] [--lang en|zh]

  --model        穷举三个节点的选举所能到达的每个状态：两个任期，消息可丢失、重复、乱序，
                 定时器随时可触发，每个节点可崩溃一次
  --depth 步数   从初始状态起最多经过多少个事件（默认 10）
  --states 数目  状态数超过此值就停止（默认 20000000）
  --json         只输出一行 JSON 摘要
`,
  "model.level": "{depth} 个事件：{states} 个状态",
  "model.done": "{depth} 个事件以内的全部 {states} 个状态都没有问题（共试了 {transitions} 个事件，用时 {seconds} 秒）",
  "model.complete": "此外再无可到达的状态",
  "model.cut": "检查 {states} 个状态后停止（{seconds} 秒）：{depth} 个事件以内都没有问题，更深的状态没有全部检查",
  "model.violated": "经过 {events} 个事件后违反不变式：{what}",
  "model.found": "此前检查了 {states} 个状态，用时 {seconds} 秒",
  "model.deadline": "{node} 的定时器触发",
  "model.sync": "{node} 的磁盘完成了最早的一次写入",
  "model.crash": "{node} 崩溃，有 {kept} 次写入已落盘，随后重新启动",
  "model.receive": "{from} 发出的消息到达 {node}：{what}",
  "model.stale": "（它已很久没有收到领导者的消息）",
  "model.threw": "抛出异常",

  "replay.help": `{program} --replay 文件 [--trace] [--json] [--lang en|zh]

  --replay 文件  回放运行记录里的每一步，并逐步比对
  --trace        打印每个事件及其产生的动作
  --json         只输出一行 JSON 摘要
`,
  "replay.unreadable": "{file} 无法回放：{reason}",
  "replay.header": "集群 {cluster} 的 {node}：第 {first} 到 {last} 步，共 {seconds} 秒，写于 {at}",
  "replay.fault": "当时节点已停止：{code}，{message}",
  "replay.requested": "该记录是应请求写入的，节点当时继续运行",
  "replay.same": "回放一致，逐位相同（{steps} 步，状态 {hash}）",
  "replay.effects": "第 {step} 步不同：产生的动作与记录不一致",
  "replay.exception": "第 {step} 步不同：记录与回放之中只有一方抛出异常",
  "replay.state": "第 {step} 步之后不同：内核状态与记录不一致",
  "replay.broken": "第 {step} 步违反不变式：{message}",
  "replay.line": "#{step}，{at} 毫秒：{event}",
  "replay.threw": "抛出异常：{message}",
};
