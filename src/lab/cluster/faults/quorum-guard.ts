/** Decides whether a running cluster keeps its quorum, from its active faults and the intact copies of its log. */
import type { NodeId } from "../../../lib/raft/core/types.ts";
import type { ActiveFault } from "../../faults/active-fault.ts";
import type { Fault } from "../../faults/fault.ts";
import { mayTakeDown, nodesOf } from "../../faults/kinds-of-fault.ts";
import { amongNodes } from "../../faults/sites.ts";
import type { FaultList } from "./fault-list.ts";
import { type FaultyCluster, faultyNodeOrNull } from "./faulty-cluster.ts";
import type { LogCopies } from "./log-copies.ts";
import { type QuorumShortage, shortageOf } from "./quorum.ts";

type Nodes = Pick<FaultyCluster, "nodeIds" | "places" | "faultyNode" | "hasCaughtUp">;

export class QuorumGuard {
  readonly #cluster: Nodes;
  readonly #list: FaultList;
  readonly #copies: LogCopies;

  constructor(cluster: Nodes, list: FaultList, copies: LogCopies) {
    this.#cluster = cluster;
    this.#list = list;
    this.#copies = copies;
  }

  /**
   * Returns null if the fault leaves a quorum. A damaged or lost log is rebuilt from other nodes, so the intact copies
   * are counted as well.
   */
  shortageBy(fault: Fault<NodeId>, lifetimeMs: number | null): QuorumShortage | null {
    const losesCopies = fault.type === "corrupt" || fault.type === "wipe";
    const copies = losesCopies ? this.#copies.shortageWithout(fault.nodes, this.#cluster.nodeIds) : null;
    return copies ?? (fault.type === "corrupt" ? null : this.#shortageWith(fault, lifetimeMs));
  }

  /** Asks the running nodes whose copy is in doubt whether they have caught up. */
  async refreshCopies(): Promise<void> {
    const running = this.#copies.doubtful.filter((id) => faultyNodeOrNull(this.#cluster, id)?.running);
    const found = await Promise.all(running.map((id) => this.#cluster.hasCaughtUp(id)));
    for (const [at, id] of running.entries()) if (found[at] === true) this.#copies.whole(id);
  }

  /**
   * Whether a majority may still work after the injector's `close`, which starts neither a node nor the broker. A node
   * with a new disk may or may not vote already, so it counts only if it runs.
   */
  get hasQuorumLeft(): boolean {
    if (this.#list.listed.some(({ fault }) => fault.type === "brokerStop" || fault.type === "broker")) return false;
    const { nodeIds } = this.#cluster;
    const running = nodeIds.filter((id) => this.#cluster.faultyNode(id).running);
    const nodes = nodeIds.filter((id) => running.includes(id) || !this.#copies.isLearning(id));
    return shortageOf({ nodes, running, faults: [] }) === null;
  }

  /**
   * Checks the quorum now and after the end of each fault that expires before the new one, because the new fault may
   * break a quorum that would otherwise return.
   */
  #shortageWith(fault: Fault<NodeId>, lifetimeMs: number | null): QuorumShortage | null {
    const untilMs = lifetimeMs === null ? Infinity : Date.now() + lifetimeMs;
    const endOf = ({ endsAtMs }: ActiveFault): number => endsAtMs ?? Infinity;
    const sooner = this.#list.all.filter((active) => endOf(active) < untilMs).sort((a, b) => endOf(a) - endOf(b));
    for (let over = 0; over <= sooner.length; over += 1) {
      const shortage = this.#shortageAfter(sooner.slice(0, over), fault);
      if (shortage !== null) return shortage;
    }
    return null;
  }

  /**
   * Assumes that the faults in `over` have ended and their nodes run again. A fault that does not worsen an existing
   * shortage is allowed.
   */
  #shortageAfter(over: readonly ActiveFault[], fault: Fault<NodeId>): QuorumShortage | null {
    const { nodeIds: nodes } = this.#cluster;
    const { nodeSites } = this.#cluster.places;
    const back = over.flatMap((active) => (mayTakeDown(active.fault) ? nodesOf(active.fault) : []));
    const runs = (id: NodeId): boolean => back.includes(id) || this.#cluster.faultyNode(id).running;
    const running = nodes.filter((id) => runs(id) && this.#copies.isWhole(id));
    const others = this.#list.all
      .filter((active) => !over.includes(active))
      .map((active) => amongNodes(active.fault, nodeSites));
    const without = shortageOf({ nodes, running, faults: others });
    const shortage = shortageOf({ nodes, running, faults: [...others, amongNodes(fault, nodeSites)] });
    const isHarmless = without !== null && shortage?.together.length === without.together.length;
    return isHarmless ? null : shortage;
  }
}
