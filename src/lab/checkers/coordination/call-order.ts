/**
 * Checks that pipelined puts are executed at most once, and in the order in which their client called them. This holds
 * for puts with an unknown outcome too, if they are executed at all.
 */
import type { ReportViolation } from "../server-view.ts";
import type { CoordinationEvent } from "./events.ts";

/** `events` are sorted by time, and keep their order within one instant. */
export function checkCallOrder(events: readonly CoordinationEvent[], report: ReportViolation): void {
  const revisions = new Map<string, number>();
  for (const { key, value, revision } of events.flatMap((event) => ("changes" in event ? event.changes : []))) {
    if (value === null) continue;
    const name = JSON.stringify([key, value]);
    const other = revisions.get(name) ?? revision;
    if (other !== revision) return report(`the put of ${value} to ${key} was executed at ${other} and at ${revision}`);
    revisions.set(name, revision);
  }
  const latest = new Map<string, { readonly value: string; readonly revision: number }>();
  for (const event of events) {
    if (event.type !== "put" || event.client === undefined) continue;
    const { client, key, value } = event;
    const revision = revisions.get(JSON.stringify([key, value]));
    if (revision === undefined) continue;
    const before = latest.get(client);
    if (before !== undefined && before.revision > revision)
      return report(
        `${client} put ${before.value} before ${value}, but they were executed at ${before.revision} and ${revision}`,
      );
    latest.set(client, { value, revision });
  }
}
