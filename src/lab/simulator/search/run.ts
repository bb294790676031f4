/**
 * Simulates one seed and returns a verdict. Safety is checked all the time, and the workloads run through four phases:
 *
 * 1. Faults hit anything.
 * 2. A majority is sound, while the load and the faults of a minority stay. Calls must end in time (`liveness.ts`).
 * 3. All faults and workloads end. Every voter must catch up, and every client must get its answers.
 * 4. Single faults hit the sound cluster, and each time that the manual promises is measured (`drills/`).
 *
 * In some mixed seeds the nodes first found the cluster themselves, under faults of their own (`faults/founding.ts`).
 * In others a stray cluster of the same name runs beside it for the first three phases (`faults/stray.ts`).
 *
 * The seed and the options determine everything, so two runs have the same trace on any host.
 */
import type { StateHash } from "../../../lib/service/apply/state-hash.ts";
import { ProgressChecker } from "../../checkers/progress.ts";
import { Rng } from "../../rng.ts";
import { forbidNondeterminism } from "../environment/determinism-guard.ts";
import { SimulatedEnvironment } from "../environment/environment.ts";
import { newHostLink } from "../environment/host-link.ts";
import { beginEpisode, FULL_SPEED } from "../faults/episodes.ts";
import type { WorkloadName } from "../faults/profiles.ts";
import { Faults } from "../faults/random-faults.ts";
import { Stray } from "../faults/stray.ts";
import { BystanderWorkload } from "../workloads/bystander.ts";
import { CoordinationWorkload } from "../workloads/coordination/workload.ts";
import { runDrills } from "../workloads/drills/drills.ts";
import { GreedyWorkload } from "../workloads/greedy.ts";
import { Jobs } from "../workloads/jobs/workload.ts";
import { KeysWorkload } from "../workloads/keys.ts";
import { LargeReads, MassExpiry, SteadyWrites } from "../workloads/loads.ts";
import { MachineWorkload } from "../workloads/machine.ts";
import { drawSetup, type Setup } from "../workloads/setup.ts";
import { WatchesWorkload } from "../workloads/watches.ts";
import type { Workload, WorkloadDeps } from "../workloads/workload.ts";
import { checkLiveness } from "./liveness.ts";
import type { SimulationOptions, Verdict } from "./verdict.ts";

export type { SimulationOptions, Verdict };

const WORKLOADS: Readonly<Record<WorkloadName, (deps: WorkloadDeps) => Workload | Workload[]>> = {
  bystander: (deps) => new BystanderWorkload(deps),
  keys: (deps) => new KeysWorkload(deps),
  locks: (deps) => deps.setup.namespaces.map((name) => new CoordinationWorkload(deps, name)),
  watches: (deps) => new WatchesWorkload(deps),
  machine: (deps) => new MachineWorkload(deps),
  schedules: (deps) => new Jobs(deps),
  // In a run with both, the same replicas run both.
  shards: (deps) => (deps.setup.workloads.includes("schedules") ? [] : new Jobs(deps)),
  largeReads: (deps) => new LargeReads(deps),
  steadyWrites: (deps) => new SteadyWrites(deps),
  massExpiry: (deps) => new MassExpiry(deps),
  greedy: (deps) => new GreedyWorkload(deps),
};

/** Any cluster recovers well within this time after the faults end. */
const CALM_MS_MAX = 180_000;
/** Long enough for a proposal to time out, and for the next one to be hit too. */
const FOUNDING_FAULT_MS_MAX = 12_000;
const TEND_MS = 100;

/** `changes` replaces parts of what the seed draws. */
export async function simulate(options: SimulationOptions, changes: Partial<Setup> = {}): Promise<Verdict> {
  const guard = forbidNondeterminism();
  try {
    const rng = new Rng(`seed ${options.seed}`);
    const setup = { ...drawSetup(options, rng.fork("setup")), ...changes };
    const environment = new SimulatedEnvironment(setup, rng, options.onLine ?? null);
    const { loop, trace, checkers, violations } = environment;
    trace.write(`setup ${JSON.stringify(setup)}`);
    const deps = { environment, setup, rng, progress: new ProgressChecker(() => loop.nowMs) };
    const workloads = setup.workloads.flatMap((name) => WORKLOADS[name]({ ...deps, rng: rng.fork(name) }));
    const counts = await runWorkloads(deps, workloads, options);
    for (const name of new Set(guard.caught)) checkers.report("real world", `${name} was called`);
    const { nowMs: simulatedMs, events } = loop;
    return { seed: options.seed, violations, simulatedMs, events, ...counts, traceHash: trace.digest() };
  } finally {
    guard.lift();
  }
}

type Counts = Pick<Verdict, "operations" | "recoveryMs" | "faults">;

/** Forms the cluster, and takes the workloads through the three phases. */
export async function runWorkloads(
  deps: WorkloadDeps,
  workloads: readonly Workload[],
  { plan, faultMs, onPlan }: Partial<SimulationOptions> = {},
): Promise<Counts> {
  const { environment, setup } = deps;
  const { cluster, loop, trace } = environment;
  const faults = new Faults(environment, setup, workloads, plan);
  const tend = (): void => {
    cluster.tend(faults.main.isCalm);
    loop.after(TEND_MS, tend);
  };
  for (const { id } of cluster.nodes) environment.hostLinks.set(id, newHostLink(setup.nodeRate));
  beginEpisode(deps, FULL_SPEED);
  if (setup.isSelfFormed) cluster.formThemselves(setup.voters, setup.leaseMs);
  else await environment.awaitFormation(cluster.form(setup.voters, setup.leaseMs, setup.featureLevel));
  tend();
  if (setup.isSelfFormed)
    await awaitFounding(environment, faults, Math.min(FOUNDING_FAULT_MS_MAX, faultMs ?? Infinity));
  const stray = setup.strayId === null ? null : new Stray(environment, setup.strayId);
  await stray?.start();
  if (!setup.hasFaults) await environment.pass(CALM_MS_MAX, () => cluster.leader?.holdsLease === true);
  await environment.awaitFormation(Promise.all(workloads.map((workload) => workload.start())), CALM_MS_MAX);

  if (setup.hasFaults) faults.main.start();
  await environment.pass(faultMs ?? setup.faultMs, () => workloads.some(({ isOver }) => isOver));
  trace.write("calm");
  faults.main.calm();
  onPlan?.(faults.drawn, setup.voters);

  const recoveryMs = await checkLiveness(deps, workloads, (kind) => faults.count(kind));
  await finish(environment, workloads);
  stray?.stop();
  await runDrills(environment, setup, setup.drills);
  for (const node of cluster.nodes) node.reportLease();
  return { operations: workloads.reduce((sum, one) => sum + one.operations, 0), recoveryMs, faults: faults.counts };
}

/** Hits the nodes until they have founded the cluster, or for `faultMs`. After that they must succeed. */
async function awaitFounding(environment: SimulatedEnvironment, faults: Faults, faultMs: number): Promise<void> {
  const { cluster, trace } = environment;
  faults.founding.start();
  await environment.pass(faultMs, () => cluster.isFounded);
  trace.write("the faults of the founding end");
  faults.founding.calm();
  const isReady = (): boolean => cluster.isFounded && cluster.worksWithout([]) && cluster.unsettled() === null;
  await environment.pass(CALM_MS_MAX, isReady);
  if (!isReady()) environment.report("formation", `the cluster does not run after ${CALM_MS_MAX} ms of calm`);
  cluster.endFounding();
}

/** Stops the workloads, waits until they and the cluster have settled, and runs the last checks. */
async function finish(environment: SimulatedEnvironment, workloads: readonly Workload[]): Promise<void> {
  const { cluster, trace } = environment;
  const missing = (): string | null =>
    workloads.reduce<string | null>((found, one) => found ?? one.unfinished(), null) ?? cluster.unsettled();
  trace.write("the workloads stop");
  for (const workload of workloads) workload.stop();
  await environment.pass(CALM_MS_MAX, () => missing() === null);
  const problem = missing();
  for (const workload of workloads) workload.check?.();
  if (problem !== null) environment.report("liveness", `${problem} after ${CALM_MS_MAX} ms of calm`);
  if (environment.violations.length === 0) await compareStates(environment);
}

/** Snapshots, restarts and replays must have given all voters the same sessions, keys, leases and queues. */
async function compareStates(environment: SimulatedEnvironment): Promise<void> {
  const voters = environment.cluster.voters();
  const states: (StateHash & { readonly id: string })[] = [];
  for (const { id, driver } of voters)
    void driver?.application.stateHash().then((state) => states.push({ id, ...state }));
  await environment.pass(1_000, () => states.length === voters.length);
  for (const { id, appliedIndex, hash } of states) {
    const other = states.find((one) => one.appliedIndex === appliedIndex && one.hash !== hash);
    if (other) environment.report("same machines", `${id} and ${other.id} have different states at ${appliedIndex}`);
  }
}
