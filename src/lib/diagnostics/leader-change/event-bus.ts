/**
 * Implements the event bus on the NATS subjects `graft.<cluster>.events.<id>`. A message is dropped if it is not JSON,
 * is too long, or has a subject that names no node.
 */

import { onceLog, type TransportLog } from "../../nats/log.ts";
import { eventSender, events, subscriptionToEvents } from "../../nats/subjects.ts";
import type { EventBus } from "../../ports/event-bus.ts";
import type { NatsLink } from "../../ports/nats-link.ts";
import { objectIn } from "../../wire/json.ts";

const EVENT_BYTES_MAX = 8_192;

export interface EventBusOptions {
  readonly link: NatsLink;
  readonly clusterName: string;
  readonly nodeId: string;
  readonly log: TransportLog;
}

export const createEventBus = ({ link, clusterName, nodeId, log }: EventBusOptions): EventBus => ({
  listen(onEvent) {
    const subject = subscriptionToEvents(clusterName);
    const logOnce = onceLog(log);
    link.subscribe(
      subject,
      (frame) => {
        const from = eventSender(frame.subject);
        const event = objectIn(frame.bytes, EVENT_BYTES_MAX);
        if (from !== null && event !== null) onEvent(from, event);
      },
      (reason) =>
        logOnce("NATS refused this node's subscription to events, so leader changes may go unexplained", subject, {
          subject,
          reason,
        }),
    );
  },
  emit: (event) => link.publish(events(clusterName, nodeId), new TextEncoder().encode(JSON.stringify(event))),
  echo: () => link.flush(),
});
