/**
 * The interface through which the driver reports the core's steps, so that leader changes can be explained. The
 * leader-change recorder implements it. An observer may read the core's state, but must not change it.
 */

import type { Collection } from "../../platform/memory-reading.ts";
import type { Effect } from "../core/effect.ts";
import type { Event } from "../core/event.ts";

type Announcement = Extract<Effect, { type: "announce" }>;

/** The facts about a node that the driver knows and the core does not. */
export interface NodeConditions {
  readonly diskFull: boolean;
  readonly reconnects: number;
  /** How much of its memory budget the node uses, or 0 if that is not measured. */
  readonly memoryPercent: number;
}

export interface LeaderChangeObserver {
  /** Called once the node can send and receive messages. */
  start(): void;
  /** Called at the start of each batch. It shows that the event loop is running. */
  beat(nowMs: number): void;
  /**
   * The time between these calls counts as work for clients. The calls may be nested. In the reverse order they
   * interrupt such work, and have no effect if there is none.
   */
  beginWork(): void;
  endWork(): void;
  collected(collection: Collection): void;
  beforeStep(): void;
  afterStep(event: Event, nowMs: number): void;
  /**
   * Called in the step that made the announcement. The driver calls the returned function once the change is durable.
   * `errorCode` is the code of the error that stops the node, if any.
   */
  observe(announcement: Announcement, event: Event, nowMs: number, errorCode?: string): () => void;
  /** Emits any observations that are still deferred, and stops. */
  close(): void;
}

/** Creates the observer while the driver is being constructed. `conditions` returns the current values. */
export type LeaderChangeObserverFactory = (conditions: () => NodeConditions) => LeaderChangeObserver;
