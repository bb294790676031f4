/**
 * The syntax tree of a scenario, as plain data.
 *
 * The types are independent of any backend. A statement that only the simulator can play is marked by `only`, so that a
 * live backend can refuse the scenario before it starts.
 */
import type { Filter, ScenarioFault } from "../../faults/fault.ts";
import type { SiteLayout } from "../../faults/sites.ts";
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
   * When the statement is due, counted from the start of the scenario ("at") or the start of the previous statement
   * ("after"). null means immediately.
   */
  readonly due: { readonly type: "at" | "after"; readonly ms: number } | null;
  readonly action: Action;
  /** "simulator" if the statement needs virtual time, or null if any backend can play it. */
  readonly only: "simulator" | null;
  /** Set by `try` before `block` or `hold`: the fault is a precaution, and need not hit a message. */
  readonly mayMiss?: true;
}

export type SourceLine = Pick<Statement, "line" | "text">;

/** A line that names a node by its id. */
export type Mention = SourceLine & { readonly node: NodeName };

export interface Scenario {
  readonly cluster: ScenarioCluster;
  /** The first line that only the simulator can play, or null. */
  readonly simulatorOnly: SourceLine | null;
  readonly statements: readonly Statement[];
  /** The highest node number in the scenario. Nodes beyond the cluster's size are available to be added. */
  readonly nodes: number;
  readonly mentions: readonly Mention[];
}

export interface ScenarioCluster {
  readonly size: number;
  /** Absent if the cluster has no sites. */
  readonly layout?: SiteLayout;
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
  /** The seed to use if the command line gives none, or null for the default. */
  readonly seed: number | null;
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
  | { readonly type: "timed"; readonly fault: ScenarioFault<NodeName>; readonly forMs: number }
  | ScenarioFault<NodeName>;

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
  /** Set for `expect read`, which a replay does not show. */
  readonly isExpectation?: true;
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
  /** Compares the commit index of `node`. */
  | { readonly type: "commit"; readonly node: NodeName; readonly compare: Compare; readonly index: number }
  /** Whether the log of `node` has an entry at `index`, which must be of `term` unless that is null. */
  | {
      readonly type: "entry";
      readonly node: NodeName;
      readonly index: number;
      readonly term: TermName | null;
      readonly is: boolean;
    }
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
