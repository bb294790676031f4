/**
 * For each asserting statement of the scenario language, and each of its clauses, a scenario in which it is false.
 * A row is a list of lines, separated by "; ". Only its last line is false. Unless a row has a cluster of its own, it
 * follows `START`.
 */

/** n1 leads in term 1, and has committed and applied one entry. */
export const START =
  "cluster of 3; block PreVote from n2; block PreVote from n3; wait n1 commit 1; wait all applied; heal";

const LOCKED = "client a; client b; a locks x";
const QUEUED = `${LOCKED}; begin b locks x; wait b waits for x`;
const WATCHED = 'client a; a watches "k"';
const SNAPSHOT = "snapshot n2";
const RIVAL = "rival cluster r1 r2 r3; wait n2 crossed";
const HELD = "hold Heartbeat from n1 to n2; wait held Heartbeat";
const LEARNER = "isolate n4; begin add n4; wait n4 learner";
const FORMING = "cluster of 3, formed by themselves, network machine; crash n4; wait n2 bound to n1; crash n1";

/** The last part of each row is a condition, which the test tries with each statement that takes one. */
export const FALSE_CONDITIONS: readonly string[] = [
  "no leader",
  "crash all; leader",
  "leader = n2",
  "leader != n1",
  "crash all; leader != n1",
  "crash all; leader has no lease",
  "crash followers; follower not leader",

  "n2 leader",
  "n1 not leader",
  "n1 follower",
  "n2 not follower",
  "crash n2; n2 follower",
  "n2 candidate",
  "isolate n2; wait n2 candidate; n2 not candidate",
  "crash n2; n2 running",
  "n2 not running",
  "n2 down",
  "crash n2; n2 not down",
  "n2 stopped",
  "copy n2 as twin; wait n2 stopped; n2 stopped with STORAGE_FAILED",

  ...["2", "= 2", "!= 1", "> 1", "< 1", ">= 2", "<= 0"].flatMap((compared) => [
    `term ${compared}`,
    `n2 term ${compared}`,
    `n1 commit ${compared}`,
  ]),
  "let t be term; term != t",
  "let t be term; term after t",
  "crash all; term < 1",
  "crash n2; n2 term 0",
  "let t be term; crash n2; n2 term != t",
  "crash n2; n2 commit 0",
  "isolate n2; write k = v; n2 applied",
  "isolate n2; write k = v; all applied",
  "crash n2; n2 applied",
  "crash all; all applied",

  "n1 has entry 2",
  "n1 has entry 0",
  "n1 has entry 1 of term 2",
  "n1 has no entry 1",
  "n1 has no entry 1 of term 1",
  "crash n1; n1 has no entry 1",
  "n2 has a snapshot",
  `${SNAPSHOT}; n2 has no snapshot`,
  `${SNAPSHOT}; crash n2; n2 has no snapshot`,

  `${LEARNER}; n4 voter`,
  "n2 not voter",
  "n2 learner",
  `${LEARNER}; n4 not learner`,
  "remove n3; n3 member",
  `${LEARNER}; n4 not member`,
  `${RIVAL}; r1 not member`,
  // Only the joint configuration is committed.
  "begin remove n3; wait n1 commit 3; hold any; n3 not member",

  "n1 votes n2 in term 1",
  "n1 votes n1 in term 2",
  "crash n3; transfer n2; wait n2 leader; no vote from n1 in term 2",
  "crash n3; transfer n2; wait n2 leader; no vote from n1 for n2 in term 2",
  "no vote from n1 in term 1",
  "no vote from n1 for n1 in term 1",
  "cluster of 1; wait leader; no vote from n1 in term 1",
  "rival cluster r1 r2; block PreVote from r2; wait r1 leader; no vote from r2 for r1 in term 1",
  "rival cluster r1; wait r1 leader; no vote from r1 in term 1",

  "wait one lease; no lease",
  "crash n1; one lease",
  "n2 has a lease",
  "wait one lease; n1 has no lease",

  "n2 crossed",
  `${RIVAL}; n2 not crossed`,
  `${RIVAL}; crash n2; n2 not crossed`,
  `${FORMING}; n2 bound to n3`,
  "n2 waits for n1",

  "held any",
  `${HELD}; held RequestVote`,
  `${HELD}; held Heartbeat from n3`,
  `${HELD}; held Heartbeat to n3`,
  `${HELD}; no held any`,
  `${HELD}; no held Heartbeat from n1 to n2`,
  `${HELD}; no held Heartbeat from all to all`,

  "try write k = v on n2; write k acknowledged",
  "write k = v; write k refused",
  "write k = v; write k unknown",
  "write k = v; write k unanswered",
  "write k = v; write k unacknowledged",
  "write k unacknowledged",

  `${QUEUED}; b holds x`,
  `${LOCKED}; crash a; a holds x`,
  `${LOCKED}; a does not hold x`,
  `${LOCKED}; a unlocks x; a lost x`,
  `${LOCKED}; b waits for x`,
  `${QUEUED}; b does not wait for x`,
  `${LOCKED}; no holder of x`,
  `${LOCKED}; crash all; no holder of x`,
  `${WATCHED}; a writes k = v; wait a saw k = v; a saw k = w`,
  `${WATCHED}; a writes k = v ttl 1s; wait a saw k expired; a saw k deleted`,
  `${WATCHED}; write k = v; delete k; wait a saw k deleted; a saw k expired`,
  `${WATCHED}; a sees k = v`,
  `${WATCHED}; write k = v; wait a sees k = v; a sees k = nothing`,
  `${WATCHED}; write j = v; a sees j = nothing`,
  "client a; write k = v; a sees k = nothing",
  'client a; write k = v; crash all; begin a watches "k"; a sees k = nothing',
];

/**
 * The last part of each row is a request that succeeds. The test claims that it fails, that it succeeds on a cluster
 * that is down, that it fails there with a wrong code, and that it succeeds in no time.
 */
export const REQUESTS: readonly string[] = [
  "write k = v",
  "write k = v on n1",
  "write 3 keys",
  "write 3 keys of 50 bytes on n1",
  "write 3 keys one by one",
  "cas k nothing -> v",
  "write k = v; cas k v -> w",
  "delete k",
  "read k",
  "read k from n2 linearizable = nothing",
  "expect read k = nothing",
  "add n4",
  "remove n3",
  "wipe n3; replace n3",
  "snapshot n2",
  "transfer n2",
  "client a; a locks x",
  "client a; a locks x limit 2 if available",
  `${LOCKED}; a unlocks x`,
  "client a; a campaigns for x",
  "client a; a campaigns for x; a resigns from x",
  "client a; a writes k = v ttl 3s",
  "client a; a writes k = v ephemeral",
  `${LOCKED}; a writes k = v under x`,
  `${LOCKED}; a transacts k = v, j = nothing if k = nothing under x`,
  'client a; a watches "k"',
];

export const FALSE_STATEMENTS: readonly string[] = [
  "at 2s expect no leader",
  "after 1s expect no leader",
  "isolate n1; expect leader = n1 for 5s",
  "crash n1 for 2s; wait n1 running within 1s",
  "crash n1 for 2s; expect n1 running within 1s",
  `${LOCKED}; client c, ttl 1s; c locks y; crash c; begin b locks y; wait b waits for y; expect b waits for y for 5s`,

  "client a, ttl 60s; a locks x; crash all; try a unlocks x; a unlocks x",
  "client a, ttl 60s; a locks x; crash all; begin a unlocks x; wait 2s; a unlocks x",
  "write k = v; crash all; expect no acknowledged write lost",
  "client a; a writes k = v; crash all; expect no acknowledged write lost",
  "clients 3; wait 500ms; clients stop; wipe all; expect no acknowledged write lost",

  "crash all; put k v",
  "crash all; get k",
  "write k = v on n2",
  "write 3 keys on n2",
  "write k = v on n2 fails with OVERLOADED",
  "write 3 keys on n2 fails with OVERLOADED",
  "write 3 keys on n2 one by one fails with OVERLOADED",
  "write 1 keys of 16000000 bytes",
  "crash followers for 5s; write 20 keys one by one within 500ms",
  "disk all slow 1s; write 2 keys one by one within 700ms",
  "write k = v; cas k w -> x",
  "write k = v; cas k nothing -> x",
  "write k = v; read k = w",
  "write k = v; read k = nothing",
  "write k = v; expect read k = w",
  "isolate n2; write k = v; read k from n2 stale = v",
  "isolate n2; write k = v; read k from n2 linearizable = nothing",

  `${LOCKED}; b locks x within 1s`,
  `${LOCKED}; b locks x if available`,
  "client a; client b; client c; a locks x limit 2; b locks x limit 2; c locks x limit 2 within 1s",
  "client a; client b; a campaigns for x; b campaigns for x within 1s",
  "client a; a writes k = v ttl 1s; wait 2s; read k = v",
  "client a; a writes k = v ephemeral; stop a; wait 1s; read k = v",
  `${LOCKED}; a unlocks x; a writes k = v under x`,
  `${LOCKED}; a unlocks x; a transacts k = v under x`,
  "client a; a transacts k = v if j = v",
  "client a; write j = v; a transacts k = v if k = nothing, j = nothing",
];
