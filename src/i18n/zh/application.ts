/** Chinese messages of `graft simulate --app`. */
import type { APPLICATION_EN } from "../en/application.ts";

export const APPLICATION_ZH: Readonly<Record<keyof typeof APPLICATION_EN, string>> = {
  failed: "种子 {seed} 失败：{reason}",
  story: "缩减故障后，经过如下（共 {all} 个事件，列出 {told} 个）：",
  repeat: "用 {repeat} 可以重现。",
  holding: "{event}，此时持有 {claims}",

  "reason.error": "{who} 抛出异常：{error}",
  "reason.unhandled": "{who} 中的监听器或未设置 onError 的任务抛出异常：{error}",
  "reason.neverEnds": "{who} 的工作一直不结束。它没有理会 signal，或者在等待模拟中不会发生的事，例如真实的 I/O。",
  "reason.deadlock": "{who} 的工作一直不结束，因为它对 {error} 的嵌套请求陷入了死锁。请在一次请求中列出所有的锁。",
  "reason.endlessLoop": "{who} 陷入死循环，循环中既不等待定时器，也不等待集群。",
  "reason.diverges": "状态机不是确定性的：{error} 之后各节点不一致。状态机不能使用时钟、随机数或状态之外的变量。",
  "reason.realIo": "{who} 使用了真实的 I/O，无法模拟。请用内存中的对象代替套接字、文件和线程，并事先导入所有模块。",
  "reason.notRepeatable": "这次运行无法重现。应用使用了真实的 I/O 或真实的随机数，或者把状态放在了创建应用的函数之外。",
  "reason.graft": "graft-ts 违背了自己的承诺。这不是应用的错误，请向我们报告。{error}",

  "event.starts": "{who} 启动",
  "event.log": "{who}：{text}",
  "event.gets": "{who} 获得 {text}",
  "event.releases": "{who} 释放 {text}",
  "event.loses": "{who} 得知已失去 {text}",
  "event.calls": "{who} 调用 {text}",
  "event.callFails": "{who} 调用失败：{text}",
  "event.killed": "{who} 被强制终止",
  "event.exits": "{who} 调用 process.exit",
  "event.crashes": "{who} 因 {text} 退出",
  "event.deployed": "{who} 因部署收到停止通知",
  "event.stopped": "{who} 已停止",
  "event.freezes": "{who} 冻结 {seconds} 秒",
  "event.wakes": "{who} 恢复运行",
  "event.deaf": "{who} 在 {seconds} 秒内只能发、不能收",
  "event.mute": "{who} 在 {seconds} 秒内只能收、不能发",
  "event.stalls": "{who} 的消息滞留 {seconds} 秒",
  "event.disconnected": "{who} 的连接中断 {seconds} 秒",
  "event.leaderDown": "节点 {text} 宕机 {seconds} 秒",
  "event.leaderCut": "节点 {text} 被隔离 {seconds} 秒",
  "event.nodesDown": "所有节点宕机 {seconds} 秒",
  "event.natsDown": "NATS 宕机 {seconds} 秒",
  "event.allStop": "所有实例收到停止通知",
  "event.fails": "{who} 失败",

  "picture.claim": "持有的占位",
  "picture.fault": "故障",
  "picture.log": "日志",

  help: `{program} --app FILE [--seeds N] [--seed S] [--threads T] [--picture FILE] [--json] [--lang en|zh]

  --app FILE      一个模块，其默认导出用于创建应用，写法与 simulate 相同（docs/zh/testing.md）；
                  它导出的 options 即 simulate 的选项
  --seeds N       种子数量（默认 50，指定 --seed 时为 1）
  --seed S        第一个种子（默认 1）
  --threads T     工作线程数（默认每核一个）
  --picture FILE  失败时把图写到这个文件（默认 seed-S.svg）
  --json          以一行 JSON 输出结果

全部种子通过时退出码为 0，有种子失败为 1，用法错误为 2，按 Ctrl-C 后为 130。
`,
  progress: "种子：",
  passed:
    "{seeds} 个种子通过，其间注入故障 {faults} 次，占位失效 {lostClaims} 次，结果不确定的写入 {uncertainWrites} 次。",
  drawn: "图已写入 {path}。",
  notDrawn: "无法把图写入 {path}：{reason}",
  unusable: "无法使用 --app {file}：{reason}",
};
