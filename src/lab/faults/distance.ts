/**
 * The network of `--rtt` and `--jitter`, on both backends. Each node is a quarter of the round trip from NATS.
 *
 * Whatever a node learns of another node crosses two such quarters. A message or the end of a connection travels from
 * the other node to NATS and on to this node. A probe travels from this node to NATS, and its answer travels back. So
 * it is enough to hold each of them at the receiver for half a round trip. The traffic of clients is not held.
 *
 * The fault `delay` holds only the messages, so NATS's report of a crash overtakes the dead node's last messages.
 *
 * Invariant: what NATS itself reports neither overtakes a message nor is overtaken by one. The messages of one sender
 * keep their order too.
 */
import type { LinkFrame } from "../../lib/nats/link.ts";
import { DISCONNECTS, formationSender } from "../../lib/nats/subjects.ts";
import type { NodeId } from "../../lib/raft/core/types.ts";
import { DelayQueue } from "./delay-queue.ts";
import type { Random } from "./link-rules.ts";
import type { Distance } from "./node-faults.ts";
import { realFaultTimers } from "./timers.ts";

/** A probe asks NATS whether a node subscribes to its liveness subject, or to the messages of a formation. */
const isProbe = (subject: string): boolean => subject.startsWith("graft-alive.") || formationSender(subject) !== null;

/** Holds what is on its way to one node. */
export class DistantInbox {
  readonly #distance: Distance;
  readonly #random: Random;
  readonly #queue: DelayQueue;
  /** The reply subjects of the node's probes. "No responders" on any other subject is about a client. */
  readonly #probeReplies = new Set<string>();
  /** The number of probes and of their answers that are on their way. */
  #probesInTransit = 0;

  constructor(distance: Distance, random: Random, timers = realFaultTimers) {
    this.#distance = distance;
    this.#random = random;
    this.#queue = new DelayQueue(timers);
  }

  /** Call this for everything that the node publishes. */
  notePublication(subject: string, reply = ""): void {
    if (reply === "" || !isProbe(subject)) return;
    this.#probeReplies.add(reply);
    // The probe of a living node gets no answer, but takes the same time.
    this.#holdProbe(() => undefined);
  }

  /** Returns whether NATS itself has sent `frame`, to report on a node. */
  isReport({ subject, isNoResponders }: LinkFrame): boolean {
    return isNoResponders ? this.#probeReplies.has(subject) : subject === DISCONNECTS;
  }

  holdMessage(sender: NodeId, deliver: () => void): void {
    this.#hold(deliver, sender);
  }

  /** Holds a frame for which `isReport` is true. */
  holdReport({ isNoResponders }: LinkFrame, deliver: () => void): void {
    if (isNoResponders) this.#holdProbe(deliver);
    else this.#hold(deliver);
  }

  /**
   * A node concludes that its probe has found a subscriber if the next pong arrives without "no responders" before it.
   * So a pong waits while a probe is on its way. Other pongs pass at once, because they pace the answers to clients.
   */
  passPong(deliver: () => void): void {
    if (this.#probesInTransit === 0) deliver();
    else this.#hold(deliver);
  }

  #holdProbe(deliver: () => void): void {
    this.#probesInTransit += 1;
    this.#hold(() => {
      this.#probesInTransit -= 1;
      deliver();
    });
  }

  #hold(deliver: () => void, sender?: NodeId): void {
    const { rttMs, jitterMs } = this.#distance;
    this.#queue.add({ ms: rttMs / 2 + this.#random() * jitterMs, inOrder: true }, deliver, sender);
  }
}
