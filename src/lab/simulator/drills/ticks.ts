/** The drill of a schedule whose replicas are all healthy (docs/schedules-and-shards.md). */
import type { Drill } from "./drill.ts";

const TICKS = 3;
/** Several replicas spread their starts over this time, or over two fifths of the interval. */
const SPREAD_MS_MAX = 800;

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
  await drill.settle();
  const before = dueTimes.length;
  const bound = {
    "spreading the replicas": replicas === 1 ? 0 : Math.min(SPREAD_MS_MAX, 0.4 * everyMs),
    "reading the record": steps.readMs,
    "reading the claim, which a replica does unless it is first": replicas === 1 ? 0 : steps.readMs,
    "a lease, the claim and the start": 3 * steps.writeMs,
    rounding: 2,
  };
  const first = { "creating the schedule": steps.readMs + 3 * steps.writeMs, "the interval": everyMs, ...bound };
  await drill.within("the start of a due tick of a new schedule", first, () => dueTimes.length > before);
  for (let tick = 1; tick < TICKS; tick++) {
    const [started, dueMs] = [dueTimes.length, (dueTimes.at(-1) ?? 0) + everyMs];
    await drill.within("the start of a due tick", bound, () => dueTimes.length > started, dueMs);
  }
}
