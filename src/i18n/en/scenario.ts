/** English messages about scenarios: parse errors and results. */
export const SCENARIO_EN = {
  "scenario.parse": "{file}:{line}:{column}: expected {expected}, but found {found}.",
  "scenario.parseEnd": "{file}:{line}:{column}: expected {expected}, but the line ends here.",
  "scenario.needsQuotes":
    'Put a key, a value or a lock in double quotes, such as "config/color", unless it is a whole number or a word of ASCII letters, digits, _ and -.',
  "scenario.suggest": 'Did you mean "{suggestion}"?',
  "scenario.or": "{first} or {second}",
  "scenario.expected.statement":
    'a statement, such as "crash leader", "wait leader within 5s" or "expect term = 2" (docs/reference/scenarios.md lists all)',
  "scenario.expected.condition": 'a condition, such as "leader = n1", "n2 applied" or "no vote from n2 in term 3"',
  "scenario.expected.node": 'a node: n1 to n99, "leader", "follower", or a name defined with "let"',
  "scenario.expected.time": "a time, such as 200ms, 2s or 5m",
  "scenario.expected.number": "a whole number",
  "scenario.expected.percent": "a percentage from 0% to 100%",
  "scenario.expected.drift": "a drift, such as +1% or -0.5%",
  "scenario.expected.messageKind": "the name of a message ({kinds})",
  "scenario.expected.faultNumber": "the number of a fault (such as #2)",
  "scenario.expected.noFaultNumber":
    "the end of the line (only the prompt numbers its faults; to end one fault of a scenario, give it a duration)",
  "scenario.expected.key": "a key",
  "scenario.expected.value": "a value",
  "scenario.expected.newValue":
    "a value that no earlier line writes to this key, so that a read identifies the write it saw",
  "scenario.expected.name": "a name that is not in use",
  "scenario.expected.termName": 'a name defined with "let ... be term"',
  "scenario.expected.claim": "the name of a lock or an election",
  "scenario.expected.lock": "a lock that a client requests on an earlier line",
  "scenario.expected.ownClaim": "a lock or an election that this client requests on an earlier line",
  "scenario.expected.code": "the code of an error, such as OVERLOADED",
  "scenario.expected.end": "the end of the line",
  "scenario.expected.clusterFirst": '"cluster of" and a number of nodes as the first statement',
  "scenario.expected.noClause":
    "the end of the line (put takes no clause: use write KEY = VALUE, or put the whole value in double quotes)",
  "scenario.expected.noSecondCluster": "a statement; the cluster has been described already",
  "scenario.expected.noPromptCommand":
    "a statement (status, show, log, why, chaos, help and quit work only at the prompt)",
  "scenario.expected.timeouts": "an election timeout range whose minimum is below its maximum, such as 500ms..1s",
  "scenario.expected.heartbeat": "a heartbeat of at most a third of the shortest election timeout",
  "scenario.expected.lease": "a lease shorter than the shortest election timeout",
  "scenario.expected.client": "the name of a client",
  "scenario.expected.site": "a site",
  "scenario.expected.siteName":
    "a new name of up to 32 characters that begins with a letter from A to Z and cannot mean a node",
  "scenario.expected.siteSizes": "sites whose nodes add up to the size of the cluster",
  "scenario.expected.roundTrip": 'after the sites, either one "rtt 80ms" or one "rtt eu <> us 80ms" for each pair',
  "scenario.expected.everyPair": 'an option such as "rtt eu <> us 80ms" for every pair of sites',
  "scenario.expected.rtt": "a round trip of at most 10s",
  "scenario.expected.size": "a number of nodes from 1 to 9",
  "scenario.expected.safeNumber": "a whole number below 2^53",
  "scenario.expected.seed": "a seed from 0 to 999999999",
  "scenario.expected.duration": "a time of at most 500h",
  "scenario.expected.heartbeatInterval":
    "a heartbeat of at least 1ms, and at most a third of the shortest election timeout",
  "scenario.expected.clockJump": "a jump of at most 876000h (100 years)",
  "scenario.expected.clockDrift": "a drift from -100% to +900%",
  "scenario.expected.clientCount": "at most 1000 clients",
  "scenario.expected.segmentBytes": "a size from 512 to 1073741824 bytes",
  "scenario.expected.valueBytes": "a size of at most 16777216 bytes",
  "scenario.expected.totalKeys": "at most 100000 keys in the whole scenario",
  "scenario.expected.totalBytes": "keys whose values have at most 256 MiB in the whole scenario",

  "scenario.passed":
    "{file}: passed; {statements} {statements|statement|statements}, {seconds} s of virtual time, {lease}",
  "scenario.passedLive": "{file}: passed; {statements} {statements|statement|statements}, {seconds} s, {lease}",
  "scenario.withLease": "lease {leaseMs} ms",
  "scenario.withoutLease": "no lease",
  "scenario.unfit": "{file}:{line}: only the simulator can do this (graft simulate --scenario {file}): {text}",
  "scenario.failed": "{file}:{line}: failed after {seconds} s: {text}",
  "scenario.failed.notTrue": "The condition was false.",
  "scenario.failed.notInTime": "The condition did not become true within {seconds} s.",
  "scenario.failed.noAnswer": "Expected: success within {seconds} s. Actual: no answer.",
  "scenario.failed.noRefusal": "Expected: failure with {code} within {seconds} s. Actual: no answer.",
  "scenario.failed.answer": "Expected: success. Actual: {answer}.",
  "scenario.failed.noFailure": "Expected: failure. Actual: {answer}.",
  "scenario.failed.otherFailure": "Expected: failure with {code}. Actual: {answer}.",
  "scenario.failed.value": "Expected: {key} is {expected}. Actual: {value}.",
  "scenario.failed.found": "The {checker} checker found: {what}",
  "scenario.failed.noSuchNode": "There is no {node} now.",
  "scenario.failed.refused": "This cannot be done: {reason}.",
  "scenario.failed.onlySimulated": "Only the simulator can do this.",
  "scenario.warning": "Warning: {warning}",
  "scenario.unchecked": "{file}:{line}: {text}: {reason}",
  "scenario.unchecked.noHits":
    "this fault has hit no message. Check the kind and the nodes, or write try before it if it is only a precaution.",
  "scenario.unchecked.onlyCrash":
    "a live cluster plays this as a crash, which loses no unsynced data. Write crash, or play the file with graft simulate --scenario.",
  "scenario.unchecked.unknownNode":
    '{node} is not in the cluster, and no line adds it. Name another node, raise the number in "cluster of", or write "add {node}".',
  "scenario.unchecked.ignoredValue":
    'The value was not compared, because the read did not have to succeed. Remove the value, or remove "begin", "try" or "fails".',
  "scenario.unchecked.notOneByOne": 'After "begin", all writes are sent at once. Remove "begin" or "one by one".',
  "scenario.unchecked.overdue":
    'This was checked {seconds} s late, because earlier lines had used up its time. Name a later time, or start an earlier request with "begin".',
  "scenario.unchecked.usedUp":
    'This did not wait, because "after" counts from the start of the previous line, which took {seconds} s. To wait from the end of that line, put "wait" with a time on a line of its own.',
  "scenario.unchecked.silent":
    "The last {seconds} s were not checked, because the cluster did not answer. Check the lock while the cluster has a leader.",
  "scenario.unchecked.nothingWritten":
    "No write had been acknowledged, so nothing was checked. Write a key before this line.",
  "scenario.unchecked.noFollowers":
    '"followers" meant no node, because it includes only running nodes. Name the nodes, or write "all".',
  "scenario.unchecked.noTerm":
    "No node was running, so the current term was not known. Move this line to where a node runs.",
  "scenario.answer.done": "success",
  "scenario.answer.refused": "{code}, definitely not executed",
  "scenario.answer.unknown": "{code}, may have been executed",
  "scenario.nothing": "nothing",
  "scenario.actual": "Actual state:",
  "scenario.node": "{node}: {role}, term {term}, commit {commit}, applied {applied}{lease}",
  "scenario.nodeDown": "{node}: down",
  "scenario.nodeStopped": "{node}: stopped with {code}",
  "scenario.client": "{client}: holds {holds}; has lost {lost}",
  "scenario.noClaim": "nothing",
  "scenario.lease": ", lease",
  "scenario.replay": "To see every event: {command}",

  "scenario.unreadable": "{file} cannot be read: {reason}.",
  "scenario.unwritable": "{file} cannot be written: {reason}.",
  "scenario.intro": "Plays scenarios in virtual time. docs/reference/scenarios.md describes their language.",
  "scenario.introLive":
    "Plays scenarios one after another, each on a new live cluster. docs/reference/scenarios.md describes their language.",
  "scenario.example": "play one scenario with another seed",
  "scenario.file": "the scenario to play; may be given several times",
  "scenario.seed": "seed for the delays of messages and disks (default: the scenario's own, or 1)",
  "scenario.seedLive": "seed for the random requests of clients (default: the scenario's own, or 1)",
  "scenario.html": "write a page that replays the run step by step, with the comments as captions",
  "scenario.longSearch":
    "{file}: still checking whether the operations on {key} are linearizable. With many concurrent writes, this can take very long.",
  "scenario.wroteHtml": "Open {file} in a browser to step through the run.",
  "scenario.overwrites": "--html would overwrite {file}, which this command also uses. Give another file.",
  "scenario.cutShort": "The replay of {name} ends early, because a replay holds at most {count} {count|event|events}.",
  "scenario.json": "one line of JSON for each scenario, and a summary",
  "scenario.exit": "Exit codes: 0 all scenarios passed, 1 one failed, 2 a file or an option is invalid.",
  "scenario.exitLive":
    "Exit codes: 0 all scenarios passed, 1 one failed or no cluster could be started, 2 a file or an option is invalid, or a scenario needs the simulator.",
} as const;
