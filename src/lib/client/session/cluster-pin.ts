/**
 * Runs the rules of `cluster-choice.ts` for one client. It adds the pinned id to what is sent, turns what is received
 * into events, and makes the roll calls that the rules ask for.
 */
import type { GraftError } from "../../errors.ts";
import { encodeExpectedCluster, type Responder, responderIn } from "../../wire/cluster-ids.ts";
import { announcerIn, clusterIdIn, listenerIn } from "../../wire/listener-events.ts";
import {
  type ChoiceEvent,
  type ClusterChoice,
  errorOfRefusal,
  isForeignCluster,
  newClusterChoice,
  type ReplyEffect,
  stepClusterChoice,
} from "./cluster-choice.ts";
import type { ClusterTiming } from "./cluster-timing.ts";

export interface ClusterPinOptions {
  readonly cluster: string;
  /** The id that the application has named. */
  readonly clusterId?: string | undefined;
  /** By default the cluster is taken to have the default timeouts. */
  readonly timing?: ClusterTiming | undefined;
  /** Resolves with true if no node of the cluster has answered, although the connection works. */
  readonly callRoll: (clusterId: string) => Promise<boolean>;
  /** Is called when the client has left the cluster `from`. */
  readonly onMoved?: ((from: string, to: string) => void) | undefined;
}

export class ClusterPin {
  readonly #options: ClusterPinOptions;
  readonly #choice: ClusterChoice;
  /** The id is encoded once, and not for each message. */
  #field: { readonly id: string | null; readonly bytes: Uint8Array } | null = null;

  constructor(options: ClusterPinOptions) {
    this.#options = options;
    this.#choice = newClusterChoice(options.cluster, options.clusterId);
  }

  /** Null until a cluster has served the client. */
  get id(): string | null {
    return this.#choice.id;
  }

  /** True while another cluster receives a share of the messages. Resending those changes their order. */
  get isSubjectShared(): boolean {
    return this.#choice.sharedRepliesLeft > 0;
  }

  /** Returns an encoded ClientRequest that names the pinned cluster, or asks for the id. `more` are other fields. */
  addressed(message: Uint8Array, ...more: Uint8Array[]): Uint8Array {
    const { id } = this;
    if (this.#field === null || this.#field.id !== id) this.#field = { id, bytes: encodeExpectedCluster(id) };
    return Buffer.concat([message, ...more, this.#field.bytes]);
  }

  /** Pins the cluster that has answered the client's question who listens, unless that cluster has a rival. */
  discovered(announcement: Uint8Array): void {
    const leader = announcerIn(announcement);
    if (leader?.rivalId === null) this.servedBy(leader.clusterId);
  }

  /**
   * Returns whether `bytes` are an announcement of the client's cluster, or its answer to a roll call. Before the pin
   * is set, the announcement of any cluster counts. `listener` is the node that requests go to.
   */
  isFromOwnCluster(bytes: Uint8Array, listener: string | null): boolean {
    const node = listenerIn(bytes);
    if (node === null) return this.#isOwnNodePresent(bytes);
    const leader = announcerIn(bytes);
    if (leader === null) return false;
    this.step({ type: "announced", leader, sharesSubject: node === listener });
    return !isForeignCluster(this.#choice, leader.clusterId);
  }

  /** Returns what to do about an encoded ClientResponse to a message that was sent again `resends` times. */
  replied(response: Uint8Array, resends: number): ReplyEffect | null {
    return this.step({ type: "replied", origin: responderIn(response), resends });
  }

  /** Notes that a cluster has served the client, which pins it if it is the first. */
  servedBy(clusterId: string): void {
    this.step({ type: "served", clusterId });
  }

  /** Returns the error of a request that only `refuser` has answered, and starts to move the pin if it may move. */
  refusedBy(refuser: Responder): GraftError {
    this.step({ type: "refused", refuser });
    return errorOfRefusal(this.#choice, refuser);
  }

  /** Performs the effects of `event`, except what to do about a reply, which it returns. */
  step(event: ChoiceEvent): ReplyEffect | null {
    const { timing, callRoll, onMoved } = this.#options;
    let aboutReply: ReplyEffect | null = null;
    for (const effect of stepClusterChoice(this.#choice, event, timing?.electionTimeoutMaxMs ?? 0)) {
      if (effect.type === "callRoll")
        void callRoll(effect.clusterId).then((isUnanswered) => this.step({ type: "rollCallEnded", isUnanswered }));
      else if (effect.type === "moved") onMoved?.(effect.from, effect.to);
      else aboutReply = effect;
    }
    return aboutReply;
  }

  #isOwnNodePresent(bytes: Uint8Array): boolean {
    const clusterId = clusterIdIn(bytes, "present");
    if (clusterId === null) return false;
    this.step({ type: "present", clusterId });
    return clusterId === this.id;
  }
}
