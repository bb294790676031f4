/**
 * The drills of a schedule: a tick, a tick whose first replica is frozen, and a trigger (docs/schedules-and-shards.md).
 */
import type { ScheduleOptions } from "../../../../lib/client/jobs/schedules/schedule.ts";
import type { TimeBound } from "./bounds.ts";
import type { Drill, DrillClient } from "./drill.ts";

const TICKS = 3;
/** The frozen one of two replicas is first for half of the ticks. */
const TICKS_BESIDE_FROZEN = 4;
/** A proven replica steps in within this time, or a fifth of the interval. Of proven replicas, one begins at once. */
const STEP_IN_MS_MAX = 400;
/** An unproven replica lets others go first for up to this time, or two fifths of the interval. */
const SPREAD_MS_MAX = 800;
const PROVEN_MS = 1000;
/** Early deaths count for all schedules, and the workload kills its replicas. */
const PROVEN_AFTER_DEATHS_MS = 40_000;
/** A replica tells the others this often that it has become proven. */
const PUBLISH_MS = 1000;

interface Replicas {
  readonly clients: readonly DrillClient[];
  /** The `dueAt` of each run that has begun, in true time. */
  readonly dueTimes: readonly number[];
  readonly provenAtMs: number;
}

async function startReplicas(drill: Drill, count: number, times: ScheduleOptions): Promise<Replicas> {
  const clients: DrillClient[] = [];
  const dueTimes: number[] = [];
  while (clients.length < count) {
    const client = await drill.connect();
    const work = ({ dueAt }: { readonly dueAt: Date }): void =>
      void dueTimes.push(drill.nowMs + dueAt.getTime() - client.process.host.clock.wallMs());
    drill.track(client.graft.schedule(drill.name, times).run(work));
    clients.push(client);
  }
  const proofMs = drill.site.workloads.includes("schedules") ? PROVEN_AFTER_DEATHS_MS : PROVEN_MS;
  return { clients, dueTimes, provenAtMs: drill.nowMs + creationMs(drill) + proofMs };
}

const creationMs = ({ steps }: Drill): number => steps.readMs + 3 * steps.writeMs;

const spreadMs = (everyMs: number): number => Math.min(SPREAD_MS_MAX, 0.4 * everyMs);

/** Returns an interval in which a client can make at least `writes` writes. */
const drawInterval = ({ site, steps, rng }: Drill, writes: number): number =>
  Math.ceil(Math.max(200, site.timing.electionTimeoutMinMs, writes * steps.writeMs) * rng.between(1, 2));

const startBound = ({ steps }: Drill, readsClaim: boolean): TimeBound => ({
  "reading the record": steps.readMs,
  "reading the claim, which a replica does unless it is first for a tick": readsClaim ? steps.readMs : 0,
  "a lease, the claim and the start": 3 * steps.writeMs,
  rounding: 2,
});

export async function ticks(drill: Drill): Promise<void> {
  const everyMs = drawInterval(drill, 10);
  const count = drill.rng.pick([1, 1, 2, 3]);
  const { dueTimes, provenAtMs } = await startReplicas(drill, count, { everyMs });
  await drill.settle();
  const before = dueTimes.length;
  const bound = (dueMs: number): TimeBound => ({
    "spreading the replicas": count > 1 && dueMs < provenAtMs ? spreadMs(everyMs) : 0,
    ...startBound(drill, count > 1),
  });
  const first = { "creating the schedule": creationMs(drill), "the interval": everyMs, ...bound(drill.nowMs) };
  await drill.within("the start of a due tick of a new schedule", first, () => dueTimes.length > before);
  for (let tick = 1; tick < TICKS; tick++) {
    const started = dueTimes.length;
    const dueMs = (dueTimes.at(-1) ?? 0) + everyMs;
    await drill.within("the start of a due tick", bound(dueMs), () => dueTimes.length > started, dueMs);
  }
}

export async function stepIn(drill: Drill): Promise<void> {
  const everyMs = drawInterval(drill, 20);
  const { clients, dueTimes, provenAtMs } = await startReplicas(drill, 2, { everyMs });
  await drill.sleep(creationMs(drill) + PROVEN_MS + PUBLISH_MS);
  await drill.settle();
  const before = dueTimes.length;
  await drill.until("a tick of two replicas", () => dueTimes.length > before, { "the interval": everyMs });
  // Just before the next tick, neither replica has the claim or is asking for it.
  const lastDueMs = dueTimes.at(-1) ?? 0;
  await drill.sleep(Math.max(0, lastDueMs + 0.95 * everyMs - drill.nowMs));
  const { host } = drill.rng.pick(clients).process;
  host.pause();
  for (let tick = 1; tick <= TICKS_BESIDE_FROZEN; tick++) {
    const dueMs = lastDueMs + tick * everyMs;
    const turnMs = dueMs < provenAtMs ? spreadMs(everyMs) : Math.min(STEP_IN_MS_MAX, 0.2 * everyMs);
    const bound = { "the turn of the second replica": turnMs, ...startBound(drill, true) };
    const hasBegun = (): boolean => (dueTimes.at(-1) ?? 0) > dueMs - everyMs / 2;
    await drill.within("stepping in for a frozen replica", bound, hasBegun, dueMs);
  }
  host.resume();
}

export async function trigger(drill: Drill): Promise<void> {
  const { steps } = drill;
  const times = { cron: "@yearly" };
  const count = drill.rng.pick([1, 2]);
  const { dueTimes } = await startReplicas(drill, count, times);
  const operator = await drill.connect();
  const turnMs = count > 1 ? SPREAD_MS_MAX : 0;
  // A replica that is still starting would find the trigger without being told of it.
  await drill.sleep(6 * steps.readMs + creationMs(drill) + turnMs);
  await drill.settle();
  await drill.until("storing a trigger", drill.track(operator.graft.schedule(drill.name, times).trigger()));
  const bound = {
    "the watch": steps.clientMs + steps.readMs,
    "spreading the replicas": turnMs,
    ...startBound(drill, true),
  };
  await drill.within("the start of a triggered run", bound, () => dueTimes.length > 0);
}
