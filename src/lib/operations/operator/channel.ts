/**
 * The operator's side of the operator's channel: a connection that sends requests to one node or to all,
 * and receives the replies.
 */
import { randomBytes } from "node:crypto";
import type { ClusterPin } from "../../client/session/cluster-pin.ts";
import { checkClientOptions, OPTIONS } from "../../client/session/connect.ts";
import { newOperatorPin } from "../../client/session/operator-pin.ts";
import { clientClosed, GraftError, invalidOption } from "../../errors.ts";
import type { NatsClientConnection } from "../../nats/client-connection.ts";
import { adoptNats, connectNats, type NatsOptions } from "../../nats/connection.ts";
import { natsRefused, natsUnreachable } from "../../nats/errors.ts";
import type { LinkFrame, NatsLink } from "../../nats/link.ts";
import { operatorInbox, operatorRequest } from "../../nats/subjects.ts";
import type { Clock } from "../../platform/clock.ts";
import { within } from "../../platform/deadline.ts";
import { realClock } from "../../platform/real-clock.ts";
import { queueMicrotask } from "../../platform/timers.ts";
import { answerFrom, membersErrorOf } from "../../wire/members-messages.ts";
import { type Addressee, addressed } from "./addressing.ts";

export interface OperatorOptions extends Omit<NatsOptions, "servers" | "name"> {
  /** The name of the cluster. */
  readonly cluster: string;
  /**
   * The id of the cluster, as `graft status --json` shows it. No other cluster of that name is then used, not even a
   * restored one. By default the client stays with the first cluster that serves it, and follows it through a restore.
   */
  readonly clusterId?: string | undefined;
  /** The NATS servers. The default is the environment variable NATS_URL, or else nats://127.0.0.1:4222. */
  readonly servers?: string | readonly string[] | undefined;
  /** A connection of `nats` 2.x or `@nats-io/transport-node` 3.x, instead of `servers`. It is left open. */
  readonly connection?: NatsClientConnection;
  /** The name under which NATS sees the connection. The default is "graft-operator". */
  readonly name?: string;
  /** How long to wait for the answer of a node. */
  readonly callTimeoutMs?: number;
}

export interface ReplyHandlers {
  /** Receives each reply, and the server's own reply if nobody subscribes. The bytes are valid only during the call. */
  onReply(frame: LinkFrame): void;
  /** Receives NATS_REFUSED, NATS_UNREACHABLE or CLIENT_CLOSED. */
  onError(error: GraftError): void;
}

/**
 * Opens an operator's connection. `ownOptions` names the further options that the calling function accepts.
 * @throws GraftError INVALID_OPTION, NATS_UNREACHABLE, NATS_REFUSED; the reason of `signal`
 */
export async function openOperatorChannel(
  options: OperatorOptions,
  ownOptions: Readonly<Record<string, true>> = {},
  signal?: AbortSignal,
): Promise<OperatorChannel> {
  checkClientOptions(options, { ...OPTIONS, connection: true, ...ownOptions });
  const { cluster, clusterId, connection, callTimeoutMs: _timeout, name = "graft-operator", ...nats } = options;
  if (connection !== undefined && nats.servers !== undefined)
    throw invalidOption("servers", nats.servers, "either servers or connection");
  if (connection !== undefined) return new OperatorChannel(adoptNats(connection), cluster, clusterId);
  const servers = nats.servers ?? (process.env.NATS_URL || "nats://127.0.0.1:4222");
  return new OperatorChannel(await connectNats({ ...nats, servers, name }, signal), cluster, clusterId);
}

export class OperatorChannel {
  readonly link: NatsLink;
  readonly clock: Clock;
  readonly cluster: string;
  /** The cluster whose nodes are addressed. Asking for the status pins none (see `chosen-cluster.ts`). */
  readonly pin: ClusterPin;
  readonly #open = new Set<{ readonly subject: string; readonly handlers: ReplyHandlers }>();

  /** The channel closes `link` when it is closed. */
  constructor(link: NatsLink, cluster: string, clusterId?: string, clock: Clock = realClock) {
    this.link = link;
    this.clock = clock;
    this.cluster = cluster;
    this.pin = newOperatorPin(link, clock, cluster, clusterId);
    link.watch({
      // A reply that is sent while the connection is down is lost.
      onDown: () => {
        for (const { handlers } of this.#open) handlers.onError(natsUnreachable(link.servers));
      },
      onPublicationRefused: (refused, reason) => {
        for (const { subject, handlers } of this.#open)
          if (subject === refused) handlers.onError(natsRefused(link, "a request", reason));
      },
    });
  }

  /** Sends `verb` to one process, or to all nodes if `to` is null. Replies arrive until the result is called. */
  send(verb: string, to: Addressee | null, bytes: Uint8Array, handlers: ReplyHandlers): () => void {
    const subject = operatorRequest(this.cluster, verb, to?.id ?? null);
    return this.sendTo(subject, this.newInbox(), to === null ? bytes : addressed(bytes, to), handlers);
  }

  /** Returns a subject for replies that no client can read. */
  newInbox(): string {
    return operatorInbox(this.cluster, randomBytes(11).toString("hex"));
  }

  /** Works like `send`, for any subject and inbox. */
  sendTo(subject: string, inbox: string, bytes: Uint8Array, handlers: ReplyHandlers): () => void {
    const { link } = this;
    const request = { subject, handlers };
    const replies = link.subscribe(
      inbox,
      (frame) => {
        if (this.#open.has(request)) handlers.onReply(frame);
      },
      (reason) => handlers.onError(natsRefused(link, "an inbox", reason)),
    );
    this.#open.add(request);
    if (!link.publish(subject, bytes, inbox)) queueMicrotask(() => handlers.onError(natsUnreachable(link.servers)));
    return () => {
      if (this.#open.delete(request)) replies.drain();
    };
  }

  /**
   * Sends `verb` to one process, and resolves to a copy of the first reply that passes `isAnswer`. Other subscribers
   * of the subject, such as a JetStream stream, reply too. The request is not repeated.
   * @throws GraftError NODE_STOPPED if the node does not listen; TIMED_OUT; NATS_REFUSED, NATS_UNREACHABLE,
   * CLIENT_CLOSED; the error that the node's handler threw
   */
  async request(
    verb: string,
    to: Addressee,
    bytes: Uint8Array,
    timeoutMs: number,
    isAnswer: (reply: Uint8Array) => boolean = () => true,
  ): Promise<Uint8Array> {
    const { id } = to;
    let end = (): void => undefined;
    const answered = new Promise<Uint8Array>((resolve, onError) => {
      const onReply = (frame: LinkFrame): void => {
        const error = frame.isNoResponders ? notListening(id) : errorIn(frame.bytes);
        if (error !== null) onError(error);
        else if (isAnswer(frame.bytes)) resolve(Uint8Array.from(frame.bytes));
      };
      end = this.send(verb, to, bytes, { onReply, onError });
    });
    const answer = await within(answered, timeoutMs, this.clock).finally(end);
    if (answer !== "late") return answer;
    const { cluster } = this;
    const message = `${id} of the cluster ${cluster} did not answer ${verb} within ${timeoutMs} ms`;
    throw new GraftError("TIMED_OUT", message, { node: id, timeoutMs, cluster });
  }

  /** Fails the open requests with CLIENT_CLOSED, and closes the link. */
  async close(): Promise<void> {
    for (const { handlers } of this.#open) handlers.onError(clientClosed());
    await this.link.close();
  }
}

const ERROR_START = Buffer.from('{"type":"error"');

/**
 * Returns the error in a reply, or null for any other reply. The binary reply of a verb must not begin like an error.
 */
export function errorIn(bytes: Uint8Array): GraftError | null {
  const answer = ERROR_START.equals(bytes.subarray(0, ERROR_START.length)) ? answerFrom(bytes) : null;
  return answer?.type === "error" ? membersErrorOf(answer) : null;
}

const notListening = (node: string): GraftError =>
  new GraftError("NODE_STOPPED", `${node} is not running, or does not receive operator requests`, { node });
