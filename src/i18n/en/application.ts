/** English messages of `simulate` and `graft simulate --app`. */
export const APPLICATION_EN = {
  failed: "Seed {seed} fails: {reason}",
  story: "The story, after shrinking the faults ({told} of {all} {all|event|events}):",
  repeat: "Repeat it with {repeat}.",
  difference: "The first event that differs:",
  "difference.run": "  run {run}: {event}",
  "difference.end": "no more events",
  holding: "{event}, holding {claims}",
  repeats: "{event} ({times} times until {until} s)",
  "total.crashes": "{event} (replicas crashed {total} times in all)",
  "total.exits": "{event} (replicas exited this way {total} times in all)",
  "outcome.returns": "{event}, with the result {text}",
  "outcome.returnsLater": "{event}, with the result {text} after {seconds} s",
  "outcome.revision": "{event}, with the revision {text}",
  "outcome.revisionLater": "{event}, with the revision {text} after {seconds} s",
  "outcome.removedRevision": "{event}, which removes the revision {text}",
  "outcome.removedRevisionLater": "{event}, which removes the revision {text} after {seconds} s",
  "outcome.throws": "{event}, with the error {text}",
  "outcome.throwsLater": "{event}, with an error after {seconds} s: {text}",
  "note.promises":
    "The methods of a service return promises, even those that are synchronous in the fake. Await each call, and keep a builder or a stream outside the service (docs/reference/simulation.md).",
  "note.overtaken":
    "A later call overtook a late request to {service}. If that service is a single connection, which keeps its order, pass lateRequests: false in the third argument of service.",
  "note.raisedDefault":
    "To fit this application, the default of {option} was raised from {fromMs} to {toMs}. If that makes the run too long for the test, pass {option} yourself.",

  "reason.error": "{who} threw: {error}",
  "reason.unhandled": "a listener, or a job without onError, threw in {who}: {error}",
  "reason.neverEnds":
    "the work of {who} never ends. It ignores its signal, or waits for something that does not happen in the simulation, such as real I/O.",
  "reason.deadlock":
    "the work of {who} never ends, because its nested request for {error} is in a deadlock. Name all locks in one request.",
  "reason.endlessLoop": "{who} is in an endless loop, in which it waits for neither a timer nor the cluster.",
  "reason.realIo":
    "{who} uses real I/O, which cannot be simulated. Replace sockets, files and threads with fakes in memory, and import all modules beforehand.",
  "reason.foreignClient":
    "{who} uses a real client, or one that no replica of this run has connected, so the call was refused. Use the client that replica receives, or call connect at each start of replica.",
  "reason.wokenDead":
    "a fake woke {who} after its death, which cannot happen to a real process. Wrap the fake with service, and give it a callback in place of a listener or a shared promise. The error that followed may be no mistake of the application: {error}",
  "reason.notRepeatable":
    "the run does not repeat. The application uses real I/O, lets real randomness decide what it does, or keeps state outside the function that creates it.",
  "reason.graft":
    "graft-ts has broken a promise of its own. This is not a mistake of the application; please report it. {error}",

  "event.starts": "{who} starts",
  "event.log": "{who}: {text}",
  "event.gets": "{who} gets {text}",
  "event.releases": "{who} releases {text}",
  "event.loses": "{who} learns that it has lost {text}",
  "event.calls": "{who} calls {text}",
  "event.callFails": "{who} gets an error from {text}",
  "event.arrives": "{text} arrives from {who}",
  "event.arrivesLate": "{text} arrives from {who} after its timeout",
  "event.calledBack": "{who} is called back by {text}",
  "event.requestLost": "{text} is lost on its way from {who}",
  "event.replyLost": "the reply to {text} is lost on its way to {who}",
  "event.requestLate": "{text} is held up for {seconds} s on its way from {who}",
  "event.serviceDown": "the service {who} is down for {seconds} s",
  "event.meetsOutage": "{text} from {who} finds the service down",
  "event.jobFails": "a job of {who} passes an error to onError: {text}",
  "event.wokenDead": "a fake wakes a dead process of {who}",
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
  "event.recordFull":
    "the story is incomplete, because it has reached its limit of events ({text}): from here on it keeps the faults, starts and stops, and omits {omitted} other {omitted|event|events}",
  "event.fails": "{who} fails",

  "picture.claim": "claim",
  "picture.fault": "fault",
  "picture.log": "log line or call of a service",

  "help.intro": "Searches for faults that break your own application, in virtual time (docs/simulating.md).",
  "help.app":
    'a JavaScript or TypeScript module whose default export creates your application; its export "options" holds the options of simulate',
  "help.seeds": "number of seeds (default 50, or 1 with --seed)",
  "help.seed": "first seed (default 1)",
  "help.picture": "where a failure is drawn (default: seed-S.svg)",
  "help.example": "try 500 seeds",
  "help.exit": "Exit codes: 0 all seeds passed, 1 one failed, 2 wrong usage, 130 stopped by Ctrl-C.",
  progress: "seeds:",
  passed:
    "{seeds} {seeds|seed|seeds} passed, with {faults} {faults|fault|faults}, {lostClaims} lost {lostClaims|claim|claims} and {uncertainWrites} uncertain {uncertainWrites|write|writes}.",
  "table.work": "work",
  "table.runs": "runs",
  "table.service": "service",
  "table.calls": "calls",
  "table.struck": "struck",
  "work.schedule": "schedule {name}",
  "work.election": "election {name}",
  "work.shards": "shards {name}",
  "work.locks": "locks",
  more: "… and {count} more",
  crashes: "Replicas crashed {crashes} {crashes|time|times} ({causes}). If that is not intended, catch these errors.",
  searchStopped:
    "The search for fakes that lack a service stopped at {methods}, where there was too much data, so it may have missed some. Run once with less data to find them.",
  noLateRequests:
    "A request to {methods} cannot arrive late if one of its arguments cannot be copied, such as a callback or an instance of a class. To test late requests there, pass plain data to the service.",
  warning: "Warning: {warning}",
  "warning.noTick": 'The work of {work} never ran. Pass startAt: "{startAt}" to reach its next tick.',
  "warning.neverRan": "The work of {work} never ran. Raise forMs if it needs more time to begin.",
  "warning.noFaults": "No fault hit the work of {work}, because faults are turned off. Pass faults: true.",
  "warning.afterFaults":
    "No fault hit the work of {work}, because it first ran after the time of the faults. Pass forMs: {forMs}.",
  "warning.neverHit":
    "No fault hit the work of {work}. Raise seeds, or allow more kinds in faults. Work that never waits cannot be hit, so wrap its fakes with service.",
  "warning.nothingHit":
    "No fault hit in any seed. Raise seeds, or allow more kinds in faults. The kind service hits only the calls of a fake that is wrapped with service.",
  "warning.idle":
    "No replica called its client or a service in any seed, so the work may never have begun. If it waits for a timer or a time of day, raise forMs, shorten the wait, or pass startAt. Wrap each fake with service.",
  "warning.afterCheck":
    "Code that check has not awaited threw an error, so its assertions may not have run. Await everything in check. The error: {error}",
  "warning.unwrappedFake":
    "A replica got an object from {source} that is no service, so no fault hits its async method {method}. Wrap it inside the fake: {line}. If the real method makes no remote call, let it return a promise without declaring it async.",
  "warning.wokenDead":
    "A fake woke {count} dead {count|replica|replicas}, whose work may have hidden a mistake. Wrap the fake with service, and give it a callback in place of a listener or a shared promise.",
  typeScript:
    '{reason}. Node.js loads TypeScript by itself from version 22.18 on, but only removes the types. On any version, install tsx and run: NODE_OPTIONS="--import tsx" npx graft simulate --app {file}',
  oneThread: "The loader of TypeScript does not work in worker threads, so the seeds run on one core.",
  drawn: "The picture is in {path}.",
  notDrawn: "The picture could not be written to {path}: {reason}",
  unusable: "--app {file} cannot be used: {reason}",
} as const;
