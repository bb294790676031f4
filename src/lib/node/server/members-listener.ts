/**
 * Serves administration requests, which list and change the members (see `wire/members-messages.ts`).
 *
 * This listener wraps the client listener, and opens and closes with it. It uses no queue group, so a frozen leader
 * cannot swallow a request. A former leader answers NOT_LEADER. If the server forbids the subscription, the node only
 * logs that. Every leader of the cluster's name receives a request, so each checks that the request is meant for it.
 */

import type { LinkFrame, LinkSubscription, NatsLink } from "../../nats/link.ts";
import { type OnceLog, onceLog, type TransportLog } from "../../nats/log.ts";
import { mayReplyTo, members } from "../../nats/subjects.ts";
import type { MembersHost } from "../../raft/ports/members.ts";
import type { ClientListener, OnRequest } from "../../service/ports/client-listener.ts";
import { DEFAULT_NAMESPACE } from "../../service/ports/store.ts";
import {
  type AddressedRequest,
  encodeMembersMessage,
  errorAnswer,
  type MembersAnswer,
  requestFrom,
} from "../../wire/members-messages.ts";
import type { Rivals } from "../transport/rivals.ts";
import { isMeantFor } from "./cluster-check.ts";

export interface MembersListenerOptions {
  /** The client listener to wrap. */
  readonly listener: ClientListener;
  readonly link: NatsLink;
  readonly clusterName: string;
  readonly clusterId: string;
  readonly rivals: Pick<Rivals, "current">;
  readonly host: MembersHost;
  readonly log: TransportLog;
}

const NOT_UNDERSTOOD: MembersAnswer = {
  type: "error",
  code: "INVALID_REQUEST",
  message: 'asked may be {"type":"list"}, {"type":"remove","id":"n1"}, {"type":"lead","id":"n1"}',
  values: { reason: "not understood" },
};

export class MembersListener implements ClientListener {
  readonly #options: MembersListenerOptions;
  readonly #logOnce: OnceLog;
  #subscription: LinkSubscription | null = null;

  constructor(options: MembersListenerOptions) {
    this.#options = options;
    this.#logOnce = onceLog(options.log);
  }

  open(onRequest: OnRequest, commitLatencyMs?: () => number): void {
    this.#leave();
    this.#options.listener.open(onRequest, commitLatencyMs);
    this.#subscription = this.#listen();
  }

  close(): void {
    this.#leave();
    this.#options.listener.close();
  }

  #leave(): void {
    this.#subscription?.drain();
    this.#subscription = null;
  }

  #listen(): LinkSubscription {
    const { link, clusterName } = this.#options;
    const subject = members(clusterName);
    return link.subscribe(
      subject,
      (frame) => void this.#answer(frame),
      (reason) =>
        this.#logOnce("NATS does not let this node receive administration requests", subject, { subject, reason }),
    );
  }

  async #answer({ bytes, reply }: LinkFrame): Promise<void> {
    if (!mayReplyTo(this.#options.clusterName, DEFAULT_NAMESPACE, reply)) return;
    const request = requestFrom(bytes);
    const answer = request === null ? NOT_UNDERSTOOD : await this.#execute(request).catch(errorAnswer);
    this.#options.link.publish(reply, encodeMembersMessage(answer));
  }

  async #execute(request: AddressedRequest): Promise<MembersAnswer> {
    const { host, clusterId, rivals } = this.#options;
    const rivalId = rivals.current;
    if (!isMeantFor(clusterId, request.clusterId ?? null, rivalId)) return { type: "otherCluster", clusterId, rivalId };
    if (request.type === "list")
      return { type: "members", clusterId, ...(rivalId && { rivalId }), ...(await host.list()) };
    await (request.type === "remove" ? host.remove(request.id, request.timeoutMs) : host.lead(request.id));
    return { type: "done" };
  }
}
