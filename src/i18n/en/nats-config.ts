/** English messages of `graft nats-config`. */
export const NATS_CONFIG_EN = {
  summary: "print the users and permissions for a nats-server",
  intro:
    "Prints the accounts and permissions of a nats-server for the nodes, the applications and the operator of a cluster.\n" +
    "It connects to nothing. The output holds no secret, and names a variable for the key or password of each user.\n" +
    "With --json it prints the subjects of each user, for nsc or an auth callout.",
  "help.nodes": "the ids of the nodes, each of which gets a user",
  "help.read-write": "users that may read and write a namespace (without any user: client=default)",
  "help.read-only": "users that may only read and watch a namespace; USER defaults to NAMESPACE-reader",
  "help.operator": "the user of the operator",
  "help.login": "how the users log in",
  "allowed.nodes": "ids of 1 to 64 letters, digits, _ or -, with commas between them",
  "allowed.access": "NAMESPACE or USER=NAMESPACE, with commas between them; a name has 1 to 64 letters, digits, _ or -",
  "allowed.login": "nkey or password",
  example: "two applications and a reader",
  exit: "Exit codes: 0 success, 2 wrong usage.",
} as const;
