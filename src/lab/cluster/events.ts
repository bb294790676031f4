/** The events of a cluster. They are plain values, emitted in the order in which the supervisor learns of them. */

import type { ErrorCode, ErrorValues } from "../../lib/errors.ts";
import type { Why } from "../../lib/operations/diagnostics/leader-change/explain.ts";
import type { Cause, RoleName } from "../../lib/raft/core/effect.ts";
import type { NodeId, Term } from "../../lib/raft/core/types.ts";
import type { ActiveFault } from "../faults/active-fault.ts";

export interface EventError {
  readonly code: ErrorCode;
  readonly message: string;
  readonly values: ErrorValues;
  /** The stack of the exception, if a worker died of one or the state machine threw one. */
  readonly stack?: string;
}

/** An event of a cluster, as `onEvent` receives it. */
export type ClusterEvent =
  /** `nats` is the address that the nodes use. With sites, it is near to all of them, and `sites` has their own. */
  | {
      readonly type: "clusterStarted";
      readonly size: number;
      readonly name: string;
      readonly nats: string;
      readonly sites?: Readonly<Record<string, string>>;
    }
  | { readonly type: "nodeStarted"; readonly node: NodeId; readonly site?: string }
  | {
      readonly type: "stateChange";
      readonly node: NodeId;
      readonly from: RoleName;
      readonly to: RoleName;
      readonly term: Term;
      readonly cause: Cause;
      /** The node asks for pre-votes because it has just connected. `cause` is "electionTimeout" then. */
      readonly isFirstPreVote?: true;
    }
  /** `node` has announced that it leads. This is emitted once per term. */
  | { readonly type: "leaderChange"; readonly node: NodeId; readonly term: Term }
  /** Explains a leader change. `refined` is true if the event improves an earlier explanation. */
  | { readonly type: "why"; readonly why: Why; readonly refined: boolean }
  /** The node's worker is alive, but has not answered for `silentMs`. */
  | { readonly type: "nodeHung"; readonly node: NodeId; readonly silentMs: number }
  /** A hung node answers again. */
  | { readonly type: "nodeAnswers"; readonly node: NodeId; readonly hungMs: number }
  /**
   * The node stays down. It has died too often (RESTARTS_EXHAUSTED), or it cannot start after a fault has ended. If
   * another fault has prevented that start, the node starts when that fault ends.
   */
  | { readonly type: "nodeGivenUp"; readonly node: NodeId; readonly error: EventError }
  /** `error` is null if the node was closed or crashed on request. */
  | {
      readonly type: "nodeStopped";
      readonly node: NodeId;
      readonly error: EventError | null;
    }
  /**
   * The node is no longer a member and does not run. A restarted cluster also emits this for each folder of a
   * non-member.
   */
  | { readonly type: "nodeRemoved"; readonly node: NodeId }
  /** A member that restarted with an empty folder votes again. If it does not, or not yet, `error` says why. */
  | { readonly type: "nodeReadmitted"; readonly node: NodeId; readonly error: EventError | null }
  /** A fault has entered or left `Cluster.faults`. `statement` is the fault in the scenario language. */
  | {
      readonly type: "faultBegan" | "faultEnded";
      readonly statement: string;
      readonly active: ActiveFault;
      /** Set on `faultEnded` if a later fault only hides this one. */
      readonly isHidden?: true;
      /** Set on `faultBegan` if the fault was hidden: the wall-clock time at which it has come into effect again. */
      readonly returnedAtMs?: number;
      /** Set on `faultEnded` if the fault held too much: the number of its hits that were dropped. */
      readonly dropped?: number;
    }
  /**
   * Too much was waiting on a link of the embedded broker, and has been dropped. `between` has the two sides of a
   * partition, or two sites. `client` is a client that a partition had cut off, and that has lost its connection.
   */
  | { readonly type: "lineBroke"; readonly between: readonly (readonly string[])[] }
  | { readonly type: "lineBroke"; readonly client: string }
  /** The broker that this cluster started has died, and is being restarted. */
  | { readonly type: "brokerDied"; readonly reason: string }
  | { readonly type: "clusterStopped" };

/**
 * Returns when a fault ends, on a clock that showed `atMs` at its event. Returns null if it does not end by itself. A
 * fault that returns after it was hidden has only the rest of its time.
 */
export function endOfFault(event: Extract<ClusterEvent, { active: ActiveFault }>, atMs: number): number | null {
  const { beganAtMs, endsAtMs } = event.active;
  return endsAtMs === null ? null : atMs + endsAtMs - (event.returnedAtMs ?? beganAtMs);
}
