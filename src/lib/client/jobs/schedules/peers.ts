/**
 * Knows which other clients run a schedule, because a namespace may have several services. Each client keeps a Bloom filter of its
 * names in an ephemeral key, followed by a byte that is 1 once it is proven.
 * A false match only delays a start, and an unknown peer only costs a refused request for the claim.
 */
import { crc32 } from "node:zlib";
import { onAbort } from "../../calls/signals.ts";
import type { StoredEntry } from "../../kv/kv-entry.ts";
import type { JobDeps } from "../job.ts";
import { JOBS_PREFIX } from "../records.ts";

const PEERS_PREFIX = `${JOBS_PREFIX}starts/peers/`;
/** A filter has this size for each 64 names, so that at most 3% of the other names match. */
const FILTER_BYTES = 256;

const placeOf = (hash: number, { length }: Uint8Array): [byte: number, mask: number] => [
  (hash >>> 3) % (length - 1),
  1 << (hash & 7),
];

export class SchedulePeers {
  readonly #deps: JobDeps;
  readonly #key: string;
  #filters: ReadonlyMap<string, StoredEntry> = new Map();

  constructor(deps: JobDeps, id: string) {
    this.#deps = deps;
    this.#key = PEERS_PREFIX + id;
  }

  /** Resolves when the peers are known, and keeps them up to date until `signal` aborts. */
  async follow(signal: AbortSignal, onDeparture: () => void): Promise<void> {
    const { kv, context } = this.#deps;
    const filters = await kv.mirror({ prefix: PEERS_PREFIX, signal });
    this.#filters = filters;
    filters.on("change", (changes) => changes.some(({ entry }) => entry === undefined) && onDeparture());
    // What ends this mirror also ends the watch of the controls, which reports it.
    filters.on("error", () => {});
    onAbort(signal, () => {
      filters.close();
      context.store.persist(() => kv.delete(this.#key), context.closed).catch(() => undefined);
    });
  }

  async publish(names: readonly string[], isProven: boolean): Promise<void> {
    const filter = new Uint8Array(FILTER_BYTES * Math.ceil(names.length / 64) + 1).fill(Number(isProven), -1);
    for (const [byte, mask] of names.map((name) => placeOf(crc32(name), filter)))
      filter[byte] = (filter[byte] ?? 0) | mask;
    await this.#deps.kv.put(this.#key, filter, { ephemeral: true });
  }

  hasAny(name: string): boolean {
    return this.#keysOf(name).length > 0;
  }

  /**
   * Returns the part of a schedule's replicas, in [0, 1), that come before this one in the order that all draw for `event`. Proven
   * replicas have an order of their own, so that a crash loop does not delay them.
   */
  positionFor(name: string, event: number, isProven: boolean): number {
    // A CRC alone is linear, so some replicas would always stay neighbours in the order. Its decimal digits are not.
    const hashOf = (key: string): number => crc32(String(crc32(`${key} ${name} ${event}`)));
    const own = hashOf(this.#key);
    const others = this.#keysOf(name).filter((key) => this.#filters.get(key)?.value.at(-1) === Number(isProven));
    return others.filter((key) => hashOf(key) < own).length / (others.length + 1);
  }

  #keysOf(name: string): string[] {
    const hash = crc32(name);
    return [...this.#filters.values()].flatMap(({ key, value }) => {
      const [byte, mask] = placeOf(hash, value);
      return key !== this.#key && (value[byte] ?? 0) & mask ? key : [];
    });
  }
}
