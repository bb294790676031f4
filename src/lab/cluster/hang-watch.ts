/**
 * Finds workers that live and do not answer. Law: one question to a node is open at a time, so a hung node costs nothing; it is told of
 * as hung once per silence, and as answering once it does; a node that is down is not hung. Who has waited for something to do since
 * the last look does not hang, and is not asked: a question would wake it up.
 */
import type { NodeId } from "../../lib/core/types.ts";

export interface Watched {
  readonly id: NodeId;
  readonly running: boolean;
  /** For how long, in all its life, its thread has waited for something to do. Known without asking it. */
  readonly restedMs: number;
  report(): Promise<unknown>;
}

export interface HangHooks {
  onHung(node: NodeId, silentMs: number): void;
  onAnswers(node: NodeId, hungMs: number): void;
}

/** The last sign of life: it had waited for something to do, or answered. */
interface Sign {
  readonly restedMs: number;
  readonly atMs: number;
}

interface Question {
  /** When the last sign of life was seen. */
  readonly sinceMs: number;
  isHung: boolean;
}

/** Within the time after which a node counts as hung it is looked at so often. */
const LOOKS = 4;

export class HangWatch {
  readonly #hungAfterMs: number;
  readonly #hooks: HangHooks;
  readonly #nodes: () => Iterable<Watched>;
  readonly #questions = new Map<NodeId, Question>();
  readonly #signs = new Map<NodeId, Sign>();
  readonly #timer: NodeJS.Timeout;

  constructor(hungAfterMs: number, nodes: () => Iterable<Watched>, hooks: HangHooks) {
    this.#hungAfterMs = hungAfterMs;
    this.#nodes = nodes;
    this.#hooks = hooks;
    this.#timer = setInterval(() => this.#look(), hungAfterMs / LOOKS);
    this.#timer.unref();
  }

  isHung(node: NodeId): boolean {
    return this.#questions.get(node)?.isHung ?? false;
  }

  /** Its worker is gone. */
  forget(node: NodeId): void {
    this.#questions.delete(node);
    this.#signs.delete(node);
  }

  close(): void {
    clearInterval(this.#timer);
    this.#questions.clear();
  }

  #look(): void {
    for (const node of this.#nodes()) {
      const question = this.#questions.get(node.id);
      if (question !== undefined) this.#judge(node.id, question);
      else if (node.running) this.#lookAt(node);
    }
  }

  #lookAt(node: Watched): void {
    const last = this.#signs.get(node.id);
    if (last === undefined || node.restedMs > last.restedMs) this.#lives(node);
    else this.#ask(node, last.atMs);
  }

  #lives({ id, restedMs }: Watched): void {
    this.#signs.set(id, { restedMs, atMs: performance.now() });
  }

  #judge(node: NodeId, question: Question): void {
    const silentMs = Math.round(performance.now() - question.sinceMs);
    if (question.isHung || silentMs < this.#hungAfterMs) return;
    question.isHung = true;
    this.#hooks.onHung(node, silentMs);
  }

  #ask(node: Watched, sinceMs: number): void {
    const question: Question = { sinceMs, isHung: false };
    this.#questions.set(node.id, question);
    const answered = (): void => {
      if (this.#questions.get(node.id) !== question) return;
      this.#questions.delete(node.id);
      this.#lives(node);
      if (question.isHung) this.#hooks.onAnswers(node.id, Math.round(performance.now() - question.sinceMs));
    };
    node.report().then(answered, answered);
  }
}
