/**
 * The events that the election logic of protocol `graft` receives, and the effects that it returns.
 *
 * The driver performs `send` immediately. For `persist`, the driver saves the ballot, sends the messages in `release`,
 * and then delivers `persisted`. If the save fails, it drops those messages and delivers `persistFailed`. `announce` is
 * delivered once its term is durable. The position in a `voteRequest` is empty here; the driver fills it in when it
 * sends the request.
 */
import type { Cause, RoleStatus } from "../../raft/core/effect.ts";
import type { NodeId, Term } from "../../raft/core/types.ts";
import type { Ballot, ElectionMessage } from "./ports.ts";

export type ElectionEvent =
  /** The deadline `wakeAtMs` has passed. The driver handles its batch of events first. */
  | { readonly type: "wake" }
  /** For a vote request, `acceptable` is the result of the application's `grantVote`. For other messages it is true. */
  | { readonly type: "receive"; readonly message: ElectionMessage; readonly acceptable: boolean }
  | { readonly type: "connected" }
  | { readonly type: "disconnected" }
  /** Every write up to `writeId` is durable. */
  | { readonly type: "persisted"; readonly writeId: number; readonly ballot: Ballot }
  /** The latest write was not saved. Later writes may succeed. */
  | { readonly type: "persistFailed" }
  | { readonly type: "stop" };

export type ElectionEffect =
  | { readonly type: "send"; readonly message: ElectionMessage }
  /** If `ballot` is null, nothing is written, but `release` still waits for all earlier writes. */
  | {
      readonly type: "persist";
      readonly writeId: number;
      readonly ballot: Ballot | null;
      readonly release: readonly ElectionMessage[];
    }
  | { readonly type: "announce"; readonly from: RoleStatus; readonly to: RoleStatus; readonly cause: Cause }
  /** Two nodes claim to lead in one term. Either a node has voted twice, or more than `size` nodes are running. */
  | { readonly type: "twoLeaders"; readonly term: Term; readonly leader: NodeId; readonly other: NodeId }
  /** Another node uses this node's id, so this node must stop. */
  | { readonly type: "duplicateId" };
