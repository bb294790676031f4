/**
 * Executes `Increment`. A counter is an ordinary key whose value is a whole number in decimal digits, so `get` and
 * `put` work on it too.
 */

import { LifetimeRule } from "../raft/ports/lifetime-rule.ts";
import type { Decoded, Increment, StoreResult } from "../wire/store-codec.ts";
import { storedBytes } from "./keys/state-machine.ts";
import { KEY_TTL_MS_MAX } from "./limits.ts";
import { checkedNameBytes, checkRange, notACounter } from "./refusal.ts";
import type { StoreState } from "./state.ts";
import { checkFence } from "./transactions.ts";

const COUNTER = /^(0|-?[1-9]\d{0,15})$/;

/** Only this many bytes of a value are read, which bounds the work on a large value. Every valid counter is shorter. */
const READ_BYTES_MAX = 32;

export function increment(
  state: StoreState,
  command: Decoded<Increment>,
  revision: number,
  rule?: LifetimeRule,
): StoreResult {
  const { by, ttlMs, fence } = command;
  if (fence !== null) checkFence(state, fence);
  const key = checkedNameBytes("key", command.key);
  checkRange("by", by, Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);
  checkRange("ttlMs", ttlMs, 0, KEY_TTL_MS_MAX);
  const stored = state.keys.get(key);
  const text = stored === null ? "0" : Buffer.from(stored.value.subarray(0, READ_BYTES_MAX)).toString();
  if (!COUNTER.test(text) || !Number.isSafeInteger(Number(text))) throw notACounter(command.key, text);
  const sum = Number(text) + by;
  if (!Number.isSafeInteger(sum)) throw notACounter(command.key, String(BigInt(text) + BigInt(by)));
  const value = Buffer.from(String(sum));
  state.checkGrowth(storedBytes(key, value) - storedBytes(key, stored?.value));
  const lacksTtl = rule === LifetimeRule.SET_MISSING_TTL && !state.keyExpiries.has(key) && !state.leases.hasKey(key);
  if (stored === null || lacksTtl) state.write([{ key, value, ttlMs, lease: null }], revision);
  else state.replaceValue(key, value, revision);
  return { counter: { value: sum, revision } };
}
