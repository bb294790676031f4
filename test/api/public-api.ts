/**
 * Every public function and method, with its parameters. `wrong-arguments.live.release.test.ts` fails if one is
 * missing.
 */
import { join } from "node:path";
import { type Cluster, type CommandClient, GraftError, type NatsConnection } from "../../src/index.ts";
import {
  absent,
  anything,
  callback,
  flag,
  number,
  only,
  optional,
  type Parameter,
  record,
  skipping,
  text,
  tolerating,
} from "./parameters.ts";

/** The running cluster, clients and addresses from which the valid arguments are made. */
export interface Environment {
  /** A running cluster of one node. It refuses any fault that would stop the node, because the quorum would be lost. */
  readonly cluster: Cluster;
  readonly commands: CommandClient;
  /** The address of that cluster's broker. */
  readonly servers: string;
  readonly connection: NatsConnection;
  readonly folder: string;
}

type Methods = Readonly<Record<string, readonly Parameter[] | ((environment: Environment) => readonly Parameter[])>>;

const bytes = only(Uint8Array.of(1));
const value = only(Uint8Array.of(1), "string");
const key = text("key");
const consistency = absent(only("stale"));
const nodeId = text("n1");
const signal = absent(only(undefined));
const handler = absent(callback());
const expectation = record({ type: only("revision"), revision: number(1) });
const listOptions = { after: absent(text()), limit: absent(number()), consistency };
const list = [skipping(record({ prefix: absent(text()), ...listOptions }), "undefined", "string")];

const duration = absent(number());
const faultOptions = absent(record({ forMs: duration, force: tolerating(absent(flag()), "NaN") }));
/** The lifetime of a fault, which is given as a duration or as an object of options. */
const lifetime = skipping(faultOptions, "number");
const chance = only(0.1);
const change = record({ type: only("remove"), id: nodeId });
const work = callback(() => undefined);
const on = [only("stateChange"), work];
const off = [only("stateChange"), anything()];

const timing = absent(
  record({
    electionTimeoutMinMs: absent(number()),
    electionTimeoutMaxMs: absent(number()),
    heartbeatMs: absent(number()),
  }),
);

const natsFields = (servers: string): Record<string, Parameter> => ({
  servers: text(servers),
  // The NATS client accepts a function as a credential and calls it, so a function need not be refused.
  user: tolerating(absent(text()), "function"),
  token: tolerating(absent(text()), "function"),
  nkeyFile: absent(text()),
  credsFile: absent(text()),
  tls: skipping(absent(record({ caFile: absent(text()), handshakeFirst: absent(flag()) })), "boolean"),
});

const clientOptions = ({ servers, cluster }: Environment): Parameter[] => [
  record({
    ...natsFields(servers),
    cluster: text(cluster.name),
    name: tolerating(optional(text("test")), "number", "boolean"),
    callTimeoutMs: absent(number()),
    timeoutMs: absent(number()),
    pingIntervalMs: absent(number()),
  }),
];

const operatorOptions = ({ servers, cluster }: Environment): Parameter[] => [
  record({
    ...natsFields(servers),
    // `undefined` and `null` are not tried, because the call would then connect to the default NATS address.
    servers: skipping(text(servers), "undefined", "null"),
    cluster: text(cluster.name),
    callTimeoutMs: absent(number()),
  }),
];

const coordinationFields = {
  name: absent(text()),
  ttlMs: absent(number()),
  releaseOnDisconnect: absent(flag()),
  logger: absent(only(undefined)),
  callTimeoutMs: absent(number()),
  signal,
};

/** Describes an options object that must also refuse unknown fields, as the client that `connect` returns does. */
const strict = (fields: Record<string, Parameter>): Parameter => {
  const { valid, variants } = record(fields);
  return { valid, variants: [...variants, { label: "an unknown field", value: { unknown: 1 }, mustFail: true }] };
};

/**
 * The options of a lock request. The test never releases a lock, so `ifAvailable` keeps requests from waiting, and
 * `drainMs: 0` keeps `close` from waiting.
 */
const lockOptions = strict({
  signal,
  ifAvailable: optional(flag(true)),
  mode: optional(only("shared")),
  limit: absent(number()),
  drainMs: skipping(number(0), "undefined", "null"),
});

/** The options that `startNode` and `startCluster` share. */
const raftFields = {
  timing: timing,
  leaseMs: absent(number()),
  snapshotEvery: absent(number()),
  clusterKeyFile: absent(text()),
  stateMachine: absent(text()),
  record: skipping(absent(record({ bytes: absent(number()), folder: absent(text()) })), "boolean"),
  logLevel: optional(only("silent")),
  onLog: handler,
};

/**
 * The exported functions and their parameters. If a function has several rows, a note in parentheses tells them apart.
 */
const FUNCTIONS: Methods = {
  GraftError: [anything("TIMED_OUT"), anything("late"), anything({}), anything()],
  isGraftError: [anything()],
  defineMachine: [
    record({
      initial: callback(() => ({})),
      schemas: optional(only({})),
      commands: only({}),
      queries: optional(only({})),
    }),
  ],
  simulate: () => [
    callback(() => ({ replica: () => undefined })),
    skipping(
      strict({
        seeds: absent(number()),
        replicas: absent(number()),
        forMs: absent(number()),
        faults: absent(flag()),
        signal: skipping(only(ABORTED), "undefined", "null"),
      }),
      "undefined",
      "null",
      "boolean",
    ),
  ],
  createProbes: [],
  natsConfig: [
    absent(
      strict({
        cluster: absent(text()),
        nodes: absent(only(["n1"])),
        clients: absent(only([])),
        operator: absent(text()),
        login: absent(only("nkey")),
      }),
    ),
  ],
  KvClient: ({ commands }) => [only(commands)],
  backup: ({ servers, cluster, folder }) => [
    text(join(folder, "api.backup")),
    record({
      ...natsFields(servers),
      servers: optional(text(servers)),
      cluster: text(cluster.name),
      callTimeoutMs: absent(number()),
      onProgress: handler,
      signal,
    }),
  ],
  verify: [
    text(join(import.meta.dirname, "../lib/operations/backup/fixtures/version-1.backup")),
    absent(record({ onProgress: handler, signal })),
  ],
  restore: ({ folder }) => [
    text(join(import.meta.dirname, "../lib/operations/backup/fixtures/version-1.backup")),
    record({
      dataDir: text(join(folder, "restored")),
      cluster: absent(text()),
      id: absent(text()),
      maxTtlMs: absent(number()),
      onProgress: handler,
      signal,
    }),
  ],
  rescue: ({ folder }) => [
    text(join(folder, "missing")),
    absent(
      record({
        stateMachine: absent(text()),
        maxTtlMs: absent(number()),
        onProgress: handler,
        confirm: skipping(absent(flag()), "function"),
      }),
    ),
  ],
  connectKv: clientOptions,
  connectClient: clientOptions,
  connectMembers: clientOptions,
  clusterStatus: operatorOptions,
  connectOperator: operatorOptions,
  connect: ({ servers, cluster }) => [
    record({
      ...natsFields(servers),
      servers: optional(text(servers)),
      cluster: text(cluster.name),
      ...coordinationFields,
    }),
  ],
  "startNode (graft)": ({ servers, folder }) => [
    record({
      protocol: skipping(only("graft"), "undefined"),
      cluster: record({ name: text("elections"), size: number(1) }),
      nats: record({ ...natsFields(servers), timeoutMs: absent(number()), pingIntervalMs: absent(number()) }),
      dataDir: text(join(folder, "graft")),
      id: absent(text()),
      thread: absent(only("same")),
      timing,
      hooks: absent(record({ currentState: callback(() => new Uint8Array()), grantVote: callback(() => true) })),
    }),
  ],
  "startNode (graft, with a connection)": ({ folder, connection }) => [
    record({
      protocol: { valid: "graft", variants: [] },
      cluster: { valid: { name: "elections", size: 1 }, variants: [] },
      dataDir: text(join(folder, "graft")),
      nats: record({ connection: only(connection) }),
    }),
  ],
  "startNode (raft)": ({ servers, folder }) => [
    record({
      ...raftFields,
      protocol: absent(only("raft")),
      cluster: record({ name: text("started"), size: optional(number(1)) }),
      nats: record(natsFields(servers)),
      dataDir: text(join(folder, "raft")),
      id: absent(text()),
      join: absent(flag()),
      thread: optional(only("same")),
      priority: absent(number()),
      memoryLimitBytes: absent(number()),
      onWait: handler,
      probes: absent(only(undefined)),
      signal,
    }),
  ],
  startCluster: () => [
    optional(
      record({
        ...raftFields,
        size: optional(number(1)),
        name: absent(text()),
        nats: skipping(absent(only(undefined)), "string"),
        broker: absent(only("embedded")),
        port: absent(number()),
        dataDir: absent(text()),
        priorities: absent(record({ n1: absent(number()) })),
        restart: skipping(absent(record({ max: number(1), withinMs: number(1000) })), "boolean"),
        hungAfterMs: absent(number()),
        keepEntries: absent(number()),
        onEvent: handler,
      }),
    ),
  ],
  // A call that is accepted would run chaos, so null is not tried where it means the default.
  runChaos: ({ cluster }) => [
    only(cluster),
    record({
      level: only("gentle"),
      seed: skipping(number(1), "undefined", "null"),
      durationMs: skipping(number(1), "undefined"),
      clients: skipping(number(1), "undefined", "null"),
      signal,
      historyFile: absent(text()),
      onTimeline: skipping(handler, "null"),
    }),
  ],
};

const KV_CLIENT: Methods = {
  put: [key, value],
  delete: [key],
  compareAndSet: [key, expectation, value],
  compareAndDelete: [key, expectation],
  get: [key, consistency],
  list,
  listKeys: list,
  "list (with a prefix)": [{ valid: "prefix", variants: [] }, absent(record(listOptions))],
};

/** A schema that accepts every JSON value. */
export const ANY_JSON = { "~standard": { validate: (value: unknown) => ({ value }) } };

const selection = { prefix: absent(text()), key: absent(text()), signal };
const watch = [absent(strict({ ...selection, after: absent(only(undefined)) }))];
const mirror = [absent(strict(selection))];

const KV: Methods = {
  ...KV_CLIENT,
  put: [key, value, absent(strict({ ttlMs: absent(number()), ephemeral: absent(flag()) }))],
  transact: [
    strict({ expect: optional(only([{ key: "a", absent: true }])), write: optional(only([{ delete: "a" }])) }),
  ],
  increment: [text("counter"), optional(number(1)), absent(strict({ ttlMs: absent(number()), signal }))],
  update: [key, callback(() => "1"), absent(strict({ ttlMs: absent(number()), ephemeral: absent(flag()), signal }))],
  deletePrefix: [key, absent(strict({ onProgress: handler, signal }))],
  count: [absent(strict({ prefix: absent(text()), consistency, signal }))],
  watch,
  mirror,
  json: [text("json/"), only(ANY_JSON)],
};

const JSON_KV: Methods = {
  put: [key, anything(1), absent(strict({ signal }))],
  get: [key, consistency],
  update: [key, callback(() => 1), absent(strict({ signal }))],
  list: [absent(strict({ prefix: absent(text()), ...listOptions }))],
  delete: [key],
  watch,
  mirror,
};

const COMMAND_CLIENT: Methods = { execute: [bytes], query: [bytes, consistency] };

const ABORTED = AbortSignal.abort(new GraftError("TIMED_OUT", "the test has aborted the call"));

const jobRun = [
  work,
  skipping(
    strict({ signal: only(ABORTED, "undefined", "null"), drainMs: absent(number()), onError: handler }),
    "undefined",
    "null",
  ),
];

const NODE: Methods = {
  isLeader: [],
  report: [],
  stateHash: [],
  lead: [work, absent(record({ signal }))],
  // The valid signal is already aborted, so that an accepted call of `run` returns at once.
  run: [work, skipping(record({ signal: only(ABORTED, "undefined", "null") }), "undefined", "null")],
  transferLeadership: [absent(nodeId)],
  changeMembers: [change, absent(number())],
  dumpRecording: [absent(text())],
};

const RAFT_NODE: Methods = {
  ...NODE,
  propose: [bytes],
  read: [bytes, consistency],
  why: [],
  health: [],
  metrics: [],
  on,
  off,
};

/**
 * The table of all public functions and methods. The tests call them in this order, so those that stop a node or a
 * client come last.
 */
export const PUBLIC_API = {
  exports: FUNCTIONS,
  KvClient: KV_CLIENT,
  Kv: KV,
  JsonKv: JSON_KV,
  Locks: {
    request: [key, skipping(optional(lockOptions), "function"), work],
    "request (without options)": [key, work],
    query: [absent(strict({ prefix: absent(text()), signal }))],
    acquire: [text("acquired"), skipping(lockOptions, "undefined", "null")],
  },
  Election: {
    run: [
      work,
      skipping(
        strict({ signal: only(ABORTED, "undefined", "null"), value: absent(text()), drainMs: absent(number()) }),
        "undefined",
        "null",
      ),
    ],
    observe: [absent(strict({ signal }))],
  },
  Schedule: {
    run: jobRun,
    status: [absent(strict({ signal }))],
    history: [absent(strict({ signal }))],
    pause: [absent(strict({ signal }))],
    resume: [absent(strict({ signal }))],
    cancel: [absent(strict({ signal }))],
    trigger: [absent(strict({ signal, dueAt: absent(only(new Date(0))) }))],
    remove: [absent(strict({ signal }))],
  },
  Shards: { run: jobRun, status: [absent(strict({ signal }))], owners: [absent(strict({ signal }))] },
  Limits: { get: [], set: [optional(strict({ watchers: absent(number()) }))] },
  Graft: {
    election: [key],
    schedule: [
      key,
      absent(
        strict({
          everyMs: number(60_000),
          catchUp: absent(only("all")),
          retries: absent(number()),
          maxStarts: absent(number()),
          timeoutMs: absent(number()),
          jitterMs: absent(number()),
        }),
      ),
    ],
    shards: [key, only(["eu"], "number")],
    once: [key, work, absent(strict({ keepMs: absent(number()), signal }))],
    machine: [],
    on: [only("state"), work],
    off: [only("state"), anything()],
    ping: [absent(strict({ signal }))],
    stats: [],
    close: [],
  },
  CommandClient: COMMAND_CLIENT,
  MembersClient: { list: [], remove: [nodeId], lead: [absent(nodeId)] },
  Operator: {
    namespaces: [],
    namespace: [text("default")],
    createNamespace: [text("shop"), absent(strict({ leases: absent(number()) }))],
    setLimits: [text("default"), strict({ leases: absent(number()) })],
    deleteNamespace: [text("shop"), absent(strict({ onProgress: absent(callback()), signal }))],
    capacity: [],
    clients: [absent(strict({ namespace: absent(text()), client: absent(text()) }))],
    recentClients: [absent(strict({ namespace: absent(text()) }))],
    evict: [record({ namespace: text("default"), leaseId: text("none") }), absent(strict({ now: absent(flag()) }))],
    locks: [absent(strict({ namespace: absent(text()), prefix: absent(text()) }))],
    close: [],
  },
  ClientConnection: { close: [] },
  GraftNode: { isLeader: [], report: [], on, off, close: [] },
  "RaftNode (worker)": { ...RAFT_NODE, close: [] },
  "RaftNode (same thread)": { ...RAFT_NODE, close: [] },
  LinkFaults: {
    cut: [lifetime, faultOptions],
    drop: [chance, lifetime, faultOptions],
    duplicate: [chance, lifetime, faultOptions],
    corrupt: [chance, lifetime, faultOptions],
    delay: [number(1), lifetime, lifetime],
    reorder: [number(1), lifetime, lifetime],
    block: [tolerating(only("Heartbeat"), "null"), lifetime, faultOptions],
    hold: [tolerating(only("Heartbeat"), "null"), lifetime, faultOptions],
  },
  ClusterNode: {
    ...NODE,
    ask: [record({ type: only("read"), consistency: optional(only("stale")), query: bytes })],
    put: [key, value],
    get: [key, consistency],
    log: [],
    heal: [],
    takeSnapshot: [],
    formation: [],
    pause: [lifetime, faultOptions],
    disconnect: [lifetime, faultOptions],
    clog: [lifetime, faultOptions],
    isolate: [lifetime, faultOptions],
    resume: [],
    slow: [absent(record({ busyMs: optional(number(1)), everyMs: absent(number()) })), faultOptions],
    disk: [only("slow"), absent(record({ ms: optional(number(1)), forMs: duration }))],
    clock: [record({ rate: optional(only(1.001)), jumpMs: absent(number()), forMs: duration })],
    tearNextWrite: [lifetime, faultOptions],
    wipe: [lifetime, faultOptions],
    corrupt: [only("log"), faultOptions],
    crash: [],
    stop: [],
    close: [],
    restart: [absent(record({ stateMachine: absent(text()) }))],
  },
  ClusterClient: {
    isolate: [tolerating(duration, "object", "bareObject")],
    delay: [number(1), tolerating(faultOptions, "number")],
    pause: [tolerating(duration, "object", "bareObject")],
    expire: [],
    failNextWrite: [strict({ executed: flag(true), key: absent(text()) })],
  },
  ClusterSite: { access: [], isolate: [tolerating(duration, "object", "bareObject")] },
  BrokerFaults: { stop: [lifetime, faultOptions], pause: [lifetime, faultOptions], restart: [lifetime] },
  Cluster: {
    node: [nodeId],
    client: [text("worker")],
    site: [only("eu")],
    why: [],
    waitForLeader: [tolerating(absent(record({ timeoutMs: absent(number()) })), "number")],
    waitForSync: [tolerating(absent(record({ timeoutMs: absent(number()) })), "number")],
    timeline: [absent(record({ language: absent(only("zh")) }))],
    access: [],
    connect: [absent(record(coordinationFields))],
    observe: [work],
    remove: [nodeId],
    replace: [nodeId],
    "inject (nodes)": [record({ type: only("pause"), nodes: only(["n1"]), forMs: duration }), lifetime],
    "inject (links)": [
      record({
        type: only("link"),
        links: only([{ from: "n1", to: null }]),
        weather: record({ type: only("drop"), chance }),
      }),
    ],
    "inject (filter)": [
      record({
        type: only("block"),
        filter: record({ kind: only(null, "null"), from: only("n1", "null"), to: only(null, "null") }),
      }),
    ],
    partition: [only(["n1"]), only(["n2"])],
    link: [only("n1", "null"), only(null, "null")],
    links: [only("n1", "null"), only(null, "null")],
    heal: [],
    endFault: ({ cluster }: Environment) => {
      void cluster.node("n1").disk("slow", { ms: 1 });
      return [only(cluster.faults[0])];
    },
    add: [],
    close: [],
    kill: [],
  },
} satisfies Record<string, Methods>;

/** Methods that are not for applications, and whose doc comment does not say `@internal`. */
export const NOT_PUBLIC: Readonly<Record<string, readonly string[]>> = {
  CommandClient: ["submit", "queryStore"],
};
