/**
 * Detects workers that are alive but do not answer.
 *
 * A worker whose event loop was idle since the last poll is healthy, and is not probed, because a probe would wake it.
 * A node has at most one open probe, so a hung node costs nothing. Each hang is reported once, and so is its end. A
 * stopped node is not hung.
 */
import type { NodeId } from "../../lib/raft/core/types.ts";

export interface WatchedNode {
  readonly id: NodeId;
  readonly running: boolean;
  /** The total idle time of the worker's event loop. Reading it does not wake the worker. */
  readonly idleMs: number;
  report(): Promise<unknown>;
}

export interface HangHooks {
  onHung(node: NodeId, silentMs: number): void;
  onAnswers(node: NodeId, hungMs: number): void;
}

/** The last sign of health: the worker was idle, or it answered a probe. */
interface Activity {
  readonly idleMs: number;
  readonly atMs: number;
}

interface Probe {
  /** The time of the last sign of health. */
  readonly sinceMs: number;
  isHung: boolean;
}

/** The number of polls within `hungAfterMs`. */
const POLLS_PER_TIMEOUT = 4;

export class HangWatch {
  readonly #hungAfterMs: number;
  readonly #hooks: HangHooks;
  readonly #nodes: () => Iterable<WatchedNode>;
  readonly #probes = new Map<NodeId, Probe>();
  readonly #activity = new Map<NodeId, Activity>();
  readonly #timer: NodeJS.Timeout;

  constructor(hungAfterMs: number, nodes: () => Iterable<WatchedNode>, hooks: HangHooks) {
    this.#hungAfterMs = hungAfterMs;
    this.#nodes = nodes;
    this.#hooks = hooks;
    this.#timer = setInterval(() => this.#poll(), hungAfterMs / POLLS_PER_TIMEOUT);
    this.#timer.unref();
  }

  isHung(node: NodeId): boolean {
    return this.#probes.get(node)?.isHung ?? false;
  }

  /** Called when the node's worker has exited. */
  forget(node: NodeId): void {
    this.#probes.delete(node);
    this.#activity.delete(node);
  }

  close(): void {
    clearInterval(this.#timer);
    this.#probes.clear();
  }

  #poll(): void {
    for (const node of this.#nodes()) {
      const probe = this.#probes.get(node.id);
      if (probe !== undefined) this.#checkOverdue(node.id, probe);
      else if (node.running) this.#pollNode(node);
    }
  }

  #pollNode(node: WatchedNode): void {
    const last = this.#activity.get(node.id);
    if (last === undefined || node.idleMs > last.idleMs) this.#recordActivity(node);
    else this.#sendProbe(node, last.atMs);
  }

  #recordActivity({ id, idleMs }: WatchedNode): void {
    this.#activity.set(id, { idleMs, atMs: performance.now() });
  }

  #checkOverdue(node: NodeId, probe: Probe): void {
    const silentMs = Math.round(performance.now() - probe.sinceMs);
    if (probe.isHung || silentMs < this.#hungAfterMs) return;
    probe.isHung = true;
    this.#hooks.onHung(node, silentMs);
  }

  #sendProbe(node: WatchedNode, sinceMs: number): void {
    const probe: Probe = { sinceMs, isHung: false };
    this.#probes.set(node.id, probe);
    const answered = (): void => {
      if (this.#probes.get(node.id) !== probe) return;
      this.#probes.delete(node.id);
      this.#recordActivity(node);
      if (probe.isHung) this.#hooks.onAnswers(node.id, Math.round(performance.now() - probe.sinceMs));
    };
    node.report().then(answered, answered);
  }
}
