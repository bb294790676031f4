/**
 * The namespaces of the built-in store. Each has a state of its own, and they share only the revisions and the memory
 * alarm. The namespace `default` always exists, and holds the data of the feature levels below 3.
 *
 * Invariant: a namespace is removed only after all its leases have ended. So if a namespace of the same name is created
 * later, it cannot grant a lock that a client of the old one still believes it holds.
 */
import { DEFAULT_NAMESPACE } from "../service/ports/store.ts";
import type { Decoded, NamespaceCommand } from "../wire/store-codec.ts";
import type { Backlog, Steps } from "./backlog.ts";
import type { EmitStoreEvent } from "./events.ts";
import type { NamespaceLimits } from "./limits.ts";
import { type SharedAlarm, StoreState } from "./state.ts";

/**
 * The most keys that one command removes from a namespace that is being deleted, so that it does not delay heartbeats.
 */
export const REMOVED_KEYS_MAX = 2000;

export class Namespace {
  readonly name: string;
  /** The index of the entry that created the namespace, or 0 for `default`. */
  readonly id: number;
  readonly state: StoreState;
  /** True from the command that deletes the namespace until its removal. Clients can no longer reach it. */
  isDeleting = false;

  constructor(name: string, id: number, alarm: SharedAlarm, backlog: Backlog) {
    this.name = name;
    this.id = id;
    this.state = new StoreState(alarm, backlog);
  }

  get limits(): NamespaceLimits {
    return { ...this.state.limits, ...this.state.operatorLimits };
  }

  /**
   * Whether the namespace is being deleted and all its leases have ended, so that only its data remains to be removed.
   */
  get isDrained(): boolean {
    return this.isDeleting && this.state.leases.size === 0;
  }
}

/** The size of a store, as reports give it. A namespace that is being deleted is left out. */
export interface StoreCounts {
  readonly keys: number;
  /** The number of namespaces besides `default`. */
  readonly namespaces: number;
}

export class Namespaces {
  /** Called in the middle of each entry that may change or remove a namespace other than `default`. */
  onChange: ((namespace: Namespace) => void) | null = null;
  readonly alarm: SharedAlarm = { node: null };
  readonly default: Namespace;
  readonly #backlog: Backlog;
  readonly #byName = new Map<string, Namespace>();

  constructor(backlog: Backlog) {
    this.#backlog = backlog;
    this.default = this.add(DEFAULT_NAMESPACE, 0);
  }

  /** The number of namespaces, including `default` and those that are being deleted. */
  get size(): number {
    return this.#byName.size;
  }

  /** Returns all namespaces: `default` first, and the others in the order of their creation. */
  all(): Namespace[] {
    return [...this.#byName.values()];
  }

  get(name: string): Namespace | null {
    return this.#byName.get(name) ?? null;
  }

  /** Returns the namespace as clients see it: null if it does not exist or is being deleted. */
  reachable(name: string): Namespace | null {
    const namespace = this.get(name);
    return namespace === null || namespace.isDeleting ? null : namespace;
  }

  sum(of: (state: StoreState) => number): number {
    let sum = 0;
    for (const { state } of this.#byName.values()) sum += of(state);
    return sum;
  }

  counts(): StoreCounts {
    const kept = this.all().filter(({ isDeleting }) => !isDeleting);
    return { keys: kept.reduce((sum, { state }) => sum + state.keys.size, 0), namespaces: kept.length - 1 };
  }

  add(name: string, id: number): Namespace {
    const namespace = new Namespace(name, id, this.alarm, this.#backlog);
    this.#byName.set(name, namespace);
    return namespace;
  }

  changed(namespace: Namespace): void {
    if (namespace !== this.default) this.onChange?.(namespace);
  }

  /** Applies a leader's command for one namespace. */
  applyLeaderCommand(
    { namespace: name, id, command }: Decoded<NamespaceCommand>,
    revision: number,
    emit: EmitStoreEvent,
  ): void {
    const namespace = this.get(name);
    if (namespace === null || namespace.id !== id || command === null) return;
    const { state } = namespace;
    state.applyLeaderCommand(command, revision);
    this.changed(namespace);
    if (namespace.isDrained) state.run(this.#continueDeletion(namespace, revision, emit));
  }

  *#continueDeletion(namespace: Namespace, revision: number, emit: EmitStoreEvent): Steps {
    const { name, state } = namespace;
    yield* state.removeFirstKeys(REMOVED_KEYS_MAX, revision);
    if (state.keys.size > 0) return;
    this.#byName.delete(name);
    emit({ type: "deleted", namespace: name });
  }
}
