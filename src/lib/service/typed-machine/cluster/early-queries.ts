/**
 * Holds the queries of a typed state machine until the log has produced its state. Before that, a node has only what
 * its own `initial` has returned, which may never have been the state of the cluster.
 */

import type { Clock } from "../../../platform/clock.ts";
import type { ServerState } from "../../../raft/core/state.ts";
import type { ClientResponse, Respond } from "../../ports/client-listener.ts";
import { type PendingProposals, refused } from "../../requests/pending-proposals.ts";
import type { TypedMachine } from "../typed-machine.ts";
import type { CommandGate } from "./command-gate.ts";

export const EARLY_QUERIES_MAX = 32_768;

const RELEASED: ClientResponse = { type: "ok", index: 0, result: new Uint8Array() };

interface EarlyQueryDeps {
  readonly state: ServerState;
  readonly clock: Pick<Clock, "nowMs">;
  readonly machine: TypedMachine;
  readonly gate: CommandGate;
  readonly requests: PendingProposals;
}

export class EarlyQueries {
  readonly #deps: EarlyQueryDeps;
  readonly #requestIds = new Set<number>();

  constructor(deps: EarlyQueryDeps) {
    this.#deps = deps;
  }

  get mustWait(): boolean {
    return !this.#deps.machine.hasReplicatedState;
  }

  /** Calls `admit` once the state is there, or else `respond`. The query expires as a command that waits does. */
  hold(admit: () => void, respond: Respond): void {
    const { clock, requests } = this.#deps;
    if (this.#requestIds.size >= EARLY_QUERIES_MAX) return respond(refused("overloaded", null));
    const onEnd: Respond = (response) => {
      this.#requestIds.delete(requestId);
      if (response === RELEASED) admit();
      else respond(response);
    };
    const requestId = requests.openCommand(clock.nowMs(), onEnd, null);
    this.#requestIds.add(requestId);
  }

  /** Call this at the end of each batch. */
  poll(): void {
    if (this.#requestIds.size === 0) return;
    const end = this.mustWait ? this.#refusal : RELEASED;
    if (end !== null) for (const requestId of this.#requestIds) this.#deps.requests.refuse(requestId, end);
  }

  /** Where a command is told to try again, a query goes on waiting. */
  get #refusal(): ClientResponse | null {
    const { state, gate } = this.#deps;
    const refusal = state.role.name === "leader" ? gate.startRefusal(state.role) : null;
    return refusal?.type === "error" && refusal.code === "FEATURE_NOT_ENABLED" ? refusal : null;
  }
}
