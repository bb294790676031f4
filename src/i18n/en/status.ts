/** English messages of `graft status`. */
export const STATUS_EN = {
  intro: "Asks every node of a cluster for its status, so it works without a leader.",
  "help.watch": "keep asking once a second, until Ctrl-C",
  "help.timeout": "how long to wait for nodes that do not answer, up to 60s",
  example: "follow the cluster billing",
  exit: "Exit codes: 0 the cluster is healthy, 3 it is not, 1 NATS is unreachable or refuses this user, 2 wrong usage.",
  notPermitted:
    "this user may not ask for the status. The operator's user publishes to graft.{cluster}.operator.> and subscribes to graft-operator.{cluster}.>; see examples/nats-server.conf.",

  "state.healthy": "The cluster {cluster} is healthy. {leader} leads term {term}.",
  "state.healthyWith": "The cluster {cluster} is healthy, with {counts}. {leader} leads term {term}.",
  "state.withCounts": "{verdict} The nodes report {counts}.",
  "state.degraded":
    "The cluster {cluster} has a leader and a majority, but needs attention. {leader} leads term {term}.",
  "state.noLeader": "The cluster {cluster} has no leader, although a majority of its voters answers.",
  "state.noQuorum": "The cluster {cluster} has no quorum: too few of its voters answer. It cannot accept writes.",
  "state.forming": "The cluster {cluster} is forming: its nodes are waiting for others.",
  "state.noAnswer":
    "No node of the cluster {cluster} answered in time. Its nodes may be frozen or overloaded, or may lack the permission to reply.",
  "state.noCluster":
    "There is no cluster named {cluster} on this NATS server, or all its nodes are down. Check --name and --nats. If its nodes run, check that the NATS permissions, also those of a leaf node, let the operator's requests reach them.",

  "joiners.alone":
    "No member of the cluster {cluster} answers. These nodes have no data, and only wait to join it: {nodes}.",
  "joiners.keyAdvice":
    "They receive messages with another cluster key, so the members may be running. Give all nodes the same --cluster-key-file first.",
  "joiners.advice":
    'Start the members on their old data folders, and check that their volumes are mounted. A member does not answer while it loads its data. If the folders are lost, see "Restore from a backup" in docs/recovery.md.',

  "missing.majority": "The cluster {cluster} cannot accept writes: too few of its voters can store them.",
  "missing.stuckChange":
    "The cluster {cluster} cannot accept writes: a change of members is stuck. It needs a majority of both the old and the new voters.",
  "missing.stalled":
    'In the cluster {cluster}, a change of members and all writes wait for a slow or hung disk on {nodes}. If that lasts, see "A change of members is stuck" in docs/recovery.md.',
  "missing.down": "No answer: {nodes}. Start each on its own data folder.",
  "missing.dataLost": "Running without the member's data folder, and so unable to vote: {nodes}. Put each folder back.",
  "missing.majorityAdvice":
    'If a majority is lost for good, use graft rescue: see "Rescue from a survivor" in docs/recovery.md.',
  "missing.stuckChangeAdvice":
    'If that is impossible, use graft rescue: see "A change of members is stuck" in docs/recovery.md.',

  "unreached.leader":
    "The leader of the cluster {cluster} does not answer through this NATS server. {leader} leads term {term}, according to {nodes}.",
  "unreached.advice":
    "Unless {leader} has only just failed, check the routes between the NATS servers, and that all have the same configuration. To compare, ask through each server alone with --nats.",
  "unreached.noQuorum":
    "If the nodes that do not answer ({nodes}) are really down, there is no quorum, and writes have stopped.",
  "unreached.followers":
    "The leader hears from {nodes}, but no answer comes through this NATS server. Unless {count|that node has|those nodes have} only just started, check the routes between the NATS servers, and that all have the same configuration and give the nodes the operator's subjects.",

  "down.since": "{node} has not answered the leader since {since}, which is {time} ago.",
  "down.sinceElection":
    "{node} has not answered since {since} or earlier, which is at least {time} ago. The leader has not heard from it since its election.",
  "down.holds":
    "{node} holds up the {count|command|commands} {names}. Start it with a state machine that has {count|it|them}, or remove it.",
  lastQuorum:
    "One more failure would stop the writes, because {nodes} {count|is|are} out. Bring {count|it|them} back before you stop or replace another node.",
  "cutOff.nats":
    "{node} is not in touch with the leader, although other members are. If that lasts, check its connection to NATS, and the routes and the configuration of its NATS server.",
  "cutOff.keyOrNats":
    "{node} is not in touch with the leader, although other members are. It has dropped messages since its start, so it may have another cluster key, or none: compare its --cluster-key-file with theirs. If they match, check its connection to NATS, and the routes and the configuration of its NATS server.",

  "clusters.several": "{count} clusters answer under the name {cluster}.",
  "clusters.one": "  {clusterId}: voters {voters}; {leadership}; longest uptime {time}",
  "clusters.server": "    {node} is connected to NATS at {server}",
  "clusters.leads": "{leader} leads term {term}",
  "clusters.noLeader": "no leader",
  "clusters.noQuorum": "no quorum",
  "clusters.advice":
    "Each may have accepted writes and granted the same locks. While two have a leader, new clients are refused. Find out which one belongs here. Stop the other nodes, and keep their data folders, which may hold the only copy of some writes.",
  "clusters.described": "The rest of this status describes {clusterId}.",
  "clusters.restored":
    "The rest of this status describes {clusterId}, because it was restored or rescued, and so replaces {others} unless it is a stray copy.",
  "clusters.heading": "Cluster {clusterId}:",
  "clusters.none": "In no cluster yet:",

  "expected.lost":
    'for {time}, clients have been asking for another cluster of this name, with the id {expected}. This cluster refuses them, and does not have the data of that one. It may have been formed anew on empty folders. Find the old data folders or a backup before you restart those clients: see "The cluster was formed anew" in docs/recovery.md.',
  "expected.replaced":
    "for {time}, clients have been asking for the cluster {expected}, and are refused. This cluster was restored or rescued, and replaces that one unless it is a stray copy. Restart those clients, and correct their clusterId if they have one.",

  "stranger.cluster":
    "Left over from another cluster of this name ({otherId}), which has no quorum: {nodes}. Stop each such process, keep it from starting again, and keep its data folder. Members with the same ids must keep running. But first make sure that the cluster below is not the stray, beside a real one whose other voters are down.",
  "stranger.former":
    "Running on the data folder of a removed or replaced member: {nodes}. Stop each such process, and keep it from starting again. Members with the same ids must keep running.",

  "column.node": "node",
  "column.role": "role",
  "column.term": "term",
  "column.applied": "applied",
  "column.lag": "lag",
  "column.version": "version",
  "column.log": "log",
  "column.state": "state",

  "node.ready": "ready",
  "node.alarm": "ready, with an alarm",
  "node.diskFull": "its disk is full",
  "node.down": "no answer",
  "node.otherCluster": "in another cluster of this name",
  "node.starting": "starting",
  "node.disconnected": "not connected",
  "node.forming": "waiting to form or join",
  "node.notMember": "not a member",
  "node.noLeader": "not in touch with a leader",
  "node.catchingUp": "catching up",
  "node.diskHung": "its disk hangs",
  "node.stopping": "stopping",
  "node.stopped": "stopped",
  "node.unresponsive": "unresponsive",

  limited:
    "No details or alarms from {nodes}: the request for the status got no answer. If that lasts, check that the node's NATS permissions include the operator's subjects.",
  waits: "{node}: {wait}",
  clusterId: "Cluster id: {clusterId}",
  store: "Store: {usage}",
  storeEmpty: "Store: empty",
  machine: "State machine: {size}",
  "machine.commands":
    "The state machine logs commands, and a restart runs them again. Keep its handlers unchanged and deterministic until the upgrade is finished and this note is gone.",
  "machine.waits": "the state machine starts once every member runs with it (--state-machine FILE).",
  namespace: "Namespace {namespace}: {usage}",
  moreLines: "{count} more lines do not fit. graft status without --watch shows them.",
  moreNamespaces: "graft namespaces shows {count} more.",
  namespacesRefused:
    "Namespaces do not work: NATS does not let {node} subscribe to {subject}. graft nats-config prints the permissions that they need.",
  "usage.size": "size {size}",
  "usage.sizeOfQuota": "size {size} of {quota}",
  "count.keys": "keys {count}",
  "count.leases": "leases {count}",
  "count.holders": "locks held {count}",
  "count.schedules": "schedules {count}",
  "count.shards": "shards {count}",
  "count.separator": ", ",
  "count.alarms": "{count} {count|alarm|alarms}",
  "count.warnings": "{count} {count|warning|warnings}",
  "count.and": " and ",
  jobs: "Jobs: {counts}",
  jobsUnknown: "Jobs: unknown. The node that was asked did not answer in time.",
  lastChange: "Last leader change: {time}, {why}",
  "memory.use":
    "{node} uses {percent}% of its memory budget (heap {heap} of {heapLimit}, resident {resident} of {residentLimit}).",
  "memory.warning": "{use} At 100% the store refuses to grow.",
  "memory.alarm": "{text} {use}",
  alarm: "ALARM: {text}",
  "alarm.diskFull": "the disk of {node} is full. Free some space there.",
  "alarm.diskSlow":
    "the disk of {node} is slow, or the node is short of CPU: a sync has taken {time}. If its event loop is late too (graft_event_loop_delay_seconds), give it more CPU. Otherwise check whether its volume is throttled or shared.",
  "alarm.diskSlow.disk":
    "{node} has a slow disk: a sync has taken {time}, while its event loop was on time. Check whether its volume is throttled or shared.",
  "alarm.diskSlow.cpu":
    "{node} is short of CPU: a sync has taken {time}, and its event loop was held up for {percent}% of the time. Give it more CPU. If it has CPU to spare, look for a slow state machine.",
  "alarm.diskSlow.handler":
    "a sync on {node} has taken {time}, while its event loop was held up for {percent}% of the time, mostly by handlers, and above all by {handler}. Make that handler faster. If the alarm stays, check the node's volume.",
  "alarm.leaseTooShort.handler":
    "the leader's lease keeps lapsing, because a majority takes {time} to answer {node}. Its event loop was held up for {percent}% of the time, mostly by handlers, and above all by {handler}. Make that handler faster.",
  "handler.command": "the command {name}",
  "handler.query": "the query {name}",
  "alarm.diskHung":
    "the disk of {node} hangs: a sync has not ended within {time}. First start any voters that are down. Then repair its volume, or replace the node.",
  "alarm.leaseTooShort":
    "the leader's lease of {lease} keeps lapsing, because a majority takes {time} to answer {node}. Check the connection of {node} to NATS and its CPU, and try another leader with graft members lead. If that one is as slow, restart the nodes one at a time with: {flags}. For graft cluster, use instead: {clusterFlags}",
  "alarm.readsQueued":
    "reads wait {time} for their turn on {node}, because its connection or its CPU cannot keep up. graft clients shows the clients' load.",
  "alarm.commandsQueued":
    "commands wait {time} for their turn on {node}, because the clients send more than the cluster commits. graft clients shows their load. If that is as usual, look for a slow disk, connection or state machine, or a lack of CPU.",
  "alarm.quota":
    "the namespace {namespace} has nearly reached its quota. Delete keys, or run: graft limits set --namespace {namespace} storeBytes=SIZE",
  "alarm.permissions":
    "namespaces exist, but their clients cannot reach the leader. Update the NATS server's configuration.",
  "alarm.memory":
    "{node} is short of memory, so the store refuses to grow. Delete keys, or give the nodes more memory.",
  "alarm.memory.machine":
    "{node} is short of memory, so the store refuses to grow. The state machine holds {machine}, and the store only {store}. Shrink the machine's state with a command, or give the nodes more memory.",
  "alarm.diverged":
    'the state of {node} differs from that of {others}, first seen at entry {index}. The usual causes are a node that was started without its --state-machine, and a state machine of bytes that a deployment has changed or that is not deterministic. See "Nodes have diverged" in docs/recovery.md.',
} as const;
