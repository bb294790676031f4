/**
 * Watches over the workers of a cluster: knows why the lead has passed on, starts those again that died by themselves, and finds those
 * that hang. Law: it tells, and starts; it ends nobody, and starts nobody whom somebody wants down, nor anybody once it is closed.
 */
import { setTimeout as pause } from "node:timers/promises";
import type { NodeId } from "../../lib/core/types.ts";
import type { Why } from "../../lib/diagnostics/leader-change/explain.ts";
import { WhyBook } from "../../lib/diagnostics/leader-change/history.ts";
import type { Testimony } from "../../lib/diagnostics/leader-change/observation.ts";
import { type GraftError, isGraftError } from "../../lib/errors.ts";
import type { RestartOptions } from "../../lib/node/options.ts";
import { plainError } from "../../lib/node/worker/error-transfer.ts";
import type { LifeEnd } from "../../lib/node/worker/node-worker.ts";
import type { PlainError } from "../../lib/node/worker/protocol.ts";
import type { ClusterEvent } from "./events.ts";
import { HangWatch, type Watched } from "./hang-watch.ts";
import { isNatsAway, NATS_AGAIN_MS, Restarts } from "./restarts.ts";

/** In place of a life of its own, in what is said of workers. */
const SUPERVISOR = "supervisor";

export interface Ward extends Watched {
  /** Whoever asked for its end wants it down. */
  readonly isDismissed: boolean;
  restart(): Promise<void>;
}

export interface WardenOptions {
  readonly restart: RestartOptions | null;
  readonly hungAfterMs: number;
}

export class Warden {
  readonly #node: (id: NodeId) => Ward | undefined;
  readonly #tell: (event: ClusterEvent) => void;
  readonly #book: WhyBook;
  readonly #restarts: Restarts | null;
  readonly #hangs: HangWatch;
  readonly #started = new Set<NodeId>();
  readonly #closing = new AbortController();

  constructor(
    { restart, hungAfterMs }: WardenOptions,
    node: (id: NodeId) => Ward | undefined,
    tell: (event: ClusterEvent) => void,
  ) {
    this.#node = node;
    this.#tell = tell;
    this.#book = new WhyBook(({ why, refined }) => tell({ type: "why", why, refined }));
    this.#restarts = restart === null ? null : new Restarts(restart);
    this.#hangs = new HangWatch(hungAfterMs, () => this.#startedNodes(), {
      onHung: (id, silentMs) => tell({ type: "nodeHung", node: id, silentMs }),
      onAnswers: (id, hungMs) => tell({ type: "nodeAnswers", node: id, hungMs }),
    });
  }

  get whys(): readonly Why[] {
    return this.#book.whys;
  }

  isHung(node: NodeId): boolean {
    return this.#hangs.isHung(node);
  }

  hear(testimony: Testimony): void {
    this.#book.hear(testimony);
  }

  started(node: NodeId): void {
    this.#started.add(node);
  }

  ended(node: NodeId, error: PlainError | null, { how, atMs }: LifeEnd): void {
    this.#started.delete(node);
    this.#hangs.forget(node);
    const ended = how === "closed" ? how : "crashed";
    this.#book.hear({ type: "ended", node, boot: SUPERVISOR, atMs, how: ended, code: error?.code ?? null });
    if (how === "died" && this.#restarts !== null) void this.#revive(node, this.#restarts);
  }

  close(): void {
    this.#closing.abort();
    this.#hangs.close();
  }

  get #isClosed(): boolean {
    return this.#closing.signal.aborted;
  }

  *#startedNodes(): Iterable<Ward> {
    for (const id of this.#started) {
      const node = this.#node(id);
      if (node !== undefined) yield node;
    }
  }

  /** What it dies of while it starts counts as well. That NATS is away does not: the others wait for it too. */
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
    if (!this.#isClosed) this.#tell({ type: "nodeGivenUp", node, error: plainError(error) });
  }
}
