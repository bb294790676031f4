/**
 * Recognizes work that has only described its task. An Observable or a generator does nothing until somebody consumes
 * it, so a tick or a `once` that returns one must not be recorded as complete.
 */
import { invalidOption } from "../../errors.ts";
import { propertyOf } from "../../thrown-value.ts";

const FROM_OBSERVABLE = "a function that returns a promise of its task, such as lastValueFrom(observable)";
const FROM_GENERATOR = "a function that returns a promise of its task, such as an async function that loops over it";

/** @throws GraftError INVALID_OPTION if `result` is an Observable or a generator */
export function checkNotLazy(result: unknown): void {
  if (typeof result !== "object" || result === null) return;
  if (isObservable(result)) throw invalidOption("work", "a function that returns an Observable", FROM_OBSERVABLE);
  if (isGenerator(result)) throw invalidOption("work", "a function that returns a generator", FROM_GENERATOR);
}

/** Unlike `util.types.isGeneratorObject`, the tag also marks the generators that Babel has compiled. */
const isGenerator = (value: object): boolean => ["Generator", "AsyncGenerator"].some((tag) => hasTag(value, tag));

/**
 * Libraries mark an Observable with `Symbol.observable`, or with "@@observable" while that symbol is not defined. The
 * web's own Observable has a tag. `subscribe` alone proves nothing, because the clients of message brokers have it too.
 */
function isObservable(value: object): boolean {
  const marks = ["@@observable", propertyOf(Symbol, "observable") as symbol | undefined];
  const isMarked = marks.some((mark) => mark !== undefined && mark in value) || hasTag(value, "Observable");
  return isMarked && "subscribe" in value;
}

const hasTag = (value: object, tag: string): boolean =>
  Symbol.toStringTag in value && value[Symbol.toStringTag] === tag;
