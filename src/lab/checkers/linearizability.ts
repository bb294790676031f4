/**
 * Whether a history could have come from one store that does one thing at a time (Herlihy and Wing, 1990).
 *
 * Law: the answer is exact. A history is linearizable if its operations can be put in one order such that each falls between
 * its call and its answer, and gives the answer that was got; operations of unknown outcome may be left out.
 *
 * The search is Wing and Gong's (1993) with Lowe's memory (2017): at each step any operation may come next that was called
 * before the earliest answer still to be placed; a set of placed operations with the state that it led to is tried once. Keys
 * do not know of each other, and linearizability is local, so each key is searched for itself.
 *
 * What makes it quick where many outcomes are unknown: values are unique, so a write of unknown outcome whose value was read
 * took effect before that read was answered, and gets that end. One whose value nobody saw is spare: it need not be placed, may
 * be for ever after its call, and does the same as any other of its kind, so that only how many were spent counts; and who has
 * come as far with no more of any kind can do all that is left (on a key where nobody met a revision that nobody can explain,
 * spare writes of a value explain nothing, and are left out). And revisions, which a correct store gives out in its order, say
 * what to try first; the verdict does not rest on that.
 */
import { type Call, type KvOperation, type KvOutcome, operationText } from "./history.ts";

/** null: nothing is there. */
type State = string | null;

interface Step {
  readonly operation: KvOperation;
  readonly startMs: number;
  readonly endMs: number;
  /** What it met, by the revision that it was told; undefined: that says nothing of it. */
  readonly met: State | undefined;
  /** Its likely place in the order. */
  readonly likely: number;
}

/** Writes that do the same and need not have taken effect. */
interface Spares {
  readonly call: Call;
  /** When each was called, ascending. */
  readonly startsMs: readonly number[];
}

/** What is known of one key. */
interface KeyProblem {
  /** What must be placed, by its beginning. */
  readonly steps: readonly Step[];
  readonly spares: readonly Spares[];
  /** Whether somebody was told the revision of a value. */
  readonly isKnown: (value: string) => boolean;
  /** Whether somebody was told that this value is not there. */
  readonly isDenied: (value: string) => boolean;
}

/** null: linearizable. Otherwise the key, and how far the search came. */
export function linearizabilityViolation(operations: readonly KvOperation[]): string | null {
  for (const [key, ofKey] of byKey(operations)) {
    const problem = problemOf(ofKey);
    const stuck = search(problem);
    if (stuck !== null) return `no order explains what was read of ${key}:\n${explain(problem.steps, stuck)}`;
  }
  return null;
}

function byKey(operations: readonly KvOperation[]): Map<string, KvOperation[]> {
  const keys = new Map<string, KvOperation[]>();
  for (const operation of operations) {
    if (operation.isStale || operation.outcome.type === "refused") continue;
    if (operation.call.type === "get" && operation.outcome.type === "unknown") continue;
    const ofKey = keys.get(operation.key) ?? [];
    ofKey.push(operation);
    keys.set(operation.key, ofKey);
  }
  return keys;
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

/** When each value was surely there: the end of the first operation that shows it. */
function firstSightings(operations: readonly KvOperation[]): Map<string, number> {
  const sightings = new Map<string, number>();
  const swaps = new Map(operations.flatMap(({ call }) => (call.type === "cas" ? [[call.value, call.expected]] : [])));
  /** What shows a value that was swapped in shows the one that it was swapped for. */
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

/** Values whose revision somebody was told. */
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

/** Stands for any value that nobody read and whose revision nobody was told. No client writes it. */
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

/** What `step` leaves behind in `state`; undefined: it could not have been told what it was. */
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

/** What a spare write leaves behind; undefined: it would change nothing. */
function afterSpare(state: State, call: Call, { isDenied }: KeyProblem): State | undefined {
  if (call.type === "delete") return state === null ? undefined : null;
  if (call.type === "get" || (call.type === "cas" && state !== call.expected)) return undefined;
  return isDenied(call.value) ? call.value : UNSEEN;
}

/** A point of the search: what has been placed, and the state that it led to. */
interface Point {
  /** All steps before it are placed. */
  readonly first: number;
  /** Those behind `first` that are placed as well, ascending. */
  readonly ahead: readonly number[];
  /** How many of each kind of spare writes. */
  readonly spent: readonly number[];
  readonly state: State;
}

/** null: an order was found. Otherwise the point that got furthest. */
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

/** The points that need not be gone on from again. */
class Tried {
  /** For each set of steps with its state, what was spent: of those that spent no more than another, that one is not kept. */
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

/** The likeliest last, since the last is tried first: a spare write only where nothing else leads on. */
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

/** The earliest called of each kind that is not spent yet stands for all. */
function spending(problem: KeyProblem, { first, ahead, spent, state: before }: Point, firstEndMs: number): Point[] {
  return problem.spares.flatMap(({ call, startsMs }, kind) => {
    const startMs = startsMs[spent[kind] ?? 0] ?? Number.POSITIVE_INFINITY;
    const state = startMs <= firstEndMs ? afterSpare(before, call, problem) : undefined;
    if (state === undefined) return [];
    return [{ first, ahead, spent: isForGood(call) ? spent : oneMore(spent, kind), state }];
  });
}

/** What it replaces was written once, and does not come again: nothing could be saved. */
const isForGood = (call: Call): boolean => call.type === "cas" && call.expected !== null;

const oneMore = (counts: readonly number[], at: number): number[] =>
  counts.map((count, place) => (place === at ? count + 1 : count));

const SHOWN = 12;

function explain(steps: readonly Step[], { first, ahead, state }: Point): string {
  const rest = steps.flatMap((step, at) => (at >= first && !ahead.includes(at) ? [operationText(step.operation)] : []));
  const before = steps.slice(Math.max(0, first - 4), first).map(({ operation }) => operationText(operation));
  return [
    ...before,
    `... ${state ?? "nothing"} is there, and none of these can come next:`,
    ...rest.slice(0, SHOWN),
  ].join("\n");
}
