/**
 * An in-memory network for tests and the simulator. Messages pass through the same codec and checks as on NATS, and the
 * owner of the network decides whether and when they arrive.
 *
 * The network is deterministic. A frame stays in flight until `deliverNext`, `flush` or `release` delivers it or, with
 * a schedule, until its delay has elapsed. The same calls in the same order give the same deliveries.
 *
 * A link is one direction between two node ids, and is open by default. A cut link loses new frames and those in
 * flight. A held frame waits for `release`, so later frames can overtake it. A disconnected node sends nothing and,
 * like a NATS subscriber, loses the frames in flight to it.
 */

import { noLog, type TransportLog } from "../../lib/nats/log.ts";
import { type Addresses, parseSubject } from "../../lib/nats/subjects.ts";
import { Endpoint, newEndpointStats } from "../../lib/node/transport/endpoint.ts";
import type { Message } from "../../lib/raft/core/message.ts";
import type { Clock } from "../../lib/raft/ports/clock.ts";
import type { Codec } from "../../lib/raft/ports/codec.ts";
import type {
  Transport,
  TransportCounters,
  TransportHandlers,
  TransportIdentity,
} from "../../lib/raft/ports/transport.ts";

export interface InFlight {
  /** Numbers the frames of the whole network. */
  readonly sequence: number;
  readonly from: string;
  /** The receiver. A broadcast has one frame for each receiver. */
  readonly to: string;
  readonly subject: string;
  readonly bytes: Uint8Array;
}

export interface Schedule {
  readonly clock: Clock;
  /** Returns the frame's delay, or Infinity to lose the frame. */
  delayMs(frame: InFlight): number;
}

export interface MemoryNetworkOptions {
  readonly codec: Codec;
  /** The transports use the clock to distinguish a duplicate node from an echo of their own frames. */
  readonly clock: Clock;
  /** Without a schedule, frames wait for `deliverNext`, `flush` or `release`. */
  readonly schedule?: Schedule;
  readonly log?: TransportLog;
}

export interface MemoryTransport extends Transport {
  /** Simulates the loss of the node's connection, until `connect` is called. */
  disconnect(reason?: string): void;
  connect(): void;
}

interface Pending {
  readonly frame: InFlight;
  readonly receiver: Node;
}

/** `flush` throws after this many frames, so that an endless exchange of messages cannot hang it. */
const FLUSH_FRAMES_MAX = 100_000;

const link = (from: string, to: string): string => `${from} > ${to}`;

export const createMemoryNetwork = (options: MemoryNetworkOptions): MemoryNetwork => new MemoryNetwork(options);

export class MemoryNetwork {
  readonly options: MemoryNetworkOptions;
  readonly #nodes: Node[] = [];
  readonly #cut = new Set<string>();
  readonly #holding = new Set<string>();
  #pending: Pending[] = [];
  #held: Pending[] = [];
  #sequence = 0;

  constructor(options: MemoryNetworkOptions) {
    this.options = options;
  }

  /** Creates the transport of another process. Two transports with the same node id act as two separate hosts. */
  transport(boot: string): MemoryTransport {
    const node = new Node(this, boot);
    this.#nodes.push(node);
    return node;
  }

  cut(from: string, to: string): void {
    this.#cut.add(link(from, to));
    this.#lose(({ frame }) => frame.from === from && frame.to === to);
  }

  heal(from: string, to: string): void {
    this.#cut.delete(link(from, to));
  }

  /** From now on, frames of this link wait for `release`. */
  hold(from: string, to: string): void {
    this.#holding.add(link(from, to));
  }

  unhold(from: string, to: string): void {
    this.#holding.delete(link(from, to));
  }

  get held(): readonly InFlight[] {
    return this.#held.map(({ frame }) => frame);
  }

  /** The frames in delivery order. The list is empty if the network has a schedule. */
  get inFlight(): readonly InFlight[] {
    return this.#pending.map(({ frame }) => frame);
  }

  /** Delivers the held frames that `chosen` selects, and returns their number. */
  release(chosen: (frame: InFlight) => boolean = () => true): number {
    const released = this.#held.filter(({ frame }) => chosen(frame));
    this.#held = this.#held.filter((pending) => !released.includes(pending));
    for (const pending of released) this.#deliver(pending);
    return released.length;
  }

  /** Delivers one frame. Returns false if none is in flight. */
  deliverNext(): boolean {
    const next = this.#pending.shift();
    if (next === undefined) return false;
    this.#deliver(next);
    return true;
  }

  /** Delivers frames until none is in flight, and returns their number. */
  flush(): number {
    for (let count = 0; count < FLUSH_FRAMES_MAX; count += 1) {
      if (!this.deliverNext()) return count;
    }
    throw new Error(
      `frames are still in flight after ${FLUSH_FRAMES_MAX} deliveries: two nodes may be answering each other forever`,
    );
  }

  /** Called by a transport to send a frame to all subscribers. */
  publish(sender: Node, from: string, subject: string, bytes: Uint8Array): void {
    const addresses = parseSubject(subject);
    if (addresses === null) return;
    for (const receiver of this.#nodes) {
      const to = receiver.nodeId;
      if (to === null || receiver === sender || !receiver.isSubscribedTo(addresses) || this.#cut.has(link(from, to)))
        continue;
      this.#sequence += 1;
      this.#take({ frame: { sequence: this.#sequence, from, to, subject, bytes: bytes.slice() }, receiver });
    }
  }

  /** Called by a transport that disconnects, to drop the frames in flight to it. */
  loseAllTo(receiver: Node): void {
    this.#lose((pending) => pending.receiver === receiver);
  }

  #take(pending: Pending): void {
    const { frame } = pending;
    const { schedule } = this.options;
    if (this.#holding.has(link(frame.from, frame.to))) this.#held.push(pending);
    else if (schedule === undefined) this.#pending.push(pending);
    else this.#deliverLater(pending, schedule);
  }

  #deliverLater(pending: Pending, schedule: Schedule): void {
    const delayMs = schedule.delayMs(pending.frame);
    const { era } = pending.receiver;
    if (delayMs === Number.POSITIVE_INFINITY) return;
    schedule.clock.at(schedule.clock.nowMs() + delayMs, () => {
      const { from, to } = pending.frame;
      if (pending.receiver.era === era && !this.#cut.has(link(from, to))) this.#deliver(pending);
    });
  }

  #deliver({ frame, receiver }: Pending): void {
    receiver.receive(frame.subject, frame.bytes);
  }

  #lose(lost: (pending: Pending) => boolean): void {
    this.#pending = this.#pending.filter((pending) => !lost(pending));
    this.#held = this.#held.filter((pending) => !lost(pending));
  }
}

class Node implements MemoryTransport {
  readonly #network: MemoryNetwork;
  readonly #boot: string;
  readonly #tally = newEndpointStats();
  #endpoint: Endpoint | null = null;
  #identity: TransportIdentity | null = null;
  #isConnected = true;
  #isClosed = false;
  /** Counts disconnects, so that frames scheduled for an earlier connection can be dropped. */
  era = 0;

  constructor(network: MemoryNetwork, boot: string) {
    this.#network = network;
    this.#boot = boot;
  }

  get counters(): Readonly<TransportCounters> {
    return this.#tally.counters;
  }

  get nodeId(): string | null {
    return this.#identity?.nodeId ?? null;
  }

  /** Mirrors the three subscriptions that a node has on NATS. */
  isSubscribedTo(addresses: Addresses): boolean {
    const identity = this.#identity;
    if (identity === null || !this.#isConnected || addresses.cluster !== identity.clusterName) return false;
    return addresses.to === null || addresses.to === identity.nodeId || addresses.from === identity.nodeId;
  }

  async start(identity: TransportIdentity, handlers: TransportHandlers): Promise<void> {
    if (this.#endpoint !== null || this.#isClosed) throw new Error("a transport is started once");
    const { codec, clock, log = noLog } = this.#network.options;
    const publish = (subject: string, bytes: Uint8Array): boolean => {
      if (!this.#isConnected) return false;
      this.#network.publish(this, identity.nodeId, subject, bytes);
      return true;
    };
    this.#identity = identity;
    this.#endpoint = new Endpoint(
      { codec, boot: this.#boot, clock, log, publish, stats: this.#tally },
      identity,
      handlers,
    );
    if (this.#isConnected) this.#endpoint.connected("");
  }

  /** Does nothing, because there is no server to probe. */
  probe(): void {}

  readonly detector = null;

  send(message: Message): void {
    if (this.#endpoint === null) throw new Error("a transport is started before it sends");
    this.#endpoint.send(message);
  }

  receive(subject: string, bytes: Uint8Array): void {
    this.#endpoint?.receive(subject, bytes);
  }

  disconnect(reason = "disconnected"): void {
    if (!this.#isConnected) return;
    this.#isConnected = false;
    this.era += 1;
    this.#network.loseAllTo(this);
    this.#endpoint?.disconnected(reason);
  }

  connect(): void {
    if (this.#isConnected || this.#isClosed) return;
    this.#isConnected = true;
    this.#tally.counters.reconnects += 1;
    this.#endpoint?.connected("");
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#endpoint?.close();
    this.disconnect("closed");
  }
}
