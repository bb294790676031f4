/**
 * Plays a scenario on a backend, line by line.
 *
 * The play ends at the first line that fails or the first violation that a checker finds. The failure names the line,
 * the expectation and the actual state. A violation in a long history of named clients may be found some lines later,
 * and still names its own line. A scenario that the backend cannot play is refused before it starts. A line that passes
 * without having checked what it says gets a warning.
 */

import type { OnLongSearch } from "../checkers/linearizability.ts";
import type { ScenarioFault } from "../faults/fault.ts";
import { WriteAudit } from "./audit.ts";
import type { AimedFault, Backend, ClusterView, Finding } from "./backend.ts";
import { LineChecks } from "./clients/line-checks.ts";
import { NamedClients } from "./clients/named-clients.ts";
import { Expectations } from "./expectations.ts";
import type { NodeName, Scenario, SourceLine, Statement } from "./language/syntax.ts";
import { ScenarioNames } from "./names.ts";
import { NodeSites } from "./node-sites.ts";
import { ScenarioOperations } from "./operations.ts";
import { failedWith, type LineProblem, lineProblemOf, type ScenarioFailure, type ScenarioResult } from "./result.ts";
import { Timeline } from "./timeline.ts";
import { type OnUnchecked, type ScenarioWarning, type Unchecked, warningsOfText } from "./warnings.ts";
import { WriteHistory } from "./write-history.ts";

export interface PlayHandlers {
  /** Called once the previous statement is done, before the wait until `statement` is due. */
  onNext?(statement: Statement): void;
  /** Called before each statement, once the statement is due. */
  onStatement?(statement: Statement, atMs: number): void;
  /** Called if the final check of linearizability takes long for a key. Default: a line on the standard error. */
  readonly onLongSearch?: OnLongSearch;
}

/** Returns the first line that this kind of backend cannot play, or null. */
export const unfitFor = (kind: Backend["kind"], { simulatorOnly }: Scenario): SourceLine | null =>
  kind === "simulator" ? null : simulatorOnly;

export async function play(scenario: Scenario, backend: Backend, handlers: PlayHandlers = {}): Promise<ScenarioResult> {
  const unfit = unfitFor(backend.kind, scenario);
  if (unfit !== null) return failedWith({ line: unfit.line, text: unfit.text, atMs: 0, type: "onlySimulated" });
  await backend.begin(scenario.cluster, scenario.nodes);
  const clients = new NamedClients(backend);
  const player = new Play(scenario, backend, clients, handlers);
  const ofLines = await player.run(scenario.statements).catch(async (error: unknown) => {
    await clients.end();
    throw error;
  });
  const ofClients = await clients.end();
  await backend.end(clients.keys);
  const failure = ofLines ?? foundAtTheEnd(scenario, backend, ofClients);
  if (failure !== null) return failedWith(failure);
  const warnings = [...warningsOfText(scenario), ...player.warnings];
  // A line that names an unknown node has its warning already, and that one gives the cause.
  const misses = player.misses.filter(({ line }) => !warnings.some((warning) => warning.line === line));
  return { failure, warnings: [...warnings, ...misses].sort((a, b) => a.line - b.line) };
}

function foundAtTheEnd(
  { statements }: Scenario,
  backend: Backend,
  ofClients: readonly Finding[],
): ScenarioFailure | null {
  const first = backend.found[0] ?? ofClients[0];
  const last = statements.at(-1);
  if (first === undefined) return null;
  return { line: last?.line ?? 1, text: last?.text ?? "", atMs: backend.nowMs, type: "found", ...first };
}

class Play {
  readonly warnings: ScenarioWarning[] = [];
  readonly #backend: Backend;
  readonly #clients: NamedClients;
  readonly #handlers: PlayHandlers;
  readonly #names: ScenarioNames;
  readonly #expectations: Expectations;
  readonly #operations: ScenarioOperations;
  readonly #audit: WriteAudit;
  readonly #timeline: Timeline;
  /** What the current line has left unchecked. */
  #unchecked: Unchecked[] = [];
  readonly #aimed: (SourceLine & { readonly fault: AimedFault })[] = [];

  constructor(scenario: Scenario, backend: Backend, clients: NamedClients, handlers: PlayHandlers) {
    this.#clients = clients;
    this.#backend = backend;
    this.#handlers = handlers;
    this.#timeline = new Timeline(backend);
    const writes = new WriteHistory();
    const onUnchecked: OnUnchecked = (unchecked) => void this.#unchecked.push(unchecked);
    this.#names = new ScenarioNames(new NodeSites(scenario, backend), onUnchecked);
    this.#expectations = new Expectations(backend, clients, this.#names, writes, onUnchecked);
    this.#operations = new ScenarioOperations(backend, clients, this.#names, writes);
    this.#audit = new WriteAudit(backend, this.#operations, writes, onUnchecked);
  }

  /** The warnings of the lines with `block` or `hold` that have hit nothing so far. */
  get misses(): ScenarioWarning[] {
    const missed = this.#aimed.filter(({ fault }) => this.#backend.hitsOf(fault) === 0);
    return missed.map(({ line, text }) => ({ line, text, type: "noHits" }));
  }

  async run(statements: readonly Statement[]): Promise<ScenarioFailure | null> {
    const checks = new LineChecks<Pick<ScenarioFailure, "line" | "text" | "atMs">>(this.#clients);
    for (const statement of statements) {
      const problem = await this.#performed(statement);
      const { line, text } = statement;
      for (const unchecked of this.#unchecked) this.warnings.push({ line, text, ...unchecked });
      const where = { line, text, atMs: this.#backend.nowMs };
      // A checker's finding precedes the problem of its line, unless that is itself a finding.
      if (problem?.type !== "found") checks.lineEnded(where);
      const isLast = problem !== null || statement === statements.at(-1);
      const violation = isLast || checks.isDue ? checks.check() : null;
      if (violation !== null) return { ...violation.line, type: "found", ...violation.finding };
      if (problem !== null) return { ...where, ...problem };
    }
    return null;
  }

  /**
   * Returns null if the statement passed. A checker's finding takes precedence, because other problems may merely
   * result from it.
   */
  async #performed(statement: Statement): Promise<LineProblem | null> {
    let problem: LineProblem | null = null;
    try {
      this.#handlers.onNext?.(statement);
      const lateness = await this.#timeline.begin(statement);
      this.#unchecked = lateness === null ? [] : [lateness];
      this.#handlers.onStatement?.(statement, this.#backend.nowMs);
      if (this.#backend.refresh !== undefined) await this.#backend.refresh();
      await this.#perform(statement);
    } catch (error) {
      problem = lineProblemOf(error);
    }
    const first = this.#backend.found[0] ?? (await this.#clients.settle())[0];
    this.#timeline.end(statement);
    return first === undefined ? problem : { type: "found", ...first };
  }

  async #pass(forMs: number): Promise<void> {
    await this.#backend.until(() => false, forMs);
  }

  async #perform(statement: Statement): Promise<void> {
    const { action } = statement;
    switch (action.type) {
      case "let":
        return this.#names.give(action.name, action.value, this.#backend.currentView());
      case "pass":
        return this.#pass(action.forMs);
      case "wait":
        return this.#expectations.wait(action.condition, action.withinMs);
      case "expect":
        return this.#expectations.expect(action.condition, action.forMs);
      case "client":
        return this.#clients.start(action);
      case "clientFault":
        return this.#clients.fault(action);
      case "audit":
        return this.#audit.run();
      case "operate":
        return this.#operations.perform(action);
      case "timed":
        return this.#fault(statement, action.fault, action.forMs);
      default:
        return this.#fault(statement, action);
    }
  }

  async #fault({ line, text, mayMiss }: Statement, named: ScenarioFault<NodeName>, forMs?: number): Promise<void> {
    const backend = this.#backend;
    const fault = this.#names.inFault(named, backend.currentView(), this.#clients.names);
    await backend.fault(fault, forMs);
    if ((fault.type === "block" || fault.type === "hold") && !mayMiss) this.#aimed.push({ line, text, fault });
    if (fault.type === "powerLoss" && backend.kind === "live") this.#unchecked.push({ type: "onlyCrash" });
    if (fault.type === "restart") await backend.until((now) => areBack(now, fault.nodes), RESTART_MS);
  }
}

/** Returns whether each node is running, has refused to start, or is waiting in formation. */
const areBack = ({ nodes }: ClusterView, ids: readonly string[]): boolean =>
  nodes
    .filter(({ id }) => ids.includes(id))
    .every(({ isRunning, stopCode, waitsFor }) => isRunning || stopCode !== null || waitsFor.length > 0);

const RESTART_MS = 10_000;
