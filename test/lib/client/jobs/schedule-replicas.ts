/** Replicas of the schedule "job" on a simulated cluster. Ticks are given in seconds since the simulation began. */
import type { JobOptions, ScheduleOptions, TickGrant } from "../../../../src/client.ts";
import { type Simulation, simulated } from "../simulated.ts";
import { recordingClient } from "./recording-client.ts";

export const BEGAN_MS = 1_700_000_000_000;
export const KEY = "_graft/schedules/job";
export const EVERY_2_S = { everyMs: 2000 };

export const untilSecond = (sim: Simulation, second: number) => sim.sleep(second * 1000 - sim.now);

export function replica(
  sim: Simulation,
  options: ScheduleOptions,
  work: (tick: TickGrant) => unknown = () => {},
  runOptions?: JobOptions<TickGrant>,
  mayStart?: Promise<void>,
) {
  const client = recordingClient(sim);
  const schedule = client.schedule("job", options);
  const ticks: number[] = [];
  const run = () =>
    schedule.run((tick) => {
      ticks.push((tick.dueAt.getTime() - BEGAN_MS) / 1000);
      return work(tick);
    }, runOptions);
  return { client, schedule, ticks, ended: mayStart?.then(run) ?? run() };
}

/** Starts two replicas. The second one joins the schedule when the first has begun a tick. */
export async function pair(
  sim: Simulation,
  options: ScheduleOptions,
  ...first: [((tick: TickGrant) => unknown)?, JobOptions<TickGrant>?]
) {
  const a = replica(sim, options, ...first);
  await sim.sleep(50);
  return [
    a,
    replica(
      sim,
      options,
      undefined,
      undefined,
      sim.until(() => a.ticks.length > 0),
    ),
  ] as const;
}

export const onOneNode = (body: (sim: Simulation) => Promise<void>) => simulated(body, "cluster of 1");

export const hang = () => new Promise<never>(() => {});

export const messagesOf = (...all: { client: ReturnType<typeof recordingClient> }[]) =>
  all.flatMap(({ client }) => client.logged.map(({ message }) => message)).join("\n");
