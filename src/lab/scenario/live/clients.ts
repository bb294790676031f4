/**
 * The clients of a live scenario: one for the scenario's own requests, and others for background load. Every call goes
 * through the production client or directly to a node, and is recorded in the history with the outcome that the caller
 * saw.
 */

import { secureRandom } from "../../../lib/client/connect.ts";
import { type ClientConnection, connectKv } from "../../../lib/client/session/connect.ts";
import type { KvClient } from "../../../lib/client/session/kv-client.ts";
import { isGraftError } from "../../../lib/errors.ts";
import type { NatsSecurity } from "../../../lib/nats/security.ts";
import { realClock } from "../../../lib/platform/real-clock.ts";
import type { Call, KvHistory, KvOutcome } from "../../checkers/history.ts";
import { callKv, outcomeOfError } from "../../workload/client-call.ts";
import type { ClientHost } from "../../workload/clients/process.ts";
import { type Finding, type ScenarioAnswer, UnsupportedAction } from "../backend.ts";
import { answerOf, callNode, type NodeRequester } from "../node-call.ts";
import { SCENARIO_CLIENT } from "../write-history.ts";
import { LiveClientProcess } from "./client-process.ts";

export interface LiveClientsOptions {
  readonly servers: readonly string[];
  readonly serversIn: (site: string) => Promise<readonly string[]>;
  readonly security: NatsSecurity;
  readonly cluster: string;
  readonly history: KvHistory;
  readonly nowMs: () => number;
  /** Returns a number in [0, 1). */
  readonly random: () => number;
}

const CALL_TIMEOUT_MS = 9_000;
const LOAD_CALL_TIMEOUT_MS = 3_000;
const LOAD_KEYS = 5;
const THINK_MS = 100;

export class LiveClients {
  readonly #options: LiveClientsOptions;
  readonly #scenarioConnection: ClientConnection<KvClient>;
  readonly #loadConnection: ClientConnection<KvClient>;
  readonly found: Finding[] = [];
  #load = 0;
  #written = 0;

  private constructor(
    options: LiveClientsOptions,
    scenarioConnection: ClientConnection<KvClient>,
    loadConnection: ClientConnection<KvClient>,
  ) {
    this.#options = options;
    this.#scenarioConnection = scenarioConnection;
    this.#loadConnection = loadConnection;
  }

  /** @throws GraftError NATS_UNREACHABLE, NATS_REFUSED */
  static async connect(options: LiveClientsOptions): Promise<LiveClients> {
    const { servers, security, cluster } = options;
    // No named client can have this name, so no partition hits these connections.
    const own = { ...security, servers, cluster, name: "scenario/requests" };
    const scenarioConnection = await connectKv({ ...own, callTimeoutMs: CALL_TIMEOUT_MS });
    return new LiveClients(
      options,
      scenarioConnection,
      await connectKv({ ...own, callTimeoutMs: LOAD_CALL_TIMEOUT_MS }),
    );
  }

  /** Sends the call to `node`, or to the leader over NATS if `node` is null. Never rejects. */
  async perform(key: string, call: Call, node: NodeRequester | null, isStale: boolean): Promise<ScenarioAnswer> {
    const { client } = this.#scenarioConnection;
    const perform = node === null ? () => callKv(client, key, call) : () => callNode(node, key, call, isStale);
    return answerOf(await this.#noted(SCENARIO_CLIENT, key, call, isStale, perform));
  }

  readonly host: ClientHost = {
    clock: realClock,
    start: async (name, site) => {
      const { servers, serversIn, security, cluster } = this.#options;
      const nats = { ...security, servers: site === undefined ? servers : await serversIn(site), name };
      // Lease ids are drawn from `random`, so it does not depend on the seed.
      return LiveClientProcess.start({ cluster, nats, random: secureRandom }).catch((error: unknown) => {
        throw isGraftError(error) ? new UnsupportedAction(`${name} cannot connect: ${error.message}`) : error;
      });
    },
  };

  /** Replaces the load with `count` clients that each make one call at a time. */
  load(count: number): void {
    this.#load += 1;
    for (let client = 1; client <= count; client++) void this.#runLoadClient(`load${this.#load}-${client}`, this.#load);
  }

  async close(): Promise<void> {
    this.load(0);
    await Promise.all([this.#scenarioConnection.close(), this.#loadConnection.close()]);
  }

  async #runLoadClient(client: string, load: number): Promise<void> {
    const { random } = this.#options;
    while (load === this.#load) {
      const key = `load-${1 + Math.floor(random() * LOAD_KEYS)}`;
      const call = this.#drawn(client, random());
      await this.#noted(client, key, call, false, () => callKv(this.#loadConnection.client, key, call));
      await new Promise((resolve) => setTimeout(resolve, THINK_MS * random()));
    }
  }

  #drawn(client: string, roll: number): Call {
    if (roll < 0.5) return { type: "get" };
    if (roll < 0.55) return { type: "delete" };
    this.#written += 1;
    return { type: "put", value: `${client}-${this.#written}` };
  }

  async #noted(
    client: string,
    key: string,
    call: Call,
    isStale: boolean,
    perform: () => Promise<KvOutcome>,
  ): Promise<KvOutcome> {
    const { history, nowMs } = this.#options;
    const id = history.begin(client, key, call, nowMs(), isStale);
    const outcome = await perform().catch((error: unknown) => outcomeOfError(error, this.#onBug));
    history.end(id, outcome, nowMs());
    return outcome;
  }

  readonly #onBug = (error: unknown): void =>
    void this.found.push({ checker: "client", what: `a client threw ${String(error)}` });
}
