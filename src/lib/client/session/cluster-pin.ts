/**
 * Keeps a client with one cluster, although others may run under the same name. The client *pins* the id of the first
 * cluster that answers it, and names that id in every message, so any other cluster refuses the message unexecuted.
 *
 * Invariants:
 * - An id that the application has named never changes.
 * - Otherwise the pin moves only to a cluster that was restored or rescued from the pinned one, so it never moves back.
 *   A cluster whose data was temporary may be left for any other.
 * - The pin moves only after no node of the pinned cluster has answered a roll call, because the other cluster may be a
 *   stray copy. It does not move while that cluster has a rival of its own.
 */
import type { GraftError } from "../../errors.ts";
import { encodeExpectedCluster, type Responder, responderIn } from "../../wire/cluster-ids.ts";
import { hasTemporaryData, supersedes } from "../../wire/lineage.ts";
import { announcerIn, clusterIdIn, listenerIn } from "../../wire/listener-events.ts";
import { ambiguousCluster, clusterBeingReplaced, wrongCluster } from "./cluster-errors.ts";
import type { ClusterTiming } from "./cluster-timing.ts";
import { ROLL_CALL_ROUND_MS } from "./roll-call.ts";

/**
 * With the default timeouts, roll calls must stay unanswered for this long. It lets nodes reconnect after a restart of
 * NATS, which a stray copy may have done sooner.
 */
const SILENCE_MS = 2000;

/** What a pin needs of the connection in order to move. */
export interface RollCaller {
  /** Resolves with true if no node of the cluster has answered, although the connection works. */
  callRoll(clusterId: string): Promise<boolean>;
  /** Makes the calls that wait for a retry go on at once. */
  resume?(): void;
}

export interface ClusterPinOptions {
  readonly cluster: string;
  /** The id that the application has named. */
  readonly clusterId?: string | undefined;
  /** By default the cluster is taken to have the default timeouts. */
  readonly timing?: ClusterTiming;
  /** Is called when the client has left the cluster `from`. */
  readonly onMoved?: ((from: string, to: string) => void) | undefined;
}

export class ClusterPin {
  readonly #options: ClusterPinOptions;
  #id: string | null;
  #field: Uint8Array;
  /** How often the pinned cluster has been heard. A late answer to a roll call counts too. */
  #signsOfLife = 0;
  /** The other cluster that was heard last. */
  #other: Responder | null = null;
  /** The other cluster for which the latest roll call was made in vain. */
  #stayedDespiteId: string | null = null;
  #isCallingRoll = false;

  constructor(options: ClusterPinOptions) {
    this.#options = options;
    this.#id = options.clusterId ?? null;
    this.#field = encodeExpectedCluster(this.#id);
  }

  /** Null until a cluster has answered the client. */
  get id(): string | null {
    return this.#id;
  }

  /** Notes that the cluster `id` has served the client, which pins it if it is the first. */
  servedBy(id: string): void {
    if (this.#id === null) this.#set(id);
    if (this.#id === id) this.#signsOfLife += 1;
  }

  /** Returns a copy of an encoded ClientRequest that names the pinned cluster, or asks for the id. */
  addressed(message: Uint8Array): Uint8Array {
    return Buffer.concat([message, this.#field]);
  }

  /**
   * Returns whether `bytes` are an announcement, or an answer to a roll call, that comes from the pinned cluster.
   * Before the pin is set, that of any cluster counts. The announcement of another cluster may start to move the pin.
   */
  hears(bytes: Uint8Array, caller: RollCaller): boolean {
    const announcer = listenerIn(bytes) === null ? null : announcerIn(bytes);
    const isOwn =
      announcer === null
        ? this.#id !== null && clusterIdIn(bytes, "present") === this.#id
        : this.hearsLeader(announcer, caller);
    if (isOwn) this.#signsOfLife += 1;
    return isOwn;
  }

  /** Returns whether `responder` leads the client's cluster. */
  hearsLeader(responder: Responder, caller: RollCaller): boolean {
    if (this.#id !== null && responder.clusterId !== this.#id) {
      this.#considerMove(this.#id, responder, caller);
      return false;
    }
    return true;
  }

  /** Pins the cluster that has answered the client's question who listens, unless that cluster has a rival. */
  discovered(announcement: Uint8Array): void {
    const responder = announcerIn(announcement);
    if (responder?.rivalId === null) this.servedBy(responder.clusterId);
  }

  /**
   * Returns null if an encoded ClientResponse is the answer of the client's cluster, and pins that cluster if it has
   * served the request. Otherwise returns the cluster that has refused the request, or whose answer does not count.
   */
  refuserIn(response: Uint8Array): Responder | null {
    const responder = responderIn(response);
    if (responder === null) return null;
    if (!responder.isFailure) this.servedBy(responder.clusterId);
    const isForeign = this.#id !== null && responder.clusterId !== this.#id;
    return isForeign || responder.rivalId !== null ? responder : null;
  }

  /** Returns the error of a message that only `refuser` has answered, and starts to move the pin if it may move. */
  refusedBy(refuser: Responder, caller: RollCaller): GraftError {
    const { cluster } = this.#options;
    const { clusterId, rivalId } = refuser;
    if (this.#id === null) return ambiguousCluster(cluster, [clusterId, rivalId ?? clusterId]);
    this.#considerMove(this.#id, refuser, caller);
    const mayMove = this.#mayMoveTo(this.#id, refuser) && this.#stayedDespiteId !== clusterId;
    return (mayMove ? clusterBeingReplaced : wrongCluster)(cluster, this.#id, clusterId);
  }

  #considerMove(id: string, other: Responder, caller: RollCaller): void {
    this.#other = other;
    if (!this.#isCallingRoll && this.#mayMoveTo(id, other)) void this.#moveIfAlone(id, caller);
  }

  #mayMoveTo(id: string, { clusterId, rivalId }: Responder): boolean {
    if (this.#options.clusterId !== undefined || rivalId !== null) return false;
    return hasTemporaryData(id) || supersedes(clusterId, id);
  }

  async #moveIfAlone(id: string, caller: RollCaller): Promise<void> {
    const { timing, onMoved } = this.#options;
    const rounds = hasTemporaryData(id) ? 1 : (timing?.scaled(SILENCE_MS) ?? SILENCE_MS) / ROLL_CALL_ROUND_MS;
    const signsOfLife = this.#signsOfLife;
    let isSilent = true;
    this.#isCallingRoll = true;
    for (let round = 0; round < rounds && isSilent; round += 1) {
      isSilent = (await caller.callRoll(id)) && this.#signsOfLife === signsOfLife;
      this.#stayedDespiteId = isSilent ? null : (this.#other?.clusterId ?? null);
    }
    this.#isCallingRoll = false;
    const successor = this.#other;
    if (!isSilent || successor === null || !this.#mayMoveTo(id, successor)) return;
    this.#set(successor.clusterId);
    onMoved?.(id, successor.clusterId);
    caller.resume?.();
  }

  #set(id: string): void {
    this.#id = id;
    this.#field = encodeExpectedCluster(id);
  }
}
