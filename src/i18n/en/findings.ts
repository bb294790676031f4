/** English messages of `graft status` about the applications' trouble, a lack of CPU, and ended alarms. */
export const FINDINGS_EN = {
  warning: "WARNING: {text}",
  warningIn: "WARNING: in the namespace {namespace}, {text}",
  nameIn: "{name} (namespace {namespace})",
  separator: ", ",
  andMore: "{names} and {count} more",
  atLeast: "at least {time}",
  clientsUnknown: "Locks, leases and limits: unknown. The node that was asked did not answer in time.",

  limit: "{state} {user} Look for a leak, or run: graft limits set --namespace {namespace} {limit}=VALUE",
  "limit.reached": "the limit {limit} is reached: {used} of {allowed}.",
  "limit.near": "the limit {limit} is nearly reached: {used} of {allowed}.",
  "limit.client": "The client {client} uses most: {usedByClient}.",
  "limit.watcher": "The client {client} uses most: {usedByClient}, for example to watch {watched}.",
  "more.limits": "{count} more {count|limit is|limits are} reached or nearly reached. graft namespaces shows the use.",

  "wait.lock": "{count} {count|request waits|requests wait} for the lock {name}, the oldest for {time}.",
  "wait.once": "{count} {count|call waits|calls wait} for the once {name}, the oldest for {time}.",
  "wait.holder": "{waiting} The client {client} has held it for {time}.",
  "wait.holders":
    "{waiting} It has {holders} {holders|holder|holders}, and the client {client} has held it longest, for {time}.",
  "wait.restored": "{waiting} The cluster was restored, and grants nothing until the old leases have run out.",
  "more.longWaits": "{count} more such {count|lock has|locks have} waiters. graft locks shows them.",

  expired: "the lease of the client {client} expired {time} ago (TTL {ttl}). The client lost {lost}.",
  "expired.keys": "{count} ephemeral {count|key|keys}",
  "more.expiredLeases": "At least {count} more such {count|lease has|leases have} expired in the last ten minutes.",

  "jobs.failed": "{count} {count|schedule has|schedules have} failed. graft schedules shows more.",
  "jobs.overdue": "{count} {count|schedule is|schedules are} overdue. graft schedules shows more.",
  "jobs.unserved": "{count} {count|shard has|shards have} no owner. graft shards shows more.",
  "jobs.failing": "the work of {count} {count|shard|shards} is failing. graft shards shows more.",
  paused: "{count} {count|schedule is|schedules are} paused: {names}",
  future:
    'the last run of the schedule {name} was for {due}, which is {time} in the future, and no tick runs until then. Compare the clock of its replica {runner} with those of the nodes, and see "A job did not run" in docs/troubleshooting.md.',
  "more.futureRuns":
    "The last run of {count} more {count|schedule|schedules} lies in the future. graft schedules shows them.",
  overrun:
    "the runs of the schedule {name} outlast its interval: the last one took {time}. It has skipped {count} {count|tick|ticks} in all, including any in pauses and outages. Shorten the work, or lengthen the interval.",
  unlisted:
    "{count} {count|finding is|findings are} not listed: long waits, expired leases or late runs, which the slow handler may cause. --json has them.",
  "more.overruns":
    "The runs of {count} more {count|schedule outlast its interval|schedules outlast their intervals}. graft schedules shows the runs.",

  cpu: "{nodes} {count|is|are} short of CPU: {count|its event loop was|their event loops were} held up for {percents} of the last {time}. Give {count|it|them} more CPU. If there is CPU to spare, look for a slow state machine.",
  "cpu.besideHandler":
    "{nodes} {count|is|are} also short of CPU: {count|it|they} waited for a core for {percents} of the last {time}, which slows every handler down. Give {count|it|them} more CPU.",
  slowHandler:
    "the event loop of {node} was held up for {percent}% of the last {time}, mostly by handlers, and above all by {handler}. Every other call waits for it, so make it faster or call it less often. graft clients shows who uses the time.",

  modules:
    "the nodes have different modules of the state machine: {modules}. Whichever node leads runs the commands, so finish the deployment.",
  "modules.one": "{hash} on {nodes}",
  "modules.leader": "{node} (leader)",
  "modules.separator": "; ",

  ended: "  At that time, {text}. That alarm ended {time} ago.",
  "ended.disk": "the disk of {node} was slow: a sync took {time}",
  "ended.cpu": "{node} was short of CPU: a sync took {time}",
  "ended.handler": "the event loop of {node} was held up by {handler}",
  "ended.diskSlow": "the disk of {node} was slow, or the node was short of CPU: a sync took {time}",
  "ended.diskHung": "the disk of {node} hung: a sync took {time}",
  "ended.leaseTooShort": "the lease of {node} kept lapsing: a majority took {time} to answer",
  "ended.commandsQueued": "commands waited {time} for their turn on {node}",
  "ended.readsQueued": "reads waited {time} for their turn on {node}",
} as const;
