/** English messages of `npm run simulate`. Each help lists the same options, in the same order, in every language. */
export const SIMULATE_COMMAND_EN = {
  "simulate.help": `{program} [--seeds N] [--seed S] [--nodes 3..7] [--faults PROFILE] [--minutes M] [--threads T]
  [--trace FILE] [--json] [--lang en|zh]
{program} --app FILE [--picture FILE] [options]     (see --app --help)
{program} --sum FILE FILE ... [--json]
{program} --mutants [options]     (see --mutants --help)
{program} --replay FILE [--trace] [--json] [--lang en|zh]
{program} --model [--depth D] [--states N] [--json] [--lang en|zh]
{program} --scenario FILE [--seed S] [--trace FILE] [--json] [--lang en|zh]     (see --scenario --help)

  --seeds N     number of simulations to run (default 100)
  --seed S      seed of the first simulation (default 1)
  --nodes N     initial number of voters, 3 to 7 (default: chosen by each seed)
  --faults NAME main kind of faults: {profiles} (default: chosen by each seed)
  --minutes M   start no simulation after M minutes, or a time such as 1m30s; without --seeds, run as many as fit
  --threads T   number of worker threads (default: one per core)
  --trace FILE  run only the first seed, and write every event to this file
  --skip 1-3,7  leave out these faults; --fault-ms N: end all faults after N ms, or a time such as 2s (both need --trace)
  --no-shrink   do not shrink a failing run
  --json        print the summary as one line of JSON
  --sum         add up the JSON summaries at the end of these files, so that a large campaign can be split
  --lang LANG   language of the messages: en or zh (default: from the locale)
  --app FILE    search for faults that break your own application (docs/testing.md)
  --mutants     put known bugs into the code, one at a time, and check that each is caught; needs a checkout
  --replay FILE replay the recording of a node, and compare each step
  --model       check every state that an election among three servers can reach
  --scenario F  play a scenario (docs/reference/scenarios.md)

Examples:
  {program} --seeds 1000 --nodes 5    a thousand runs with five voters

Ctrl-C finishes the running simulations, prints a summary and the seed to resume from, and exits with code 130.
`,
  "simulate.sumHelp": `{program} --sum FILE FILE ... [--json]

  --sum   add up the JSON summaries at the end of these files
  --json  print the total as one line of JSON
`,
  "simulate.notOneOf": "--{option} {value}: expected one of {allowed}",
  "simulate.notWholeNumber": "--{option} {value}: expected a whole number from {min} to {max}",
  "simulate.notDuration.ms":
    "--{option} {value}: expected a time from {min} to {max}, such as 1m30s; a whole number alone is in ms",
  "simulate.notDuration.m":
    "--{option} {value}: expected a time from {min} to {max}, such as 1m30s; a whole number alone is in minutes",
  "simulate.needsTrace": "--skip and --fault-ms go with --trace FILE",
  "simulate.needsCheckout":
    "--mutants needs a checkout of the repository, because it rebuilds the sources. Clone graft-ts, run npm ci, and run the command there.",
  "simulate.noSummary": "{path} does not end with the summary of a campaign",
  "simulate.progress": "{seeds} {seeds|seed|seeds}, {rate} a second, {hours} h simulated",
  "simulate.stopped": "stopped; resume with {options}",
  "simulate.traced": "seed {seed}: {lines} {lines|line|lines} in {path}",
  "simulate.failed": "seed {seed} fails (trace {traceHash})",
  "simulate.violation": "{checker}, at {at} ms: {what}",

  "shrink.progress": "shrinking: {runs} {runs|run|runs}",
  "shrink.notReproduced": "the failure did not recur, so the run cannot be shrunk",
  "shrink.done":
    "shrunk in {runs} {runs|run|runs}: {nodes} {nodes|node|nodes}, {faults} of {faultsBefore} {faultsBefore|fault|faults}, {ms} ms",
  "shrink.violations": "violations in the shrunk run:",
  "shrink.files": "the full trace is in {name}.trace.txt and {name}.json",

  "model.help": `{program} --model [--depth D] [--states N] [--json] [--lang en|zh]

  --model     check every state that an election among three servers can reach, with two terms, lost,
              duplicated and reordered messages, timeouts at any moment, and one crash of each server
  --depth D   maximum number of events from the initial state (default 10)
  --states N  stop after this many states (default 20000000)
  --json      print the summary as one line of JSON
`,
  "model.level": "{depth} {depth|event|events}: {states} {states|state|states}",
  "model.done":
    "all {states} {states|state|states} within {depth} {depth|event|events} are sound ({transitions} {transitions|event|events} tried, {seconds} s)",
  "model.complete": "no other state is reachable",
  "model.cut":
    "stopped after {states} {states|state|states} ({seconds} s): all states within {depth} {depth|event|events} are sound, but deeper ones were not all checked",
  "model.violated": "an invariant is violated after {events} {events|event|events}: {what}",
  "model.found": "{states} {states|state was|states were} checked before this one, in {seconds} s",
  "model.deadline": "the timer of {node} fires",
  "model.sync": "the disk of {node} completes its oldest write",
  "model.crash": "{node} crashes with {kept} of its writes completed, and restarts",
  "model.receive": "{node} receives from {from}: {what}",
  "model.stale": " (it has had no recent message from its leader)",
  "model.threw": "throws an exception",

  "replay.help": `{program} --replay FILE [--trace] [--json] [--lang en|zh]

  --replay FILE  replay the steps of a recording, and compare each one
  --trace        print each event and its effects
  --json         print the summary as one line of JSON
`,
  "replay.unreadable": "{file} cannot be replayed: {reason}",
  "replay.header": "{node} of {cluster}: steps {first} to {last}, {seconds} s, written at {at}",
  "replay.fault": "the node had stopped: {code}, {message}",
  "replay.requested": "the recording was written on request, and the node kept running",
  "replay.same": "replayed: the same, bit for bit ({steps} {steps|step|steps}, state {hash})",
  "replay.effects": "different at step {step}: the effects differ from the recorded ones",
  "replay.exception": "different at step {step}: only one of the recording and the replay throws an exception",
  "replay.state": "different after step {step}: the core's state differs from the recorded one",
  "replay.broken": "at step {step} an invariant is broken: {message}",
  "replay.line": "#{step} at {at} ms: {event}",
  "replay.threw": "throws: {message}",
} as const;
