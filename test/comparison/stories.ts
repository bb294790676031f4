/**
 * Each story simulates one ordinary situation, such as a crash, in a service with schedules and shards. A story asserts
 * nothing: its measurements are compared between releases.
 */
import { DAILY, type Job, type Service } from "./service.ts";

const takes = (ms: number) => (replica) => replica.sleep(ms);
const fails = () => Promise.reject(new Error("the database is down"));
const crashesAfter = (ms: number) => (replica) => replica.sleep(ms).then(() => replica.crash());

const jobsOf = (count: number, options: object, work: Job["work"]): Job[] =>
  Array.from({ length: count }, (_, at) => ({ name: `job-${at}`, options, work }));

const MIXED_PROGRAM = { jobs: jobsOf(12, { everyMs: 5000 }, takes(300)), shards: 30 };

/**
 * Returns a story in which three replicas run both schedules and shards. After a warm-up it calls `disturb`, and
 * measures for a minute.
 */
const inMixedService = (disturb) => async (service: Service) => {
  const replicas = service.startMany(3, MIXED_PROGRAM);
  await service.untilSecond(65.1);
  service.measureFromNow();
  await disturb(service, replicas);
  await service.untilSecond(127);
};

const besideBrokenReplica = (clockAheadMs: number) => async (service: Service) => {
  service.startMany(2, { jobs: jobsOf(1, { everyMs: 2000 }, takes(10)) });
  service.start({ jobs: jobsOf(1, { everyMs: 2000 }, fails), clockAheadMs });
  await service.untilSecond(300.9);
};

const besideCrashingJob =
  (options: object, healthyMs: number, crashingOptions = options) =>
  async (service: Service) => {
    const crashing = { name: "thumbnails", options: crashingOptions, work: crashesAfter(1000) };
    service.start({ jobs: [crashing, ...jobsOf(3, options, takes(healthyMs))] });
    await service.untilSecond(600);
  };

const deploymentInCrashLoop = (lifeMs: number) => async (service: Service) => {
  const healthy = service.startMany(3, { shards: 30 });
  await service.untilSecond(5);
  service.start({ shards: 30, lifeMs });
  await service.sleep(10 * (lifeMs + 1000));
  service.measureFromNow();
  await service.deploy(healthy, 3000);
  await service.sleep(25_000);
};

export const STORIES: Record<string, (service: Service) => Promise<void>> = {
  "nothing goes wrong": inMixedService(() => {}),
  "a rolling deployment": inMixedService((service, replicas) => service.deploy(replicas, 7000)),
  "a replica crashes once": inMixedService((_, [replica]) => replica.crash()),
  "the cluster is down for 12 s": inMixedService((service) => service.stopNodesFor(12_000)),

  async "work throws, and a promise that it has forgotten rejects when its signal aborts"(service) {
    const work = async (replica, signal) => {
      signal.addEventListener("abort", () => replica.sleep(0).then(() => replica.crash()));
      await replica.sleep(50).then(fails);
    };
    service.startMany(2, { jobs: jobsOf(1, DAILY, work) });
    await service.untilSecond(240);
  },

  async "the database is down for three ticks, and one replica is then restarted"(service) {
    let isDown = false;
    const program = { jobs: jobsOf(12, { everyMs: 5000 }, () => isDown && fails()) };
    const [restarted] = service.startMany(3, program);
    await service.untilSecond(12);
    isDown = true;
    await service.untilSecond(27);
    isDown = false;
    await service.deploy([restarted], 0);
    service.measureFromNow();
    await service.untilSecond(127);
  },

  async "a job of every second fails on all replicas for a minute"(service) {
    let isDown = true;
    service.startMany(3, { jobs: jobsOf(1, { everyMs: 1000 }, () => isDown && fails()) });
    await service.untilSecond(60.9);
    isDown = false;
    await service.untilSecond(120.9);
  },

  "one replica is broken": besideBrokenReplica(0),
  "one replica is broken, and its clock is 1 s ahead": besideBrokenReplica(1000),

  async "one replica is broken, and the pause before a retry lasts five intervals"(service) {
    const options = { everyMs: 1000, retries: 1, retryDelayMs: 5000 };
    service.start({ jobs: jobsOf(4, options, takes(10)) });
    service.start({ jobs: jobsOf(4, options, fails) });
    await service.untilSecond(60.5);
  },

  async "a frequent job fails now and then, and the other replica dies"(service) {
    let runs = 0;
    const [victim] = service.startMany(2, { jobs: jobsOf(1, { everyMs: 500 }, () => ++runs % 3 === 0 && fails()) });
    await service.untilSecond(5.3);
    victim.terminate();
    await service.untilSecond(30.4);
  },

  async "a frequent job shares its process with the last start of a long one"(service) {
    const long = { name: "export", options: { ...DAILY, maxStarts: 2 }, work: takes(120_000) };
    const replica = service.start({ jobs: [long, { name: "poll", options: { everyMs: 2000 }, work: takes(1500) }] });
    await service.untilSecond(13);
    replica.crash();
    await service.untilSecond(179.9);
  },

  "a job crashes the process of three short ones": besideCrashingJob(DAILY, 4000),
  "a job crashes the process of three short ones, with maxStarts 2": besideCrashingJob(
    { ...DAILY, maxStarts: 2 },
    4000,
  ),
  "a job crashes the process of three long ones": besideCrashingJob(DAILY, 60_000),
  "a job crashes the process of three long ones, with maxStarts 2": besideCrashingJob(
    { ...DAILY, maxStarts: 2 },
    60_000,
  ),
  "a job of every minute crashes the process of three that take 25 s": besideCrashingJob({ everyMs: 60_000 }, 25_000),
  "a job of every minute crashes the process of three that take 8 s of every 10": besideCrashingJob(
    { everyMs: 10_000 },
    8000,
    { everyMs: 60_000 },
  ),
  "a job of every 2 min crashes the process of three that take 90 s": besideCrashingJob({ everyMs: 120_000 }, 90_000),
  "a job of every 10 s crashes the process of three that take 8 s": besideCrashingJob({ everyMs: 10_000 }, 8000),

  "a deployment while a host dies 0.7 s after each start": deploymentInCrashLoop(700),
  "a deployment while a host dies 10 s after each start": deploymentInCrashLoop(10_000),

  async "a release that has died on all hosts is rolled back"(service) {
    const bad = service.startMany(4, { shards: 40 });
    await service.untilSecond(2);
    for (const replica of bad) replica.terminate();
    await service.untilSecond(8);
    service.measureFromNow();
    for (const _ of bad) {
      service.start({ shards: 40 });
      await service.sleep(500);
    }
    await service.untilSecond(60);
  },

  async "a release that has died on one host is replaced by a good one"(service) {
    const old = service.startMany(4, { shards: 60 });
    for (let life = 0; life < 4; life++) {
      await service.sleep(2000);
      const bad = service.start({ shards: 60 });
      await service.sleep(1500);
      bad.terminate();
    }
    await service.sleep(7000);
    service.measureFromNow();
    await service.deploy(old, 4000);
    await service.sleep(12_000);
  },
};
