/**
 * Brings the workers, the broker and the clients into the state that the active faults require. Each call reads the
 * whole list of faults, so the same call applies a fault that has begun and undoes one that has ended.
 */
import type { NodeId } from "../../../lib/raft/core/types.ts";
import type { ActiveFault } from "../../faults/active-fault.ts";
import type { Fault } from "../../faults/fault.ts";
import { reachesClients } from "../../faults/kinds-of-fault.ts";
import { planFor } from "../../faults/node-plan.ts";
import { allOrFirstError } from "../all.ts";
import type { FaultList } from "./fault-list.ts";
import { type FaultyCluster, faultyNodeOrNull } from "./faulty-cluster.ts";

type Targets = Pick<FaultyCluster, "nodeIds" | "faultyNode" | "faultyBroker" | "clients">;

export class FaultEffects {
  readonly #cluster: Targets;
  readonly #list: FaultList;
  readonly #closing: AbortSignal;

  /** `closing` aborts when the cluster begins to close. */
  constructor(cluster: Targets, list: FaultList, closing: AbortSignal) {
    this.#cluster = cluster;
    this.#list = list;
    this.#closing = closing;
  }

  /** Sends each node its faults. Paused nodes cannot respond, so they are not awaited. */
  async distribute(): Promise<void> {
    const { nodeIds } = this.#cluster;
    const all = this.#closing.aborted ? [] : this.#list.all;
    const faults = all.map(({ fault }) => fault);
    const counters = all.map((active) => this.#list.counterOf(active));
    const paused = new Set(faults.flatMap((fault) => (fault.type === "pause" ? fault.nodes : [])));
    await allOrFirstError(
      nodeIds.map(async (id) => {
        const delivery = this.#cluster.faultyNode(id).setFaults(planFor(id, faults, counters));
        if (paused.has(id)) delivery.catch(() => undefined);
        else await delivery;
      }),
    );
  }

  /**
   * Freezes each node for its longest remaining pause. No node is frozen once the cluster is closing, because that
   * would delay the close.
   */
  async refreeze(nodes: readonly NodeId[]): Promise<void> {
    for (const id of nodes) {
      const ends = this.#list.listed.filter(({ fault }) => fault.type === "pause" && fault.nodes.includes(id));
      const node = faultyNodeOrNull(this.#cluster, id);
      if (ends.length === 0 || this.#closing.aborted) node?.thaw();
      else if (node?.running) await node.freeze(longestMs(ends));
    }
  }

  /**
   * Brings the broker into the state that the remaining faults require: stopped, frozen for the longest pause, or
   * running.
   */
  async settleBroker(): Promise<void> {
    const broker = await this.#cluster.faultyBroker();
    if (this.#list.listed.some(({ fault }) => fault.type === "brokerStop" || fault.type === "broker"))
      return broker.stop();
    await broker.start();
    const pauses = this.#list.listed.filter(({ fault }) => fault.type === "brokerPause");
    if (pauses.length === 0) broker.thaw();
    else await broker.freeze(longestMs(pauses));
  }

  async hitClients(active: ActiveFault, { client, how }: Extract<Fault<NodeId>, { type: "ofClient" }>): Promise<void> {
    if (how.type !== "pause") return this.settleClients();
    if (this.#list.has(active) && !this.#closing.aborted) await this.#cluster.clients.pause(client, active);
  }

  /** The clients of a closing cluster have no faults, so that they can close at once. */
  settleClients(): Promise<void> {
    const faults = this.#closing.aborted ? [] : this.#list.listed;
    return this.#cluster.clients.setFaults(faults, (active) => this.#list.counterOf(active));
  }

  /** Undoes the effects that would delay the close. Call it after `closing` has aborted. */
  lift(): void {
    this.distribute().catch(() => undefined);
    if (this.#list.listed.some(({ fault }) => reachesClients(fault))) void this.settleClients();
    for (const id of this.#cluster.nodeIds) this.#cluster.faultyNode(id).thaw();
    if (this.#list.listed.some(({ fault }) => fault.type === "brokerPause"))
      void this.#cluster.faultyBroker().then((broker) => broker.thaw());
  }
}

function longestMs(faults: readonly ActiveFault[]): number | null {
  const nowMs = Date.now();
  const left = faults.map(({ endsAtMs }) => (endsAtMs === null ? null : Math.max(0, endsAtMs - nowMs)));
  return left.reduce((a, b) => (a === null || b === null ? null : Math.max(a, b)), 0);
}
