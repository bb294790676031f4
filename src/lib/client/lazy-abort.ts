/**
 * An abort controller that creates its signal and its reason only when somebody asks for them. Work under a lock seldom reads all
 * of its signals, and signals and errors are the most expensive objects that a client creates for a lock.
 */
import { onAbort, sharedController } from "./signals.ts";

export class LazyAbort {
  #controller: AbortController | null = null;
  /** Null until `abort` is called. */
  #createReason: (() => unknown) | null = null;
  #follower: (() => void) | null = null;

  get aborted(): boolean {
    return this.#createReason !== null;
  }

  get signal(): AbortSignal {
    if (this.#controller === null) {
      this.#controller = sharedController();
      if (this.#createReason !== null) this.#controller.abort(this.#createReason());
      else onAbort(this.#controller.signal, () => this.#follower?.());
    }
    return this.#controller.signal;
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.signal.reason;
  }

  /** Only the first call counts. */
  abort(createReason: () => unknown): void {
    if (this.aborted) return;
    this.#createReason = createReason;
    if (this.#controller === null) this.#follower?.();
    else this.#controller.abort(createReason());
  }

  /**
   * Aborts `other` with the same reason, before the listeners of this signal are called. Only one other can follow at a time.
   * Returns a function that cancels this.
   */
  forwardTo(other: LazyAbort): () => void {
    this.#follower = () => other.abort(() => this.signal.reason);
    if (this.aborted) this.#follower();
    return () => {
      this.#follower = null;
    };
  }
}

const SIGNAL_OF = Symbol("signalOf");

/**
 * Returns a function that adds the signals of `names` to an object, each to be created when it is first read. They can be spread and
 * assigned like plain properties. All objects share the accessors, because V8 keeps an object that has accessors of its own until the
 * next full garbage collection.
 */
export function lazySignals<Name extends string>(
  names: readonly Name[],
): <T extends object>(object: T, sources: Record<Name, LazyAbort>) => T & Record<Name, AbortSignal> {
  const accessorOf = (name: Name): PropertyDescriptor => ({
    enumerable: true,
    configurable: true,
    get(this: { [SIGNAL_OF](name: Name): AbortSignal }): AbortSignal {
      return this[SIGNAL_OF](name);
    },
    set(value: unknown): void {
      Object.defineProperty(this, name, { value, enumerable: true, configurable: true, writable: true });
    },
  });
  const accessors = Object.fromEntries(names.map((name) => [name, accessorOf(name)]));
  return <T extends object>(object: T, sources: Record<Name, LazyAbort>) => {
    Object.defineProperty(object, SIGNAL_OF, { value: (name: Name): AbortSignal => sources[name].signal });
    return Object.defineProperties(object, accessors) as T & Record<Name, AbortSignal>;
  };
}
