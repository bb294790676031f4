/**
 * The simulator as a backend for scenarios. A scenario runs with the same components and checkers as a seed does. Two
 * runs of a scenario with the same seed have the same trace.
 */

import type { ScenarioFault } from "../../faults/fault.ts";
import { amongNodes } from "../../faults/sites.ts";
import type {
  AimedFault,
  Backend,
  ClusterView,
  Finding,
  ScenarioAnswer,
  ScenarioRequest,
} from "../../scenario/backend.ts";
import type { Scenario } from "../../scenario/language/syntax.ts";
import { type PlayHandlers, play } from "../../scenario/play.ts";
import { dispatchRequest } from "../../scenario/requests.ts";
import { failedWith, type ScenarioFailure, type ScenarioResult } from "../../scenario/result.ts";
import { loadKeysIn } from "../../scenario/write-history.ts";
import type { ClientHost } from "../../workload/clients/process.ts";
import { forbidNondeterminism } from "../environment/determinism-guard.ts";
import { scenarioClientHost } from "./clients.ts";
import { ScenarioEnvironment } from "./environment.ts";
import { ScenarioFaults } from "./faults.ts";
import type { ScenarioObserver } from "./observer.ts";
import { ScenarioRequests } from "./requests.ts";

export interface ScenarioOptions extends PlayHandlers {
  readonly seed: number;
  /** Receives every line of the trace. */
  readonly onLine?: (line: string) => void;
  readonly observer?: ScenarioObserver;
}

export interface ScenarioVerdict extends ScenarioResult {
  readonly seed: number;
  readonly simulatedMs: number;
  readonly events: number;
  readonly traceHash: string;
}

/** Plays `scenario` in a new simulated environment. */
export async function simulateScenario(scenario: Scenario, options: ScenarioOptions): Promise<ScenarioVerdict> {
  const guard = forbidNondeterminism();
  try {
    const backend = new SimulatedBackend(scenario, options);
    const played = await play(scenario, backend, options);
    const failure = played.failure ?? reached(guard.caught, scenario);
    return { seed: options.seed, ...(failure === null ? played : failedWith(failure)), ...backend.measured() };
  } finally {
    guard.lift();
  }
}

function reached(caught: readonly string[], { statements }: Scenario): ScenarioFailure | null {
  const [name] = caught;
  const last = statements.at(-1);
  if (name === undefined) return null;
  const where = { line: last?.line ?? 1, text: last?.text ?? "", atMs: 0 };
  return { ...where, type: "found", checker: "real world", what: `${name} was called` };
}

class SimulatedBackend implements Backend {
  readonly kind = "simulator";
  readonly #environment: ScenarioEnvironment;
  readonly #requests: ScenarioRequests;
  readonly #faults: ScenarioFaults;
  readonly #observer: ScenarioObserver | undefined;
  readonly #onLongSearch: ScenarioOptions["onLongSearch"];
  #clientHost: ClientHost | null = null;
  #beganMs = 0;

  constructor({ cluster, nodes }: Scenario, { seed, onLine, observer, onLongSearch }: ScenarioOptions) {
    this.#environment = new ScenarioEnvironment(cluster, nodes, seed, onLine ?? null, observer);
    this.#observer = observer;
    this.#onLongSearch = onLongSearch;
    this.#requests = new ScenarioRequests(this.#environment);
    this.#faults = new ScenarioFaults(this.#environment, this.#requests);
  }

  get nowMs(): number {
    return this.#environment.loop.nowMs - this.#beganMs;
  }

  get found(): readonly Finding[] {
    return this.#environment.violations;
  }

  get clientHost(): ClientHost {
    this.#clientHost ??= scenarioClientHost(this.#environment);
    return this.#clientHost;
  }

  async begin(): Promise<void> {
    await this.#environment.form();
    this.#beganMs = this.#environment.loop.nowMs;
  }

  currentView(): ClusterView {
    return this.#environment.view();
  }

  async until(check: (view: ClusterView) => boolean, withinMs: number): Promise<boolean> {
    const environment = this.#environment;
    await environment.pass(withinMs, () => check(environment.view()));
    return check(environment.view());
  }

  request(request: ScenarioRequest): Promise<ScenarioAnswer> {
    const onAnswer = this.#observer?.request(request);
    const answer = dispatchRequest(this.#requests, request);
    if (onAnswer !== undefined) void answer.then(onAnswer);
    return answer;
  }

  async fault(fault: ScenarioFault<string>, forMs?: number): Promise<void> {
    const { nodes, broker } = this.#environment;
    const nodeSites = new Map(nodes.map(({ name }) => [name, broker.sites.of(name)]));
    this.#observer?.fault(amongNodes(fault, nodeSites), forMs ?? null);
    await this.#faults.perform(fault, forMs);
  }

  hitsOf({ filter }: AimedFault): number {
    return this.#environment.interceptor.hitsOf(filter);
  }

  get partitions(): Backend["partitions"] {
    return this.#environment.broker.sites.partitions;
  }

  loadKeys(): readonly string[] {
    return loadKeysIn(this.#environment.history);
  }

  async end(uncheckedKeys: ReadonlySet<string>): Promise<void> {
    const { nodes, checkers, history } = this.#environment;
    for (const node of nodes) node.reportLease();
    const operations = history.operations().filter(({ key }) => !uncheckedKeys.has(key));
    checkers.finish(operations, this.#onLongSearch);
  }

  measured(): Pick<ScenarioVerdict, "simulatedMs" | "events" | "traceHash"> {
    const { loop, trace } = this.#environment;
    return { simulatedMs: loop.nowMs, events: loop.events, traceHash: trace.digest() };
  }
}
