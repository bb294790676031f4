/** The options of `update`, and what they make of the lifetime of a key that exists. */
import { LifetimeRule } from "../../service/ports/lifetime-rule.ts";
import type { CallOptions } from "../session/arguments.ts";

/**
 * The options of `Kv.update`. Without any, the key keeps its TTL and its lease. A number as `ttlMs`, or
 * `ephemeral: true`, replaces both, as in `put`. Below feature level 4, every update replaces both.
 */
export interface UpdateOptions extends CallOptions {
  /** A new TTL, from 1 ms to ten years. Null ends the key's TTL. */
  readonly ttlMs?: number | null;
  /** True lets the key end with this client's lease. False frees it from any lease. */
  readonly ephemeral?: boolean;
}

/** Returns null if the update keeps nothing. */
export function lifetimeRuleOf({ ttlMs, ephemeral }: UpdateOptions): LifetimeRule | null {
  if (typeof ttlMs === "number" || ephemeral === true) return null;
  if (ttlMs === null) return ephemeral === false ? null : LifetimeRule.KEEP_LEASE;
  return ephemeral === false ? LifetimeRule.KEEP_TTL : LifetimeRule.KEEP_TTL_AND_LEASE;
}
