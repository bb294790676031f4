/**
 * The simulator as a backend for scenarios. A scenario runs with the same components and checkers as a seed does. Two
 * runs of a scenario with the same seed have the same trace.
 */

import type { Backend, ClusterView, Finding, ScenarioAnswer, ScenarioRequest } from "../scenario/backend.ts";
import type { ClientHost } from "../scenario/clients/process.ts";
import type { Fault, Scenario, ScenarioCluster } from "../scenario/language/syntax.ts";
import { type PlayHandlers, play, type ScenarioFailure } from "../scenario/play.ts";
import { forbidNondeterminism } from "./determinism-guard.ts";
import { scriptClientHost } from "./script-clients.ts";
import { ScriptEnvironment } from "./script-environment.ts";
import { ScriptFaults } from "./script-faults.ts";
import { ScriptRequests } from "./script-requests.ts";

export interface ScriptOptions extends PlayHandlers {
  readonly seed: number;
  /** Receives every line of the trace. */
  readonly onLine?: (line: string) => void;
}

export interface ScriptVerdict {
  readonly seed: number;
  /** null if the scenario passed. */
  readonly failure: ScenarioFailure | null;
  readonly simulatedMs: number;
  readonly events: number;
  readonly traceHash: string;
}

/** Plays `scenario` in a new simulated environment. */
export async function simulateScenario(scenario: Scenario, options: ScriptOptions): Promise<ScriptVerdict> {
  const guard = forbidNondeterminism();
  try {
    const backend = new SimulatedBackend(options);
    const failure = await play(scenario, backend, options);
    return { seed: options.seed, failure: failure ?? reached(guard.caught, scenario), ...backend.measured() };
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
  readonly #options: ScriptOptions;
  #environment: ScriptEnvironment | null = null;
  #requests: ScriptRequests | null = null;
  #faults: ScriptFaults | null = null;
  #clientHost: ClientHost | null = null;
  #beganMs = 0;

  constructor(options: ScriptOptions) {
    this.#options = options;
  }

  get nowMs(): number {
    return this.#begun.loop.nowMs - this.#beganMs;
  }

  get found(): readonly Finding[] {
    return this.#begun.violations;
  }

  get clientHost(): ClientHost {
    this.#clientHost ??= scriptClientHost(this.#begun);
    return this.#clientHost;
  }

  get #begun(): ScriptEnvironment {
    if (this.#environment === null) throw new RangeError("the scenario has not begun");
    return this.#environment;
  }

  async begin(options: ScenarioCluster, nodes: number): Promise<void> {
    const environment = new ScriptEnvironment(options, nodes, this.#options.seed, this.#options.onLine ?? null);
    this.#environment = environment;
    this.#requests = new ScriptRequests(environment);
    this.#faults = new ScriptFaults(environment, this.#requests);
    await environment.form();
    this.#beganMs = environment.loop.nowMs;
  }

  currentView(): ClusterView {
    return this.#begun.view();
  }

  async until(check: (view: ClusterView) => boolean, withinMs: number): Promise<boolean> {
    const environment = this.#begun;
    await environment.pass(withinMs, () => check(environment.view()));
    return check(environment.view());
  }

  request(request: ScenarioRequest): Promise<ScenarioAnswer> {
    return this.#requests?.request(request) ?? Promise.resolve({ type: "refused", code: "NO_LEADER" });
  }

  async fault(fault: Fault<string>, forMs?: number): Promise<void> {
    await this.#faults?.perform(fault, forMs);
  }

  async end(uncheckedKeys: ReadonlySet<string>): Promise<void> {
    const { nodes, checkers, history } = this.#begun;
    for (const node of nodes) node.reportLease();
    checkers.finish(history.operations().filter(({ key }) => !uncheckedKeys.has(key)));
  }

  measured(): Pick<ScriptVerdict, "simulatedMs" | "events" | "traceHash"> {
    const { loop, trace } = this.#begun;
    return { simulatedMs: loop.nowMs, events: loop.events, traceHash: trace.digest() };
  }
}
