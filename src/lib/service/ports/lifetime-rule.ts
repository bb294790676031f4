/**
 * A rule travels beside a command of the store, and changes what that does to the TTL and the lease of a key that
 * exists. It is no part of the command, so a leader of an older release, which logs a command's bytes without reading
 * them, never logs a rule. `proto/raft.proto` describes each rule, and the log stores these numbers too.
 */

export const LifetimeRule = { KEEP_TTL: 1, KEEP_LEASE: 2, KEEP_TTL_AND_LEASE: 3, SET_MISSING_TTL: 4 } as const;

export type LifetimeRule = (typeof LifetimeRule)[keyof typeof LifetimeRule];

const RULES: readonly unknown[] = Object.values(LifetimeRule);

export const isLifetimeRule = (value: unknown): value is LifetimeRule => RULES.includes(value);

export const keepsTtl = (rule: LifetimeRule | undefined): boolean =>
  rule === LifetimeRule.KEEP_TTL || rule === LifetimeRule.KEEP_TTL_AND_LEASE;

export const keepsLease = (rule: LifetimeRule | undefined): boolean =>
  rule === LifetimeRule.KEEP_LEASE || rule === LifetimeRule.KEEP_TTL_AND_LEASE;
