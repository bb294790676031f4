/**
 * Performs a scenario's requests on a live cluster. A request is answered as refused only if it certainly was not
 * executed, and as unknown if it may still take effect.
 */

import { setTimeout as pause } from "node:timers/promises";
import { isGraftError } from "../../../lib/errors.ts";
import type { MemberChange } from "../../../lib/raft/core/event.ts";
import type { NodeId } from "../../../lib/raft/core/types.ts";
import type { Call } from "../../checkers/history.ts";
import type { Cluster } from "../../cluster/cluster.ts";
import { changeThroughLeader } from "../../cluster/member-change.ts";
import { DONE, refusedAnswer, type ScenarioAnswer, type ScenarioRequest } from "../backend.ts";
import { dispatchRequest, type RequestTarget } from "../requests.ts";
import type { LiveClients } from "./clients.ts";
import type { LiveFaults } from "./faults.ts";
import type { LiveView } from "./view.ts";

export interface LiveRequestsDeps {
  readonly cluster: Cluster;
  readonly view: LiveView;
  readonly clients: LiveClients;
  readonly faults: LiveFaults;
}

const CHANGE_MS = 30_000;
const SNAPSHOT_MS = 10_000;
const POLL_MS = 20;

export class LiveRequests implements RequestTarget {
  readonly #deps: LiveRequestsDeps;

  constructor(deps: LiveRequestsDeps) {
    this.#deps = deps;
  }

  /** Never rejects. */
  async request(request: ScenarioRequest): Promise<ScenarioAnswer> {
    try {
      return await dispatchRequest(this, request);
    } catch (error) {
      if (!isGraftError(error)) throw error;
      const isInDoubt = error.code === "UNCERTAIN" || error.code === "TIMED_OUT" || error.code === "NODE_STOPPED";
      return { type: isInDoubt ? "unknown" : "refused", code: error.code };
    }
  }

  async call(key: string, call: Call, at: NodeId | null, isStale: boolean): Promise<ScenarioAnswer> {
    const { cluster, view, clients } = this.#deps;
    if (at === null) return clients.perform(key, call, null, isStale);
    if (!view.isRunning(at)) return refusedAnswer("NODE_STOPPED");
    const node = cluster.node(at);
    return clients.perform(key, call, (request) => node.ask(request), isStale);
  }

  async transfer(to: NodeId | null): Promise<ScenarioAnswer> {
    const { cluster } = this.#deps;
    if (cluster.leader === null) return refusedAnswer("NO_LEADER");
    await cluster.node(cluster.leader).transferLeadership(to);
    return DONE;
  }

  remove(id: NodeId, timeoutMs?: number): Promise<ScenarioAnswer> {
    return this.#change({ type: "remove", id }, timeoutMs);
  }

  async #change(change: MemberChange, timeoutMs = CHANGE_MS): Promise<ScenarioAnswer> {
    await changeThroughLeader(this.#deps.cluster, change, timeoutMs);
    return DONE;
  }

  /** Starts the node if necessary and adds it. A brand-new node gets the cluster's next id, which must equal `id`. */
  async admit(id: NodeId, site?: string): Promise<ScenarioAnswer> {
    const { cluster, faults } = this.#deps;
    if (!cluster.nodeIds.includes(id)) {
      if (id !== cluster.nextId) return refusedAnswer("UNKNOWN_NODE");
      await cluster.add(site === undefined ? {} : { site });
      return DONE;
    }
    await faults.start(id);
    const { incarnation } = await cluster.node(id).report();
    return this.#change({ type: "add", member: { id, incarnation } });
  }

  /** Succeeds once a durable snapshot covers everything that was applied at the time of the request. */
  async snapshot(id: NodeId): Promise<ScenarioAnswer> {
    const { cluster, view } = this.#deps;
    if (!view.isRunning(id)) return refusedAnswer("NODE_STOPPED");
    const node = cluster.node(id);
    const { appliedIndex } = await node.report();
    await node.takeSnapshot();
    for (let leftMs = SNAPSHOT_MS; leftMs > 0; leftMs -= POLL_MS) {
      if ((await node.report()).snapshotIndex >= appliedIndex) return DONE;
      await pause(POLL_MS);
    }
    return { type: "unknown", code: "TIMED_OUT" };
  }
}
