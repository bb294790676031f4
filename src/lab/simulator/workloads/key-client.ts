/**
 * A simulated client: the production client on a simulated connection. It makes one call at a time and records each
 * outcome in the history, exactly as the client saw it.
 */

import { type ClientConnection, kvOver } from "../../../lib/client/session/connect.ts";
import type { KvClient } from "../../../lib/client/session/kv-client.ts";
import { byteStringOf } from "../../../lib/store/keys/bytes.ts";
import { encodeQuery } from "../../../lib/store/keys/format.ts";
import { type Call, type KvHistory, type KvOutcome, operationText } from "../../checkers/history.ts";
import type { Rng } from "../../rng.ts";
import { callKv, outcomeOfError, readOutcome } from "../../workload/client-call.ts";
import { KvCalls } from "../../workload/kv-calls.ts";
import type { SimulatedEnvironment } from "../environment/environment.ts";
import type { SimulatedNode } from "../environment/node.ts";
import { SimulatedProcess } from "../environment/process.ts";

export interface SimulatedClientOptions {
  readonly name: string;
  readonly rng: Rng;
  readonly environment: SimulatedEnvironment;
  readonly history: KvHistory;
  readonly nodes: readonly SimulatedNode[];
  readonly keys: readonly string[];
  /** The longest pause between a response and the next call. */
  readonly thinkMs: number;
  readonly callTimeoutMs: number;
}

const LOCAL_READ_TIMEOUT_MS = 2_000;

/** With `leaderChance` the node is one of those that believe that they lead, of which there may be several. */
export function pickNode(rng: Rng, nodes: readonly SimulatedNode[], leaderChance: number): SimulatedNode {
  const leaders = nodes.filter(({ isLeader }) => isLeader);
  return rng.pick(leaders.length > 0 && rng.chance(leaderChance) ? leaders : nodes);
}

export class SimulatedClient {
  readonly #options: SimulatedClientOptions;
  readonly #process: SimulatedProcess;
  #connection: ClientConnection<KvClient>;
  readonly #calls: KvCalls;
  #isEnding = false;
  #isRestartDue = false;
  /** Whether a write has succeeded after `end`. The client then makes no more calls. */
  isDone = false;

  /** Starts the client immediately. */
  constructor(options: SimulatedClientOptions) {
    this.#options = options;
    this.#calls = new KvCalls(options.name);
    this.#process = new SimulatedProcess(options.environment.broker, options.name, options.rng);
    this.#connection = kvOver({ ...this.#process.clientDeps, callTimeoutMs: options.callTimeoutMs });
    this.#thenNext();
  }

  /** Makes the client's next call the first one of a new process, with a new session. */
  restartSoon(): void {
    this.#isRestartDue = true;
  }

  /** Makes the client write until one write succeeds, and then stop. */
  end(): void {
    this.#isEnding = true;
  }

  #thenNext(): void {
    if (this.isDone) return;
    const { rng, thinkMs } = this.#options;
    this.#process.host.inputAfter(this.#isEnding ? 1 : rng.scaled(thinkMs / 30, thinkMs), () => this.#next());
  }

  #next(): void {
    if (this.isDone) return;
    const { rng } = this.#options;
    if (this.#isRestartDue || (!this.#isEnding && rng.chance(0.01))) this.#forgetSession();
    const key = rng.pick(this.#options.keys);
    if (this.#isEnding) return void this.#last(key);
    const kind = rng.unit();
    if (kind < 0.85) void this.#call(key, this.#calls.choose(key, kind));
    else this.#readFromNode(key, rng.chance(0.3));
  }

  /** Simulates a restart of the client process, with a new session. Pending calls keep an unknown outcome. */
  #forgetSession(): void {
    const { environment, name, callTimeoutMs } = this.#options;
    const { host, clientDeps } = this.#process;
    this.#isRestartDue = false;
    void this.#connection.close();
    this.#connection = kvOver({ ...clientDeps, link: environment.broker.connect(name, host), callTimeoutMs });
  }

  async #last(key: string): Promise<void> {
    const outcome = await this.#call(key, this.#calls.put());
    if (outcome.type === "done") this.isDone = true;
  }

  async #call(key: string, call: Call): Promise<KvOutcome> {
    const { history, environment, name } = this.#options;
    const id = history.begin(name, key, call, environment.loop.nowMs);
    const outcome = await callKv(this.#connection.client, key, call).catch((error: unknown) =>
      outcomeOfError(error, () => environment.report("client", `a client threw ${String(error)}`)),
    );
    this.#ended(id, key, call, outcome);
    return outcome;
  }

  #ended(id: number, key: string, call: Call, outcome: KvOutcome): void {
    const { history, environment, name } = this.#options;
    history.end(id, outcome, environment.loop.nowMs);
    const ended = { client: name, key, call, isStale: false, startMs: 0, endMs: environment.loop.nowMs, outcome };
    environment.trace.write(operationText(ended));
    this.#calls.ended(key, call, outcome);
    this.#thenNext();
  }

  /** Reads as a program on a node's host would, whether or not the node leads. */
  #readFromNode(key: string, isStale: boolean): void {
    const { rng, history, environment, name } = this.#options;
    const node = pickNode(rng, this.#options.nodes, 0.4);
    if (node.driver === null) return this.#thenNext();
    const call = { type: "get" } as const;
    const id = history.begin(name, key, call, environment.loop.nowMs, isStale);
    let isOver = false;
    const end = (outcome: KvOutcome): void => {
      if (isOver) return;
      isOver = true;
      this.#ended(id, key, call, outcome);
    };
    const consistency = isStale ? "stale" : "linearizable";
    const query = encodeQuery({ type: "get", key: byteStringOf(key) });
    node.read(consistency, query, (response) => end(readOutcome(response)));
    this.#process.host.inputAfter(LOCAL_READ_TIMEOUT_MS, () => end({ type: "unknown" }));
  }
}
