/** Plays `wait` and `expect`, which test a condition as time passes. Both throw LineFailed if the line fails. */
import type { Backend, ClusterView } from "./backend.ts";
import type { NamedClients } from "./clients/named-clients.ts";
import { type Bindings, type ClusterCondition, holds } from "./conditions.ts";
import type { ScenarioCondition } from "./language/syntax.ts";
import type { ScenarioNames } from "./names.ts";
import { type ActualState, LineFailed } from "./result.ts";
import type { OnUnchecked } from "./warnings.ts";
import type { WriteHistory } from "./write-history.ts";

const QUERY_MS = 10_000;
/** An `expect ... for` that ends with an older answer gets a warning. */
const SILENT_MS_MAX = 1_000;

interface ConditionTest {
  /** False while the condition still needs an answer of the cluster. */
  isReady(): boolean;
  holds(view: ClusterView): boolean;
  /** The age of the answer that `holds` relies on. */
  silentMs?(): number;
}

export class Expectations {
  readonly #backend: Backend;
  readonly #clients: NamedClients;
  readonly #names: ScenarioNames;
  readonly #writes: WriteHistory;
  readonly #onUnchecked: OnUnchecked;

  constructor(
    backend: Backend,
    clients: NamedClients,
    names: ScenarioNames,
    writes: WriteHistory,
    onUnchecked: OnUnchecked,
  ) {
    this.#backend = backend;
    this.#clients = clients;
    this.#names = names;
    this.#writes = writes;
    this.#onUnchecked = onUnchecked;
  }

  wait(condition: ScenarioCondition, withinMs: number): Promise<void> {
    return this.#testing(condition, (test) => this.#wait(test, withinMs));
  }

  /** With `forMs` null, the condition is tested once. */
  expect(condition: ScenarioCondition, forMs: number | null): Promise<void> {
    return this.#testing(condition, (test) => this.#expect(test, forMs));
  }

  /** Calls `use` with a test of the condition. The test is valid until `use` has settled. */
  async #testing(condition: ScenarioCondition, use: (test: ConditionTest) => Promise<void>): Promise<void> {
    if (condition.type !== "ofClients")
      return use({ isReady: () => true, holds: (view) => this.#holds(condition, view) });
    const probe = await this.#clients.probe(condition.condition);
    await use(probe).finally(() => probe.stop());
  }

  async #wait(test: ConditionTest, withinMs: number): Promise<void> {
    const isTrue = await this.#backend.until((view) => test.holds(view), withinMs);
    if (!isTrue) throw new LineFailed({ type: "notInTime", withinMs, ...this.#actual(this.#backend.currentView()) });
  }

  async #expect(test: ConditionTest, forMs: number | null): Promise<void> {
    if (!test.isReady() && !(await this.#backend.until(() => test.isReady(), QUERY_MS)))
      throw new LineFailed({ type: "answer", withinMs: QUERY_MS, answer: null });
    const broken: ActualState[] = [];
    const isBroken = (view: ClusterView): boolean => {
      if (broken.length === 0 && !test.holds(view)) broken.push(this.#actual(view));
      return broken.length > 0;
    };
    if (!isBroken(this.#backend.currentView()) && forMs !== null) await this.#backend.until(isBroken, forMs);
    const [actual] = broken;
    if (actual !== undefined) throw new LineFailed({ type: "notTrue", ...actual });
    const silentMs = test.silentMs?.() ?? 0;
    if (silentMs > SILENT_MS_MAX) this.#onUnchecked({ type: "silent", silentMs });
  }

  #actual({ nodes }: ClusterView): ActualState {
    const clients = this.#clients.views;
    return clients.length === 0 ? { nodes } : { nodes, clients };
  }

  #holds(condition: ClusterCondition, view: ClusterView): boolean {
    const bindings: Bindings = {
      node: (name) => this.#names.node(name, view),
      term: (name) => this.#names.term(name),
      answer: (key) => this.#writes.answer(key),
    };
    return holds(condition, view, bindings);
  }
}
