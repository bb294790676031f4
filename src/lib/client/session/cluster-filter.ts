/**
 * Connects a requester's messages with its choice of a cluster (`cluster-choice.ts`). It adds the pinned id to what is
 * sent, and turns what is received into events.
 */
import { encodeExpectedCluster, responderIn } from "../../wire/cluster-ids.ts";
import { announcerIn, clusterIdIn, listenerIn } from "../../wire/listener-events.ts";
import type { ReplyEffect } from "./cluster-choice.ts";
import type { ClusterPin } from "./cluster-pin.ts";

export class ClusterFilter {
  readonly #pin: ClusterPin;
  /** The id is encoded once, and not for each message. */
  #field: { readonly id: string | null; readonly bytes: Uint8Array } | null = null;

  constructor(pin: ClusterPin) {
    this.#pin = pin;
  }

  get isSubjectShared(): boolean {
    return this.#pin.isSubjectShared;
  }

  /** Returns an encoded ClientRequest that names the pinned cluster, or asks for the id. */
  addressed(message: Uint8Array): Uint8Array {
    const { id } = this.#pin;
    if (this.#field === null || this.#field.id !== id) this.#field = { id, bytes: encodeExpectedCluster(id) };
    return Buffer.concat([message, this.#field.bytes]);
  }

  /** Pins the cluster that has answered the client's question who listens, unless that cluster has a rival. */
  discovered(announcement: Uint8Array): void {
    const leader = announcerIn(announcement);
    if (leader?.rivalId === null) this.#pin.servedBy(leader.clusterId);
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
    this.#pin.step({ type: "announced", leader, sharesSubject: node === listener });
    return !this.#pin.isForeign(leader.clusterId);
  }

  /** Returns what to do about an encoded ClientResponse to a message that was sent again `resends` times. */
  replied(response: Uint8Array, resends: number): ReplyEffect | null {
    return this.#pin.step({ type: "replied", origin: responderIn(response), resends });
  }

  #isOwnNodePresent(bytes: Uint8Array): boolean {
    const clusterId = clusterIdIn(bytes, "present");
    if (clusterId === null) return false;
    this.#pin.step({ type: "present", clusterId });
    return clusterId === this.#pin.id;
  }
}
