/**
 * Repeats the releases that have failed, until each succeeds or its lease ends.
 *
 * Only one of them is repeated while the cluster does not answer, and the others follow when it has. Every attempt can
 * be a log entry, so repeating them all would keep a cluster overloaded that was merely slow.
 *
 * A release that NATS has refused is repeated too. The lease may outlive the refusal, and would keep the claim.
 */
import { hasCode, isTemporary, type StoreAccess } from "../calls/store-access.ts";

export class ReleaseRetries {
  readonly #store: StoreAccess;
  readonly #closed: AbortSignal;
  #probe: Promise<null> | null = null;

  constructor(store: StoreAccess, closed: AbortSignal) {
    this.#store = store;
    this.#closed = closed;
  }

  /** Takes a release whose last try has failed with `error`. */
  repeat(release: () => Promise<void>, error: unknown): void {
    if (!mayPass(error) || this.#closed.aborted) return;
    const endProbe = (): null => (this.#probe = null);
    if (this.#probe === null)
      this.#probe = this.#store.persist(release, this.#closed, mayPass).then(endProbe, endProbe);
    else this.#probe.then(release).catch((next: unknown) => this.repeat(release, next));
  }
}

/** Whether a clean-up that has failed with `error` is worth repeating. */
export const mayPass = (error: unknown): boolean => isTemporary(error) || hasCode(error, "NATS_REFUSED");
