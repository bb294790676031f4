/**
 * Adds, removes and replaces the nodes of a running cluster: the membership change, and the matching work on workers
 * and folders.
 *
 * No node is touched before there is a leader. A change that certainly failed is undone, and closing the cluster waits
 * for that. A node that may still become a member keeps running. Each node has at most one change at a time, because a
 * node that is removed and re-added concurrently could become a member without a worker.
 */
import { setTimeout as pause } from "node:timers/promises";
import { GraftError, invalidOption, isGraftError, reasonOf } from "../../lib/errors.ts";
import { CLUSTER_SIZE_MAX } from "../../lib/node/options.ts";
import { plainError } from "../../lib/node/worker/error-transfer.ts";
import type { PlainError } from "../../lib/node/worker/protocol.ts";
import type { Member, NodeId } from "../../lib/raft/core/types.ts";
import type { Formation } from "../../lib/raft/ports/storage.ts";
import type { ClusterNode } from "./cluster-node.ts";
import type { ClusterNodes } from "./cluster-nodes.ts";
import type { DataFolder } from "./data-folder.ts";
import type { ClusterEvent } from "./events.ts";
import type { FaultInjector } from "./faults/fault-injector.ts";
import { changeThroughLeader, formationByLeader, type Leaders } from "./member-change.ts";

const WAIT_FOR_LEADER_MS = 10_000;
/** A new member may have a snapshot to receive. */
const CHANGE_MEMBERS_MS = 60_000;
const CHANGE_AGAIN_MS = 500;

export interface MembershipDeps {
  readonly nodes: ClusterNodes;
  readonly leaders: Leaders;
  readonly data: DataFolder;
  /** The injector must know which nodes have a complete log, to protect the quorum. */
  readonly faults: Pick<FaultInjector, "nodeIsNew" | "nodeVotes" | "nodeIsGone">;
  readonly emit: (event: ClusterEvent) => void;
  /** The removal of a leader may take this much longer, because it drains its work first. Default 0. */
  readonly drainMs?: number;
  /** Aborted when the cluster starts to close. */
  readonly ending: AbortSignal;
}

export class MembershipManager {
  readonly #deps: MembershipDeps;
  readonly #admissions = new Set<Promise<void>>();
  /** Nodes that are not members yet. */
  readonly #arriving = new Set<NodeId>();
  /** For each node that `add` is waiting for. */
  readonly #rejectAdd = new Map<NodeId, (error: Error) => void>();
  /** Nodes that are being removed, replaced or readmitted. */
  readonly #changing = new Set<NodeId>();
  /** Nodes that were replaced since the cluster started. `readmit` skips them. */
  readonly #replaced = new Set<NodeId>();

  constructor(deps: MembershipDeps) {
    this.#deps = deps;
  }

  /** `place` is called with the id of the new node before that node connects. */
  async add(place: (id: NodeId) => void = () => undefined): Promise<NodeId> {
    const { nodes, leaders, data, faults } = this.#deps;
    if (nodes.all.length >= CLUSTER_SIZE_MAX) throw tooMany(nodes.all.length + 1);
    const formation = await formationByLeader(leaders, WAIT_FOR_LEADER_MS);
    place(nodes.nextId);
    const node = nodes.spawn(nodes.nextId);
    const { id } = node;
    faults.nodeIsNew(id);
    const failure = new Promise<never>((_, reject) => this.#rejectAdd.set(id, reject));
    const admission = this.#admit(node, formation, async () => {
      await this.#drop(node);
      await data.removeNode(id);
    });
    await Promise.race([admission, failure]).finally(() => this.#rejectAdd.delete(id));
    return id;
  }

  /** Rejects the `add` of a node that has stopped with an error. The node is kept, because it may be a member. */
  nodeFailed(id: NodeId, { code, message, values }: PlainError): void {
    this.#rejectAdd.get(id)?.(new GraftError(code, message, values));
  }

  remove(id: NodeId): Promise<void> {
    return this.#alone(id, () => this.#remove(id));
  }

  replace(id: NodeId): Promise<void> {
    return this.#alone(id, () => this.#replace(id));
  }

  /**
   * Runs `change` as the only change of this node.
   * @throws GraftError CHANGE_UNDER_WAY
   */
  async #alone(id: NodeId, change: () => Promise<void>): Promise<void> {
    if (this.#changing.has(id))
      throw new GraftError("CHANGE_UNDER_WAY", `${id} is already being removed, replaced or re-added`);
    this.#changing.add(id);
    await change().finally(() => this.#changing.delete(id));
  }

  async #remove(id: NodeId): Promise<void> {
    const { nodes, leaders, drainMs = 0 } = this.#deps;
    const node = nodes.get(id);
    await changeThroughLeader(leaders, { type: "remove", id }, CHANGE_MEMBERS_MS + drainMs).catch((error: unknown) => {
      // An earlier removal succeeded although it ended in doubt or was interrupted. Only the worker remains to be
      // stopped.
      const isGone = isGraftError(error) && error.code === "UNKNOWN_NODE" && !this.#arriving.has(id);
      if (!isGone) throw error;
    });
    await this.#drop(node);
  }

  async #replace(id: NodeId): Promise<void> {
    const { nodes, leaders, data, faults } = this.#deps;
    const node = nodes.get(id);
    refuseRunning(node);
    const formation = await formationByLeader(leaders, WAIT_FOR_LEADER_MS);
    // The node may have been started during the wait. No other code runs between this check and the node's new start.
    refuseRunning(node);
    const aside = data.moveAside(id);
    const isAsBefore = faults.nodeIsNew(id);
    this.#replaced.add(id);
    await this.#admit(node, formation, async () => {
      isAsBefore();
      this.#replaced.delete(id);
      await data.moveBack(aside, id);
    });
  }

  /** Re-adds, one at a time, the members that restarted with an empty folder and so have a new incarnation. */
  async readmit(members: readonly Member[]): Promise<void> {
    const { faults, emit, ending } = this.#deps;
    for (const { id } of members) faults.nodeIsNew(id);
    for (const member of members) {
      const error = await this.#readmitted(member);
      if (error === "gone" || ending.aborted) continue;
      if (error === null) faults.nodeVotes(member.id);
      emit({ type: "nodeReadmitted", node: member.id, error });
    }
  }

  /**
   * Returns null once the member votes. Returns "gone" if the cluster is closing, or if the node was removed or
   * replaced meanwhile, because this incarnation must not displace its replacement.
   */
  async #readmitted(member: Member): Promise<PlainError | null | "gone"> {
    const { nodes, leaders, ending } = this.#deps;
    for (;;) {
      if (ending.aborted || nodes.find(member.id) === undefined || this.#replaced.has(member.id)) return "gone";
      try {
        await this.#alone(member.id, () => changeThroughLeader(leaders, { type: "add", member }, CHANGE_MEMBERS_MS));
        return null;
      } catch (reason) {
        const error = isGraftError(reason) ? reason : unexpected(member.id, reason);
        // Another caller's change will finish, so CHANGE_UNDER_WAY is retried.
        if (error.code !== "CHANGE_UNDER_WAY") return plainError(error);
      }
      await pause(CHANGE_AGAIN_MS, undefined, { signal: ending }).catch(() => undefined);
    }
  }

  /** Resolves when all pending additions have finished or have been undone. The cluster calls this while it closes. */
  async settled(): Promise<void> {
    await Promise.allSettled(this.#admissions);
  }

  #admit(node: ClusterNode, formation: Formation, undo: () => Promise<void>): Promise<void> {
    this.#arriving.add(node.id);
    const admission = this.#tryToAdmit(node, formation, undo).finally(() => {
      this.#admissions.delete(admission);
      this.#arriving.delete(node.id);
    });
    this.#admissions.add(admission);
    return admission;
  }

  /**
   * Starts a node on its empty folder and makes it a member. If that certainly failed, the node is stopped and `undo`
   * is called.
   */
  async #tryToAdmit(node: ClusterNode, formation: Formation, undo: () => Promise<void>): Promise<void> {
    const { leaders, faults } = this.#deps;
    try {
      const member = await node.join(formation);
      await changeThroughLeader(leaders, { type: "add", member }, CHANGE_MEMBERS_MS);
      faults.nodeVotes(node.id);
    } catch (error) {
      if (isGraftError(error) && error.code === "UNCERTAIN") throw error;
      // A node that failed to start is already down, and `crash` would mark it as stopped on request.
      if (node.running) await node.terminate();
      await undo();
      throw error;
    }
  }

  async #drop(node: ClusterNode): Promise<void> {
    const { nodes, faults, emit } = this.#deps;
    if (!(await nodes.drop(node))) return;
    faults.nodeIsGone(node.id);
    emit({ type: "nodeRemoved", node: node.id });
  }
}

const unexpected = (node: NodeId, cause: unknown): GraftError => {
  const reason = reasonOf(cause);
  return new GraftError("UNCERTAIN", `${node} may yet become a member again: ${reason}`, { reason }, { cause });
};

function refuseRunning({ id, running }: ClusterNode): void {
  if (running) throw new GraftError("NODE_RUNNING", `${id} is running: stop it before it is replaced`, { node: id });
}

const tooMany = (size: number): GraftError => invalidOption("size", size, `1 to ${CLUSTER_SIZE_MAX}`);
