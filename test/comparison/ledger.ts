/**
 * Records and sums up how well a simulated service runs its schedules and shards. All times are true wall-clock times,
 * without any replica's clock skew.
 */

/**
 * The quantities that are measured, in the order of the report. A difference of at most `slack` is always ignored. A
 * higher value is worse, unless `moreIsBetter` is set.
 */
export const MEASURES = {
  completed: { label: "ticks completed", slack: 0.5, moreIsBetter: true },
  repeated: { label: "ticks repeated", slack: 0.5 },
  givenUp: { label: "ticks given up", slack: 0.1 },
  meanLateMs: { label: "mean lateness, ms", slack: 100 },
  maxLateMs: { label: "worst lateness, ms", slack: 500 },
  runShare: { label: "largest share of the runs, %", slack: 5 },
  shardShare: { label: "largest share of the shards, %", slack: 2 },
  unserved: { label: "unserved shard-seconds", slack: 3 },
  deaths: { label: "deaths", slack: 0.5 },
  messages: { label: "messages from the replicas", slack: 50 },
};

/**
 * The fewest ticks for which the busiest host's share of the runs is reported. With fewer, that share is a matter of
 * luck.
 */
const TICKS_FOR_SHARE_MIN = 30;

export const mean = (values: number[]) => values.reduce((sum, value) => sum + value, 0) / values.length;

export class Ledger {
  deaths = 0;
  messages = 0;
  readonly #fromMs: number;
  readonly #runs = [];
  readonly #lateMs = [];
  readonly #shardShares = [];
  readonly #ticks = { completed: 0, repeated: 0, givenUp: 0 };
  #unservedMs = 0;

  constructor(fromMs: number) {
    this.#fromMs = fromMs;
  }

  beginRun(job: string, dueMs: number, host: string, atMs: number) {
    const run = { job, dueMs, host, atMs, isComplete: false };
    this.#runs.push(run);
    return run;
  }

  sampleShards(shards: number, shares: number[], forMs: number) {
    const served = shares.reduce((sum, share) => sum + share, 0);
    this.#unservedMs += Math.max(0, shards - served) * forMs;
    this.#shardShares.push((100 * Math.max(0, ...shares)) / shards);
  }

  /**
   * Counts the ticks (due times) of a job when the simulation ends. A tick was given up if a run of it began, and the
   * schedule has moved past it to `nextMs` without a success. A tick is late until the job begins it or a later tick,
   * so a job that is stuck counts as late too.
   */
  endJob(job: string, ticks: number[], nextMs: number, endMs: number) {
    const ofJob = this.#runs.filter((run) => run.job === job);
    for (const dueMs of ticks.filter((ms) => ms >= this.#fromMs)) {
      const runs = ofJob.filter((run) => run.dueMs === dueMs);
      if (runs.some(({ isComplete }) => isComplete)) this.#ticks.completed += 1;
      else if (runs.length > 0 && dueMs < nextMs) this.#ticks.givenUp += 1;
      this.#ticks.repeated += Math.max(0, runs.length - 1);
      const begunMs = ofJob.find((run) => run.dueMs >= dueMs)?.atMs ?? endMs;
      this.#lateMs.push(Math.max(0, begunMs - dueMs));
    }
  }

  /** Returns the measurements. Those of schedules or of shards are left out if the simulated service ran none. */
  measures() {
    const ofSchedules = this.#lateMs.length > 0 && {
      ...this.#ticks,
      meanLateMs: mean(this.#lateMs),
      maxLateMs: Math.max(...this.#lateMs),
      ...(this.#lateMs.length >= TICKS_FOR_SHARE_MIN && { runShare: this.#largestRunShare() }),
    };
    const ofShards = this.#shardShares.length > 0 && {
      shardShare: mean(this.#shardShares),
      unserved: this.#unservedMs / 1000,
    };
    return { ...ofSchedules, ...ofShards, deaths: this.deaths, messages: this.messages };
  }

  #largestRunShare() {
    const counts = new Map();
    for (const { host } of this.#runs) counts.set(host, (counts.get(host) ?? 0) + 1);
    return (100 * Math.max(0, ...counts.values())) / Math.max(1, this.#runs.length);
  }
}
