/** English messages of `graft restore` and `graft rescue`. */
export const RESTORE_EN = {
  "restore.intro":
    "Makes a one-node cluster of a backup, under a new cluster id, in an empty folder. The other nodes then --join it.\n" +
    "Stop the members of the old cluster, or lock them out of NATS, before you start the new one.\n" +
    "The backup may be gzipped, and - is standard input. If the command is interrupted, run it again.",
  "restore.data": "the empty folder to restore into (required)",
  "restore.name": "the name of the new cluster; give a copy for a test another name (default: the name in the backup)",
  "restore.id": "the id of the new cluster's first node (default: the name of the folder)",
  "restore.example": "restore the cluster",
  "restore.exampleCopy": "make a copy for a test",
  "restore.exit": "Exit codes: 0 restored, 1 refused or failed, 2 wrong usage.",
  "restore.progress": "restoring",
  "rescue.intro":
    "Makes a one-node cluster of a stopped member's data folder, after a majority is lost for good. The other nodes then --join it.\n" +
    "It first shows what the folder holds and what may be lost, and it keeps the old files.\n" +
    "Stop the members of the old cluster, or lock them out of NATS. If the command is interrupted, run it again.",
  "rescue.data": "the data folder of the stopped survivor (required)",
  "rescue.stateMachine": "the module of the state machine that the node ran, if it ran one",
  "rescue.yes": "rescue without asking",
  "rescue.reading": "reading",
  "rescue.copying": "keeping the old files",
  "rescue.example": "show what the folder holds, and ask",
  "rescue.exampleYes": "rescue without asking",
  "rescue.exit": "Exit codes: 0 rescued, 1 not confirmed, refused or failed, 2 wrong usage.",
  maxTtl:
    "the longest ttlMs of your clients; no lock is granted for that long (default: the limit leaseTtlMs, normally 10m)",
  maxTtlAllowed: "a duration from 0s to 24h, such as 30s",
  "plan.head": "{folder} holds the node {node} of the cluster {cluster}:",
  "plan.resumed": "An earlier rescue was interrupted. This one finishes it from the old files.",
  "plan.members": "voters",
  "plan.last": "last entry",
  "plan.lastValue": "term {term}, index {index}",
  "plan.contents": "contents",
  "plan.contentsValue": "{keys} {keys|key|keys}, {leases} client {leases|lease|leases}",
  "plan.contentsWithMachine":
    "{keys} {keys|key|keys}, {leases} client {leases|lease|leases}, and the state of your state machine",
  "plan.namespaces": "namespaces",
  "plan.namespacesValue": "{namespaces} besides default",
  "plan.effects":
    "A rescue makes {node} the only member of a new cluster:\n" +
    "  - Writes that the cluster committed after index {index} are lost. This node cannot know whether there are any.\n" +
    "    If several nodes survive, rescue the one whose last entry has the highest term, and then the highest index.\n" +
    "  - The last entries are kept even if they were never committed.\n" +
    "  - All client leases end, with their locks and ephemeral keys.\n" +
    "  - The old files are kept in {keptIn}.\n" +
    "If a majority of the voters can be started again, do that instead: it loses nothing.",
  ask: "Rescue the cluster from this folder? Type yes to go on: ",
  notConfirmed: "nothing was changed. To rescue the cluster from this folder, add --yes.",
  done: "{folder} now holds the one-node cluster {cluster} (node {node}), with {contents}. Its revisions and tokens are above {index}.",
  keys: "{keys} {keys|key|keys}",
  keysAndMachine: "{keys} {keys|key|keys} and a state machine of {size}",
  namespaces: "It has {namespaces} {namespaces|namespace|namespaces} besides default.",
  lockWait:
    "For {wait} after its start, the cluster grants no lock, election or once, because old holders may still be at work.",
  lockWaitAdvice:
    "If all your clients use a shorter TTL, run this command again with --max-ttl before the first start.",
  noLockWait: "The cluster grants locks at once, so no client of the old cluster may still be at work.",
  shortWait: "warning: a client of the old cluster had a TTL of {ttl}, which is longer than --max-ttl.",
  clockBehind:
    "warning: this machine's clock is behind the stored terms and indexes, so tokens may be issued a second time. Check the clock.",
  ownedByRoot:
    "warning: the new files belong to root, but {path} belongs to {owner}. If the node runs as that user, run this before you start it:\n" +
    "  {command}",
  next:
    "Next:\n" +
    "  1. Stop every member of the old cluster, or lock it out of NATS. Old members that return may still be its majority.\n" +
    "  2. Start this node, with your usual options: {command}\n" +
    "  3. Start the other nodes on empty folders, with --join.",
} as const;
