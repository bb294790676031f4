/** Chinese messages of `graft schedule` and `graft schedules`. */
import type { SCHEDULE_EN } from "../en/schedule.ts";

export const SCHEDULE_ZH: Readonly<Record<keyof typeof SCHEDULE_EN, string>> = {
  "run.summary": "定时运行程序，每次只在一台主机上运行",
  "run.intro":
    "与其他主机轮流运行程序，定时任务的每个触发点运行一次，直到被停止。\n" +
    "程序受到与 graft lock 相同的保护，并可从 GRAFT_DUE_AT 读到触发时间。",
  "run.example": "每天 UTC 零点生成一份报表",
  "run.exampleEvery": "清理失败后最多重试两次",
  "run.exit": "退出码：1 失败，2 用法错误，126 程序不可执行，127 找不到程序，130 被停止。",

  "help.cron": '何时运行，写成带引号的 cron 表达式，例如 "0 3 * * *"',
  "help.time-zone": "--cron 所用的时区（默认：UTC）",
  "help.every": "按此间隔运行，用来代替 --cron",
  "help.catch-up": "补跑哪些错过的触发点；all 指最近的 1000 个",
  "help.retries": "程序失败后，同一触发点最多重试几次",
  "allowed.cron": '五个或六个字段、日期确实存在的 cron 表达式，例如 "0 3 * * *"',
  "allowed.time-zone": "IANA 时区，例如 Asia/Shanghai",
  "allowed.every": "10ms 到 87600h 的时长，例如 30s 或 5m",
  "allowed.catch-up": "latest、all 或 none",
  "allowed.retries": "0 到 100 的整数",

  cronOrEvery: "--cron 和 --every 必须且只能指定一个。",
  zoneWithoutCron: "--time-zone 只能与 --cron 一起使用。",
  longName: "名称有 {bytes} 字节，最多允许 {max} 字节。",
  waiting: "正在等待 {name} 触发；可用 graft schedules 查看下次触发时间。",
  lost: "续约失败，程序已被终止；触发点 {dueAt} 将重新运行。",
  failed: "触发点 {dueAt} 的程序以退出码 {exitCode} 结束。",

  "list.summary": "显示各定时任务的上次运行和下次触发时间",
  "list.intro": "显示名称以 PREFIX 开头的各定时任务的上次运行和下次触发时间。",
  "list.example": "报表相关的定时任务",
  "list.exit": "退出码：0 成功，1 失败，2 用法错误。",
  "list.none": "命名空间 {namespace} 中没有找到定时任务。",
  "list.cron": "定时任务 {name}，{cron}，时区 {timeZone}",
  "list.every": "定时任务 {name}，每 {every} 一次",
  "list.last": "上次运行",
  "list.error": "错误",
  "list.next": "下次触发",
  "list.skipped": "已跳过",
  "list.warning": "警告",
  "list.never": "无",
  "list.running": "{dueAt}，正在 {runner} 上运行，第 {attempt} 次尝试",
  "list.succeeded": "{dueAt}，在 {runner} 上成功，第 {attempt} 次尝试",
  "list.failed": "{dueAt}，在 {runner} 上失败，第 {attempt} 次尝试",
  "list.future": "上次运行的时间在未来；请先校正时钟，再删除键 {key}",
};
