/** Tests how a node reports on the schedules and shard groups that are recorded in its store. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { NO_CONTROL, RUNS_KEPT, type StoredRun } from "../../../../src/lib/client/jobs/schedules/state.ts";
import { JobMonitor } from "../../../../src/lib/operations/jobs/monitor.ts";
import { byteStringOf } from "../../../../src/lib/store/keys/bytes.ts";
import { Store } from "../../../../src/lib/store/store.ts";
import { LockKind, storeCommands } from "../../../../src/lib/wire/store-codec.ts";
import { storedRun, storedState } from "./records.ts";

const NOW_MS = 1e12;
const HOUR_MS = 3_600_000;
const FAILED = storedState(NOW_MS + HOUR_MS, { lastRun: storedRun(1, { outcome: "failed", error: "no disk" }) });

function rig() {
  const store = new Store();
  const time = { nowMs: 0, pauses: 0 };
  const monitor = new JobMonitor(store, {
    nowMs: () => time.nowMs,
    wallMs: () => NOW_MS,
    afterInput(callback) {
      time.pauses += 1;
      queueMicrotask(callback);
    },
  });
  const put = (key: string, value: unknown, state = store.state): void =>
    state.keys.set(byteStringOf(`_graft/${key}`), Buffer.from(JSON.stringify(value)), 1);
  let index = 1;
  const hold = (name: string, client: string): void => {
    const id = `lease-${index}`.padEnd(22, "x");
    store.apply(storeCommands.encode({ grantLease: { id, client, ttlMs: 5000 } }), ++index);
    const acquire = { lease: { id, version: 0 }, claim: 1, kind: LockKind.ELECTION, name: `_graft/${name}`, limit: 1 };
    store.apply(storeCommands.encode({ acquire }), ++index);
  };
  return { store, time, monitor, put, hold };
}

test("a schedule is reported as overdue when its process is gone or hangs, but not when it is paused or merely slow", () => {
  const { monitor, put, hold } = rig();
  const dueMs = NOW_MS - HOUR_MS;
  const running = (followingMs: number) =>
    storedState(dueMs, { lastRun: storedRun(dueMs, { outcome: "running", endedMs: null, followingMs }) });
  for (const name of ["gone", "paused"]) put(`schedules/${name}`, storedState(dueMs));
  put("schedules-control/paused", { ...NO_CONTROL, paused: true });
  for (const name of ["long", "died"]) put(`schedules/${name}`, running(NOW_MS + HOUR_MS));
  put("schedules/hung", running(NOW_MS - 90_000));
  for (const name of ["long", "hung"]) hold(`schedules/${name}`, "web-1");
  const { schedules, totals } = monitor.latest() ?? expect.unreachable();
  const overdue = Object.fromEntries(schedules.map(({ name, overdueMs }) => [name, overdueMs]));
  expect(overdue).toEqual({ gone: HOUR_MS, died: HOUR_MS, hung: 90_000, long: 0, paused: 0 });
  expect(totals).toMatchObject({ schedules: 5, overdue: 3, paused: 1, failed: 0 });
});

test("the report of a shard group lists its shards by owner, and ignores a key whose group name is wrongly escaped", () => {
  const { monitor, put, hold } = rig();
  put("shards/a%25/list", ["eu", "us"]);
  put("shards/a%/list", ["other"]);
  put("shards/a%25/replicas/x", ["eu", "asia"]);
  put("shards/a%25/failures/eu", { client: "web-1", failures: 2, error: "refused", atMs: 1 });
  hold("shards/a%25/eu", "web-1");
  const shares = [
    { client: null, shards: "us, asia" },
    { client: "web-1", shards: "eu" },
  ];
  expect(monitor.latest()?.groups).toMatchObject([
    { name: "a%", shards: 3, unserved: 2, failing: 1, shares, failures: [{ shard: "eu", error: "refused" }] },
  ]);
});

test("the job monitor scans 3,000 schedules in slices, caches the result, and counts all failures although it lists only 100", async () => {
  const { store, time, monitor, put } = rig();
  const shop = store.namespaces.add("shop", 1).state;
  for (let at = 0; at < 2850; at += 1) put(`schedules/${at}`, storedState(NOW_MS));
  for (let at = 0; at < 150; at += 1) put(`schedules/${at}`, FAILED, shop);
  expect(monitor.latest()).toBeNull();
  await expect.poll(() => monitor.latest()?.totals).toMatchObject({ schedules: 3000, failed: 150 });
  const { pauses } = time;
  expect(pauses).toBeGreaterThan(10);
  expect(monitor.latest()?.schedules.map(({ hasFailed }) => hasFailed)).toEqual(Array(100).fill(true));
  expect(time.pauses).toBe(pauses);
  put("schedules/0", FAILED);
  time.nowMs += 5000;
  await expect.poll(() => monitor.latest()?.totals.failed).toBe(151);
  expect((await monitor.view("shop")).totals.schedules).toBe(150);
  expect((await monitor.view("2849")).schedules).toMatchObject([{ name: "2849" }]);
});

test("a damaged field in one job's record does not hide other jobs from the report", async () => {
  const fields = [
    ...Object.keys({ ...FAILED, ...FAILED.lastRun, ...NO_CONTROL }),
    "followingMs",
    "lastSuccessMs",
    "lastError",
  ];
  await fc.assert(
    fc.asyncProperty(fc.constantFrom(...fields), fc.jsonValue(), async (field, value) => {
      const { monitor, put } = rig();
      const lastRun = { ...FAILED.lastRun, [field]: value };
      put("schedules/bad", { ...FAILED, lastRun, [field]: value });
      put("schedules-control/bad", { ...NO_CONTROL, [field]: value });
      for (const key of ["schedules/worse", "runs/good/0", "shards/bad/list", "shards/bad/failures/0"]) put(key, value);
      put("schedules/good", FAILED);
      expect((await monitor.view("")).schedules.filter(({ name }) => name !== "bad")).toMatchObject([
        { name: "good", detail: { error: "no disk" } },
        { name: "worse", hasFailed: true, detail: null },
      ]);
    }),
  );
});

test("the paused schedules are named, and so is a run for a future tick, with its replica", async () => {
  const { monitor, put } = rig();
  const ranFor = (dueMs: number, fields = {}) => storedState(dueMs + HOUR_MS, { lastRun: storedRun(dueMs, fields) });
  put("schedules/skewed", ranFor(NOW_MS + 900));
  put("schedules/triggered", ranFor(NOW_MS + HOUR_MS, { trigger: "t" }));
  expect((await monitor.view("")).findings).toEqual({});
  put("schedules/early", ranFor(NOW_MS + 2 * HOUR_MS, { runner: "web-7" }));
  for (const name of "abcdefg") {
    put(`schedules/${name}`, storedState(NOW_MS));
    put(`schedules-control/${name}`, { ...NO_CONTROL, paused: true });
  }
  const early = { name: "early", runner: "web-7", dueMs: NOW_MS + 2 * HOUR_MS, aheadMs: 2 * HOUR_MS };
  expect((await monitor.view("")).findings).toEqual({
    pausedSchedules: { count: 7, items: [..."abcde"].map((name) => ({ namespace: "default", name })) },
    futureRuns: { count: 1, items: [{ namespace: "default", ...early }] },
  });
});

/** Stores an hourly schedule with a run under way. `runs` are its history, oldest first. */
function putRuns(put: ReturnType<typeof rig>["put"], runs: readonly Partial<StoredRun>[], fields = {}): void {
  const before = RUNS_KEPT - 1;
  for (const [at, run] of runs.entries()) {
    const number = before + at + 1;
    put(`runs/job/${number % RUNS_KEPT}`, { ...run, number });
  }
  const nextMs = (runs.at(-1)?.dueMs ?? 0) + HOUR_MS;
  const lastRun = storedRun(nextMs, { outcome: "running", endedMs: null });
  put("schedules/job", storedState(nextMs, { lastRun, runs: before + runs.length, skipped: 7, ...fields }));
}

const ran = (dueHour: number, startHour: number, endHour: number, fields = {}): StoredRun =>
  storedRun(dueHour * HOUR_MS, {
    startedMs: startHour * HOUR_MS,
    endedMs: endHour * HOUR_MS,
    followingMs: (Math.floor(startHour) + 1) * HOUR_MS,
    isFinal: true,
    ...fields,
  });

const LONG_RUNS = [ran(1, 1, 3.5), ran(3, 3.5, 5)];

test.each<[string, StoredRun[], boolean]>([
  ["two long runs", LONG_RUNS, true],
  ["long runs that catch up on every tick", [ran(1, 10, 11.5), ran(2, 11.5, 13)], true],
  ["long runs and a short triggered one", [...LONG_RUNS, ran(5, 5, 5.25, { trigger: "t" })], true],
  ["long runs and then a short one", [...LONG_RUNS, ran(5, 5, 5.25)], false],
  ["a single long run", [ran(1, 1, 1.25), ran(2, 2, 5)], false],
  ["short runs that began late, after pauses or outages", [ran(1, 1.75, 2.25), ran(9, 9.75, 10.25)], false],
  ["runs whose runners died", LONG_RUNS.map((run) => ({ ...run, outcome: "failed", isInterrupted: true })), false],
  ["long triggered runs", LONG_RUNS.map((run) => ({ ...run, trigger: "t" })), false],
])("a schedule is named only while its runs outlast its interval: %s", async (_, runs, isNamed) => {
  const overruns = { count: 1, items: [{ namespace: "default", name: "job", runMs: 1.5 * HOUR_MS, skipped: 7 }] };
  for (const times of [{ cron: "0 * * * *" }, { everyMs: HOUR_MS }]) {
    const { monitor, put } = rig();
    putRuns(put, runs, { times });
    expect((await monitor.view("")).findings).toEqual(isNamed ? { overruns } : {});
    put("schedules-control/job", { ...NO_CONTROL, paused: true });
    expect((await monitor.view("")).findings.overruns).toBeUndefined();
  }
});

test.each([{ cron: "0 3 * * *" }, { everyMs: 24 * HOUR_MS }])(
  "long runs are no finding once the times are %j",
  async (times) => {
    const { monitor, put } = rig();
    putRuns(put, LONG_RUNS, { times, nextMs: 27 * HOUR_MS });
    expect((await monitor.view("")).findings).toEqual({});
  },
);
