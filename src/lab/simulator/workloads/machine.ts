/**
 * Clients send commands to a typed state machine without waiting in between. Each must be applied in its order, and on
 * one state only, on which a leader has tried it. Some overflow the stack on some states, and may be refused only
 * there. For others the validator returns a promise in the trial alone, as Zod does if only the leader lacks the stack.
 * These must never be applied.
 */
import type { Graft } from "../../../lib/client/graft.ts";
import { codeOf, isGraftError } from "../../../lib/errors.ts";
import { defineMachine } from "../../../lib/store/machine/definition.ts";
import { TypedMachine } from "../../../lib/store/machine/typed-machine.ts";
import { times } from "../../workload/greedy/load-client.ts";
import { Loops, type Workload, type WorkloadDeps } from "./workload.ts";

/** A fragile command overflows the stack if the count is a multiple of this. */
const PERIOD = 4;

const pages = (items: number, size: number): number => (items <= 0 ? 0 : 1 + pages(items - size, size));

type OnRun = (id: number, count: number) => void;

interface Input {
  readonly id: number;
  readonly isFragile?: boolean;
  readonly isPromised?: boolean;
}

const counter = (onRun: OnRun, isApplying: () => boolean) =>
  defineMachine({
    initial: () => ({ count: 0 }),
    schemas: {
      next: {
        "~standard": {
          validate(input: unknown) {
            const result = { value: input as Input };
            return result.value.isPromised && !isApplying() ? Promise.resolve(result) : result;
          },
        },
      },
    },
    commands: {
      next(state, { id, isFragile }: Input) {
        if (isFragile) pages(1, state.count % PERIOD);
        onRun(id, state.count);
        return ++state.count;
      },
    },
    queries: { count: ({ count }) => count },
  });

/** Reports trials and applied commands separately. */
class ObservedCounter extends TypedMachine {
  #isApplying = false;

  constructor(onTried: OnRun, onApplied: OnRun) {
    super(
      counter(
        (id, count) => (this.#isApplying ? onApplied : onTried)(id, count),
        () => this.#isApplying,
      ),
    );
  }

  override apply(command: Uint8Array): Uint8Array {
    this.#isApplying = true;
    const result = super.apply(command);
    this.#isApplying = false;
    return result;
  }
}

/**
 * Whether a pipeline can have had these results, where null is a refusal, while the count went
 * from `before` to `after`.
 */
export function isPossible(before: number, results: readonly (number | null)[], after: number): boolean {
  let count = before;
  for (const result of results) {
    if (result !== null && result <= count) return false;
    count = result ?? Math.ceil(count / PERIOD) * PERIOD;
  }
  return count <= after;
}

export class MachineWorkload extends Loops implements Workload {
  readonly forbidsRollback = true;
  #ids = 0;
  /** The highest count that a client has read. */
  #count = 0;

  constructor(deps: WorkloadDeps) {
    super(deps);
    const trials = new Set<string>();
    const states = new Map<number, number>();
    const onTried: OnRun = (id, count) => trials.add(`${id} ${count}`);
    const onApplied: OnRun = (id, count) => {
      const first = states.get(id) ?? count;
      if (first !== count) this.#report(`command ${id} was applied on the states ${first} and ${count}`);
      if (!trials.has(`${id} ${count}`)) this.#report(`command ${id} was applied on the untried state ${count}`);
      states.set(id, count);
    };
    for (const node of deps.environment.cluster.nodes)
      node.createStateMachine = () => new ObservedCounter(onTried, onApplied);
  }

  start(): void {
    const { environment, setup, rng } = this.deps;
    const pauseMs = (): number => Math.max(300, setup.timing.electionTimeoutMaxMs) * rng.scaled(0.3, 4);
    for (const graft of [environment.connect("m1"), environment.connect("m2")])
      void this.repeat("a pipeline of commands", () => this.#pipeline(graft), pauseMs);
  }

  async #pipeline(graft: Graft): Promise<void> {
    const { rng } = this.deps;
    const { commands, queries } = graft.machine<ReturnType<typeof counter>>();
    const next = (isFragile: boolean): Promise<number | null> =>
      commands.next({ id: ++this.#ids, isFragile }).catch((error: unknown) => {
        if (isFragile && codeOf(error) === "INVALID_REQUEST") return null;
        throw error;
      });
    const promised = (): Promise<unknown> =>
      commands.next({ id: ++this.#ids, isPromised: true }).catch((error: unknown) => {
        if (!isGraftError(error) || error.code !== "MACHINE_REJECTED") throw error;
        if (error.values.cause !== "async") this.#report(`a promised validation was reported as: ${error.message}`);
      });
    const before = this.#count;
    const [, results] = await Promise.all([
      rng.chance(0.3) ? promised() : null,
      Promise.all(times(2 + rng.below(3), () => next(rng.chance(0.4)))),
    ]);
    const after = await queries.count();
    this.#count = Math.max(this.#count, after);
    if (!isPossible(before, results, after))
      this.#report(`after the count ${before}, commands returned ${JSON.stringify(results)}, and a query ${after}`);
  }

  #report(message: string): void {
    this.deps.environment.report("machine", message);
  }
}
