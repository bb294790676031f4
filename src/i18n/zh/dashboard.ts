/** Chinese messages of `graft dashboard`. The messages of its page are in page.ts. */
export const DASHBOARD_ZH = {
  intro:
    "提供一个页面，显示运行中的集群：节点、消息、日志、选举和存储。\n" +
    "页面是只读的，而且只有本机的浏览器能打开。请以运维用户的身份登录 NATS。",
  port: "页面在 127.0.0.1 上的端口；0 表示任选一个空闲端口",
  timeout: "启动时等待节点应答的时长",
  example: "查看集群 orders",
  exit: "退出码：0 由 Ctrl-C 结束，1 失败，2 用法错误。",
  serving: "集群 {cluster} 的仪表盘地址：{url}",
  stopHint: "按 Ctrl-C 结束。",
  noCluster: "集群 {cluster} 还没有节点应答；请检查 --name 和 --nats。",
} as const;
