/**
 * Repeats the releases that have failed, until each succeeds or its lease ends.
 *
 * Only one of them is repeated while the cluster does not answer, and the others follow when it has. Every attempt can
 * be a log entry, so repeating them all would keep a cluster overloaded that was merely slow.
 */
import { isTemporary, type StoreAccess } from "../calls/store-access.ts";

type Release = () => Promise<void>;

export class ReleaseRetries {
  readonly #store: StoreAccess;
  readonly #closed: AbortSignal;
  readonly #waiting: Release[] = [];
  #isProbing = false;

  constructor(store: StoreAccess, closed: AbortSignal) {
    this.#store = store;
    this.#closed = closed;
  }

  /** Takes a release whose last try has failed with `error`. */
  repeat(release: Release, error: unknown): void {
    if (!isTemporary(error) || this.#closed.aborted) return;
    if (this.#isProbing) this.#waiting.push(release);
    else void this.#probe(release);
  }

  async #probe(release: Release): Promise<void> {
    this.#isProbing = true;
    await this.#store.persist(release, this.#closed).catch(() => undefined);
    this.#isProbing = false;
    for (const next of this.#waiting.splice(0)) next().catch((error: unknown) => this.repeat(next, error));
  }
}
