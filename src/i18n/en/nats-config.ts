/** English messages of `graft nats-config`. */
export const NATS_CONFIG_EN = {
  intro:
    "Prints the accounts and permissions of a nats-server for the nodes, the applications and the operator of a cluster.\n" +
    "It connects to nothing. The output holds no secret: each user has a public key with --keys, or else a variable.\n" +
    "With --json it prints the subjects of each user, for nsc or an auth callout.",
  "help.from": "keep the options that this earlier output records, except those that you give",
  "help.keys": "the folder of the users' nkeys (USER.pub, USER.nk); missing ones are made",
  "help.nodes": "the ids of the nodes, each of which gets a user",
  "help.read-write": "users that may read and write a namespace (without any user: client=default)",
  "help.read-only": "users that may only read and watch a namespace; USER defaults to NAMESPACE-reader",
  "help.operator": "the user of the operator",
  "help.login": "how the users log in",
  "allowed.from": "a file that graft nats-config --keys has written",
  "allowed.keys": "the path of a folder",
  "allowed.nodes": "ids of 1 to 64 letters, digits, _ or -, with commas between them",
  "allowed.access": "NAMESPACE or USER=NAMESPACE, with commas between them; a name has 1 to 64 letters, digits, _ or -",
  "allowed.login": "nkey or password",
  example: "two applications and a reader",
  exampleFrom: "the same users, with five nodes",
  exit: "Exit codes: 0 success, 2 wrong usage, a file that cannot be used, or a key that cannot be used or made.",
  "from.gained": "these users gain a login: {users}.",
  "from.replaced": "these users gain a login with a new key, and lose that of the old key: {users}.",
  "from.lost": "these users lose their login: {users}.",
  "from.otherCluster":
    "these users lose all their rights in the cluster {former}, because the output is for {cluster}: {users}.",
  "from.gainsRight": "{user} gains the right to {right}.",
  "from.losesRight": "{user} loses the right to {right}.",
  "from.renamed": "{user} (whose key was that of {former})",
  "right.read": "read the namespace {namespace}",
  "right.write": "write to the namespace {namespace}",
  "right.readWrite": "read and write the namespace {namespace}",
  "right.node": "run the node {id}",
  "right.operator": "act as the operator",
  "right.publish": "publish to {subjects}",
  "right.subscribe": "subscribe to {subjects}",
  "from.ownSettings":
    "{file} has settings that the output lacks, the first in line {line}. Move them into a file that includes this one before you replace it.",
  "from.empty":
    "{file} is empty, so it records no command. A shell empties the file behind > first, so send the output to another file.",
  "from.noCommand":
    '{file} records no command; --from needs the comment "# graft nats-config --keys ..." that the output of --keys has.',
  "from.twoCommands": "{file} records different commands in lines {line} and {other}; delete the outdated one.",
  "from.badCommand": "the command in line {line} of {file} cannot be used: {problem}",
  "from.onlyOptions":
    "it may have only the options of a configuration, with closed quotes and nothing for a shell to expand or run.",
  "from.noFolder":
    "{file} records the folder of keys {folder}, which cannot be found ({reason}). If it has moved, name it with --keys.",
  "keys.made": "made a new key for {user}: {seedFile} (secret) and {publicFile}.",
  "keys.derived": "saved the public key of {seedFile} as {publicFile}.",
  "keys.notSaved": "could not save {publicFile} ({reason}), so keep {seedFile} for the next change.",
  "keys.leftOut": "these keys are left out, and cannot log in with this configuration: {files}.",
  "keys.withPassword": "--keys and --from work with nkeys, so they cannot be used with --login password.",
  "keys.notAFolder": '--keys cannot be "{folder}" ({reason}); give a folder that can be read, or a new one.',
  "keys.unreadable": "{file} cannot be read ({reason}). Nothing was written.",
  "keys.badPublicKey":
    "{publicFile} must hold one public nkey of a user: 56 characters that begin with U, with a valid checksum. Nothing was written.",
  "keys.badSeed":
    "{seedFile} must hold the seed of a user's nkey: 58 characters that begin with SU, with a valid checksum. Nothing was written.",
  "keys.notAPair":
    "{publicFile} is not the public key of {seedFile}; move the outdated file away. Nothing was written.",
  "keys.shared": "{other} and {file} hold the same key, but each user needs its own. Nothing was written.",
  "keys.revoked":
    "{file} holds a revoked key. Delete {user}.nk and {user}.pub, and {user} gets a new key. If the key was left out by mistake, delete its line ({key}) from {record} instead. Nothing was written.",
  "keys.badRecord":
    'line {line} of {file} must have the form "active CLUSTER USER KEY" or "revoked CLUSTER USER KEY". Nothing was written.',
  "keys.notRecorded":
    "could not save {record} ({reason}), so delete the revoked keys of these users from the folder, or they could be used again: {users}.",
  "keys.notMade": "could not save a new key for {user} ({reason}); --keys needs a folder that can be written.",
} as const;
