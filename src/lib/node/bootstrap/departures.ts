/**
 * Lets a member remove itself from its cluster, for `close({ leave: true })`.
 *
 * The request travels on the member's own formation subject, as a request to join does. So it is signed with the
 * cluster key, and NATS permissions that let a node publish only under its own id allow it. The member repeats its
 * status with `isLeaving` set, and the leader removes one member at a time. The member knows that it has left only from
 * a committed configuration without it, so it keeps voting for as long as the change may need its vote.
 */

import { GraftError, isGraftError } from "../../errors.ts";
import { type Member, type NodeId, sameMember } from "../../raft/core/types.ts";
import { supervised } from "../../raft/driver/driver-errors.ts";
import type { Clock, Timer } from "../../raft/ports/clock.ts";
import type { DepartureHost } from "../../raft/ports/departure-host.ts";
import type { FormationMessage, FormedBody } from "../../raft/ports/formation.ts";
import type { Logger } from "../../raft/ports/log.ts";
import { REMOVAL_TIMEOUT_MS } from "../../raft/ports/members.ts";

/** The interval between two requests. The leader turns a request down while another change is under way. */
const REQUEST_PERIOD_MS = 100;
/** After a refusal the leader ignores the member for this long, because more of its requests may be in transit. */
const AFTER_REFUSAL_MS = 1_000;

export interface DepartureDeps {
  readonly self: Member;
  readonly clusterName: string;
  /** Whether one program runs all nodes and decides who the members are. */
  readonly isSupervised: boolean;
  readonly clock: Clock;
  /** Receives the reason of a refusal, which the answer to the member does not hold. */
  readonly log?: Logger;
  /** Returns null until the node runs. */
  host(): DepartureHost | null;
  /** Publishes the committed members, with `extra` added. */
  announce(extra: Pick<FormedBody, "isLeaving" | "mustStay">): void;
}

export class Departures {
  readonly #deps: DepartureDeps;
  /** Settles this node's own departure, and takes null on success. The field is null while the node is not leaving. */
  #settle: ((error: GraftError | null) => void) | null = null;
  /** For each member, until when the leader ignores its repeated requests. Infinity while its removal is pending. */
  readonly #ignoredUntilMs = new Map<NodeId, number>();
  #isClosed = false;

  constructor(deps: DepartureDeps) {
    this.#deps = deps;
  }

  /**
   * Resolves once this node's removal is committed. `timeoutMs` counts from the end of the drain.
   * @throws GraftError LAST_VOTER, TOO_FEW_VOTERS, CLUSTER_SUPERVISED or NO_LEADER if the node is still a member;
   * UNCERTAIN or NODE_STOPPED if it may still be one.
   */
  async leave(timeoutMs: number): Promise<void> {
    const host = this.#deps.host();
    if (host === null) throw this.#stopped();
    await host.afterDrain(() => this.#requestUntilSettled(host, timeoutMs));
  }

  /** Handles a message from a node of this cluster. */
  receive({ from }: FormationMessage, { isLeaving, mustStay, isClosed }: FormedBody): void {
    const { self, clusterName } = this.#deps;
    if (isLeaving === true && !sameMember(from, self)) this.#dismiss(from);
    if (mustStay === self.id) this.#settle?.(isClosed ? supervised(clusterName) : stillNeeded(self.id));
  }

  /** Called when the members have committed this node's removal. Returns whether the node had requested to leave. */
  confirm(): boolean {
    const settle = this.#settle;
    settle?.(null);
    return settle !== null;
  }

  close(): void {
    this.#isClosed = true;
    this.#settle?.(this.#stopped());
  }

  #requestUntilSettled(host: DepartureHost, timeoutMs: number): Promise<void> {
    const { clock, self } = this.#deps;
    const deadlineMs = clock.nowMs() + timeoutMs;
    return new Promise((resolve, reject) => {
      if (this.#isClosed) return reject(this.#stopped());
      let timer: Timer | null = null;
      let hasRequested = false;
      this.#settle = (error) => {
        this.#settle = null;
        timer?.cancel();
        if (error === null) resolve();
        else reject(error);
      };
      const request = (): void => {
        const nowMs = clock.nowMs();
        if (nowMs >= deadlineMs) return this.#settle?.((hasRequested ? unconfirmed : noLeader)(self.id, timeoutMs));
        timer = clock.at(Math.min(nowMs + REQUEST_PERIOD_MS, deadlineMs), request);
        const leader = host.leader();
        hasRequested ||= leader !== null;
        if (leader === self.id) this.#removeSelf(host, Math.ceil(deadlineMs - nowMs));
        // Without a leader nothing is requested, but the members still answer if this node has been removed.
        else this.#deps.announce(leader === null ? {} : { isLeaving: true });
      };
      request();
    });
  }

  #removeSelf(host: DepartureHost, timeoutMs: number): void {
    this.#remove(host, this.#deps.self, timeoutMs, (refusal) => {
      if (refusal === null) this.#deps.announce({});
      this.#settle?.(refusal);
    });
  }

  /** The request does not say how long the member waits, so the leader assumes the default. */
  #dismiss(member: Member): void {
    const { self, isSupervised, log } = this.#deps;
    const host = this.#deps.host();
    if (host === null || host.leader() !== self.id) return;
    if (isSupervised) return this.#deps.announce({ mustStay: member.id });
    this.#remove(host, member, REMOVAL_TIMEOUT_MS, (refusal) => {
      if (refusal === null) return this.#deps.announce({});
      log?.warn({ code: refusal.code, member: member.id }, `${member.id} may not leave: ${refusal.message}`);
      this.#deps.announce({ mustStay: member.id });
    });
  }

  /** The member repeats its request, so `done` is called only on success, with null, and on a final refusal. */
  #remove(host: DepartureHost, member: Member, timeoutMs: number, done: (refusal: GraftError | null) => void): void {
    const { clock } = this.#deps;
    if (clock.nowMs() < (this.#ignoredUntilMs.get(member.id) ?? Number.NEGATIVE_INFINITY)) return;
    this.#ignoredUntilMs.set(member.id, Number.POSITIVE_INFINITY);
    host.removeMember(member, timeoutMs).then(
      () => {
        this.#ignoredUntilMs.delete(member.id);
        done(null);
      },
      (error: unknown) => {
        this.#ignoredUntilMs.delete(member.id);
        if (!isFinalRefusal(error)) return;
        this.#ignoredUntilMs.set(member.id, clock.nowMs() + AFTER_REFUSAL_MS);
        done(error);
      },
    );
  }

  #stopped(): GraftError {
    const { id: node } = this.#deps.self;
    return new GraftError("NODE_STOPPED", `${node} stopped before it had left the cluster`, { node });
  }
}

const isFinalRefusal = (error: unknown): error is GraftError =>
  isGraftError(error) && (error.code === "LAST_VOTER" || error.code === "TOO_FEW_VOTERS");

function stillNeeded(node: NodeId): GraftError {
  const advice = "The leader's log or `graft status` names those that are missing";
  return new GraftError("TOO_FEW_VOTERS", `without ${node}, too few working voters would remain. ${advice}`, { node });
}

function noLeader(node: NodeId, timeoutMs: number): GraftError {
  const reason = `no leader within ${timeoutMs} ms`;
  return new GraftError("NO_LEADER", `${node} is still a member: ${reason}`, { node, reason });
}

function unconfirmed(node: NodeId, timeoutMs: number): GraftError {
  const reason = `its removal was not confirmed within ${timeoutMs} ms`;
  const advice =
    "The cluster may lack a quorum, or its leader may run an older version. If `members list` shows it, remove it";
  return new GraftError("UNCERTAIN", `${node} may still be a member: ${reason}. ${advice}`, { node, reason });
}
