/** Translates a network fault into rules for links. A link has one direction, and an end of null matches any node. */
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { FaultLink, ScenarioFault } from "./fault.ts";
import { isOfNetwork } from "./kinds-of-fault.ts";
import { MESSAGE_KINDS } from "./message-kinds.ts";
import type { LinkFault } from "./node-faults.ts";

const cut = ({ from, to }: FaultLink<NodeId>): LinkFault => ({ from, to, types: null, effect: { type: "cut" } });

const between = (sides: readonly (readonly NodeId[])[]): FaultLink<NodeId>[] =>
  sides.flatMap((side) =>
    sides.flatMap((other) => (side === other ? [] : side.flatMap((from) => other.map((to) => ({ from, to }))))),
  );

export function linkFaults(fault: ScenarioFault<NodeId>): readonly LinkFault[] {
  if (!isOfNetwork(fault)) return [];
  switch (fault.type) {
    case "cut":
      return fault.links.map(cut);
    case "partition":
      // The broker carries out a partition that holds messages (`routes.ts`).
      return fault.holds === true ? [] : between(fault.sides).map(cut);
    case "isolate":
      return fault.nodes.flatMap((one) => [cut({ from: one, to: null }), cut({ from: null, to: one })]);
    case "link":
      return fault.links.map((link, at, all) => ({
        ...link,
        except: all.slice(0, at),
        types: null,
        effect: fault.weather,
      }));
    case "block":
    case "hold": {
      const { kind, from, to } = fault.filter;
      const types = kind === null ? null : (MESSAGE_KINDS[kind] ?? []);
      return [{ from, to, types, effect: { type: fault.type === "hold" ? "hold" : "cut" } }];
    }
  }
}

/** Returns whether none of the messages that the rule applies to arrives while it lasts. */
export const isBroken = ({ effect }: LinkFault): boolean =>
  effect.type === "cut" ||
  effect.type === "hold" ||
  ((effect.type === "drop" || effect.type === "corrupt") && effect.chance >= 1);

export const covers = ({ from, to }: FaultLink<NodeId>, one: NodeId, other: NodeId): boolean =>
  (from === null || from === one) && (to === null || to === other);
