/** Chinese messages of `graft lock`, `graft elect` and `graft locks`. */
const GUARANTEE =
  "程序从 GRAFT_FENCING_TOKEN 获得防护令牌，中间不经过 shell。如果无法续约，\n" +
  "程序的进程组会先收到 SIGTERM，再收到 SIGKILL，之后才会轮到其他客户端。";

export const LOCK_ZH = {
  "lock.intro": `等待获得锁，运行程序，并在程序结束后释放锁。\n${GUARANTEE}`,
  "lock.example": "同一时间只有一台主机执行迁移",
  "lock.exampleNoWait": "报表已在运行时直接跳过",
  "lock.exampleShared": "备份可与其他读取方同时进行，但不会与迁移重叠",
  "lock.exit":
    "退出码：程序自己的退出码；或 1 失败或锁已丢失，2 用法错误，3 未在 --wait 内获得锁，\n" +
    "126 程序无法执行，127 找不到程序，130 等待时被中止。",
  "elect.intro": `参加选举（集群故障期间也继续等待），当选后运行程序，并在程序结束后卸任。\n${GUARANTEE}`,
  "elect.example": "只有一个 mailer 运行，其余待命",
  "elect.exit":
    "退出码：程序自己的退出码；或 1 失败或失去领导权，2 用法错误，\n126 程序无法执行，127 找不到程序，130 等待时被中止。",

  "help.ttl": "最后一次续约后经过这段时间，就轮到其他客户端",
  "help.grace": "SIGTERM 与 SIGKILL 之间的时间，最多为 --ttl 的一半（默认：--ttl 的四分之一）",
  "help.wait": "在这段时间内未获得锁就放弃；0 表示不等待（默认：一直等待）",
  "help.limit": "同时持有者的数量；各调用方不一致时，以持有者中最小的为准（默认：1）",
  "help.shared": "与其他共享持有者同时持有锁，但绝不与独占持有者同时持有",
  "help.value": "本候选者当选期间，选举的观察者看到的内容，例如它的地址",
  "allowed.ttl": " 1s 到 24h 的时间，如 10s 或 2m",
  "allowed.grace": " 0 到 --ttl 一半之间的时间，如 500ms 或 2s",
  "allowed.wait": " 0，或 1ms 到 500h 的时间，如 30s 或 5m",
  "allowed.limit": " 1 到 10000 的整数",
  "allowed.value": "最多 1024 字节的文本",

  sharedWithLimit: "--shared 不能与 --limit 或 GRAFT_LIMIT 同时使用。",
  needsProcessGroups: "此命令需要进程组，而 Windows 没有进程组；请使用 WSL。",
  garbledVariable: "程序收到的环境变量 {variable} 含有 U+FFFD，Node.js 会用它替换不是 UTF-8 的字节。",
  waiting: "正在等待 {name}；可用 graft locks --namespace {namespace} 查看持有者。",
  busy: "未能及时获得锁 {name}；程序没有运行。",
  notStarted: "无法启动程序 {program}（{reason}）。",
  notSuspended: "已忽略 Ctrl-Z：即使 shell 显示“已停止”，{program} 也仍在运行。",
  leftProcesses: "{program} 退出时留下了后台进程，这些进程已被终止。请让程序等待它们结束，例如使用 shell 的 wait。",
  watchdogDied: "看门狗进程已退出（{reason}），因此程序已被终止。",

  "locks.intro": "显示名称以 PREFIX 开头的每个锁、选举和 once 的持有者与等待者。",
  "locks.example": "发票相关的锁",
  "locks.exit": "退出码：0 成功，1 失败，2 用法错误。",
  "locks.paused": "集群刚刚恢复，大约 {wait} 之后才会授予",
  "locks.none": "命名空间 {namespace} 中没有找到锁或选举。",
  "locks.elsewhere": "其他命名空间中有锁或选举：{names}。请用 --namespace 选择。",
  "locks.lock": "锁 {name}",
  "locks.semaphore": "锁 {name}，最多 {limit} 个持有者",
  "locks.election": "选举 {name}",
  "locks.once": "once {name}",
  "locks.holder": "持有者",
  "locks.waiter": "等待者",
  "locks.shared": "{client}，共享",
  "locks.exclusive": "{client}，独占",
  "locks.token": "{client}，防护令牌 {fencingToken}",
  "locks.age": "{claim}，已持续 {age}",
  "locks.more": "另有 {count} 个",
} as const;
