/**
 * Keeps a tracer for each observer of a node, such as a dashboard with an open page.
 *
 * Invariant: a tracer runs only while its observer keeps collecting. Without an observer, a step or a message costs one
 * comparison.
 */
import type { Event } from "../../../raft/core/event.ts";
import type { Message } from "../../../raft/core/message.ts";
import type { ServerState } from "../../../raft/core/state.ts";
import type { StepTracer } from "../../../raft/ports/step-recorder.ts";
import { type NodeTrace, NodeTracer, type TraceRequest } from "./node-tracer.ts";
import type { EntryView, NodeView, Viewer } from "./views.ts";

export interface TraceObserver {
  readonly id: string;
  /** The clock of the observer's records. */
  readonly nowMs: () => number;
  /** The tracer ends if the observer has not collected for this long. */
  readonly keepMs: number;
}

/** A node's state and the last entries of its log, at one moment. */
export interface NodeInspection {
  readonly view: NodeView;
  readonly entries: readonly EntryView[];
}

interface Running {
  readonly tracer: NodeTracer;
  readonly isOver: () => boolean;
}

export const OBSERVERS_MAX = 4;

export class Tracing implements StepTracer {
  readonly state: ServerState;
  readonly #viewer: Viewer;
  readonly #running = new Map<string, Running>();
  /** The tracers that have recorded the node's start and wait to be collected. */
  readonly #finished = new Map<string, NodeTracer>();
  readonly #starting = new Set<string>();

  constructor(state: ServerState, viewer: Viewer) {
    this.state = state;
    this.#viewer = viewer;
  }

  stepped(event: Event): void {
    if (this.#running.size === 0) return;
    for (const [id, { tracer, isOver }] of this.#running) {
      tracer.stepped(event);
      if (!isOver()) continue;
      this.#running.delete(id);
      if (this.#starting.delete(id)) this.#finished.set(id, tracer);
    }
  }

  sent(message: Message): void {
    if (this.#running.size === 0) return;
    for (const { tracer } of this.#running.values()) tracer.sent(message);
  }

  /** Records the node's start until it has found a leader, and keeps the records for the observer's first `collect`. */
  traceStart({ id, nowMs }: TraceObserver): void {
    const tracer = new NodeTracer(this.state, this.#viewer, nowMs);
    this.#starting.add(id);
    this.#running.set(id, { tracer, isOver: () => tracer.hasSeenStart });
  }

  /** Returns what has been recorded since the observer's last call, or null if the node has too many observers. */
  collect({ id, nowMs, keepMs }: TraceObserver, request: TraceRequest): NodeTrace | null {
    if (!this.#running.has(id) && this.#running.size >= OBSERVERS_MAX) return null;
    const tracer =
      this.#running.get(id)?.tracer ?? this.#finished.get(id) ?? new NodeTracer(this.state, this.#viewer, nowMs);
    const untilMs = nowMs() + keepMs;
    this.#starting.delete(id);
    this.#finished.delete(id);
    this.#running.set(id, { tracer, isOver: () => nowMs() > untilMs });
    return tracer.collect(request);
  }

  /** Unlike `collect`, this starts no tracer and takes no records from one. */
  inspect(): NodeInspection {
    return { view: this.#viewer.view(), entries: this.#viewer.entries() };
  }

  stop({ id }: TraceObserver): void {
    this.#running.delete(id);
  }
}
