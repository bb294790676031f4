/** Chinese messages of `graft` itself: its overview, and what all subcommands share. */
export const GRAFT_ZH = {
  "graft.intro": "运行、使用和运维基于 NATS 的 Raft 集群。",
  "graft.more":
    "graft 命令 --help 会显示该命令的说明。\n" +
    "选项也可以来自环境变量：--data 对应 GRAFT_DATA，--nats 对应 NATS_URL，依此类推。",
  "graft.howToRestart": "节点要在它所在的主机上重启：请在那里用相同的 --data 再次运行 graft node。",
  "graft.howToUnlock": "持有者结束时锁才会释放。可用 graft locks 查看持有者，用 graft clients evict 终止它的租约。",
  "help.usageWithOperands": "用法：{program} [选项] {operands}",
  "allowed.switch": "1、true、yes 或 on；0、false、no 或 off",
  "summary.cluster": "在一个进程中运行整个集群，可观察它或注入故障",
  "summary.node": "运行一个节点",
  "summary.kv": "读取、写入和监听键值存储",
  "summary.members": "列出和移除成员，转移领导权",
  "summary.simulate": "在确定性模拟器中测试 Raft",
  "example.cluster": "试用三个节点，无需 NATS 服务器",
  "example.node": "三个节点中的一个；每个节点使用自己的目录",
  "example.kv": "写入一个键",
  "example.members": "让 n2 成为领导者",
} as const;
