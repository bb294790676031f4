/** English messages of `graft` itself: its overview, and what all subcommands share. */
export const GRAFT_EN = {
  "graft.intro": "Runs, uses and operates Raft clusters over NATS.",
  "graft.more":
    "graft COMMAND --help describes a command.\n" +
    "Options can also come from the environment: --data from GRAFT_DATA, --nats from NATS_URL, and so on.",
  "graft.howToRestart": "a node is restarted on its own host: run graft node there again, with the same --data.",
  "graft.howToUnlock":
    "a lock is released when its holder ends. graft locks shows the holder, and graft clients evict ends its lease.",
  "help.usageWithOperands": "Usage: {program} [options] {operands}",
  "allowed.switch": "1, true, yes or on; 0, false, no or off",
  "summary.cluster": "run a whole cluster in one process, and watch it or break it",
  "summary.node": "run one node",
  "summary.kv": "read, write and watch the key-value store",
  "summary.members": "list and remove members, and transfer leadership",
  "summary.simulate": "test Raft in the deterministic simulator",
  "example.cluster": "try three nodes, without a NATS server",
  "example.node": "one of three nodes; give each its own folder",
  "example.kv": "write a key",
  "example.members": "make n2 the leader",
} as const;
