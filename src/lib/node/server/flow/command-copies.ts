/**
 * Lets the retries of a command share its answer. A retry would otherwise be queued by itself, and the answer to the first
 * copy would go to an attempt that the client has given up.
 */
import type { ClientRequest, Respond } from "../../../raft/ports/client-listener.ts";
import type { ClientAccount } from "./client-accounts.ts";

/** Further copies wait in the queue, which has limits. */
const COPIES_MAX = 8;

/** A command without a session has no identity. */
const keyOf = (client: ClientAccount, command: ClientRequest): string | null =>
  command.type === "propose" && command.clientId !== 0 ? `${client.id} ${command.clientId} ${command.sequence}` : null;

export class CommandCopies {
  readonly #responders = new Map<string | null, Respond[]>();

  /** Notes a command that finds the window full. Returns the function that answers it and its copies. */
  track(client: ClientAccount, command: ClientRequest, respond: Respond): Respond {
    const key = keyOf(client, command);
    if (key === null || this.#responders.has(key)) return respond;
    const responders = [respond];
    this.#responders.set(key, responders);
    return (response) => {
      this.#responders.delete(key);
      for (const each of responders) each(response);
    };
  }

  /** Returns whether `command` is a copy of an unanswered one. If so, `respond` will receive the same answer. */
  joins(client: ClientAccount, command: ClientRequest, respond: Respond): boolean {
    const responders = this.#responders.size === 0 ? undefined : this.#responders.get(keyOf(client, command));
    if (responders === undefined || responders.length >= COPIES_MAX) return false;
    responders.push(respond);
    return true;
  }
}
