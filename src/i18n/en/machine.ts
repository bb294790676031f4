/** English messages of `graft machine`. */
export const MACHINE_EN = {
  intro:
    "Prints the state of a cluster's typed state machine, or runs one of its handlers.\n" +
    "get reads the data of a backup, so it logs in as the operator. query and call log in as a client.",
  "help.get": "print the state as JSON, or the part under these keys and array indexes",
  "help.query": "run a query, and print its result",
  "help.call": "run a command once, and print its result",
  "help.backup": "get: read this backup instead of a running cluster; - is standard input",
  "help.consistency": "query: stale is faster, and may answer from an old state",
  "help.watch": "query: also print each different result, until it is stopped",
  "help.timeout": "how long to wait for an answer; it does not limit the transfer of get",
  "example.get": "print state.rooms[101]",
  "example.backup": "print the state in a backup",
  "example.query": "run the query left with a string",
  "example.watch": "print its result again whenever that changes",
  "example.call": "run the command take",
  exit: "Exit codes: 0 success, 1 failure, 2 wrong usage, 3 no such key or rejected by the state machine, 130 interrupted.",
  badName: "{name} is not the name of a handler. A name has 1 to {max} characters, and is neither then nor toJSON.",
  badJson: `the input {input} is not JSON. Quote it for the shell, as in '{example}', or '"tea"' for a string.`,
  inexactNumber: "the number {number} in the input would be rounded to {read}. Pass it as a string.",
  notWithBackup: "--{option} is for a running cluster, and cannot be used with --backup.",
  staleWatch: "--watch is always linearizable, and cannot be used with --consistency stale.",
  notFound: "{path} does not exist.",
  noState:
    "there is no state: the cluster has no typed state machine, or has not started it yet. Every node needs --state-machine FILE.",
  "noState.backup": "{file} holds no state of a typed state machine.",
  notTyped: "the state machine is one of bytes, and only the state of a typed one (defineMachine) can be read.",
} as const;
