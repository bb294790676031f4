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
  /** Later messages wait for this copy. */
  readonly inOrder: boolean;
}

const ARRIVES: Delivery = { copies: [{ ms: 0, inOrder: true }], isCorrupt: false };

const appliesTo = ({ from, to }: Pick<LinkFault, "from" | "to">, sender: NodeId, receiver: NodeId): boolean =>
  (from === null || from === sender) && (to === null || to === receiver);

/** Applies the rules to one message. `typeOf` is called only if a rule depends on the message type. */
export function deliveryOf(
  rules: readonly LinkFault[],
  { from, to, typeOf }: { readonly from: NodeId; readonly to: NodeId; readonly typeOf: () => string | null },
  random: Random,
): Delivery {
  let delivery = ARRIVES;
  for (const rule of rules) {
    if (!appliesTo(rule, from, to) || rule.except?.some((link) => appliesTo(link, from, to))) continue;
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
