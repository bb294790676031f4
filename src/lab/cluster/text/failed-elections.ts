/** Counts the elections that fail in a row, so that the timeline can show them as one line. */
import type { Translate } from "../../../i18n/messages.ts";
import type { NodeId, Term } from "../../../lib/raft/core/types.ts";
import type { ClusterEvent } from "../events.ts";

/** Returns whether a candidate has run out of time or of votes. A pre-vote begins no election, so it does not count. */
export const isFailedCandidacy = ({ from, cause }: Extract<ClusterEvent, { type: "stateChange" }>): boolean =>
  from === "candidate" && (cause === "electionTimeout" || cause === "electionLost");

export class FailedElections {
  readonly #candidates = new Set<NodeId>();
  #count = 0;
  #lastTerm: Term = 0;

  get isEmpty(): boolean {
    return this.#count === 0;
  }

  /** All candidates of one term take part in the same election. */
  add(candidate: NodeId, term: Term): void {
    this.#candidates.add(candidate);
    if (term <= this.#lastTerm) return;
    this.#count += 1;
    this.#lastTerm = term;
  }

  /** The last election has not failed after all if a rival has won it, or if the votes were only late. */
  won(term: Term): void {
    if (term === this.#lastTerm) this.#count -= 1;
  }

  text(translate: Translate): string {
    return translate("timeline.electionsFailed", { count: this.#count, nodes: [...this.#candidates].join(", ") });
  }
}
