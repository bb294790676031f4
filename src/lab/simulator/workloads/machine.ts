/** Clients send commands to a typed state machine without waiting in between. Each must run on one state only, and in its order. */
import type { MachineClient } from "../../../lib/client/machine.ts";
import { defineMachine } from "../../../lib/store/machine/definition.ts";
import { TypedMachine } from "../../../lib/store/machine/typed-machine.ts";
import { times } from "../../greedy/load-client.ts";
import { Loops, type Workload, type WorkloadDeps } from "../workload.ts";

const counter = (onRun: (id: number, count: number) => void) =>
  defineMachine({
    initial: () => ({ count: 0 }),
    commands: {
      next(state, id: number) {
        onRun(id, state.count);
        return ++state.count;
      },
    },
    queries: { count: ({ count }) => count },
  });

export class MachineWorkload extends Loops implements Workload {
  readonly forbidsRollback = true;
  #ids = 0;

  constructor(deps: WorkloadDeps) {
    super(deps);
    const states = new Map<number, number>();
    const definition = counter((id, count) => {
      const first = states.get(id) ?? count;
      if (first !== count) deps.environment.report("machine", `command ${id} ran on the states ${first} and ${count}`);
      states.set(id, count);
    });
    for (const node of deps.environment.cluster.nodes) node.createStateMachine = () => new TypedMachine(definition);
  }

  start(): void {
    const { environment, setup, rng } = this.deps;
    const pauseMs = (): number => Math.max(300, setup.timing.electionTimeoutMaxMs) * rng.scaled(0.3, 4);
    for (const graft of [environment.connect("m1"), environment.connect("m2")])
      void this.repeat("a pipeline of commands", () => this.#pipeline(graft.machine()), pauseMs);
  }

  async #pipeline({ commands, queries }: MachineClient<ReturnType<typeof counter>>): Promise<void> {
    const counts = await Promise.all(times(2 + this.deps.rng.below(3), () => commands.next(++this.#ids)));
    const read = await queries.count();
    if (counts.some((count, at) => count > read || count <= (counts[at - 1] ?? 0)))
      this.deps.environment.report("machine", `commands returned ${counts.join(", ")}, and then a query ${read}`);
  }
}
