/**
 * The in-memory Raft log: a base position that stands for the compacted prefix, followed by the entries (§5.3, §7).
 *
 * Invariants:
 * - `entries` have consecutive indexes, starting at `base.index + 1`.
 * - A committed entry is never truncated.
 * - Entries up to `durableIndex` are on disk; the rest are being written.
 * - A confirmed write raises `durableIndex` only as far as the log still holds what was written. The confirmation of an
 *   entry that has since been overwritten says nothing about its replacement.
 */
import { type Entry, entryBytes, positionOf } from "./entry.ts";
import type { Configuration, Index, LogPosition, Term } from "./types.ts";

interface Write {
  readonly writeId: number;
  /** The position at which the log on disk ends once this write is complete. */
  readonly last: LogPosition;
}

export interface Log {
  /** The position before the first entry. All entries up to it are in the snapshot; {0, 0} if nothing was compacted. */
  base: LogPosition;
  /** entries[i] has the index base.index + 1 + i. */
  entries: Entry[];
  /** Always in [base.index, last.index]. */
  durableIndex: Index;
  /** Writes of entries that the disk has not confirmed yet, oldest first. */
  writes: Write[];
  /** The configuration at `base`, followed by the configurations in `entries`. The last one is in effect. */
  configurations: { readonly index: Index; readonly configuration: Configuration }[];
}

/** Builds a log from recovered entries, all of which are durable. */
export function recoveredLog(base: LogPosition, configuration: Configuration, entries: readonly Entry[]): Log {
  const log: Log = {
    base,
    entries: [],
    durableIndex: base.index,
    writes: [],
    configurations: [{ index: base.index, configuration }],
  };
  append(log, entries);
  log.durableIndex = lastPosition(log).index;
  return log;
}

export function lastPosition(log: Log): LogPosition {
  const last = log.entries.at(-1);
  return last === undefined ? log.base : positionOf(last);
}

export const entryAt = (log: Log, index: Index): Entry | undefined => log.entries[index - log.base.index - 1];

/** Returns the term at `index`, or null if the index is beyond the log or before its base. */
export function termAt(log: Log, index: Index): Term | null {
  if (index === log.base.index) return log.base.term;
  return entryAt(log, index)?.term ?? null;
}

/** Returns the configuration in effect: the latest one in the log, whether or not it is committed (§6). */
export function configurationOf(log: Log): Configuration {
  const latest = log.configurations.at(-1);
  if (latest === undefined) throw new Error("a log has a configuration at its base");
  return latest.configuration;
}

/** Returns the configuration that was in effect at `index`, or the oldest known one if `index` is compacted. */
export const configurationAt = (log: Log, index: Index): Configuration => changeAt(log, index).configuration;

/** Like `configurationAt`, but also returns the index of that configuration. */
export function changeAt(log: Log, index: Index): Log["configurations"][number] {
  const known = log.configurations.findLast((entry) => entry.index <= index) ?? log.configurations[0];
  if (known === undefined) throw new Error("a log has a configuration at its base");
  return known;
}

/** Returns the index of the configuration in effect. The result is at most `base.index` if that entry is compacted. */
export const configurationIndex = (log: Log): Index => log.configurations.at(-1)?.index ?? log.base.index;

export function append(log: Log, entries: readonly Entry[]): void {
  for (const entry of entries) {
    log.entries.push(entry);
    if (entry.type === "configuration")
      log.configurations.push({ index: entry.index, configuration: entry.configuration });
  }
}

/** Removes the entries from `index` on: "delete the existing entry and all that follow it" (Figure 2). */
export function truncateFrom(log: Log, index: Index): void {
  log.entries.length = index - log.base.index - 1;
  log.durableIndex = Math.min(log.durableIndex, index - 1);
  dropFromWrites(log, index);
  while (log.configurations.length > 1 && (log.configurations.at(-1)?.index ?? 0) >= index) log.configurations.pop();
}

/**
 * Stops pending writes from counting for truncated entries, even if the very same entry is appended again later. The
 * disk may then hold the first copy, but has yet to overwrite it with the entry that replaced it in between.
 */
function dropFromWrites(log: Log, index: Index): void {
  const last: LogPosition = { index: index - 1, term: termAt(log, index - 1) ?? 0 };
  log.writes = log.writes.map((write) => (write.last.index < index ? write : { ...write, last }));
}

/**
 * Returns the entries from `from` on, as many as both limits allow. The first entry is returned even if it exceeds
 * `bytesMax`.
 */
export function slice(
  log: Log,
  from: Index,
  bytesMax = Number.POSITIVE_INFINITY,
  countMax = Number.POSITIVE_INFINITY,
): Entry[] {
  const start = from - log.base.index - 1;
  let bytes = 0;
  let end = start;
  for (; end < log.entries.length && end - start < countMax; end++) {
    const entry = log.entries[end];
    if (entry === undefined) break;
    bytes += entryBytes(entry);
    if (end > start && bytes > bytesMax) break;
  }
  return log.entries.slice(start, end);
}

/** Records that the write `writeId` will bring the disk up to the current end of the log. */
export function recordPendingWrite(log: Log, writeId: number): void {
  log.writes.push({ writeId, last: lastPosition(log) });
}

/** Raises `durableIndex` for the writes up to `writeId`. Entries that were overwritten in the meantime do not count. */
export function confirmWrites(log: Log, writeId: number): void {
  while (log.writes[0] !== undefined && log.writes[0].writeId <= writeId) {
    const { last } = log.writes[0];
    log.writes.shift();
    if (last.index > log.durableIndex && termAt(log, last.index) === last.term) log.durableIndex = last.index;
  }
}

/** Discards the entries up to `index`, which a durable snapshot holds. */
export function compactTo(log: Log, index: Index): void {
  const term = termAt(log, index);
  if (term === null || index <= log.base.index) return;
  log.entries.splice(0, index - log.base.index);
  log.base = { index, term };
  log.durableIndex = Math.max(log.durableIndex, index);
  keepConfigurationAtBase(log);
}

function keepConfigurationAtBase(log: Log): void {
  while ((log.configurations[1]?.index ?? Number.POSITIVE_INFINITY) <= log.base.index) log.configurations.shift();
}

/** Replaces the whole log with a snapshot that ends at `base` (§7). */
export function resetTo(log: Log, base: LogPosition, configuration: Configuration): void {
  log.base = base;
  log.entries = [];
  log.durableIndex = base.index;
  log.writes = [];
  log.configurations = [{ index: base.index, configuration }];
}

/**
 * "If the logs have last entries with different terms, then the log with the later term is more up-to-date. If the logs
 * end with the same term, then whichever log is longer is more up-to-date" (§5.4.1).
 */
export function isUpToDate(candidate: LogPosition, own: LogPosition): boolean {
  if (candidate.term !== own.term) return candidate.term > own.term;
  return candidate.index >= own.index;
}

/**
 * Returns the last index, at most `from`, whose term is at most `term`. After a conflict, two logs can match no later
 * than there. If even the base has a later term, the result is an index before the base.
 */
export function lastIndexWithTermAtMost(log: Log, from: Index, term: Term): Index {
  let index = Math.min(from, lastPosition(log).index);
  while (index >= log.base.index && (termAt(log, index) ?? 0) > term) index -= 1;
  return index;
}
