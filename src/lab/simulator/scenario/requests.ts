/**
 * Performs a scenario's requests in the simulator, through the production client or directly on a node, and records
 * them in the history for the checkers. A request to a node that dies meanwhile is never answered.
 */

import { type ClientConnection, kvOver } from "../../../lib/client/session/connect.ts";
import type { KvClient } from "../../../lib/client/session/kv-client.ts";
import { isGraftError } from "../../../lib/errors.ts";
import type { Call, KvOutcome } from "../../checkers/history.ts";
import { DONE, refusedAnswer, type ScenarioAnswer } from "../../scenario/backend.ts";
import { answerOf, callNode, type NodeRequester } from "../../scenario/node-call.ts";
import type { RequestTarget } from "../../scenario/requests.ts";
import { SCENARIO_CLIENT } from "../../scenario/write-history.ts";
import { callKv, outcomeOfError } from "../../workload/client-call.ts";
import type { SimulatedNode } from "../environment/node.ts";
import { SimulatedProcess } from "../environment/process.ts";
import type { ScenarioEnvironment } from "./environment.ts";

const CALL_TIMEOUT_MS = 9_000;
const CHANGE_MS = 60_000;
const CONNECTIONS_MAX = 8;
const POLL_MS = 5;

interface Client {
  readonly connection: ClientConnection<KvClient>;
  waiting: number;
}

export class ScenarioRequests implements RequestTarget {
  readonly #environment: ScenarioEnvironment;
  readonly #clients: Client[] = [];

  constructor(environment: ScenarioEnvironment) {
    this.#environment = environment;
  }

  async call(key: string, call: Call, at: string | null, isStale: boolean): Promise<ScenarioAnswer> {
    const { history, loop } = this.#environment;
    const id = history.begin(SCENARIO_CLIENT, key, call, loop.nowMs, isStale);
    const outcome = at === null ? await this.#overNats(key, call) : await this.#atNode(at, key, call, isStale);
    history.end(id, outcome, loop.nowMs);
    return answerOf(outcome);
  }

  async #overNats(key: string, call: Call): Promise<KvOutcome> {
    const client = this.#idleClient();
    client.waiting += 1;
    try {
      return await callKv(client.connection.client, key, call);
    } catch (error) {
      return outcomeOfError(error, () =>
        this.#environment.checkers.report("client", `a client threw ${String(error)}`),
      );
    } finally {
      client.waiting -= 1;
    }
  }

  /** A client makes one call at a time, so concurrent requests get separate clients, up to CONNECTIONS_MAX. */
  #idleClient(): Client {
    const least = [...this.#clients].sort((a, b) => a.waiting - b.waiting)[0];
    if (least !== undefined && (least.waiting === 0 || this.#clients.length === CONNECTIONS_MAX)) return least;
    const { broker, rng } = this.#environment;
    const name = `client${this.#clients.length + 1}`;
    const { clientDeps } = new SimulatedProcess(broker, name, rng.fork(name));
    const connection = kvOver({ ...clientDeps, callTimeoutMs: CALL_TIMEOUT_MS });
    const client = { connection, waiting: 0 };
    this.#clients.push(client);
    return client;
  }

  async #atNode(id: string, key: string, call: Call, isStale: boolean): Promise<KvOutcome> {
    const node = this.#environment.node(id);
    if (node === undefined || node.driver === null) return { type: "refused", code: "NODE_STOPPED" };
    const ask: NodeRequester = (request) =>
      new Promise((respond) => {
        if (request.type === "read") node.read(request.consistency, request.query, respond);
        else node.request(request, respond);
      });
    return callNode(ask, key, call, isStale);
  }

  /** Runs `perform` on the current leader. Without a leader, the request is refused rather than queued. */
  #atLeader(perform: (leader: SimulatedNode) => Promise<void> | undefined): Promise<ScenarioAnswer> {
    const { leader } = this.#environment.cluster;
    return new Promise((resolve) => {
      if (leader === null) return resolve(refusedAnswer("NO_LEADER"));
      const failed = (error: unknown): void => resolve(failureOf(error));
      leader.host?.input(() => void perform(leader)?.then(() => resolve(DONE), failed));
    });
  }

  transfer(to: string | null): Promise<ScenarioAnswer> {
    return this.#atLeader(({ driver }) => driver?.transferLeadership(to));
  }

  /** If the leader is deposed before it has changed anything, the next one is asked, as on a live cluster. */
  async remove(id: string, timeoutMs = CHANGE_MS): Promise<ScenarioAnswer> {
    const { cluster, loop } = this.#environment;
    const deadlineMs = loop.nowMs + timeoutMs;
    // The refusal must come while the scenario still waits for it.
    const lastTryMs = deadlineMs - 2 * POLL_MS;
    for (;;) {
      const leftMs = deadlineMs - loop.nowMs;
      const answer = await this.#atLeader(({ driver }) => driver?.changeMembers({ type: "remove", id }, leftMs));
      if (answer.type !== "refused" || answer.code !== "NOT_LEADER") return answer;
      do await this.#environment.sleep(POLL_MS);
      while (cluster.leader === null && loop.nowMs < lastTryMs);
      if (loop.nowMs >= lastTryMs) return answer;
    }
  }

  async admit(id: string, site?: string): Promise<ScenarioAnswer> {
    const { cluster } = this.#environment;
    const node = this.#environment.node(id);
    if (node === undefined) return refusedAnswer("UNKNOWN_NODE");
    if (site !== undefined) this.#environment.broker.sites.place(id, site);
    cluster.start(node);
    while (node.driver === null) await this.#environment.sleep(POLL_MS);
    const { member } = node;
    if (member === null) return refusedAnswer("UNKNOWN_NODE");
    return this.#atLeader(({ driver }) => driver?.changeMembers({ type: "add", member }));
  }

  async snapshot(id: string): Promise<ScenarioAnswer> {
    const node = this.#environment.node(id);
    if (node === undefined || node.state === null) return refusedAnswer("NODE_STOPPED");
    const { appliedIndex } = node.state;
    node.host?.input(() => node.driver?.takeSnapshot());
    while ((node.state?.snapshot?.last.index ?? 0) < appliedIndex) await this.#environment.sleep(POLL_MS);
    return DONE;
  }
}

function failureOf(error: unknown): ScenarioAnswer {
  if (!isGraftError(error)) throw error;
  const { code } = error;
  return { type: code === "UNCERTAIN" || code === "TIMED_OUT" ? "unknown" : "refused", code };
}
