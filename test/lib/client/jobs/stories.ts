/**
 * A service with schedules and shards, as an application for `simulate`. A *story* is one simulated run of the service.
 * Its seed chooses the jobs, the number of replicas, one disturbance (such as a deployment or a crash), and whether an
 * operator pauses a job. The service uses only the public API, with the client's default options.
 */
import assert from "node:assert/strict";
import { once } from "node:events";
import { Rng } from "../../../../src/lab/rng.ts";

export const STORY_OPTIONS = { replicas: 1, faults: false, forMs: 0, calmMs: 0, startAt: "2030-01-01T12:00:00Z" };

const BEGAN_MS = Date.parse(STORY_OPTIONS.startAt);
/** The hourly, daily and monthly jobs all have their one tick at this time. */
const TICK_MS = BEGAN_MS + 5000;
/**
 * The time that a healthy job may need after a disturbance to complete a tick, on top of the duration of its work. It
 * covers two lease TTLs and the scheduler's longest random delay.
 */
const RECOVERY_MS = 32_000;
/**
 * The longest time for which a replica may have no shards. After a crash loop, a new replica must stay alive for up to
 * 40 s before it is given any, and a dead replica's shards are free only after one lease TTL.
 */
const IDLE_MS_MAX = 47_000;
/**
 * When a tick is on the last start that `maxStarts` allows, the other interrupted ticks of its process wait for at
 * least this long. Work that takes longer can be killed by a job that crashes the process, and its tick then fails.
 */
const APART_MS = 15_000;
const STARTS_MAX = 10;
const SHARDS = 20;

const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

const DISTURBANCES = {
  "a deployment with a handler": (story) => story.deploy(30_000),
  "a deployment without a handler": (story) => story.deploy(0),
  "a grace period shorter than the drain": (story) => story.deploy(2000),
  async "a bad release and its rollback"({ replicas, main, rng, served }) {
    const lifeMs = rng.pick([700, 3000]);
    const { name } = replicas.start((context) => {
      setTimeout(() => {
        if (lifeMs < 1000) assert.equal(served.get(context.signal), 0, "a young replica took shards from proven ones");
        process.exit(1);
      }, lifeMs);
      return main(context);
    });
    await sleep(15_000);
    await replicas.stop(
      replicas.all.find((replica) => replica.name === name),
      0,
    );
  },
  async "a job that kills its process"(story) {
    const job = story.graft.schedule("killer");
    await job.trigger();
    const hasEnded = async () => story.isRareWorkDone || (await job.status()).pendingTriggers === 0;
    await sleep(10_000);
    await story.until("the crashing job to be given up", hasEnded, 10 * RECOVERY_MS);
    await job.cancel();
  },
  async "a shard that kills its process"(story) {
    story.hasKillerShard = true;
    await sleep(20_000);
    story.hasKillerShard = false;
  },
};

class Story {
  /** How many shards each process is serving. The key is the process's shutdown signal. */
  served = new Map();
  /** The number of hourly, daily and monthly jobs that each replica has begun. */
  begun = new Map();
  hasKillerShard = false;
  pause = { fromMs: 0, untilMs: 0 };

  constructor(seed) {
    const rng = new Rng(`story ${seed}`);
    const count = rng.chance(0.1) ? 100 + rng.below(201) : 1 + rng.below(30);
    this.rng = rng;
    this.size = 1 + rng.below(rng.pick([3, 10]));
    this.disturbance = Object.keys(DISTURBANCES)[seed % Object.keys(DISTURBANCES).length];
    this.jobs = Array.from({ length: count }, (_, at) => {
      const isFrequent = at === 1 || at === 2;
      const times = isFrequent
        ? { everyMs: rng.pick([1000, 5000]), catchUp: at === 1 ? "all" : "latest" }
        : { cron: rng.pick(["5 0 * * * *", "5 0 12 * * *", "5 0 12 1 * *"]) };
      const durations = at === 0 ? [4000, 15_000, 15_000, 30_000, 30_000, 120_000] : [5, 300, 4000];
      const workMs = rng.pick(isFrequent ? [5, 300] : durations);
      return { name: `job ${at}`, times, workMs, starts: 0, done: new Set() };
    });
  }

  get isRareWorkDone() {
    return this.jobs.every(({ times, done }) => times.everyMs || done.has(TICK_MS));
  }

  main = ({ graft, signal, name }) => {
    const serve = async ({ shard, signal: moved }) => {
      const timer = shard === 0 && setInterval(() => this.hasKillerShard && process.exit(1), 1500);
      this.served.set(signal, this.served.get(signal) + 1);
      await once(moved, "abort");
      this.served.set(signal, this.served.get(signal) - 1);
      if (timer) clearInterval(timer);
    };
    const work = async (job, { dueAt, triggered }) => {
      if (job.times.cron) this.begun.set(name, (this.begun.get(name) ?? 0) + 1);
      job.starts += 1;
      await sleep(job.workMs);
      // Fail if the process is shutting down, as real work would once the service has closed its database.
      signal.throwIfAborted();
      if (!triggered) job.done.add(dueAt.getTime());
    };
    const fail = ({ signal: ofCall }) => {
      this.signalOfFailure = ofCall;
      throw new Error("the mail server is down");
    };
    this.served.set(signal, 0);
    return Promise.all([
      graft.shards("users", SHARDS).run(serve, { signal }),
      graft.schedule("killer", { cron: "@yearly" }).run(() => sleep(500).then(() => process.exit(1)), { signal }),
      graft.schedule("failing", { cron: "3 0 12 * * *" }).run(fail, { signal, onError() {} }),
      ...this.jobs.map((job) => graft.schedule(job.name, job.times).run((tick) => work(job, tick), { signal })),
    ]);
  };

  async deploy(graceMs) {
    const stepMs = this.rng.pick([1000, 7000]);
    for (const old of this.replicas.alive) {
      this.replicas.start();
      await this.replicas.stop(old, graceMs);
      await sleep(stepMs);
    }
  }

  /** Acts as an operator: pauses the job that has catchUp "all", triggers it during the pause, and resumes it. */
  async operate() {
    const job = this.graft.schedule("job 1");
    await sleep(this.rng.between(0, 6000));
    const fromMs = Date.now();
    await job.pause();
    await job.trigger();
    await sleep(3000);
    await job.resume();
    this.pause = { fromMs, untilMs: Date.now() };
  }

  async until(what, condition, withinMs) {
    for (const endMs = Date.now() + withinMs; !(await condition()); await sleep(500))
      assert(Date.now() < endMs, `after ${this.disturbance}, ${withinMs} ms were not enough for ${what}`);
  }

  hasCompleted({ times: { everyMs, catchUp }, workMs, starts, done }, untilMs) {
    const mayHaveFailed =
      this.disturbance === "a job that kills its process" && workMs >= APART_MS && starts >= STARTS_MAX;
    if (!everyMs) return done.has(TICK_MS) || mayHaveFailed;
    if (catchUp !== "all") return Math.max(...done) >= untilMs;
    const ticks = Array.from({ length: (untilMs - TICK_MS) / everyMs + 1 }, (_, at) => TICK_MS + at * everyMs);
    return ticks.every((ms) => done.has(ms) || (ms >= this.pause.fromMs && ms <= this.pause.untilMs));
  }

  script = async ({ graft, replicas }) => {
    Object.assign(this, { graft, replicas });
    // The store's quota includes space for the keys by which each process shows that it is alive (`roster.ts`). The
    // disturbance "a bad release" starts up to nine more processes.
    const processes = this.size + (this.disturbance.includes("bad release") ? 9 : 0);
    const storeBytes = 2500 * (this.jobs.length + processes) + 20_000;
    await graft.limits.set({ storeBytes });
    while (replicas.all.length < this.size) replicas.start();
    await sleep(TICK_MS + 1200 - Date.now());
    assert(this.signalOfFailure.aborted, "work that has failed was not told to stop");
    const runs = replicas.alive.map(({ name }) => this.begun.get(name) ?? 0);
    assert(this.jobs.length < 12 * this.size || !isLopsided(runs), `the replicas began ${runs} runs`);

    const hasOperator = this.jobs.length > 1 && this.rng.chance(0.5);
    await Promise.all([DISTURBANCES[this.disturbance](this), hasOperator && this.operate()]);
    const calmMs = Date.now();
    const areShardsSpread = () => {
      const shares = replicas.alive.map(({ context }) => this.served.get(context.signal));
      return shares.reduce((sum, share) => sum + share, 0) === SHARDS && !isLopsided(shares);
    };
    await Promise.all([
      this.until("the shards to spread", areShardsSpread, IDLE_MS_MAX),
      ...this.jobs.map((job) => this.until(job.name, () => this.hasCompleted(job, calmMs), job.workMs + RECOVERY_MS)),
    ]);
    await graft.kv.put("order", Buffer.alloc(Math.floor(storeBytes / 5)));
  };
}

/** Whether one replica has nothing while another has at least twice the even share. */
const isLopsided = (shares) =>
  shares.includes(0) && Math.max(...shares) * shares.length >= 2 * shares.reduce((sum, share) => sum + share);

export function storyOf(seed) {
  const { main, script } = new Story(seed);
  return { replica: main, script };
}
