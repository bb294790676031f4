/**
 * Tells a requester what to do about other clusters of its name. Such a cluster shares the queue group, and even the
 * direct subject if it uses the same node ids. It refuses a message that names this client's cluster
 * (`cluster-pin.ts`), which is then sent again at once. That changes the order of messages, so for a while the commands
 * of a turn share one message. The announcements of such a cluster are left to the pin.
 */
import type { GraftError } from "../../errors.ts";
import { CLUSTER_FIELD_BYTES_MAX } from "../../wire/cluster-ids.ts";
import { listenerIn } from "../../wire/listener-events.ts";
import type { ClusterPin, RollCaller } from "./cluster-pin.ts";
import { isRollCallUnanswered, type RollCallDeps } from "./roll-call.ts";

/**
 * How often a message is sent again at once after another cluster has refused it. NATS chooses between two leaders at
 * random, so the right one misses all copies once in 130,000 times. The caller then tries again after its backoff.
 */
const RESENDS_MAX = 16;

/** Another cluster counts as sharing the subject until this many replies in a row have been no refusal. */
const SHARED_REPLIES = 256;

export interface OtherClustersDeps extends RollCallDeps {
  readonly pin: ClusterPin | undefined;
  /** Is called when the pin has moved. */
  readonly onResumed: () => void;
}

/** A message that another cluster has not executed. */
export type ClusterRefusal =
  | { readonly mayResend: true }
  /** Only the other cluster answers. */
  | { readonly mayResend: false; readonly error: GraftError };

export class OtherClusters {
  readonly #pin: ClusterPin | undefined;
  readonly #rollCaller: RollCaller;
  /** True from a message that only another cluster has answered, until the client's own cluster is heard again. */
  #isOwnClusterSilent = false;
  #sharedRepliesLeft = 0;

  constructor(deps: OtherClustersDeps) {
    const { pin, onResumed } = deps;
    this.#pin = pin;
    this.#rollCaller = {
      callRoll: (clusterId) => isRollCallUnanswered(deps, clusterId),
      resume: () => {
        this.#sharedRepliesLeft = 0;
        this.#isOwnClusterSilent = false;
        onResumed();
      },
    };
  }

  /** True while another cluster receives a share of the messages. */
  get isSubjectShared(): boolean {
    return this.#sharedRepliesLeft > 0;
  }

  /** The most bytes that `addressed` adds. */
  get addressBytesMax(): number {
    return this.#pin === undefined ? 0 : CLUSTER_FIELD_BYTES_MAX;
  }

  addressed(message: Uint8Array): Uint8Array {
    return this.#pin?.addressed(message) ?? message;
  }

  discovered(announcement: Uint8Array): void {
    this.#pin?.discovered(announcement);
  }

  /**
   * Whether `bytes` are an announcement of the client's cluster, or its answer to a roll call. `listener` is the node
   * that requests go to.
   */
  isFromOwnCluster(bytes: Uint8Array, listener: string | null): boolean {
    const isOwn = this.#pin?.hears(bytes, this.#rollCaller) ?? listenerIn(bytes) !== null;
    if (isOwn) this.#isOwnClusterSilent = false;
    else if (listener !== null && listenerIn(bytes) === listener) this.#sharedRepliesLeft = SHARED_REPLIES;
    return isOwn;
  }

  /** Returns null for an answer of the client's cluster. `refusals` counts the earlier ones of the message. */
  refusalIn(reply: Uint8Array, refusals: number): ClusterRefusal | null {
    const pin = this.#pin;
    const refuser = pin?.refuserIn(reply) ?? null;
    if (pin === undefined || refuser === null) return null;
    this.#sharedRepliesLeft = SHARED_REPLIES;
    if (pin.id !== null && !this.#isOwnClusterSilent && refusals < RESENDS_MAX) return { mayResend: true };
    this.#isOwnClusterSilent = true;
    return { mayResend: false, error: pin.refusedBy(refuser, this.#rollCaller) };
  }

  /** Notes an answer of the client's cluster, and returns whether that cluster had been silent. */
  noteAnswer(): boolean {
    const wasSilent = this.#isOwnClusterSilent;
    if (this.#sharedRepliesLeft > 0) this.#sharedRepliesLeft -= 1;
    this.#isOwnClusterSilent = false;
    return wasSilent;
  }
}
