/**
 * The port through which nodes publish events about themselves. Delivery is not guaranteed, and only diagnostics depend
 * on these events.
 */
export interface EventBus {
  /** Calls `onEvent` with the sender named in the subject and the parsed JSON, which is untrusted. */
  listen(onEvent: (from: string, event: unknown) => void): void;
  /** Publishes an event. Returns false if NATS is disconnected and the event was dropped. */
  emit(event: object): boolean;
  /** Resolves after a round trip to NATS. Rejects or never settles if NATS does not respond. */
  echo(): Promise<void>;
}
