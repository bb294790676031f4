/**
 * Checks that pipelined puts are executed at most once, and in the order in which their client called them. This holds
 * for puts with an unknown outcome too, if they are executed at all. Ephemeral keys are exempt, because their client
 * puts them again when it gets a new lease.
 */
import type { ReportViolation } from "../server-view.ts";
import type { CoordinationEvent } from "./events.ts";

/** `events` are sorted by time, and keep their order within one instant. */
export function checkCallOrder(events: readonly CoordinationEvent[], report: ReportViolation): void {
  const puts = events.filter((event) => event.type === "put");
  const ephemeral = new Set(
    puts.filter((put) => put.isEphemeral).map(({ key, value }) => JSON.stringify([key, value])),
  );
  const revisions = new Map<string, number>();
  for (const { key, value, revision } of events.flatMap((event) => ("changes" in event ? event.changes : []))) {
    const name = JSON.stringify([key, value]);
    if (value === null || ephemeral.has(name)) continue;
    const other = revisions.get(name) ?? revision;
    if (other !== revision) return report(`the put of ${value} to ${key} was executed at ${other} and at ${revision}`);
    revisions.set(name, revision);
  }
  const latest = new Map<string, { readonly value: string; readonly revision: number }>();
  for (const { client, key, value } of puts) {
    if (client === undefined) continue;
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
