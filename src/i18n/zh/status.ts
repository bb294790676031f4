/** Chinese messages of `graft status`. */
export const STATUS_ZH = {
  intro: "向集群的每个节点查询状态，因此没有领导者时也能使用。",
  "help.watch": "每秒查询一次，直到按下 Ctrl-C",
  "help.timeout": "等待未应答节点的时长，最多 60s",
  example: "持续查看集群 billing",
  exit: "退出码：0 集群健康，3 集群不健康，1 无法连接 NATS 或该用户被拒绝，2 用法错误。",
  notPermitted:
    "该用户无权查询状态。运维用户需要能发布到 graft.{cluster}.operator.>，并订阅 graft-operator.{cluster}.>；参见 examples/nats-server.conf。",

  "state.healthy": "集群 {cluster} 健康。{leader} 是任期 {term} 的领导者。",
  "state.healthyWith": "集群 {cluster} 健康，但有 {counts}。{leader} 是任期 {term} 的领导者。",
  "state.withCounts": "{verdict}节点报告了 {counts}。",
  "state.degraded": "集群 {cluster} 有领导者，多数派也在线，但有问题需要处理。{leader} 是任期 {term} 的领导者。",
  "state.noLeader": "集群 {cluster} 的多数投票成员有应答，但没有领导者。",
  "state.noQuorum": "集群 {cluster} 失去了多数派：应答的投票成员太少，无法接受写入。",
  "state.forming": "集群 {cluster} 正在组建：节点在等待其他节点。",
  "state.noAnswer": "集群 {cluster} 没有节点按时应答。节点可能已冻结、过载，或没有回复的权限。",
  "state.noCluster":
    "此 NATS 服务器上没有名为 {cluster} 的集群，或者它的节点已全部停止。请检查 --name 和 --nats。如果节点正在运行，请确认 NATS 的权限（包括叶节点的权限）允许运维请求到达节点。",

  "joiners.alone": "集群 {cluster} 没有任何成员应答。以下节点没有数据，只是在等待加入（--join）：{nodes}。",
  "joiners.keyAdvice":
    "它们收到了集群密钥不同的消息，因此成员可能仍在运行。请先给所有节点指定相同的 --cluster-key-file。",
  "joiners.advice":
    "请用原来的数据目录启动各成员，并检查存储卷是否已挂载。成员在加载数据期间不会应答。如果目录已经丢失，请看 docs/zh/recovery.md 的“从备份恢复”。",

  "missing.majority": "集群 {cluster} 无法接受写入：能保存数据的投票成员太少。",
  "missing.stuckChange": "集群 {cluster} 无法接受写入：成员变更卡住了。变更需要新旧两组投票成员各自的多数派。",
  "missing.stalled":
    "集群 {cluster} 的成员变更和所有写入都在等待 {nodes} 上缓慢或卡死的磁盘。如果一直如此，请看 docs/zh/recovery.md 的“成员变更卡住了”。",
  "missing.down": "没有应答：{nodes}。请用各自原来的数据目录启动。",
  "missing.dataLost": "正在运行，但没有该成员原来的数据目录，因此不能投票：{nodes}。请放回原来的目录。",
  "missing.majorityAdvice": "如果多数派已永久丢失，请使用 graft rescue，见 docs/zh/recovery.md 的“用幸存节点抢救”。",
  "missing.stuckChangeAdvice": "如果无法做到，请使用 graft rescue，见 docs/zh/recovery.md 的“成员变更卡住了”。",

  "unreached.leader":
    "通过这台 NATS 服务器得不到集群 {cluster} 的领导者的应答。据 {nodes} 报告，{leader} 是任期 {term} 的领导者。",
  "unreached.advice":
    "除非 {leader} 刚刚发生故障，否则请检查 NATS 服务器之间的路由，以及各服务器的配置是否一致。可以用 --nats 逐台查询，对比结果。",
  "unreached.noQuorum": "如果没有应答的节点（{nodes}）确实已经宕机，集群就没有多数派，写入已经停止。",
  "unreached.followers":
    "领导者能收到 {nodes} 的消息，但通过这台 NATS 服务器得不到应答。除非节点刚刚启动，否则请检查 NATS 服务器之间的路由，以及各服务器的配置是否一致、是否向节点开放了运维主题。",

  "down.since": "{node} 自 {since} 起没有应答过领导者，至今已有 {time}。",
  "down.sinceElection":
    "{node} 最晚自 {since} 起就没有应答，至今至少已有 {time}。现任领导者当选以来没有收到过它的消息。",
  "down.holds": "{node} 使以下命令无法执行：{names}。请用包含相应命令的状态机启动它，或将它移出集群。",
  lastQuorum: "{nodes} 目前不可用，再有一个节点故障，写入就会停止。在停止或替换其他节点之前，请先恢复 {nodes}。",
  "cutOff.nats":
    "其他成员能联系上领导者，{node} 却联系不上。如果一直如此，请检查它与 NATS 的连接，以及它所连 NATS 服务器的路由和配置。",
  "cutOff.keyOrNats":
    "其他成员能联系上领导者，{node} 却联系不上。它启动以来丢弃过消息，可能是集群密钥不同或没有配置密钥：请对比它与其他成员的 --cluster-key-file。如果一致，请检查它与 NATS 的连接，以及它所连 NATS 服务器的路由和配置。",

  "clusters.several": "有 {count} 个集群以 {cluster} 这个名称应答。",
  "clusters.one": "  {clusterId}：投票成员 {voters}；{leadership}；节点最长已运行 {time}",
  "clusters.server": "    {node} 连接的 NATS 服务器是 {server}",
  "clusters.leads": "{leader} 是任期 {term} 的领导者",
  "clusters.noLeader": "没有领导者",
  "clusters.noQuorum": "没有多数派",
  "clusters.advice":
    "每个集群都可能已经接受了写入，并授予了同一把锁。只要两个集群都有领导者，新的客户端就会被拒绝。请查明哪个集群才该在这里运行，然后停止其余节点，并保留它们的数据目录：有些写入可能只存在于其中。",
  "clusters.described": "本状态的其余内容描述的是 {clusterId}。",
  "clusters.restored":
    "本状态的其余内容描述的是 {clusterId}：它是恢复或抢救出来的，只要不是误启动的副本，就取代了 {others}。",
  "clusters.heading": "集群 {clusterId}：",
  "clusters.none": "尚未加入任何集群：",

  "expected.lost":
    "有客户端一直在请求另一个同名集群（ID 为 {expected}），已持续 {time}。本集群拒绝了这些请求，也没有那个集群的数据，可能是在空目录上重新组建的。请先找到原来的数据目录或备份，再重启这些客户端，参见 docs/zh/recovery.md 的“集群被重新组建”。",
  "expected.replaced":
    "有客户端一直在请求集群 {expected} 并遭到拒绝，已持续 {time}。本集群是恢复或抢救出来的，只要不是误启动的副本，就取代了那个集群。请重启这些客户端；若指定了 clusterId，请一并更正。",

  "stranger.cluster":
    "以下节点是另一个同名集群（{otherId}）遗留的，该集群已没有多数派：{nodes}。请停止这些进程，防止它们再次启动，并保留其数据目录。id 相同的成员应继续运行。但请先排除另一种情况：下面的集群才是误入的，而真正的集群只是其他投票成员宕机了。",
  "stranger.former":
    "以下节点运行在已被移除或替换的成员的数据目录上：{nodes}。请停止这些进程，并防止它们再次启动。id 相同的成员应继续运行。",

  "column.node": "节点",
  "column.role": "角色",
  "column.term": "任期",
  "column.applied": "已应用",
  "column.lag": "落后",
  "column.version": "版本",
  "column.log": "日志",
  "column.state": "状态",

  "node.ready": "就绪",
  "node.alarm": "就绪，但有告警",
  "node.diskFull": "磁盘已满",
  "node.down": "无应答",
  "node.otherCluster": "属于另一个同名集群",
  "node.starting": "正在启动",
  "node.disconnected": "未连接",
  "node.forming": "等待组建或加入",
  "node.notMember": "不是成员",
  "node.noLeader": "联系不上领导者",
  "node.catchingUp": "正在追赶",
  "node.diskHung": "磁盘卡死",
  "node.stopping": "正在停止",
  "node.stopped": "已停止",
  "node.unresponsive": "无响应",

  limited: "无法获取 {nodes} 的详情和告警：状态查询没有得到应答。如果持续如此，请确认该节点的 NATS 权限包含运维主题。",
  waits: "{node}：{wait}",
  clusterId: "集群 ID：{clusterId}",
  store: "存储：{usage}",
  storeEmpty: "存储：没有数据",
  machine: "状态机：{size}",
  "machine.commands":
    "状态机在日志中记录的是命令，重启时会重新执行。在升级完成、本提示消失之前，请不要修改处理函数，并保持其确定性。",
  "machine.waits": "所有成员都带上状态机（--state-machine FILE）运行后，状态机才会启用。",
  namespace: "命名空间 {namespace}：{usage}",
  moreLines: "还有 {count} 行显示不下，可用不带 --watch 的 graft status 查看。",
  moreNamespaces: "其余 {count} 个可用 graft namespaces 查看。",
  namespacesRefused: "命名空间不可用：NATS 不允许 {node} 订阅 {subject}。所需权限可用 graft nats-config 生成。",
  "usage.size": "大小 {size}",
  "usage.sizeOfQuota": "大小 {size}，配额 {quota}",
  "count.keys": "键 {count} 个",
  "count.leases": "租约 {count} 个",
  "count.holders": "已持有的锁 {count} 个",
  "count.schedules": "定时任务 {count} 个",
  "count.shards": "分片 {count} 个",
  "count.separator": "，",
  "count.alarms": "{count} 条告警",
  "count.warnings": "{count} 条注意事项",
  "count.and": "和 ",
  jobs: "任务：{counts}",
  jobsUnknown: "任务：未知。被询问的节点未能及时应答。",
  lastChange: "最近一次领导者变更：{time}，{why}",
  "memory.use":
    "{node} 已用掉内存预算的 {percent}%（堆 {heap}，上限 {heapLimit}；常驻内存 {resident}，上限 {residentLimit}）。",
  "memory.warning": "{use}达到 100% 时，存储将拒绝增长。",
  "memory.alarm": "{text}{use}",
  alarm: "告警：{text}",
  "alarm.diskFull": "{node} 的磁盘已满。请释放该节点的磁盘空间。",
  "alarm.diskSlow":
    "{node} 的磁盘很慢，或者该节点的 CPU 不足：一次同步已耗时 {time}。如果它的事件循环也有延迟（graft_event_loop_delay_seconds），请给它更多 CPU；否则请检查它的存储卷是否被限流或与其他程序共用。",
  "alarm.diskSlow.disk":
    "{node} 的磁盘很慢：一次同步已耗时 {time}，而它的事件循环没有延迟。请检查它的存储卷是否被限流或与其他程序共用。",
  "alarm.diskSlow.cpu":
    "{node} 的 CPU 不足：一次同步已耗时 {time}，它的事件循环有 {percent}% 的时间被耽搁。请给它更多 CPU；如果 CPU 尚有富余，请检查状态机是否太慢。",
  "alarm.diskSlow.handler":
    "{node} 的一次同步已耗时 {time}，同时它的事件循环有 {percent}% 的时间被耽搁，主要是因为处理函数，其中耗时最多的是{handler}。请让这个处理函数更快；如果告警仍在，再检查该节点的存储卷。",
  "alarm.leaseTooShort.handler":
    "多数节点要 {time} 才能应答 {node}，导致领导者的租约反复失效。它的事件循环有 {percent}% 的时间被耽搁，主要是因为处理函数，其中耗时最多的是{handler}。请让这个处理函数更快。",
  "handler.command": "命令 {name}",
  "handler.query": "查询 {name}",
  "alarm.diskHung":
    "{node} 的磁盘卡死：一次同步过了 {time} 仍未结束。请先启动已停止的投票成员，再修复它的存储卷或替换该节点。",
  "alarm.leaseTooShort":
    "多数节点要 {time} 才能应答 {node}，导致领导者 {lease} 的租约反复失效。请检查 {node} 与 NATS 的连接和它的 CPU，并用 graft members lead 换一个领导者试试。如果新领导者同样慢，再用以下参数逐个重启节点：{flags}。graft cluster 请改用：{clusterFlags}",
  "alarm.readsQueued": "{node} 的链路或 CPU 跟不上，读取要排队 {time}。可用 graft clients 查看各客户端的负载。",
  "alarm.commandsQueued":
    "客户端的写入超过了集群的提交能力，命令在 {node} 上要排队 {time}。可用 graft clients 查看各客户端的负载。如果负载与平时相同，请检查磁盘、连接或状态机是否变慢，以及 CPU 是否不足。",
  "alarm.quota":
    "命名空间 {namespace} 即将达到配额。请删除一些键，或运行：graft limits set --namespace {namespace} storeBytes=SIZE",
  "alarm.permissions": "已有命名空间，但其客户端无法访问领导者。请更新 NATS 服务器的配置。",
  "alarm.memory": "{node} 内存不足，存储已拒绝增长。请删除一些键，或给节点更多内存。",
  "alarm.memory.machine":
    "{node} 内存不足，存储已拒绝增长。状态机占 {machine}，而存储只占 {store}。请用命令缩减状态机的状态，或给节点更多内存。",
  "alarm.diverged":
    "{node} 的状态与 {others} 不一致，最早发现于第 {index} 条日志。常见原因有：节点启动时漏掉了 --state-machine，或者字节状态机被某次部署改动过，或不是确定性的。请看 docs/zh/recovery.md 的“节点出现分歧”。",
} as const;
