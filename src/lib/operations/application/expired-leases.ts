/**
 * Remembers the leases that have recently expired while their clients held something. Every node does so when it
 * applies the expiry, so the record survives a leader change. It does not survive the node's restart.
 */
import { textOf } from "../../store/keys/bytes.ts";
import type { Namespace } from "../../store/namespaces.ts";
import { shortText } from "../jobs/reading.ts";
import { type ExpiredLease, type FindingList, LISTED_FINDINGS_MAX, NAME_LENGTH_MAX } from "./findings.ts";

const KEPT_MS = 600_000;
const KEPT_MAX = 1000;
const NAMES_MAX = 3;

export class ExpiredLeases {
  /** Oldest first. */
  readonly #records: { readonly atMs: number; readonly lease: Omit<ExpiredLease, "agoMs"> }[] = [];

  /** Call this before the leases end. An eviction and the deletion of a namespace are the operator's own doing. */
  note({ name: namespace, state, isDeleting }: Namespace, leaseIds: readonly string[], nowMs: number): void {
    if (isDeleting) return;
    for (const id of leaseIds) {
      const stored = state.leases.get(id);
      if (stored === null || stored.isEvicted) continue;
      const locks = state.queues.claimsOf(id).flatMap((claim) => (claim.token === 0 ? [] : claim.locks));
      if (locks.length + stored.keys.size === 0) continue;
      const lease = {
        namespace,
        client: shortText(stored.client, NAME_LENGTH_MAX),
        ttlMs: stored.ttlMs,
        held: locks.length,
        names: locks.slice(0, NAMES_MAX).map(({ name }) => shortText(textOf(name), NAME_LENGTH_MAX)),
        ephemeralKeys: stored.keys.size,
      };
      this.#records.push({ atMs: nowMs, lease });
    }
    this.#records.splice(0, this.#records.length - KEPT_MAX);
  }

  /** Returns null if there are none. */
  recent(nowMs: number): FindingList<ExpiredLease> | null {
    const recent = this.#records.filter(({ atMs }) => nowMs - atMs <= KEPT_MS);
    if (recent.length === 0) return null;
    const latest = recent.slice(-LISTED_FINDINGS_MAX).reverse();
    return {
      count: recent.length,
      items: latest.map(({ atMs, lease }) => ({ ...lease, agoMs: Math.floor(nowMs - atMs) })),
    };
  }
}
