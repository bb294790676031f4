/**
 * Tracks which other clients run each schedule. Not all do, because a namespace may have several services. Each client
 * keeps an ephemeral key with a Bloom filter of the names of its schedules, followed by a byte that is 1 once the
 * client is proven (`roster.ts`).
 *
 * Wrong knowledge of the peers is harmless: a false match only delays a start, and an unknown peer only costs a refused
 * request for the claim.
 */
import { crc32 } from "node:zlib";
import { onAbort } from "../../../platform/signals.ts";
import type { StoredEntry } from "../../values/kv-entry.ts";
import { JOBS_PREFIX } from "../records.ts";
import { ReplicaRoster } from "../roster.ts";

const PEERS_PREFIX = `${JOBS_PREFIX}starts/peers/`;
/** A filter has this many bytes for every 64 names, so that only about 3% of other names match by accident. */
const FILTER_BYTES = 256;

const placeOf = (hash: number, { length }: Uint8Array): [byte: number, mask: number] => [
  (hash >>> 3) % (length - 1),
  1 << (hash & 7),
];

export class SchedulePeers extends ReplicaRoster {
  readonly #key = PEERS_PREFIX + this.id;
  #filters: ReadonlyMap<string, StoredEntry> = new Map();

  /** Resolves when the peers are known, and keeps them up to date until this replica stops. */
  async follow(onDeparture: () => void): Promise<void> {
    const { deps, stop } = this.task;
    const filters = await deps.kv.mirror({ prefix: PEERS_PREFIX, signal: stop });
    this.#filters = filters;
    filters.on("change", (changes) => changes.some(({ entry }) => entry === undefined) && onDeparture());
    // The error can be ignored here. The client reports its cause, or that ends the dispatcher's watch of the controls.
    filters.on("error", () => {});
    onAbort(stop, () => filters.close());
    onAbort(stop, () => this.task.cleanUp(this.#key));
  }

  async publish(names: readonly string[]): Promise<void> {
    const filter = new Uint8Array(FILTER_BYTES * Math.ceil(names.length / 64) + 1).fill(Number(this.isProven), -1);
    for (const [byte, mask] of names.map((name) => placeOf(crc32(name), filter)))
      filter[byte] = (filter[byte] ?? 0) | mask;
    await this.task.deps.kv.put(this.#key, filter, { ephemeral: true });
  }

  /**
   * Returns this replica's position in the order for `event`, as the fraction in [0, 1) of replicas that come before
   * it. Replicas that know the same peers compute the same order. Proven and unproven replicas are ordered separately,
   * so that a replica in a crash loop does not delay the proven ones.
   */
  positionFor(name: string, event: number): number {
    // A CRC is linear, so with a single CRC some replicas would always be neighbours in the order. Hashing the decimal
    // digits of the CRC again breaks that pattern.
    const hashOf = (key: string): number => crc32(String(crc32(`${key} ${name} ${event}`)));
    const own = hashOf(this.#key);
    const others = this.of(name).filter((key) => this.#filters.get(key)?.value.at(-1) === Number(this.isProven));
    return others.filter((key) => hashOf(key) < own).length / (others.length + 1);
  }

  /** Returns the keys of the other clients that run this schedule. */
  of(name: string): string[] {
    const hash = crc32(name);
    const keys: string[] = [];
    for (const { key, value } of this.#filters.values()) {
      const [byte, mask] = placeOf(hash, value);
      if (key !== this.#key && (value[byte] ?? 0) & mask) keys.push(key);
    }
    return keys;
  }
}
