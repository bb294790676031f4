/** The flags of `graft lock` and `graft elect`, and the settings that they are parsed to. */
import type { LockOptions } from "../../../lib/client/claims/lock-arguments.ts";
import { parseDurationMs } from "../../../lib/platform/duration.ts";
import { CLAIM_VALUE_BYTES_MAX, LEASE_TTL_MS_MAX, SEMAPHORE_LIMIT_MAX } from "../../../lib/store/limits.ts";
import { optionalFlag, required, wholeNumber } from "../../args/arguments.ts";
import { clientFlags, NAMESPACE_FLAG, type StoreTarget, storeTargetOf } from "../../args/client-flags.ts";
import { durationWithin, parseDuration } from "../../args/duration.ts";
import { type Flag, switchFlag, valueFlag } from "../../args/flags.ts";
import { usageError } from "../../args/usage.ts";
import type { TypedCommand } from "../../framework/define-command.ts";
import type { GuardSettings } from "./guarded-program.ts";
import { text } from "./text.ts";

export interface HoldSettings extends StoreTarget, GuardSettings {
  /** The name of the lock or the election. */
  readonly claim: string;
  /** Nobody has chosen `ttlMs`, so the lease grows with the cluster's timeouts. The margins of the watchdog do not. */
  readonly hasDefaultTtl: boolean;
  /** Null waits without a limit. */
  readonly waitMs: number | null;
}

/** A shorter TTL leaves too little time for starting the watchdog and for the margins. */
const TTL_MS_MIN = 1000;
export const HOLD_TTL_MS = 10_000;

const flag = (
  name: "ttl" | "grace" | "wait" | "limit" | "value",
  value: string,
  byDefault: string | null = null,
): Flag => valueFlag(name, value, byDefault, { help: text(`help.${name}`), allowed: text(`allowed.${name}`) });

export const HOLD_FLAGS = [NAMESPACE_FLAG, flag("ttl", "TIME", `${HOLD_TTL_MS / 1000}s`), flag("grace", "TIME")];
export const LOCK_FLAGS = clientFlags(
  "5s",
  ...HOLD_FLAGS,
  flag("wait", "TIME"),
  flag("limit", "N"),
  switchFlag("shared", { help: text("help.shared"), variable: null }),
);
export const ELECT_FLAGS = clientFlags("5s", ...HOLD_FLAGS, flag("value", "TEXT"));

const orZero = (value: string): number | null => (parseDurationMs(value, 1) === 0 ? 0 : parseDuration(value));

export function holdSettingsOf(typed: TypedCommand): HoldSettings {
  const { operands, afterDashes: argv, given } = typed;
  const [claim = ""] = operands;
  if (claim === "" || !argv[0] || operands.length !== argv.length + 1) throw typed.badArguments();
  if (process.platform === "win32") throw usageError(text("needsProcessGroups"));
  const ttlMs = required(given, "ttl", durationWithin(TTL_MS_MIN, LEASE_TTL_MS_MAX));
  // Renewals keep about 70% of the TTL ahead. A longer grace period would begin while the lease is healthy.
  const parseGrace = (value: string): number | null => {
    const graceMs = orZero(value);
    return graceMs !== null && graceMs <= ttlMs / 2 ? graceMs : null;
  };
  const graceMs = optionalFlag(given, "grace", parseGrace) ?? ttlMs / 4;
  return {
    ...storeTargetOf(typed),
    claim,
    argv,
    ttlMs,
    hasDefaultTtl: !given.has("ttl"),
    graceMs,
    waitMs: optionalFlag(given, "wait", orZero),
  };
}

export function lockSettingsOf(typed: TypedCommand): HoldSettings & Pick<LockOptions, "mode" | "limit"> {
  const settings = holdSettingsOf(typed);
  const limit = optionalFlag(typed.given, "limit", wholeNumber(1, SEMAPHORE_LIMIT_MAX)) ?? undefined;
  if (!typed.given.has("shared")) return { ...settings, limit };
  if (limit !== undefined) throw usageError(text("sharedWithLimit"));
  return { ...settings, mode: "shared" };
}

export const electSettingsOf = (typed: TypedCommand): HoldSettings & { readonly value: string } => ({
  ...holdSettingsOf(typed),
  value: required(typed.given, "value", (value) => (Buffer.byteLength(value) <= CLAIM_VALUE_BYTES_MAX ? value : null)),
});
