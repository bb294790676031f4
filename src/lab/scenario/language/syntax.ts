/**
 * The syntax tree of a scenario, as plain data.
 *
 * The types are independent of any backend. A statement that only the simulator can play is marked by `only`, so that a
 * live backend can refuse the scenario before it starts.
 */
import type { DurationRange } from "../../../lib/platform/duration.ts";
import type { ClientCondition, ClientFaultStep, ClientOperation, ClientStart } from "./client-syntax.ts";

/** `n2`, `leader`, `follower`, `followers`, `all`, or a name defined by `let`. */
export type NodeName = string;

/** A literal term, or a term named by `let`, plus 1 for `after`. */
export type TermName = number | { readonly name: string; readonly plus: 0 | 1 };

export interface Statement {
  /** Lines are numbered from 1. */
  readonly line: number;
  readonly text: string;
  /**
   * When the statement is due, counted from the start of the scenario ("at") or the previous statement ("after"). null
   * means immediately.
   */
  readonly due: { readonly type: "at" | "after"; readonly ms: number } | null;
  readonly action: Action;
  /** "simulator" if the statement needs virtual time, or null if any backend can play it. */
  readonly only: "simulator" | null;
}

/** A line that a backend cannot play. */
export type Unfit = Pick<Statement, "line" | "text">;

export interface Scenario {
  readonly cluster: ScenarioCluster;
  /** The first line that only the simulator can play, or null. */
  readonly simulatorOnly: Unfit | null;
  readonly statements: readonly Statement[];
  /** The highest node number in the scenario. Nodes beyond the cluster's size are available to be added. */
  readonly nodes: number;
}

export interface ScenarioCluster {
  readonly size: number;
  /** If true, the nodes start together and run the formation protocol. Otherwise the cluster starts out formed. */
  readonly isSelfFormed: boolean;
  readonly electionTimeoutMs: readonly [min: number, max: number];
  readonly heartbeatMs: number;
  /** 0 disables leases. */
  readonly leaseMs: number;
  /** The number of entries between two snapshots. */
  readonly snapshotEvery: number;
  /** The number of entries kept behind a snapshot, or null for the default. */
  readonly keepEntries: number | null;
  /** The maximum number of entries in one AppendEntries, or null for the default. */
  readonly batchEntries: number | null;
  /** The size of a log segment, or null for the default. */
  readonly segmentBytes: number | null;
  /** The size of a snapshot chunk, or null for the default. */
  readonly chunkBytes: number | null;
  readonly network: Network;
  /** The leadership priority of each node. Unlisted nodes have priority 0. */
  readonly priorities: ReadonlyMap<NodeName, number>;
}

export const NETWORKS = ["machine", "lan", "cloud", "wan"] as const;
export type Network = (typeof NETWORKS)[number];

export type Action =
  | { readonly type: "let"; readonly name: string; readonly value: NodeName | "term" }
  | { readonly type: "pass"; readonly forMs: number }
  | { readonly type: "wait"; readonly condition: ScenarioCondition; readonly withinMs: number }
  /** The condition must hold now and, unless `forMs` is null, throughout `forMs`. */
  | { readonly type: "expect"; readonly condition: ScenarioCondition; readonly forMs: number | null }
  | { readonly type: "audit" }
  | Operate
  | ClientStart
  | ClientFaultStep
  /** A fault that has no duration of its own, and is undone after `forMs`. */
  | { readonly type: "timed"; readonly fault: Fault<NodeName>; readonly forMs: number }
  | Fault<NodeName>;

/** A request to the cluster, with the expected kind of answer. */
export interface Operate {
  readonly type: "operate";
  readonly operation: ScenarioOperation | ClientOperation;
  /**
   * "must" has to succeed, "begin" is not awaited, "try" accepts any result, and "fail" has to be refused or stay
   * unanswered.
   */
  readonly how: "must" | "begin" | "try" | "fail";
  /** The expected error code of a failure, or null for any. */
  readonly code: string | null;
  readonly withinMs: number;
}

export type ScenarioOperation =
  /** `on` is the node that receives the write directly. With null, the write goes to the leader over NATS. */
  | { readonly type: "write"; readonly key: string; readonly value: string; readonly on: NodeName | null }
  | {
      readonly type: "writeMany";
      readonly count: number;
      readonly bytes: number;
      readonly on: NodeName | null;
      /** Whether each write waits for the answer to the previous one. */
      readonly oneByOne: boolean;
    }
  | { readonly type: "delete"; readonly key: string }
  | { readonly type: "cas"; readonly key: string; readonly expected: string | null; readonly value: string }
  | {
      readonly type: "read";
      readonly key: string;
      readonly from: NodeName | null;
      readonly isStale: boolean;
      /** The expected value. undefined accepts any value, and null expects the key to be absent. */
      readonly value?: string | null;
    }
  | { readonly type: "add" | "remove" | "replace" | "snapshot"; readonly node: NodeName }
  /** With a `node` of null, the leader chooses its successor. */
  | { readonly type: "transfer"; readonly node: NodeName | null };

export type Compare = "=" | "!=" | ">" | "<" | ">=" | "<=";

export type ScenarioCondition =
  /** Whether the cluster has a leader. */
  | { readonly type: "led"; readonly is: boolean }
  | { readonly type: "leader"; readonly compare: "=" | "!="; readonly node: NodeName }
  /** Compares the term of `node` or, if `node` is null, the highest term of any running node. */
  | { readonly type: "term"; readonly node: NodeName | null; readonly compare: Compare; readonly term: TermName }
  | { readonly type: "role"; readonly node: NodeName; readonly role: ScenarioRole; readonly is: boolean }
  /** All committed entries are applied on `node` or, if `node` is null, on all running voters. */
  | { readonly type: "applied"; readonly node: NodeName | null }
  | { readonly type: "stopped"; readonly node: NodeName; readonly code: string | null }
  | {
      readonly type: "member";
      readonly node: NodeName;
      readonly as: "voter" | "learner" | "member";
      readonly is: boolean;
    }
  /** `voter` has granted its vote in `term` to `candidate`, or to any node if `candidate` is null. */
  | {
      readonly type: "vote";
      readonly voter: NodeName;
      readonly candidate: NodeName | null;
      readonly term: TermName;
      readonly is: boolean;
    }
  /** The number of nodes that currently hold a lease. */
  | { readonly type: "leases"; readonly count: 0 | 1 }
  | { readonly type: "lease"; readonly node: NodeName; readonly is: boolean }
  /** Whether `node` has a snapshot. */
  | { readonly type: "snapshot"; readonly node: NodeName; readonly is: boolean }
  /** During formation, `node` has accepted the proposal of `other` ("bound") or is waiting for `other` ("waits"). */
  | { readonly type: "forming"; readonly node: NodeName; readonly how: "bound" | "waits"; readonly other: NodeName }
  /** Whether `node` has counted frames from another cluster of the same name. */
  | { readonly type: "crossed"; readonly node: NodeName; readonly is: boolean }
  /** Whether a matching message is being held. */
  | { readonly type: "held"; readonly filter: Filter<NodeName>; readonly is: boolean }
  /** The answer to the most recently started write to `key`. */
  | { readonly type: "answered"; readonly key: string; readonly answer: WriteAnswer }
  | { readonly type: "ofClients"; readonly condition: ClientCondition };

export const ROLES = ["leading", "following", "campaigning", "running", "down"] as const;
/** "campaigning" includes the PreVote phase. */
export type ScenarioRole = (typeof ROLES)[number];

export const WRITE_ANSWERS = ["acknowledged", "refused", "unknown", "unanswered", "unacknowledged"] as const;
/** "unacknowledged" matches everything except "acknowledged". */
export type WriteAnswer = (typeof WRITE_ANSWERS)[number];

/** Selects messages. A field of null matches anything. */
export interface Filter<Node> {
  /** A message name as scenarios write it, such as `AppendEntries` or `RequestVote`. */
  readonly kind: string | null;
  readonly from: Node | null;
  readonly to: Node | null;
}

export const NODE_FAULTS = ["crash", "restart", "stop", "wipe", "resume"] as const;

/** A fault to inject. Where `forMs` is null, the fault sets no duration of its own. */
export type Fault<Node> =
  /** "crash" kills the process, "stop" closes it gracefully, and "wipe" kills it and erases its disk. */
  | { readonly type: (typeof NODE_FAULTS)[number]; readonly nodes: readonly Node[] }
  | {
      readonly type: "pause" | "suspend" | "clog" | "disconnect";
      readonly nodes: readonly Node[];
      readonly forMs: number | null;
    }
  /** The node's event loop is blocked for `busyMs` out of every `everyMs`. */
  | {
      readonly type: "slowLoop";
      readonly nodes: readonly Node[];
      readonly busyMs: number;
      readonly everyMs: number;
      readonly forMs: number | null;
    }
  /** The node crashes during its next log write, and half of that write reaches the disk. */
  | { readonly type: "tornWrite"; readonly nodes: readonly Node[] }
  /** The host loses power, and with it all data that was not synced. */
  | { readonly type: "powerLoss"; readonly nodes: readonly Node[] }
  /** Starts a second process with the same id on a copy of the node's data folder. */
  | { readonly type: "copy"; readonly node: Node; readonly as: string }
  /** Starts another cluster with the same name and ids on the same NATS. `as` names its processes. */
  | { readonly type: "rival"; readonly as: readonly string[] }
  | { readonly type: "cut"; readonly links: readonly FaultLink<Node>[] }
  /** Separates the sides from each other. In a scenario, a single side is separated from all other nodes. */
  | { readonly type: "partition"; readonly sides: readonly (readonly Node[])[] }
  /** Separates each of the nodes from all others. */
  | { readonly type: "isolate"; readonly nodes: readonly Node[] }
  /** Removes all cuts, partitions, link conditions and blocks. Held messages stay held. */
  | { readonly type: "heal" }
  | { readonly type: "link"; readonly links: readonly FaultLink<Node>[]; readonly weather: LinkCondition }
  /** Drops matching messages until `heal`. */
  | { readonly type: "block"; readonly filter: Filter<Node> }
  /** Holds matching messages in transit until `release`. */
  | { readonly type: "hold"; readonly filter: Filter<Node> }
  /** Stops holding messages and delivers those that are held. */
  | { readonly type: "release" }
  | { readonly type: "deliver" | "drop" | "duplicate"; readonly filter: Filter<Node> }
  | { readonly type: "drift"; readonly node: Node; readonly rate: number }
  | { readonly type: "jump"; readonly node: Node; readonly ms: number }
  | { readonly type: "disk"; readonly nodes: readonly Node[]; readonly how: DiskFault }
  /** Flips one bit of the file while the node is down. */
  | { readonly type: "corrupt"; readonly nodes: readonly Node[]; readonly file: "log" | "snapshot" }
  | { readonly type: "broker"; readonly downMs: number }
  /** "brokerStop" closes the connections and the port. "brokerPause" leaves them open but forwards nothing. */
  | { readonly type: "brokerStop" | "brokerPause"; readonly forMs: number | null }
  /** Hits the application's clients of this name on a live cluster. */
  | { readonly type: "ofClient"; readonly client: string; readonly how: LastingClientFault }
  /** Runs `count` clients that write and read until the scenario ends or the count changes. */
  | { readonly type: "clients"; readonly count: number };

/** Holding messages and suspending a host need virtual time, and a second process with one id needs a second host. */
const SIMULATED: readonly Fault<NodeName>["type"][] = [
  ...(["hold", "release", "deliver", "drop", "duplicate"] as const),
  ...(["suspend", "copy", "rival"] as const),
];

/** The keywords that begin a statement that only the simulator can play. */
export const SIMULATED_KEYWORDS: readonly string[] = SIMULATED;

export const isSimulatedOnly = ({ type }: Fault<NodeName>): boolean => SIMULATED.includes(type);

const ONCE: readonly Fault<NodeName>["type"][] = ["restart", "resume", "heal", "corrupt", "broker"];

/** Returns whether the fault is a single action, which does not last. */
export const isDoneOnce = (fault: Fault<NodeName>): boolean =>
  ONCE.includes(fault.type) || (fault.type === "disk" && fault.how.type === "well");

/** The two ends of a link. */
export interface FaultLink<Node> {
  /** An end of null matches any node. */
  readonly from: Node | null;
  readonly to: Node | null;
}

/** What a faulty link does to its messages. */
export type LinkCondition =
  | { readonly type: "drop"; readonly chance: number }
  | { readonly type: "duplicate"; readonly chance: number }
  /** Flips one bit of the frame. */
  | { readonly type: "corrupt"; readonly chance: number }
  | { readonly type: "delay"; readonly minMs: number; readonly maxMs: number }
  | { readonly type: "reorder"; readonly minMs: number; readonly maxMs: number };

/** A single time is the longest delay, because equal delays would reorder nothing. */
export const reorderingOf = ({ minMs, maxMs }: DurationRange, isOneValue: boolean): LinkCondition => ({
  type: "reorder",
  minMs: isOneValue && minMs === maxMs ? 0 : minMs,
  maxMs,
});

/** A fault of a disk, with its parameters. */
export type DiskFault =
  | { readonly type: "slow"; readonly ms: number }
  /** "stuck" never responds, "full" refuses writes, "failsFsync" fails each sync, and "well" ends any disk fault. */
  | { readonly type: "stuck" | "full" | "failsFsync" | "well" };

/** A lasting fault of a client. `ClusterClient` describes each. */
export type LastingClientFault =
  | { readonly type: "isolate" | "pause" }
  | { readonly type: "delay"; readonly ms: number };
