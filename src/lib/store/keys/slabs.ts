/**
 * Allocates slots of bytes in pages, whose contents the garbage collector does not trace. A slot's size is rounded up
 * to a multiple of 16 bytes, or by less than a sixteenth if it is large. The pages for one rounded size form a slab.
 *
 * Invariant: a slab has no holes. Freeing a slot moves the slab's last slot into its place, so only the last page has
 * unused space. Memory is therefore compacted one slot at a time, however the sizes change.
 */
import { freeIfLarge } from "../../platform/large-buffers.ts";

/** The number of a page times PAGE_BYTES_MAX, plus the offset in that page. */
export type Address = number;

/** The most bytes in a page of several slots. A larger slot gets a page to itself. */
const PAGE_BYTES_MAX = 64 * 1024;
const STEP_BYTES_MIN = 16;
/** There are `2 ** STEP_BITS` slot sizes between one power of two and the next. */
const STEP_BITS = 4;

interface Page {
  readonly number: number;
  readonly bytes: Buffer;
  readonly slotBytes: number;
  usedBytes: number;
}

export function slotBytesFor(bytes: number): number {
  const step = Math.max(STEP_BYTES_MIN, (1 << (31 - Math.clz32(bytes))) >> STEP_BITS);
  return Math.ceil(bytes / step) * step;
}

export const offsetOf = (address: Address): number => address & (PAGE_BYTES_MAX - 1);

export class Slabs {
  readonly #pages: (Page | null)[] = [];
  readonly #unusedNumbers: number[] = [];
  /** The pages of each slab, by the size of its slots. */
  readonly #slabs = new Map<number, Page[]>();
  #bytes = 0;

  /** The size of all pages. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Returns the page in which the slot begins at `offsetOf(address)`. */
  pageOf(address: Address): Buffer {
    return this.#page(address).bytes;
  }

  slotBytesAt(address: Address): number {
    return this.#page(address).slotBytes;
  }

  /** Allocates a slot of at least `bytes` bytes. Its contents are not initialised. */
  allocate(bytes: number): Address {
    const slotBytes = slotBytesFor(bytes);
    const last = this.#slabs.get(slotBytes)?.at(-1);
    const page = last !== undefined && last.usedBytes < last.bytes.length ? last : this.#addPage(slotBytes);
    page.usedBytes += slotBytes;
    return lastSlotOf(page);
  }

  /**
   * Frees a slot, and moves the slab's last slot into its place. `onMove` is called before that move, with the old
   * address of the slot that moves.
   */
  free(address: Address, onMove: (from: Address) => void): void {
    const page = this.#page(address);
    const lastPage = this.#slabs.get(page.slotBytes)?.at(-1) ?? page;
    const last = lastSlotOf(lastPage);
    if (last !== address) {
      onMove(last);
      lastPage.bytes.copy(page.bytes, offsetOf(address), offsetOf(last), lastPage.usedBytes);
    }
    lastPage.usedBytes -= page.slotBytes;
    if (lastPage.usedBytes === 0) this.#removePage(lastPage);
  }

  #page(address: Address): Page {
    const page = this.#pages[Math.floor(address / PAGE_BYTES_MAX)];
    if (!page) throw new RangeError(`no page holds the address ${address}`);
    return page;
  }

  /**
   * Adds a page to a slab. The first page has one slot and each further page twice as many, up to `PAGE_BYTES_MAX`, so
   * that a small store stays small.
   */
  #addPage(slotBytes: number): Page {
    const slab = this.#slabs.get(slotBytes) ?? [];
    const slots = Math.max(1, Math.min(1 << Math.min(slab.length, 30), Math.floor(PAGE_BYTES_MAX / slotBytes)));
    const number = this.#unusedNumbers.pop() ?? this.#pages.length;
    const page: Page = { number, bytes: Buffer.allocUnsafeSlow(slots * slotBytes), slotBytes, usedBytes: 0 };
    slab.push(page);
    this.#slabs.set(slotBytes, slab);
    this.#pages[number] = page;
    this.#bytes += page.bytes.length;
    return page;
  }

  #removePage({ number, bytes, slotBytes }: Page): void {
    this.#slabs.get(slotBytes)?.pop();
    this.#pages[number] = null;
    this.#unusedNumbers.push(number);
    this.#bytes -= bytes.length;
    freeIfLarge(bytes);
  }
}

const lastSlotOf = ({ number, usedBytes, slotBytes }: Page): Address => number * PAGE_BYTES_MAX + usedBytes - slotBytes;
