/**
 * Tries the commands of a typed state machine on the leader before they are logged. A logged command that overflows the stack stops
 * every node, and again after each restart.
 *
 * A trial sees the applied state, without the commands that are still in the log. So it finds what an input causes, but it can miss
 * what only those commands cause.
 */
import type { Proposal } from "../../core/event.ts";
import type { Clock } from "../../ports/clock.ts";
import type { CommandNames } from "../../ports/command-names.ts";
import { decodeEnvelope } from "../apply/envelope.ts";
import { failure, type PendingProposals } from "./pending-proposals.ts";

/** Trials run for about this long in one turn of the event loop. */
const TURN_MS = 10;

const FAILURES_KEPT = 256;

export class CommandTrials {
  readonly #names: CommandNames;
  readonly #requests: PendingProposals;
  readonly #clock: Pick<Clock, "nowMs">;
  /** By client id and sequence. A failing trial can outlast its client's patience, and each retry would block the leader again. */
  readonly #failures = new Map<string, string>();

  constructor(names: CommandNames, requests: PendingProposals, clock: Pick<Clock, "nowMs">) {
    this.#names = names;
    this.#requests = requests;
    this.#clock = clock;
  }

  /** Removes as many proposals from the head of `waiting` as one turn can try. Returns those that pass, and refuses the others. */
  take(waiting: Proposal[]): Proposal[] {
    const endsMs = this.#clock.nowMs() + TURN_MS;
    const passed: Proposal[] = [];
    let tried = 0;
    for (const proposal of waiting) {
      tried += 1;
      // A request that has expired meanwhile was answered as not executed.
      if (!this.#requests.isOpen(proposal.requestId)) continue;
      const problem = this.#problemOf(proposal.command);
      if (problem === null) passed.push(proposal);
      else
        this.#requests.refuse(
          proposal.requestId,
          failure("INVALID_REQUEST", `${problem}. The leader has not logged it`, false, null),
        );
      if (this.#clock.nowMs() >= endsMs) break;
    }
    waiting.splice(0, tried);
    return passed;
  }

  #problemOf(entry: Uint8Array): string | null {
    const request = decodeEnvelope(entry);
    if (request?.type !== "propose" || (request.pipelining?.target ?? "machine") !== "machine") return null;
    const key = `${request.clientId} ${request.sequence}`;
    const problem = this.#failures.get(key) ?? this.#names.tryOut(request.command);
    if (problem === null || request.clientId === 0) return problem;
    if (this.#failures.size >= FAILURES_KEPT) this.#failures.clear();
    this.#failures.set(key, problem);
    return problem;
  }
}
