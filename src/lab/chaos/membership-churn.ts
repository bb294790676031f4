/**
 * Adds and removes members and replaces wiped disks during a chaos run.
 *
 * Changes run one at a time, as Raft requires. The plan names seats (the initial node ids), and a seat refers to the
 * node that currently occupies it. A change that fails because there is no leader or another change is in progress is
 * retried, at the latest in the recovery phase.
 */
import { setTimeout as pause } from "node:timers/promises";
import { GraftError, isGraftError } from "../../lib/errors.ts";
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { Cluster } from "../cluster/cluster.ts";
import { changeThroughLeader } from "../cluster/member-change.ts";
import { SerialQueue } from "../cluster/serial-queue.ts";

export interface MembersDeps {
  readonly cluster: Cluster;
  /** Resolves early when the fault phase ends. */
  readonly wait: (forMs: number) => Promise<void>;
  readonly isOver: () => boolean;
  /** Counts a completed change. */
  readonly count: (what: "guest" | "leave") => void;
  readonly refuse: (statement: string, error: unknown) => void;
}

const AGAIN_MS = 500;
const CHANGE_MS = 20_000;

export class MembershipChurn {
  readonly #deps: MembersDeps;
  readonly #occupants: Map<string, NodeId | null>;
  /** The nodes whose disks were wiped and have not been replaced yet. */
  readonly #lost = new Set<NodeId>();
  readonly #changes = new SerialQueue();

  constructor(deps: MembersDeps) {
    this.#deps = deps;
    this.#occupants = new Map(deps.cluster.nodeIds.map((id) => [id, id]));
  }

  /** Returns null if the seat is empty. */
  idAt(seat: string): NodeId | null {
    return this.#occupants.get(seat) ?? null;
  }

  /** Adds a member and removes it again after `forMs`. */
  async guest(forMs: number): Promise<void> {
    const { cluster, wait, count } = this.#deps;
    const id = await this.#change("add", () => cluster.add());
    if (id === null) return;
    count("guest");
    await wait(forMs);
    await this.#change(`remove ${id}`, () => cluster.remove(id));
  }

  /**
   * Removes the node and gives its seat to a new node after `forMs`. A guest has no seat and leaves on its own
   * schedule.
   */
  async leave(id: NodeId, forMs: number): Promise<void> {
    const { cluster, wait, count } = this.#deps;
    const [seat] = [...this.#occupants].find(([, occupants]) => occupants === id) ?? [];
    if (seat === undefined) return;
    const isGone = await this.#change(`remove ${id}`, () => cluster.remove(id).then(() => true));
    if (isGone === null) return;
    this.#occupants.set(seat, null);
    count("leave");
    await wait(forMs);
    await this.#fill(seat);
  }

  /**
   * Wipes a disk and replaces it after `forMs`. No other membership change runs meanwhile: removing a member with an
   * intact log while another has lost its disk could leave a quorum that needs the wiped member, and the cluster could
   * never commit again.
   */
  wipe(id: NodeId, forMs: number, inject: () => Promise<boolean>): Promise<void> {
    const { wait, isOver } = this.#deps;
    return this.#changes.run(async () => {
      if (isOver() || !(await inject())) return;
      this.#lost.add(id);
      await wait(forMs);
      while (!(await this.#isReplaced(id)) && !isOver()) await wait(AGAIN_MS);
    });
  }

  /**
   * Retries until all seats are filled and all nodes are voters, or until the deadline. Rejects only if `closed` is
   * aborted.
   */
  async settle(deadlineMs: number, closed?: AbortSignal): Promise<void> {
    while (performance.now() < deadlineMs) {
      for (const id of [...this.#lost]) await this.#isReplaced(id);
      for (const [seat, id] of this.#occupants) if (id === null) await this.#fill(seat);
      const isDone = await this.#admitAll().catch(() => false);
      const isFull = ![...this.#occupants.values()].includes(null);
      if (isDone && isFull && this.#lost.size === 0) return;
      await pause(AGAIN_MS, undefined, closed === undefined ? {} : { signal: closed });
    }
  }

  async #fill(seat: string): Promise<void> {
    const id = await this.#change("add", () => this.#deps.cluster.add());
    if (id !== null) this.#occupants.set(seat, id);
  }

  /** A change with an unknown outcome may or may not have happened, so every running node is made a voter. */
  async #admitAll(): Promise<boolean> {
    const { cluster } = this.#deps;
    const { voters } = await cluster.node(await cluster.waitForLeader()).report();
    for (const id of cluster.nodeIds) {
      if (voters.some((one) => one.id === id) || !cluster.node(id).running) continue;
      const { incarnation } = await cluster.node(id).report();
      await changeThroughLeader(cluster, { type: "add", member: { id, incarnation } }, CHANGE_MS);
    }
    return true;
  }

  /** Also returns true if the node has been removed meanwhile. */
  async #isReplaced(id: NodeId): Promise<boolean> {
    const { cluster } = this.#deps;
    const isThere = !cluster.nodeIds.includes(id) || cluster.node(id).running;
    const isDone =
      isThere ||
      (await cluster.replace(id).then(
        () => true,
        () => false,
      ));
    if (isDone) this.#lost.delete(id);
    return isDone;
  }

  /** Returns null, and reports the refusal, if the change fails. */
  async #change<Done>(statement: string, change: () => Promise<Done>): Promise<Done | null> {
    const { isOver, refuse } = this.#deps;
    try {
      return await this.#changes.run(() => {
        if (this.#lost.size > 0) throw new GraftError("CHANGE_UNDER_WAY", "a lost disk has not been replaced yet");
        return change();
      });
    } catch (error) {
      if (!isOver() || !isGraftError(error)) refuse(statement, error);
      return null;
    }
  }
}
