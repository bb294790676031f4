/**
 * Knows which other clients run a schedule, because a namespace may have several services. Each client keeps a Bloom filter of its
 * names in an ephemeral key, followed by a byte that is 1 once it is proven.
 * A false match only delays a start, and an unknown peer only costs a refused request for the claim.
 */
import { crc32 } from "node:zlib";
import { onAbort } from "../../calls/signals.ts";
import type { StoredEntry } from "../../kv/kv-entry.ts";
import { JOBS_PREFIX } from "../records.ts";
import { ReplicaRoster } from "../roster.ts";

const PEERS_PREFIX = `${JOBS_PREFIX}starts/peers/`;
/** A filter has this size for each 64 names, so that at most 3% of the other names match. */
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
    // What ends this mirror also ends the watch of the controls, which reports it.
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
   * Returns the part of a schedule's replicas, in [0, 1), that come before this one in the order that all draw for `event`. Proven
   * replicas have an order of their own, so that a crash loop does not delay them.
   */
  positionFor(name: string, event: number): number {
    // A CRC alone is linear, so some replicas would always stay neighbours in the order. Its decimal digits are not.
    const hashOf = (key: string): number => crc32(String(crc32(`${key} ${name} ${event}`)));
    const own = hashOf(this.#key);
    const others = this.of(name).filter((key) => this.#filters.get(key)?.value.at(-1) === Number(this.isProven));
    return others.filter((key) => hashOf(key) < own).length / (others.length + 1);
  }

  /** Returns the keys of the other clients that run this schedule. */
  of(name: string): string[] {
    const hash = crc32(name);
    return [...this.#filters.values()].flatMap(({ key, value }) => {
      const [byte, mask] = placeOf(hash, value);
      return key !== this.#key && (value[byte] ?? 0) & mask ? key : [];
    });
  }
}
