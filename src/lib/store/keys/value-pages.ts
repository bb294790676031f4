/**
 * Holds the values of the key-value store. Small values share pages, which is much cheaper than one allocation each. A value keeps
 * only its place in the page, because a typed array for each key would double the time of a full garbage collection.
 *
 * A page stays in memory as long as any of its values. So each page counts the bytes that are still in use, and the store moves the
 * last values out of a sparse page.
 */
const PAGE_BYTES = 8 * 1024;
const SMALL_BYTES_MAX = 1024;

interface Page {
  readonly bytes: Uint8Array;
  liveBytes: number;
}

const newPage = (bytes: number): Page => ({ bytes: new Uint8Array(bytes), liveBytes: 0 });

/** The page that takes the next small value. */
let openPage = newPage(PAGE_BYTES);
let openPageEnd = 0;

/** The value of one key, and its revision. */
export class StoredValue {
  revision: number;
  readonly length: number;
  /** The number of snapshots taken before this object was created. Any later snapshot may share the object. */
  readonly snapshots: number;
  #page = openPage;
  #offset = 0;

  /** Copies `value`. */
  constructor(value: Uint8Array, revision: number, snapshots: number) {
    this.revision = revision;
    this.length = value.length;
    this.snapshots = snapshots;
    this.#store(value);
  }

  /** A view of the page. */
  get value(): Uint8Array {
    return this.#page.bytes.subarray(this.#offset, this.#offset + this.length);
  }

  /** Whether the value lies in a finished page of which less than two thirds are in use. */
  get isInSparsePage(): boolean {
    const page = this.#page;
    return page !== openPage && 3 * page.liveBytes < 2 * page.bytes.length;
  }

  /** `value` must have the same length. */
  overwrite(value: Uint8Array, revision: number): void {
    this.#page.bytes.set(value, this.#offset);
    this.revision = revision;
  }

  /** Records that the store no longer uses the value. It stays readable, for a snapshot in progress. */
  discard(): void {
    this.#page.liveBytes -= this.length;
  }

  moveToOpenPage(): void {
    this.discard();
    this.#store(this.value);
  }

  #store(value: Uint8Array): void {
    if (value.length > SMALL_BYTES_MAX) this.#page = newPage(value.length);
    else {
      if (value.length > PAGE_BYTES - openPageEnd) [openPage, openPageEnd] = [newPage(PAGE_BYTES), 0];
      this.#page = openPage;
      this.#offset = openPageEnd;
      openPageEnd += value.length;
    }
    this.#page.bytes.set(value, this.#offset);
    this.#page.liveBytes += value.length;
  }
}
