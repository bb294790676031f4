/**
 * Removes the events about which nothing is promised, because the folders of all nodes were put back from a backup.
 *
 * A claim that was requested before the restore and lasted beyond the backup may have been granted or released in the
 * time that is lost, so its token may repeat and it may overlap with another. All other claims keep all promises,
 * among each other and across the restore.
 *
 * The outcome of an increment or a deletion that overlaps the lost time may be lost with it.
 *
 * A batch that a watcher asked for before the restore may hold lost changes, and so may the pushes behind it. They are
 * dropped if a reset follows. If a change of the surviving history follows instead, the cluster has accepted their
 * cursor, so they are checked like any other batch. The same holds if an empty batch follows when no stream from before
 * the restore can be open.
 */
import { type CoordinationEvent, groupedBy, type RolledBack, type SeenBatch, type SeenChange } from "./events.ts";
import { isWatchBatch } from "./watches.ts";

type Overlaps = (fromMs: number, untilMs: number) => boolean;

/** A client gives a stream up after its 3 s, its longest retry timeout of 4 s, and an allowance for a slow link. */
const STREAM_MS_MAX = 10_000;

/** `events` are sorted by time. */
export function withoutLostEvents(events: readonly CoordinationEvent[]): readonly CoordinationEvent[] {
  const rollbacks = events.filter((event): event is RolledBack => event.type === "rolled-back");
  if (rollbacks.length === 0) return events;
  const overlaps: Overlaps = (fromMs, untilMs) => rollbacks.some((one) => fromMs <= one.atMs && untilMs >= one.fromMs);
  const claims = lostClaims(events, overlaps);
  const watches = groupedBy(events.filter(isWatchBatch), ({ watcher }) => watcher);
  const holdsSurvivor = survivorCheck(events);
  const batches = new Set([...watches.values()].flatMap((own) => lostBatches(own, overlaps, holdsSurvivor)));
  return events.filter((event) => {
    if (isWatchBatch(event)) return !batches.has(event);
    if (event.type === "granted" || event.type === "fenced-write" || event.type === "once")
      return !claims.has(event.claim);
    if ("calledMs" in event) return !overlaps(event.calledMs, event.atMs);
    return event.type !== "rolled-back";
  });
}

function lostClaims(events: readonly CoordinationEvent[], overlaps: Overlaps): Set<string> {
  const lastMs = new Map<string, number>();
  for (const event of events) if ("claim" in event && event.claim !== undefined) lastMs.set(event.claim, event.atMs);
  const requests = events.filter((event) => event.type === "requested");
  const ended = new Set(
    events.flatMap((event) => (event.type === "ended" || event.type === "once" ? event.claim : [])),
  );
  const untilMs = (claim: string): number => (ended.has(claim) ? (lastMs.get(claim) ?? 0) : Number.POSITIVE_INFINITY);
  return new Set(requests.filter(({ claim, atMs }) => overlaps(atMs, untilMs(claim))).map(({ claim }) => claim));
}

/** Returns a function that says whether a batch holds a change that the surviving history had by then. */
function survivorCheck(events: readonly CoordinationEvent[]): (batch: SeenBatch) => boolean {
  const nameOf = ({ key, revision, value }: SeenChange): string => JSON.stringify([key, revision, value]);
  const writtenAtMs = new Map<string, number>();
  for (const event of events)
    if (event.type === "written") for (const change of event.changes) writtenAtMs.set(nameOf(change), event.atMs);
  return ({ changes, atMs }) => changes.some((change) => (writtenAtMs.get(nameOf(change)) ?? Infinity) <= atMs);
}

/** `batches` belong to one watcher. */
function lostBatches(
  batches: readonly SeenBatch[],
  overlaps: Overlaps,
  holdsSurvivor: (batch: SeenBatch) => boolean,
): SeenBatch[] {
  const lost: SeenBatch[] = [];
  let inDoubt: SeenBatch[] = [];
  let askedMs = Number.NEGATIVE_INFINITY;
  for (const batch of batches) {
    if (batch.type === "reset") lost.push(...inDoubt.splice(0));
    // Changes can wait in the client for a slow consumer, but an empty batch comes straight from a stream.
    const mayBeOld =
      batch.changes.length > 0 ? !holdsSurvivor(batch) : overlaps(batch.atMs - STREAM_MS_MAX, batch.atMs);
    const mayBeLatePush = inDoubt.length > 0 && mayBeOld;
    inDoubt = mayBeLatePush || overlaps(askedMs, batch.atMs) ? [...inDoubt, batch] : [];
    askedMs = batch.atMs;
  }
  return [...lost, ...inDoubt];
}
