/**
 * Tracks the leader from the nodes' announcements. The leader is the node that claims leadership in the highest term
 * that any running node has announced.
 */

import { GraftError } from "../../lib/errors.ts";
import { DURATION_MS_MAX } from "../../lib/platform/timer-duration.ts";
import type { RoleStatus } from "../../lib/raft/core/effect.ts";
import type { NodeId, Term } from "../../lib/raft/core/types.ts";

export const noLeader = (timeoutMs: number, cause: string): GraftError =>
  new GraftError("TIMED_OUT", `no leader within ${timeoutMs} ms: ${cause}`, { timeoutMs });

export class LeaderWatch {
  readonly #statuses = new Map<NodeId, RoleStatus>();
  readonly #waits = new Set<() => void>();
  #closedFor: GraftError | null = null;

  update(node: NodeId, status: RoleStatus): void {
    this.#statuses.set(node, status);
    this.#check();
  }

  forget(node: NodeId): void {
    this.#statuses.delete(node);
    this.#check();
  }

  /** Null if no leader is known. */
  get leader(): NodeId | null {
    let newest: { id: NodeId; term: Term } | null = null;
    let term = 0;
    for (const [id, status] of this.#statuses) {
      term = Math.max(term, status.term);
      if (status.role === "leader" && status.term >= (newest?.term ?? 0)) newest = { id, term: status.term };
    }
    return newest !== null && newest.term === term ? newest.id : null;
  }

  /** Rejects all current and future waits with `reason`. */
  close(reason: GraftError): void {
    this.#closedFor = reason;
    this.#check();
  }

  /**
   * Resolves to the leader, at once if there is one.
   * @throws GraftError TIMED_OUT, or the reason that was given to `close`
   */
  wait(timeoutMs: number): Promise<NodeId> {
    return new Promise((resolve, reject) => {
      const check = (): void => {
        if (this.#closedFor !== null) return giveUp(this.#closedFor);
        const { leader } = this;
        if (leader === null) return;
        settle();
        resolve(leader);
      };
      const giveUp = (reason: GraftError): void => {
        settle();
        reject(reason);
      };
      const timer = setTimeout(
        () => giveUp(noLeader(Math.round(timeoutMs), this.#roles())),
        Math.min(timeoutMs, DURATION_MS_MAX),
      );
      const settle = (): void => {
        clearTimeout(timer);
        this.#waits.delete(check);
      };
      this.#waits.add(check);
      check();
    });
  }

  #roles(): string {
    const roles = [...this.#statuses].map(([id, { role, term }]) => `${id} is ${role} in term ${term}`);
    return roles.join(", ") || "no node is running";
  }

  #check(): void {
    for (const check of [...this.#waits]) check();
  }
}
