/**
 * Counts the failures and the lost replicas of each group of shards, for the metrics. The store shows both only in
 * ephemeral keys (`_graft/shards/GROUP/...`), which may be gone before the next scrape. The counts are not replicated,
 * and no command reads them.
 */
import type { ByteString } from "./keys/bytes.ts";

export interface ShardCount {
  readonly failuresSeen: number;
  readonly replicasLost: number;
}

const FAILURE_KEY = /^_graft\/shards\/[^/]+\/(?=failures\/)/;
const REPLICA_KEY = /^_graft\/shards\/[^/]+\/(?=(?:replicas|newcomers)\/)/;
/** The most groups that are counted. Beyond this number, the group whose counts changed least recently is forgotten. */
const GROUPS_MAX = 256;

export class ShardCounts {
  readonly #byPrefix = new Map<ByteString, ShardCount>();

  of(groupPrefix: ByteString): ShardCount {
    return this.#byPrefix.get(groupPrefix) ?? { failuresSeen: 0, replicasLost: 0 };
  }

  keyWritten(key: ByteString): void {
    this.#add(FAILURE_KEY.exec(key)?.[0], "failuresSeen");
  }

  keyExpired(key: ByteString): void {
    this.#add(REPLICA_KEY.exec(key)?.[0], "replicasLost");
  }

  #add(prefix: ByteString | undefined, field: keyof ShardCount): void {
    if (prefix === undefined) return;
    const count = this.of(prefix);
    this.#byPrefix.delete(prefix);
    this.#byPrefix.set(prefix, { ...count, [field]: count[field] + 1 });
    const [oldest = prefix] = this.#byPrefix.keys();
    if (this.#byPrefix.size > GROUPS_MAX) this.#byPrefix.delete(oldest);
  }
}
