/**
 * Plays a scenario on a backend, line by line.
 *
 * The play ends at the first line that fails or the first violation that a checker finds. The failure names the line,
 * the expectation and the actual state. A violation in a long history of named clients may be found some lines later,
 * and still names its own line. A scenario that the backend cannot play is refused before it starts. A line that passes
 * without having checked what it says gets a warning.
 */

import type { OnLongSearch } from "../checkers/linearizability.ts";
import type { Fault } from "../faults/fault.ts";
import {
  type Backend,
  type ClusterView,
  DONE,
  type Finding,
  type ScenarioAnswer,
  type ScenarioNode,
  type ScenarioRequest,
  UnsupportedAction,
} from "./backend.ts";
import { LineChecks } from "./clients/line-checks.ts";
import type { ClientView } from "./clients/named-client.ts";
import { NamedClients } from "./clients/named-clients.ts";
import { type Bindings, type ClusterCondition, highestTerm, holds, leaderOf, UnresolvedName } from "./conditions.ts";
import type { ClientOperation } from "./language/client-syntax.ts";
import type {
  Action,
  NodeName,
  Operate,
  Scenario,
  ScenarioCondition,
  SourceLine,
  Statement,
} from "./language/syntax.ts";
import { type NodeRoster, oneIn, resolvedFault, severalIn } from "./resolve.ts";
import { Timeline } from "./timeline.ts";
import { type ScenarioWarning, type Unchecked, warningsOfText } from "./warnings.ts";
import { WriteHistory } from "./write-history.ts";

export interface ActualState {
  readonly nodes: readonly ScenarioNode[];
  /** Absent if the scenario has no named clients. */
  readonly clients?: readonly ClientView[];
}

export type ScenarioFailure = {
  readonly line: number;
  /** The statement, as written. */
  readonly text: string;
  /** The time since the scenario began. */
  readonly atMs: number;
} & (
  | ({ readonly type: "notTrue" } & ActualState)
  | ({ readonly type: "notInTime"; readonly withinMs: number } & ActualState)
  /** `answer` is null if none arrived in time. `code` is present if the request should have failed with it. */
  | {
      readonly type: "answer";
      readonly withinMs: number;
      readonly answer: ScenarioAnswer | null;
      readonly code?: string;
    }
  /** The request should have failed, with `code` unless that is null. */
  | { readonly type: "noFailure"; readonly code: string | null; readonly answer: ScenarioAnswer }
  | {
      readonly type: "value";
      readonly key: string;
      readonly expected: readonly (string | null)[];
      readonly value: string | null;
    }
  | { readonly type: "found"; readonly checker: string; readonly what: string }
  | { readonly type: "nobody"; readonly node: string }
  | { readonly type: "refused"; readonly reason: string }
  | { readonly type: "onlySimulated" }
);

export interface ScenarioResult {
  /** null if the scenario passed. */
  readonly failure: ScenarioFailure | null;
  /** In the order of their lines. Warnings are about a pass, so a scenario that failed has none. */
  readonly warnings: readonly ScenarioWarning[];
}

type Problem = ScenarioFailure extends infer One
  ? One extends ScenarioFailure
    ? Omit<One, "line" | "text" | "atMs">
    : never
  : never;

/** Thrown to end the play. */
class Failed extends Error {
  readonly problem: Problem;

  constructor(problem: Problem) {
    super(problem.type);
    this.name = "Failed";
    this.problem = problem;
  }
}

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
  const player = new Play(backend, clients, handlers);
  const ofLines = await player.run(scenario.statements).catch(async (error: unknown) => {
    await clients.end();
    throw error;
  });
  const ofClients = await clients.end();
  await backend.end(clients.keys);
  const failure = ofLines ?? foundAtTheEnd(scenario, backend, ofClients);
  if (failure !== null) return failedWith(failure);
  return { failure, warnings: [...warningsOfText(scenario), ...player.warnings].sort((a, b) => a.line - b.line) };
}

export const failedWith = (failure: ScenarioFailure): ScenarioResult => ({ failure, warnings: [] });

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

interface ConditionTest {
  /** False while the condition still needs an answer of the cluster. */
  isReady(): boolean;
  holds(view: ClusterView): boolean;
  /** The age of the answer that `holds` relies on. */
  silentMs?(): number;
}

class Play {
  readonly warnings: ScenarioWarning[] = [];
  readonly #backend: Backend;
  readonly #clients: NamedClients;
  readonly #handlers: PlayHandlers;
  readonly #nodes = new Map<string, string>();
  readonly #terms = new Map<string, number>();
  readonly #writes = new WriteHistory();
  readonly #timeline: Timeline;
  /** What the current line has left unchecked. */
  #unchecked: Unchecked[] = [];
  #manyWritten = 0;

  constructor(backend: Backend, clients: NamedClients, handlers: PlayHandlers) {
    this.#clients = clients;
    this.#backend = backend;
    this.#handlers = handlers;
    this.#timeline = new Timeline(backend);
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
  async #performed(statement: Statement): Promise<Problem | null> {
    let problem: Problem | null = null;
    try {
      this.#handlers.onNext?.(statement);
      const lateness = await this.#timeline.begin(statement);
      this.#unchecked = lateness === null ? [] : [lateness];
      this.#handlers.onStatement?.(statement, this.#backend.nowMs);
      if (this.#backend.refresh !== undefined) await this.#backend.refresh();
      await this.#perform(statement.action);
    } catch (error) {
      problem = problemOf(error);
    }
    const first = this.#backend.found[0] ?? (await this.#clients.settle())[0];
    this.#timeline.end(statement);
    return first === undefined ? problem : { type: "found", ...first };
  }

  async #pass(forMs: number): Promise<void> {
    await this.#backend.until(() => false, forMs);
  }

  async #perform(action: Action): Promise<void> {
    switch (action.type) {
      case "let":
        return this.#give(action.name, action.value);
      case "pass":
        return this.#pass(action.forMs);
      case "wait":
        return this.#testing(action.condition, (test) => this.#wait(test, action.withinMs));
      case "expect":
        return this.#testing(action.condition, (test) => this.#expect(test, action.forMs));
      case "client":
        return this.#clients.start(action);
      case "clientFault":
        return this.#clients.fault(action);
      case "audit":
        return this.#audit();
      case "operate":
        return this.#operate(action);
      case "timed":
        return this.#fault(action.fault, action.forMs);
      default:
        return this.#fault(action);
    }
  }

  #give(name: string, value: NodeName | "term"): void {
    const view = this.#backend.currentView();
    if (value !== "term") return void this.#nodes.set(name, this.#node(value, view));
    const term = highestTerm(view);
    if (term === null) this.#unchecked.push({ type: "noTerm" });
    this.#terms.set(name, term ?? Math.max(0, ...view.nodes.map((node) => node.term)));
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
    if (!isTrue) throw new Failed({ type: "notInTime", withinMs, ...this.#actual(this.#backend.currentView()) });
  }

  async #expect(test: ConditionTest, forMs: number | null): Promise<void> {
    if (!test.isReady() && !(await this.#backend.until(() => test.isReady(), QUERY_MS)))
      throw new Failed({ type: "answer", withinMs: QUERY_MS, answer: null });
    const broken: ActualState[] = [];
    const isBroken = (view: ClusterView): boolean => {
      if (broken.length === 0 && !test.holds(view)) broken.push(this.#actual(view));
      return broken.length > 0;
    };
    if (!isBroken(this.#backend.currentView()) && forMs !== null) await this.#backend.until(isBroken, forMs);
    const [actual] = broken;
    if (actual !== undefined) throw new Failed({ type: "notTrue", ...actual });
    const silentMs = test.silentMs?.() ?? 0;
    if (silentMs > SILENT_MS_MAX) this.#unchecked.push({ type: "silent", silentMs });
  }

  #actual({ nodes }: ClusterView): ActualState {
    const clients = this.#clients.views;
    return clients.length === 0 ? { nodes } : { nodes, clients };
  }

  async #fault(named: Fault<NodeName>, forMs?: number): Promise<void> {
    const backend = this.#backend;
    const view = backend.currentView();
    // A node that has not been added yet can be partitioned off, but no other fault applies to it.
    const roster = rosterOf(named.type === "partition" ? view : withoutReserve(view));
    const idsOf = (name: NodeName): readonly string[] => {
      const ids = severalIn(roster, name) ?? [this.#node(name, view)];
      if (name === "followers" && ids.length === 0) this.#unchecked.push({ type: "noFollowers" });
      return ids;
    };
    const fault = resolvedFault(named, (name) => this.#node(name, view), idsOf);
    await backend.fault(fault, forMs);
    if (fault.type === "restart") await backend.until((now) => areBack(now, fault.nodes), RESTART_MS);
  }

  async #operate(action: Operate): Promise<void> {
    const { operation, how, withinMs } = action;
    if (operation.type === "writeMany") return this.#writeMany(operation, action);
    // After `begin` or `try`, a request goes on although the scenario has stopped waiting.
    const limit = operation.type === "remove" && (how === "must" || how === "fail") ? { timeoutMs: withinMs } : {};
    const pending =
      operation.type === "byClient"
        ? this.#sendByClient(operation)
        : this.#send({ ...this.#resolved(operation), ...limit });
    if (how === "begin") return;
    const answer = await this.#answerOf([pending], withinMs).then(([first = null]) => first);
    checkAnswers([answer], action);
    if (how !== "must" || answer?.type !== "done") return;
    if (operation.type === "read" && operation.value !== undefined && operation.value !== answer.value)
      throw new Failed({ type: "value", key: operation.key, expected: [operation.value], value: answer.value });
  }

  /** Each write uses a new key. With `one by one`, each has the whole time limit, and a late answer is ignored. */
  async #writeMany(
    { count, bytes, on, oneByOne }: Extract<Operate["operation"], { type: "writeMany" }>,
    action: Operate,
  ): Promise<void> {
    const { how, withinMs } = action;
    const node = on === null ? null : this.#node(on, this.#backend.currentView());
    const pending: { readonly answer: ScenarioAnswer | null }[] = [];
    const inTime: (ScenarioAnswer | null)[] = [];
    for (let written = 0; written < count; written++) {
      pending.push(this.#writeNext(bytes, node));
      if (!oneByOne || how === "begin") continue;
      inTime.push(...(await this.#answerOf(pending.slice(-1), withinMs)));
      if (how === "must") checkAnswers(inTime.slice(-1), action);
    }
    if (how === "begin") return;
    const answers = await this.#answerOf(pending, withinMs);
    checkAnswers(oneByOne ? inTime : answers, action);
  }

  #writeNext(bytes: number, on: string | null): { readonly answer: ScenarioAnswer | null } {
    this.#manyWritten += 1;
    const key = `key-${String(this.#manyWritten).padStart(4, "0")}`;
    return this.#send({ type: "write", key, value: `v${this.#manyWritten}`.padEnd(bytes, "."), on });
  }

  async #answerOf(
    pending: readonly { readonly answer: ScenarioAnswer | null }[],
    withinMs: number,
  ): Promise<(ScenarioAnswer | null)[]> {
    // The test runs after every event, so it does not look again at the requests that have their answers.
    let answered = 0;
    await this.#backend.until(() => {
      while (pending[answered]?.answer) answered += 1;
      return answered === pending.length;
    }, withinMs);
    return pending.map(({ answer }) => answer);
  }

  #send(request: ScenarioRequest): { readonly answer: ScenarioAnswer | null } {
    const recordAnswer = this.#recordWrite(request);
    return this.#pending(this.#backend.request(request), [recordAnswer]);
  }

  #sendByClient(operation: ClientOperation): { readonly answer: ScenarioAnswer | null } {
    const { call } = operation;
    const { nowMs } = this.#backend;
    const answer = this.#clients.request(operation);
    if (call.type === "put" && (call.ttlMs !== null || call.isEphemeral)) this.#writes.mayExpire(call.key, nowMs);
    const writes = call.type === "put" ? [call] : call.type === "transact" ? call.writes : [];
    return this.#pending(
      answer,
      writes.map(({ key, value }) => this.#writes.begin(key, value, nowMs)),
    );
  }

  #pending(
    promise: Promise<ScenarioAnswer>,
    recorders: readonly ((answer: ScenarioAnswer, nowMs: number) => void)[],
  ): { readonly answer: ScenarioAnswer | null } {
    const box: { answer: ScenarioAnswer | null } = { answer: null };
    void promise.then((answer) => {
      box.answer = answer;
      for (const record of recorders) record(answer, this.#backend.nowMs);
    });
    return box;
  }

  #recordWrite(request: ScenarioRequest): (answer: ScenarioAnswer, nowMs: number) => void {
    const { nowMs } = this.#backend;
    if (request.type === "write" || request.type === "cas")
      return this.#writes.begin(request.key, request.value, nowMs);
    return request.type === "delete" ? this.#writes.begin(request.key, null, nowMs) : () => undefined;
  }

  /** Replaces the node names in the operation with ids. */
  #resolved(operation: ScenarioRequest): ScenarioRequest {
    const view = this.#backend.currentView();
    const idOf = (name: NodeName | null): string | null => (name === null ? null : this.#node(name, view));
    if (operation.type === "write") return { ...operation, on: idOf(operation.on) };
    if (operation.type === "read") return { ...operation, from: idOf(operation.from) };
    if (operation.type === "delete" || operation.type === "cas") return operation;
    if (operation.type === "transfer") return { ...operation, node: idOf(operation.node) };
    return { ...operation, node: this.#node(operation.node, view) };
  }

  /** Returns the last answer for each key. A read that fails is repeated, because an outage may end in time. */
  async #readAll(keys: readonly string[]): Promise<Map<string, ScenarioAnswer | null>> {
    const deadlineMs = this.#backend.nowMs + AUDIT_MS;
    const answers = new Map<string, ScenarioAnswer | null>();
    for (let unread = keys; ; await this.#pass(AUDIT_RETRY_MS)) {
      const pending = unread.map((key) => this.#send({ type: "read", key, from: null, isStale: false }));
      const latest = await this.#answerOf(pending, Math.max(0, deadlineMs - this.#backend.nowMs));
      for (const [at, key] of unread.entries()) answers.set(key, latest[at] ?? answers.get(key) ?? null);
      unread = unread.filter((key) => answers.get(key)?.type !== "done");
      if (unread.length === 0 || this.#backend.nowMs + AUDIT_RETRY_MS >= deadlineMs) return answers;
    }
  }

  /**
   * Checks that no acknowledged write was lost. The clients of `clients N` may still be writing, so their keys need
   * only an answer here. The reads join the backend's history, whose check of linearizability judges their values.
   */
  async #audit(): Promise<void> {
    const ofLoad = new Set(this.#backend.loadKeys());
    const keys = [...new Set([...this.#writes.keys(), ...ofLoad])];
    if (keys.length === 0) this.#unchecked.push({ type: "nothingWritten" });
    const answers = await this.#readAll(keys);
    const allowed = this.#writes.allowed();
    for (const [key, answer] of answers) {
      if (answer?.type !== "done") throw new Failed({ type: "answer", withinMs: AUDIT_MS, answer });
      if (ofLoad.has(key)) continue;
      const expected = allowed.get(key) ?? [];
      if (!expected.includes(answer.value)) throw new Failed({ type: "value", key, expected, value: answer.value });
    }
  }

  #holds(condition: ClusterCondition, view: ClusterView): boolean {
    const bindings: Bindings = {
      node: (name) => this.#node(name, view),
      term: (name) => (typeof name === "number" ? name : (this.#terms.get(name.name) ?? Number.NaN) + name.plus),
      answer: (key) => this.#writes.answer(key),
    };
    return holds(condition, view, bindings);
  }

  /** @throws UnresolvedName */
  #node(name: NodeName, view: ClusterView): string {
    const given = this.#nodes.get(name);
    if (given !== undefined) return given;
    const id = oneIn(rosterOf(view), name);
    if (id === null) throw new UnresolvedName(name);
    return id;
  }
}

/** Leaves out the nodes of rival clusters. */
function rosterOf(view: ClusterView): NodeRoster {
  const own = view.nodes.filter(({ isRival }) => isRival !== true);
  const running = new Set(own.filter(({ isRunning }) => isRunning).map(({ id }) => id));
  return { leader: leaderOf(view)?.id ?? null, ids: own.map(({ id }) => id), isRunning: (id) => running.has(id) };
}

const withoutReserve = (view: ClusterView): ClusterView => ({
  ...view,
  nodes: view.nodes.filter(({ isReserve }) => isReserve !== true),
});

/** Returns whether each node is running, has refused to start, or is waiting in formation. */
const areBack = ({ nodes }: ClusterView, ids: readonly string[]): boolean =>
  nodes
    .filter(({ id }) => ids.includes(id))
    .every(({ isRunning, stopCode, waitsFor }) => isRunning || stopCode !== null || waitsFor.length > 0);

const QUERY_MS = 10_000;
/** An `expect ... for` that ends with an older answer gets a warning. */
const SILENT_MS_MAX = 1_000;
const AUDIT_MS = 30_000;
const AUDIT_RETRY_MS = 500;
const RESTART_MS = 10_000;

/**
 * Checks the answers to the requests of one line, where null is a missing answer. The line succeeds if all of them do.
 * A missing answer is a failure, but has no code.
 * @throws Failed
 */
function checkAnswers(answers: readonly (ScenarioAnswer | null)[], { how, code, withinMs }: Operate): void {
  const failures = answers.filter((answer) => answer?.type !== "done");
  const [answer] = failures;
  if (how === "must" && answer !== undefined) throw new Failed({ type: "answer", withinMs, answer });
  if (how !== "fail") return;
  if (answer === undefined) throw new Failed({ type: "noFailure", code, answer: answers[0] ?? DONE });
  if (code === null || failures.some((one) => one?.code === code)) return;
  throw new Failed(answer === null ? { type: "answer", withinMs, answer, code } : { type: "noFailure", code, answer });
}

function problemOf(error: unknown): Problem {
  if (error instanceof Failed) return error.problem;
  if (error instanceof UnresolvedName) return { type: "nobody", node: error.node };
  if (error instanceof UnsupportedAction) return { type: "refused", reason: error.message };
  throw error;
}
