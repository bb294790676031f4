/**
 * Tracks leadership transfers until their outcome is known. Each transfer is answered once. It succeeds when this node
 * loses leadership, and fails when the core refuses it or the successor does not take over in time.
 */

import { GraftError } from "../../../errors.ts";
import type { Answer, Refusal } from "../../core/effect.ts";
import type { NodeId } from "../../core/types.ts";
import type { Clock, Timer } from "../../ports/clock.ts";

interface Waiting {
  readonly to: NodeId | null;
  readonly openedMs: number;
  readonly timer: Timer;
  /** True once the core has started the transfer. A change of role before that is not caused by the transfer. */
  started: boolean;
  readonly resolve: () => void;
  readonly reject: (error: GraftError) => void;
}

export class PendingTransfers {
  readonly #clock: Clock;
  readonly #waiting = new Map<number, Waiting>();
  readonly #nextRequestId: () => number;
  readonly #isLeader: () => boolean;

  constructor(clock: Clock, nextRequestId: () => number, isLeader: () => boolean) {
    this.#isLeader = isLeader;
    this.#clock = clock;
    this.#nextRequestId = nextRequestId;
  }

  open(to: NodeId | null, timeoutMs: number): { requestId: number; done: Promise<void> } {
    const requestId = this.#nextRequestId();
    const openedMs = this.#clock.nowMs();
    const done = new Promise<void>((resolve, reject) => {
      const timer = this.#clock.at(openedMs + timeoutMs, () => {
        // The loss of leadership is announced only when the new term is durable, which may take longer on a slow disk.
        if (!this.#isLeader()) this.leadershipLost();
        this.#take(requestId)?.reject(notTakenOver(to, timeoutMs));
      });
      this.#waiting.set(requestId, { to, openedMs, timer, started: false, resolve, reject });
    });
    return { requestId, done };
  }

  /** Handles the core's answer to a request. Answers to other kinds of request are ignored. */
  answer(requestId: number, answer: Answer): void {
    const waiting = this.#waiting.get(requestId);
    if (waiting === undefined) return;
    if (answer.type === "started") {
      waiting.started = true;
      return;
    }
    this.#take(requestId);
    if (answer.type === "refused") waiting.reject(transferRefused(answer.refusal, waiting.to));
    else waiting.resolve();
  }

  leadershipLost(): void {
    for (const [requestId, { started }] of [...this.#waiting]) if (started) this.#take(requestId)?.resolve();
  }

  /** Fails the transfers that the core has started. Call this while the node leads and the core has no transfer. */
  abandoned(): void {
    for (const [requestId, { to, openedMs, started }] of this.#waiting)
      if (started) this.#take(requestId)?.reject(notTakenOver(to, Math.round(this.#clock.nowMs() - openedMs)));
  }

  /** Settles all transfers when the node stops. Started transfers succeed, because the node is no longer the leader. */
  close(): void {
    this.leadershipLost();
    for (const [requestId, { to }] of [...this.#waiting])
      this.#take(requestId)?.reject(transferRefused("notLeader", to));
  }

  #take(requestId: number): Waiting | undefined {
    const waiting = this.#waiting.get(requestId);
    this.#waiting.delete(requestId);
    waiting?.timer.cancel();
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
