/** Chooses the TTL of a client's leases: the given one, or a default that outlasts one failover of the cluster. */
import { isGraftError } from "../../errors.ts";
import { LEASE_TTL_MS_MAX } from "../../store/limits.ts";
import type { ClusterTiming } from "../session/cluster-timing.ts";

export const LEASE_TTL_MS = 5000;

/**
 * A lease survives an outage of about 70% of its TTL, and a failover takes up to one timeout and a
 * few round trips and syncs.
 */
const TIMEOUTS_PER_TTL_MIN = 2;

export interface TtlSettings {
  readonly ttlMs?: number | undefined;
  /** The default TTL on a cluster with the default timeouts. */
  readonly baseTtlMs?: number;
}

export interface ShortTtl {
  readonly ttlMs: number;
  readonly advisedTtlMs: number;
  readonly electionTimeoutMaxMs: number;
}

export class LeaseTtl {
  readonly #givenMs: number | undefined;
  readonly #baseMs: number;
  readonly #timing: ClusterTiming;
  #onShort: ((values: ShortTtl) => void) | null;
  #limitMs = LEASE_TTL_MS_MAX;

  /** `onShort` is called at most once. */
  constructor(settings: TtlSettings, timing: ClusterTiming, onShort: (values: ShortTtl) => void) {
    this.#givenMs = settings.ttlMs;
    this.#baseMs = settings.baseTtlMs ?? LEASE_TTL_MS;
    this.#timing = timing;
    this.#onShort = onShort;
  }

  /** The TTL for a lease that is requested now. */
  get ms(): number {
    return this.#givenMs ?? Math.min(this.#limitMs, this.#timing.scaled(this.#baseMs));
  }

  /** Reports the TTL of a lease that is in use if one failover may outlast it. */
  check(ttlMs: number): void {
    const { electionTimeoutMaxMs } = this.#timing;
    if (ttlMs >= TIMEOUTS_PER_TTL_MIN * electionTimeoutMaxMs) return;
    this.#onShort?.({ ttlMs, advisedTtlMs: this.#timing.scaled(this.#baseMs), electionTimeoutMaxMs });
    this.#onShort = null;
  }

  /**
   * If a lease was refused only because the default has grown past the operator's limit, adopts
   * that limit and returns true.
   */
  yieldsTo(refusal: unknown): boolean {
    if (this.#givenMs !== undefined || !isGraftError(refusal) || refusal.values.limit !== "leaseTtlMs") return false;
    const limitMs = Number(refusal.values.allowed);
    if (limitMs < this.#baseMs) return false;
    this.#limitMs = limitMs;
    return true;
  }
}
