/** Plays the lines that send requests: it sends them, records the writes, and checks the answers. */
import { type Backend, DONE, type ScenarioAnswer, type ScenarioRequest } from "./backend.ts";
import type { NamedClients } from "./clients/named-clients.ts";
import type { ClientOperation } from "./language/client-syntax.ts";
import type { Operate } from "./language/syntax.ts";
import type { ScenarioNames } from "./names.ts";
import { LineFailed } from "./result.ts";
import type { WriteHistory } from "./write-history.ts";

interface SentRequest {
  /** null until the answer has arrived. */
  readonly answer: ScenarioAnswer | null;
}

export class ScenarioOperations {
  readonly #backend: Backend;
  readonly #clients: NamedClients;
  readonly #names: ScenarioNames;
  readonly #writes: WriteHistory;
  #manyWritten = 0;

  constructor(backend: Backend, clients: NamedClients, names: ScenarioNames, writes: WriteHistory) {
    this.#backend = backend;
    this.#clients = clients;
    this.#names = names;
    this.#writes = writes;
  }

  /** @throws LineFailed */
  async perform(action: Operate): Promise<void> {
    const { operation, how, withinMs } = action;
    if (operation.type === "writeMany") return this.#writeMany(operation, action);
    // After `begin` or `try`, a request goes on although the scenario has stopped waiting.
    const limit = operation.type === "remove" && (how === "must" || how === "fail") ? { timeoutMs: withinMs } : {};
    const pending =
      operation.type === "byClient"
        ? this.#sendByClient(operation)
        : this.#send({ ...this.#names.inRequest(operation, this.#backend.currentView()), ...limit });
    if (how === "begin") return;
    const answer = await this.#answerOf([pending], withinMs).then(([first = null]) => first);
    checkAnswers([answer], action);
    if (how !== "must" || answer?.type !== "done") return;
    if (operation.type === "read" && operation.value !== undefined && operation.value !== answer.value)
      throw new LineFailed({ type: "value", key: operation.key, expected: [operation.value], value: answer.value });
  }

  /** Reads the keys at once through the leader. An answer that does not arrive in time is null. */
  read(keys: readonly string[], withinMs: number): Promise<(ScenarioAnswer | null)[]> {
    const pending = keys.map((key) => this.#send({ type: "read", key, from: null, isStale: false }));
    return this.#answerOf(pending, withinMs);
  }

  /** Each write uses a new key. With `one by one`, each has the whole time limit, and a late answer is ignored. */
  async #writeMany(
    { count, bytes, on, oneByOne }: Extract<Operate["operation"], { type: "writeMany" }>,
    action: Operate,
  ): Promise<void> {
    const { how, withinMs } = action;
    const node = on === null ? null : this.#names.node(on, this.#backend.currentView());
    const pending: SentRequest[] = [];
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

  #writeNext(bytes: number, on: string | null): SentRequest {
    this.#manyWritten += 1;
    const key = `key-${String(this.#manyWritten).padStart(4, "0")}`;
    return this.#send({ type: "write", key, value: `v${this.#manyWritten}`.padEnd(bytes, "."), on });
  }

  async #answerOf(pending: readonly SentRequest[], withinMs: number): Promise<(ScenarioAnswer | null)[]> {
    // The test runs after every event, so it does not look again at the requests that have their answers.
    let answered = 0;
    await this.#backend.until(() => {
      while (pending[answered]?.answer) answered += 1;
      return answered === pending.length;
    }, withinMs);
    return pending.map(({ answer }) => answer);
  }

  #send(request: ScenarioRequest): SentRequest {
    const recordAnswer = this.#recordWrite(request);
    return this.#pending(this.#backend.request(request), [recordAnswer]);
  }

  #sendByClient(operation: ClientOperation): SentRequest {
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
  ): SentRequest {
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
}

/**
 * Checks the answers to the requests of one line, where null is a missing answer. The line succeeds if all of them do.
 * A missing answer is a failure, but has no code.
 * @throws LineFailed
 */
function checkAnswers(answers: readonly (ScenarioAnswer | null)[], { how, code, withinMs }: Operate): void {
  const failures = answers.filter((answer) => answer?.type !== "done");
  const [answer] = failures;
  if (how === "must" && answer !== undefined) throw new LineFailed({ type: "answer", withinMs, answer });
  if (how !== "fail") return;
  if (answer === undefined) throw new LineFailed({ type: "noFailure", code, answer: answers[0] ?? DONE });
  if (code === null || failures.some((one) => one?.code === code)) return;
  throw new LineFailed(
    answer === null ? { type: "answer", withinMs, answer, code } : { type: "noFailure", code, answer },
  );
}
