/**
 * Decides what happens to a message on a faulty network. The receiver decides, once per message, so a broadcast can
 * fare differently at each receiver. The sender drops only messages that certainly reach nobody.
 *
 * A fault counts a message as a hit if it acts on it: a chance that the message escapes is no hit, and neither is a
 * delay of a message that a cut or a block stops.
 */
import type { NodeId } from "../../lib/raft/core/types.ts";
import { addTo } from "./hits.ts";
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
const LOST: Delivery = { copies: [], isCorrupt: false };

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

/** Applies the rules to one message, except those that hold it. */
export function deliveryOf(rules: readonly LinkFault[], message: MessageInTransit, random: Random): Delivery {
  if (recordHits(rules, "cut", message).length > 0) return LOST;
  let delivery = ARRIVES;
  for (const rule of rules) {
    if (delivery.copies.length === 0 || !hits(rule, message)) continue;
    const changed = withEffect(delivery, rule.effect, random);
    if (changed !== null && rule.counter !== undefined) addTo(rule.counter, "hits");
    delivery = changed ?? delivery;
  }
  return delivery;
}

/** Returns the rules that stop the message, or that hold it. */
export const rulesAgainst = (
  rules: readonly LinkFault[],
  type: "cut" | "hold",
  message: MessageInTransit,
): LinkFault[] => rules.filter((rule) => rule.effect.type === type && hits(rule, message));

/** Like `rulesAgainst`, but also counts the message, once for each fault. */
export function recordHits(rules: readonly LinkFault[], type: "cut" | "hold", message: MessageInTransit): LinkFault[] {
  const hitting = rulesAgainst(rules, type, message);
  for (const counter of new Set(hitting.flatMap((rule) => rule.counter ?? []))) addTo(counter, "hits");
  return hitting;
}

/** Returns the longest time for which the rules can delay a message from `from` to `to`. */
export function longestDelayMs(rules: readonly LinkFault[], from: NodeId, to: NodeId): number {
  let longestMs = 0;
  for (const rule of rules)
    if ("maxMs" in rule.effect && hits(rule, { from, to, typeOf: () => null })) longestMs += rule.effect.maxMs;
  return longestMs;
}

/**
 * Returns null if the effect leaves the message alone. The chance of a loss or a duplicate is drawn for each copy of
 * the message, as in the simulator.
 */
function withEffect(delivery: Delivery, effect: LinkEffect, random: Random): Delivery | null {
  const withCopies = (copies: readonly DelayedCopy[]): Delivery | null =>
    copies.length === delivery.copies.length ? null : { ...delivery, copies };
  switch (effect.type) {
    case "cut":
    case "hold":
      return null;
    case "drop":
      return withCopies(delivery.copies.filter(() => random() >= effect.chance));
    case "duplicate":
      return withCopies(delivery.copies.flatMap((copy) => (random() < effect.chance ? [copy, copy] : [copy])));
    case "corrupt":
      return random() < effect.chance ? { ...delivery, isCorrupt: true } : null;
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
