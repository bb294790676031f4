/** The English messages of the benchmark command. */
export const BENCH_EN = {
  help: `npm run bench -- NAME [options]

  deployed      three processes and the public client, beside etcd, JetStream and redlock
  neighbours    a modest client beside a greedy one, compared with etcd; one change to 256 watches
  degraded      steady writes while disks or links become slow, compared with etcd
  timing        which election timeout and heartbeat suit a network (has its own --help)
  quick         a first result for crash, freeze and heartbeats (takes the options of election)
  election      time from the start of the process to the first leader
  failover      time from a fault to the next leader, its lease, and the first acknowledged write
  transfer      duration of a leadership transfer, and the gap in a client's writes
  heartbeat     heartbeat jitter, and CPU use of an idle cluster
  commit        latency and throughput of commits and reads
  coordination  hand-over of a job between replicas
  scale         cost of many nodes, keys and clients, and of long logs
  figure16      the ten curves of the Raft paper's Figure 16
  endurance     memory and disk use over millions of commits

Common options:
  --trials N          trials per case (the defaults take one to six minutes; endurance uses --commits)
  --nodes N           cluster size; commit and scale accept a comma-separated list
  --case NAME,NAME    run only these cases
  --out DIR           write NAME.json with the samples, and a chart as NAME.svg and NAME.png
  --against FILE      compare each case with the JSON file of an earlier run
  --json              print a one-line summary
  --cpu-prof DIR      write a profile of each thread to DIR, and print the most expensive functions
  --lang en|zh        language of messages (default: from the environment)
  --help

Options of some benchmarks:
  --broker embedded|nats-server      election, failover, transfer, heartbeat, commit, coordination (embedded)
  --peers NAME,NAME                  also measure, in turns: graft (failover); etcd (commit, deployed, scale);
                                     jetstream, floor (commit, deployed); redlock (deployed)
  --rtt, --jitter, --loss, --sync, --pause, --pause-every, --election-timeout, --heartbeat, --lease
                                     election, failover, heartbeat: one setting on one network (see timing --help)
  --seconds N                        deployed (3), neighbours (5), degraded (8): time for each figure
  --runs N                           deployed, neighbours, degraded, scale (keys, clients): runs to combine (1)
  --keys N,N                         scale: sizes of the store (100000,1000000)
  --systems NAME,NAME                neighbours: graft-ts, released, etcd, jetstream (all)
  --lines loopback,100mbit           neighbours: the link of each member (both)
  --released DIR                     deployed: also measure the built package in DIR; neighbours: its greedy client
  --outstanding N,N                  commit: concurrent requests (1,16,128,256,1024)
  --connections N,N                  commit: client connections (1,8)
  --value-bytes N,N                  commit: value sizes (256)
  --commits N, --snapshot-every N    endurance

Ctrl-C stops the run cleanly and prints the results so far.
Results include the host's load, because other work on the host distorts them.
See docs/reference/benchmarks.md for details.
`,
  "usage.noBench": "name a benchmark. Available: {known}",
  "usage.unknownBench": "there is no benchmark {value}. Available: {known}",
  "usage.unknownBenchNear": "there is no benchmark {value}. Did you mean {suggestion}?",
  "usage.extra": "unexpected argument {value}: run one benchmark at a time",
  "usage.unknownOption": "there is no option {value}. Available: {known}",
  "usage.unknownOptionNear": "there is no option {value}. Did you mean {suggestion}?",
  "usage.noValue": "{option} needs a value",
  "usage.noValueWanted": "{option} takes no value",
  "usage.badValue": "{option} {value}: expected {allowed}",
  "usage.badPath": "{option} is empty: a path is needed",
  "usage.oneNumber": "{option} {value}: this benchmark takes one number",
  "usage.notBesidePeers": "{option} cannot be combined with --peers",
  "usage.oneBesidePeers": "{option} {value}: with --peers it takes one number",
  "usage.noPackage": "--released needs the folder of a built graft-ts package, but there is no {file}",
  "usage.releasedTogether": "the system released in --systems and --released DIR go together",
  "usage.sentence": "{problem}.",
  "usage.foreign": "{option} does not apply to {bench}, only to {owners}",
  "against.unreadable": "--against {file}: {reason}",
  "against.otherBench": "--against {file} holds results of {found}, not of {bench}",
  "against.otherMachine": "the earlier run used another host or version ({before}; now {now}): compare with care",
  "against.otherOptions": "the earlier run used {before}, and this one uses {now}: compare with care",
  "against.head": "compared with {file} ({date}):",
  "against.spread": "{name}: p50 {median} times ({medianVerdict}), p99 {tail} times ({tailVerdict})",
  "against.rate": "{name}: {ratio} times ({verdict})",
  "against.missing": "{name}: not in the earlier run",
  "verdict.better": "better",
  "verdict.worse": "worse",
  "verdict.noise": "within noise",
  "column.case": "measurement",
  "column.unit": "unit",
  circumstances: "load {loadBefore} before, {load} after; {cores} {cores|core|cores}, {cpu}; node {node}; sync: {sync}",
  interrupted: "the run stopped early; these are the results so far",
  written: "written: {files}",
  "noPicture.packages": "no chart: it needs npm install -D echarts @resvg/resvg-js dejavu-fonts-ttf",
  "noPicture.nothing": "no chart: there is nothing to draw",
  nothing: "nothing was measured",
  "out.failed": "--out {folder}: {reason}",
  // The messages up to "row.later" are part of the names of results, so rewording them breaks `--against`.
  "failover.crash": "crash of the leader's worker",
  "failover.kill": "kill -9 of the leader's process",
  "failover.pause": "pause of the leader's thread",
  "failover.cut-out": "one-way cut: the leader is not heard",
  "failover.cut-in": "one-way cut: the leader does not hear",
  "failover.nats-lost": "the leader loses its connection to NATS",
  "failover.crash-503": "crash, plain nats-server, 503 alone",
  "failover.crash-503-idle": "crash while nobody writes, plain nats-server, 503 alone",
  "failover.nats-restart": "NATS restarts, down for {ms} ms",
  "failover.timeout": "crash, no hints, timeouts {min}-{max}, heartbeat {heartbeatMs}",
  "row.afterStart": "right after its start",
  "row.later": "a minute later",
  "row.leader": "to a new leader",
  "row.lease": "to its lease",
  "row.write": "to the first acknowledged write",
  "row.noticing": "phase 1: noticing",
  "row.voting": "phase 2: voting",
  "row.commit": "phase 3: the first commit",
  "row.lostTerms": "a term without a leader",
  "row.fromStart": "process start to leader",
  "row.fromReady": "workers ready to leader",
  "row.longestWait": "a writing client's longest wait",
  "row.usualWait": "its usual wait",
  "row.addedWait": "the longest less the usual",
  "row.gap": "gap between heartbeats",
  "row.off": "off the interval by",
  "row.changes": "leader changes",
  "title.coldStart": "cold start",
  "title.restart": "restart of all nodes",
  "title.transfer": "leadership transfer",
  "title.timeouts": "crash, timeouts {range} ms",
  "title.cpu": "CPU of an idle cluster, by the second",
  "title.idle": "heartbeats, with no added load",
  "title.busy": "heartbeats, with all cores busy",
  "term.max": "max",
  "term.mean": "mean",
  "term.trials": "% of trials",
  "term.core": "% of a core",
  "term.changes": "changes",
  "term.syncBatch": "fdatasync of each batch on every node",
  "term.syncVote": "fdatasync before each vote",
  "term.syncNothing": "nothing is written",
  group: "{title} ({nodes} {nodes|node|nodes}, {broker})",
  histogram: "{group}: {row}",
  fewSamples: "p50 needs 3 samples, p90 needs 10, and p99 needs 100. Raise --trials for more.",
  measuring: "measuring; Ctrl-C prints the results so far",
  noNatsServer: "{name}: skipped, there is no nats-server on PATH",
  "against.cell": "{ratio} times ({verdict})",
  "against.new": "not in the earlier run",
  summary: "measure elections, failover and heartbeats on this host",
  intro:
    "Measures elections and heartbeats on a cluster that it starts on this host.\nIt connects to no server of yours. docs/reference/running-benchmarks.md lists the cases.",
  "about.quick": "a first result for crash, freeze and heartbeats in about half a minute (the default)",
  "about.failover": "election latency: from a fault to a new leader, its lease, and the first write",
  "about.election": "a cold start: from the start of the process to the first leader",
  "about.heartbeat": "the gaps between heartbeats, and the CPU use of an idle cluster",
  "about.transfer": "a leadership transfer, and the gap in a client's writes",
  "about.figure16": "the ten curves of the Raft paper's Figure 16",
  "help.trials": "the trials of each case; for heartbeats, the seconds",
  "help.nodes": "the number of nodes (default: 3, and 5 for figure16)",
  "help.case": "run only these cases of failover, heartbeat or figure16",
  "help.broker": "the NATS server to start (default: embedded)",
  "help.out": "write NAME.json with the samples to this folder",
  "help.against": "compare with the JSON file of an earlier run",
  "help.election-timeout": "the range of election timeouts",
  "help.heartbeat": "the interval between heartbeats",
  "help.lang": "the language of the messages (default: from the environment)",
  "help.lease": "the leader's lease (default: 60% of the shortest timeout)",
  "help.pause": "how long each node stands still now and then",
  "help.rtt": "the round trip that is added between nodes",
  "allowed.trials": "a whole number from 1 to 1000000",
  "allowed.nodes": "a whole number up to 99, from 3 for a failover",
  "allowed.case": "names of cases, such as crash,pause",
  "allowed.broker": "embedded or nats-server",
  "allowed.out": "the path of a folder",
  "allowed.against": "a JSON file that --out has written",
  "example.trials": "enough failovers for a p99",
  "example.network": "your timeouts on a slower network",
  exit: "Exit codes: 0 measured, 1 failure, 2 wrong usage, 130 interrupted, with the results so far.",
} as const;
