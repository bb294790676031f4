/**
 * Refuses commands and queries of the built-in store. A command makes all its checks before its first change, so a
 * refused command changes nothing.
 */

import { RefusalCode, type StoreRefusal, type StoreResult } from "../wire/store-codec.ts";
import { type ByteString, byteStringOf } from "./keys/bytes.ts";
import { type LimitName, NAME_BYTES_MAX, type StoreLimits } from "./limits.ts";

const SHOWN_CHARACTERS_MAX = 100;

export class Refused extends Error {
  readonly refusal: StoreRefusal;

  constructor(refusal: StoreRefusal) {
    super("the store refused a request");
    this.refusal = refusal;
  }
}

/** Returns the result of `execute`, or the refusal that it throws. */
export function resultOrRefusal(execute: () => StoreResult): StoreResult {
  try {
    return execute();
  } catch (error) {
    if (error instanceof Refused) return { refusal: error.refusal };
    throw error;
  }
}

/**
 * Returns the refusal of an invalid value. Sessions keep results, so the refusal's wording is replicated state, and a
 * change of the wording needs a new feature level.
 */
export const invalid = (name: string, value: string | number, allowed: string): Refused =>
  new Refused({
    code: RefusalCode.INVALID,
    name,
    value: [...String(value)].slice(0, SHOWN_CHARACTERS_MAX).join(""),
    allowed,
  });

/**
 * Returns the refusal for a lease that has ended. Only a query may pass a `reason`, because the result of a command
 * must be the same on nodes of every version.
 */
export const leaseExpired = (reason?: "evicted" | "rolledBack"): Refused =>
  new Refused({ code: RefusalCode.LEASE_EXPIRED, ...(reason && { name: reason }) });

export const lockLostRefusal = (): Refused => new Refused({ code: RefusalCode.LOCK_LOST });

export const limitRefusal = (name: LimitName | "memory" | "namespaces", value: number, allowed: number): Refused =>
  new Refused({ code: RefusalCode.LIMIT_EXCEEDED, name, value: String(value), allowed: String(allowed) });

export const notACounter = (key: string, value: string): Refused =>
  new Refused({ code: RefusalCode.NOT_A_COUNTER, name: key, value });

export function checkLimit(limits: StoreLimits, name: LimitName, value: number): void {
  if (value > limits[name]) throw limitRefusal(name, value, limits[name]);
}

export function checkRange(name: string, value: number, min: number, max: number): void {
  if (!Number.isSafeInteger(value) || value < min || value > max) throw invalid(name, value, `${min} to ${max}`);
}

export function checkSize(name: string, bytes: number, max: number): void {
  if (bytes > max) throw invalid(name, `${bytes} bytes`, `at most ${max} bytes`);
}

/** Returns the bytes of a key or name. */
export function checkedNameBytes(field: string, text: string, bytesMin = 1): ByteString {
  const name = byteStringOf(text);
  if (name.length < bytesMin || name.length > NAME_BYTES_MAX)
    throw invalid(field, text, `${bytesMin} to ${NAME_BYTES_MAX} bytes`);
  return name;
}
