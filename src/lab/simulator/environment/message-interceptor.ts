/**
 * Holds, blocks or delays messages as a scenario directs.
 *
 * A held message arrives only when it is released, at the process that has the receiver's name at that time. Delayed
 * frames keep their order on each link. Presence frames and client frames are not Raft messages, and are never held or
 * blocked.
 */

import type { Message } from "../../../lib/raft/core/message.ts";
import { createCodec } from "../../../lib/wire/codec.ts";
import type { Filter } from "../../faults/fault.ts";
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
  /** The due time of the last delayed frame on each link. */
  readonly #lateUntilMs = new Map<string, number>();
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

  /** Removes one block or delay. */
  end(rule: Filter<string> | LinkDelay): void {
    this.#blocks = this.#blocks.filter((one) => one !== rule);
    this.#delays = this.#delays.filter((one) => one !== rule);
  }

  /** Removes all blocks and delays. Held messages stay held. */
  heal(): void {
    this.#blocks = [];
    this.#delays = [];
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
    const before = this.#held.length;
    for (const held of this.#held) if (passes(filter, held)) this.onHold(held.content, held.to, false);
    this.#held = this.#held.filter((held) => !passes(filter, held));
    return before - this.#held.length;
  }

  /** Delivers a copy of each matching message, and keeps holding the original. */
  duplicate(filter: Filter<string>): number {
    const matching = this.#held.filter((held) => passes(filter, held));
    for (const { transit } of matching) this.broker?.pass(transit);
    return matching.length;
  }

  /** Returns true if the frame was blocked, held or delayed, in which case the broker must not deliver it. */
  intercept(transit: InTransit): boolean {
    if (this.#blocks.length + this.#holds.length > 0) {
      const message = this.#read(transit);
      if (message !== null && this.#blocks.some((filter) => passes(filter, message))) return true;
      if (message !== null && this.#holds.some((filter) => passes(filter, message))) {
        this.#held.push({ ...message, transit });
        this.onHold(message.content, message.to, true);
        return true;
      }
    }
    return this.#isLate(transit);
  }

  #read({ from, to, frame }: InTransit): Omit<Held, "transit"> | null {
    if (!frame.subject.startsWith("graft.")) return null;
    const decoded = this.#codec.decode(frame.bytes);
    if (!decoded.ok || decoded.frame.message === null) return null;
    return { type: decoded.frame.message.body.type, from, to, content: decoded.frame.message };
  }

  #isLate(transit: InTransit): boolean {
    const { from, to } = transit;
    const delays = this.#delays.filter((one) => one.from === from && one.to === to);
    if (delays.length === 0) return false;
    const link = `${from} > ${to}`;
    const dueMs = delays.reduce((ms, { minMs, maxMs }) => ms + this.#rng.between(minMs, maxMs), this.#loop.nowMs);
    const atMs = Math.max(dueMs, this.#lateUntilMs.get(link) ?? 0);
    this.#lateUntilMs.set(link, atMs);
    this.#loop.hop(atMs, () => this.broker?.forward(transit));
    return true;
  }
}
