/**
 * Mixed seeds in which a typed state machine goes from logged commands to outcomes. All nodes begin as nodes of
 * release 0.16 that hold the cluster at level 3, and each is upgraded at some time during the faults.
 */
import { afterEach, expect, test, vi } from "vitest";
import { ProgressChecker } from "../../../../../../src/lab/checkers/progress.ts";
import { Rng } from "../../../../../../src/lab/rng.ts";
import { SimulatedEnvironment } from "../../../../../../src/lab/simulator/environment/environment.ts";
import type { SimulatedNode } from "../../../../../../src/lab/simulator/environment/node.ts";
import { runWorkloads } from "../../../../../../src/lab/simulator/search/run.ts";
import { BystanderWorkload } from "../../../../../../src/lab/simulator/workloads/bystander.ts";
import { KeysWorkload } from "../../../../../../src/lab/simulator/workloads/keys.ts";
import { drawSetup } from "../../../../../../src/lab/simulator/workloads/setup.ts";
import { Loops, type Workload, type WorkloadDeps } from "../../../../../../src/lab/simulator/workloads/workload.ts";
import type { Graft } from "../../../../../../src/lib/client/graft.ts";
import { configurationIn } from "../../../../../../src/lib/raft/core/state.ts";
import { FEATURE_LEVEL_MAX, type Term } from "../../../../../../src/lib/raft/core/types.ts";
import { defineMachine } from "../../../../../../src/lib/service/typed-machine/definition.ts";
import { TypedMachine } from "../../../../../../src/lib/service/typed-machine/typed-machine.ts";
import { repeats } from "../../../../../support/repeats.ts";
import { playOldLeaders } from "./old-leaders.ts";

const counter = defineMachine({
  initial: () => ({ ids: [] as number[] }),
  commands: { append: (state, id: number) => state.ids.push(id) },
  queries: { ids: (state) => state.ids },
});

/** Reports a digest that no other node has. Its real state is the common one, so the other checks still hold. */
class DivergedMachine extends TypedMachine {
  onImposed = (): void => {};

  override stateChunks(): Iterator<Uint8Array> {
    return [Buffer.from("diverged")].values();
  }

  override firstOutcome(term: Term) {
    if (this.hasCommands) this.onImposed();
    return super.firstOutcome(term);
  }
}

/** Each command must keep the place in the state that its caller was told, and may have no second one. */
class Upgrade extends Loops implements Workload {
  readonly forbidsRollback = true;
  readonly machines: TypedMachine[] = [];
  readonly #places = new Map<number, number>();
  #lastId = 0;

  constructor(deps: WorkloadDeps) {
    super(deps);
    const { nodes } = deps.environment.cluster;
    const diverged = deps.rng.chance(0.5) ? deps.rng.pick(nodes) : null;
    for (const node of nodes) {
      node.preferFeatureLevel(3);
      node.createStateMachine = () => {
        const machine = node === diverged ? this.#diverged(node) : new TypedMachine(counter);
        this.machines.push(machine);
        return machine;
      };
    }
  }

  start(): void {
    const { environment, setup, rng } = this.deps;
    const pauseMs = (): number => setup.timing.electionTimeoutMaxMs * rng.scaled(0.1, 2);
    for (const graft of [environment.connect("m1"), environment.connect("m2")])
      void this.repeat("a pair of commands", () => this.#step(graft), pauseMs);
    const firstMs = setup.faultMs * rng.between(0.2, 0.6);
    for (const node of environment.cluster.nodes) {
      const atMs = firstMs + setup.faultMs * rng.between(0, 0.3);
      environment.loop.after(atMs, () => node.preferFeatureLevel(FEATURE_LEVEL_MAX));
    }
  }

  async #step(graft: Graft): Promise<void> {
    const { commands, queries } = graft.machine<typeof counter>();
    const append = async (id: number) => this.#places.set(id, (await commands.append(id)) - 1);
    await Promise.all([append(++this.#lastId), append(++this.#lastId)]);
    const places = [...this.#places];
    const ids = await queries.ids();
    if (new Set(ids).size < ids.length || places.some(([id, place]) => ids[place] !== id))
      this.deps.environment.report("machine", `the state ${ids} does not fit the results ${places.join(" ")}`);
  }

  #diverged(node: SimulatedNode): TypedMachine {
    const machine = new DivergedMachine(counter);
    machine.onImposed = () => {
      if (node.state !== null && configurationIn(node.state).voters.length > 2)
        this.deps.environment.report("machine", `${node.id} has logged its state, although it is outvoted`);
    };
    return machine;
  }
}

/** Returns whether the first outcome of the seed came after logged commands. */
async function run(seed: number): Promise<boolean> {
  const rng = new Rng(`upgrade ${seed}`);
  const drawn = drawSetup({ seed }, rng.fork("setup"));
  // Only some workloads adapt to any timeouts and to an old level.
  if (drawn.featureLevel === FEATURE_LEVEL_MAX) return false;
  const setup = { ...drawn, drills: [], strayId: null };
  const environment = new SimulatedEnvironment(setup, rng, null);
  const deps = { environment, setup, rng, progress: new ProgressChecker(() => environment.loop.nowMs) };
  const upgrade = new Upgrade({ ...deps, rng: rng.fork("machine") });
  playOldLeaders(environment.cluster.nodes, ["append"]);
  await runWorkloads(deps, [
    upgrade,
    new BystanderWorkload(deps),
    new KeysWorkload({ ...deps, rng: rng.fork("keys") }),
  ]);
  vi.restoreAllMocks();
  expect(environment.violations, `seed ${seed}`).toEqual([]);
  return upgrade.machines.some(({ commandsEndIndex }) => commandsEndIndex > 0);
}

afterEach(() => vi.restoreAllMocks());

test("a cluster that is upgraded under faults keeps each logged command once, and the state of most voters", async () => {
  const wanted = repeats(20, 300);
  let migrations = 0;
  for (let seed = 1; migrations < wanted && seed < 20 * wanted; seed += 1) migrations += Number(await run(seed));
  expect(migrations).toBe(wanted);
});
