/**
 * Remembers a hash of the result of each recently applied entry.
 *
 * The ring holds running sums of the hashes, so the digest of any range is one subtraction. Two members can therefore
 * compare whatever range both have applied, wherever each of them began, and nothing has to survive a restart.
 */
import { crc32 } from "node:zlib";
import type { Index } from "../../../raft/core/types.ts";
import type { ClientResponse } from "../../../service/ports/client-listener.ts";
import type { IndexRange, RangeDigests } from "../../../service/ports/divergence.ts";
import { RANGE_PARTS_MAX } from "../../../wire/digest-report.ts";

/** The ring takes 2 MiB, and lasts for half a minute at 15,000 entries a second. */
export const RING_ENTRIES = 2 ** 19;

/** Below this length, a loop is faster than a call of `crc32`. */
const NATIVE_BYTES_MIN = 128;
const FNV_PRIME = 16777619;

export class ResultDigests {
  /** The sum of the hashes up to an index, modulo 2^32, at `index % RING_ENTRIES`. */
  readonly #sums = new Uint32Array(RING_ENTRIES);
  /** The first index since the start or the last snapshot that was installed. */
  #first: Index = 1;
  #last: Index = 0;

  get last(): Index {
    return this.#last;
  }

  /** The lowest index whose result is known. */
  get first(): Index {
    return Math.max(this.#first, this.#last - RING_ENTRIES + 2);
  }

  /** `hash` comes from `hashOfResponse`. */
  add(index: Index, hash: number): void {
    if (index !== this.#last + 1) this.#first = index;
    this.#last = index;
    // The index is mixed in, so that two results that have changed places do not give the same sum.
    this.#sums[index % RING_ENTRIES] = this.#sumAt(index - 1) + scrambled(hash ^ scrambled(index));
  }

  /** Returns null unless the results of the whole range are known. */
  digestOf({ from, to }: IndexRange): number | null {
    return from < this.first || to > this.#last ? null : (this.#sumAt(to) - this.#sumAt(from - 1)) >>> 0;
  }

  /**
   * Divides the known part of a range, and returns the digests of the parts. Returns null if
   * nothing of the range is known.
   */
  divide(range: IndexRange): RangeDigests | null {
    const from = Math.max(range.from, this.first);
    const to = Math.min(range.to, this.#last);
    if (from > to) return null;
    const step = Math.ceil((to - from + 1) / RANGE_PARTS_MAX);
    return { from, to, step, digests: partsOf({ from, to, step }).map((part) => this.digestOf(part) ?? 0) };
  }

  #sumAt(index: Index): number {
    return this.#sums[index % RING_ENTRIES] ?? 0;
  }
}

export function partsOf({ from, to, step }: Omit<RangeDigests, "digests">): IndexRange[] {
  const parts: IndexRange[] = [];
  for (let at = from; at <= to; at += step) parts.push({ from: at, to: Math.min(to, at + step - 1) });
  return parts;
}

/** Only the code of an error counts, because its message may change between versions. */
export function hashOfResponse(response: ClientResponse): number {
  if (response.type !== "ok") return crc32(response.code);
  const { result } = response;
  if (result.length >= NATIVE_BYTES_MIN) return crc32(result);
  let hash = result.length + 1;
  for (let at = 0; at < result.length; at += 1)
    hash = Math.imul(Math.imul(hash, FNV_PRIME) ^ (result[at] ?? 0), FNV_PRIME);
  return hash;
}

/** Spreads each bit of a 32-bit number over all bits, as MurmurHash3's finalizer does. */
function scrambled(value: number): number {
  const once = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  const twice = Math.imul(once ^ (once >>> 13), 0xc2b2ae35);
  return twice ^ (twice >>> 16);
}
