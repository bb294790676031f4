/**
 * Calls the work of a tick or a `once`, which may only describe its task. An Observable or a generator may do nothing
 * until somebody consumes it, so returning one does not make the work complete.
 */
import { invalidOption } from "../../errors.ts";
import { abortable, untilAborted } from "../../platform/signals.ts";
import { endOfWork } from "../../platform/work-signals.ts";
import { propertyOf } from "../../thrown-value.ts";
import type { Grant } from "./work.ts";

interface Observable {
  /** The web's own Observable takes the signal, and those of libraries return a subscription. */
  subscribe(
    observer: { next(): void; error(error: unknown): void; complete(): void },
    options: { readonly signal: AbortSignal },
  ): { unsubscribe(): void } | undefined;
}

const FROM_GENERATOR = "a function that returns a promise of its task, such as an async function that loops over it";
const FROM_OBSERVABLE = "a function that returns a promise, or a stream whose Symbol.observable gives an Observable";

/**
 * Resolves when the work has returned, and the Observable that it may have returned has completed.
 * @throws what the work throws or its Observable emits as an error; the reason of the work's signal if that aborts
 * before the Observable completes; GraftError INVALID_OPTION if the work returns a generator, or an
 * Observable to which nobody can subscribe
 */
export async function performTask<Given extends Grant>(work: (grant: Given) => unknown, grant: Given): Promise<void> {
  const result = await work(grant);
  if ((typeof result !== "object" && typeof result !== "function") || result === null) return;
  const observable = observableOf(result);
  if (observable !== null) return await untilComplete(observable, grant.signal);
  if (isGenerator(result)) throw invalidOption("work", "a function that returns a generator", FROM_GENERATOR);
}

async function untilComplete(observable: Observable, signal: AbortSignal): Promise<void> {
  signal.throwIfAborted();
  let subscription: ReturnType<Observable["subscribe"]>;
  const completed = new Promise<void>((complete, error) => {
    subscription = observable.subscribe({ next: () => {}, error, complete }, { signal });
  });
  try {
    await abortable(completed, signal);
  } catch (error) {
    if (!signal.aborted) throw error;
    subscription?.unsubscribe();
    // The task may go on, as that of `defer(async () => ...)` does. Nothing shows its end, so it gets the whole drain.
    await untilAborted(endOfWork(signal)?.signal ?? signal);
    throw error;
  }
}

/** Unlike `util.types.isGeneratorObject`, the tag also marks the generators that Babel has compiled. */
const isGenerator = (value: object): boolean => ["Generator", "AsyncGenerator"].some((tag) => hasTag(value, tag));

/**
 * The streams of libraries have a method under `Symbol.observable`, or under "@@observable" while that symbol is not
 * defined. It returns the object to subscribe to, which may not be the stream. The web's own Observable has a tag.
 * `subscribe` alone proves nothing, because the clients of message brokers have it too.
 */
function observableOf(value: object): Observable | null {
  const marks = [propertyOf(Symbol, "observable") as symbol | undefined, "@@observable"];
  const mark = marks.find((each) => each !== undefined && each in value);
  if (mark === undefined && !hasTag(value, "Observable")) return null;
  const method: unknown = mark && Reflect.get(value, mark);
  const observable: unknown = (typeof method === "function" ? method.call(value) : null) ?? value;
  if (typeof propertyOf(observable, "subscribe") === "function") return observable as Observable;
  throw invalidOption("work", "a function that returns an Observable without subscribe", FROM_OBSERVABLE);
}

const hasTag = (value: object, tag: string): boolean =>
  Symbol.toStringTag in value && value[Symbol.toStringTag] === tag;
