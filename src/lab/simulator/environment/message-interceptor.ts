/**
 * Holds, blocks or delays messages as a scenario directs.
 *
 * A held message arrives only when it is released, at the process that has the receiver's name at that time. A delayed
 * frame is forwarded early if the fault that delays it ends, as on a live cluster. Presence frames and client frames
 * are not Raft messages, and are never held or blocked. A message for a node for which too much is held is dropped.
 */

import type { Message } from "../../../lib/raft/core/message.ts";
import { createCodec } from "../../../lib/wire/codec.ts";
import { DelayQueue } from "../../faults/delay-queue.ts";
import type { Filter } from "../../faults/fault.ts";
import { HELD_BYTES_MAX, heldBytesOf } from "../../faults/hits.ts";
import type { Rng } from "../../rng.ts";
import type { HeldMessage } from "../../scenario/backend.ts";
import { passes } from "../../scenario/conditions.ts";
import type { InTransit, SimulatedBroker } from "./broker.ts";
import type { EventLoop } from "./event-loop.ts";

export interface LinkDelay {
  readonly from: string;
  readonly to: string;
  readonly minMs: number;
  readonly maxMs: number;
  /** Whether frames may overtake each other. Default: false. */
  readonly reorders?: boolean;
}

interface Held extends HeldMessage {
  readonly transit: InTransit;
  readonly content: Message;
}

export class MessageInterceptor {
  readonly #loop: EventLoop;
  readonly #rng: Rng;
  readonly #codec = createCodec();
  #holds: Filter<string>[] = [];
  #blocks: Filter<string>[] = [];
  #delays: LinkDelay[] = [];
  #held: Held[] = [];
  /** By the name of the receiver. */
  readonly #heldBytes = new Map<string, number>();
  readonly #hits = new Map<Filter<string>, number>();
  /** The delayed frames of each link. */
  readonly #delayed = new Map<string, { readonly from: string; readonly to: string; readonly queue: DelayQueue }>();
  broker: SimulatedBroker | null = null;
  /** Called when a message is held, and again when it is delivered or dropped. */
  onHold: (message: Message, to: string, isHeld: boolean) => void = () => undefined;

  constructor(loop: EventLoop, rng: Rng) {
    this.#loop = loop;
    this.#rng = rng;
  }

  get held(): readonly HeldMessage[] {
    return this.#held;
  }

  hold(filter: Filter<string>): void {
    this.#holds.push(filter);
  }

  block(filter: Filter<string>): void {
    this.#blocks.push(filter);
  }

  delay(delay: LinkDelay): void {
    this.#delays.push(delay);
  }

  /** Returns how many messages the block or the hold with this filter has hit. */
  hitsOf(filter: Filter<string>): number {
    return this.#hits.get(filter) ?? 0;
  }

  /** Removes one block, hold or delay. The messages that no other hold matches are delivered. */
  end(rule: Filter<string> | LinkDelay): void {
    this.#holds = this.#holds.filter((one) => one !== rule);
    for (const { transit } of this.#take((held) => !this.#holds.some((filter) => passes(filter, held))))
      this.broker?.pass(transit);
    this.#blocks = this.#blocks.filter((one) => one !== rule);
    this.#delays = this.#delays.filter((one) => one !== rule);
    this.#shortenDelays();
  }

  /** Removes all blocks, delays and holds, and delivers the messages that are held. */
  heal(): void {
    this.#blocks = [];
    this.#delays = [];
    this.release();
    this.#shortenDelays();
  }

  /** Stops holding messages and delivers those that are held. */
  release(): void {
    this.#holds = [];
    this.deliver({ kind: null, from: null, to: null });
  }

  /** Delivers the matching held messages and returns their number. */
  deliver(filter: Filter<string>): number {
    this.duplicate(filter);
    return this.drop(filter);
  }

  drop(filter: Filter<string>): number {
    return this.#take((held) => passes(filter, held)).length;
  }

  /** Stops holding the matching messages, and returns them. */
  #take(which: (held: Held) => boolean): Held[] {
    const taken = this.#held.filter(which);
    this.#held = this.#held.filter((held) => !which(held));
    for (const { content, to, transit } of taken) {
      this.#heldBytes.set(to, (this.#heldBytes.get(to) ?? 0) - heldBytesOf(transit.frame.bytes.length));
      this.onHold(content, to, false);
    }
    return taken;
  }

  /** Delivers a copy of each matching message, and keeps holding the original. */
  duplicate(filter: Filter<string>): number {
    const matching = this.#held.filter((held) => passes(filter, held));
    for (const { transit } of matching) this.broker?.pass(transit);
    return matching.length;
  }

  /** Returns true if the frame was blocked, held or delayed, in which case the broker must not deliver it. */
  intercept(transit: InTransit): boolean {
    return this.#isBlocked(transit) || this.#isHeld(transit) || this.#isLate(transit);
  }

  #isBlocked(transit: InTransit): boolean {
    return this.#matching(this.#blocks, transit) !== null;
  }

  #isHeld(transit: InTransit): boolean {
    const message = this.#matching(this.#holds, transit);
    if (message === null) return false;
    const bytes = (this.#heldBytes.get(message.to) ?? 0) + heldBytesOf(transit.frame.bytes.length);
    if (bytes > HELD_BYTES_MAX) return true;
    this.#heldBytes.set(message.to, bytes);
    this.#held.push({ ...message, transit });
    this.onHold(message.content, message.to, true);
    return true;
  }

  /** Returns the message in the frame, or null unless it passes one of `filters`. Those count it as a hit. */
  #matching(filters: readonly Filter<string>[], transit: InTransit): Omit<Held, "transit"> | null {
    const message = filters.length === 0 ? null : this.#read(transit);
    const hit = message === null ? [] : filters.filter((filter) => passes(filter, message));
    for (const filter of hit) this.#hits.set(filter, this.hitsOf(filter) + 1);
    return hit.length > 0 ? message : null;
  }

  #read({ from, to, frame }: InTransit): Omit<Held, "transit"> | null {
    if (!frame.subject.startsWith("graft.")) return null;
    const decoded = this.#codec.decode(frame.bytes);
    if (!decoded.ok || decoded.frame.message === null) return null;
    return { type: decoded.frame.message.body.type, from, to, content: decoded.frame.message };
  }

  #isLate(transit: InTransit): boolean {
    const { from, to } = transit;
    const delays = this.#delaysOf(from, to);
    // A frame that is sent over a cut link is lost, even if the cut ends before its delay does.
    if (delays.length === 0 || this.broker?.options.conditions.isCut(from, to)) return false;
    const ms = delays.reduce((sum, { minMs, maxMs }) => sum + this.#rng.between(minMs, maxMs), 0);
    this.#queueOf(from, to).add({ ms, inOrder: !delays.some(({ reorders }) => reorders) }, () => {
      if (!this.#isBlocked(transit)) this.broker?.forward(transit);
    });
    return true;
  }

  #delaysOf(from: string, to: string): LinkDelay[] {
    return this.#delays.filter((one) => one.from === from && one.to === to);
  }

  #queueOf(from: string, to: string): DelayQueue {
    const link = `${from} > ${to}`;
    const delayed = this.#delayed.get(link) ?? { from, to, queue: new DelayQueue(this.#loop.timers) };
    this.#delayed.set(link, delayed);
    return delayed.queue;
  }

  #shortenDelays(): void {
    for (const { from, to, queue } of this.#delayed.values())
      queue.limitTo(this.#delaysOf(from, to).reduce((sum, { maxMs }) => sum + maxMs, 0));
  }
}
