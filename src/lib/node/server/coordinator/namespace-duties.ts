/**
 * Gives each namespace its duties for one term (`term-duties.ts`), and polls those that have work.
 *
 * The duties of `default` are polled every time. Any other namespace is polled only after an entry has changed it or
 * when its next deadline has come, so an idle namespace costs nothing. Its duties begin with its first poll or query,
 * which only makes its leases and TTLs last longer.
 */
import type { LeaderCommand } from "../../../service/ports/store.ts";
import type { Namespace, Namespaces } from "../../../store/namespaces.ts";
import { TermDuties, type TermDutiesDeps } from "./term-duties.ts";

/** One poll serves at most this many namespaces besides `default`. The others keep their places in the queue. */
export const POLLED_NAMESPACES_MAX = 16;
/** The namespaces whose deadline has come are found by a scan, at most this often. */
const SCAN_GAP_MS = 5;

export class NamespaceDuties {
  readonly #namespaces: Namespaces;
  readonly #deps: TermDutiesDeps;
  readonly #default: TermDuties;
  readonly #others = new Map<Namespace, TermDuties>();
  /** The namespaces that wait for a poll, in the order of their arrival. */
  readonly #due: Set<Namespace>;
  /** The next deadline of each namespace that has one. */
  readonly #deadlines = new Map<Namespace, number>();
  #scanAtMs = Number.POSITIVE_INFINITY;

  constructor(namespaces: Namespaces, deps: TermDutiesDeps) {
    this.#namespaces = namespaces;
    this.#deps = deps;
    this.#default = new TermDuties(namespaces.default, deps, () => {});
    this.#due = new Set(namespaces.all().slice(1));
    namespaces.onChange = (namespace) => this.#due.add(namespace);
  }

  get wakeAtMs(): number {
    return this.#due.size > 0 ? 0 : Math.min(this.#default.wakeAtMs, this.#scanAtMs);
  }

  get watcherCount(): number {
    let count = this.#default.watcherCount;
    for (const duties of this.#others.values()) count += duties.watcherCount;
    return count;
  }

  /** Returns null if the duties of the namespace have not begun. */
  find(namespace: Namespace): TermDuties | null {
    return namespace === this.#namespaces.default ? this.#default : (this.#others.get(namespace) ?? null);
  }

  /** Lets `work` use the duties of a namespace, and then notes their next deadline. */
  use<Result>(namespace: Namespace, work: (duties: TermDuties) => Result): Result {
    const duties = this.find(namespace) ?? this.#begin(namespace);
    try {
      return work(duties);
    } finally {
      if (duties !== this.#default) this.#schedule(namespace, duties.wakeAtMs);
    }
  }

  poll(): readonly LeaderCommand[] {
    const ofDefault = this.#default.poll();
    if (this.#deadlines.size > 0) this.#findDue(this.#deps.clock.nowMs());
    else this.#scanAtMs = Number.POSITIVE_INFINITY;
    if (this.#due.size === 0) return ofDefault;
    const commands = [...ofDefault];
    let left = POLLED_NAMESPACES_MAX;
    for (const namespace of this.#due) {
      this.#due.delete(namespace);
      if (this.#namespaces.get(namespace.name) !== namespace) this.#end(namespace);
      else commands.push(...this.use(namespace, (duties) => duties.poll()));
      if (--left === 0) break;
    }
    return commands;
  }

  close(): void {
    this.#namespaces.onChange = null;
    for (const duties of [this.#default, ...this.#others.values()]) duties.close();
  }

  #begin(namespace: Namespace): TermDuties {
    const duties = new TermDuties(namespace, this.#deps, () => this.#due.add(namespace));
    this.#others.set(namespace, duties);
    return duties;
  }

  #end(namespace: Namespace): void {
    this.#others.get(namespace)?.close();
    this.#others.delete(namespace);
    this.#deadlines.delete(namespace);
  }

  #schedule(namespace: Namespace, atMs: number): void {
    if (atMs === Number.POSITIVE_INFINITY) this.#deadlines.delete(namespace);
    else this.#deadlines.set(namespace, atMs);
    this.#scanAtMs = Math.min(this.#scanAtMs, atMs);
  }

  #findDue(nowMs: number): void {
    if (nowMs < this.#scanAtMs) return;
    let nextMs = Number.POSITIVE_INFINITY;
    for (const [namespace, atMs] of this.#deadlines)
      if (atMs <= nowMs) this.#due.add(namespace);
      else nextMs = Math.min(nextMs, atMs);
    this.#scanAtMs = Math.max(nextMs, nowMs + SCAN_GAP_MS);
  }
}
