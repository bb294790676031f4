/**
 * Checks that a watch is complete and ordered: it begins with a reset, yields each change once and in order, leaves no
 * gap without a reset, and never splits the changes of one revision. Each watcher is compared with the known changes,
 * which are those that were reported as written or that any watcher saw.
 */
import type { ReportViolation } from "../server-view.ts";
import { type CoordinationEvent, groupedBy, type SeenBatch, type SeenChange } from "./events.ts";

const nameOf = ({ key, revision }: SeenChange): string => `${key} at revision ${revision}`;

export const isWatchBatch = (event: CoordinationEvent): event is SeenBatch =>
  event.type === "reset" || event.type === "changes";

/** With `areAllWritesReported`, a change that no `written` event names never happened. */
export function checkWatches(
  events: readonly CoordinationEvent[],
  areAllWritesReported: boolean,
  report: ReportViolation,
): void {
  const batches = events.filter(isWatchBatch);
  const sources = [...events.filter((event) => event.type === "written"), ...(areAllWritesReported ? [] : batches)];
  const known = new Map<string, SeenChange>();
  for (const change of sources.flatMap(({ changes }) => changes))
    if (!known.has(nameOf(change))) known.set(nameOf(change), change);
  const ordered = [...known.values()].sort((a, b) => a.revision - b.revision);
  for (const [name, own] of groupedBy(batches, ({ watcher }) => watcher)) {
    const history = ordered.filter(({ key }) => key.startsWith(own[0]?.prefix ?? ""));
    const watcher = new Watcher(history, areAllWritesReported);
    for (const batch of own) {
      const problem = watcher.take(batch);
      if (problem === null) continue;
      report(`${name} ${problem} (at ${batch.atMs.toFixed(3)} ms)`);
      break;
    }
  }
}

class Watcher {
  /** The known changes under the watcher's prefix, by revision. */
  readonly #history: readonly SeenChange[];
  readonly #values: ReadonlyMap<string, string | null>;
  readonly #isHistoryComplete: boolean;
  /** The watcher is informed at least up to this revision. null before its first reset. */
  #revision: number | null = null;
  /** False after a reset of unknown revision, which may have covered later changes than its entries show. */
  #isRevisionExact = false;

  constructor(history: readonly SeenChange[], isHistoryComplete: boolean) {
    this.#history = history;
    this.#values = new Map(history.map((change) => [nameOf(change), change.value]));
    this.#isHistoryComplete = isHistoryComplete;
  }

  /** Returns what is wrong with the batch, or null. */
  take(batch: SeenBatch): string | null {
    const untrue = batch.changes.find((change) => this.#values.get(nameOf(change)) !== change.value);
    if (untrue !== undefined) return `got ${untrue.value} for ${nameOf(untrue)}, which is no change under its prefix`;
    if (new Set(batch.changes.map(nameOf)).size < batch.changes.length) return "got a change twice in one batch";
    return batch.type === "reset" ? this.#reset(batch) : this.#changes(batch);
  }

  #reset(batch: SeenBatch): string | null {
    const revision = batch.changes.reduce((max, entry) => Math.max(max, entry.revision), batch.revision ?? 0);
    const before = this.#revision ?? 0;
    this.#revision = Math.max(before, revision);
    this.#isRevisionExact = batch.revision !== undefined;
    if (this.#isRevisionExact && revision < before) return `was reset from revision ${before} back to ${revision}`;
    const entries = new Map(batch.changes.map((entry) => [entry.key, entry]));
    const latest = new Map(this.#between(0, revision).map((change) => [change.key, change]));
    for (const change of latest.values()) {
      const entry = entries.get(change.key);
      const isMissing = change.value !== null && this.#isHistoryComplete && this.#isRevisionExact;
      if (entry === undefined ? isMissing : entry.revision < change.revision)
        return `got a reset at revision ${revision} without the change of ${nameOf(change)}`;
    }
    return null;
  }

  #changes({ changes, revision: progress }: SeenBatch): string | null {
    const before = this.#revision;
    if (before === null) return "got changes before its first reset";
    let last = before;
    for (const change of changes) {
      if (change.revision === before) return `got ${nameOf(change)} again, or apart from the rest of that revision`;
      if (change.revision < last) return `got ${nameOf(change)} after revision ${last}`;
      last = change.revision;
    }
    if (progress !== undefined && progress < last) return `went back from revision ${last} to ${progress}`;
    const until = progress ?? last;
    const from = this.#isRevisionExact ? before : (changes[0]?.revision ?? until + 1) - 1;
    this.#revision = until;
    this.#isRevisionExact ||= changes.length > 0 || progress !== undefined;
    const seen = new Set(changes.map(nameOf));
    const missed = this.#between(from, until).find((change) => !seen.has(nameOf(change)));
    return missed === undefined ? null : `reached revision ${until} without the change of ${nameOf(missed)}`;
  }

  /** Returns the known changes after revision `from`, up to and including `until`. */
  #between(from: number, until: number): readonly SeenChange[] {
    return this.#history.slice(this.#countUpTo(from), this.#countUpTo(until));
  }

  #countUpTo(revision: number): number {
    let low = 0;
    let high = this.#history.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#history[middle]?.revision ?? 0) <= revision) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
