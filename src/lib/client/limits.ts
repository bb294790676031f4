/** Reads and changes the limits of a cluster's built-in store. */

import { DEFAULT_LIMITS, isLimitName, LIMIT_RANGES, limitList, type StoreLimits, withLimits } from "../store/limits.ts";
import { bindMethods } from "./calls/bind-methods.ts";
import type { Result } from "./calls/store-access.ts";
import type { ClientContext } from "./context.ts";
import { type CallOptions, onlySignalIn } from "./session/arguments.ts";
import { checkedOptions, checkedWhole } from "./values/arguments.ts";

/**
 * The limits of the client's namespace. They are replicated, so a change applies to all clients of that namespace.
 * @example
 * await graft.limits.set({ storeBytes: 4 * 2 ** 30 });
 */
export class Limits {
  readonly #context: ClientContext;

  /** Use `graft.limits`. @internal */
  constructor(context: ClientContext) {
    this.#context = context;
    bindMethods<Limits>(this, ["get", "set"]);
  }

  /**
   * Returns the limits, and the size of the store as `storeBytes` counts it.
   * @example
   * const { usedBytes, storeBytes } = await graft.limits.get();
   */
  get(options?: CallOptions): Promise<StoreLimits & { readonly usedBytes: number }> {
    const { tracer, store } = this.#context;
    return tracer.call("limits.get", undefined, async () =>
      limitsOf(await store.query({ getLimits: {} }, { signal: onlySignalIn("limits.get", options) })),
    );
  }

  /**
   * Changes the given limits, and returns all. What already exceeds a new limit stays.
   * @example
   * await graft.limits.set({ watchers: 50_000 });
   */
  set(changes: Partial<StoreLimits>, options?: CallOptions): Promise<StoreLimits & { readonly usedBytes: number }> {
    const { tracer, store } = this.#context;
    return tracer.call("limits.set", undefined, async () => {
      const limits = limitList(checkedOptions("limits", changes, Object.keys(LIMIT_RANGES).filter(isLimitName)));
      for (const { name, value } of limits) if (isLimitName(name)) checkedWhole(name, value, ...LIMIT_RANGES[name]);
      return limitsOf(await store.execute({ setLimits: { limits } }, "", onlySignalIn("limits.set", options)));
    });
  }
}

export const limitsOf = ({ limits }: Result): StoreLimits & { readonly usedBytes: number } => ({
  ...withLimits(DEFAULT_LIMITS, limits?.limits ?? []),
  usedBytes: limits?.usedBytes ?? 0,
});
