/**
 * Implements the event bus on the NATS subjects `graft.<cluster>.events.<id>`. A message is dropped if it is not JSON,
 * is too long, or has a subject that names no node.
 */

import type { LinkFrame, NatsLink } from "../../../nats/link.ts";
import { onceLog, type TransportLog } from "../../../nats/log.ts";
import { eventSender, events, subscriptionToEvents } from "../../../nats/subjects.ts";
import { objectIn } from "../../../wire/json.ts";
import type { EventBus } from "../event-bus.ts";

const EVENT_BYTES_MAX = 8_192;

const REFUSED =
  "NATS refused this node's subscription to events, so leader changes may go unexplained, and replicas are not compared";

export interface EventBusOptions {
  readonly link: NatsLink;
  readonly clusterName: string;
  readonly nodeId: string;
  readonly log: TransportLog;
}

/** All listeners share one subscription, because a server may limit their number. */
export function createEventBus({ link, clusterName, nodeId, log }: EventBusOptions): EventBus {
  const listeners: Parameters<EventBus["listen"]>[0][] = [];
  const subject = subscriptionToEvents(clusterName);
  const logOnce = onceLog(log);
  const onFrame = (frame: LinkFrame): void => {
    const from = eventSender(frame.subject);
    const event = objectIn(frame.bytes, EVENT_BYTES_MAX);
    if (from !== null && event !== null) for (const onEvent of listeners) onEvent(from, event);
  };
  return {
    listen(onEvent) {
      listeners.push(onEvent);
      if (listeners.length === 1)
        link.subscribe(subject, onFrame, (reason) => logOnce(REFUSED, subject, { subject, reason }));
    },
    emit: (event) => link.publish(events(clusterName, nodeId), new TextEncoder().encode(JSON.stringify(event))),
    echo: () => link.flush(),
  };
}
