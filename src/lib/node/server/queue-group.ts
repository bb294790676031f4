/**
 * A node's subscriptions in the leaders' queue group, protected against dead members of that group.
 *
 * NATS gives each request to one member of a queue group, chosen at random. A connection that died without being
 * closed (its server froze, or its network went away) stays a member until pings fail, which takes minutes, and
 * receives its share all that time.
 *
 * Invariant: a request is served only if it arrived through the queue group. Two live nodes therefore never both
 * execute a request, and one never refuses what the other executes, whatever their ids, terms, clusters or versions.
 *
 * To notice requests that go elsewhere, the node also subscribes outside the group and compares what arrives. When it
 * misses a request, it asks whether another node is listening. If none answers, the node
 * - reports each missed request, so that the client can retry without waiting for its timeout, and
 * - joins the group several more times, so that few requests go to the dead member.
 *
 * The comparison doubles the incoming traffic, so it ends after `CLEAN_REQUESTS` requests in a row without a miss. It
 * starts again when another node announces that it listens.
 */

import type { LinkFrame, LinkSubscription, NatsLink } from "../../nats/link.ts";
import { events, isAnswerable, LEADERS, subscriptionToEvents } from "../../nats/subjects.ts";
import type { Clock, Timer } from "../../platform/clock.ts";
import { objectIn } from "../../wire/json.ts";
import { isName } from "../../wire/names.ts";

/**
 * How long a live listener has to answer a roll call. If the answer is late, clients retry requests that the listener
 * is serving.
 */
export const ROLL_CALL_MS = 100;

/** With these, one dead member receives a ninth of the requests instead of half. */
export const EXTRA_MEMBERS = 7;

/** A dead member that receives a ninth of the requests stays unnoticed this long with a probability of 1e-13. */
export const CLEAN_REQUESTS = 256;

/** The number of requests on one subject that are tracked at once. Clients of further ones wait for their timeout. */
const UNMATCHED_MAX = 4096;

const EVENT_BYTES_MAX = 1024;

export interface QueueGroupOptions {
  readonly link: NatsLink;
  readonly clock: Clock;
  readonly clusterName: string;
  readonly nodeId: string;
  /** Called for a request that went to a member that does not answer. That member may still execute it. */
  readonly onMissed: (subject: string, reply: string) => void;
  /**
   * Called when the node that announced itself last has left, such as a candidate that lost. Clients
   * still address that node.
   */
  readonly onAnnouncerLeft: () => void;
  /** Called with the cluster id of each other node that announces that it listens. */
  readonly onAnnounced: (clusterId: string) => void;
  /** Called if the server refuses a subscription that only this protection needs. */
  readonly onUnavailable: (subject: string, reason: string) => void;
}

/** The subscriptions to one subject. */
interface Membership {
  readonly subject: string;
  readonly onFrame: (frame: LinkFrame) => void;
  readonly member: LinkSubscription;
  readonly extraMembers: LinkSubscription[];
  /** The subscription outside the group, or null while nothing is compared. */
  observer: LinkSubscription | null;
  /** By reply subject: the copies that the observer received minus those that a member received. Never 0. */
  readonly unmatched: Map<string, number>;
  cleanRequests: number;
  /** The server has refused the subject itself, so there is nothing to protect. */
  isRefused: boolean;
}

export class QueueGroup {
  readonly #options: QueueGroupOptions;
  /** Identifies this node's own events, which a borrowed connection echoes. Two nodes may have the same id. */
  readonly #token: string;
  #memberships: Membership[] = [];
  #events: LinkSubscription | null = null;
  #rollCall: Timer | null = null;
  /** No other listener has published an event since the last roll call began. */
  #isAlone = false;
  #isChecking = false;
  #lastAnnouncer: unknown = null;
  /** Each flag becomes false when the server refuses such a subscription. */
  #mayObserve = true;
  #mayAddMembers = true;

  constructor(options: QueueGroupOptions) {
    this.#options = options;
    this.#token = options.link.newInbox();
  }

  /** Joins the group on `subject`. `onRefused` is called if the server does not allow that. */
  join(subject: string, onFrame: (frame: LinkFrame) => void, onRefused: (reason: string) => void): void {
    const { link, clusterName } = this.#options;
    const refuse = (reason: string): void => {
      membership.isRefused = true;
      // The observer's refusal follows. It must not turn off the protection of the other subjects.
      membership.observer?.drain();
      membership.observer = null;
      onRefused(reason);
    };
    const membership: Membership = {
      subject,
      onFrame,
      member: link.subscribe(subject, (frame) => this.#receive(membership, frame), refuse, LEADERS),
      extraMembers: [],
      observer: null,
      unmatched: new Map(),
      cleanRequests: 0,
      isRefused: false,
    };
    this.#memberships.push(membership);
    if (!this.#mayObserve) return;
    this.#events ??= this.#subscribe(subscriptionToEvents(clusterName), (frame) => this.#onEvent(frame));
    this.#observe(membership);
  }

  /** Leaves the group on all subjects. Requests that the server has already sent still arrive. */
  leave(): void {
    const wasProtected = this.#events !== null;
    this.#stopProtection();
    for (const { member } of this.#memberships) member.drain();
    this.#memberships = [];
    if (wasProtected) this.#publish("left");
  }

  #stopProtection(): void {
    for (const membership of this.#memberships) stopObserving(membership);
    this.#events?.drain();
    this.#events = null;
    this.#rollCall?.cancel();
    this.#rollCall = null;
    this.#isAlone = false;
    this.#lastAnnouncer = null;
  }

  /**
   * A server at its limit of subscriptions does not say which one it refused, so the extra members are given up first.
   */
  #subscribe(subject: string, onFrame: (frame: LinkFrame) => void, queue?: string): LinkSubscription {
    const onRefused = (reason: string): void => {
      if (this.#events === null) return;
      if (this.#memberships.some(({ extraMembers }) => extraMembers.length > 0)) this.#mayAddMembers = false;
      else this.#mayObserve = false;
      this.#stopProtection();
      this.#options.onUnavailable(subject, reason);
    };
    return this.#options.link.subscribe(subject, onFrame, onRefused, queue);
  }

  #observe(membership: Membership): void {
    if (membership.isRefused) return;
    membership.cleanRequests = 0;
    membership.observer ??= this.#subscribe(membership.subject, (frame) => this.#count(membership, frame, 1));
  }

  #receive(membership: Membership, frame: LinkFrame): void {
    if (membership.observer !== null) this.#count(membership, frame, -1);
    membership.onFrame(frame);
  }

  /** The two copies of a request may arrive in either order. */
  #count(membership: Membership, frame: LinkFrame, copies: 1 | -1): void {
    if (membership.observer === null || !isAnswerable(this.#options.clusterName, frame)) return;
    const { reply } = frame;
    const { unmatched } = membership;
    const balance = (unmatched.get(reply) ?? 0) + copies;
    if (balance === 0) {
      unmatched.delete(reply);
      membership.cleanRequests += 1;
      if (membership.cleanRequests >= CLEAN_REQUESTS && !hasMissed(membership)) stopObserving(membership);
    } else if (unmatched.size < UNMATCHED_MAX) {
      unmatched.set(reply, balance);
    }
    if (balance > 0) this.#checkSoon();
  }

  #checkSoon(): void {
    if (this.#isChecking || this.#rollCall !== null) return;
    this.#isChecking = true;
    this.#options.clock.afterInput(() => {
      this.#isChecking = false;
      if (this.#rollCall !== null || !this.#memberships.some(hasMissed)) return;
      if (this.#isAlone) this.#settleMisses();
      else this.#callRoll();
    });
  }

  #callRoll(): void {
    const { clock } = this.#options;
    this.#isAlone = true;
    this.#publish("rollCall");
    // After a pause the timer fires before the answers that arrived meanwhile are read.
    const timer = clock.at(clock.nowMs() + ROLL_CALL_MS, () =>
      clock.afterInput(() => {
        if (this.#rollCall !== timer) return;
        this.#rollCall = null;
        this.#settleMisses();
      }),
    );
    this.#rollCall = timer;
  }

  /**
   * Handles the requests that only the observer has received so far. The member's copy of a large request may still be
   * on its way. The server sends both copies together, so it has arrived once the server has answered a ping.
   */
  #settleMisses(): void {
    const suspects = this.#memberships.map((membership) => ({ membership, replies: [...membership.unmatched.keys()] }));
    const settle = (): void => {
      for (const { membership, replies } of suspects) for (const reply of replies) this.#settle(membership, reply);
    };
    this.#options.link.flush().then(settle, () => undefined); // Without a connection, no client can be notified.
  }

  #settle(membership: Membership, reply: string): void {
    const { subject, unmatched, extraMembers } = membership;
    const balance = unmatched.get(reply) ?? 0;
    unmatched.delete(reply);
    if (balance <= 0) return;
    membership.cleanRequests = 0;
    if (!this.#isAlone || this.#rollCall !== null) return;
    while (this.#mayAddMembers && extraMembers.length < EXTRA_MEMBERS)
      extraMembers.push(this.#subscribe(subject, (frame) => this.#receive(membership, frame), LEADERS));
    this.#options.onMissed(subject, reply);
  }

  #onEvent({ bytes }: LinkFrame): void {
    const { type, token, node, clusterId } = objectIn(bytes, EVENT_BYTES_MAX) ?? {};
    if (this.#events === null || token === this.#token) return;
    // The sender was alive and has taken the requests that this node missed, but it answers no roll call any more.
    if (type === "left") for (const { unmatched } of this.#memberships) unmatched.clear();
    if (type === "left" && node === this.#lastAnnouncer) this.#options.onAnnouncerLeft();
    if (type === "listens") this.#lastAnnouncer = node;
    if (type === "listens" && isName(clusterId)) this.#options.onAnnounced(clusterId);
    if (type !== "listens" && type !== "rollCall" && type !== "present") return;
    this.#isAlone = false;
    if (type === "rollCall") this.#publish("present");
    if (type === "listens") for (const membership of this.#memberships) this.#observe(membership);
  }

  #publish(type: "rollCall" | "present" | "left"): void {
    const { link, clusterName, nodeId } = this.#options;
    const event = JSON.stringify({ type, node: nodeId, token: this.#token });
    link.publish(events(clusterName, nodeId), new TextEncoder().encode(event));
  }
}

function hasMissed({ unmatched }: Membership): boolean {
  for (const balance of unmatched.values()) if (balance > 0) return true;
  return false;
}

function stopObserving(membership: Membership): void {
  membership.observer?.drain();
  membership.observer = null;
  membership.unmatched.clear();
  for (const member of membership.extraMembers.splice(0)) member.drain();
}
