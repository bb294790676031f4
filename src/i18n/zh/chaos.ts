/** Chinese messages of chaos runs and of the sentinel. */
export const CHAOS_ZH = {
  "usage.needsChaos": "{option} 要与 --chaos 同用：请一并给出 --chaos gentle、rough、brutal 或 greedy。",
  "usage.missingOption": "缺少 {option}，它没有默认值。",
  "allowed.chaos": " gentle、rough、brutal 或 greedy",
  "allowed.seed": " 0 到 999999999 的整数",
  "allowed.history": "要写入的文件",
  "help.chaos": "在客户端读写、检查器监视的同时随机注入故障；最后解除所有故障并给出结论",
  "help.seed": "--chaos 的种子，决定制造哪些故障：种子相同，计划相同（默认随机，并会显示）",
  "help.history": "把 --chaos 客户端的请求和结果写入此文件，每行一个 JSON 对象",
  "help.sentinel": "不启动任何节点：只在 --nats 上旁听一个集群，指出违反 Raft 规则之处",

  "chaos.begins": "混沌测试 {level}，种子 {seed}：客户端开始写入，故障随即开始",
  "chaos.calm": "故障已全部解除；等待每个节点应用全部日志，然后读回已确认的写入，再写入一个新键",
  "chaos.violation": "违规，{checker}：{what}",
  "chaos.ok": "结论：没有违规",
  "chaos.violated": "结论：{count} 处违规",
  "chaos.summary":
    "{level}，种子 {seed}，{duration}：{operations} 次操作（其中 {unknown} 次结果不明），{faults} 次故障，领导者更替 {leaderChanges} 次；最长 {outage} 没有写入得到确认",
  "chaos.coordination":
    "锁与选举：授予 {grants} 次，持锁写入 {fencedWrites} 次，另有 {refusedWrites} 次因迟到被拒绝；监听者共收到 {changes} 个变更，其中 {expiries} 个是过期",
  "chaos.warning": "警告：{warning}",
  "chaos.noFault":
    "没有注入任何故障，因此这次运行不能说明集群在故障下的表现。请延长运行时间（durationMs 或 --duration），或改用更激烈的级别。",
  "chaos.noOperation":
    "客户端没有执行任何操作，因此没有检查到它们的读写。请延长运行时间（durationMs 或 --duration），不要刚开始就停止。",
  "chaos.historyCut": "历史文件中途无法继续写入，内容不全：{reason}",
  "chaos.again": "重现同样的故障：--chaos {level} --seed {seed}",

  "sentinel.intro":
    "在 NATS 上旁听一个集群而不参与其中，指出违反 Raft 规则之处：同一任期有两个领导者、重复投票、任期或提交位置倒退、已提交的日志不一致。",
  "sentinel.example": "对运行中的集群检查一小时",
  "sentinel.exit":
    "直到 Ctrl-C，或到 --duration 为止。退出码：0 没有违规，1 有违规、没有读到任何消息或发生其他错误，2 用法有误。",
  "sentinel.protocol": "集群所用的协议；graft：Go 库的协议，只有选举",
  "sentinel.listens": "正在 {nats} 上旁听 {name}",
  "sentinel.notPermitted":
    "该 NATS 用户无权在 {server} 上旁听节点：{reason}。graft nats-config 输出的用户都不能运行哨兵。请检查 --name，或者在集群的账户中添加一个有权订阅 {observedSubjects} 的用户。",
  "sentinel.breach": "违规，{law}：{what}",
  "sentinel.noReader": "已经没有程序在读取输出，哨兵因此停止。",
  "sentinel.nothing":
    "没有收到任何消息，因此什么也没有检查：这个名称的集群在运行吗？请检查 --name、--nats 和 --protocol，或延长旁听时间。",
  "sentinel.needsKey": "无法解析的消息没有得到检查。如果集群使用了密钥，请通过 --cluster-key-file 提供。",
  "sentinel.otherKey":
    "无法解析的消息没有得到检查。请确认 --cluster-key-file 中是该集群的密钥；集群没有密钥时，请去掉这个选项。",
  "sentinel.summary":
    "{breaches} 处违规；共收到 {frames} 条消息，{leaders} 个领导者，最高任期 {term}，已提交到第 {index} 条日志，比对节点已应用内容 {comparisons} 次；{unreadable} 条消息无法解析，断开连接 {gaps} 次",
} as const;
