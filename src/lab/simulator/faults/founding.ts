/**
 * The faults that hit while the nodes found their cluster: crashes, pauses and network faults. No folder is lost,
 * because the other founders would rightly wait for it for ever.
 */
import type { FormationWait } from "../../../lib/wire/formation-types.ts";
import { cutLink } from "../environment/link-conditions.ts";
import type { SimulatedNode } from "../environment/node.ts";
import { machineFaults } from "./hosts.ts";
import { networkFaults } from "./network.ts";
import type { FaultTable, FaultTools } from "./tools.ts";

/** The kinds that occur more often, because a random moment rarely lies between a proposal and its outcome. */
export const AIMED_FOUNDING_FAULTS: readonly string[] = ["faultAfterConsent"];

/** Whether the node has stored a proposal, which is its own or one that it has accepted. */
const hasConsented = (on: FormationWait): boolean => on.type === "answers" || (on.type === "proposer" && on.bound);

export function foundingFaults(tools: FaultTools): FaultTable {
  const { rng, cluster } = tools;
  const effects: readonly (readonly [text: string, hit: (node: SimulatedNode) => unknown])[] = [
    ["dies", (node) => node.die(rng.pick(["kill", "power"]))],
    ["pauses", (node) => tools.pause(node, tools.durationMs())],
    ["turns deaf", ({ id }) => tools.applyRules([cutLink(null, id)], tools.durationMs())],
    ["turns mute", ({ id }) => tools.applyRules([cutLink(id, null)], tools.durationMs())],
  ];

  /** Hits a node within a few syncs of its next consent. The first node, the usual proposer, is hit most often. */
  function faultAfterConsent(): string {
    const node = rng.pick(rng.chance(0.4) ? cluster.nodes.slice(0, 1) : cluster.nodes);
    const [text, hit] = rng.pick(effects);
    const delayMs = node.disk.syncMs[1] * rng.scaled(0.01, 4);
    node.onWait = (on) => {
      if (!hasConsented(on)) return;
      node.onWait = () => undefined;
      tools.later(delayMs, () => hit(node));
    };
    return `${node.id} ${text}`;
  }

  return { ...machineFaults(tools), ...networkFaults(tools), faultAfterConsent };
}
