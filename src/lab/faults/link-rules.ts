/**
 * What becomes of a message on a faulty network. Law: whoever receives it decides, once, so that a broadcast fares differently
 * at each of its receivers; only what surely reaches nobody is not sent at all.
 */
import type { NodeId } from "../../lib/core/types.ts";
import type { LinkEffect, LinkFault } from "./node-faults.ts";

/** From 0 to below 1. */
export type Random = () => number;

export interface Delivery {
  /** For each copy that arrives: how late, in ms. Empty: it is lost. */
  readonly copies: readonly DelayedCopy[];
  readonly isCorrupt: boolean;
}

export interface DelayedCopy {
  readonly ms: number;
  /** Those that come behind it wait for it. */
  readonly inOrder: boolean;
}

const ARRIVES: Delivery = { copies: [{ ms: 0, inOrder: true }], isCorrupt: false };

const appliesTo = ({ from, to }: LinkFault, sender: NodeId, receiver: NodeId): boolean =>
  (from === null || from === sender) && (to === null || to === receiver);

/** `typeOf` is asked only where the kind of the message matters. */
export function deliveryOf(
  rules: readonly LinkFault[],
  { from, to, typeOf }: { readonly from: NodeId; readonly to: NodeId; readonly typeOf: () => string | null },
  random: Random,
): Delivery {
  let delivery = ARRIVES;
  for (const rule of rules) {
    if (!appliesTo(rule, from, to)) continue;
    if (rule.types !== null && !rule.types.some((type) => type === typeOf())) continue;
    delivery = withEffect(delivery, rule.effect, random);
  }
  return delivery;
}

function withEffect(delivery: Delivery, effect: LinkEffect, random: Random): Delivery {
  switch (effect.type) {
    case "cut":
      return { ...delivery, copies: [] };
    case "drop":
      return random() < effect.chance ? { ...delivery, copies: [] } : delivery;
    case "duplicate":
      return random() < effect.chance ? { ...delivery, copies: [...delivery.copies, ...delivery.copies] } : delivery;
    case "corrupt":
      return random() < effect.chance ? { ...delivery, isCorrupt: true } : delivery;
    case "delay":
    case "reorder": {
      const { minMs, maxMs } = effect;
      const inOrder = effect.type === "delay";
      const later = ({ ms }: DelayedCopy): DelayedCopy => ({ ms: ms + minMs + random() * (maxMs - minMs), inOrder });
      return { ...delivery, copies: delivery.copies.map(later) };
    }
  }
}

/** Nothing of whatever kind passes from one to the other. */
export const isCut = (rules: readonly LinkFault[], from: NodeId, to: NodeId): boolean =>
  rules.some((rule) => rule.types === null && rule.effect.type === "cut" && appliesTo(rule, from, to));

/** A copy with one bit flipped somewhere. */
export function corrupted(bytes: Uint8Array, random: Random): Uint8Array {
  const copy = Uint8Array.from(bytes);
  const bit = Math.floor(random() * copy.length * 8);
  const at = bit >> 3;
  if (at < copy.length) copy[at] = (copy[at] ?? 0) ^ (1 << (bit & 7));
  return copy;
}
