/**
 * Remembers the subjects that the NATS server has refused, so that requests fail at once instead of timing
 * out. A subject is tried again every few seconds, because NATS does not announce that an operator has
 * corrected the permissions.
 */

import type { GraftError } from "../../errors.ts";
import { RETRY_WAIT_MS } from "../../nats/link.ts";
import type { Clock } from "../../raft/ports/clock.ts";

export class PermissionRefusals {
  readonly #clock: Clock;
  readonly #bySubject = new Map<string, { readonly error: GraftError; readonly untilMs: number }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get isEmpty(): boolean {
    return this.#bySubject.size === 0;
  }

  add(subject: string, error: GraftError): void {
    this.#bySubject.set(subject, { error, untilMs: this.#clock.nowMs() + RETRY_WAIT_MS });
  }

  /**
   * Returns true if the subject was refused and is now due for another try.
   * @throws GraftError NATS_REFUSED if it is not due yet
   */
  check(subject: string): boolean {
    const refusal = this.#bySubject.get(subject);
    if (refusal !== undefined && this.#clock.nowMs() < refusal.untilMs) throw refusal.error;
    return this.#bySubject.delete(subject);
  }
}
