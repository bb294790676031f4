/** The English messages for the errors of backups. */
export const BACKUP_ERRORS_EN = {
  "error.BACKUP_UNREADABLE": "{file} cannot be read: {reason}.",
  "error.BACKUP_NOT_WRITTEN": "the backup {file} was not written: {reason}.",
  "backupError.truncated": "the backup {file} is truncated; use a complete copy.",
  "backupError.altered": "the backup {file} was damaged or altered after it was written; use another copy.",
  "backupError.foreign": "{file} is not a backup of graft-ts.",
  "backupError.newer": "a newer version of graft-ts wrote the backup {file}; use that version.",
  "backupError.otherFile": "{file} exists and is not a backup, so it was not replaced; choose another name.",
  "backupError.noLog": "{folder} holds no Raft log; name the data folder of one node of protocol raft.",
  "error.BACKUP_FAILED": "no node of the cluster {cluster} could supply a backup: {details}.",
  "backupError.noAnswer":
    "no node of the cluster {cluster} answers; check --name and --nats, and that NATS lets the operator's requests reach the nodes.",
  "backupError.noLeader":
    "the cluster {cluster} has no leader, so no node can confirm that its state is current; start a majority of its nodes.",
  "backupError.notPermitted":
    "the NATS server does not let this user back up the cluster {cluster}; log in as the operator, with the permissions of the current examples/nats-server.conf.",
  "backupError.restoreUnfinished":
    "writing to disk failed ({reason}), so the restore into {folder} is unfinished. Free some space or repair the disk, then run the same command again.",
  "backupError.notCopied":
    "the old files could not be copied ({reason}); the node's data in {folder} is unchanged. A rescue needs room for a second copy of that data. Free some space or repair the disk, then run the same command again.",
  "backupError.rescueUnfinished":
    "writing to disk failed ({reason}), so the rescue is unfinished. Do not delete {keptIn}, which may hold the only copy of the data. Free some other space or repair the disk, then run the same command again.",
} as const;
