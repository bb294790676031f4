/**
 * Tracks the leader from the nodes' announcements. The leader is the node that claims leadership in the highest term
 * that any running node has announced.
 */

import type { GraftError } from "../../lib/errors.ts";
import { DURATION_MS_MAX } from "../../lib/platform/timer-duration.ts";
import type { RoleStatus } from "../../lib/raft/core/effect.ts";
import type { NodeId, Term } from "../../lib/raft/core/types.ts";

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

  /** Returns what the node has last announced. */
  statusOf(node: NodeId): RoleStatus | undefined {
    return this.#statuses.get(node);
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
   * Resolves to a leader that is not `excluded`, at once if there is one, or to null after `timeoutMs`.
   * @throws the reason that was given to `close`
   */
  wait(timeoutMs: number, excluded: readonly NodeId[] = []): Promise<NodeId | null> {
    return new Promise((resolve, reject) => {
      const check = (): void => {
        const { leader } = this;
        if (this.#closedFor !== null || (leader !== null && !excluded.includes(leader))) settle(leader);
      };
      const timer = setTimeout(() => settle(null), Math.min(timeoutMs, DURATION_MS_MAX));
      const settle = (leader: NodeId | null): void => {
        clearTimeout(timer);
        this.#waits.delete(check);
        if (this.#closedFor === null) resolve(leader);
        else reject(this.#closedFor);
      };
      this.#waits.add(check);
      check();
    });
  }

  #check(): void {
    for (const check of [...this.#waits]) check();
  }
}
