/** An outcome that the leader is logging in parts, as fast as `outcome-window.ts` lets them pass. */
import type { Proposal } from "../raft/core/event.ts";
import type { Term } from "../raft/core/types.ts";
import { encodePartEnvelope, type ProposeRequest } from "../raft/driver/apply/envelope.ts";
import type { PendingProposals } from "../raft/driver/requests/pending-proposals.ts";
import type { OutcomeParts } from "../store/machine/outcomes.ts";

/** The request that an outcome answers. */
export interface OutcomeRequest {
  readonly requestId: number;
  readonly command: ProposeRequest;
  readonly result: Uint8Array;
}

export class LargeOutcome {
  readonly request: OutcomeRequest;
  readonly #parts: OutcomeParts;
  readonly #term: Term;
  readonly #requests: PendingProposals;
  #hasLostPart = false;

  constructor(request: OutcomeRequest, parts: OutcomeParts, term: Term, requests: PendingProposals) {
    this.request = request;
    this.#parts = parts;
    this.#term = term;
    this.#requests = requests;
  }

  /** Whether the outcome can no longer take effect in `term`, or its client was told that it never will. */
  isLost(term: Term): boolean {
    return this.#hasLostPart || term !== this.#term || this.#requests.openSinceMs(this.request.requestId) === null;
  }

  /** Returns the proposal of the next part, or the bytes of the outcome itself once all parts have been taken. */
  next(nowMs: number): Proposal | Uint8Array {
    const { done, value } = this.#parts.next();
    if (done === true) return value;
    this.#requests.resetAge(this.request.requestId, nowMs);
    const requestId = this.#requests.openCommand(
      nowMs,
      ({ type }) => {
        this.#hasLostPart ||= type === "error";
      },
      null,
    );
    return { requestId, command: encodePartEnvelope(value) };
  }
}
