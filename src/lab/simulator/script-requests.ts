/**
 * Performs a scenario's requests in the simulator, through the production client or directly on a node, and records
 * them in the history for the checkers. A request to a node that dies meanwhile is never answered.
 */

import type { KvClient } from "../../lib/client/kv/kv-client.ts";
import { type ClientConnection, kvOver } from "../../lib/client/session/connect.ts";
import { isGraftError } from "../../lib/errors.ts";
import type { MemberChange } from "../../lib/raft/core/event.ts";
import { byteStringOf } from "../../lib/store/keys/bytes.ts";
import { encodeCommand, encodeQuery } from "../../lib/store/keys/format.ts";
import type { Call, KvOutcome } from "../checkers/history.ts";
import type { ScenarioAnswer, ScenarioRequest } from "../scenario/backend.ts";
import { callKv, outcomeOfError, readOutcome } from "../scenario/client-call.ts";
import { answerOf, writeOutcome } from "../scenario/node-call.ts";
import { dispatchRequest, type RequestTarget } from "../scenario/requests.ts";
import type { SimulatedNode } from "./node.ts";
import { SimulatedProcess } from "./process.ts";
import type { ScriptEnvironment } from "./script-environment.ts";

const CALL_TIMEOUT_MS = 9_000;
const CONNECTIONS_MAX = 8;
const POLL_MS = 5;

interface Client {
  readonly connection: ClientConnection<KvClient>;
  waiting: number;
}

export class ScriptRequests {
  readonly #environment: ScriptEnvironment;
  readonly #clients: Client[] = [];
  readonly #target: RequestTarget = {
    call: (key, call, at, isStale) => this.#call(key, call, at, isStale),
    snapshot: (id) => this.#snapshot(id),
    transfer: (to) => this.#atLeader((leader) => leader.driver?.transferLeadership(to)),
    remove: (id) => this.#change(() => ({ type: "remove", id })),
    admit: (id) => this.#admit(id),
  };

  constructor(environment: ScriptEnvironment) {
    this.#environment = environment;
  }

  request(request: ScenarioRequest): Promise<ScenarioAnswer> {
    return dispatchRequest(this.#target, request);
  }

  async #call(key: string, call: Call, at: string | null, isStale: boolean): Promise<ScenarioAnswer> {
    const { history, loop } = this.#environment;
    const id = history.begin("scenario", key, call, loop.nowMs, isStale);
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

  #atNode(id: string, key: string, call: Call, isStale: boolean): Promise<KvOutcome> {
    const node = this.#environment.node(id);
    const bytes = byteStringOf(key);
    return new Promise((resolve) => {
      if (node === undefined || node.driver === null) return resolve({ type: "refused", code: "NODE_STOPPED" });
      if (call.type === "get") {
        const query = encodeQuery({ type: "get", key: bytes });
        return void node.read(isStale ? "stale" : "linearizable", query, (given) => resolve(readOutcome(given)));
      }
      if (call.type !== "put") return resolve({ type: "refused", code: "INVALID_REQUEST" });
      const command = encodeCommand({ type: "put", key: bytes, value: Buffer.from(call.value) });
      const request = { type: "propose", clientId: 0, sequence: 0, command } as const;
      node.host?.input(() => node.driver?.request(request, (given) => resolve(writeOutcome(given))));
    });
  }

  /** Runs `perform` on the current leader. Without a leader, the request is refused rather than queued. */
  #atLeader(perform: (leader: SimulatedNode) => Promise<void> | undefined): Promise<ScenarioAnswer> {
    const { leader } = this.#environment.cluster;
    return new Promise((resolve) => {
      if (leader === null) return resolve({ type: "refused", code: "NO_LEADER" });
      const failed = (error: unknown): void => resolve(failureOf(error));
      leader.host?.input(() => void perform(leader)?.then(() => resolve({ type: "done", value: null }), failed));
    });
  }

  /** `changeOf` returns null if the node to add is unknown. */
  #change(changeOf: () => MemberChange | null): Promise<ScenarioAnswer> {
    const change = changeOf();
    if (change === null) return Promise.resolve({ type: "refused", code: "UNKNOWN_NODE" });
    return this.#atLeader((leader) => leader.driver?.changeMembers(change));
  }

  /** Adds the node as a member, and starts it first if necessary. */
  async #admit(id: string): Promise<ScenarioAnswer> {
    const { cluster, loop } = this.#environment;
    const node = this.#environment.node(id);
    if (node === undefined) return { type: "refused", code: "UNKNOWN_NODE" };
    if (!node.isUp) cluster.start(node);
    await new Promise<void>((resolve) => {
      const poll = (): void => void (node.driver === null ? loop.after(POLL_MS, poll) : resolve());
      poll();
    });
    return this.#change(() => {
      const member = cluster.memberOf(node);
      return member === null ? null : { type: "add", member };
    });
  }

  #snapshot(id: string): Promise<ScenarioAnswer> {
    const { loop } = this.#environment;
    const node = this.#environment.node(id);
    return new Promise((resolve) => {
      const state = node?.state ?? null;
      if (node === undefined || state === null) return resolve({ type: "refused", code: "NODE_STOPPED" });
      const index = state.appliedIndex;
      node.host?.input(() => node.driver?.takeSnapshot());
      const poll = (): void => {
        if ((node.state?.snapshot?.last.index ?? 0) >= index) resolve({ type: "done", value: null });
        else loop.after(POLL_MS, poll);
      };
      poll();
    });
  }
}

function failureOf(error: unknown): ScenarioAnswer {
  if (!isGraftError(error)) throw error;
  const { code } = error;
  return { type: code === "UNCERTAIN" || code === "TIMED_OUT" ? "unknown" : "refused", code };
}
