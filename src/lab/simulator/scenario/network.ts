/** Applies a scenario's network faults to the simulated network. Each has the size that it has on a live cluster. */

import type { ScenarioFault } from "../../faults/fault.ts";
import { linkFaults } from "../../faults/links.ts";
import type { LinkEffect } from "../../faults/node-faults.ts";
import { UnsupportedAction } from "../../scenario/backend.ts";
import { cutLink, type LinkRule } from "../environment/link-conditions.ts";
import { hostOfClient } from "./clients.ts";
import type { ScenarioEnvironment } from "./environment.ts";

type EndFault = () => void;

/**
 * A fault hits each pair of nodes once, however many of its links match the pair. The clients' links are affected only
 * by a partition that names a site or a client.
 */
export function beginNetworkFault(environment: ScenarioEnvironment, fault: ScenarioFault<string>): EndFault {
  const { interceptor, nodes } = environment;
  if (fault.type === "block" || fault.type === "hold") {
    interceptor[fault.type](fault.filter);
    return () => interceptor.end(fault.filter);
  }
  if (fault.type === "partition" && fault.holds) {
    const { sites } = environment.broker;
    const isClient = (name: string): boolean => !sites.names.includes(name) && environment.node(name) === undefined;
    const sides = fault.sides.map((side) => side.map((name) => (isClient(name) ? hostOfClient(name) : name)));
    return sites.partition(sides, fault.sides.flat().filter(isClient).map(hostOfClient));
  }
  const named = (end: string | null): string[] => (end === null ? nodes.map(({ name }) => name) : [end]);
  const ends = new Map<string, EndFault>();
  for (const link of linkFaults(fault))
    for (const from of named(link.from))
      for (const to of named(link.to)) {
        const pair = `${from} > ${to}`;
        if (from !== to && !ends.has(pair)) ends.set(pair, beginEffect(environment, from, to, link.effect));
      }
  return () => {
    for (const end of ends.values()) end();
  };
}

function beginEffect(
  { interceptor, conditions }: ScenarioEnvironment,
  from: string,
  to: string,
  effect: LinkEffect,
): EndFault {
  const begin = (changes: Partial<LinkRule>): EndFault => {
    const rule = { ...cutLink(from, to), loss: 0, ...changes };
    conditions.begin(rule);
    return () => conditions.end(rule);
  };
  switch (effect.type) {
    case "cut":
      return begin({ loss: 1 });
    case "drop":
      return begin({ loss: effect.chance });
    case "duplicate":
      return begin({ duplication: effect.chance });
    case "reorder":
    case "delay": {
      const delay = { from, to, minMs: effect.minMs, maxMs: effect.maxMs, reorders: effect.type === "reorder" };
      interceptor.delay(delay);
      return () => interceptor.end(delay);
    }
    case "hold":
      throw new RangeError("only the interceptor holds messages");
    case "corrupt":
      throw new UnsupportedAction("the simulator does not support corrupted frames");
  }
}
