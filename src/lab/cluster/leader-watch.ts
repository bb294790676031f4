/**
 * Who leads, as far as the nodes have told. Law: of those who have said that they lead, the one of the newest term that any node
 * has told of; a node that is gone has said nothing.
 */
import type { Standing } from "../../lib/core/effect.ts";
import type { NodeId, Term } from "../../lib/core/types.ts";
import { GraftError } from "../../lib/errors.ts";
import { DURATION_MS_MAX } from "../../lib/platform/timer-duration.ts";

export const noLeader = (timeoutMs: number): GraftError =>
  new GraftError("TIMED_OUT", `no leader within ${timeoutMs} ms`, { timeoutMs });

export class LeaderWatch {
  readonly #standings = new Map<NodeId, Standing>();
  readonly #waits = new Set<() => void>();
  #closedFor: GraftError | null = null;

  tell(node: NodeId, standing: Standing): void {
    this.#standings.set(node, standing);
    this.#look();
  }

  forget(node: NodeId): void {
    this.#standings.delete(node);
    this.#look();
  }

  /** null: none is known. */
  get leader(): NodeId | null {
    let newest: { id: NodeId; term: Term } | null = null;
    let term = 0;
    for (const [id, standing] of this.#standings) {
      term = Math.max(term, standing.term);
      if (standing.role === "leader" && standing.term >= (newest?.term ?? 0)) newest = { id, term: standing.term };
    }
    return newest !== null && newest.term === term ? newest.id : null;
  }

  /** Nobody is waited for any more: who does gets `reason`, now and later. */
  close(reason: GraftError): void {
    this.#closedFor = reason;
    this.#look();
  }

  /** Resolves at once where there is one. @throws GraftError TIMED_OUT, or why it was closed */
  wait(timeoutMs: number): Promise<NodeId> {
    return new Promise((resolve, reject) => {
      const look = (): void => {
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
      const timer = setTimeout(() => giveUp(noLeader(Math.round(timeoutMs))), Math.min(timeoutMs, DURATION_MS_MAX));
      const settle = (): void => {
        clearTimeout(timer);
        this.#waits.delete(look);
      };
      this.#waits.add(look);
      look();
    });
  }

  #look(): void {
    for (const look of [...this.#waits]) look();
  }
}
