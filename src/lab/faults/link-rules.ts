/**
 * Decides what happens to a message on a faulty network. The receiver decides, once per message, so a broadcast can
 * fare differently at each receiver. The sender drops only messages that certainly reach nobody.
 */
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { LinkEffect, LinkFault } from "./node-faults.ts";

/** Returns a number in [0, 1). */
export type Random = () => number;

export interface Delivery {
  /** The delay of each copy that arrives. The list is empty if the message is lost. */
  readonly copies: readonly DelayedCopy[];
  readonly isCorrupt: boolean;
}

export interface DelayedCopy {
  readonly ms: number;
  /** The copy does not overtake earlier messages. */
  readonly inOrder: boolean;
}

const ARRIVES: Delivery = { copies: [{ ms: 0, inOrder: true }], isCorrupt: false };

const appliesTo = ({ from, to }: Pick<LinkFault, "from" | "to">, sender: NodeId, receiver: NodeId): boolean =>
  (from === null || from === sender) && (to === null || to === receiver);

/** A message on its way. `typeOf` is called only if a rule depends on the message's type. */
export interface MessageInTransit {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly typeOf: () => string | null;
}

function hits(rule: LinkFault, { from, to, typeOf }: MessageInTransit): boolean {
  if (!appliesTo(rule, from, to) || rule.except?.some((link) => appliesTo(link, from, to))) return false;
  return rule.types === null || rule.types.some((type) => type === typeOf());
}

/** Applies the rules to one message. */
export function deliveryOf(rules: readonly LinkFault[], message: MessageInTransit, random: Random): Delivery {
  let delivery = ARRIVES;
  for (const rule of rules) if (hits(rule, message)) delivery = withEffect(delivery, rule.effect, random);
  return delivery;
}

/** Returns whether a cut or a block stops the message. */
export const isStopped = (rules: readonly LinkFault[], message: MessageInTransit): boolean =>
  rules.some((rule) => rule.effect.type === "cut" && hits(rule, message));

/** Returns the longest time for which the rules can delay a message from `from` to `to`. */
export function longestDelayMs(rules: readonly LinkFault[], from: NodeId, to: NodeId): number {
  let longestMs = 0;
  for (const rule of rules)
    if ("maxMs" in rule.effect && hits(rule, { from, to, typeOf: () => null })) longestMs += rule.effect.maxMs;
  return longestMs;
}

/** The chance of a loss or a duplicate is drawn for each copy of the message, as in the simulator. */
function withEffect(delivery: Delivery, effect: LinkEffect, random: Random): Delivery {
  switch (effect.type) {
    case "cut":
      return { ...delivery, copies: [] };
    case "drop":
      return { ...delivery, copies: delivery.copies.filter(() => random() >= effect.chance) };
    case "duplicate": {
      const copies = delivery.copies.flatMap((copy) => (random() < effect.chance ? [copy, copy] : [copy]));
      return { ...delivery, copies };
    }
    case "corrupt":
      return random() < effect.chance ? { ...delivery, isCorrupt: true } : delivery;
    case "delay":
    case "reorder": {
      const { minMs, maxMs } = effect;
      const later = ({ ms, inOrder }: DelayedCopy): DelayedCopy => ({
        ms: ms + minMs + random() * (maxMs - minMs),
        inOrder: inOrder && effect.type === "delay",
      });
      return { ...delivery, copies: delivery.copies.map(later) };
    }
  }
}

/** Returns true if no message of any type passes from `from` to `to`. */
export const isCut = (rules: readonly LinkFault[], from: NodeId, to: NodeId): boolean =>
  rules.some((rule) => rule.types === null && rule.effect.type === "cut" && appliesTo(rule, from, to));

/** Returns a copy with one random bit flipped. */
export function corrupted(bytes: Uint8Array, random: Random): Uint8Array {
  const copy = Uint8Array.from(bytes);
  const bit = Math.floor(random() * copy.length * 8);
  const at = bit >> 3;
  if (at < copy.length) copy[at] = (copy[at] ?? 0) ^ (1 << (bit & 7));
  return copy;
}
