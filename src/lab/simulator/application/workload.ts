/**
 * A user's application as a workload of the simulator: faults, a calm time, the stop of the
 * replicas, and the user's check.
 */

import type { Graft } from "../../../lib/client/graft.ts";
import { checkedOptions, checkFunction } from "../../../lib/client/values/arguments.ts";
import { invalidOption, isRecord } from "../../../lib/errors.ts";
import { onAbort } from "../../../lib/platform/signals.ts";
import { TRAILING_ENTRIES } from "../../../lib/raft/core/state.ts";
import { DEFAULT_TIMING, FEATURE_LEVEL_MAX } from "../../../lib/raft/core/types.ts";
import { ProgressChecker } from "../../checkers/progress.ts";
import { Rng } from "../../rng.ts";
import type { ExecutedCommand } from "../environment/checkers.ts";
import { SimulatedEnvironment } from "../environment/environment.ts";
import { runWorkloads } from "../search/run.ts";
import { drawSetup, type Setup } from "../workloads/setup.ts";
import { servedCall } from "./callbacks.ts";
import { type ApplicationFault, injectFaults } from "./faults.ts";
import { installMachine } from "./machine.ts";
import type { ReplicaMoment } from "./moments.ts";
import type { ReplicaContext, SimulatedApplication, SimulateSettings } from "./options.ts";
import { RunRecord } from "./record.ts";
import { ReplicaProcess } from "./replica.ts";
import { Replicas } from "./replicas.ts";
import { inSandbox } from "./sandbox.ts";
import { SERVICE_TIMEOUT_MS } from "./service-network.ts";
import { Services } from "./services.ts";
import { addMethods, addUnwrappedFakes, type WorkTally } from "./tally.ts";

/** What the project's own tests can add to an application. */
export interface ScriptedApplication extends SimulatedApplication {
  /** Runs beside the faults, in a process that none hits. The calm time begins when both have ended. */
  readonly script?: (context: ReplicaContext & { readonly replicas: Replicas }) => unknown;
}

/**
 * Three nodes with the default timeouts. On a faster network, a loop of calls would make a seed ten times as expensive.
 * Bytes take no time, so that the length of a random id does not change a run.
 */
const SETUP: Partial<Setup> = {
  nodes: 3,
  voters: 3,
  timing: DEFAULT_TIMING,
  leaseMs: 300,
  featureLevel: FEATURE_LEVEL_MAX,
  driftMax: 0,
  network: "cloud",
  nodeRate: Infinity,
  distanceMs: 0,
  syncMs: [0.5, 5],
  cpuFactor: 0,
  hasDiagnostics: false,
  workloads: [],
  episodes: [],
  hasFaults: false,
  faultMs: Number.POSITIVE_INFINITY,
  snapshotEvery: 500,
  sizes: {
    segmentBytes: 65_536,
    segmentBytesMax: 262_144,
    chunkBytes: 262_144,
    batchEntries: 2_048,
    trailingEntries: TRAILING_ENTRIES,
  },
  scripted: { priorityOf: () => 0, mayStopWith: new Set() },
};

/** The virtual time within which the function that creates the application, and `check`, must return. */
const TEST_MS_MAX = 600_000;
/** A run goes on for this long after `check` has returned, for the assertions that it has not awaited. */
const AFTER_CHECK_MS = 5000;

/** The runs of concurrent tests take turns, because each replaces globals. */
let previousRun: Promise<unknown> = Promise.resolve();

/** @throws GraftError INVALID_OPTION if `settings.create` returns no application; the reason of `settings.signal` */
export const runApplication = (
  settings: SimulateSettings,
  seed: number,
  plan: ApplicationFault[],
): Promise<RunRecord> => runOnCluster(settings, seed, (record) => playSeed(record, plan));

export interface ApplicationObserver {
  onMoment(moment: ReplicaMoment, atMs: number): void;
  onCommand(executed: ExecutedCommand): void;
}

/** Runs the replicas for `settings.forMs` without faults, and then kills them. It does not call `check`. */
export function observeApplication(
  settings: SimulateSettings,
  seed: number,
  observer: ApplicationObserver,
): Promise<RunRecord> {
  return runOnCluster(settings, seed, async (record) => {
    const { replicas } = await setUp(record);
    record.environment.checkers.onExecuted.push(observer.onCommand);
    replicas.onMoment = (moment) => observer.onMoment(moment, record.nowMs);
    replicas.startAll();
    await record.environment.sleep(settings.forMs);
    replicas.killAll();
  });
}

function runOnCluster(
  settings: SimulateSettings,
  seed: number,
  play: (record: RunRecord) => Promise<void>,
): Promise<RunRecord> {
  const run = previousRun.then(async () => {
    settings.signal?.throwIfAborted();
    const rng = new Rng(`application ${seed}`);
    const setup = { ...drawSetup({ seed, nodes: 3, profile: "jobs" }, rng.fork("setup")), ...SETUP };
    const environment = new SimulatedEnvironment(setup, rng, null);
    const record = new RunRecord(environment, settings);
    if (settings.stateMachine !== undefined) installMachine(settings.stateMachine, record);
    let refusal: unknown;
    const workload = { operations: 0, isOver: false, start, stop: () => undefined, unfinished: () => null };
    const end = (error?: unknown): void => {
      workload.isOver = true;
      refusal = error;
    };
    async function start(): Promise<void> {
      await environment.sleep(-record.nowMs);
      play(record).then(end, end);
    }
    const progress = new ProgressChecker(() => environment.loop.nowMs);
    const unlink = onAbort(settings.signal, end);
    await inSandbox(environment.loop, async () => {
      await runWorkloads({ environment, setup, rng, progress }, [workload]);
      if (record.checkedAtMs !== null) await environment.pass(record.checkedAtMs + AFTER_CHECK_MS - record.nowMs);
    });
    unlink();
    // While it is enabled, every promise of the test's process is slower.
    servedCall.disable();
    settings.signal?.throwIfAborted();
    if (refusal !== undefined) throw refusal;
    const [violation] = environment.violations;
    if (violation !== undefined) record.fail("graft", "cluster", { detail: `${violation.checker}: ${violation.what}` });
    return record;
  });
  previousRun = Promise.allSettled([run]).then(() => undefined);
  return run;
}

async function setUp(
  record: RunRecord,
): Promise<{ application: ScriptedApplication; replicas: Replicas; services: Services }> {
  const setup = new ReplicaProcess("setup", record);
  const services = new Services(record, setup);
  const application = checkedApplication(
    await inTest(record, setup, () => record.settings.create({ service: services.wrap })),
  );
  return { application, services, replicas: new Replicas(record, (context) => application.replica(context)) };
}

async function playSeed(record: RunRecord, plan: ApplicationFault[]): Promise<void> {
  const { environment, settings } = record;
  const { application, replicas, services } = await setUp(record);
  const faults = injectFaults(record, replicas, plan);
  replicas.startAll();
  if (application.script) {
    record.tally.faults += 1;
    await inTest(record, new ReplicaProcess("script", record), (context) =>
      application.script?.({ ...context, replicas }),
    );
  }
  await faults;
  await environment.sleep(settings.calmMs);
  await replicas.stopAll();
  await record.waitWhile(SERVICE_TIMEOUT_MS, () => services.pendingCalls > 0);
  addUnwrappedFakes(record.tally, services.unwrapped.all);
  addMethods(record.tally.searchStoppedAt, services.unwrapped.stoppedAt);
  while (environment.cluster.leader === null) await environment.sleep(100);
  await inTest(record, new ReplicaProcess("check", record), async ({ graft, log }) => {
    await noteNextTicks(record, graft);
    if ((await application.check?.({ graft, log })) === false) throw new Error("check has returned false");
  });
  if (application.check !== undefined) record.checkedAtMs = record.nowMs;
}

/**
 * The report advises a `startAt` for each schedule that has not run. A schedule that was removed gets no such advice.
 */
async function noteNextTicks(record: RunRecord, graft: Graft): Promise<void> {
  const idle = [...record.tally.work.values()].filter(({ kind, runs }) => kind === "schedule" && runs === 0);
  const note = async (row: WorkTally): Promise<void> => {
    const { nextAt, paused } = await graft.schedule(row.name).status();
    if (!paused && nextAt.getTime() > record.wallMs) row.nextTickMs = nextAt.getTime();
  };
  await Promise.allSettled(idle.map(note));
}

/**
 * Calls a function of the test in a process of its own. If the function fails, the run ends and
 * the result never settles.
 */
function inTest<T>(
  record: RunRecord,
  process: ReplicaProcess,
  work: (context: ReplicaContext) => T | Promise<T>,
): Promise<T> {
  const { name } = process;
  const { clock } = process.host;
  const timer = name === "script" ? null : clock.at(clock.nowMs() + TEST_MS_MAX, () => record.fail("neverEnds", name));
  const result = process.call(() => work(process.context)).finally(() => timer?.cancel());
  return new Promise((resolve) => void result.then(resolve, (cause: unknown) => record.fail("error", name, { cause })));
}

function checkedApplication(application: ScriptedApplication): ScriptedApplication {
  if (!isRecord(application)) throw invalidOption("application", application, "an object with replica and check");
  const { script: _, ...known }: ScriptedApplication = application;
  checkedOptions("application", known, ["replica", "check"]);
  checkFunction("replica", application.replica);
  if (application.check !== undefined) checkFunction("check", application.check);
  return application;
}
