/** English messages of `graft lock`, `graft elect` and `graft locks`. */
const GUARANTEE =
  "The program gets the fencing token in GRAFT_FENCING_TOKEN, and no shell is involved. If the claim cannot be renewed,\n" +
  "the program's process group gets SIGTERM, and then SIGKILL, before the claim passes to anybody else.";

export const LOCK_EN = {
  "lock.intro": `Waits for a lock, runs a program, and releases the lock when the program has ended.\n${GUARANTEE}`,
  "lock.example": "migrate on one host at a time",
  "lock.exampleNoWait": "skip the report if it is already running",
  "lock.exampleShared": "back up beside other readers, but never during a migration",
  "lock.exit":
    "Exit codes: that of the program, or 1 failure or lost lock, 2 wrong usage, 3 not granted within --wait,\n" +
    "126 program not executable, 127 program not found, 130 stopped while waiting.",
  "elect.intro": `Campaigns, also during an outage, runs a program once elected, and resigns when the program has ended.\n${GUARANTEE}`,
  "elect.example": "one mailer runs, and the others stand by",
  "elect.exit":
    "Exit codes: that of the program, or 1 failure or lost leadership, 2 wrong usage,\n" +
    "126 program not executable, 127 program not found, 130 stopped while waiting.",

  "help.ttl": "the claim passes on this long after its last renewal",
  "help.grace": "time between SIGTERM and SIGKILL, at most half of --ttl (default: a quarter of --ttl)",
  "help.wait": "give up if the lock is not granted within this time; 0 does not wait (default: no limit)",
  "help.limit": "number of holders at a time; if callers differ, the smallest among the holders applies (default: 1)",
  "help.shared": "hold the lock together with other shared holders, but never with an exclusive one",
  "help.value": "what observers of the election see while this candidate leads, such as its address",
  "allowed.ttl": "a time from 1s to 24h, as in 10s or 2m",
  "allowed.grace": "a time from 0 to half of --ttl, as in 500ms or 2s",
  "allowed.wait": "0, or a time from 1ms to 500h, as in 30s or 5m",
  "allowed.limit": "a whole number from 1 to 10000",
  "allowed.value": "a text of at most 1024 bytes",

  sharedWithLimit: "--shared cannot be combined with --limit or GRAFT_LIMIT.",
  needsProcessGroups: "this command needs process groups, which Windows does not have; use WSL.",
  garbledVariable:
    "the variable {variable} reaches the program with U+FFFD, which Node.js puts in place of bytes that are not UTF-8.",
  waiting: "waiting for {name}; graft locks --namespace {namespace} shows who holds it.",
  busy: "the lock {name} was not granted in time; the program was not run.",
  notStarted: "the program {program} cannot be started ({reason}).",
  notSuspended: 'Ctrl-Z is ignored: {program} keeps running, even if the shell says "Stopped".',
  leftProcesses:
    '{program} left processes in the background, which were stopped. Let it wait for them, as the shell\'s "wait" does.',
  watchdogDied: "the watchdog process ended ({reason}), so the program was killed.",

  "locks.intro": "Shows the holders and the waiters of each lock, election and once whose name begins with PREFIX.",
  "locks.example": "the locks of invoices",
  "locks.exit": "Exit codes: 0 success, 1 failure, 2 wrong usage.",
  "locks.paused": "the cluster was restored, and grants nothing for about {wait} more",
  "locks.none": "no lock or election was found in the namespace {namespace}.",
  "locks.elsewhere": "other namespaces have locks or elections: {names}. Choose one with --namespace.",
  "locks.lock": "lock {name}",
  "locks.semaphore": "lock {name}, up to {limit} {limit|holder|holders}",
  "locks.election": "election {name}",
  "locks.once": "once {name}",
  "locks.holder": "holder",
  "locks.waiter": "waiter",
  "locks.shared": "{client}, shared",
  "locks.exclusive": "{client}, exclusive",
  "locks.token": "{client}, fencing token {fencingToken}",
  "locks.age": "{claim}, for {age}",
  "locks.more": "and {count} more",
} as const;
