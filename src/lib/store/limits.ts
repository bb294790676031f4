/** The limits of the built-in store. Some are fixed; the others are replicated state that an operator can change. */

export const NAME_BYTES_MAX = 1024;
export const CLAIM_VALUE_BYTES_MAX = 1024;
export const CLIENT_NAME_BYTES_MAX = 256;
export const LEASE_TTL_MS_MIN = 200;
export const LEASE_TTL_MS_MAX = 86_400_000;
/** The longest TTL of a key, and the longest time for which a `once` is remembered: ten years. */
export const KEY_TTL_MS_MAX = 315_360_000_000;
/** The most holders of one lock. It is also the limit of a shared claim. */
export const SEMAPHORE_LIMIT_MAX = 10_000;
/** The most locks that one claim may name. */
export const CLAIM_NAMES_MAX = 64;
/** The most watches that may share one read. */
export const WATCH_MANY_PREFIXES_MAX = 1024;
/** The most waiting claims that one query may list. */
export const AWAITED_CLAIMS_MAX = 50_000;

/** The limits that an operator can change. */
export interface StoreLimits {
  /**
   * The size of all keys, values and remembered `once` names, plus 256 bytes for each key or name. 0 means no limit.
   */
  readonly storeBytes: number;
  /** The longest TTL of a client's lease. */
  readonly leaseTtlMs: number;
  /** The conditions and writes of one transaction. */
  readonly transactionOperations: number;
  /** The clients that have a lease. */
  readonly leases: number;
  /** The ephemeral keys of one client. */
  readonly ephemeralKeys: number;
  /** The claims that hold a lock, an election or a `once`. */
  readonly holders: number;
  /** The claims that wait. */
  readonly waiters: number;
  /** The watches and election observers that wait for a change. */
  readonly watchers: number;
}

export type LimitName = keyof StoreLimits;

/**
 * The limits of a new store. A store that already holds keys when it is upgraded gets `storeBytes` 0 instead, which
 * means no quota.
 */
export const DEFAULT_LIMITS: StoreLimits = {
  storeBytes: 2 ** 30,
  leaseTtlMs: 600_000,
  transactionOperations: 128,
  leases: 20_000,
  ephemeralKeys: 10_000,
  holders: 50_000,
  waiters: 50_000,
  watchers: 10_000,
};

/** The lowest and the highest value of each limit. */
export const LIMIT_RANGES: Readonly<Record<LimitName, readonly [number, number]>> = {
  storeBytes: [0, 2 ** 40],
  leaseTtlMs: [LEASE_TTL_MS_MIN, LEASE_TTL_MS_MAX],
  transactionOperations: [2, 1024],
  leases: [1, 1_000_000],
  ephemeralKeys: [1, 100_000],
  holders: [1, 1_000_000],
  waiters: [1, 1_000_000],
  watchers: [1, 100_000],
};

/** The limits that only the operator can change, from feature level 3 on. */
export interface OperatorLimits {
  /** The sessions of clients. Beyond this number, the least recently used session expires. */
  readonly sessions: number;
  /** The size of the results that those sessions keep for retries. */
  readonly resultBytes: number;
  /** The size of the recent changes that each node keeps for watches. A watch that falls further behind is reset. */
  readonly historyBytes: number;
}

/** All limits of one namespace. */
export interface NamespaceLimits extends StoreLimits, OperatorLimits {}

const MIB = 2 ** 20;

/** The most namespaces besides `default`. */
export const NAMESPACES_MAX = 1000;

/**
 * The operator's limits in the namespace `default`, until the operator changes them. Below feature level 3 they are
 * fixed.
 */
export const DEFAULT_OPERATOR_LIMITS: OperatorLimits = {
  sessions: 10_000,
  resultBytes: 64 * MIB,
  historyBytes: 16 * MIB,
};

/**
 * The limits of a new namespace. They are lower than those of `default`, so that several namespaces fit into the memory
 * of a node.
 */
export const NEW_NAMESPACE_LIMITS: NamespaceLimits = {
  ...DEFAULT_LIMITS,
  storeBytes: 64 * MIB,
  leases: 2000,
  holders: 10_000,
  waiters: 10_000,
  watchers: 5000,
  sessions: 2000,
  resultBytes: 8 * MIB,
  historyBytes: 8 * MIB,
};

/**
 * The lowest and the highest value of each limit of a namespace. The lowest `historyBytes` still holds the largest
 * transaction.
 */
export const NAMESPACE_LIMIT_RANGES: Readonly<Record<keyof NamespaceLimits, readonly [number, number]>> = {
  ...LIMIT_RANGES,
  sessions: [1, 100_000],
  resultBytes: [MIB, 256 * MIB],
  historyBytes: [MIB, 256 * MIB],
};

export const isLimitName = (name: string): name is LimitName => Object.hasOwn(LIMIT_RANGES, name);

export interface NamedLimit {
  readonly name: string;
  readonly value: number;
}

export const limitList = (limits: Partial<NamespaceLimits>): NamedLimit[] =>
  Object.entries(limits).map(([name, value]) => ({ name, value }));

export const withLimits = <Limits>(limits: Limits, changes: readonly NamedLimit[]): Limits => ({
  ...limits,
  ...Object.fromEntries(changes.map(({ name, value }) => [name, value])),
});
