/** Chinese messages of `graft status` about the applications' trouble, a lack of CPU, and ended alarms. */
export const FINDINGS_ZH = {
  warning: "注意：{text}",
  warningIn: "注意：在命名空间 {namespace} 中，{text}",
  nameIn: "{name}（命名空间 {namespace}）",
  separator: "、",
  andMore: "{names}，另有 {count} 个",
  atLeast: "{time} 以上",
  clientsUnknown: "锁、租约和限额：未知。被询问的节点未能及时应答。",

  limit: "{state}{user}请排查是否有泄漏，或运行：graft limits set --namespace {namespace} {limit}=VALUE",
  "limit.reached": "限额 {limit} 已用满：已用 {used}，上限 {allowed}。",
  "limit.near": "限额 {limit} 即将用满：已用 {used}，上限 {allowed}。",
  "limit.client": "客户端 {client} 用得最多，占 {usedByClient} 个。",
  "limit.watcher": "客户端 {client} 用得最多，占 {usedByClient} 个，例如对 {watched} 的监听。",
  "more.limits": "另有 {count} 项限额已用满或即将用满，可用 graft namespaces 查看用量。",

  "wait.lock": "有 {count} 个请求在等待锁 {name}，最早的已等了 {time}。",
  "wait.once": "有 {count} 个调用在等待 once {name}，最早的已等了 {time}。",
  "wait.holder": "{waiting}客户端 {client} 已持有它 {time}。",
  "wait.holders": "{waiting}它有 {holders} 个持有者，其中客户端 {client} 持有最久，已有 {time}。",
  "wait.restored": "{waiting}集群刚刚恢复，旧租约到期之前不会授予任何锁。",
  "more.longWaits": "另有 {count} 个这样的锁有等待者，可用 graft locks 查看。",

  expired: "客户端 {client} 的租约已在 {time} 前过期（TTL 为 {ttl}），它因此失去了 {lost}。",
  "expired.keys": "{count} 个临时键",
  "more.expiredLeases": "最近十分钟内，至少还有 {count} 个这样的租约过期。",

  "jobs.failed": "有 {count} 个定时任务处于失败状态，可用 graft schedules 查看详情。",
  "jobs.overdue": "有 {count} 个定时任务已逾期，可用 graft schedules 查看详情。",
  "jobs.unserved": "有 {count} 个分片无人处理，可用 graft shards 查看详情。",
  "jobs.failing": "有 {count} 个分片处理出错，可用 graft shards 查看详情。",
  paused: "有 {count} 个定时任务已暂停：{names}",
  future:
    "定时任务 {name} 上次运行的计划时间是 {due}，比现在晚 {time}，在此之前它不会再按计划运行。请比较运行它的实例 {runner} 与各节点的时钟，并查看 docs/zh/troubleshooting.md 的“任务没有运行”。",
  "more.futureRuns": "另有 {count} 个定时任务上次运行的时间在未来，可用 graft schedules 查看。",
  overrun:
    "定时任务 {name} 的运行耗时超过了运行间隔：上一次用了 {time}。它累计已跳过 {count} 个触发点（暂停和停机期间跳过的也计算在内）。请缩短任务耗时，或加大间隔。",
  unlisted:
    "另有 {count} 项长时间等待、租约过期或运行延误未列出，它们可能是缓慢的处理函数造成的。--json 中有完整内容。",
  "more.overruns": "另有 {count} 个定时任务的运行耗时超过了运行间隔，可用 graft schedules 查看运行情况。",

  cpu: "{nodes} 的 CPU 不足：最近 {time} 内，事件循环有 {percents} 的时间被耽搁。请增加 CPU；如果 CPU 尚有富余，请检查状态机是否太慢。",
  "cpu.besideHandler":
    "{nodes} 的 CPU 也不足：最近 {time} 内有 {percents} 的时间在等待 CPU，所有处理函数都会因此变慢。请增加 CPU。",
  slowHandler:
    "最近 {time} 内，{node} 的事件循环有 {percent}% 的时间被耽搁，主要是因为处理函数，其中耗时最多的是{handler}。其他调用都要等待它，请让它更快，或减少调用次数。graft clients 会显示是谁占用了这些时间。",

  modules: "各节点的状态机模块不同：{modules}。命令由当时的领导者执行，请完成这次部署。",
  "modules.one": "{nodes} 上是 {hash}",
  "modules.leader": "{node}（领导者）",
  "modules.separator": "；",

  ended: "  当时，{text}。该告警已在 {time} 前结束。",
  "ended.disk": "{node} 的磁盘很慢：一次同步耗时 {time}",
  "ended.cpu": "{node} 的 CPU 不足：一次同步耗时 {time}",
  "ended.handler": "耽搁 {node} 事件循环的是{handler}",
  "ended.diskSlow": "{node} 的磁盘很慢，或者该节点的 CPU 不足：一次同步耗时 {time}",
  "ended.diskHung": "{node} 的磁盘卡死：一次同步耗时 {time}",
  "ended.leaseTooShort": "{node} 的租约反复失效：多数节点要 {time} 才能应答",
  "ended.commandsQueued": "命令在 {node} 上要排队 {time}",
  "ended.readsQueued": "读取在 {node} 上要排队 {time}",
} as const;
