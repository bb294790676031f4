/** English messages of `graft nats-config`. */
export const NATS_CONFIG_EN = {
  summary: "print the users and permissions for a nats-server",
  intro:
    "Prints the accounts and permissions of a nats-server for the nodes, the applications and the operator of a cluster.\n" +
    "It connects to nothing. The output holds no secret: each user has a public key with --keys, or else a variable.\n" +
    "With --json it prints the subjects of each user, for nsc or an auth callout.",
  "help.keys": "the folder of the users' nkeys (USER.pub, USER.nk); missing ones are made",
  "help.nodes": "the ids of the nodes, each of which gets a user",
  "help.read-write": "users that may read and write a namespace (without any user: client=default)",
  "help.read-only": "users that may only read and watch a namespace; USER defaults to NAMESPACE-reader",
  "help.operator": "the user of the operator",
  "help.login": "how the users log in",
  "allowed.keys": "the path of a folder",
  "allowed.nodes": "ids of 1 to 64 letters, digits, _ or -, with commas between them",
  "allowed.access": "NAMESPACE or USER=NAMESPACE, with commas between them; a name has 1 to 64 letters, digits, _ or -",
  "allowed.login": "nkey or password",
  example: "two applications and a reader",
  exit: "Exit codes: 0 success, 2 wrong usage, or a key that cannot be used or made.",
  "keys.made": "made a new key for {user}: {seedFile} (secret) and {publicFile}.",
  "keys.derived": "saved the public key of {seedFile} as {publicFile}.",
  "keys.notSaved": "could not save {publicFile} ({reason}), so keep {seedFile} for the next change.",
  "keys.leftOut": "these keys are left out, and cannot log in with this configuration: {files}.",
  "keys.withPassword": "--keys holds nkeys, so it cannot be used with --login password.",
  "keys.notAFolder": '--keys cannot be "{folder}" ({reason}); give a folder that can be read, or a new one.',
  "keys.unreadable": "{file} cannot be read ({reason}). Nothing was written.",
  "keys.badPublicKey":
    "{publicFile} must hold one public nkey of a user: 56 characters that begin with U, with a valid checksum. Nothing was written.",
  "keys.badSeed":
    "{seedFile} must hold the seed of a user's nkey: 58 characters that begin with SU, with a valid checksum. Nothing was written.",
  "keys.notAPair":
    "{publicFile} is not the public key of {seedFile}; move the outdated file away. Nothing was written.",
  "keys.shared": "{other} and {file} hold the same key, but each user needs its own. Nothing was written.",
  "keys.notMade": "could not save a new key for {user} ({reason}); --keys needs a folder that can be written.",
} as const;
