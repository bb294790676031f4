/**
 * Tells an attempt that arrives twice from a command that its client sends again: that names another subject for its answer.
 *
 * A client takes the first answer to an attempt for the only one. Were two copies served, one could be refused as "not executed"
 * and the other executed (DESIGN 3.10). NATS promises to deliver at most once; this is for when it does not.
 *
 * Law: the last `ATTEMPTS_KEPT` attempts are known, and never more than twice as many.
 */
import type { DecodedRequest } from "../wire/client-codec.ts";

export const ATTEMPTS_KEPT = 2048;

export class SeenAttempts {
  #newer = new Set<string>();
  #older = new Set<string>();

  /** Notes a message, and says whether it has come before. One without a command of a session never has: nothing names it. */
  isRepeated(reply: string, requests: readonly DecodedRequest[]): boolean {
    const name = nameOf(reply, requests);
    if (name === null) return false;
    if (this.#newer.has(name) || this.#older.has(name)) return true;
    if (this.#newer.size === ATTEMPTS_KEPT) [this.#older, this.#newer] = [this.#newer, new Set()];
    this.#newer.add(name);
    return false;
  }
}

/** A batch arrives whole or not at all, so its first command stands for all. */
function nameOf(reply: string, requests: readonly DecodedRequest[]): string | null {
  for (const decoded of requests)
    if (decoded.ok && decoded.request.type === "propose" && decoded.request.clientId !== 0)
      return `${reply} ${decoded.request.clientId} ${decoded.request.sequence}`;
  return null;
}
