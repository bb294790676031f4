/**
 * Takes nodes down for faults, damages their disks, and brings them back. `restarts.ts` performs each restart, and
 * `prevented-starts.ts` remembers the starts that a fault has made fail.
 */
import { GraftError } from "../../../lib/errors.ts";
import type { NodeId } from "../../../lib/raft/core/types.ts";
import type { Fault } from "../../faults/fault.ts";
import { isOfNode, mayTakeDown, nodesOf, preventsStart, type TypeIn, takesDown } from "../../faults/kinds-of-fault.ts";
import { allOrFirstError } from "../all.ts";
import type { FaultList } from "./fault-list.ts";
import type { FaultyCluster } from "./faulty-cluster.ts";
import type { LogCopies } from "./log-copies.ts";
import { PreventedStarts } from "./prevented-starts.ts";
import { FaultRestarts } from "./restarts.ts";

type Nodes = Pick<FaultyCluster, "nodeIds" | "faultyNode" | "loseDisk" | "flipBit" | "replace" | "onStaysDown">;

type Outage = Extract<TypeIn<"down">, Fault<NodeId>["type"]>;

export class NodeOutages {
  readonly #cluster: Nodes;
  readonly #list: FaultList;
  readonly #copies: LogCopies;
  readonly #restarts: FaultRestarts;
  readonly #prevented: PreventedStarts;

  constructor(cluster: Nodes, list: FaultList, copies: LogCopies) {
    this.#cluster = cluster;
    this.#list = list;
    this.#copies = copies;
    this.#restarts = new FaultRestarts(cluster, copies, (id) => this.holdsDown(id));
    this.#prevented = new PreventedStarts(cluster, list, () => void this.bringBack([]).catch(() => undefined));
  }

  /** Returns whether an active fault keeps the node down. */
  holdsDown(id: NodeId): boolean {
    return this.#list.listed.some(({ fault }) => takesDown(fault) && nodesOf(fault).includes(id));
  }

  /** Returns whether the node, if it stops now, is started again when an active fault ends. */
  bringsBack(id: NodeId): boolean {
    return this.#list.listed.some(
      ({ fault }) => (mayTakeDown(fault) && isOfNode(fault, id)) || preventsStart(fault, id),
    );
  }

  takeDown(nodes: readonly NodeId[], type: Outage): Promise<void> {
    return each(nodes, (id) => this.#restarts.falls(id, this.#stop(id, type)));
  }

  /** Records that no fault keeps the nodes down any more, although they were not restarted. */
  markMissing(nodes: readonly NodeId[]): void {
    for (const id of nodes) this.#restarts.isMissing(id);
  }

  /** Restarts those of `nodes` that are missing. Rejects with one of their errors after all were tried. */
  retryMissing(nodes: readonly NodeId[]): Promise<void> {
    return this.#restarts.tryAgain(nodes);
  }

  /** Settles like `restart`, which has just begun. If a fault makes it fail, the end of that fault repeats it. */
  nodeRestarts(id: NodeId, restart: Promise<void>): Promise<void> {
    return this.#prevented.watch(id, restart);
  }

  nodeStarted(id: NodeId): void {
    this.#restarts.isBack(id);
    this.#prevented.forget(id);
    this.#release(id);
  }

  nodeVotes(id: NodeId): void {
    this.#copies.whole(id);
    this.#restarts.isBack(id);
  }

  /** Stops a running node first. A node that has lost its disk gets a new one. */
  restart(nodes: readonly NodeId[]): Promise<void> {
    return each(nodes, async (id) => {
      if (this.#copies.isLost(id)) {
        this.#release(id);
        return this.#restarts.bringBack(id);
      }
      const node = this.#cluster.faultyNode(id);
      await node.shutDown();
      await node.restart().catch((error: unknown) => {
        this.#restarts.isMissing(id);
        throw error;
      });
    });
  }

  /** @throws GraftError NODE_RUNNING */
  async flipBit(nodes: readonly NodeId[], file: "log" | "snapshot"): Promise<void> {
    for (const id of nodes)
      if (this.#cluster.faultyNode(id).running)
        throw new GraftError("NODE_RUNNING", `${id} is running, and a bit can be flipped only while it is down`, {
          node: id,
        });
    for (const id of nodes) {
      await this.#cluster.flipBit(id, file);
      this.#copies.damaged(id);
      this.#restarts.isMissing(id);
    }
  }

  /** Restarts the `returning` nodes, and those whose start no fault prevents any more. */
  bringBack(returning: readonly NodeId[]): Promise<void> {
    // `bringBack` would replace a damaged disk, which a failed `restart()` has not asked for.
    const freed = this.#prevented.takeFreed().filter((id) => !this.#copies.isDamaged(id));
    // The failed start was meant to end the crash or the stop that came before it.
    for (const id of freed) this.#release(id);
    return each([...new Set([...returning, ...freed])], async (id) => {
      // An attempt that began during the fault may still fail.
      if (freed.includes(id)) await this.#restarts.settled(id);
      await this.#prevented.watch(id, this.#restarts.bringBack(id));
    });
  }

  async #stop(id: NodeId, type: Outage): Promise<void> {
    const node = this.#cluster.faultyNode(id);
    switch (type) {
      case "stop":
        return node.shutDown();
      case "crash":
        return node.terminate();
      case "wipe":
        await node.terminate();
        this.#copies.lost(id);
        return this.#cluster.loseDisk(id);
    }
    return type satisfies never;
  }

  /** Forgets the faults that kept the node down or paused. */
  #release(id: NodeId): void {
    this.#list.remove(
      this.#list.matching((fault) => (takesDown(fault) || fault.type === "pause") && isOfNode(fault, id)),
    );
  }
}

const each = async <T>(items: readonly T[], work: (item: T) => Promise<void>): Promise<void> => {
  await allOrFirstError(items.map(work));
};
