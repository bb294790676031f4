/**
 * Checks that no increment is lost or doubled. Each call adds an amount that no other call adds, so the difference
 * between two consecutive values of a counter names the call that made it. The values come from the store's true
 * history, or else from watchers.
 */
import type { ReportViolation } from "../server-view.ts";
import { type CoordinationEvent, groupedBy } from "./events.ts";
import { isWatchBatch } from "./watches.ts";

interface CounterChange {
  readonly key: string;
  readonly revision: number;
  readonly before: number;
  readonly sum: number;
}

const nameOf = (key: string, by: number): string => `the increment of ${key} by ${by}`;

export function checkIncrements(
  events: readonly CoordinationEvent[],
  areAllWritesReported: boolean,
  report: ReportViolation,
): void {
  const calls = events.filter((event) => event.type === "increment");
  const called = new Set(calls.map(({ key, by }) => nameOf(key, by)));
  const keys = new Set(calls.map(({ key }) => key));
  const histories = areAllWritesReported
    ? [events.filter((event) => !isWatchBatch(event))]
    : [...groupedBy(events.filter(isWatchBatch), ({ watcher }) => watcher).values()];
  const executed = new Map<string, CounterChange>();
  for (const change of histories.flatMap((history) => [...counterChanges(history, keys)])) {
    const { key, revision, before, sum } = change;
    const name = nameOf(key, sum - before);
    if (!called.has(name)) return report(`${key} went from ${before} to ${sum} at ${revision}, which no call explains`);
    if ((executed.get(name) ?? change).revision !== revision)
      return report(`${name} was executed again at ${revision}`);
    executed.set(name, change);
  }
  /** The call that has replaced each value of a counter. */
  const successors = new Map([...executed].map(([name, { key, before }]) => [`${key} ${before}`, name]));
  for (const { key, by, sum } of events.filter((event) => event.type === "incremented")) {
    const name = nameOf(key, by);
    const written = executed.get(name)?.sum ?? null;
    if (written === sum) continue;
    if (sum === null) return report(`${name} was refused, but it wrote ${written}`);
    if (written !== null || areAllWritesReported)
      return report(`${name} returned ${sum}, but it wrote ${written ?? "nothing"}`);
    // No watcher has seen this increment.
    const other = successors.get(`${key} ${sum - by}`);
    if (other !== undefined) return report(`${name} and ${other} were both added to ${sum - by}`);
    successors.set(`${key} ${sum - by}`, name);
  }
}

/** `history` leaves out no change, except before a reset. */
function* counterChanges(history: readonly CoordinationEvent[], keys: ReadonlySet<string>): Generator<CounterChange> {
  const counters = new Map<string, number>();
  let deletedAt: number | null = null;
  for (const event of history) {
    if (event.type === "namespace-deleted") deletedAt = event.revision;
    if (event.type === "reset") counters.clear();
    for (const { key, value, revision } of "changes" in event ? event.changes : []) {
      if (!keys.has(key)) continue;
      const change = { key, revision, before: counters.get(key) ?? 0, sum: Number(value) };
      counters.set(key, change.sum);
      if (event.type !== "reset" && revision !== deletedAt) yield change;
    }
  }
}
