import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { connect, GraftError, type SimulateOptions, simulate } from "../../../../src/index.ts";
import { drawApplicationFaults } from "../../../../src/lab/simulator/application/fault-plan.ts";
import { ANY_MOMENT } from "../../../../src/lab/simulator/application/moments.ts";
import { simulateSettings } from "../../../../src/lab/simulator/application/options.ts";
import { reportOfTally } from "../../../../src/lab/simulator/application/report.ts";
import { toldEvents } from "../../../../src/lab/simulator/application/story.ts";
import { surveyApplication } from "../../../../src/lab/simulator/application/survey.ts";
import { runApplication } from "../../../../src/lab/simulator/application/workload.ts";

const run = (replica, options?: SimulateOptions) =>
  simulate(() => ({ replica }), { seeds: 1, replicas: 1, calmMs: 2000, ...options });
const survey = (replica, options?: SimulateOptions) =>
  surveyApplication(simulateSettings(() => ({ replica }), { replicas: 1, ...options }));
const job =
  (cron) =>
  ({ graft, signal }) =>
    graft.schedule("billing", { cron }).run(() => sleep(200), { signal });
const plansOf = (surveyed) => Array.from({ length: 200 }, (_, seed) => drawApplicationFaults(seed, surveyed)).flat();

describe("when it plans the faults for an application, the simulator", () => {
  test.each([
    ["*/5 * * * * *", {}, 20],
    ["* * * * *", {}, 70],
    ["* * * * *", { forMs: 3000 }, 3],
    ["0 3 * * *", {}, 20],
  ])(
    "gives a job with the cron expression %s and the options %j a fault phase of %i s",
    async (cron, options, seconds) => {
      const { settings } = await survey(job(cron), options);
      expect(Math.floor(settings.forMs / 1000)).toBe(seconds);
    },
  );

  test("freezes some replicas for longer than the application's key TTLs, ignoring TTLs above two minutes", async () => {
    const surveyed = await survey(
      ({ graft: { kv } }) => Promise.all([5000, 90_000, 3_600_000].map((ttlMs) => kv.put(`${ttlMs}`, "", { ttlMs }))),
      { forMs: 1000 },
    );
    const longestMs = Math.max(...plansOf(surveyed).map(({ forMs }) => forMs));
    expect([longestMs, surveyed.settings.calmMs]).toEqual([120_000, 180_000]);
  });

  test("freezes some replicas for longer than the lease TTL that the application passes to connect()", async () => {
    const surveyed = await survey(() => connect({ cluster: "shop", connection: {} as never, ttlMs: 30_000 }), {
      forMs: 1000,
    });
    expect(plansOf(surveyed).some(({ kind, forMs }) => kind === "freeze" && forMs > 30_000)).toBe(true);
    expect(surveyed.settings.calmMs).toBe(180_000);
  });

  test.each([1, 3])(
    "spares one of %i replicas until it has created its schedule, so that the job's first run is not missed",
    async (replicas) => {
      const replica = (context) => {
        setInterval(() => {}, 10_000);
        return job("0 3 * * *")(context);
      };
      const { settings } = await survey(replica, {
        replicas,
        startAt: "2030-01-01T02:59:58Z",
        forMs: 500,
        calmMs: 4000,
      });
      const freeze = { kind: "freeze", trigger: { aim: ANY_MOMENT, skips: 0 }, delayMs: 0, forMs: 3000, seed: "" };
      const { tally } = await runApplication(settings, 1, Array(replicas).fill(freeze));
      expect([tally.faults, tally.work.get("schedule billing")?.runs]).toEqual([replicas - 1, 1]);
    },
  );

  test("aims about as many faults at a job that rarely runs as at a busy loop in the same application", async () => {
    const replica = (context) => {
      void job("0 3 * * *")(context);
      return context.graft.election("poller").run(async ({ signal }) => {
        while (!signal.aborted) await sleep(20);
      });
    };
    const plans = plansOf(await survey(replica, { startAt: "2030-01-01T02:59:50Z", forMs: 20_000 }));
    const countOf = (work) => plans.filter(({ trigger }) => trigger?.aim.startsWith(work)).length;
    expect(countOf("schedule billing")).toBeGreaterThan(countOf("election poller") / 2);
  });
});

describe("the report of a simulation that passes", () => {
  test("counts the runs and the faults for each schedule, election and shard group, with one total for locks", async () => {
    const serve = ({ signal }) => once(signal, "abort");
    const replica = ({ graft, signal }) =>
      Promise.all([
        graft.schedule("a/b", { everyMs: 1000 }).run(() => sleep(900), { signal }),
        graft.election("a/b").run(serve, { signal }),
        graft.shards("a/b", 2).run(serve, { signal }),
        graft.locks.request("first", () => sleep(100)),
        graft.once("second", () => sleep(2000)),
      ]);
    const settings = simulateSettings(() => ({ replica }), { replicas: 1, forMs: 2000, calmMs: 1200 });
    const { tally } = await runApplication(settings, 1, [
      { kind: "freeze", trigger: null, delayMs: 1700, forMs: 10, seed: "" },
    ]);
    expect(reportOfTally(tally, settings, "en")).toMatchObject({
      warnings: [],
      work: [
        { kind: "schedule", name: "a/b", runs: 3, struck: 1 },
        { kind: "election", name: "a/b", runs: 1, struck: 1 },
        { kind: "shards", name: "a/b", runs: 2, struck: 1 },
        { kind: "locks", name: "", runs: 2, struck: 1 },
      ],
    });
  });

  test("warns of a job that never ran, and suggests a startAt with which the job runs during the faults", async () => {
    const emitWarning = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
    onTestFinished(() => emitWarning.mockRestore());
    const options = { forMs: 6000, faults: ["kill"] } as const;
    const { work, warnings } = await run(job("0 3 * * *"), options);
    expect(work).toEqual([{ kind: "schedule", name: "billing", runs: 0, struck: 0 }]);
    expect(warnings).toEqual([expect.stringContaining('startAt: "2030-01-02T02:59:57Z"')]);
    expect(emitWarning).toHaveBeenCalledWith(warnings[0], expect.objectContaining({ code: "GRAFT_SIMULATION" }));
    const advised = await run(job("0 3 * * *"), { ...options, seeds: 3, startAt: "2030-01-02T02:59:57Z" });
    expect(advised.warnings).toEqual([]);
  });

  test.each<[string, SimulateOptions, string]>([
    ["first runs after the faults", { forMs: 500, faults: ["cut"], calmMs: 4000 }, "Pass forMs: 14000."],
    ["runs without faults", { forMs: 4000, faults: false }, "Pass faults: true."],
  ])("warns of a job that %s", async (_, options, advice) =>
    expect((await run(job("*/3 * * * * *"), options)).warnings).toEqual([expect.stringContaining(advice)]),
  );

  test("warns of a lock's callback that never awaits anything, because no fault can interrupt it", async () => {
    const { warnings } = await run(({ graft }) => graft.locks.request("a", () => {}), { forMs: 500, faults: ["kill"] });
    expect(warnings).toEqual([expect.stringContaining("Work that never waits cannot be hit")]);
  });

  test("warns if no fault was injected into an application that uses no locks, elections or jobs", async () => {
    const { warnings } = await run(({ graft }) => graft.kv.put("a", ""), { forMs: 500, faults: ["service"] });
    expect(warnings).toEqual([expect.stringContaining("No fault hit in any seed")]);
  });

  test("counts the replicas' crashes by cause, and does not count process.exit(0) as a crash", async () => {
    const create = () => {
      const ends = [
        () => Promise.reject(new GraftError("LOCK_LOST", "")),
        () => process.exit(1),
        () => process.exit(0),
      ];
      return { replica: () => ends.shift()?.(), script() {} };
    };
    const report = await simulate(create, { seeds: 2, replicas: 1, forMs: 0, calmMs: 4000 });
    expect([report.crashes, report.crashCauses]).toEqual([4, { LOCK_LOST: 2, "process.exit": 2 }]);
  });
});

test("a failure report shows a log line of every replica that has logged, even one logged long after the fault", () => {
  const event = (atMs, who, type, details = {}) => ({ atMs, who, type, text: "", ...details });
  const busy = Array.from({ length: 100 }, (_, at) => event(1000 + at, "replica-1", "log"));
  const events = [
    ...busy,
    event(1100, "replica-1", "killed"),
    event(9000, "replica-2", "log"),
    event(50_000, "check", "fails"),
  ];
  expect(toldEvents(events).map(({ who }) => who)).toContain("replica-2");
});
