/** A simulated cluster with a typed state machine whose queries are counted, and cost the leader time. */
import { expect } from "vitest";
import { COST_MS } from "../../../../src/lab/simulator/environment/host.ts";
import { defineMachine } from "../../../../src/lib/service/typed-machine/definition.ts";
import { TypedMachine } from "../../../../src/lib/service/typed-machine/typed-machine.ts";
import { Simulation } from "../simulated.ts";

const hallsOn = (node: string, onQuery: () => void) => {
  const counted = (query) => (state, input?) => {
    onQuery();
    return query(state, input);
  };
  return defineMachine({
    initial: () => ({ count: 0, halls: { a: [], b: [] } as Record<string, number[]> }),
    commands: {
      book(state, hall: string) {
        state.halls[hall].push(++state.count);
        return state.count;
      },
      drop: (state, hall: string) => void delete state.halls[hall],
      nothing() {},
    },
    queries: {
      seats: counted(({ halls }, hall) => [...halls[hall]]),
      /** Takes any input, so that there can be many different queries. */
      count: counted(({ count }) => count),
      large: counted(() => "x".repeat(50_000)),
      absent: counted(({ count }) => (count % 2 === 0 ? undefined : null)),
      node: counted(() => node),
    },
  });
};

export class Halls extends Simulation {
  /** The number of queries that have run. */
  runs = 0;
  /** The time that each query costs the leader. */
  queryMs = 0;

  constructor() {
    super("cluster of 3", 1);
    Object.assign(this.environment.surroundings, { cpuFactor: 1 });
    for (const node of this.nodes) {
      const onQuery = () => {
        this.runs += 1;
        node.host.work(0, this.queryMs / COST_MS.key);
      };
      node.createStateMachine = () => new TypedMachine(hallsOn(node.id, onQuery));
    }
  }

  /** Returns a new client, together with the methods of its state machine. */
  hall(options?: Parameters<Simulation["client"]>[0]) {
    const client = this.client(options);
    return { client, ...client.machine<ReturnType<typeof hallsOn>>() };
  }
}

/** Makes a test function that runs `body` on a new cluster whose state machine has started. */
export const withHalls = (body: (sim: Halls) => Promise<void>) => async () => {
  const sim = new Halls();
  await sim.environment.form();
  let isOver = false;
  const outcome = sim
    .leader()
    .then(() => sim.hall().commands.nothing())
    .then(() => body(sim));
  void Promise.allSettled([outcome]).then(() => {
    isOver = true;
  });
  await sim.environment.pass(600_000, () => isOver);
  expect([isOver, sim.environment.violations]).toEqual([true, []]);
  await outcome;
};

/** Consumes a live query. `end` becomes "done", or the error that the iteration has thrown. */
export function consume(results: AsyncIterable<unknown>) {
  const seen = { results: [], end: null };
  (async () => {
    for await (const result of results) seen.results.push(result);
    return "done";
  })()
    .catch((error) => error)
    .then((end) => Object.assign(seen, { end }));
  return seen;
}
