/**
 * Encodes, validates and counts the frames of one node, independently of the network that carries them.
 *
 * Invariant: a message reaches the node only if it decodes, belongs to this cluster, is addressed to this node, and its
 * body names the same sender as its subject, which server permissions can enforce. Every other frame is counted and
 * dropped. Nothing is sent while the network is down.
 *
 * A frame with this node's own id is never delivered. With the same boot id, the frame is an echo. With another boot
 * id, it comes from a duplicate node or a previous run (`duplicate-watch.ts`). With another incarnation, it comes from
 * another member that uses the same id, and the cluster's configuration decides which of the two counts.
 */

import { type OnceLog, onceLog, type TransportLog } from "../../nats/log.ts";
import { type Addresses, fromAll, fromTo, parseSubject } from "../../nats/subjects.ts";
import type { Clock } from "../../platform/clock.ts";
import type { Message } from "../../raft/core/message.ts";
import type { NodeId } from "../../raft/core/types.ts";
import type { TransportCounters, TransportHandlers, TransportIdentity } from "../../raft/ports/transport.ts";
import { unverifiedHeartbeatCluster } from "../../wire/codec.ts";
import type { Codec, DecodeProblem, Frame } from "../../wire/codec-types.ts";
import { keyWarningOf } from "../../wire/signature.ts";
import { DuplicateWatch } from "./duplicate-watch.ts";
import type { Rivals } from "./rivals.ts";

/** The counters are separate from the endpoint, because they can be read before a transport is started. */
export const newTransportCounters = (): TransportCounters => ({
  framesSent: 0,
  framesReceived: 0,
  bytesSent: 0,
  bytesReceived: 0,
  droppedDisconnected: 0,
  malformed: 0,
  unauthenticated: 0,
  misaddressed: 0,
  otherCluster: 0,
  reconnects: 0,
});

export interface EndpointOptions {
  readonly counters: TransportCounters;
  readonly codec: Codec;
  /** A random id for each run of the process. */
  readonly boot: string;
  readonly clock: Clock;
  readonly log: TransportLog;
  /** Returns false if the network is down and nothing was sent. It may free `bytes`. */
  readonly publish: (subject: string, bytes: Uint8Array) => boolean;
  /** Receives the heartbeats of other clusters, whatever their key. */
  readonly rivals?: Pick<Rivals, "noteHeartbeat">;
}

/** The events that an endpoint emits. */
export type EndpointHandlers = Omit<TransportHandlers, "onEnded" | "onPeerGone" | "onConnectionEnded">;

const SILENT: EndpointHandlers = {
  onMessage: () => {},
  onConnected: () => {},
  onDisconnected: () => {},
  onDuplicateId: () => {},
};

export class Endpoint {
  readonly #options: EndpointOptions;
  readonly #counters: TransportCounters;
  readonly #identity: TransportIdentity;
  readonly #subjects: KnownSubjects;
  readonly #logOnce: OnceLog;
  readonly #watch: DuplicateWatch;
  #handlers: EndpointHandlers;
  /** Frames can be published. */
  #isUp = false;
  /** The node has received `onConnected`. */
  #isReportedUp = false;

  constructor(options: EndpointOptions, identity: TransportIdentity, handlers: EndpointHandlers) {
    this.#options = options;
    this.#counters = options.counters;
    this.#identity = identity;
    this.#subjects = new KnownSubjects(identity.clusterName, identity.nodeId);
    this.#handlers = handlers;
    this.#logOnce = onceLog(options.log);
    this.#watch = new DuplicateWatch({
      clock: options.clock,
      publishPresence: (answers) => this.#publish(null, answers),
      onDuplicate: () => this.#onDuplicate(),
    });
  }

  /** Publishes a presence frame. Call this once the network is up and the subscriptions are in place. */
  announcePresence(): void {
    if (this.#isUp) return;
    this.#isUp = true;
    this.#publish(null);
    this.#watch.presencePublished();
  }

  /** Announces this node to its peers, and then calls `onConnected`. */
  connected(connection: string): void {
    this.announcePresence();
    if (this.#isReportedUp) return;
    this.#isReportedUp = true;
    this.#handlers.onConnected(connection);
  }

  disconnected(reason: string): void {
    this.#isUp = false;
    if (!this.#isReportedUp) return;
    this.#isReportedUp = false;
    this.#handlers.onDisconnected(reason);
  }

  send(message: Message): void {
    this.#publish(message);
  }

  receive(subject: string, bytes: Uint8Array): void {
    this.#counters.framesReceived += 1;
    this.#counters.bytesReceived += bytes.length;
    const decoded = this.#options.codec.decode(bytes);
    if (!decoded.ok) return this.#malformed(decoded.problem, subject, bytes);
    const addresses = this.#subjects.addressesOf(subject);
    if (addresses === null || !this.#agree(addresses, decoded.frame)) return this.#misaddressed(subject);
    if (decoded.frame.clusterId !== this.#identity.clusterId) return this.#otherCluster(decoded.frame);
    if (addresses.from === this.#identity.nodeId) return this.#ownName(decoded.frame);
    if (addresses.to !== null && addresses.to !== this.#identity.nodeId) return this.#misaddressed(subject);
    if (decoded.frame.message !== null) this.#handlers.onMessage(decoded.frame.message);
  }

  /** Stops calling the handlers. If a duplicate node was found, resolves after the farewell frames have been sent. */
  async close(): Promise<void> {
    this.#handlers = SILENT;
    if (!this.#isUp) this.#watch.stop();
    await this.#watch.silent();
    this.#isUp = false;
  }

  /**
   * Checks that subject and body name the same cluster, sender and receiver. Broadcasts and presence frames have no
   * receiver.
   */
  #agree(addresses: Addresses, frame: Frame): boolean {
    const to = frame.message === null ? null : frame.message.to;
    return addresses.cluster === this.#identity.clusterName && addresses.from === frame.from.id && addresses.to === to;
  }

  #ownName(frame: Frame): void {
    if (frame.from.incarnation !== this.#identity.incarnation) {
      this.#counters.misaddressed += 1;
      this.#logOnce("another member uses this node's id", frame.from.incarnation, {
        id: frame.from.id,
        incarnation: frame.from.incarnation,
      });
    } else if (frame.boot !== this.#options.boot) {
      this.#watch.handleForeignBoot(frame.boot, frame.message === null && frame.answers === this.#options.boot);
    }
  }

  #onDuplicate(): void {
    this.#logOnce("this node's id and data are in use elsewhere", "", { id: this.#identity.nodeId });
    this.#handlers.onDuplicateId();
  }

  #malformed(problem: DecodeProblem, subject: string, bytes: Uint8Array): void {
    const hasOtherKey = problem === "unauthenticated" || problem === "unexpectedSignature";
    const clusterId = hasOtherKey ? unverifiedHeartbeatCluster(bytes) : null;
    if (clusterId !== null) this.#options.rivals?.noteHeartbeat(clusterId);
    if (problem === "unauthenticated") this.#counters.unauthenticated += 1;
    else this.#counters.malformed += 1;
    this.#logOnce(keyWarningOf(problem) ?? "a frame was not understood", problem, { problem, subject });
  }

  #misaddressed(subject: string): void {
    this.#counters.misaddressed += 1;
    this.#logOnce("a frame's subject and body disagree, or the frame is for another node", subject, { subject });
  }

  #otherCluster(frame: Frame): void {
    this.#counters.otherCluster += 1;
    if (frame.message?.body.type === "heartbeat") this.#options.rivals?.noteHeartbeat(frame.clusterId);
    this.#logOnce("another cluster of this name is on this server", frame.clusterId, {
      cluster: this.#identity.clusterName,
      clusterId: frame.clusterId,
    });
  }

  /**
   * If `message` is null, publishes a presence frame. `answers` is the boot id that the presence frame replies to, if
   * any.
   */
  #publish(message: Message | null, answers: string | null = null): void {
    const { clusterId, nodeId, incarnation } = this.#identity;
    const { boot } = this.#options;
    const to = message === null ? null : message.to;
    if (!this.#isUp) return this.#dropped();
    const from = message === null ? { id: nodeId, incarnation } : message.from;
    if (from.id !== nodeId || from.incarnation !== incarnation)
      throw new TypeError(`${nodeId} cannot send as ${from.id}`);
    const bytes = this.#options.codec.encode({
      clusterId,
      boot,
      from,
      message,
      ...(answers === null ? {} : { answers }),
    });
    const { length } = bytes;
    if (!this.#options.publish(this.#subjects.to(to), bytes)) return this.#dropped();
    this.#counters.framesSent += 1;
    this.#counters.bytesSent += length;
  }

  #dropped(): void {
    this.#counters.droppedDisconnected += 1;
  }
}

/** This is far more than the number of members in a cluster. */
const KNOWN_MAX = 256;

/**
 * Caches the subjects that a node builds and parses for every frame. The caches are bounded, so a sender that invents
 * subjects cannot exhaust memory.
 */
export class KnownSubjects {
  readonly #cluster: string;
  readonly #self: NodeId;
  readonly #toAll: string;
  readonly #toOne = new Map<NodeId, string>();
  readonly #addresses = new Map<string, Addresses | null>();

  constructor(cluster: string, self: NodeId) {
    this.#cluster = cluster;
    this.#self = self;
    this.#toAll = fromAll(cluster, self);
  }

  /** Returns the subject on which this node sends to `id`, or its broadcast subject if `id` is null. */
  to(id: NodeId | null): string {
    if (id === null) return this.#toAll;
    return remembered(this.#toOne, id, () => fromTo(this.#cluster, this.#self, id));
  }

  /** Returns null if `subject` is not the subject of a frame. */
  addressesOf(subject: string): Addresses | null {
    return remembered(this.#addresses, subject, () => parseSubject(subject));
  }
}

function remembered<T>(known: Map<string, T>, key: string, make: () => T): T {
  const before = known.get(key);
  if (before !== undefined) return before;
  if (known.size >= KNOWN_MAX) known.clear();
  const made = make();
  known.set(key, made);
  return made;
}
