/**
 * The interface of a backend that plays scenarios: the simulator, or worker threads on an embedded or real NATS. A
 * backend knows nothing of the scenario language. It receives plain values with node ids, lets time pass, and exposes
 * the cluster's observable state.
 */
import type { RoleName } from "../../lib/raft/core/effect.ts";
import type { ScenarioFault } from "../faults/fault.ts";
import type { MessageType } from "../faults/message-kinds.ts";
import type { ClientHost } from "../workload/clients/process.ts";
import type { ScenarioCluster, ScenarioOperation } from "./language/syntax.ts";

/** How long a clog or a disconnect lasts if its statement names no duration. */
export const INTERRUPTION_MS = 1_000;

export interface ScenarioNode {
  readonly id: string;
  readonly isRunning: boolean;
  /** null if the node is not running. */
  readonly role: RoleName | null;
  readonly term: number;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  /** The last index in the node's snapshot, or 0 if it has none. */
  readonly snapshotIndex: number;
  readonly hasLease: boolean;
  /** The error code with which the node stopped or refused to start, or null. */
  readonly stopCode: string | null;
  /** The committed membership of the node's current incarnation. Both sides of a joint configuration are voters. */
  readonly membership: "voter" | "learner" | "none";
  /** Whether the node belongs to another cluster of the same name. */
  readonly isRival?: boolean;
  /** Whether the node is available to be added and has never run. */
  readonly isReserve?: boolean;
  /** Whether the node has received frames from another cluster of the same name. */
  readonly isCrossed: boolean;
  /**
   * The nodes that this node waits for during formation. Empty if it waits for no particular node or formation is
   * complete.
   */
  readonly waitsFor: readonly string[];
  /** The proposer whose formation proposal currently binds this node, or null. */
  readonly boundTo: string | null;
}

/** A vote that a node has granted to another node, or has cast for itself as a candidate. */
export interface GrantedVote {
  readonly voter: string;
  readonly candidate: string;
  readonly term: number;
}

export interface HeldMessage {
  readonly type: MessageType;
  readonly from: string;
  readonly to: string;
}

export interface ClusterView {
  readonly nodes: readonly ScenarioNode[];
  /** The highest commitIndex of any node. */
  readonly committedIndex: number;
  /** All votes granted since the scenario began. */
  readonly votes: readonly GrantedVote[];
  readonly held: readonly HeldMessage[];
  /**
   * Returns the term of an entry, or null if the node is down or its log lacks the entry. Only
   * the simulator reads logs.
   */
  termAt?(node: string, index: number): number | null;
}

export type ScenarioAnswer =
  /** `value` is the result of a read, or null if the key was absent. */
  | { readonly type: "done"; readonly value: string | null }
  /** The request was certainly not executed. */
  | { readonly type: "refused"; readonly code: string }
  /** The request may have been executed, or may still be. */
  | { readonly type: "unknown"; readonly code: string };

export const DONE: ScenarioAnswer = { type: "done", value: null };
export const refusedAnswer = (code: string): ScenarioAnswer => ({ type: "refused", code });

/** A single operation. `writeMany` is split into writes before it reaches a backend. */
export type ScenarioRequest = Exclude<ScenarioOperation, { readonly type: "writeMany" }> & {
  /** The time within which a removal should be done or refused. */
  readonly timeoutMs?: number;
  /** The site of a new node. */
  readonly site?: string;
};

export interface Finding {
  readonly checker: string;
  readonly what: string;
}

/** A fault that is aimed at one kind of message. */
export type AimedFault = Extract<ScenarioFault<string>, { readonly type: "block" | "hold" }>;

export interface Backend {
  readonly kind: "simulator" | "live";
  /** The time since the scenario began. */
  readonly nowMs: number;
  /**
   * Resolves when the cluster is formed and running. Further nodes, up to number `nodes`, are available to be added.
   */
  begin(options: ScenarioCluster, nodes: number): Promise<void>;
  currentView(): ClusterView;
  /** Brings the next `currentView` up to date. Only a backend that samples its cluster needs this. */
  refresh?(): Promise<void>;
  /**
   * Lets time pass until `check` holds (returns true), or until `withinMs` has passed or a checker finds a violation
   * (returns false).
   */
  until(check: (view: ClusterView) => boolean, withinMs: number): Promise<boolean>;
  /** Never rejects. */
  request(request: ScenarioRequest): Promise<ScenarioAnswer>;
  /**
   * With `forMs`, the fault is undone after that time.
   * @throws UnsupportedAction if the backend cannot inject the fault
   */
  fault(fault: ScenarioFault<string>, forMs?: number): Promise<void>;
  /** Returns how many messages a fault has hit. It must be the very object that `fault` was given. */
  hitsOf(fault: AimedFault): number;
  /** The sides of each partition in force that names a site or a client. */
  readonly partitions: readonly (readonly (readonly string[])[])[];
  /** Returns the keys for which a client of `clients N` has had a write acknowledged. */
  loadKeys(): readonly string[];
  /** Starts the processes of named clients. The caller ends them. */
  readonly clientHost: ClientHost;
  /** The violations that the checkers have found so far. */
  readonly found: readonly Finding[];
  /**
   * Runs the final checks and shuts everything down. `uncheckedKeys` were also written by named clients, so the
   * backend's history of them is incomplete.
   */
  end(uncheckedKeys: ReadonlySet<string>): Promise<void>;
}

/** Thrown when a backend cannot perform an action. */
export class UnsupportedAction extends Error {
  constructor(message: string) {
    super(message);
    this.name = "Refusal";
  }
}
