/**
 * Keeps a replica in a crash loop away from work that others can do. Each new process has another name, so the replicas leave marks:
 *
 *   alive/ID   ephemeral, with the name of the client
 *   young/ID   has a TTL, and is deleted when the replica stops in good order or has lived for a minute
 *
 * A young mark without a live one shows an early death. A new replica is on probation for a time that doubles with each of them, and so
 * soon exceeds the life of a replica that keeps dying. No safety rule rests on the marks.
 */
import { abortablePause, onAbort } from "../calls/signals.ts";
import { type JobDeps, textsUnder } from "./job.ts";
import { JOBS_PREFIX } from "./records.ts";

const YOUNG_MS = 60_000;
const REMEMBERED_MS = 300_000;
const PROBATION_MS_MIN = 5000;
const PROBATION_MS_MAX = 40_000;

const marksOf = (jobPrefix: string): string => `${JOBS_PREFIX}starts/${jobPrefix.slice(JOBS_PREFIX.length)}`;

export const probationMsAfter = (deaths: number): number =>
  deaths === 0 ? 0 : Math.min(PROBATION_MS_MIN * 2 ** (deaths - 1), PROBATION_MS_MAX);

/** Leaves the marks of this replica until `stop` aborts, and returns how many replicas have died young of late. */
export async function markStart(deps: JobDeps, jobPrefix: string, stop: AbortSignal): Promise<number> {
  const { context, kv, clientName } = deps;
  const [prefix, id] = [marksOf(jobPrefix), context.randomId()];
  const [alive, young] = [`${prefix}alive/${id}`, `${prefix}young/${id}`];
  const marks = await context.store.persist(() => textsUnder(kv, prefix, stop), stop);
  const persist = (call: () => Promise<unknown>, until: AbortSignal): Promise<unknown> =>
    context.store.persist(call, until);
  const mark = async (): Promise<void> => {
    await persist(() => kv.put(alive, clientName, { ephemeral: true }), stop);
    await persist(() => kv.put(young, "", { ttlMs: REMEMBERED_MS }), stop);
    await abortablePause(context.clock, YOUNG_MS, stop);
    await persist(() => kv.delete(young), stop);
  };
  // A full store refuses the marks, and the job goes on without them.
  mark().catch(() => undefined);
  onAbort(stop, () =>
    persist(() => kv.transact({ write: [{ delete: young }, { delete: alive }] }), context.closed).catch(
      () => undefined,
    ),
  );
  return [...marks.keys()].filter((key) => !marks.has(prefix + key.slice(prefix.length).replace("young/", "alive/")))
    .length;
}

/** Returns the client name of each live replica that has left marks. Those of 0.4.0 leave none. */
export async function markedClients(
  { kv }: JobDeps,
  jobPrefix: string,
  signal: AbortSignal | undefined,
): Promise<string[]> {
  return [...(await textsUnder(kv, `${marksOf(jobPrefix)}alive/`, signal)).values()];
}
