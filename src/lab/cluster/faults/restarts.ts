/**
 * Restarts nodes once no fault keeps them down.
 *
 * A node is restarted once, however many callers request it, and only after it has fully stopped. A failed restart is
 * retried on `heal`. If the cause is transient (no NATS, no leader, another membership change), the restart is also
 * retried until it succeeds or the node is requested to stop. For any other cause the node stays down, and that is
 * reported. If that cause is a fault, its end requests another restart (`prevented-starts.ts`).
 *
 * A disk that is lost, or that the node refuses as damaged, is replaced by an empty one. Replacing a disk is a
 * membership change, so replacements run one at a time.
 */

import { type ErrorCode, isGraftError } from "../../../lib/errors.ts";
import type { NodeId } from "../../../lib/raft/core/types.ts";
import { allOrFirstError } from "../all.ts";
import { isNatsAway, NATS_AGAIN_MS } from "../restarts.ts";
import { SerialQueue } from "../serial-queue.ts";
import type { FaultyCluster, FaultyNode } from "./faulty-cluster.ts";
import type { LogCopies } from "./log-copies.ts";

type Nodes = Pick<FaultyCluster, "nodeIds" | "faultyNode" | "replace" | "onStaysDown">;

/** The interval is long because each attempt starts a worker. */
const CHANGE_AGAIN_MS = 2_000;
/** After these errors the membership change certainly did not happen, and can be retried. */
const TRANSIENT: readonly ErrorCode[] = ["CHANGE_UNDER_WAY", "TIMED_OUT"];

const isOf = (error: unknown, ...codes: readonly ErrorCode[]): boolean =>
  isGraftError(error) && codes.includes(error.code);

/** Returns null if the error is not transient. */
function triedAgainAfterMs(error: unknown): number | null {
  if (isNatsAway(error)) return NATS_AGAIN_MS;
  return isOf(error, ...TRANSIENT) ? CHANGE_AGAIN_MS : null;
}

export class FaultRestarts {
  readonly #cluster: Nodes;
  readonly #copies: LogCopies;
  readonly #isHeldDown: (id: NodeId) => boolean;
  readonly #falls = new Map<NodeId, Promise<unknown>>();
  readonly #underWay = new Map<NodeId, Promise<void>>();
  readonly #missing = new Set<NodeId>();
  /** The missing nodes that have a retry scheduled, each with its count of stop requests at the latest attempt. */
  readonly #waiting = new Map<NodeId, number>();
  readonly #replacements = new SerialQueue();

  constructor(cluster: Nodes, copies: LogCopies, isHeldDown: (id: NodeId) => boolean) {
    this.#cluster = cluster;
    this.#copies = copies;
    this.#isHeldDown = isHeldDown;
  }

  /** Records that the node is being stopped, and its disk possibly wiped, until `fall` settles. */
  falls(id: NodeId, fall: Promise<void>): Promise<void> {
    this.#falls.set(id, Promise.allSettled([this.#falls.get(id), fall]));
    return fall;
  }

  /**
   * Restarts the node once it has stopped. Has no effect on a running or removed node. Rejects with the node's start
   * error.
   */
  bringBack(id: NodeId): Promise<void> {
    const before = this.#underWay.get(id);
    const returning = (before === undefined ? this.#restored(id) : this.#after(before, id)).finally(() => {
      if (this.#underWay.get(id) === returning) this.#underWay.delete(id);
    });
    this.#underWay.set(id, returning);
    return returning;
  }

  /** Resolves once the restart that is under way has succeeded or failed. */
  async settled(id: NodeId): Promise<void> {
    await this.#underWay.get(id)?.catch(() => undefined);
  }

  /** Retries those of `ids` that are missing. Rejects with one of their errors after all were tried. */
  async tryAgain(ids: readonly NodeId[]): Promise<void> {
    await allOrFirstError(ids.filter((id) => this.#missing.has(id)).map((id) => this.bringBack(id)));
  }

  isMissing(id: NodeId): void {
    this.#missing.add(id);
  }

  isBack(id: NodeId): void {
    this.#missing.delete(id);
  }

  /** If the node was stopped again during the earlier restart, a new restart is needed. */
  async #after(before: Promise<void>, id: NodeId): Promise<void> {
    try {
      await before;
    } catch (error) {
      if (!isOf(error, "NODE_STOPPED")) throw error;
      await this.#restored(id);
    }
  }

  async #restored(id: NodeId): Promise<void> {
    await this.#falls.get(id);
    if (!this.#cluster.nodeIds.includes(id)) return this.isBack(id);
    if (this.#isHeldDown(id)) return;
    const node = this.#cluster.faultyNode(id);
    const { dismissals } = node;
    const isStopped = (error: unknown): boolean => isOf(error, "NODE_STOPPED") && node.dismissals !== dismissals;
    try {
      if (!node.running && this.#copies.isLost(id)) await this.#replace(id);
      else
        await node.restart().catch(async (error: unknown) => {
          const mayBeDamage = triedAgainAfterMs(error) === null && !isStopped(error);
          if (!mayBeDamage || !this.#copies.isDamaged(id)) throw error;
          await this.#replace(id);
        });
      this.isBack(id);
    } catch (error) {
      // Another caller is restarting the node.
      if (isOf(error, "NODE_RUNNING")) return this.isBack(id);
      this.#missing.add(id);
      const againMs = triedAgainAfterMs(error);
      if (againMs !== null) this.#tryAfter(againMs, id, node);
      else if (!isStopped(error)) this.#cluster.onStaysDown(id, error);
      throw error;
    }
  }

  /** Retries after `waitMs`, unless the node is back by then or has been requested to stop. */
  #tryAfter(waitMs: number, id: NodeId, node: FaultyNode): void {
    const isWaiting = this.#waiting.has(id);
    this.#waiting.set(id, node.dismissals);
    if (isWaiting) return;
    setTimeout(() => {
      const isWanted = this.#waiting.get(id) === node.dismissals;
      this.#waiting.delete(id);
      if (isWanted && this.#missing.has(id)) this.bringBack(id).catch(() => undefined);
    }, waitMs).unref();
  }

  #replace(id: NodeId): Promise<void> {
    return this.#replacements.run(() => this.#cluster.replace(id));
  }
}
