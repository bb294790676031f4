/** Chinese messages of `graft restore` and `graft rescue`. */
import type { RESTORE_EN } from "../en/restore.ts";

export const RESTORE_ZH: Readonly<Record<keyof typeof RESTORE_EN, string>> = {
  "restore.intro":
    "用备份在空目录中建立一个单节点集群，它有新的集群 ID。其他节点随后用 --join 加入。\n" +
    "启动新集群之前，请先停止旧集群的所有成员，或禁止它们连接 NATS。\n" +
    "备份可以经过 gzip 压缩；- 表示标准输入。命令如果被中断，重新运行即可。",
  "restore.data": "恢复到哪个空目录（必填）",
  "restore.name": "新集群的名称；测试用的副本请另取名称（默认：备份中的名称）",
  "restore.id": "新集群第一个节点的 ID（默认：目录名）",
  "restore.example": "恢复集群",
  "restore.exampleCopy": "建立测试用的副本",
  "restore.exit": "退出码：0 已恢复，1 被拒绝或失败，2 用法错误。",
  "restore.progress": "正在恢复",
  "rescue.intro":
    "多数节点永久丢失后，用一个已停止成员的数据目录建立单节点集群。其他节点随后用 --join 加入。\n" +
    "命令会先显示目录中有什么、可能丢失什么，并保留旧文件。\n" +
    "请停止旧集群的所有成员，或禁止它们连接 NATS。命令如果被中断，重新运行即可。",
  "rescue.data": "已停止的幸存节点的数据目录（必填）",
  "rescue.stateMachine": "该节点运行的状态机模块（如果有）",
  "rescue.yes": "不询问，直接抢救",
  "rescue.reading": "正在读取",
  "rescue.copying": "正在保存旧文件",
  "rescue.example": "显示目录内容，然后询问",
  "rescue.exampleYes": "不询问，直接抢救",
  "rescue.exit": "退出码：0 已抢救，1 未确认、被拒绝或失败，2 用法错误。",
  maxTtl: "客户端使用的最长 ttlMs；这段时间内不授予任何锁（默认：限额 leaseTtlMs，通常为 10m）",
  maxTtlAllowed: "0s 到 24h 之间的时长，例如 30s",
  "plan.head": "{folder} 属于集群 {cluster} 的节点 {node}：",
  "plan.resumed": "上一次抢救被中断了，本次将根据旧文件把它做完。",
  "plan.members": "投票成员",
  "plan.last": "最后的条目",
  "plan.lastValue": "任期 {term}，索引 {index}",
  "plan.contents": "内容",
  "plan.contentsValue": "{keys} 个键，{leases} 个客户端租约",
  "plan.contentsWithMachine": "{keys} 个键，{leases} 个客户端租约，以及自定义状态机的状态",
  "plan.namespaces": "命名空间",
  "plan.namespacesValue": "除 default 外有 {namespaces} 个",
  "plan.effects":
    "抢救之后，{node} 将成为新集群的唯一成员：\n" +
    "  - 集群在索引 {index} 之后提交的写入都会丢失。本节点无法得知是否存在这样的写入。\n" +
    "    如果有多个节点幸存，请选最后条目的任期最大的；任期相同则选索引最大的。\n" +
    "  - 最后几个条目即使从未提交，也会保留下来。\n" +
    "  - 所有客户端租约都会结束，锁和临时键随之消失。\n" +
    "  - 旧文件保留在 {keptIn}。\n" +
    "如果多数投票成员还能重新启动，请优先那样做，那样不会丢失任何数据。",
  ask: "要用这个目录抢救集群吗？输入 yes 继续：",
  notConfirmed: "没有做任何改动。要用这个目录抢救集群，请加上 --yes。",
  done: "{folder} 中现在是单节点集群 {cluster}（节点 {node}），共有 {contents}。它发出的版本和令牌都大于 {index}。",
  keys: "{keys} 个键",
  keysAndMachine: "{keys} 个键和 {size} 的状态机数据",
  namespaces: "除 default 外，集群还有 {namespaces} 个命名空间。",
  lockWait: "启动后的 {wait} 内，集群不授予任何锁、选举或 once，因为旧的持有者可能还在工作。",
  lockWaitAdvice: "如果所有客户端的 TTL 都更短，可以在首次启动前加上 --max-ttl 重新运行本命令。",
  noLockWait: "集群会立即授予锁，因此旧集群的客户端必须都已停止工作。",
  shortWait: "警告：旧集群有客户端的 TTL 为 {ttl}，比 --max-ttl 更长。",
  clockBehind: "警告：本机时钟落后于已存储的任期和索引，令牌可能被重复发出。请检查时钟。",
  ownedByRoot:
    "警告：新文件属于 root，而 {path} 属于 {owner}。如果节点以该用户的身份运行，请在启动前执行：\n  {command}",
  next:
    "接下来：\n" +
    "  1. 停止旧集群的所有成员，或禁止它们连接 NATS。旧成员一旦回来，仍可能构成旧集群的多数。\n" +
    "  2. 加上平时的选项启动本节点：{command}\n" +
    "  3. 其他节点使用空目录，加上 --join 启动。",
};
