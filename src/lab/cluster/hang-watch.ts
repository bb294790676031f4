/**
 * Finds workers that live and do not answer. Law: one question to a node is open at a time, so a hung node costs nothing; it is told of
 * as hung once per silence, and as answering once it does; a node that is down is not hung. Who has waited for something to do since
 * the last look does not hang, and is not asked: a question would wake it up.
 */
import type { NodeId } from "../../lib/core/types.ts";

export interface WatchedNode {
  readonly id: NodeId;
  readonly running: boolean;
  /** For how long, in all its life, its thread has waited for something to do. Known without asking it. */
  readonly idleMs: number;
  report(): Promise<unknown>;
}

export interface HangHooks {
  onHung(node: NodeId, silentMs: number): void;
  onAnswers(node: NodeId, hungMs: number): void;
}

/** The last sign of life: it had waited for something to do, or answered. */
interface Activity {
  readonly idleMs: number;
  readonly atMs: number;
}

interface Probe {
  /** When the last sign of life was seen. */
  readonly sinceMs: number;
  isHung: boolean;
}

/** Within the time after which a node counts as hung it is looked at so often. */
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

  /** Its worker is gone. */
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
