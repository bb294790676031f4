/** A user's application as a workload of the simulator: faults, a calm time, the stop of the replicas, and the user's check. */
import { checkedOptions, checkFunction } from "../../../lib/client/calls/arguments.ts";
import { invalidOption, isRecord } from "../../../lib/errors.ts";
import { TRAILING_ENTRIES } from "../../../lib/raft/core/state.ts";
import { DEFAULT_TIMING, FEATURE_LEVEL_MAX } from "../../../lib/raft/core/types.ts";
import { ProgressChecker } from "../../checkers/progress.ts";
import { Rng } from "../../scenario/rng.ts";
import { SimulatedEnvironment } from "../environment.ts";
import { runWorkloads } from "../run.ts";
import { drawSetup, type Setup } from "../setup.ts";
import type { Workload } from "../workload.ts";
import { type ApplicationFault, ApplicationFaults } from "./faults.ts";
import { installComparedMachine } from "./machine.ts";
import type { CreateApplication, ReplicaContext, SimulatedApplication, SimulateSettings } from "./options.ts";
import { RunRecord } from "./record.ts";
import { ReplicaProcess } from "./replica.ts";
import { Replicas } from "./replicas.ts";
import { openSandbox } from "./sandbox.ts";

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

/** @throws GraftError INVALID_OPTION if `create` returns no application; the reason of `settings.signal` */
export function runApplication(
  create: CreateApplication,
  settings: SimulateSettings,
  seed: number,
  plan: readonly ApplicationFault[],
): Promise<RunRecord> {
  const run = previousRun.then(async () => {
    settings.signal?.throwIfAborted();
    const rng = new Rng(`application ${seed}`);
    const setup = { ...drawSetup({ seed, nodes: 3, profile: "jobs" }, rng.fork("setup")), ...SETUP };
    const environment = new SimulatedEnvironment(setup, rng, null);
    const record = new RunRecord(environment, settings);
    const workload = new ApplicationWorkload(create, record, plan);
    const progress = new ProgressChecker(() => environment.loop.nowMs);
    const closeSandbox = openSandbox(environment.loop);
    await runWorkloads({ environment, setup, rng, progress }, [workload]).finally(closeSandbox);
    settings.signal?.throwIfAborted();
    if (workload.refusal !== null) throw workload.refusal;
    const [violation] = environment.violations;
    if (violation !== undefined) record.fail("graft", "cluster", { detail: `${violation.checker}: ${violation.what}` });
    return record;
  });
  previousRun = run.then(
    () => undefined,
    () => undefined,
  );
  return run;
}

class ApplicationWorkload implements Workload {
  readonly operations = 0;
  refusal: unknown = null;
  readonly #create: CreateApplication;
  readonly #record: RunRecord;
  readonly #plan: readonly ApplicationFault[];
  #hasEnded = false;

  constructor(create: CreateApplication, record: RunRecord, plan: readonly ApplicationFault[]) {
    this.#create = create;
    this.#record = record;
    this.#plan = plan;
    if (record.settings.stateMachine !== undefined) installComparedMachine(record.settings.stateMachine, record);
  }

  get isOver(): boolean {
    return this.#hasEnded || this.#record.settings.signal?.aborted === true;
  }

  async start(): Promise<void> {
    await this.#record.environment.sleep(-this.#record.nowMs);
    void this.#run()
      .catch((error: unknown) => (this.refusal = error))
      .finally(() => (this.#hasEnded = true));
  }

  stop(): void {}

  unfinished(): null {
    return null;
  }

  async #run(): Promise<void> {
    const record = this.#record;
    const { environment, settings } = record;
    const application = checkedApplication(await this.#inTest("setup", () => this.#create()));
    const replicas = new Replicas(record, (context) => application.replica(context));
    const faults = new ApplicationFaults(record, replicas).inject(this.#plan);
    for (let count = 0; count < settings.replicas; count++) replicas.start();
    if (application.script) {
      record.counts.faults += 1;
      await this.#inTest("script", (context) => application.script?.({ ...context, replicas }));
    }
    await faults;
    await environment.sleep(settings.calmMs);
    await replicas.stopAll();
    while (environment.cluster.leader === null) await environment.sleep(100);
    await this.#inTest("check", async ({ graft, log }) => {
      if ((await application.check?.({ graft, log })) === false) throw new Error("check has returned false");
    });
  }

  /** Calls a function of the test in a new process. If the function fails, the run ends and the result never settles. */
  #inTest<T>(name: "setup" | "script" | "check", work: (context: ReplicaContext) => T | Promise<T>): Promise<T> {
    const process = new ReplicaProcess(name, this.#record, null);
    const { clock } = process.host;
    const limitMs = name === "script" ? Number.POSITIVE_INFINITY : TEST_MS_MAX;
    const timer = clock.at(clock.nowMs() + limitMs, () => this.#record.fail("neverEnds", name));
    const result = process.call(() => work(process.context)).finally(() => timer.cancel());
    return new Promise(
      (resolve) => void result.then(resolve, (cause: unknown) => this.#record.fail("error", name, { cause })),
    );
  }
}

function checkedApplication(application: ScriptedApplication): ScriptedApplication {
  if (!isRecord(application)) throw invalidOption("application", application, "an object with replica and check");
  const { script: _, ...known }: ScriptedApplication = application;
  checkedOptions("application", known, ["replica", "check"]);
  checkFunction("replica", application.replica);
  if (application.check !== undefined) checkFunction("check", application.check);
  return application;
}
