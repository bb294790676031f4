/** Chinese messages of `graft machine`. */
export const MACHINE_ZH = {
  intro:
    "打印集群中带类型的状态机的状态，或运行它的某个处理函数。\n" +
    "get 读取的是备份数据，因此要以运维人员的身份登录；query 和 call 以客户端的身份登录。",
  "help.get": "以 JSON 打印状态，或打印这些键和数组下标之下的部分",
  "help.query": "运行一个查询，并打印结果",
  "help.call": "执行一次命令，并打印结果",
  "help.backup": "get：读取这份备份，而不是运行中的集群；- 表示标准输入",
  "help.consistency": "query：stale 更快，但可能依据旧状态作答",
  "help.watch": "query：结果每次变化都再打印一次，直到被停止",
  "help.timeout": "等待应答的时长；不限制 get 的传输时间",
  "example.get": "打印 state.rooms[101]",
  "example.backup": "打印备份中的状态",
  "example.query": "以一个字符串为输入运行查询 left",
  "example.watch": "每当结果变化时再次打印",
  "example.call": "执行命令 take",
  exit: "退出码：0 成功，1 失败，2 用法错误，3 键不存在或被状态机拒绝，130 被中断。",
  badName: "{name} 不是处理函数的名称。名称应为 1 到 {max} 个字符，且不能是 then 或 toJSON。",
  badJson: `输入 {input} 不是 JSON。请在 shell 中加上引号，例如 '{example}'；字符串则写作 '"tea"'。`,
  inexactNumber: "输入中的数字 {number} 会被舍入为 {read}。请用字符串传入。",
  notWithBackup: "--{option} 用于运行中的集群，不能与 --backup 同时使用。",
  staleWatch: "--watch 始终是线性一致的，不能与 --consistency stale 同时使用。",
  notFound: "{path} 不存在。",
  noState: "没有可读的状态：集群没有带类型的状态机，或者尚未启用它。每个节点都需要 --state-machine FILE。",
  "noState.backup": "{file} 中没有带类型的状态机的状态。",
  notTyped: "这是字节状态机；只有带类型的状态机（defineMachine）的状态才能读取。",
} as const;
