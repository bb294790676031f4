/** Chinese messages of `graft nats-config`. */
export const NATS_CONFIG_ZH = {
  summary: "输出 nats-server 的用户和权限配置",
  intro:
    "为集群的节点、应用和运维人员输出 nats-server 的账户与权限配置。\n" +
    "该命令不建立任何连接。输出中不含机密：加上 --keys 时直接写出各用户的公钥，否则以变量代替。\n" +
    "加上 --json 则输出每个用户的主题，供 nsc 或 auth callout 使用。",
  "help.keys": "存放各用户 nkey（USER.pub、USER.nk）的目录；缺少的会自动生成",
  "help.nodes": "各节点的 id，每个节点对应一个用户",
  "help.read-write": "可以读写某个命名空间的用户（未指定任何用户时为 client=default）",
  "help.read-only": "只能读取和监听某个命名空间的用户；USER 默认为 NAMESPACE-reader",
  "help.operator": "运维用户",
  "help.login": "用户的登录方式",
  "allowed.keys": "目录的路径",
  "allowed.nodes": "以逗号分隔的 id，每个由 1 到 64 个字母、数字、_ 或 - 组成",
  "allowed.access": "以逗号分隔的 NAMESPACE 或 USER=NAMESPACE，名称由 1 到 64 个字母、数字、_ 或 - 组成",
  "allowed.login": " nkey 或 password",
  example: "两个应用和一个只读用户",
  exit: "退出码：0 成功，2 用法错误，或密钥无法使用、无法生成。",
  "keys.made": "已为 {user} 生成新密钥：{seedFile}（机密）和 {publicFile}。",
  "keys.derived": "已把 {seedFile} 的公钥保存为 {publicFile}。",
  "keys.notSaved": "无法保存 {publicFile}（{reason}），请保留 {seedFile}，供下次变更使用。",
  "keys.leftOut": "以下密钥未写入配置，使用这份配置后将无法登录：{files}。",
  "keys.withPassword": "--keys 用于 nkey，不能与 --login password 同时使用。",
  "keys.notAFolder": "--keys 不能是“{folder}”（{reason}），请指定可读的目录或新目录。",
  "keys.unreadable": "无法读取 {file}（{reason}）。没有写入任何文件。",
  "keys.badPublicKey":
    "{publicFile} 中应当恰好有一个用户 nkey 公钥：以 U 开头，共 56 个字符，且校验和正确。没有写入任何文件。",
  "keys.badSeed": "{seedFile} 中应当是用户 nkey 的种子：以 SU 开头，共 58 个字符，且校验和正确。没有写入任何文件。",
  "keys.notAPair": "{publicFile} 不是 {seedFile} 的公钥，请移走过时的那个文件。没有写入任何文件。",
  "keys.shared": "{other} 和 {file} 是同一个密钥，而每个用户都需要自己的密钥。没有写入任何文件。",
  "keys.notMade": "无法保存 {user} 的新密钥（{reason}），--keys 需要可写的目录。",
} as const;
