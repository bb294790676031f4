/**
 * Reads all keys of a prefix as they were at one moment, for a whole list and for the reset of a watch. The keys come
 * in pages, and each page also brings the changes of the keys before it (`Watch` in proto/store.proto).
 */
import { GraftError, reasonError } from "../../errors.ts";
import type { Consistency } from "../../service/ports/client-listener.ts";
import { byteStringOf } from "../../store/keys/bytes.ts";
import { ChangeKind, type Decoded, type Watch, type WatchResult } from "../../wire/store-messages.ts";
import type { KvEntry } from "../values/kv-entry.ts";

/** The most bytes in a whole list. Each entry counts with its key, its value and the overhead. */
const LIST_BYTES_MAX = 64 * 1024 * 1024;
const ENTRY_OVERHEAD_BYTES = 200;

/** A list starts over when the leader no longer has the changes since its last page. */
const STARTS_MAX = 10;

/**
 * A page is crowded if its changes have this many times the bytes of its entries. A message holds about four full pages
 * of entries, so such changes have taken some of their space. A wrong guess costs only time.
 */
const CROWDED_RATIO = 4;

interface ResetPage extends Pick<Decoded<WatchResult>, "reset" | "cursor" | "changes" | "moreEntries"> {
  readonly entries: readonly KvEntry[];
}

/** The keys that have been listed, as they were at the last page. */
class Listing {
  /** The last key that has been listed. */
  listed = "";
  bytes = 0;
  starts = 0;
  readonly #entries = new Map<string, KvEntry>();
  #isOrdered = true;

  add({ reset, changes, entries }: ResetPage, keep: (value: Uint8Array) => Uint8Array): void {
    if (reset) {
      this.#entries.clear();
      this.listed = "";
      this.bytes = 0;
      this.starts += 1;
    }
    for (const change of changes) {
      this.#isOrdered &&= this.#entries.has(change.key);
      if (change.kind === ChangeKind.PUT) this.#put(change, keep(change.value));
      else this.#delete(change.key);
    }
    for (const entry of entries) this.#put(entry, keep(entry.value));
    this.listed = entries.at(-1)?.key ?? this.listed;
  }

  /** Returns the entries, ordered by the bytes of their keys. */
  entries(): KvEntry[] {
    const entries = [...this.#entries.values()];
    if (this.#isOrdered) return entries;
    return entries
      .map((entry) => ({ entry, bytes: byteStringOf(entry.key) }))
      .sort((a, b) => (a.bytes < b.bytes ? -1 : 1))
      .map(({ entry }) => entry);
  }

  #put({ key, revision }: KvEntry, value: Uint8Array): void {
    const entry = { key, revision, value };
    this.bytes += sizeOf(entry) - sizeOf(this.#entries.get(key));
    this.#entries.set(key, entry);
  }

  #delete(key: string): void {
    this.bytes -= sizeOf(this.#entries.get(key));
    this.#entries.delete(key);
  }
}

const NO_VALUE = new Uint8Array();

const sizeOf = (entry: KvEntry | undefined): number =>
  entry === undefined ? 0 : Buffer.byteLength(entry.key) + entry.value.length + ENTRY_OVERHEAD_BYTES;

interface ListingSteps<Page> {
  /** Sends `query`, which continues after the page `previous`. */
  readonly next: (query: Watch, previous: Page) => Promise<Page>;
  readonly withValues: boolean;
  /** Is called after each page, and may throw. */
  readonly check?: (listing: Pick<Listing, "bytes" | "starts">) => void;
}

/** Returns the entries as they were at the `last` page. */
export async function readListing<Page extends ResetPage>(
  first: Page,
  { next, withValues, check }: ListingSteps<Page>,
): Promise<{ readonly entries: KvEntry[]; readonly last: Page }> {
  const listing = new Listing();
  for (let page = first; ; page = await next({ after: page.cursor, listing: true, listed: listing.listed }, page)) {
    // The values in the page of a watch are views of the whole answer.
    const isWatchPage = page.cursor !== null;
    listing.add(page, (value) => (!withValues ? NO_VALUE : isWatchPage ? new Uint8Array(value) : value));
    check?.(listing);
    if (!page.moreEntries) return { entries: listing.entries(), last: page };
  }
}

interface ListPage extends ResetPage {
  readonly revision: number;
  /** All keys have been listed, and only the changes from `cursor` up to `revision` are missing. */
  readonly lacksOnlyChanges?: boolean;
}

export interface ListSource {
  readonly prefix: string;
  readonly withValues: boolean;
  readonly consistency: Consistency;
  /** Reads the keys after `after`, with no changes. */
  readonly page: (
    after: string,
    consistency: Consistency,
  ) => Promise<{ items: readonly KvEntry[]; next: string | null; revision: number }>;
  /** Returns null if the answer is not that of a watch. */
  readonly watch: (query: Watch) => Promise<(ListPage & { readonly moreChanges: boolean }) | null>;
}

/** @throws GraftError TOO_LARGE, OVERLOADED, and what `source` throws */
export async function wholeList(source: ListSource): Promise<{ items: KvEntry[]; next: null; revision: number }> {
  const { prefix, withValues } = source;
  const next = (query: Watch, previous: ListPage): Promise<ListPage> => nextPage(source, query, previous);
  const check = ({ bytes, starts }: Pick<Listing, "bytes" | "starts">): void => {
    if (bytes > LIST_BYTES_MAX) throw tooLarge(prefix, bytes);
    if (starts > STARTS_MAX) throw overtaken(prefix);
  };
  const { entries, last } = await readListing(await plainPage(source, ""), { next, withValues, check });
  return { items: entries, next: null, revision: last.revision };
}

/**
 * Plain pages of one revision already show one moment. Unlike the pages of a watch, they can be stale reads, and do not
 * make the cluster begin a history, which takes a log entry. So a list needs the watch only once the revision has
 * moved.
 *
 * The page of a watch has entries only in the space that the changes leave, so a fast writer could hold the list back
 * for ever. After a page that is crowded with changes, the list therefore reads a plain page ahead of its cursor.
 */
async function nextPage(source: ListSource, query: Watch, previous: ListPage): Promise<ListPage> {
  const listed = query.listed ?? "";
  if (previous.cursor === null) {
    const page = await plainPage(source, listed);
    return page.revision === previous.revision ? page : await watchPage(source, { after: null });
  }
  if (previous.lacksOnlyChanges) return await remainingChanges(source, previous);
  return isCrowded(previous) ? await pageAhead(source, listed, previous) : await watchPage(source, query);
}

const bytesOf = (entries: readonly KvEntry[]): number => entries.reduce((sum, entry) => sum + sizeOf(entry), 0);

const isCrowded = ({ changes, entries }: ListPage): boolean => bytesOf(changes) >= CROWDED_RATIO * bytesOf(entries);

async function plainPage(source: ListSource, after: string, consistency = source.consistency): Promise<ListPage> {
  const { items: entries, next, revision } = await source.page(after, consistency);
  return { reset: after === "", cursor: null, changes: [], entries, moreEntries: next !== null, revision };
}

const watchPage = async (source: ListSource, query: Watch): Promise<ListPage> =>
  (await source.watch(query)) ?? (await plainPage(source, ""));

/**
 * Reads entries that are newer than the cursor. The changes after the cursor may overwrite them with older values, but
 * the list ends only when it has all changes up to this page or a later one. The read is linearizable, because a page
 * that is older than the cursor would lack changes that never come again.
 *
 * A watch whose last page had entries is keeping up. It is left to end the list, because it sends only the last change
 * of each key.
 */
async function pageAhead(source: ListSource, listed: string, { cursor, entries }: ListPage): Promise<ListPage> {
  const page = await plainPage(source, listed, "linearizable");
  return {
    ...page,
    reset: false,
    cursor,
    moreEntries: true,
    lacksOnlyChanges: !page.moreEntries && entries.length === 0,
  };
}

/**
 * Reads changes up to the revision of the last page, which is an end that no writer can move. The read is not that of a
 * listing, which could replace a change before that revision with a later one.
 */
async function remainingChanges(source: ListSource, { cursor, revision }: ListPage): Promise<ListPage> {
  const page = await source.watch({ after: cursor });
  if (page === null) return await plainPage(source, "");
  if (page.reset) return page;
  const changes = page.changes.filter((change) => change.revision <= revision);
  const hasMore = page.moreChanges && changes.length === page.changes.length;
  return { ...page, changes, revision, moreEntries: hasMore, lacksOnlyChanges: hasMore };
}

const READ_IN_PAGES = "to read it in pages, pass after: null, and then the next of each page";

function tooLarge(prefix: string, bytes: number): GraftError {
  const message =
    `the list of the prefix ${JSON.stringify(prefix)} has more than ${LIST_BYTES_MAX} bytes, ` +
    `counting ${ENTRY_OVERHEAD_BYTES} for each entry besides its key and value; ${READ_IN_PAGES}`;
  return new GraftError("TOO_LARGE", message, { what: "list", prefix, bytes, allowedBytes: LIST_BYTES_MAX });
}

const overtaken = (prefix: string): GraftError =>
  reasonError(
    "OVERLOADED",
    `the list of the prefix ${JSON.stringify(prefix)} could not follow the changes of the store in ${STARTS_MAX} ` +
      `attempts; ${READ_IN_PAGES}`,
  );
