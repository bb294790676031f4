/**
 * A NATS connection into which network faults can be injected. Without a fault, every call passes straight through.
 *
 * Link faults affect only messages between nodes, because clients use another path. A disconnect fault really closes
 * the connection, so the server reports its end to the other nodes. When the fault ends, a new connection is opened, as
 * the NATS client would do.
 *
 * Liveness probes (503) between partitioned nodes are dropped too, as if the NATS servers had lost each other but kept
 * their routing tables. Disconnect events still reach every node.
 *
 * If the node has a distance (`distance.ts`), a frame covers that first, and then meets the faults.
 *
 * The fault `hold` keeps a message at its receiver, after any delay. So the message is lost if that node's connection
 * ends, and a cut that begins later does not stop it.
 */

import type { LinkFrame, LinkSubscription, LinkWatcher, NatsLink } from "../../lib/nats/link.ts";
import { liveness, parseSubject } from "../../lib/nats/subjects.ts";
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { Codec } from "../../lib/wire/codec-types.ts";
import { DelayQueue } from "./delay-queue.ts";
import { DistantInbox } from "./distance.ts";
import { addTo, HELD_BYTES_MAX, heldBytesOf } from "./hits.ts";
import {
  corrupted,
  deliveryOf,
  isCut,
  longestDelayMs,
  type MessageInTransit,
  type Random,
  recordHits,
  rulesAgainst,
} from "./link-rules.ts";
import type { Distance, LinkFault } from "./node-faults.ts";

export interface ConnectionFaults {
  readonly links: readonly LinkFault[];
  readonly disconnected: boolean;
  readonly clogged: boolean;
  readonly distance?: Distance;
}

export interface FaultyLinkDeps {
  readonly clusterName: string;
  readonly nodeId: NodeId;
  readonly connect: () => Promise<NatsLink>;
  /** Returns the codec for inspecting frames, or null if there is none yet. */
  readonly codec: () => Codec | null;
  readonly random: Random;
}

interface TrackedSubscription {
  readonly subject: string;
  readonly onFrame: (frame: LinkFrame) => void;
  readonly onRefused: (reason: string) => void;
  readonly queue: string | undefined;
  /** null while disconnected. The subscription is created again on the next connection. */
  inner: LinkSubscription | null;
}

interface HeldFrame {
  readonly message: MessageInTransit;
  readonly bytes: number;
  readonly deliver: () => void;
}

const RECONNECT_WAIT_MS = 50;

export class FaultyLink implements NatsLink {
  readonly #deps: FaultyLinkDeps;
  #inner: NatsLink;
  #rules: readonly LinkFault[] = [];
  /** The operations held back by a clog, or null if the link is not clogged. */
  #clog: (() => void)[] | null = null;
  #isCutOff = false;
  #isClosed = false;
  /** Counts connections, so that events from an earlier connection can be ignored. */
  #generation = 0;
  readonly #kept = new Set<TrackedSubscription>();
  readonly #watchers: LinkWatcher[] = [];
  /** The delayed messages in flight, by sender. */
  readonly #delayQueues = new Map<NodeId, DelayQueue>();
  #distant: DistantInbox | null = null;
  /** What the faults `hold` keep back, in the order of arrival. */
  readonly #held = new Set<HeldFrame>();
  #heldBytes = 0;

  constructor(deps: FaultyLinkDeps, inner: NatsLink) {
    this.#deps = deps;
    this.#inner = inner;
    this.#follow(inner);
  }

  get servers(): readonly string[] {
    return this.#inner.servers;
  }

  get isUp(): boolean {
    return !this.#isCutOff && this.#inner.isUp;
  }

  get server(): string | undefined {
    return this.#inner.server;
  }

  get connection(): string {
    return this.#isCutOff ? "" : this.#inner.connection;
  }

  get payloadBytesMax(): number {
    return this.#inner.payloadBytesMax;
  }

  setFaults({ links, disconnected, clogged, distance }: ConnectionFaults): void {
    if (distance !== undefined) this.#distant ??= new DistantInbox(distance, this.#deps.random);
    this.#rules = links;
    if (disconnected) this.#cutOff();
    else if (this.#isCutOff) void this.#connectAgain();
    if (clogged) this.#clog ??= [];
    this.#release();
    if (!clogged) this.#unclog();
    for (const [from, queue] of this.#delayQueues) queue.limitTo(longestDelayMs(links, from, this.#deps.nodeId));
  }

  get #isHealthy(): boolean {
    return this.#rules.length === 0 && this.#clog === null && !this.#isCutOff;
  }

  publish(subject: string, bytes: Uint8Array, reply?: string): boolean {
    this.#distant?.notePublication(subject, reply);
    if (this.#isHealthy) return this.#inner.publish(subject, bytes, reply);
    if (!this.isUp) return false;
    if (this.#reachesNobody(subject, bytes)) return true;
    if (this.#clog === null) return this.#inner.publish(subject, bytes, reply);
    const kept = Uint8Array.from(bytes);
    this.#clog.push(() => void this.#inner.publish(subject, kept, reply));
    return true;
  }

  subscribe(
    subject: string,
    onFrame: (frame: LinkFrame) => void,
    onRefused: (reason: string) => void,
    queue?: string,
  ): LinkSubscription {
    const kept: TrackedSubscription = { subject, onFrame, onRefused, queue, inner: null };
    this.#kept.add(kept);
    if (!this.#isCutOff) this.#attach(kept);
    return {
      drain: () => {
        this.#kept.delete(kept);
        kept.inner?.drain();
      },
    };
  }

  newInbox(): string {
    return this.#inner.newInbox();
  }

  async flush(): Promise<void> {
    const clog = this.#clog;
    if (clog !== null) await new Promise<void>((resolve) => clog.push(resolve));
    await this.#inner.flush();
    await this.#pongArrived();
  }

  async taken(): Promise<void> {
    await this.#inner.taken?.();
    await this.#pongArrived();
  }

  renew(): void {
    this.#inner.renew?.();
  }

  watch(watcher: LinkWatcher): void {
    this.#watchers.push(watcher);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#unclog();
    await this.#inner.close();
  }

  async #pongArrived(): Promise<void> {
    const distant = this.#distant;
    if (distant !== null) await new Promise<void>((resolve) => distant.passPong(resolve));
  }

  #follow(inner: NatsLink): void {
    const generation = this.#generation;
    inner.watch({
      onDown: (reason) => {
        if (generation !== this.#generation) return;
        // The held operations belong to the connection that has just ended.
        this.#forgetHeld();
        for (const watcher of this.#watchers) watcher.onDown?.(reason);
      },
      onUp: () => {
        if (generation === this.#generation) for (const watcher of this.#watchers) watcher.onUp?.();
      },
      onPublicationRefused: (subject, reason) => {
        if (generation === this.#generation)
          for (const watcher of this.#watchers) watcher.onPublicationRefused?.(subject, reason);
      },
      onKeptOut: (reason) => {
        if (generation === this.#generation) for (const watcher of this.#watchers) watcher.onKeptOut?.(reason);
      },
    });
  }

  #attach(kept: TrackedSubscription): void {
    const receive = (frame: LinkFrame): void => {
      if (this.#isHealthy) kept.onFrame(frame);
      else this.#arrive(frame, kept.onFrame);
    };
    const travel = (frame: LinkFrame): void => this.#coverDistance(frame, receive);
    kept.inner = this.#inner.subscribe(kept.subject, travel, kept.onRefused, kept.queue);
  }

  #coverDistance(frame: LinkFrame, receive: (frame: LinkFrame) => void): void {
    const distant = this.#distant;
    if (distant === null) return receive(frame);
    const from = parseSubject(frame.subject)?.from;
    if (from === undefined && !distant.isReport(frame)) return receive(frame);
    const kept = copyOf(frame, frame.bytes);
    const generation = this.#generation;
    const deliver = (): void => {
      if (this.#isStillUp(generation)) receive(kept);
    };
    if (from === undefined) distant.holdReport(kept, deliver);
    else distant.holdMessage(from, deliver);
  }

  #isStillUp(generation: number): boolean {
    return generation === this.#generation && !this.#isClosed && this.isUp;
  }

  /** A frame crosses the link from its sender first, and then this node's own connection, which may be clogged. */
  #arrive(frame: LinkFrame, onFrame: (frame: LinkFrame) => void): void {
    if (this.#isCutOff) return;
    const { nodeId, random } = this.#deps;
    const from = parseSubject(frame.subject)?.from ?? nodeId;
    // The bytes are a view of the socket's buffer, so a frame that may have to wait needs a copy.
    const kept = copyOf(frame, frame.bytes);
    if (from === nodeId) return this.#whenUnclogged(() => onFrame(kept));
    const message = this.#inTransit(from, nodeId, kept.bytes);
    const generation = this.#generation;
    const { copies, isCorrupt } = deliveryOf(this.#rules, message, random);
    const deliver = (): void => {
      if (this.#isStillUp(generation)) onFrame(isCorrupt ? copyOf(kept, corrupted(kept.bytes, random)) : kept);
    };
    const receive = (): void => {
      // The connection may have ended, or the link may have been cut, while the frame was delayed.
      if (!this.#isStillUp(generation) || recordHits(this.#rules, "cut", message).length > 0) return;
      this.#deliverOrHold({ message, bytes: heldBytesOf(kept.bytes.length), deliver });
    };
    for (const copy of copies)
      if (copy.ms === 0) this.#whenUnclogged(receive);
      else this.#delayQueueOf(from).add(copy, () => this.#whenUnclogged(receive));
  }

  /** A frame for which there is no room is dropped. */
  #deliverOrHold(frame: HeldFrame): void {
    const holds = recordHits(this.#rules, "hold", frame.message);
    if (holds.length === 0) return frame.deliver();
    if (this.#heldBytes + frame.bytes > HELD_BYTES_MAX) {
      for (const { counter } of holds) if (counter !== undefined) addTo(counter, "dropped");
      return;
    }
    this.#held.add(frame);
    this.#heldBytes += frame.bytes;
  }

  /** Delivers the frames that no fault holds any longer. */
  #release(): void {
    for (const frame of this.#held) {
      if (rulesAgainst(this.#rules, "hold", frame.message).length > 0) continue;
      this.#held.delete(frame);
      this.#heldBytes -= frame.bytes;
      this.#whenUnclogged(frame.deliver);
    }
  }

  #forgetHeld(): void {
    if (this.#clog !== null) this.#clog = [];
    this.#held.clear();
    this.#heldBytes = 0;
  }

  #whenUnclogged(operation: () => void): void {
    if (this.#clog === null) operation();
    else this.#clog.push(operation);
  }

  #delayQueueOf(sender: NodeId): DelayQueue {
    const queue = this.#delayQueues.get(sender) ?? new DelayQueue();
    this.#delayQueues.set(sender, queue);
    return queue;
  }

  /** The frame is decoded at most once. */
  #inTransit(from: NodeId, to: NodeId, bytes: Uint8Array): MessageInTransit {
    let type: string | null = null;
    return { from, to, typeOf: () => (type ??= this.#typeOf(bytes)) };
  }

  #typeOf(bytes: Uint8Array): string | null {
    const decoded = this.#deps.codec()?.decode(bytes);
    return decoded?.ok ? (decoded.frame.message?.body.type ?? null) : null;
  }

  /**
   * Returns true for a direct frame to an unreachable node, which counts as a hit, and for a liveness probe across a
   * link that is cut in either direction.
   */
  #reachesNobody(subject: string, bytes: Uint8Array): boolean {
    const { clusterName, nodeId } = this.#deps;
    if (this.#rules.length === 0) return false;
    const to = parseSubject(subject)?.to ?? null;
    if (to !== null)
      return (
        isCut(this.#rules, nodeId, to) && recordHits(this.#rules, "cut", this.#inTransit(nodeId, to, bytes)).length > 0
      );
    const prefix = liveness(clusterName, nodeId).slice(0, -nodeId.length);
    if (!subject.startsWith(prefix)) return false;
    const probed = subject.slice(prefix.length);
    return isCut(this.#rules, nodeId, probed) || isCut(this.#rules, probed, nodeId);
  }

  #unclog(): void {
    const held = this.#clog ?? [];
    this.#clog = null;
    for (const resume of held) resume();
  }

  #cutOff(): void {
    if (this.#isCutOff) {
      this.#generation += 1; // Abandons a pending attempt to connect.
      return;
    }
    const wasUp = this.#inner.isUp;
    this.#generation += 1;
    this.#isCutOff = true;
    this.#forgetHeld();
    this.#delayQueues.clear();
    for (const kept of this.#kept) kept.inner = null;
    if (wasUp) for (const watcher of this.#watchers) watcher.onDown?.("the connection was cut off on purpose");
    void this.#inner.close();
  }

  /** Reconnects, and replaces any attempt that is in progress. */
  async #connectAgain(): Promise<void> {
    this.#generation += 1;
    const generation = this.#generation;
    while (generation === this.#generation && !this.#isClosed) {
      const link = await this.#deps.connect().catch(() => null);
      if (link !== null && generation === this.#generation && !this.#isClosed) return this.#adoptConnection(link);
      await link?.close();
      await new Promise((resolve) => setTimeout(resolve, RECONNECT_WAIT_MS));
    }
  }

  #adoptConnection(link: NatsLink): void {
    this.#generation += 1;
    this.#inner = link;
    this.#isCutOff = false;
    this.#follow(link);
    for (const kept of this.#kept) this.#attach(kept);
    for (const watcher of this.#watchers) watcher.onUp?.();
  }
}

const copyOf = ({ subject, reply, isNoResponders }: LinkFrame, bytes: Uint8Array): LinkFrame => ({
  subject,
  reply,
  isNoResponders,
  bytes: Uint8Array.from(bytes),
});
