/**
 * Nodes that come back once nothing holds them down any more.
 *
 * Law: each comes back once, whoever asks for it, and not before it is all the way down. Who could not is tried again when all is healed;
 * and where the reason will pass (no NATS, no leader, another change of members), until it is back or somebody wants it down. For any
 * other reason it stays down, and that is told. A disk that is lost, or that its node will not have because it is damaged, is made up for
 * by an empty one. That is a change of members, of which there is one at a time: each waits for the one before.
 */
import type { NodeId } from "../../../lib/core/types.ts";
import { type ErrorCode, isGraftError } from "../../../lib/errors.ts";
import { allOrFirstError } from "../all.ts";
import { isNatsAway, NATS_AGAIN_MS } from "../restarts.ts";
import type { LogCopies } from "./copies.ts";
import type { FaultyCluster, FaultyNode } from "./faulty-cluster.ts";

type Nodes = Pick<FaultyCluster, "nodeIds" | "faultyNode" | "replace" | "onStaysDown">;

/** Each try starts a worker. */
const CHANGE_AGAIN_MS = 2_000;
/** Of a change of members that surely did not happen. */
const TRANSIENT: readonly ErrorCode[] = ["CHANGE_UNDER_WAY", "TIMED_OUT"];

const isOf = (error: unknown, ...codes: readonly ErrorCode[]): boolean =>
  isGraftError(error) && codes.includes(error.code);

/** null: it does not pass by itself. */
function triedAgainAfterMs(error: unknown): number | null {
  if (isNatsAway(error)) return NATS_AGAIN_MS;
  return isOf(error, ...TRANSIENT) ? CHANGE_AGAIN_MS : null;
}

export class Restarts {
  readonly #cluster: Nodes;
  readonly #copies: LogCopies;
  readonly #isHeldDown: (id: NodeId) => boolean;
  readonly #falls = new Map<NodeId, Promise<unknown>>();
  readonly #underWay = new Map<NodeId, Promise<void>>();
  readonly #missing = new Set<NodeId>();
  /** Those of them for whom there is another try soon, and how often somebody had asked for their end by the latest one. */
  readonly #waiting = new Map<NodeId, number>();
  #replacing: Promise<void> = Promise.resolve();

  constructor(cluster: Nodes, copies: LogCopies, isHeldDown: (id: NodeId) => boolean) {
    this.#cluster = cluster;
    this.#copies = copies;
    this.#isHeldDown = isHeldDown;
  }

  /** It is being taken down, and its disk perhaps with it. */
  falls(id: NodeId, fall: Promise<void>): Promise<void> {
    this.#falls.set(id, Promise.allSettled([this.#falls.get(id), fall]));
    return fall;
  }

  /** No effect on a node that runs, or was removed; one that is going down is waited for. @throws what it has to say */
  bringBack(id: NodeId): Promise<void> {
    const before = this.#underWay.get(id);
    const returning = (before === undefined ? this.#restored(id) : this.#after(before, id)).finally(() => {
      if (this.#underWay.get(id) === returning) this.#underWay.delete(id);
    });
    this.#underWay.set(id, returning);
    return returning;
  }

  /** Whoever is missing yet. @throws what one of them has to say, after all were tried */
  async tryAgain(): Promise<void> {
    await allOrFirstError([...this.#missing].map((id) => this.bringBack(id)));
  }

  isMissing(id: NodeId): void {
    this.#missing.add(id);
  }

  isBack(id: NodeId): void {
    this.#missing.delete(id);
  }

  /** Who was taken down again on its way back is on its way no more. */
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
      // Somebody else brings it back.
      if (isOf(error, "NODE_RUNNING")) return this.isBack(id);
      this.#missing.add(id);
      const againMs = triedAgainAfterMs(error);
      if (againMs !== null) this.#tryAfter(againMs, id, node);
      else if (!isStopped(error)) this.#cluster.onStaysDown(id, error);
      throw error;
    }
  }

  /** Unless it is back by then, or somebody has asked for its end. */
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
    const replaced = this.#replacing.then(() => this.#cluster.replace(id));
    this.#replacing = replaced.catch(() => undefined);
    return replaced;
  }
}
