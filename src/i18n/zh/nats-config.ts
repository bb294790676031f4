/** Chinese messages of `graft nats-config`. */
export const NATS_CONFIG_ZH = {
  summary: "输出 nats-server 的用户和权限配置",
  intro:
    "为集群的节点、应用和运维人员输出 nats-server 的账户与权限配置。\n" +
    "该命令不建立任何连接。输出中不含机密，每个用户的公钥或密码都由一个变量提供。\n" +
    "加上 --json 则输出每个用户的主题，供 nsc 或 auth callout 使用。",
  "help.nodes": "各节点的 id，每个节点对应一个用户",
  "help.read-write": "可以读写某个命名空间的用户（未指定任何用户时为 client=default）",
  "help.read-only": "只能读取和监听某个命名空间的用户；USER 默认为 NAMESPACE-reader",
  "help.operator": "运维用户",
  "help.login": "用户的登录方式",
  "allowed.nodes": "以逗号分隔的 id，每个由 1 到 64 个字母、数字、_ 或 - 组成",
  "allowed.access": "以逗号分隔的 NAMESPACE 或 USER=NAMESPACE，名称由 1 到 64 个字母、数字、_ 或 - 组成",
  "allowed.login": " nkey 或 password",
  example: "两个应用和一个只读用户",
  exit: "退出码：0 成功，2 用法错误。",
} as const;
