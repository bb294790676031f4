/**
 * A client that triggers, pauses and cancels the schedule at random, and shows the checker every change of its keys.
 */
import { isTemporary } from "../../../../lib/client/calls/store-access.ts";
import {
  CONTROLS_PREFIX,
  parseScheduleControl,
  runsPrefixOf,
  SCHEDULES_PREFIX,
  scheduleStateOf,
  undamaged,
} from "../../../../lib/client/jobs/schedules/state.ts";
import type { JobsWorkload } from "./replica.ts";

const TRIGGERS_MAX = 16;

const unlessTemporary = (error: unknown): Promise<never> | null => (isTemporary(error) ? null : Promise.reject(error));

/** Resolves when the faults have ended, and the schedule is not paused. */
export async function operate(workload: JobsWorkload, pauses: boolean): Promise<void> {
  const { environment, everyMs, ticks } = workload;
  const rng = environment.rng.fork("job operator");
  const schedule = environment.connect("job-operator").schedule("schedule", { everyMs });
  let asked = 0;
  const trigger = async (): Promise<void> => {
    const dueMs = ++asked;
    if (dueMs <= TRIGGERS_MAX)
      await schedule.trigger({ dueAt: new Date(dueMs) }).then(() => ticks.triggers.push(dueMs));
  };
  const pause = async (): Promise<void> => {
    await schedule.pause();
    await environment.sleep(everyMs * rng.between(0, 3));
    if (!(await schedule.status()).paused) environment.report("pause", "a confirmed pause has ended by itself");
    await schedule.resume();
  };
  const actions: (() => Promise<unknown>)[] = [trigger, schedule.cancel, pauses ? pause : trigger];
  while (!workload.isCalm) {
    await environment.sleep(everyMs * rng.between(0, 3));
    await rng.pick(actions)().catch(unlessTemporary);
  }
  while ((await schedule.resume().catch(unlessTemporary)) === null) await environment.sleep(everyMs);
}

export async function observe({ environment, ticks }: JobsWorkload): Promise<void> {
  const { kv } = environment.connect("observer");
  for await (const batch of kv.watch({ prefix: SCHEDULES_PREFIX.slice(0, -1) })) {
    // A reset skips the runs that have ended meanwhile. Unlike `list`, a watch waits through an outage.
    if (batch.type === "reset" && ticks.attempts.length > 0)
      for await (const history of kv.watch({ prefix: runsPrefixOf("schedule") })) {
        if (history.type === "reset") for (const run of history.entries) ticks.sawInHistory(JSON.parse(run.string()));
        break;
      }
    for (const entry of batch.type === "reset" ? batch.entries : batch.changes.filter((one) => one.type === "put")) {
      const { key, revision } = entry;
      const run = key.startsWith(SCHEDULES_PREFIX) ? scheduleStateOf(entry).lastRun : null;
      if (run !== null) ticks.sawRun(run, revision);
      if (key.startsWith(CONTROLS_PREFIX))
        ticks.sawControl(undamaged(key, parseScheduleControl(entry.string())), revision);
    }
  }
}
