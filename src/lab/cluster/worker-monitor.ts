/**
 * Monitors the workers of a cluster: explains leader changes, restarts workers that died, and detects workers that
 * hang.
 *
 * The monitor never stops a node. It does not restart a node that was stopped on request, and restarts no node after
 * `close`.
 */
import { setTimeout as pause } from "node:timers/promises";
import { type GraftError, isGraftError } from "../../lib/errors.ts";
import { plainError } from "../../lib/node/worker/error-transfer.ts";
import type { WorkerExit } from "../../lib/node/worker/node-worker.ts";
import type { PlainError } from "../../lib/node/worker/protocol.ts";
import type { Why } from "../../lib/operations/diagnostics/leader-change/explain.ts";
import { WhyHistory } from "../../lib/operations/diagnostics/leader-change/history.ts";
import type { Observation } from "../../lib/operations/diagnostics/leader-change/observation.ts";
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { ClusterEvent } from "./events.ts";
import { HangWatch, type WatchedNode } from "./hang-watch.ts";
import type { RestartOptions } from "./options.ts";
import { isNatsAway, NATS_AGAIN_MS, Restarts } from "./restarts.ts";

/** The boot id of the observations that the supervisor makes about workers. */
const SUPERVISOR = "supervisor";

export interface MonitoredNode extends WatchedNode {
  /** Whether the node was stopped on request. */
  readonly isDismissed: boolean;
  restart(): Promise<void>;
}

export interface WorkerMonitorOptions {
  readonly restart: RestartOptions | null;
  readonly hungAfterMs: number;
}

export class WorkerMonitor {
  readonly #node: (id: NodeId) => MonitoredNode | undefined;
  readonly #emit: (event: ClusterEvent) => void;
  readonly #history: WhyHistory;
  readonly #restarts: Restarts | null;
  readonly #hangs: HangWatch;
  readonly #started = new Set<NodeId>();
  readonly #closing = new AbortController();

  constructor(
    { restart, hungAfterMs }: WorkerMonitorOptions,
    node: (id: NodeId) => MonitoredNode | undefined,
    emit: (event: ClusterEvent) => void,
  ) {
    this.#node = node;
    this.#emit = emit;
    this.#history = new WhyHistory(({ why, refined }) => emit({ type: "why", why, refined }));
    this.#restarts = restart === null ? null : new Restarts(restart);
    this.#hangs = new HangWatch(hungAfterMs, () => this.#startedNodes(), {
      onHung: (id, silentMs) => emit({ type: "nodeHung", node: id, silentMs }),
      onAnswers: (id, hungMs) => emit({ type: "nodeAnswers", node: id, hungMs }),
    });
  }

  get whys(): readonly Why[] {
    return this.#history.whys;
  }

  isHung(node: NodeId): boolean {
    return this.#hangs.isHung(node);
  }

  handleObservation(observation: Observation): void {
    this.#history.handle(observation);
  }

  started(node: NodeId): void {
    this.#started.add(node);
  }

  ended(node: NodeId, error: PlainError | null, { how, atMs }: WorkerExit): void {
    this.#started.delete(node);
    this.#hangs.forget(node);
    const ended = how === "closed" ? how : "crashed";
    this.#history.handle({ type: "ended", node, boot: SUPERVISOR, atMs, how: ended, code: error?.code ?? null });
    if (how === "died" && this.#restarts !== null) void this.#revive(node, this.#restarts);
  }

  close(): void {
    this.#closing.abort();
    this.#hangs.close();
  }

  get #isClosed(): boolean {
    return this.#closing.signal.aborted;
  }

  *#startedNodes(): Iterable<MonitoredNode> {
    for (const id of this.#started) {
      const node = this.#node(id);
      if (node !== undefined) yield node;
    }
  }

  /**
   * Restarts a node. A death during the start counts towards the limit. Unreachable NATS does not, because it affects
   * all nodes.
   */
  async #revive(id: NodeId, restarts: Restarts): Promise<void> {
    let waitMs = restarts.next(id, performance.now());
    while (waitMs !== null) {
      await pause(waitMs, undefined, { signal: this.#closing.signal }).catch(() => undefined);
      const node = this.#node(id);
      if (node === undefined || node.running || node.isDismissed || this.#isClosed) return;
      try {
        return await node.restart();
      } catch (error) {
        if (node.isDismissed) return;
        if (isNatsAway(error)) waitMs = NATS_AGAIN_MS;
        else if (isGraftError(error) && error.code !== "NODE_STOPPED") return this.#giveUp(id, error);
        else waitMs = restarts.next(id, performance.now());
      }
    }
    this.#giveUp(id, restarts.exhausted(id));
  }

  #giveUp(node: NodeId, error: GraftError): void {
    if (!this.#isClosed) this.#emit({ type: "nodeGivenUp", node, error: plainError(error) });
  }
}
