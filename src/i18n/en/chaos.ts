/** English messages of chaos runs and of the sentinel. */
export const CHAOS_EN = {
  "usage.needsChaos": "{option} goes with --chaos: give --chaos gentle, rough, brutal or greedy as well.",
  "usage.missingOption": "{option} is missing, and there is no default for it.",
  "allowed.chaos": "gentle, rough, brutal or greedy",
  "allowed.seed": "a whole number from 0 to 999999999",
  "allowed.history": "a file to write",
  "help.chaos": "inject random faults while clients write and checkers watch; then heal all faults and print a verdict",
  "help.seed": "seed for --chaos; the same seed plans the same faults (default: random, and printed)",
  "help.history": "write the requests and results of the --chaos clients to this file, one JSON object per line",
  "help.sentinel": "start no nodes; listen to a cluster on --nats, and report violations of Raft's safety properties",

  "chaos.begins": "chaos {level}, seed {seed}: clients write, and faults begin",
  "chaos.calm":
    "all faults are healed; waiting for every node to apply its log, then reading back the acknowledged writes and writing a new key",
  "chaos.violation": "VIOLATED, {checker}: {what}",
  "chaos.ok": "verdict: no violation",
  "chaos.violated": "verdict: {count} {count|violation|violations}",
  "chaos.summary":
    "{level}, seed {seed}, {duration}: {operations} {operations|operation|operations} ({unknown} of unknown outcome), {faults} {faults|fault|faults}, {leaderChanges} {leaderChanges|change|changes} of leader; longest time without an acknowledged write {outage}",
  "chaos.coordination":
    "locks and elections: {grants} {grants|grant|grants}, {fencedWrites} fenced {fencedWrites|write|writes}, {refusedWrites} refused as late; watchers saw {changes} {changes|change|changes}, {expiries} of them {expiries|an expiry|expiries}",
  "chaos.warning": "Warning: {warning}",
  "chaos.noFault":
    "No fault was injected, so the run says nothing about faults. Let it run for longer (durationMs or --duration), or choose a rougher level.",
  "chaos.noOperation":
    "The clients ran no operation, so no read or write of theirs was checked. Let the run last longer (durationMs or --duration), and do not stop it at its start.",
  "chaos.historyCut": "the history file is incomplete, because a write failed: {reason}",
  "chaos.again": "to repeat the same faults: --chaos {level} --seed {seed}",

  "sentinel.intro":
    "Listens to a cluster on NATS without joining it, and reports violations of Raft's safety properties: two leaders in one term, two votes by one node, a term or commit index that decreases, and committed entries that differ.",
  "sentinel.example": "check a running cluster for an hour",
  "sentinel.exit":
    "Runs until Ctrl-C, or for --duration. Exit codes: 0 no violation, 1 a violation, no message read or another failure, 2 wrong usage.",
  "sentinel.protocol": "protocol of the cluster; graft is the election-only protocol of the Go library",
  "sentinel.listens": "listening to {name} on {nats}",
  "sentinel.notPermitted":
    "the NATS user may not listen to the nodes at {server}: {reason}. No user that graft nats-config prints may run the sentinel. Check --name, or add a user to the cluster's account that may subscribe to {observedSubjects}.",
  "sentinel.breach": "BROKEN, {law}: {what}",
  "sentinel.noReader": "the output has no reader any more, so the sentinel has stopped.",
  "sentinel.nothing":
    "no message was received, so nothing was checked: is the cluster running under this name? Check --name, --nats and --protocol, or listen for longer.",
  "sentinel.needsKey":
    "the unreadable messages were not checked. If the cluster has a key, pass it with --cluster-key-file.",
  "sentinel.otherKey":
    "the unreadable messages were not checked. Check that --cluster-key-file holds the cluster's keys, and leave it out if the cluster has none.",
  "sentinel.summary":
    "{breaches} {breaches|violation|violations}; received {frames} {frames|message|messages}, {leaders} {leaders|leader|leaders} up to term {term}, entries committed up to {index}, {comparisons} {comparisons|comparison|comparisons} of applied state; {unreadable} unreadable {unreadable|message|messages}, {gaps} {gaps|disconnection|disconnections}",
} as const;
