/**
 * Allocates the bytes of log entries from dedicated pages. Entries leave the log in the order of their
 * arrival, so whole pages are collected together. In Buffer's shared pool, each entry would keep unrelated
 * short-lived bytes in memory.
 *
 * The bytes are a plain Uint8Array and not a Buffer, because V8 runs the code that reads them faster
 * when it sees only one type.
 *
 * Invariant: code that keeps a part of an entry after the log has dropped it, or sends it to another
 * thread, copies it first.
 */
const SMALL_PAGE_BYTES = 64 * 1024;
const SMALL_ENTRY_BYTES_MAX = SMALL_PAGE_BYTES / 8;
/**
 * V8 starts a full collection for about every 8 MB of new buffers, but only one for a larger buffer. Its
 * unused part takes no memory.
 */
const LARGE_PAGE_BYTES_MAX = 32 * 1024 * 1024;
/** Entries that have left the log may still fill two pages, so a small container gets smaller ones. */
const CONTAINER_SHARE = 1 / 64;

let smallPage = new ArrayBuffer(0);
let smallPageUsed = 0;
/** The reference is weak, so that the page goes with the last of its entries. */
let largePage: WeakRef<ArrayBuffer> | undefined;
let largePageUsed = 0;
let largePageBytes = LARGE_PAGE_BYTES_MAX;

/** Sizes the next pages for a process that may use `limitBytes`. */
export function fitEntryPages(limitBytes: number): void {
  largePageBytes = Math.min(LARGE_PAGE_BYTES_MAX, Math.floor(CONTAINER_SHARE * limitBytes));
}

/** The bytes are zero. */
export function allocateEntry(bytes: number): Uint8Array {
  if (bytes > SMALL_ENTRY_BYTES_MAX) return allocateLarge(bytes);
  if (bytes > smallPage.byteLength - smallPageUsed) {
    smallPage = new ArrayBuffer(SMALL_PAGE_BYTES);
    smallPageUsed = 0;
  }
  smallPageUsed += bytes;
  return new Uint8Array(smallPage, smallPageUsed - bytes, bytes);
}

export function copyEntry(bytes: Uint8Array): Uint8Array {
  const copy = allocateEntry(bytes.length);
  copy.set(bytes);
  return copy;
}

function allocateLarge(bytes: number): Uint8Array {
  let page = largePage?.deref();
  if (page === undefined || bytes > page.byteLength - largePageUsed) {
    page = new ArrayBuffer(Math.max(bytes, largePageBytes));
    largePage = new WeakRef(page);
    largePageUsed = 0;
  }
  largePageUsed += bytes;
  return new Uint8Array(page, largePageUsed - bytes, bytes);
}
