/**
 * Checks whether a history is linearizable (Herlihy and Wing, 1990).
 *
 * The answer is exact. A history is linearizable if its operations can be put in one order in which each takes effect
 * between its call and its response and produces the observed response. Operations with an unknown outcome may be
 * omitted.
 *
 * The search is that of Wing and Gong (1993) with Lowe's memoization (2017). At each step, any operation that was
 * called before the earliest unplaced response may come next. Each pair of a set of placed operations and a resulting
 * state is tried once. Keys are independent and linearizability is local, so each key is searched separately.
 * `key-problem.ts` says how unknown outcomes become steps and spares. A search point dominates another that made the
 * same progress and spent at least as many spares of each kind.
 *
 * A read-only step that may come next and fits the state is placed at once, and no alternative is tried. Otherwise the
 * search would try every subset of the concurrent reads. The rule cannot accept a wrong history, because it makes only
 * moves that were allowed anyway. It cannot reject a right one either. Take any valid order of the unplaced steps, and
 * move the read-only step to its front:
 * - The step is allowed there, because no unplaced step returned before its call, and its outcome fits the state.
 * - It changes the state neither there nor in its old place, so every other step and spare meets the same state as
 *   before. This is why the step must be read-only in every state. An unknown delete is not, even if the key is absent.
 * - The others keep their order, and none has to precede the moved step, so the order still respects real time.
 *
 * A correct store assigns revisions in execution order, so a first search tries only the orders that follow them. An
 * order that it finds is valid like any other. If it finds none, a second search tries all orders, and only that one
 * rejects a history. So the verdict does not depend on the order of the revisions, but the time does: a violation
 * among many concurrent writes can take exponential time. The search never gives up, because a history without a
 * verdict must not pass.
 */

import { writeToStderr } from "../../lib/platform/stderr.ts";
import { groupedBy } from "./coordination/events.ts";
import { type Call, type KvOperation, operationText } from "./history.ts";
import {
  after,
  afterSpare,
  isReadOnly,
  type KeyProblem,
  type KeyStep,
  keyProblemOf,
  type State,
} from "./key-problem.ts";

/**
 * A search is long once it has made this many more moves than its key has steps. Moves are counted because a simulation
 * must not read the real clock.
 */
const LONG_SEARCH_MOVES = 50_000;

/** It is called in the middle of a search, which blocks the event loop, so it must not defer its output. */
export type OnLongSearch = (key: string) => void;

const logLongSearch: OnLongSearch = (key) =>
  writeToStderr(`graft: still checking whether the operations on ${key} are linearizable; this can take very long`);

/**
 * Returns null if the history is linearizable. Otherwise names the key and describes how far the search got.
 * `onLongSearch` is called at most once for each key.
 */
export function linearizabilityViolation(
  operations: readonly KvOperation[],
  onLongSearch: OnLongSearch = logLongSearch,
): string | null {
  for (const [key, ofKey] of groupedBy(operations.filter(isRelevant), ({ key }) => key)) {
    const problem = keyProblemOf(ofKey);
    let moves = 0;
    const onMove = (): void => {
      moves += 1;
      if (moves === problem.steps.length + LONG_SEARCH_MOVES) onLongSearch(key);
    };
    if (search(problem, inRevisionOrder, onMove) === null) continue;
    const stuck = search(problem, inAnyOrder, onMove);
    if (stuck !== null)
      return `no order of the operations on ${key} explains their results:\n${explain(problem.steps, stuck)}`;
  }
  return null;
}

function isRelevant({ isStale, call, outcome }: KvOperation): boolean {
  if (isStale || outcome.type === "refused") return false;
  return call.type !== "get" || outcome.type !== "unknown";
}

/** Returns those of the pending steps that a search tries next, the likeliest first. */
type ChooseSteps = (pending: readonly KeyStep[]) => KeyStep[];

const inAnyOrder: ChooseSteps = (pending) => pending.toSorted((a, b) => a.likely - b.likely);

/** A step without a revision may belong anywhere. */
const inRevisionOrder: ChooseSteps = (pending) => {
  const sorted = inAnyOrder(pending);
  return sorted.filter(({ likely }) => likely === sorted[0]?.likely || likely === Number.POSITIVE_INFINITY);
};

/** A point of the search: the placed steps and the resulting state. */
interface Point {
  /** The number of steps that were called before the earliest unplaced response. No later step is placed. */
  readonly called: number;
  /** Those of them that are not placed, in the order of their calls. Each may come next. */
  readonly pending: readonly KeyStep[];
  /** The number of spares spent of each kind. */
  readonly spent: readonly number[];
  readonly state: State;
}

/** Returns null if an order exists. Otherwise returns the point with the most placed steps. */
function search(problem: KeyProblem, choose: ChooseSteps, onMove: () => void): Point | null {
  const tried = new Tried();
  const start = withNextCalls(problem, { called: 0, pending: [], spent: problem.spares.map(() => 0), state: null });
  /** For each point on the way to the current one, the successors that are left to try. */
  const path: Iterator<Point, void>[] = [[start].values()];
  let furthest = start;
  for (let untried = path.at(-1); untried !== undefined; untried = path.at(-1)) {
    const next = untried.next();
    if (next.done) {
      path.pop();
      continue;
    }
    onMove();
    const point = withReadsPlaced(problem, next.value);
    if (point.pending.length === 0) return null;
    if (placed(point) > placed(furthest)) furthest = point;
    if (tried.isNew(point)) path.push(successors(problem, point, choose(point.pending)));
  }
  return furthest;
}

const placed = ({ called, pending }: Point): number => called - pending.length;

/** The points that need not be explored again. */
class Tried {
  /** The spent counts for each set of steps and state. Counts that are dominated by smaller ones are dropped. */
  readonly #spent = new Map<string, (readonly number[])[]>();

  isNew({ called, pending, spent, state }: Point): boolean {
    const key = `${called}:${pending.map(({ id }) => id).join()}:${state ?? ""}:${state === null}`;
    const others = this.#spent.get(key) ?? [];
    if (others.some((other) => isWithin(other, spent))) return false;
    this.#spent.set(key, [...others.filter((other) => !isWithin(spent, other)), spent]);
    return true;
  }
}

const isWithin = (a: readonly number[], b: readonly number[]): boolean => a.every((count, at) => count <= (b[at] ?? 0));

/** Places the read-only steps that fit the state, including those that may come next only once others are placed. */
function withReadsPlaced(problem: KeyProblem, from: Point): Point {
  let point = from;
  for (;;) {
    const { state } = point;
    const pending = point.pending.filter((step) => !(isReadOnly(step) && after(state, step, problem) !== undefined));
    if (pending.length === point.pending.length) return point;
    point = withNextCalls(problem, { ...point, pending });
  }
}

/** Yields the points after each of `steps`, and then those after a spare. Most of them are never asked for. */
function* successors(problem: KeyProblem, point: Point, steps: readonly KeyStep[]): Generator<Point, void> {
  for (const step of steps) {
    const state = after(point.state, step, problem);
    if (state === undefined) continue;
    yield withNextCalls(problem, { ...point, pending: point.pending.filter((other) => other !== step), state });
  }
  yield* spending(problem, point);
}

/** Adds the steps that may come next now that others are placed. */
function withNextCalls({ steps }: KeyProblem, point: Point): Point {
  const pending = [...point.pending];
  let { called } = point;
  let endMs = firstEndMs(pending);
  for (let step = steps[called]; step !== undefined && step.startMs <= endMs; step = steps[++called]) {
    pending.push(step);
    endMs = Math.min(endMs, step.endMs);
  }
  return { ...point, called, pending };
}

const firstEndMs = (steps: readonly KeyStep[]): number =>
  steps.reduce((first, { endMs }) => Math.min(first, endMs), Number.POSITIVE_INFINITY);

/** For each kind of spare, only the earliest unspent one needs to be tried. */
function* spending(problem: KeyProblem, point: Point): Generator<Point, void> {
  const { spent } = point;
  const endMs = firstEndMs(point.pending);
  for (const [kind, { call, startsMs }] of problem.spares.entries()) {
    const startMs = startsMs[spent[kind] ?? 0] ?? Number.POSITIVE_INFINITY;
    const state = startMs <= endMs ? afterSpare(point.state, call, problem) : undefined;
    if (state !== undefined) yield { ...point, spent: isForGood(call) ? spent : oneMore(spent, kind), state };
  }
}

/**
 * The value that such a cas replaces is written once and never returns, so saving the spare for later gains nothing.
 */
const isForGood = (call: Call): boolean => call.type === "cas" && call.expected !== null;

const oneMore = (counts: readonly number[], at: number): number[] =>
  counts.map((count, place) => (place === at ? count + 1 : count));

const SHOWN = 12;

function explain(steps: readonly KeyStep[], { called, pending, state }: Point): string {
  const first = steps.findIndex((step) => pending.includes(step));
  const textOf = ({ operation }: KeyStep): string => operationText(operation);
  return [
    ...steps.slice(Math.max(0, first - 4), first).map(textOf),
    `... the key holds ${state ?? "nothing"}, and none of these can come next:`,
    ...[...pending, ...steps.slice(called)].slice(0, SHOWN).map(textOf),
  ].join("\n");
}
