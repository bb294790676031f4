/** The Chinese messages for the errors of backups. */
import type { BACKUP_ERRORS_EN } from "../en/backup-errors.ts";

export const BACKUP_ERRORS_ZH: Readonly<Record<keyof typeof BACKUP_ERRORS_EN, string>> = {
  "error.BACKUP_UNREADABLE": "无法读取 {file}：{reason}。",
  "error.BACKUP_NOT_WRITTEN": "未能写入备份 {file}：{reason}。",
  "backupError.truncated": "备份 {file} 不完整；请使用完整的副本。",
  "backupError.altered": "备份 {file} 在写入后已损坏或被改动；请使用其他副本。",
  "backupError.foreign": "{file} 不是 graft-ts 的备份。",
  "backupError.newer": "备份 {file} 由更新版本的 graft-ts 写入；请使用该版本。",
  "backupError.otherFile": "{file} 已存在且不是备份，因此没有覆盖；请换一个文件名。",
  "backupError.noLog": "{folder} 中没有 Raft 日志；请指定一个 raft 协议节点的数据目录。",
  "error.BACKUP_FAILED": "集群 {cluster} 中没有节点能提供备份：{details}。",
  "backupError.noAnswer": "集群 {cluster} 没有节点应答；请检查 --name 和 --nats，并确认 NATS 允许运维请求到达节点。",
  "backupError.noLeader": "集群 {cluster} 没有领导者，节点无法确认自己的状态是最新的；请启动过半数的节点。",
  "backupError.notPermitted":
    "NATS 服务器不允许该用户备份集群 {cluster}；请以运维用户登录，并按最新的 examples/nats-server.conf 授权。",
  "backupError.restoreUnfinished":
    "写入磁盘失败（{reason}），向 {folder} 的恢复尚未完成。请腾出空间或修复磁盘，然后重新运行同一条命令。",
  "backupError.notCopied":
    "无法复制原有文件（{reason}）；{folder} 中的节点数据没有改动。抢救需要能再存放一份这些数据的空间。请腾出空间或修复磁盘，然后重新运行同一条命令。",
  "backupError.rescueUnfinished":
    "写入磁盘失败（{reason}），抢救尚未完成。不要删除 {keptIn}，其中可能是仅存的一份数据。请从别处腾出空间或修复磁盘，然后重新运行同一条命令。",
};
