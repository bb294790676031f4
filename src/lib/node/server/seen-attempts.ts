/**
 * Detects an attempt that is delivered twice. A retry by the client is not a duplicate, because a retry has a new reply
 * subject.
 *
 * A client treats the first response to an attempt as the only one. If both copies were served, one could be refused as
 * "not executed" while the other is executed (docs/internals/architecture.md, rule 10). NATS promises at-most-once
 * delivery, so this check is a safety net.
 *
 * Invariant: the last `ATTEMPTS_KEPT` attempts are remembered, and never more than twice as many.
 */
import type { DecodedRequest } from "../../wire/listener-codec.ts";

export const ATTEMPTS_KEPT = 2048;

export class SeenAttempts {
  #newer = new Set<string>();
  #older = new Set<string>();

  /**
   * Records a message and returns whether it was seen before. A message without a session command has no identity, and
   * never repeats.
   */
  isRepeated(reply: string, requests: readonly DecodedRequest[]): boolean {
    const name = nameOf(reply, requests);
    if (name === null) return false;
    if (this.#newer.has(name) || this.#older.has(name)) return true;
    if (this.#newer.size === ATTEMPTS_KEPT) {
      this.#older = this.#newer;
      this.#newer = new Set();
    }
    this.#newer.add(name);
    return false;
  }
}

/** A batch arrives whole or not at all, so its first command identifies it. */
function nameOf(reply: string, requests: readonly DecodedRequest[]): string | null {
  for (const decoded of requests)
    if (decoded.ok && decoded.request.type === "propose" && decoded.request.clientId !== 0)
      return `${reply} ${decoded.request.clientId} ${decoded.request.sequence}`;
  return null;
}
