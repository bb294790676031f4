/** English messages of `simulate` and `graft simulate --app`. */
export const APPLICATION_EN = {
  failed: "Seed {seed} fails: {reason}",
  story: "The story, after shrinking the faults ({told} of {all} {all|event|events}):",
  repeat: "Repeat it with {repeat}.",
  holding: "{event}, holding {claims}",

  "reason.error": "{who} threw: {error}",
  "reason.unhandled": "a listener, or a job without onError, threw in {who}: {error}",
  "reason.neverEnds":
    "the work of {who} never ends. It ignores its signal, or waits for something that does not happen in the simulation, such as real I/O.",
  "reason.deadlock":
    "the work of {who} never ends, because its nested request for {error} is in a deadlock. Name all locks in one request.",
  "reason.endlessLoop": "{who} is in an endless loop, in which it waits for neither a timer nor the cluster.",
  "reason.diverges":
    "the state machine is not deterministic: the nodes differ after {error}. It must not use the clock, random numbers or variables outside its state.",
  "reason.realIo":
    "{who} uses real I/O, which cannot be simulated. Replace sockets, files and threads with objects in memory, and import all modules beforehand.",
  "reason.notRepeatable":
    "the run does not repeat. The application uses real I/O or real randomness, or keeps state outside the function that creates it.",
  "reason.graft":
    "graft-ts has broken a promise of its own. This is not a mistake of the application; please report it. {error}",

  "event.starts": "{who} starts",
  "event.log": "{who}: {text}",
  "event.gets": "{who} gets {text}",
  "event.releases": "{who} releases {text}",
  "event.loses": "{who} learns that it has lost {text}",
  "event.calls": "{who} calls {text}",
  "event.callFails": "{who} gets an error from {text}",
  "event.killed": "{who} is killed",
  "event.exits": "{who} calls process.exit",
  "event.crashes": "{who} exits with {text}",
  "event.deployed": "{who} is told to stop for a deployment",
  "event.stopped": "{who} has stopped",
  "event.freezes": "{who} freezes for {seconds} s",
  "event.wakes": "{who} wakes up",
  "event.deaf": "{who} can send but not receive for {seconds} s",
  "event.mute": "{who} can receive but not send for {seconds} s",
  "event.stalls": "{who} has its messages held up for {seconds} s",
  "event.disconnected": "{who} loses its connection for {seconds} s",
  "event.leaderDown": "the node {text} is down for {seconds} s",
  "event.leaderCut": "the node {text} is cut off for {seconds} s",
  "event.nodesDown": "all nodes are down for {seconds} s",
  "event.natsDown": "NATS is down for {seconds} s",
  "event.allStop": "all replicas are told to stop",
  "event.fails": "{who} fails",

  "picture.claim": "claim",
  "picture.fault": "fault",
  "picture.log": "log line",

  "help.intro": "Searches for faults that break your own application, in virtual time (docs/testing.md).",
  "help.app":
    'a module whose default export creates your application; its export "options" holds the options of simulate',
  "help.seeds": "number of seeds (default 50, or 1 with --seed)",
  "help.seed": "first seed (default 1)",
  "help.picture": "where a failure is drawn (default: seed-S.svg)",
  "help.example": "try 500 seeds",
  "help.exit": "Exit codes: 0 all seeds passed, 1 one failed, 2 wrong usage, 130 stopped by Ctrl-C.",
  progress: "seeds:",
  passed:
    "{seeds} {seeds|seed|seeds} passed, with {faults} {faults|fault|faults}, {lostClaims} lost {lostClaims|claim|claims} and {uncertainWrites} uncertain {uncertainWrites|write|writes}.",
  drawn: "The picture is in {path}.",
  notDrawn: "The picture could not be written to {path}: {reason}",
  unusable: "--app {file} cannot be used: {reason}",
} as const;
