/**
 * Checks the inputs of a typed state machine's commands on the leader before they are logged. A logged input that overflows the stack
 * in its validator would stop every node, and again after each restart.
 *
 * Invariant: no handler runs here. The state that a command will meet exists only once the entries before it are applied.
 */
import type { Proposal } from "../../core/event.ts";
import type { Clock } from "../../ports/clock.ts";
import type { CommandNames } from "../../ports/command-names.ts";
import { decodeEnvelope } from "../apply/envelope.ts";
import { failure, type PendingProposals } from "./pending-proposals.ts";

/** Checks run for about this long in one turn of the event loop. */
const TURN_MS = 10;

const FAILURES_KEPT = 256;

export class InputChecks {
  readonly #names: CommandNames;
  readonly #requests: PendingProposals;
  readonly #clock: Pick<Clock, "nowMs">;
  /** By client id and sequence. A failing check can outlast its client's patience, and each retry would block the leader again. */
  readonly #failures = new Map<string, string>();

  constructor(names: CommandNames, requests: PendingProposals, clock: Pick<Clock, "nowMs">) {
    this.#names = names;
    this.#requests = requests;
    this.#clock = clock;
  }

  /** Removes as many proposals from the head of `waiting` as one turn can check. Returns those that pass, and refuses the others. */
  take(waiting: Proposal[]): Proposal[] {
    const endsMs = this.#clock.nowMs() + TURN_MS;
    const passed: Proposal[] = [];
    let checked = 0;
    for (const proposal of waiting) {
      checked += 1;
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
    waiting.splice(0, checked);
    return passed;
  }

  #problemOf(entry: Uint8Array): string | null {
    const request = decodeEnvelope(entry);
    if (request?.type !== "propose" || (request.pipelining?.target ?? "machine") !== "machine") return null;
    const key = `${request.clientId} ${request.sequence}`;
    const problem = this.#failures.get(key) ?? this.#names.checkInput(request.command);
    if (problem === null || request.clientId === 0) return problem;
    if (this.#failures.size >= FAILURES_KEPT) this.#failures.clear();
    this.#failures.set(key, problem);
    return problem;
  }
}
