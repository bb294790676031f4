/**
 * Carries formation messages over NATS, before the nodes have become a cluster.
 *
 * Nothing is sent or queued while the connection is down, because every node repeats its status. A message whose
 * subject names another node than its sender is dropped, so that NATS permissions can stop one node from accepting a
 * proposal in another's name.
 */

import type { GraftError } from "../../errors.ts";
import { natsRefused, natsUnreachable } from "../../nats/errors.ts";
import type { LinkFrame, LinkSubscription, NatsLink } from "../../nats/link.ts";
import { type OnceLog, onceLog, type TransportLog } from "../../nats/log.ts";
import { formationSender, formationSubject, subscriptionToFormation } from "../../nats/subjects.ts";
import type { Clock } from "../../platform/clock.ts";
import { within } from "../../platform/deadline.ts";
import type { NodeId } from "../../raft/core/types.ts";
import { createFormationCodec, type FormationCodec } from "../../wire/formation-codec.ts";
import type { FormationMessage, FormationTransport } from "../../wire/formation-types.ts";
import { isName } from "../../wire/names.ts";
import { type KeySource, keyWarningOf } from "../../wire/signature.ts";

export interface FormationTransportOptions {
  /** The transport does not close the link. */
  readonly link: NatsLink;
  readonly keys: KeySource;
  readonly clusterName: string;
  readonly nodeId: NodeId;
  readonly clock: Clock;
  readonly log: TransportLog;
  /** How long to wait for the server to answer a round trip. The default is 2500 ms. */
  readonly timeoutMs?: number;
}

const START_TIMEOUT_MS = 2500;

export class LinkFormationTransport implements FormationTransport {
  readonly #options: FormationTransportOptions;
  readonly #codec: FormationCodec;
  readonly #logOnce: OnceLog;
  #subscription: LinkSubscription | null = null;
  #isClosed = false;
  #refused: GraftError | null = null;

  constructor(options: FormationTransportOptions) {
    this.#options = options;
    this.#codec = createFormationCodec(options.clusterName, options.keys);
    this.#logOnce = onceLog(options.log);
  }

  async start(
    onMessage: (message: FormationMessage) => void,
    onRefused: (error: Error) => void,
    onKeyMismatch?: (sender: NodeId) => void,
  ): Promise<void> {
    if (this.#isClosed) return;
    const { link, clusterName, nodeId } = this.#options;
    link.watch({
      onEnded: (error) => {
        if (!this.#isClosed) onRefused(error);
      },
      onPublicationRefused: (subject, reason) => {
        if (!this.#isClosed && subject === formationSubject(clusterName, nodeId))
          onRefused(natsRefused(link, "a publication", reason));
      },
    });
    this.#subscription = link.subscribe(
      subscriptionToFormation(clusterName),
      (frame) => this.#receive(frame, onMessage, onKeyMismatch),
      (reason) => {
        if (this.#refused !== null) return; // The link retries, so refusals repeat.
        this.#refused = natsRefused(link, "a subscription", reason);
        this.#options.log(this.#refused.message, this.#refused.values);
      },
    );
    await this.roundTrip();
  }

  /**
   * Resolves once the server has handled all that was sent, and its earlier messages have been delivered.
   * @throws GraftError NATS_REFUSED, NATS_UNREACHABLE
   */
  async roundTrip(): Promise<void> {
    const { link, timeoutMs = START_TIMEOUT_MS } = this.#options;
    const flushing = link.flush().catch(() => "late" as const);
    const flushed = await within(flushing, timeoutMs, this.#options.clock);
    if (this.#refused !== null) throw this.#refused;
    if (flushed === "late") throw natsUnreachable(link.servers);
  }

  send(message: FormationMessage): void {
    if (this.#isClosed) return;
    const { link, clusterName, nodeId } = this.#options;
    if (link.isUp) link.publish(formationSubject(clusterName, nodeId), this.#codec.encode(message));
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#subscription?.drain();
  }

  #receive(
    { subject, bytes }: LinkFrame,
    onMessage: (message: FormationMessage) => void,
    onKeyMismatch?: (sender: NodeId) => void,
  ): void {
    if (this.#isClosed) return;
    const decoded = this.#codec.decode(bytes);
    const sender = formationSender(subject);
    if (decoded.ok && decoded.message.from.id === sender) return onMessage(decoded.message);
    if (decoded.ok) return this.#logInvalid(subject, "misaddressed");
    const { problem } = decoded;
    const keyWarning = keyWarningOf(problem);
    if (keyWarning === null || !isName(sender)) return this.#logInvalid(subject, problem);
    this.#logOnce(keyWarning, sender, { subject, problem, sender });
    onKeyMismatch?.(sender);
  }

  #logInvalid(subject: string, problem: string): void {
    this.#logOnce("dropped an invalid formation message", problem, { subject, problem });
  }
}
