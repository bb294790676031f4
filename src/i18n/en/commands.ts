/**
 * English messages of the commands. This catalog defines the keys and their `{name}` placeholders for every language.
 */

import { BACKUP_ERRORS_EN } from "./backup-errors.ts";
import { CHAOS_EN } from "./chaos.ts";
import { GRAFT_EN } from "./graft.ts";
import { PROMPT_EN } from "./prompt.ts";
import { SCENARIO_EN } from "./scenario.ts";
import { SIMULATE_COMMAND_EN } from "./simulate-command.ts";
import { WHY_EN } from "./why.ts";

export const EN = {
  "usage.unknownOption": "there is no option {option}.",
  "usage.unknownOptionSuggest": "there is no option {option}; did you mean {suggestion}?",
  "usage.notUtf8":
    "argument {position} holds U+FFFD, which Node.js puts in place of bytes that are not UTF-8. Convert it, for example with iconv.",
  "usage.unexpectedArgument": 'unexpected argument "{value}": every setting is an option, such as --size 3.',
  "usage.missingValue": "{option} needs a value: {allowed}.",
  "usage.unexpectedValue": '{option} takes no value, but was given "{value}".',
  "usage.badValue": '{option} cannot be "{value}"; allowed: {allowed}.',
  "usage.timeoutsReversed": "--election-timeout {value}: the minimum must be below the maximum, as in 500-1000.",
  "usage.heartbeatTooSlow":
    "--heartbeat {value} is too slow for election timeouts from {minMs} ms: it may be at most a third of that, {limitMs}.",
  "usage.noTlsAndTls": "--no-tls cannot be combined with a TLS option, its variable or a tls:// address.",
  "usage.natsAndBroker": "--nats and --broker exclude each other: give a server to use, or a broker to start.",
  "usage.natsAndPort": "--nats and --port exclude each other: give a server to use, or a port for the broker to start.",
  "usage.needsNats": "{option} applies to the servers given with --nats: give --nats as well.",
  "usage.needsRaft": "{option} is for protocol raft: leave it out, or leave out --protocol graft.",
  "usage.traceOfMany": "--trace takes one scenario.",
  "usage.hint": " See {program} --help.",

  "sites.embedded": "--sites needs the embedded broker: leave out --nats and --broker.",
  "sites.count": "--sites lists {value} sites; allowed: 1 to 16.",
  "sites.name":
    'a site cannot be named "{value}". Use a Latin letter (A-Z, a-z) and then up to 31 such letters, digits, - or _, and no name that can mean a node, such as n1 or leader.',
  "sites.twice": "the site {value} is listed twice.",
  "sites.size": "{value}: a site needs at least one node.",
  "sites.total": "the sites add up to {value}, and a cluster has at most 99 nodes.",
  "sites.pair":
    '"{value}" is not a pair of sites. Join two different ones with a colon, written as in --sites: {sites}.',
  "sites.pairTwice": "the round trip of {value} is given twice. The order of the two sites does not matter.",
  "sites.pairMissing": "the round trip of {value} is missing. Give one time for all pairs, or one for every pair.",
  "sites.rtt": "{value}: a round trip may be at most 10 s.",
  "sites.rttMixed":
    "--rtt {earlier} and --rtt {later} cannot be combined. Give one time for all pairs, or one for every pair.",
  "sites.rttAlone": "--rtt gives the round trips between sites: give --sites as well.",
  "sites.otherSize": "{option} {value} contradicts --sites, which has {total} {total|node|nodes}. Leave out {option}.",

  "allowed.sites": "sites with their numbers of nodes, such as eu=2,us=2,asia=1",
  "allowed.rtt": "a time such as 80ms, or one for every pair of sites, such as eu:us=80ms,eu:asia=150ms,us:asia=150ms",
  "allowed.size": "a whole number from 1 to 99",
  "allowed.cluster-id": "the id of a cluster, as graft status --json shows it",
  "allowed.name": "1 to 64 letters, digits, _ or -",
  "allowed.nats": "nats://HOST:PORT or tls://HOST:PORT, several separated by commas",
  "allowed.user": "a user name",
  "allowed.password": "the user's password",
  "allowed.token": "a token",
  "allowed.nkey": "a file with the seed of an nkey",
  "allowed.creds": "a creds file",
  "allowed.inbox-prefix": "a NATS subject without wildcards, such as _INBOX_app",
  "allowed.tlsca": "a PEM file",
  "allowed.tlscert": "a PEM file",
  "allowed.tlskey": "a PEM file",
  "allowed.cluster-key-file": "a file with one key of 64 hex digits per line",
  "allowed.state-machine": "a JavaScript or TypeScript module",
  "allowed.broker": "embedded or nats-server",
  "allowed.data": "a folder",
  "allowed.election-timeout": "MIN-MAX, each from 3ms to 1h, as in 500ms-1s, or 500-1000 in milliseconds",
  "allowed.lease": "a time below the shortest election timeout, as in 400ms, or 0 for no lease",
  "allowed.priority": "a whole number from 0 to 1000000",
  "allowed.heartbeat": "a time from 1ms to 1h, as in 50ms or 1.5s, or 50 in milliseconds",
  "allowed.scenario": "a file",
  "allowed.trace": "a file",
  "allowed.port": "a port from 0 to 65535; 0 selects a free port",
  "allowed.dashboard": "a port from 0 to 65535; 0 selects a free port",
  "allowed.duration": "a time from 1ms to 500h, as in 500ms, 10s, 1m30s or 1h",
  "allowed.log-level": "trace, debug, info, warn, error, fatal or silent",
  "allowed.feature-level":
    "4 (a cluster can no longer stay at a lower level, so leave the flag out: see docs/upgrading.md)",
  "allowed.snapshot-every": "a whole number from 100 to 1000000000",
  "allowed.lang": "en or zh, or a tag such as en-US or zh-CN",
  "allowed.consistency": "linearizable or stale",
  "allowed.file": "a file, or - for standard input",
  "allowed.expect": "a revision number, 1 or higher",

  "help.intro":
    "Runs a Raft cluster in one process, with each node in a worker thread, and shows which node is the leader.",
  "help.usage": "Usage: {program} [options]",
  "help.options": "Options:",
  "help.default": " (default {value})",
  "help.sites": "zones or regions with their numbers of nodes, as in eu=2,us=2,asia=1; each gets an address",
  "help.rtt": "round trip between sites: one time, or one for every pair, as in eu:us=80ms,eu:asia=150ms,…",
  "help.size": "number of nodes of a new cluster, 1 to 99",
  "help.namespace": "namespace of the built-in store",
  "help.name": "name of the cluster",
  "help.nats": "use these NATS servers instead of the embedded broker; NATS_URL is not read",
  "help.user": "user name on these servers (or NATS_USER)",
  "help.password": "password of the user; prefer NATS_PASSWORD, because other users of this host can see options",
  "help.token": "token to use instead of a user; prefer NATS_TOKEN",
  "help.nkey": "file with the seed of an nkey (or NATS_NKEY)",
  "help.creds": "file with JWT and seed, as nsc writes it (or NATS_CREDS)",
  "help.tlsca": "CA certificates that verify the servers, PEM (or NATS_CA)",
  "help.tlscert": "client certificate, for servers that require one, PEM (or NATS_CERT)",
  "help.tlskey": "private key of the client certificate, PEM (or NATS_KEY)",
  "help.inbox-prefix": "prefix of the subjects on which replies arrive, in place of _INBOX",
  "help.tlsfirst": "start with the TLS handshake, for servers configured with handshake_first",
  "help.no-tls": "decline TLS that a server merely offers",
  "help.cluster-key-file": "file of cluster keys, one per line; nodes sign with the first key and accept all of them",
  "help.port": "loopback port of the broker; without it, a free port is selected",
  "help.broker": "broker to start without --nats; nats-server runs the one on PATH",
  "help.data": "keep the nodes' data here, and start the cluster again from it (default: a temporary folder)",
  "help.election-timeout": "range of election timeouts, such as 500ms-1s; numbers alone are ms",
  "help.lease": "length of the leader's lease, the same on all nodes; without it, 60% of the shortest election timeout",
  "help.priority": "leadership moves to the caught-up node with the highest priority",
  "help.heartbeat":
    "heartbeat interval, such as 50ms, at most a third of the shortest election timeout; a number alone is ms",
  "help.feature-level":
    "highest feature level to enable; hold the present level during an upgrade to keep a downgrade possible",
  "help.state-machine": "module that exports your own state machine (see docs/state-machines.md)",
  "help.snapshot-every": "log entries between two snapshots of a node, at least 100",
  "help.record": "record each node's recent events, and write them to a file if an error stops the node",
  "help.dashboard": "serve a dashboard to browsers on this host, on this port (0 selects a free port)",
  "help.duration": "stop after this time, such as 500ms, 10s or 2m (default: on Ctrl-C)",
  "help.scenario": "play a scenario on a new cluster instead (docs/reference/scenarios.md); see --scenario FILE --help",
  "help.trace": "write every event to this file",
  "help.json": "print one JSON object per line on stdout, and logs on stderr",
  "help.log-level": "trace, debug, info, warn, error, fatal or silent; logs go to stderr",
  "help.lang": "language of the messages (default: from LC_ALL, LC_MESSAGES or LANG)",
  "help.help": "print this help",
  "help.version": "print the version",
  "help.examples": "Examples:",
  "help.exampleLive": "five nodes on the embedded broker",
  "help.exampleJson": "ten seconds, as JSON lines",
  "help.exampleNats": "on your own NATS server, keeping the data",
  "help.exit":
    "Ctrl-C stops the nodes gracefully; a second Ctrl-C stops them immediately.\n" +
    "Exit codes: 0 success, 1 failure, 2 wrong usage, 130 stopped immediately.",

  "line.clusterStarted": "cluster {name} of {size} started on {nats}",
  "line.connect": "clients: {call}",
  "line.connectInSite": "clients in {site}: {call}",
  "line.nodeStartedInSite": "{node} started in {site}",
  "line.nodeStarted": "{node} started",
  "line.firstPreVote": "just connected, and knows no leader",
  "line.stateChange": "{node} {from} → {to}, term {term} ({cause})",
  "line.keepsCampaigning": "{node} keeps campaigning without winning; repeated attempts are not shown",
  "line.leaderChange": "{node} leads term {term}",
  "line.nodeStopped": "{node} stopped",
  "line.nodeFailed": "{node} stopped: {error}",
  "line.nodeReadmitted": "{node} came back with an empty folder, has caught up and votes again",
  "line.nodeNotReadmitted": "{node} came back with an empty folder and does not vote: {error}",
  "line.faultBegan": "fault: {fault}",
  "line.faultBeganFor": "fault: {fault}, heals after {duration}",
  "line.faultHidden": "hidden by a later fault: {fault}",
  "line.faultReturned": "in effect again: {fault}",
  "line.faultEnded": "healed: {fault}",
  "line.faultEndedHits": "healed: {fault} ({hits} {hits|hit|hits})",
  "line.faultEndedDropped": "healed: {fault} ({hits} {hits|hit|hits}, {dropped} of them dropped at the limit)",
  "line.lineBroke":
    "the link between [{one}] and [{other}] broke with 64 MiB waiting: that is lost, and so is all that follows while a partition separates them",
  "line.clientLineBroke": "client {client} lost its connection, and the 64 MiB that were held on it",
  "timeline.writeFailed.executed": "client {client} gets UNCERTAIN for {write}, which is sent to the cluster",
  "timeline.writeFailed.notExecuted": "client {client} gets UNCERTAIN for {write}, which is not sent",
  "timeline.write.keys": "its write to {names}",
  "timeline.write.noKeys": "a transaction without writes",
  "timeline.write.prefix": 'its deletion of the prefix "{prefix}"',
  "timeline.write.command": "its command {name}",
  "timeline.write.bytes": "its command to the state machine",
  "line.nodeRemoved": "{node} is not a member of the cluster",
  "line.clusterStopped": "cluster stopped after {duration}; leader changes: {leaderChanges}, last term: {term}",
  "line.clusterKilled": "cluster stopped at once after {duration}; leader changes: {leaderChanges}, last term: {term}",
  "line.stopping": "stopping; Ctrl-C again stops at once",

  "table.nodes": "{size} {size|node|nodes}",
  "table.term": "term {term}",
  "table.leads": "leader {node}",
  "table.noLeader": "no leader",
  "table.node": "NODE",
  "table.site": "SITE",
  "table.role": "ROLE",
  "table.currentTerm": "TERM",
  "table.leader": "LEADER",
  "table.heartbeats": "BEATS",
  "table.lastContact": "CONTACT",
  "table.commit": "COMMIT",
  "table.applied": "APPLIED",
  "table.log": "LOG",
  "table.snapshot": "SNAP",
  "table.down": "down",
  "table.noAnswer": "no answer",
  "table.starting": "starting",
  "table.noNats": "no NATS",
  "table.more": "... and {count} more",

  "role.follower": "follower",
  "role.preCandidate": "pre-candidate",
  "role.candidate": "candidate",
  "role.leader": "leader",
  "role.stopped": "stopped",

  "cause.started": "started",
  "cause.connected": "connected to NATS",
  "cause.disconnected": "lost NATS",
  "cause.electionTimeout": "election timeout",
  "cause.leaderGone": "the leader disconnected from NATS",
  "cause.preVoteWon": "won the pre-vote",
  "cause.electionWon": "won the election",
  "cause.electionLost": "lost the election",
  "cause.heardLeader": "contacted by a leader",
  "cause.heardHigherTerm": "saw a higher term",
  // A pre-candidate also steps back for a rival pre-candidate, and then nobody has voted.
  "cause.votedForOther": "gave way to a rival",
  "cause.lostQuorum": "lost contact with the majority",
  "cause.timeoutNow": "leadership transfer",
  "cause.diskFailed": "disk failed",
  "cause.diskStalled": "disk stalled",
  "cause.removed": "removed from the cluster",
  "cause.closed": "closed",

  "allowed.protocol": "raft or graft",
  "allowed.id": "1 to 64 letters, digits, _ or -",
  "node.help.intro": "Runs one node of a cluster as a process of its own, and reports which node is the leader.",
  "help.protocol":
    "raft: a node of a graft-ts cluster; graft: the election-only protocol of nats-io/graft, compatible with Go nodes",
  "node.help.size":
    "number of nodes, 1 to 99; with raft, only this flag lets empty folders form a new cluster; with graft, it counts Go nodes too, and defaults to 3",
  "node.help.nats": "NATS servers to connect to (or NATS_URL)",
  "node.help.data": "folder for this node's log or vote, not shared with other nodes; required",
  "help.id":
    "id of this node, unique on these NATS servers (default: the folder's name with raft; a random id, stored in the folder, with graft)",
  "help.listen":
    "serve /livez, /readyz and /metrics over HTTP at this address; the node then waits for NATS instead of exiting",
  "allowed.listen": "HOST:PORT, such as 127.0.0.1:9464, or :9464 for all interfaces",
  "help.memory-limit": "memory that this process may use, in place of the limit of its container",
  "allowed.memory-limit": "a size of at least 16MiB, such as 512MiB or 3GiB",
  "node.listenUnusable": "a free port on an address of this machine ({reason})",
  "line.listening": "serving /livez, /readyz and /metrics at {url}",
  "line.waitsNats": "waiting for a NATS server at {servers}",
  "help.join":
    "with a new folder, join the running cluster instead of forming one; replaces a member with this id that has lost its disk",
  "node.help.exit":
    "Ctrl-C stops the node gracefully; a second Ctrl-C stops it immediately. Its data stays on disk.\n" +
    "Exit codes: 0 success, 1 failure, 2 wrong usage, 130 stopped immediately.",
  "node.outputCut":
    "the output cannot be written: {message}. The node keeps running, and lines are dropped until writing works again.",
  "node.noReader": "the output has no reader any more, so the node has stopped.",
  "node.tooManyVoters":
    "warning: with this node the cluster will have {voters} {voters|voter|voters}, and more than 7 are not recommended. A stopped node counts towards the majority until it is removed, so run graft-members remove ID --name {cluster} for each node before you scale down.",
  "line.followsLeader": "{leader} leads term {term}",
  "output.watchBehind": "the watch ended while it waited for a slow reader, so the latest changes may be missing.",
  "output.cut": "the output is incomplete, because it was not read in time after the signal.",
  "line.dropped": "{count} {count|line was|lines were} dropped, because the output was read too slowly",
  "line.nodeKilled": "stopped at once",
  "line.startCancelled": "stopped before the node had started",
  "line.waitsMembers": "no cluster yet: {count} of {size} {size|node is|nodes are} present ({known})",
  "line.waitsUnlike":
    "no cluster yet: {other} is configured for {size} {size|node|nodes} and a lease of {leaseMs} ms; give all nodes the same --size and --lease (without --lease, the same --election-timeout)",
  "line.waitsProposer": "no cluster yet: waiting for {proposer} to form it",
  "line.waitsBound": "no cluster yet: accepted the proposal of {proposer}, and waiting for the result",
  "line.waitsLostProposer":
    "no cluster yet: {proposer} proposed one, and its result has not arrived; if {proposer} is down, restart that node with its data. If that data is lost and no other node has the cluster, stop all waiting nodes and start them on empty folders",
  "line.waitsProposerFolder":
    "no cluster yet: {proposer} proposed one, but now runs on another data folder, which does not know the result; put its old folder back. If that is lost and no other node has the cluster, stop all waiting nodes and start them on empty folders",
  "line.waitsRestartingMember":
    "not forming a cluster: {proposer} was seen starting with the data of a cluster of this name; waiting for it to run. If it does not, its own output says why",
  "line.waitsBesideJoiners": "{wait}; not counting {nodes}, because a node with --join forms no cluster",
  "line.waitsKeyMismatch":
    "{wait}. Messages from {nodes} are dropped, because the cluster key differs or only one side has a key (unless they arrive damaged): give all nodes the same --cluster-key-file",
  "line.waitsAnswers": "no cluster yet: proposed one, and waiting for {from} to accept",
  "line.waitsCluster": "no cluster to join yet: none named {cluster} was found",
  "line.waitsAdmission": "requested to join the cluster of {members}, and waiting for its leader",
  "line.waitsReplay": "replaying the log: entry {applied} of {committed}",
  "line.waitsCatchUp": "joined the cluster; votes once it has caught up",
  "line.page": "dashboard: {url}",
  "line.nodeError": "{node}: {error}",

  "command.noCommand": "no command was given; the commands are {commands}.",
  "command.unknownCommand": 'there is no command "{value}"; the commands are {commands}.',
  "command.unknownCommandSuggest": 'there is no command "{value}"; did you mean {suggestion}?',
  "command.dashedValue":
    "there is no option {option}. Write -- before a value that begins with a dash, and all options before the --.",
  "command.notOfCommand": "{option} has no meaning for {command}.",
  "command.badArguments": "the syntax of this command is: {synopsis}.",
  "kv.fileUnreadable": "the file {file} cannot be read: {reason}.",
  "kv.notFound": "there is no key {key}.",
  "kv.conflict": "{key} is at revision {found}; nothing was changed.",
  "kv.revision": "revision {revision}",
  "kv.help.intro": "Reads and writes the built-in key-value store of a running cluster.",
  "command.help.usage": "Usage: {program} COMMAND [options]",
  "kv.help.command.put": "write a value",
  "kv.help.command.get": "print a value, byte for byte",
  "kv.help.command.cas": "write a value if the key is at that revision, or absent",
  "kv.help.command.list": "print the keys that begin with PREFIX",
  "command.help.cluster-id": "id of the cluster; no other cluster of that name is then used",
  "command.help.nats": "NATS servers of the cluster (or NATS_URL)",
  "help.consistency": "for get and list; stale is faster, but may return an old value",
  "help.timeout": "give up after this time, such as 500ms or 10s",
  "help.file": "take the value from this file, or from standard input (-)",
  "help.expect": "the revision that cas or delete expects",
  "help.absent": "make cas expect that the key does not exist",
  "command.help.json": "print one JSON object per line on stdout",
  "kv.help.exit":
    "Everything after -- is an argument, even if it begins with a dash.\n" +
    "Exit codes: 0 success, 1 failure, 2 wrong usage or a bad file, 3 key not found or revision conflict.",

  "members.howToJoin":
    "a node adds itself: start it on an empty folder with graft node --data DIR --join, and with the --name and other options of the members. If NATS has permissions, first give its id a user with graft nats-config --from FILE --nodes IDS, where FILE is the present configuration and IDS names all nodes.",
  "members.help.intro": "Shows and changes the members of a running cluster.",
  "members.help.command.list": "show the members and their state",
  "members.help.command.remove": "remove a member permanently",
  "members.help.command.lead": "transfer leadership to ID, or to the most suitable voter",
  "members.help.timeout": "give up after this time; without it, remove waits for 20s",
  "members.help.exit":
    "To add a node, start it with graft node --join. A removed member needs an empty folder to rejoin.\n" +
    "Exit codes: 0 success, 1 failure, 2 wrong usage.",
  "members.learner": "learner",
  "members.silent": "{role}, silent for {time}",
  "members.replaying": "{role}, replaying its log, {count} {count|entry|entries} to go",
  "members.behind": "{role}, {count} {count|entry|entries} behind",
  "members.removing": "removing {node}: waiting for the remaining voters",
  "members.removed": "{node} is no longer a member",
  "members.handedOver": "leadership was transferred",

  "page.crash": "crash",
  "page.restart": "restart",
  "page.pause": "pause",
  "page.isolate": "isolate",
  "page.transfer": "make leader",
  "page.heal": "end all faults",
  "page.add": "add a node",
  "page.why": "why this leader?",
  "page.line": "Command (try help):",
  "page.send": "run",
  "page.refused": "This address lacks its secret. Open the full address that the command printed.",
  "page.silent": "The cluster's process is not responding. It is suspended or hung.",
  "page.over": "The cluster has stopped. The next cluster prints a new address.",

  "refusedFault.externalBroker":
    "the cluster cannot stop, pause or restart a NATS server that it has not started. Leave out --nats, so that it runs a broker of its own.",
  "refusedFault.corruptionNeedsKey":
    'without a cluster key, the nodes cannot detect a corrupted message. Start the cluster with --cluster-key-file, or end the line with "force".',
  "error.INVALID_OPTION": 'the setting {option} cannot be "{value}"; allowed: {allowed}.',
  "error.NATS_UNREACHABLE": "no NATS server answers at {servers}; start one there, or correct --nats.",
  "error.slowLogin":
    "the login did not reach the NATS server at {servers} in time ('Authentication Timeout'), so the credentials were not checked. Try again; if it happens often, look for a slow network or an overloaded host.",
  "error.NATS_REFUSED": "the NATS server at {server} refused the connection: {reason}.",
  "error.loginRefused":
    "the NATS server at {server} refused the login: {reason}. Give credentials that it knows, with --nkey, --creds, --user and --password, or --token.",
  "error.credentialsRefused":
    "the NATS server at {server} refused the login: {reason}. It does not accept the credentials that were given. If their user is new or has changed, check that the server's configuration has it, and that the server was reloaded since (nats-server --signal reload).",
  "error.credsRefused":
    "the NATS server at {server} refused the login: {reason}. It does not accept the creds file. Check whether its JWT has expired or was revoked, and whether its account was sent to the server (nsc push).",
  "error.reconnectRefused": " An attempt to log in to NATS again failed: {refusal}.",
  "error.natsPermission":
    "the NATS user lacks a permission at {server}: {reason}. If other servers accept this user, that server has another configuration. Otherwise check the user and --name; graft nats-config prints what each user needs.",
  "error.namespacePermission":
    "the NATS user lacks a permission at {server}: {reason}. If other servers accept this user, that server has another configuration. Otherwise check --name, and the kind of user: the operator and the nodes are not clients, and a reader cannot write. If the user belongs to another namespace than {namespace}, name it with --namespace; graft nats-config prints what each user needs.",
  "error.natsOperation": "the NATS server at {server} accepted the connection, but refused an operation: {reason}.",
  "error.NATS_PAYLOAD_TOO_SMALL":
    "NATS at {servers} accepts messages of at most {allowedBytes} bytes, but a node sends up to {neededBytes}; raise its max_payload.",
  "error.NATS_SERVER_NOT_FOUND": "there is no nats-server on PATH; install it, or use --broker embedded.",
  "error.WORKER_NOT_FOUND":
    "the worker file {file} is missing. To run nodes, keep graft-ts out of the program's bundle (external in esbuild, externals in webpack, serverExternalPackages in Next.js), and deploy all of node_modules/graft-ts/dist.",
  "error.BROKER_FAILED": "nats-server failed to start: {reason}.",
  "error.CLUSTER_SIZE_DIFFERS":
    "the data folder {folder} holds a cluster of {found} {found|node|nodes}, not of {size}; use --size {found}.",
  "error.CLUSTER_FULL":
    "the cluster {cluster} is already formed ({members}), and {node} is not a member; nothing was changed. To add it, start it with --join.",
  "error.NODE_REMOVED":
    "{node} was removed from the cluster {cluster}, so it does not run any more. To add it again, start it with --join and an empty folder instead of {folder}.",
  "error.CLUSTER_SUPERSEDED":
    "a restore or a rescue has replaced the cluster {cluster} of {node}, and {successor} was seen running the new one, so {node} does not run any more. To add it to the new cluster, start it with --join and an empty folder instead of {folder}. If the other cluster was a stray copy, stop it and delete {file}.",
  "error.successorStarting":
    "{node} does not start, because {successor} is starting a cluster that a restore or a rescue has made to replace {cluster}. If that is a stray copy, stop it and start {node} again. Otherwise start {node} with --join and an empty folder instead of {folder}.",
  "error.secondRestore":
    "the cluster {cluster} has already been restored or rescued, and was seen running on {nodes}, so {node} does not start on {folder}. Only one node needs the data: start the others with --join and an empty folder. To replace that cluster instead, and lose its writes, stop it, and then restore again or delete {file}.",
  "error.OLD_CLUSTER_RUNNING":
    "the cluster {cluster} that this one replaces is still running ({nodes}); nothing was started. Stop those nodes or lock them out. If this is a copy for a test, restore it with another --name.",
  "error.DATA_FOLDER_NOT_EMPTY":
    "the folder {folder} is not empty: it holds {file}. Nothing was changed. Restore into an empty folder.",
  "error.NOTHING_TO_RESCUE":
    "{folder} is not the data folder of a member of a Raft cluster; nothing was changed. Give the folder that holds the node's segment files.",
  "error.RESTORE_UNFINISHED":
    "graft {command} was interrupted in the folder {folder}; nothing was changed. Run that command again to finish it.",
  "error.CLUSTER_EXISTS":
    "a cluster {cluster} runs on these NATS servers already ({members}); nothing was started. Give this one another --name.",
  "error.DATA_FOLDER_IN_USE": "the data folder {folder} is in use by a running node.",
  "error.DATA_FOLDER_OF_ANOTHER":
    "the data folder {folder} belongs to {found}, not to {expected}; nothing was changed. Use the id and the cluster name that it belongs to, or another folder.",
  "error.DATA_FOLDER_UNREADABLE": "the data folder {folder} cannot be used: {reason}.",
  "error.DATA_FOLDER_LOST":
    "{file} was deleted, replaced or unmounted while the node was running, so the node has stopped. If the volume was unmounted, mount it and restart the node. If the data is gone, the node needs a copy. If the other members can form a majority, start the node with --join on an empty folder while they run. A cluster of one node has no other copy: restore a backup with graft restore. If a majority is lost for good, use graft rescue on a member that has its data.",
  "folderLost.temporary":
    "{file} was deleted or replaced, probably because the system cleans old files out of its temporary folder. Without --data, the cluster keeps its data in the temporary folder {temporaryFolder}. Start it with --data DIR if it should run for days.",
  "error.LOG_DAMAGED":
    "{file} is damaged at byte {offset}, so the node cannot vote safely. Nothing was changed; keep the folder until the cluster has recovered. If the other members can form a majority, start the node with --join on an empty folder while they run. If one program runs them all, move the node's folder away and restart that program, or replace the node (cluster.replace). A cluster of one node has no other copy: restore a backup with graft restore. If a majority is lost for good, use graft rescue on a member that has its data.",
  "error.NATS_LOST": "the connection to NATS was lost ({reason}); the node stays a follower until it reconnects.",
  "error.NATS_CLOSED":
    "the NATS connection to {servers} that was passed in is permanently closed; the node or client that used it has stopped.",
  "error.STATE_MISSING":
    "{file} is missing, so this node's vote is lost; nothing was changed. To recover, give the node an empty folder; it rejoins as a new node.",
  "error.STATE_EMPTY":
    "{file} is empty, which happens when a Go node is killed during a write, so this node's vote is lost; nothing was changed. To recover, give the node an empty folder; it rejoins as a new node.",
  "error.STATE_CORRUPT":
    "{file} is damaged, so this node's vote cannot be read; nothing was changed. To recover, give the node an empty folder; it rejoins as a new node.",
  "error.STATE_NOT_SAVED":
    "{file} was not saved ({reason}), so no vote was granted. The node stays a follower and will try again.",
  "error.TWO_LEADERS":
    "{leader} and {other} both lead term {term}: either a node voted twice, which Go nodes can do, or more nodes are running than the configured size.",
  "error.HOOK_FAILED": "a hook of the application failed ({reason}); no vote was granted or requested.",
  "error.STORAGE_FAILED":
    "writing to disk failed ({reason}); the node has stopped. Repair the disk, then restart the node.",
  "error.DISK_FULL": "the disk is full ({reason}); nothing was written. The node keeps running; free some disk space.",
  "error.DUPLICATE_ID":
    "another process runs as {node}, so this one has stopped; if they run on copies of the same data, both have. Keep one of them. The other needs an empty data folder, its own --id and, with protocol raft, --join.",
  "error.NODE_STOPPED": "{node} is not running; the call may or may not have taken effect.",
  "error.CLUSTER_STOPPED": "the cluster {name} has been closed and cannot start nodes.",
  "error.UNKNOWN_NODE": "there is no node {node} in this cluster.",
  "error.NOT_A_VOTER": "{node} is a learner, which cannot lead: it votes once it has caught up. Nothing was changed.",
  "error.MACHINE_UNUSABLE": "the state machine {file} cannot be used: {reason}.",
  "file.garbled": "line {line} is not text in UTF-8, or in UTF-16 with a byte order mark; save the file as UTF-8",
  "error.machineAddedLater":
    "{folder} was written without a state machine, and a state machine of bytes cannot be added later; nothing was changed. If the other nodes run the state machine, start this node with --join on an empty folder. Otherwise start a new cluster with another --name on empty folders, or leave out --state-machine.",
  "error.MACHINE_REJECTED": "the state machine rejected {handler} ({reason}); nothing was changed.",
  "error.SIMULATION_FAILED": "The simulation of the application fails with seed {seed}.",
  "error.LEAD_LOST": "{node} has lost its leader lease.",
  "error.NODE_RUNNING": "{node} is running, but this operation needs a node that is down. Nothing was changed.",
  "error.ALREADY_MEMBER": "{node} is a member already; nothing was changed.",
  "error.FAULT_BREAKS_QUORUM":
    "{fault} would break the quorum: it would leave {shortage}, but {needed} {needed|node is|nodes are} needed. Nothing was changed; force the fault to inject it anyway.",
  "error.LAST_VOTER": "{node} is the last voter and cannot be removed. Nothing was changed.",
  "error.votersSilent":
    "without {node}, too few working voters would be left: there is no answer from {nodes}. Nothing was changed. First restart, replace or remove the voters that are down.",
  "error.votersNotStoring":
    "without {node}, too few working voters would be left: {nodes} did not store a new entry in time. Nothing was changed. First repair a hung, full or slow disk, because every write would wait for it.",
  "error.votersCatchingUp":
    "without {node}, too few working voters would be left: {nodes} must first catch up with the log. Nothing was changed. Try again later.",
  "error.TOO_FEW_VOTERS":
    "without {node}, too few responding voters would be left for a quorum. Nothing was changed. First restart, replace or remove the voters that are down.",
  "error.CLUSTER_SUPERVISED":
    "one program runs all nodes of the cluster {cluster}; nothing was changed. Add and remove nodes in that program.",
  "error.CHANGE_UNDER_WAY": "a membership or leader change is in progress; nothing was changed. Try again.",
  "error.NOT_LEADER": "only the leader can do this; nothing was changed.",
  "error.TIMED_OUT": "the operation timed out.",
  "error.INVARIANT_BROKEN":
    "a node violated one of its invariants and stopped ({reason}). This is a bug; please report it.",
  "error.STATE_DIVERGED":
    "The nodes hold different states at index {index}: {nodes}. Check that the state machine is deterministic.",
  "error.APPLY_FAILED":
    "the state machine failed on entry {index} ({reason}); the node has stopped rather than diverge.",
  "error.SNAPSHOT_FAILED":
    "the state machine did not produce a snapshot ({reason}); the node keeps running, but its log grows. Fix the state machine, then restart the node.",
  "error.OVERLOADED": "the cluster is not accepting commands now ({reason}); nothing was executed.",
  "error.TOO_LARGE":
    "the request has {bytes} {bytes|byte|bytes}, but the limit is {allowedBytes}; nothing was executed.",
  "tooLarge.value":
    "the value for the key {key} has {bytes} {bytes|byte|bytes}, but the limit is {allowedBytes}; nothing was executed.",
  "tooLarge.expectedValue":
    "the expected value for the key {key} has {bytes} {bytes|byte|bytes}, but the limit is {allowedBytes}; nothing was executed.",
  "tooLarge.write":
    "the write of the key {key}, with its expected value, has {bytes} {bytes|byte|bytes}, but the limit is {allowedBytes}; nothing was executed.",
  "tooLarge.transaction":
    "the transaction, whose largest value is for the key {key}, has {bytes} {bytes|byte|bytes}, but the limit is {allowedBytes}; nothing was executed.",
  "tooLarge.list":
    "the list of the prefix {prefix} exceeds the limit of {allowedBytes} {allowedBytes|byte|bytes}; pass after: null to read it in pages.",
  "tooLarge.electionValue":
    "the value for the election {name} has {bytes} {bytes|byte|bytes}, but the limit is {allowedBytes}; nothing was executed.",
  "error.SESSION_EXPIRED": "the session of this client has expired; the command was not executed. Try again.",
  "error.LOCK_LOST": "The claim on {name} is over, and another client may hold it.",
  "lockLost.notRenewed":
    "The claim on {name} is over, and another client may hold it. The lease was not renewed in time.",
  "lockLost.disconnected":
    "The claim on {name} is over, and another client may hold it. The connection to NATS was lost.",
  "lockLost.ended": "The claim on {name} is over, and another client may hold it. The cluster has ended the lease.",
  "lockLost.evicted":
    "The claim on {name} is over, and another client may hold it. The operator has evicted this client.",
  "lockLost.namespaceDeleted":
    "The claim on {name} is over, and another client may hold it. Its namespace was deleted.",
  "lockLost.rolledBack":
    "The claim on {name} is over, and another client may hold it. The cluster's data was rolled back.",
  "error.UNKNOWN_NAMESPACE":
    "The namespace {namespace} does not exist, or is being deleted. Check the name, or create it.",
  "error.NAMESPACE_EXISTS":
    "The namespace {namespace} exists with other limits. Change them with: graft limits set --namespace {namespace} LIMIT=VALUE",
  "error.namespaceDeleting":
    "The namespace {namespace} is still being deleted. Try again when graft namespaces no longer lists it.",
  "error.LEASE_EXPIRED": "The client's lease had ended, so nothing was changed. Try again.",
  "error.INVALID_VALUE": "The value of {key} is not valid ({reason}). Nothing was changed.",
  "error.notACounter":
    'The counter {key} must be a whole number from -(2^53 - 1) to 2^53 - 1, and "{counter}" is not. Nothing was changed.',
  "error.memoryAlarm":
    "A node is short of memory, so the store cannot grow by {value} {value|byte|bytes}. Nothing was changed. Delete keys, or give the nodes more memory; graft status names the node.",
  "error.LIMIT_EXCEEDED":
    "The limit {limit} allows {allowed}, and the request needs {value}. Nothing was changed. The operator can raise it with: graft limits set --namespace {namespace} {limit}=VALUE",
  "error.leak":
    "The limit {limit} allows {allowed}, and the request needs {value}. Nothing was changed. First look for a leak in the namespace {namespace}, such as {leak}. If there is none, the operator can raise the limit with: graft limits set --namespace {namespace} {limit}=VALUE",
  "leak.leases": "clients that are never closed",
  "leak.holders": "locks that are never released",
  "leak.waiters": "requests that pile up behind a holder that is stuck",
  "leak.watchers": "watches, mirrors or observers that are never closed",
  "error.tooManyNamespaces": "A cluster has at most {allowed} namespaces besides default. Nothing was changed.",
  "error.commandLacking":
    'The state machine on {nodes} has no command "{command}". Check the name, or finish the deployment. If such a node is down, start it with the new version, or remove it.',
  "error.FEATURE_NOT_ENABLED":
    "These nodes do not support the request yet: {nodes}. Upgrade them, or bring them back if they do not answer. ({reason})",
  "error.UNCERTAIN":
    "the outcome is not known: the command may have been executed, or may still be executed later ({reason}).",
  "error.CLIENT_CLOSED": "the client was closed; nothing was executed.",
  "error.namespaceUnserved":
    "no leader serves the namespace {namespace} through this NATS server; nothing was executed. The cluster may be down or have another name, or a route between the NATS servers may be missing. Run graft status through each NATS server to tell which. If all show a leader, check that NATS lets it subscribe to the subjects of namespaces.",
  "error.WRONG_CLUSTER":
    "only another cluster named {cluster} answers: its id is {found}, and {expected} was expected. Nothing was executed. This cluster does not have the data of the expected one. Find that cluster's data folders or a backup before you run the command again or change --cluster-id.",
  "error.clusterReplaced":
    "only another cluster named {cluster} answers: its id is {found}, and {expected} was expected. Nothing was executed. This cluster was restored or rescued, and replaces the expected one unless it is a stray copy. To use it, run the command again, and correct --cluster-id if you have given it.",
  "error.AMBIGUOUS_CLUSTER":
    "several clusters named {cluster} are running: {clusterIds}. Nothing was executed. Stop the stray one, which graft status helps to find, or name the right one with --cluster-id.",
  "error.NO_LEADER":
    "the cluster has no leader that answers through this NATS server; nothing was executed. The cluster may be down or have another name, or a route between the NATS servers may be missing. Run graft status through each NATS server to tell which.",
  "error.INVALID_REQUEST": "the cluster did not understand the request ({reason}); nothing was executed.",
  "error.SNAPSHOT_UNREADABLE": "a snapshot cannot be read ({reason}); nothing was changed.",
  "error.NOT_RECORDING": "{node} is not recording; start it with --record.",
  "error.RECORDING_NOT_WRITTEN": "no recording was written to {file}: {reason}.",
  "error.RECORDING_UNREADABLE": "the recording cannot be read ({reason}); nothing was replayed.",
  ...BACKUP_ERRORS_EN,
  ...CHAOS_EN,
  "error.RESTARTS_EXHAUSTED":
    "{node} has crashed more than {max} times within {withinMs} ms and will not be restarted.",
  ...SCENARIO_EN,
  ...PROMPT_EN,
  ...GRAFT_EN,
  ...WHY_EN,
  ...SIMULATE_COMMAND_EN,

  "error.owner": "{node} of cluster {cluster}",
  "error.threadFailed": "the thread {thread} failed to start: {reason}",
  "error.preloads":
    " (Node.js runs preloads in the thread {thread} too: {preloads}. A preload that must run only once can check isMainThread.)",
  "error.fileOwner": " {path} belongs to {owner}, and this process runs as {user}.",
  "error.nodeCrashed": "its worker failed: {reason}",
  "error.noSuccessor": "no other voter is responding, so leadership cannot be transferred; nothing was changed.",
  "error.notTakenOver": "no other node took over leadership in time; the leader may not have changed.",
  "error.successorDiskFull": "{node} did not take over leadership, because its disk is full.",
  "error.successorReplaying":
    "the successor is still replaying its log, so the leader has not changed. Try again later.",
  "error.successorSilent":
    "{node} did not take over leadership in time: it does not answer, or its disk is full or too slow.",
  "error.memberDataLost":
    "{node} is a member of the cluster {cluster} ({members}), but its data is gone: its data folder is empty. If the data still exists, for example on a volume that is not mounted, start the node on it. Otherwise start the node with --join while a majority of the members runs; it then gets the data from them. If this is meant to be an additional node, give it its own --id as well.",
  "error.fullAndSupervised":
    "one program runs all nodes of the cluster {cluster} ({members}), so {node} cannot be started on its own. Add it in that program, or give this cluster another --name.",
  "error.sizeNeeded":
    "the data folder {folder} holds no cluster. If this node has run before, check --data and that its volume is mounted. Pass --join to join a running cluster, or --size N (1 to 99) to form a new, empty one.",
  "error.idTaken":
    "another process runs as {node}, so this one has stopped. Give each node an id of its own with --id; the default is the name of its data folder.",
  "error.unexpected": "unexpected failure: {message}.",
  "error.unexpectedAt": "unexpected failure: {message} (at {place}).",
  "error.output": "the output cannot be written: {message}.",
} as const;
