/**
 * Tracks leadership transfers until their outcome is known. Each transfer is answered once. It succeeds when this node
 * loses leadership, and fails when the core refuses or abandons it. Only the core decides how long a transfer may take.
 */

import { GraftError } from "../../../errors.ts";
import type { Answer, Refusal } from "../../core/effect.ts";
import type { ServerState, Transfer } from "../../core/state.ts";
import type { NodeId } from "../../core/types.ts";

interface Waiting {
  readonly to: NodeId | null;
  /** Null until the core has started the transfer. A change of role before that is not caused by the transfer. */
  transfer: Transfer | null;
  readonly resolve: () => void;
  readonly reject: (error: GraftError) => void;
}

export class PendingTransfers {
  readonly #state: Pick<ServerState, "role">;
  readonly #waiting = new Map<number, Waiting>();
  readonly #nextRequestId: () => number;

  constructor(state: Pick<ServerState, "role">, nextRequestId: () => number) {
    this.#state = state;
    this.#nextRequestId = nextRequestId;
  }

  open(to: NodeId | null): { requestId: number; done: Promise<void> } {
    const requestId = this.#nextRequestId();
    const done = new Promise<void>((resolve, reject) => {
      this.#waiting.set(requestId, { to, transfer: null, resolve, reject });
    });
    return { requestId, done };
  }

  /** Handles the core's answer to a request, before its next step. Answers to other kinds of request are ignored. */
  answer(requestId: number, answer: Answer): void {
    const waiting = this.#waiting.get(requestId);
    if (waiting === undefined) return;
    if (answer.type === "started" && this.#running !== null) {
      waiting.transfer = this.#running;
      return;
    }
    this.#take(requestId);
    if (answer.type === "refused") waiting.reject(transferRefused(answer.refusal, waiting.to));
    else waiting.resolve();
  }

  leadershipLost(): void {
    for (const [requestId, { transfer }] of this.#waiting) if (transfer !== null) this.#take(requestId)?.resolve();
  }

  /**
   * Settles the transfers that the core no longer runs, and whose time is up. Such a transfer has succeeded if the node
   * no longer leads: `leadershipLost` is called only when the new term is durable, which a slow disk delays.
   */
  poll(nowMs: number): void {
    for (const [requestId, { to, transfer, resolve, reject }] of this.#waiting) {
      if (transfer === null || transfer === this.#running || nowMs < transfer.deadlineMs) continue;
      this.#take(requestId);
      if (this.#state.role.name !== "leader") resolve();
      else reject(notTakenOver(to, Math.round(transfer.deadlineMs - transfer.startedMs)));
    }
  }

  /** Settles all transfers when the node stops. Started transfers succeed, because the node is no longer the leader. */
  close(): void {
    this.leadershipLost();
    for (const [requestId, { to }] of this.#waiting) this.#take(requestId)?.reject(transferRefused("notLeader", to));
  }

  get #running(): Transfer | null {
    const { role } = this.#state;
    return role.name === "leader" ? role.transfer : null;
  }

  #take(requestId: number): Waiting | undefined {
    const waiting = this.#waiting.get(requestId);
    this.#waiting.delete(requestId);
    return waiting;
  }
}

/** A successor with a full disk ignores TimeoutNow, which looks the same as a successor that is unreachable. */
export function notTakenOver(to: NodeId | null, timeoutMs: number): GraftError {
  if (to === null) {
    const values = { timeoutMs, reason: "notTakenOver" };
    return new GraftError("TIMED_OUT", `no node took over leadership within ${timeoutMs} ms`, values);
  }
  const message = `${to} did not take over leadership within ${timeoutMs} ms: it does not answer, or its disk is full or too slow`;
  return new GraftError("TIMED_OUT", message, { timeoutMs, node: to, reason: "heirIsSilent" });
}

export function transferRefused(refusal: Refusal, to: NodeId | null): GraftError {
  switch (refusal) {
    case "unknownMember":
      return new GraftError("UNKNOWN_NODE", `${to} is not a member of this cluster`, { node: to ?? "" });
    case "notAVoter":
      return new GraftError("NOT_A_VOTER", `${to} is a learner, and cannot lead`, { node: to ?? "" });
    case "nobodyToTakeOver":
      return new GraftError("TIMED_OUT", "no other voter has answered within an election timeout", {
        timeoutMs: 0,
        reason: "noHeir",
      });
    default:
      return new GraftError("NOT_LEADER", "this node is not the leader, so it cannot transfer leadership");
  }
}
