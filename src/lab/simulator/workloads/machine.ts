/**
 * Clients send commands to a typed state machine without waiting in between. Each must be applied in its order, once,
 * and on the state on which a leader has run it. Some overflow the stack on some states, and may be refused only there.
 * For others the validator returns a promise, as Zod does when it lacks the stack. These must never be applied.
 *
 * Each start of a node brings another version of the handler and of `initial`, and no two runs give the same state.
 * The nodes have different limits for plain containers, so this small state is held in trees on some of them.
 * Some commands have an outcome that is large enough to count in the leader's window for outcomes. Live queries follow
 * the count (`live-counts.ts`).
 */
import type { Graft } from "../../../lib/client/graft.ts";
import { codeOf, isGraftError } from "../../../lib/errors.ts";
import type { Index } from "../../../lib/raft/core/types.ts";
import { defineMachine } from "../../../lib/service/typed-machine/definition.ts";
import type { OutcomeRun } from "../../../lib/service/typed-machine/outcomes.ts";
import { Containers } from "../../../lib/service/typed-machine/state/containers.ts";
import { TypedMachine } from "../../../lib/service/typed-machine/typed-machine.ts";
import { times } from "../../workload/greedy/load-client.ts";
import { LiveCounts } from "./live-counts.ts";
import { Loops, type Workload, type WorkloadDeps } from "./workload.ts";

/** A fragile command overflows the stack if the count is a multiple of this. */
const PERIOD = 4;
const RECENT_MAX = 5;
/** The most items of a plain container, for each version in turn. Undefined stands for the default. */
const PLAIN_ITEMS_LIMITS = [0, 3, undefined];
/** The chance that the leader counts on an outcome which never takes effect. */
const WRONG_FORECAST_CHANCE = 0.1;
/** The term of such an outcome. With a term that has had a leader, its id could equal that of a logged outcome. */
const UNREACHED_TERM = Number.MAX_SAFE_INTEGER;

const LARGE_CHANCE = 0.2;
/** Much larger results would be a load, for which the checks of progress in a mixed seed do not allow. */
const LARGE_RESULT = "x".repeat(400);

const pages = (items: number, size: number): number => (items <= 0 ? 0 : 1 + pages(items - size, size));

/** An object lists its numeric keys first, so the ids give both kinds. */
const keyOf = (id: number): string => (id % 2 === 0 ? `${id}` : `c${id}`);

interface Input {
  readonly id: number;
  readonly isFragile?: boolean;
  readonly isPromised?: boolean;
}

interface State {
  /** The version of the node whose `initial` has become the first outcome. */
  readonly founder: number;
  count: number;
  /** The ids of the last commands, and a stamp of the run of each. */
  readonly recent: number[];
  readonly stamps: Record<string, string>;
}

/** What the handler and `initial` know of the node that runs them. */
interface HandlerHost {
  readonly version: number;
  stamp(): string;
  ran(state: State): void;
}

const counter = (host: HandlerHost) =>
  defineMachine({
    initial: (): State => ({ founder: host.version, count: 0, recent: [], stamps: {} }),
    schemas: {
      next: {
        "~standard": {
          validate(input: unknown) {
            const result = { value: input as Input };
            return result.value.isPromised ? Promise.resolve(result) : result;
          },
        },
      },
    },
    commands: {
      next(state, { id, isFragile }: Input) {
        if (isFragile) pages(1, state.count % PERIOD);
        state.count += 1;
        state.stamps[keyOf(id)] = host.stamp();
        if (state.recent.push(id) > RECENT_MAX) delete state.stamps[keyOf(state.recent.shift() ?? 0)];
        host.ran(state);
        return state.count;
      },
      large: () => LARGE_RESULT,
    },
    queries: { count: ({ count }) => count, founder: ({ founder }) => founder },
  });

interface Observer {
  /** A leader's handler has left this state. */
  tried(state: State): void;
  applied(before: State, after: State): void;
  isForecastWrong(): boolean;
}

/** Reports the leader's runs and the applied commands separately. */
class ObservedCounter extends TypedMachine {
  readonly #observer: Observer;

  constructor(version: number, observer: Observer) {
    let runs = 0;
    const containers = new Containers(PLAIN_ITEMS_LIMITS[version % PLAIN_ITEMS_LIMITS.length]);
    super(counter({ version, stamp: () => `${version}.${++runs}`, ran: observer.tried }), containers);
    this.#observer = observer;
  }

  override applyOutcome(outcome: Uint8Array, index: Index): Uint8Array {
    const stateNow = (): State => JSON.parse(JSON.stringify(this.state));
    const before = this.hasOutcomes ? stateNow() : null;
    const result = super.applyOutcome(outcome, index);
    const after = stateNow();
    if (before !== null && JSON.stringify(after) !== JSON.stringify(before)) this.#observer.applied(before, after);
    return result;
  }

  /**
   * A leader's forecast is wrong if a session that it counts on reaches a limit. That is too rare for the seeds, so
   * this run sometimes moves on by an outcome that it then does not log.
   */
  override beginRun(): OutcomeRun {
    const run = super.beginRun();
    return {
      run: (command) => {
        const outcome = run.run(command);
        if ("problem" in outcome || !this.#observer.isForecastWrong()) return outcome;
        run.append(outcome, UNREACHED_TERM);
        const stale = run.run(command);
        // A refusal is confirmed without an outcome, so it must not rest on the state that was made up here.
        return "problem" in stale ? run.rejectAsSlow("") : stale;
      },
      rejectAsSlow: (reason) => run.rejectAsSlow(reason),
      fits: (outcome) => run.fits(outcome),
      append: (outcome, term) => run.append(outcome, term),
    };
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
  /** The highest count that a node has applied. */
  #appliedCount = 0;
  #founder: number | null = null;
  #liveCounts: LiveCounts | null = null;

  constructor(deps: WorkloadDeps) {
    super(deps);
    const tried = new Set<string>();
    const counts = new Map<number, number>();
    const forecastRng = deps.rng.fork("forecast");
    const observer: Observer = {
      tried: (state) => tried.add(JSON.stringify(state)),
      applied: (before, after) => {
        const id = after.recent.at(-1) ?? 0;
        const first = counts.get(id) ?? before.count;
        counts.set(id, before.count);
        this.#appliedCount = Math.max(this.#appliedCount, after.count);
        if (first !== before.count)
          this.#report(`command ${id} was applied on the states ${first} and ${before.count}`);
        if (after.count !== before.count + 1 || !tried.has(JSON.stringify(after)))
          this.#report(`command ${id} was applied on the untried state ${before.count}`);
      },
      isForecastWrong: () => forecastRng.chance(WRONG_FORECAST_CHANCE),
    };
    let version = 0;
    for (const node of deps.environment.cluster.nodes)
      node.createStateMachine = () => new ObservedCounter(++version, observer);
  }

  start(): void {
    const { environment, setup, rng } = this.deps;
    const pauseMs = (): number => Math.max(300, setup.timing.electionTimeoutMaxMs) * rng.scaled(0.3, 4);
    for (const graft of [environment.connect("m1"), environment.connect("m2")])
      void this.repeat("a pipeline of commands", () => this.#pipeline(graft), pauseMs);
    const reader = environment.connect("m3");
    void this.repeat("a stale query", () => this.#checkFounder(reader), pauseMs);
    const { watch } = reader.machine<ReturnType<typeof counter>>();
    this.#liveCounts = new LiveCounts({
      environment,
      rng: rng.fork("live"),
      watch: (signal) => watch.count(undefined, { signal }),
      knownCount: () => this.#count,
    });
  }

  override unfinished(): string | null {
    return super.unfinished() ?? this.#liveCounts?.behind(this.#appliedCount) ?? null;
  }

  check(): void {
    this.#liveCounts?.stop();
  }

  async #checkFounder(graft: Graft): Promise<void> {
    const { queries } = graft.machine<ReturnType<typeof counter>>();
    const founder = await queries.founder(undefined, { consistency: "stale" });
    this.#founder ??= founder;
    if (founder !== this.#founder) this.#report(`queries saw the initial states ${this.#founder} and ${founder}`);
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
    const [, , results] = await Promise.all([
      rng.chance(LARGE_CHANCE) ? commands.large() : null,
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
