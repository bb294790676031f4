/**
 * Checks that no increment is lost or doubled. Each call adds an amount that no other call adds, so the difference between two values
 * of a counter names the call that made it. The check needs all writes of the store.
 */
import type { ReportViolation } from "../server-view.ts";
import type { CoordinationEvent } from "./events.ts";

export function checkIncrements(events: readonly CoordinationEvent[], report: ReportViolation): void {
  const calls = events.filter((event) => event.type === "increment");
  const nameOf = (key: string, by: number): string => `the increment of ${key} by ${by}`;
  /** The sums that each call has written. */
  const sums = new Map(calls.map(({ key, by }) => [nameOf(key, by), [] as number[]]));
  const counters = new Map(calls.map(({ key }) => [key, 0]));
  for (const { key, value, revision } of events.flatMap((event) => (event.type === "written" ? event.changes : []))) {
    const before = counters.get(key);
    if (before === undefined) continue;
    const sum = Number(value);
    counters.set(key, sum);
    const name = nameOf(key, sum - before);
    const written = sums.get(name);
    if (written === undefined)
      return report(`${key} went from ${before} to ${sum} at ${revision}, which no call explains`);
    if (written.push(sum) > 1) return report(`${name} was executed again at ${revision}`);
  }
  for (const { key, by, sum } of events.filter((event) => event.type === "incremented")) {
    const name = nameOf(key, by);
    const [written = null] = sums.get(name) ?? [];
    if (written !== sum)
      return report(
        `${name} ${sum === null ? "was refused" : `returned ${sum}`}, but it wrote ${written ?? "nothing"}`,
      );
  }
}
