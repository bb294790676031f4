/**
 * Gives the retries of a waiting command the same answer as its first copy. Otherwise each retry would be queued
 * separately, and the first answer would go only to an attempt that the client has already given up.
 */
import type { ClientRequest, Respond } from "../../../raft/ports/client-listener.ts";
import type { ClientAccount } from "./client-accounts.ts";

/**
 * The most copies that share one answer. Further copies are handled as new commands, so the queue's limits apply to
 * them.
 */
const COPIES_MAX = 8;

/** Returns the key that all copies of a command have in common, or null if the command has no session. */
const keyOf = (client: ClientAccount, command: ClientRequest): string | null =>
  command.type === "propose" && command.clientId !== 0 ? `${client.id} ${command.clientId} ${command.sequence}` : null;

export class CommandCopies {
  readonly #responders = new Map<string | null, Respond[]>();

  /**
   * Begins to collect the retries of a command that has found the window full. Returns a function that answers all its
   * copies.
   */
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
