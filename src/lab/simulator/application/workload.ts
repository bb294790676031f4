/** A user's application as a workload of the simulator: faults, a calm time, the stop of the replicas, and the user's check. */
import { checkedOptions, checkFunction } from "../../../lib/client/calls/arguments.ts";
import { onAbort } from "../../../lib/client/calls/signals.ts";
import { invalidOption, isRecord } from "../../../lib/errors.ts";
import { TRAILING_ENTRIES } from "../../../lib/raft/core/state.ts";
import { DEFAULT_TIMING, FEATURE_LEVEL_MAX } from "../../../lib/raft/core/types.ts";
import { ProgressChecker } from "../../checkers/progress.ts";
import { Rng } from "../../rng.ts";
import { SimulatedEnvironment } from "../environment/environment.ts";
import { runWorkloads } from "../search/run.ts";
import { drawSetup, type Setup } from "../workloads/setup.ts";
import { type ApplicationFault, injectFaults } from "./faults.ts";
import { installComparedMachine } from "./machine.ts";
import type { ReplicaContext, SimulatedApplication, SimulateSettings } from "./options.ts";
import { RunRecord } from "./record.ts";
import { ReplicaProcess } from "./replica.ts";
import { Replicas } from "./replicas.ts";
import { inSandbox } from "./sandbox.ts";

/** What the project's own tests can add to an application. */
export interface ScriptedApplication extends SimulatedApplication {
  /** Runs beside the faults, in a process that none strikes. The calm time begins when both have ended. */
  readonly script?: (context: ReplicaContext & { readonly replicas: Replicas }) => unknown;
}

/** Three nodes with the default timeouts. On a faster network, a loop of calls would make a seed ten times as expensive. */
const SETUP: Partial<Setup> = {
  ...{ nodes: 3, voters: 3, timing: DEFAULT_TIMING, leaseMs: 300, featureLevel: FEATURE_LEVEL_MAX, driftMax: 0 },
  ...{ network: "cloud", nodeRate: 125e6, distanceMs: 0, syncMs: [0.5, 5], cpuFactor: 1, hasDiagnostics: false },
  ...{ workloads: [], episodes: [], hasFaults: false, faultMs: Number.POSITIVE_INFINITY, snapshotEvery: 500 },
  sizes: {
    ...{ segmentBytes: 65_536, segmentBytesMax: 262_144, chunkBytes: 262_144 },
    ...{ batchEntries: 2_048, trailingEntries: TRAILING_ENTRIES },
  },
  scripted: { priorityOf: () => 0, mayStopWith: new Set() },
};

/** The virtual time within which the function that creates the application, and `check`, must return. */
const TEST_MS_MAX = 600_000;

/** The runs of concurrent tests take turns, because each replaces globals. */
let previousRun: Promise<unknown> = Promise.resolve();

/** @throws GraftError INVALID_OPTION if `settings.create` returns no application; the reason of `settings.signal` */
export function runApplication(settings: SimulateSettings, seed: number, plan: ApplicationFault[]): Promise<RunRecord> {
  const run = previousRun.then(async () => {
    settings.signal?.throwIfAborted();
    const rng = new Rng(`application ${seed}`);
    const setup = { ...drawSetup({ seed, nodes: 3, profile: "jobs" }, rng.fork("setup")), ...SETUP };
    const environment = new SimulatedEnvironment(setup, rng, null);
    const record = new RunRecord(environment, settings);
    if (settings.stateMachine !== undefined) installComparedMachine(settings.stateMachine, record);
    let refusal: unknown;
    const workload = { operations: 0, isOver: false, start, stop: () => undefined, unfinished: () => null };
    const end = (error?: unknown): unknown => ([workload.isOver, refusal] = [true, error]);
    async function start(): Promise<void> {
      await environment.sleep(-record.nowMs);
      play(record, plan).then(end, end);
    }
    const progress = new ProgressChecker(() => environment.loop.nowMs);
    const unlink = onAbort(settings.signal, end);
    await inSandbox(environment.loop, () => runWorkloads({ environment, setup, rng, progress }, [workload]));
    unlink();
    settings.signal?.throwIfAborted();
    if (refusal !== undefined) throw refusal;
    const [violation] = environment.violations;
    if (violation !== undefined) record.fail("graft", "cluster", { detail: `${violation.checker}: ${violation.what}` });
    return record;
  });
  previousRun = Promise.allSettled([run]).then(() => undefined);
  return run;
}

async function play(record: RunRecord, plan: ApplicationFault[]): Promise<void> {
  const { environment, settings } = record;
  const application = checkedApplication(await inTest(record, "setup", () => settings.create()));
  const replicas = new Replicas(record, (context) => application.replica(context));
  const faults = injectFaults(record, replicas, plan);
  for (let count = 0; count < settings.replicas; count++) replicas.start();
  if (application.script) {
    record.counts.faults += 1;
    await inTest(record, "script", (context) => application.script?.({ ...context, replicas }));
  }
  await faults;
  await environment.sleep(settings.calmMs);
  await replicas.stopAll();
  while (environment.cluster.leader === null) await environment.sleep(100);
  await inTest(record, "check", async ({ graft, log }) => {
    if ((await application.check?.({ graft, log })) === false) throw new Error("check has returned false");
  });
}

/** Calls a function of the test in a new process. If the function fails, the run ends and the result never settles. */
function inTest<T>(record: RunRecord, name: string, work: (context: ReplicaContext) => T | Promise<T>): Promise<T> {
  const process = new ReplicaProcess(name, record);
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
