/** Reads and changes the limits of a cluster's built-in store. */
import { DEFAULT_LIMITS, isLimitName, LIMIT_RANGES, limitList, type StoreLimits, withLimits } from "../store/limits.ts";
import { checkedOptions, checkedWhole } from "./arguments.ts";
import { type CallOptions, onlySignalIn } from "./session/arguments.ts";
import type { Result, StoreAccess } from "./store-access.ts";

/**
 * The limits of the built-in store. They are part of the replicated state, so a change applies to the whole cluster.
 * @example
 * await graft.limits.set({ storeBytes: 4 * 2 ** 30 });
 */
export class Limits {
  readonly #store: StoreAccess;

  /** Use `graft.limits`. @internal */
  constructor(store: StoreAccess) {
    this.#store = store;
  }

  /**
   * Returns the limits, and the size of the store as `storeBytes` counts it.
   * @example
   * const { usedBytes, storeBytes } = await graft.limits.get();
   */
  async get(options?: CallOptions): Promise<StoreLimits & { readonly usedBytes: number }> {
    return limitsOf(await this.#store.query({ getLimits: {} }, { signal: onlySignalIn("limits.get", options) }));
  }

  /**
   * Changes the given limits, and returns all. What already exceeds a new limit stays.
   * @example
   * await graft.limits.set({ watchers: 50_000 });
   */
  async set(
    changes: Partial<StoreLimits>,
    options?: CallOptions,
  ): Promise<StoreLimits & { readonly usedBytes: number }> {
    const limits = limitList(checkedOptions("limits", changes, Object.keys(LIMIT_RANGES).filter(isLimitName)));
    for (const { name, value } of limits) if (isLimitName(name)) checkedWhole(name, value, ...LIMIT_RANGES[name]);
    return limitsOf(await this.#store.execute({ setLimits: { limits } }, "", onlySignalIn("limits.set", options)));
  }
}

const limitsOf = ({ limits }: Result): StoreLimits & { readonly usedBytes: number } => ({
  ...withLimits(DEFAULT_LIMITS, limits?.limits ?? []),
  usedBytes: limits?.usedBytes ?? 0,
});
