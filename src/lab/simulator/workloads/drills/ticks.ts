/** The drill of a schedule whose replicas are all healthy (docs/schedules-and-shards.md). */
import type { TimeBound } from "./bounds.ts";
import type { Drill } from "./drill.ts";

const TICKS = 3;
/** A replica lets others go first for up to this time, or two fifths of the interval. Of proven replicas, one begins at once. */
const SPREAD_MS_MAX = 800;
const PROVEN_MS = 1000;
/** Early deaths count for all schedules, and the workload kills its replicas. */
const PROVEN_AFTER_DEATHS_MS = 40_000;

export async function ticks(drill: Drill): Promise<void> {
  const { site, steps, rng } = drill;
  const everyMs = Math.ceil(Math.max(200, site.timing.electionTimeoutMinMs, 10 * steps.writeMs) * rng.between(1, 2));
  const replicas = rng.pick([1, 1, 2, 3]);
  /** In true time. */
  const dueTimes: number[] = [];
  for (let count = 0; count < replicas; count++) {
    const { graft, process } = await drill.connect();
    const work = ({ dueAt }: { readonly dueAt: Date }): void =>
      void dueTimes.push(drill.nowMs + dueAt.getTime() - process.host.clock.wallMs());
    drill.track(graft.schedule(drill.name, { everyMs }).run(work));
  }
  const creationMs = steps.readMs + 3 * steps.writeMs;
  const provenAtMs =
    drill.nowMs + creationMs + (site.workloads.includes("schedules") ? PROVEN_AFTER_DEATHS_MS : PROVEN_MS);
  const mayYield = (dueMs: number): boolean => replicas > 1 && dueMs < provenAtMs;
  await drill.settle();
  const before = dueTimes.length;
  const bound = (dueMs: number): TimeBound => ({
    "spreading the replicas": mayYield(dueMs) ? Math.min(SPREAD_MS_MAX, 0.4 * everyMs) : 0,
    "reading the record": steps.readMs,
    "reading the claim, which a replica does unless it is first": replicas === 1 ? 0 : steps.readMs,
    "a lease, the claim and the start": 3 * steps.writeMs,
    rounding: 2,
  });
  const first = { "creating the schedule": creationMs, "the interval": everyMs, ...bound(drill.nowMs) };
  await drill.within("the start of a due tick of a new schedule", first, () => dueTimes.length > before);
  for (let tick = 1; tick < TICKS; tick++) {
    const [started, dueMs] = [dueTimes.length, (dueTimes.at(-1) ?? 0) + everyMs];
    await drill.within("the start of a due tick", bound(dueMs), () => dueTimes.length > started, dueMs);
  }
}
