/**
 * The node's side of the operator's channel. Every node listens from the moment it is connected, so it answers while
 * its cluster forms and while there is no leader.
 *
 * Invariant: a node replies only under the operator's reply prefix, so server permissions can keep the replies from
 * clients. Requests are not signed with the cluster key. As for clients and for changes of members, the server
 * decides who may send them.
 *
 * To add a verb, write an `OperatorHandler` in a file of its own and add it to the table in `node/open-node.ts`.
 */
import { type GraftError, reasonError } from "../../errors.ts";
import type { LinkFrame, NatsLink } from "../../nats/link.ts";
import { onceLog, type TransportLog } from "../../nats/log.ts";
import { isOperatorInbox, operatorVerb, subscriptionsToOperator } from "../../nats/subjects.ts";
import type { Member } from "../../raft/core/types.ts";
import { encodeMembersMessage, errorAnswer } from "../../wire/members-messages.ts";
import { incarnationIn } from "./addressing.ts";

/**
 * Serves one verb. `request` is the handler's own copy. The handler may call `reply` any number of times, and `reply`
 * returns false if the connection is down. An error that the handler throws is sent as `{"type":"error","code":...}`.
 */
export type OperatorHandler = (request: Uint8Array, reply: (bytes: Uint8Array) => boolean) => unknown;

export interface OperatorListenerOptions {
  readonly link: NatsLink;
  readonly clusterName: string;
  readonly self: Member;
  readonly log: TransportLog;
}

/** A request may hold two names of locks, in which JSON needs up to six bytes for one. */
const REQUEST_BYTES_MAX = 16 * 1024;

const REFUSED = "NATS does not let this node receive operator requests, so it does not answer status or backup";

/** Subscribes to the operator's requests. The subscriptions end when the link closes. */
export function listenToOperator(
  { link, clusterName, self, log }: OperatorListenerOptions,
  verbs: Readonly<Record<string, OperatorHandler>>,
): void {
  const logOnce = onceLog(log);
  const serve = async ({ subject, bytes, reply }: LinkFrame): Promise<void> => {
    if (!isOperatorInbox(clusterName, reply)) return;
    const incarnation = incarnationIn(bytes, REQUEST_BYTES_MAX);
    if (incarnation !== undefined && incarnation !== self.incarnation) return;
    const send = (answer: Uint8Array): boolean => link.publish(reply, answer);
    try {
      const verb = operatorVerb(subject);
      const handler = Object.hasOwn(verbs, verb) ? verbs[verb] : undefined;
      if (handler === undefined) throw invalidRequest(`${self.id} knows the verbs ${Object.keys(verbs).join(", ")}`);
      if (bytes.length > REQUEST_BYTES_MAX) throw invalidRequest(`a request has at most ${REQUEST_BYTES_MAX} bytes`);
      await handler(Uint8Array.from(bytes), send);
    } catch (error) {
      send(encodeMembersMessage(errorAnswer(error)));
    }
  };
  for (const subject of subscriptionsToOperator(clusterName, self.id))
    link.subscribe(
      subject,
      (frame) => void serve(frame),
      (reason) => logOnce(REFUSED, "", { subject, reason }),
    );
}

const invalidRequest = (reason: string): GraftError => reasonError("INVALID_REQUEST", reason);
