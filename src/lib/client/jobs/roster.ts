/**
 * Detects crash loops among the replicas of a group of shards, or of all schedules. A replica is *proven* once it has
 * run for so long that it is unlikely to be in a crash loop. A restarted process cannot be recognised by its name, so
 * each replica writes two marker keys, its *marks*:
 *
 * - `alive/ID` is ephemeral, and holds the name of the client.
 * - `young/ID` has a TTL, and is deleted when the replica stops cleanly or has lived for a minute.
 *
 * A `young/` key without its `alive/` key shows an *early death*: a replica has died within its first minute. A new
 * replica needs 1 s to become proven, or 5 s after one early death. Each further death doubles that time, up to 40 s,
 * so it soon exceeds the life of a replica that keeps dying at its start. No safety rule depends on the marks.
 */

import { type Backoff, backoffMs } from "../../platform/backoff.ts";
import { abortablePause, onAbort } from "../../platform/signals.ts";
import { textsUnder } from "../kv/texts.ts";
import { HEALTHY_MS, type JobTask } from "./job.ts";
import { JOBS_PREFIX } from "./records.ts";

/** The TTL of a `young/` key, and so the time for which an early death is remembered. */
const REMEMBERED_MS = 300_000;
const PROVEN_MS = 1000;
const PROVEN_AFTER_DEATHS: Backoff = { firstMs: 5000, maxMs: 40_000 };

const marksOf = (jobPrefix: string): string => `${JOBS_PREFIX}starts/${jobPrefix.slice(JOBS_PREFIX.length)}`;

export class ReplicaRoster {
  readonly id: string;
  isProven = false;
  /** Is called when this replica has become proven. */
  onChange: () => void = () => {};
  protected readonly task: JobTask;
  readonly #prefix: string;

  constructor(task: JobTask, jobPrefix: string, id = task.deps.context.randomId()) {
    this.id = id;
    this.task = task;
    this.#prefix = marksOf(jobPrefix);
  }

  /**
   * Writes this replica's marks, which are deleted when it stops. Returns the number of early deaths among the existing
   * marks.
   */
  async join(): Promise<number> {
    const { deps, stop } = this.task;
    const { context, kv, clientName } = deps;
    const { store, clock } = context;
    const alive = this.#keyOf("alive");
    const young = this.#keyOf("young");
    const marks = await store.persist(() => textsUnder(kv, this.#prefix, stop), stop);
    const mark = async (): Promise<void> => {
      await store.persist(() => kv.put(alive, clientName, { ephemeral: true }), stop);
      await store.persist(() => kv.put(young, "", { ttlMs: REMEMBERED_MS }), stop);
      await abortablePause(clock, HEALTHY_MS, stop);
      if (!stop.aborted) await this.task.cleanUp(young);
    };
    // Errors are ignored. If a full store refuses the marks, the job goes on without them.
    mark().catch(() => undefined);
    onAbort(stop, () => this.task.cleanUp(young, alive));
    const deaths = [...marks.keys()].filter((key) => !marks.has(this.#keyOf("alive", key.split("/").at(-1)))).length;
    this.beginProof(deaths);
    return deaths;
  }

  /** Makes this replica unproven, for a time that grows with the number of early `deaths`. */
  beginProof(deaths: number): void {
    const probationMs = deaths === 0 ? PROVEN_MS : backoffMs(PROVEN_AFTER_DEATHS, deaths - 1);
    const message = "replicas have died soon after their start, so this one at first takes no work from older ones";
    // Warn only from the second death on, because a single death is not a crash loop.
    if (deaths > 0) this.task.log(deaths > 1 ? "warn" : "info", { deaths, probationMs }, message);
    this.isProven = false;
    void abortablePause(this.task.deps.context.clock, probationMs, this.task.stop).then(() => {
      this.isProven = true;
      this.onChange();
    });
  }

  /** Whether the departed replica `id` died within its first minute, which its remaining `young/` key shows. */
  async hasDiedYoung(id: string): Promise<boolean> {
    return (await this.task.deps.kv.get(this.#keyOf("young", id), { signal: this.task.stop })) !== null;
  }

  #keyOf(mark: "alive" | "young", id = this.id): string {
    return `${this.#prefix}${mark}/${id}`;
  }
}
