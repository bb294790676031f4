/**
 * Lets a member remove itself from its cluster, for `close({ leave: true })`.
 *
 * The request travels on the member's own formation subject, as a request to join does. So it is signed with the
 * cluster key, and NATS permissions that let a node publish only under its own id allow it. The member repeats its
 * status with `isLeaving` set, and the leader removes one member at a time. The member knows that it has left only from
 * a committed configuration without it, so it keeps voting for as long as the change may need its vote.
 *
 * Invariant: a member that is told TOO_FEW_VOTERS is not removed afterwards. Its requests may still be in transit then,
 * and the leader may have changed. So each request belongs to an attempt, which is meant for one leader. That leader
 * never takes back a refusal of the attempt, and the member heeds only the refusal of its latest attempt.
 */

import { GraftError, isGraftError } from "../../errors.ts";
import type { Clock, Timer } from "../../platform/clock.ts";
import type { Logger } from "../../platform/log.ts";
import { type Member, type NodeId, sameMember } from "../../raft/core/types.ts";
import { supervised } from "../../raft/driver/driver-errors.ts";
import type { DepartureHost } from "../../raft/ports/departure-host.ts";
import { REMOVAL_TIMEOUT_MS } from "../../raft/ports/members.ts";
import type { FormationMessage, FormedBody } from "../../wire/formation-types.ts";
import { REMOVAL_TIMEOUT_MS_MAX } from "../../wire/members-messages.ts";

/** The interval between two requests. The leader turns a request down while another change is under way. */
const REQUEST_PERIOD_MS = 100;
/** A member that has not repeated its request for this long may have been restarted, and is no longer removed. */
const REQUEST_LAPSES_MS = REMOVAL_TIMEOUT_MS;
/** After a refusal the leader ignores the member for this long, because more of its requests may be in transit. */
const AFTER_REFUSAL_MS = 1_000;

type DepartureFields = Pick<FormedBody, "isLeaving" | "mustStay" | "leaveAttempt" | "leaveLeader" | "leaveTimeoutMs">;

interface Attempt {
  readonly name: string;
  readonly leader: NodeId;
}

export interface DepartureDeps {
  readonly self: Member;
  readonly clusterName: string;
  /** Whether one program runs all nodes and decides who the members are. */
  readonly isSupervised: boolean;
  readonly clock: Clock;
  /** Receives the reason of a refusal, which the answer to the member does not hold. */
  readonly log?: Logger;
  /** Returns 16 random bytes in hex. */
  makeId(): string;
  /** Returns null until the node runs. */
  host(): DepartureHost | null;
  /** Publishes the committed members, with `extra` added. */
  announce(extra: DepartureFields): void;
}

export class Departures {
  readonly #deps: DepartureDeps;
  /** Settles this node's own departure, and takes null on success. The field is null while the node is not leaving. */
  #settle: ((error: GraftError | null) => void) | null = null;
  /** This node's own latest attempt to leave. */
  #attempt: Attempt | null = null;
  /** For each member, the latest attempt that this node has refused as the leader. */
  readonly #refusedAttempts = new Map<NodeId, string>();
  /** For each member, until when the leader ignores its repeated requests. Infinity while its removal is pending. */
  readonly #ignoredUntilMs = new Map<NodeId, number>();
  /** For each member, when it last asked to leave. */
  readonly #askedAtMs = new Map<NodeId, number>();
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
    await host.afterBatch(() => this.#requestUntilSettled(host, timeoutMs));
  }

  /** Handles a message from a node of this cluster. */
  receive({ from }: FormationMessage, body: FormedBody): void {
    const { self, clusterName } = this.#deps;
    const { isLeaving, mustStay, leaveAttempt, isClosed } = body;
    if (isLeaving === true && !sameMember(from, self)) this.#dismiss(from, body);
    if (mustStay === self.id && leaveAttempt === this.#attempt?.name)
      this.#settle?.(isClosed ? supervised(clusterName) : stillNeeded(self.id));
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
    this.#attempt = null;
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
        const leftMs = Math.ceil(deadlineMs - nowMs);
        if (leader !== null && leader !== this.#attempt?.leader) this.#attempt = { name: this.#deps.makeId(), leader };
        if (leader === self.id) this.#removeSelf(host, leftMs);
        // Without a leader nothing is requested, but the members still answer if this node has been removed.
        else if (leader === null || this.#attempt === null) this.#deps.announce({});
        else this.#deps.announce(requestToLeave(this.#attempt, leftMs));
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

  #dismiss(member: Member, request: DepartureFields): void {
    const { self, isSupervised, log } = this.#deps;
    const { leaveAttempt, leaveLeader, leaveTimeoutMs } = request;
    if (leaveAttempt === undefined || leaveTimeoutMs === undefined) return;
    const host = this.#deps.host();
    if (host === null || host.leader() !== self.id || leaveLeader !== self.id) return;
    const wasRefused = this.#refusedAttempts.get(member.id) === leaveAttempt;
    if (isSupervised || wasRefused) return this.#refuse(member, leaveAttempt);
    this.#remove(host, member, Math.min(leaveTimeoutMs, REMOVAL_TIMEOUT_MS_MAX), (refusal) => {
      if (refusal === null) return this.#deps.announce({});
      log?.warn({ code: refusal.code, member: member.id }, `${member.id} may not leave: ${refusal.message}`);
      this.#refuse(member, leaveAttempt);
    });
  }

  #refuse({ id }: Member, leaveAttempt: string): void {
    this.#refusedAttempts.set(id, leaveAttempt);
    this.#deps.announce({ mustStay: id, leaveAttempt });
  }

  /** The member repeats its request, so `done` is called only on success, with null, and on a final refusal. */
  #remove(host: DepartureHost, member: Member, timeoutMs: number, done: (refusal: GraftError | null) => void): void {
    const { clock } = this.#deps;
    this.#askedAtMs.set(member.id, clock.nowMs());
    if (clock.nowMs() < (this.#ignoredUntilMs.get(member.id) ?? Number.NEGATIVE_INFINITY)) return;
    this.#ignoredUntilMs.set(member.id, Number.POSITIVE_INFINITY);
    const isWanted = (): boolean => clock.nowMs() - (this.#askedAtMs.get(member.id) ?? 0) < REQUEST_LAPSES_MS;
    host.removeMember(member, timeoutMs, isWanted).then(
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

const requestToLeave = ({ name, leader }: Attempt, leftMs: number): DepartureFields => ({
  isLeaving: true,
  leaveAttempt: name,
  leaveLeader: leader,
  leaveTimeoutMs: leftMs,
});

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
  const advice = "The cluster may lack a quorum. If `members list` shows it, remove it";
  return new GraftError("UNCERTAIN", `${node} may still be a member: ${reason}. ${advice}`, { node, reason });
}
