/** The English messages of the benchmark command. */
export const BENCH_EN = {
  help: `npm run bench -- NAME [options]

  deployed      three processes and the public client, beside etcd, JetStream and redlock
  neighbours    a modest client beside a greedy one, compared with etcd; one change to 256 watches
  degraded      steady writes while disks or lines become slow, compared with etcd
  timing        which election timeout and heartbeat suit a network (has its own --help)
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
  --lines loopback,100mbit           neighbours: the line of each member (both)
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
  "noPicture.packages": "no chart: {reason} (charts need the development dependencies: run npm ci)",
  "noPicture.nothing": "no chart: there is nothing to draw",
  nothing: "nothing was measured",
  "out.failed": "--out {folder}: {reason}",
} as const;
