/**
 * Prepares the operations on one key for the search of `linearizability.ts`, and defines what each does to the key.
 *
 * These rules keep the search small when many outcomes are unknown:
 * - Values are unique. If the value of an unknown write was read, the write took effect before that read returned, and
 *   gets the read's end time.
 * - An unknown write whose value was never observed is a "spare". A spare may be placed at any time after its call, or
 *   never. Spares of one kind are interchangeable, so only the number spent matters.
 * - If no operation on a key met an unexplained revision, spares that write a value explain nothing and are dropped.
 */

import type { Call, KvOperation, KvOutcome } from "./history.ts";

/** The value of a key, or null if the key is absent. */
export type State = string | null;

export interface KeyStep {
  /** It is unique among the steps of one key. */
  readonly id: number;
  readonly operation: KvOperation;
  readonly startMs: number;
  readonly endMs: number;
  /**
   * The state that the operation found, judging by the returned revision. undefined if the outcome does not reveal it.
   */
  readonly met: State | undefined;
  /** The operation's position in the order if the revisions are right. Infinity if no revision reveals it. */
  readonly likely: number;
}

/** Interchangeable writes that need not have taken effect. */
interface Spares {
  readonly call: Call;
  /** The call times, in ascending order. */
  readonly startsMs: readonly number[];
}

/** The search problem for one key. */
export interface KeyProblem {
  /** The operations that must be placed, sorted by start time. */
  readonly steps: readonly KeyStep[];
  readonly spares: readonly Spares[];
  /** Returns whether some client learned the revision of `value`. */
  readonly isKnown: (value: string) => boolean;
  /** Returns whether some cas reported that `value` was not the current value. */
  readonly isDenied: (value: string) => boolean;
}

export function keyProblemOf(operations: readonly KvOperation[]): KeyProblem {
  const seenAtMs = firstSightings(operations);
  const values = valuesByRevision(operations);
  const revisions = new Map(Array.from(values, ([revision, value]) => [value, revision]));
  const denied = new Set(operations.flatMap(({ call, outcome }) => deniedBy(call, outcome)));
  const steps: KeyStep[] = [];
  const spare: KvOperation[] = [];
  for (const operation of operations) {
    const { startMs, outcome, call } = operation;
    const seenMs = "value" in call ? seenAtMs.get(call.value) : undefined;
    const isSpare = outcome.type === "unknown" && seenMs === undefined;
    const endMs = outcome.type === "unknown" && seenMs !== undefined ? seenMs : operation.endMs;
    const met = whatWasMet(operation, values);
    if (isSpare) spare.push(operation);
    else steps.push({ id: steps.length, operation, startMs, endMs, met, likely: likelyPlace(operation, revisions) });
  }
  const isUnexplained = steps.some(({ met }) => met === UNSEEN);
  const isDenied = (value: string): boolean => denied.has(value);
  const useful = spare.filter(({ call }) => isUnexplained || !("value" in call));
  return {
    steps: steps.sort((a, b) => a.startMs - b.startMs),
    spares: sparesOf(useful, isDenied),
    isKnown: (value) => revisions.has(value),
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

function likelyPlace({ call, outcome }: KvOperation, revisions: ReadonlyMap<string, number>): number {
  if (outcome.type === "unknown" || outcome.type === "refused")
    return ("value" in call ? revisions.get(call.value) : undefined) ?? Number.POSITIVE_INFINITY;
  const revision = outcome.revision ?? Number.POSITIVE_INFINITY;
  return outcome.type === "done" && "value" in call ? revision : revision + 0.5;
}

/** Returns the state after the step, or undefined if the step's outcome is impossible in `state`. */
export function after(state: State, { operation, met }: KeyStep, { isKnown }: KeyProblem): State | undefined {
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

/** Returns whether the step leaves the state unchanged in every state in which it is possible. */
export function isReadOnly({ operation: { call, outcome }, met }: KeyStep): boolean {
  return call.type === "get" || outcome.type === "conflict" || (call.type === "delete" && met === null);
}

function agrees(state: State, met: State | undefined, isKnown: (value: string) => boolean): boolean {
  if (met === undefined) return true;
  return met === UNSEEN ? state !== null && !isKnown(state) : state === met;
}

/** Returns the state after a spare write, or undefined if the write would change nothing. */
export function afterSpare(state: State, call: Call, { isDenied }: KeyProblem): State | undefined {
  if (call.type === "delete") return state === null ? undefined : null;
  if (call.type === "get" || (call.type === "cas" && state !== call.expected)) return undefined;
  return isDenied(call.value) ? call.value : UNSEEN;
}
