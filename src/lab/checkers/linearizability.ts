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
 *
 * These optimizations keep the search fast when many outcomes are unknown:
 * - Values are unique. If the value of an unknown write was read, the write took effect before that read returned, and
 *   gets the read's end time.
 * - An unknown write whose value was never observed is a "spare". A spare may be placed at any time after its call, or
 *   never. Spares of one kind are interchangeable, so only the number spent matters, and a search point dominates
 *   another that made the same progress and spent at least as many of each kind.
 * - If no operation on a key met an unexplained revision, spares that write a value explain nothing and are dropped.
 * - A correct store assigns revisions in execution order, so revisions decide what is tried first. The verdict does not
 *   depend on that order.
 */

import { groupedBy } from "./coordination/events.ts";
import { type Call, type KvOperation, type KvOutcome, operationText } from "./history.ts";

/** The value of a key, or null if the key is absent. */
type State = string | null;

interface Step {
  readonly operation: KvOperation;
  readonly startMs: number;
  readonly endMs: number;
  /**
   * The state that the operation found, judging by the returned revision. undefined if the outcome does not reveal it.
   */
  readonly met: State | undefined;
  /** The operation's likely position in the order. */
  readonly likely: number;
}

/** Interchangeable writes that need not have taken effect. */
interface Spares {
  readonly call: Call;
  /** The call times, in ascending order. */
  readonly startsMs: readonly number[];
}

/** The search problem for one key. */
interface KeyProblem {
  /** The operations that must be placed, sorted by start time. */
  readonly steps: readonly Step[];
  readonly spares: readonly Spares[];
  /** Returns whether some client learned the revision of `value`. */
  readonly isKnown: (value: string) => boolean;
  /** Returns whether some cas reported that `value` was not the current value. */
  readonly isDenied: (value: string) => boolean;
}

/** Returns null if the history is linearizable. Otherwise names the key and describes how far the search got. */
export function linearizabilityViolation(operations: readonly KvOperation[]): string | null {
  for (const [key, ofKey] of groupedBy(operations.filter(isRelevant), ({ key }) => key)) {
    const problem = problemOf(ofKey);
    const stuck = search(problem);
    if (stuck !== null)
      return `no order of the operations on ${key} explains their results:\n${explain(problem.steps, stuck)}`;
  }
  return null;
}

function isRelevant({ isStale, call, outcome }: KvOperation): boolean {
  if (isStale || outcome.type === "refused") return false;
  return call.type !== "get" || outcome.type !== "unknown";
}

function problemOf(operations: readonly KvOperation[]): KeyProblem {
  const seenAtMs = firstSightings(operations);
  const values = valuesByRevision(operations);
  const known = new Set(values.values());
  const denied = new Set(operations.flatMap(({ call, outcome }) => deniedBy(call, outcome)));
  const steps: Step[] = [];
  const spare: KvOperation[] = [];
  for (const operation of operations) {
    const { startMs, outcome, call } = operation;
    const seenMs = "value" in call ? seenAtMs.get(call.value) : undefined;
    const isSpare = outcome.type === "unknown" && seenMs === undefined;
    const endMs = outcome.type === "unknown" && seenMs !== undefined ? seenMs : operation.endMs;
    const met = whatWasMet(operation, values);
    if (isSpare) spare.push(operation);
    else steps.push({ operation, startMs, endMs, met, likely: likelyPlace(operation) });
  }
  const isUnexplained = steps.some(({ met }) => met === UNSEEN);
  const isDenied = (value: string): boolean => denied.has(value);
  const useful = spare.filter(({ call }) => isUnexplained || !("value" in call));
  return {
    steps: steps.sort((a, b) => a.startMs - b.startMs),
    spares: sparesOf(useful, isDenied),
    isKnown: (value) => known.has(value),
    isDenied,
  };
}

const deniedBy = (call: Call, outcome: KvOutcome): string[] =>
  call.type === "cas" && call.expected !== null && outcome.type === "conflict" ? [call.expected] : [];

function sparesOf(operations: readonly KvOperation[], isDenied: (value: string) => boolean): Spares[] {
  const kinds = new Map<string, { call: Call; startsMs: number[] }>();
  for (const { call, startMs } of operations) {
    const replaces = call.type === "cas" ? `:${call.expected}` : "";
    const shows = "value" in call && isDenied(call.value) ? `>${call.value}` : "";
    const kind = `${call.type}${replaces}${shows}`;
    const spares = kinds.get(kind) ?? { call, startsMs: [] };
    spares.startsMs.push(startMs);
    kinds.set(kind, spares);
  }
  for (const { startsMs } of kinds.values()) startsMs.sort((a, b) => a - b);
  return [...kinds.values()];
}

/** Returns, for each value, the end time of the first operation that proves that the value was written. */
function firstSightings(operations: readonly KvOperation[]): Map<string, number> {
  const sightings = new Map<string, number>();
  const swaps = new Map(operations.flatMap(({ call }) => (call.type === "cas" ? [[call.value, call.expected]] : [])));
  /** Observing a value that a cas wrote also proves the value that the cas replaced. */
  const see = (value: string | null, endMs: number): void => {
    for (let shown = value; shown !== null && endMs < (sightings.get(shown) ?? Number.POSITIVE_INFINITY); ) {
      sightings.set(shown, endMs);
      shown = swaps.get(shown) ?? null;
    }
  };
  for (const { call, outcome, endMs } of operations) {
    if (outcome.type === "read") see(outcome.value, endMs);
    if (call.type === "cas" && outcome.type === "done") see(call.expected, endMs);
  }
  return sightings;
}

/** Returns the values whose revisions some client learned. */
function valuesByRevision(operations: readonly KvOperation[]): Map<number, string> {
  const values = new Map<number, string>();
  for (const { call, outcome } of operations) {
    if (outcome.type === "read" && outcome.revision !== null && outcome.value !== null)
      values.set(outcome.revision, outcome.value);
    if (outcome.type === "done" && "value" in call && outcome.revision !== null)
      values.set(outcome.revision, call.value);
  }
  return values;
}

/** Represents any value that no client read and whose revision no client learned. No client writes this string. */
const UNSEEN = "\0unseen";

function whatWasMet({ call, outcome }: KvOperation, values: ReadonlyMap<number, string>): State | undefined {
  const revealsState = outcome.type === "conflict" || (call.type === "delete" && outcome.type === "done");
  if (!revealsState) return undefined;
  return outcome.revision === null ? null : (values.get(outcome.revision) ?? UNSEEN);
}

function likelyPlace({ call, outcome }: KvOperation): number {
  if (outcome.type === "unknown" || outcome.type === "refused") return Number.POSITIVE_INFINITY;
  const revision = outcome.revision ?? 0;
  return outcome.type === "done" && "value" in call ? revision : revision + 0.5;
}

/** Returns the state after the step, or undefined if the step's outcome is impossible in `state`. */
function after(state: State, { operation, met }: Step, { isKnown }: KeyProblem): State | undefined {
  const { call, outcome } = operation;
  if (!agrees(state, met, isKnown)) return undefined;
  switch (call.type) {
    case "get":
      return outcome.type === "read" && outcome.value === state ? state : undefined;
    case "put":
      return call.value;
    case "delete":
      return null;
    case "cas":
      if (outcome.type === "conflict") return state === call.expected ? undefined : state;
      return state === call.expected ? call.value : undefined;
  }
}

function agrees(state: State, met: State | undefined, isKnown: (value: string) => boolean): boolean {
  if (met === undefined) return true;
  return met === UNSEEN ? state !== null && !isKnown(state) : state === met;
}

/** Returns the state after a spare write, or undefined if the write would change nothing. */
function afterSpare(state: State, call: Call, { isDenied }: KeyProblem): State | undefined {
  if (call.type === "delete") return state === null ? undefined : null;
  if (call.type === "get" || (call.type === "cas" && state !== call.expected)) return undefined;
  return isDenied(call.value) ? call.value : UNSEEN;
}

/** A point of the search: the placed steps and the resulting state. */
interface Point {
  /** All steps before this index are placed. */
  readonly first: number;
  /** The placed steps after `first`, in ascending order. */
  readonly ahead: readonly number[];
  /** The number of spares spent of each kind. */
  readonly spent: readonly number[];
  readonly state: State;
}

/** Returns null if an order exists. Otherwise returns the point with the most placed steps. */
function search(problem: KeyProblem): Point | null {
  const tried = new Tried();
  const start: Point = { first: 0, ahead: [], spent: problem.spares.map(() => 0), state: null };
  const open: Point[] = [start];
  let furthest = start;
  for (let point = open.pop(); point !== undefined; point = open.pop()) {
    if (point.first === problem.steps.length) return null;
    if (placed(point) > placed(furthest)) furthest = point;
    open.push(...successors(problem, point).filter((one) => tried.isNew(one)));
  }
  return furthest;
}

const placed = ({ first, ahead }: Point): number => first + ahead.length;

/** The points that need not be explored again. */
class Tried {
  /** The spent counts for each set of steps and state. Counts that are dominated by smaller ones are dropped. */
  readonly #spent = new Map<string, (readonly number[])[]>();

  isNew({ first, ahead, spent, state }: Point): boolean {
    const key = `${first}:${ahead.join()}:${state ?? ""}:${state === null}`;
    const others = this.#spent.get(key) ?? [];
    if (others.some((other) => isWithin(other, spent))) return false;
    this.#spent.set(key, [...others.filter((other) => !isWithin(spent, other)), spent]);
    return true;
  }
}

const isWithin = (a: readonly number[], b: readonly number[]): boolean => a.every((count, at) => count <= (b[at] ?? 0));

/**
 * The last successor is tried first, so the likeliest step comes last and spares are tried only when no step succeeds.
 */
function successors(problem: KeyProblem, point: Point): Point[] {
  const { steps } = problem;
  const candidates: number[] = [];
  let firstEndMs = Number.POSITIVE_INFINITY;
  for (let at = point.first; at < steps.length; at++) {
    const step = steps[at];
    if (step === undefined || step.startMs > firstEndMs) break;
    if (point.ahead.includes(at)) continue;
    candidates.push(at);
    firstEndMs = Math.min(firstEndMs, step.endMs);
  }
  const likely = (at: number): number => steps[at]?.likely ?? 0;
  const next = candidates
    .filter((at) => (steps[at]?.startMs ?? 0) <= firstEndMs)
    .sort((a, b) => likely(b) - likely(a))
    .flatMap((at) => {
      const step = steps[at];
      const state = step === undefined ? undefined : after(point.state, step, problem);
      return state === undefined ? [] : [placing(point, at, state)];
    });
  return [...spending(problem, point, firstEndMs), ...next];
}

function placing({ first, ahead, spent }: Point, at: number, state: State): Point {
  const all = [...ahead, at].sort((a, b) => a - b);
  let next = first;
  while (all[next - first] === next) next += 1;
  return { first: next, ahead: all.slice(next - first), spent, state };
}

/** For each kind of spare, only the earliest unspent one needs to be tried. */
function spending(problem: KeyProblem, { first, ahead, spent, state: before }: Point, firstEndMs: number): Point[] {
  return problem.spares.flatMap(({ call, startsMs }, kind) => {
    const startMs = startsMs[spent[kind] ?? 0] ?? Number.POSITIVE_INFINITY;
    const state = startMs <= firstEndMs ? afterSpare(before, call, problem) : undefined;
    if (state === undefined) return [];
    return [{ first, ahead, spent: isForGood(call) ? spent : oneMore(spent, kind), state }];
  });
}

/**
 * The value that such a cas replaces is written once and never returns, so saving the spare for later gains nothing.
 */
const isForGood = (call: Call): boolean => call.type === "cas" && call.expected !== null;

const oneMore = (counts: readonly number[], at: number): number[] =>
  counts.map((count, place) => (place === at ? count + 1 : count));

const SHOWN = 12;

function explain(steps: readonly Step[], { first, ahead, state }: Point): string {
  const rest = steps.flatMap((step, at) => (at >= first && !ahead.includes(at) ? [operationText(step.operation)] : []));
  const before = steps.slice(Math.max(0, first - 4), first).map(({ operation }) => operationText(operation));
  return [
    ...before,
    `... the key holds ${state ?? "nothing"}, and none of these can come next:`,
    ...rest.slice(0, SHOWN),
  ].join("\n");
}
