/**
 * The port that carries Raft messages between servers.
 *
 * Delivery is not guaranteed: a message may be lost, delayed, duplicated or reordered. A message that does arrive has
 * passed the codec's checks and comes from the sender that it names. While disconnected, the transport sends nothing
 * and buffers nothing.
 */
import type { Message } from "../core/message.ts";
import type { NodeId } from "../core/types.ts";

export interface TransportHandlers {
  onMessage(message: Message): void;
  /**
   * `connection` is the NATS server's name for the connection. "" means that there is none, so peers cannot be probed.
   */
  onConnected(connection: string): void;
  onDisconnected(reason: string): void;
  /** The connection has ended permanently because of `error`. No handler is called afterwards. */
  onEnded(error: Error): void;
  /** Another process sends frames with this node's id and incarnation, so two hosts run on the same data. */
  onDuplicateId(): void;
  /**
   * Two hints, which may be wrong: nobody subscribes to the liveness subject of `id`, or some client's connection has
   * ended.
   */
  onPeerGone(id: NodeId): void;
  onConnectionEnded(connection: string): void;
}

/**
 * The ways in which a node may learn from NATS that a peer is gone. With both disabled, the node relies on its
 * timeouts.
 */
export interface HintSources {
  /** The NATS server's disconnect events. */
  readonly connectionEnds: boolean;
  /** A "no responders" reply (503) from the peer's liveness subject. */
  readonly noResponders: boolean;
}

export const ALL_HINTS: HintSources = { connectionEnds: true, noResponders: true };

/** The failure detector's counters since the node started. */
export interface DetectorReport {
  /** The disconnect events received, for any client. */
  readonly connectionsEnded: number;
  readonly probes: number;
  /** The probes that got a "no responders" reply. */
  readonly missed: number;
  /**
   * Whether "no responders" is trusted for the current leader. It is "proven" if a probe got no such reply while the
   * leader's heartbeats arrived, and "broken" if a probe got one although they arrived.
   */
  readonly noResponders: "unproven" | "proven" | "broken";
}

/** A node's traffic counters since it started. */
export interface TransportCounters {
  framesSent: number;
  framesReceived: number;
  bytesSent: number;
  bytesReceived: number;
  /** Frames not sent because NATS was disconnected. */
  droppedDisconnected: number;
  /** Frames that could not be decoded, were too large, or held a number out of range. */
  malformed: number;
  /** Frames not signed with a key of this cluster, or altered afterwards. Always 0 if the cluster has no key. */
  unauthenticated: number;
  /** Frames whose subject and body name different senders or receivers. */
  misaddressed: number;
  /** Frames with another cluster id, which means that two clusters of the same name share a server. */
  otherCluster: number;
  /** How many times the connection was restored. */
  reconnects: number;
}

/** The identity that a node puts on its frames. */
export interface TransportIdentity {
  readonly clusterName: string;
  readonly clusterId: string;
  readonly nodeId: NodeId;
  readonly incarnation: string;
}

/** A transport is already connected when the driver gets it, but neither sends nor receives before `start`. */
export interface Transport {
  /**
   * Subscribes, resolves once the server has registered the subscriptions, and then calls `onConnected`. Call it once.
   */
  start(identity: TransportIdentity, handlers: TransportHandlers): Promise<void>;
  /** Sends a message. While disconnected, the message is dropped and counted. */
  send(message: Message): void;
  /** Checks whether `id` still subscribes to its liveness subject, and calls `onPeerGone` if not. */
  probe(id: NodeId): void;
  /** null if this transport has no failure detector. */
  readonly detector: DetectorReport | null;
  readonly counters: Readonly<TransportCounters>;
  /** Sends any buffered frames, then closes. No handler is called afterwards. */
  close(): Promise<void>;
}
