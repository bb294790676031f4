/**
 * Builds the event that reports the end of a client's connection. It is the advisory that nats-server sends to its
 * system account.
 *
 * Only the broker can publish on these subjects, so subscribers can trust the events. An event does not say why a
 * program ended: a crash and a clean close look the same. Client names can be reused, so subscribers should compare
 * {server.id, client.id} with the INFO that the client received.
 *
 * Each event goes to two subjects. The first is nats-server's own subject for the account `$G`. The second is the one
 * that nodes subscribe to, which a real server provides through an export and an import (see `nats-server.ts`).
 */

import type { CloseReason } from "./error-texts.ts";
import { BROKER_VERSION, type ConnectFields, newEventId, type ServerIdentity } from "./info.ts";

export const SYSTEM_DISCONNECT_SUBJECT = "$SYS.ACCOUNT.$G.DISCONNECT";
export const GRAFT_DISCONNECT_SUBJECT = "graft.disconnect";
export const DISCONNECT_SUBJECTS: readonly string[] = [SYSTEM_DISCONNECT_SUBJECT, GRAFT_DISCONNECT_SUBJECT];

/** Returns whether clients are forbidden to publish on `subject`. */
export const isProtected = (subject: string): boolean =>
  subject === GRAFT_DISCONNECT_SUBJECT || subject === SYSTEM_DISCONNECT_SUBJECT;

export interface Traffic {
  messages: number;
  bytes: number;
}

export interface EndedConnection {
  readonly id: number;
  readonly host: string;
  readonly connect: ConnectFields;
  readonly startedAtMs: number;
  /** The traffic to the client. */
  readonly sent: Readonly<Traffic>;
  /** The traffic from the client. */
  readonly received: Readonly<Traffic>;
}

const instant = (atMs: number): string => new Date(atMs).toISOString();
const statistics = (traffic: Readonly<Traffic>) => ({ msgs: traffic.messages, bytes: traffic.bytes });

/** `sequence` counts the server's events. */
export function disconnectEvent(
  server: ServerIdentity & { readonly host: string },
  sequence: number,
  ended: EndedConnection,
  reason: CloseReason,
): string {
  const { name, lang, version } = ended.connect;
  const now = instant(Date.now());
  return JSON.stringify({
    type: "io.nats.server.advisory.v1.client_disconnect",
    id: newEventId(),
    timestamp: now,
    server: {
      name: server.name,
      host: server.host,
      id: server.id,
      ver: BROKER_VERSION,
      seq: sequence,
      jetstream: false,
      time: now,
    },
    client: {
      start: instant(ended.startedAtMs),
      host: ended.host,
      id: ended.id,
      acc: "$G",
      ...(name === "" ? {} : { name }),
      ...(lang === "" ? {} : { lang }),
      ...(version === "" ? {} : { ver: version }),
      stop: now,
      kind: "Client",
      client_type: "nats",
    },
    sent: statistics(ended.sent),
    received: statistics(ended.received),
    reason,
  });
}
