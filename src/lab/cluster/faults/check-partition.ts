/** Decides what the names in a partition mean: nodes, sites or clients. */
import { printable } from "../../../i18n/text-width.ts";
import { GraftError, invalidOption } from "../../../lib/errors.ts";
import { unknownNode } from "../../../lib/node/worker/node-handle.ts";
import type { NodeId } from "../../../lib/raft/core/types.ts";
import type { Fault } from "../../faults/fault.ts";
import { isNodeId, onTwoSides, type Places } from "../../faults/sites.ts";

type PartitionFault = Extract<Fault<NodeId>, { type: "partition" }>;

const NAMES_SHOWN_MAX = 150;

/** The name of a client may be any text, so an error that quotes one has its control characters escaped. */
export const withPrintableNames = ({ code, message, values }: GraftError): GraftError =>
  new GraftError(code, printable(message), values);

export interface PartitionNames extends Places {
  /** Only the embedded broker can hold a client's messages for some receivers and not for others. */
  readonly isEmbedded: boolean;
}

/**
 * Returns the partition, with `holds` if it names a site or a client. A forced partition may name a node that has not
 * been added yet, as scenarios do.
 * @throws GraftError INVALID_OPTION, UNKNOWN_NODE
 */
export function checkedPartition({ sides }: PartitionFault, names: PartitionNames, force: boolean): PartitionFault {
  const meanings = sides.flat().map((name) => meaningOf(name, names, force));
  checkSides(sides);
  return { type: "partition", sides, ...(meanings.some((meaning) => meaning !== "node") && { holds: true }) };
}

function meaningOf(name: string, names: PartitionNames, force: boolean): "node" | "site" | "client" {
  const { nodeSites, sites, clients, isEmbedded } = names;
  const meaning = nodeSites.has(name) ? "node" : sites.includes(name) ? "site" : null;
  if (clients.includes(name)) {
    if (meaning !== null)
      throw invalidOption("sides", name, `a name with one meaning, not a ${meaning} and a client`, {
        reason: "twoMeanings",
      });
    if (!isEmbedded)
      throw withPrintableNames(invalidOption("sides", name, "only nodes on a real nats-server, and this is a client"));
    return "client";
  }
  if (meaning !== null) return meaning;
  if (force && isNodeId(name)) return "node";
  throw withPrintableNames(unknownNode(name, [...nodeSites.keys(), ...sites, ...clients].slice(0, NAMES_SHOWN_MAX)));
}

/** Checks that there are at least two non-empty sides and that no node is on two of them. */
function checkSides(sides: PartitionFault["sides"]): void {
  const twice = onTwoSides(sides);
  if (twice !== undefined) throw withPrintableNames(invalidOption("sides", twice, "each node on one side"));
  if (sides.length < 2 || sides.some((side) => side.length === 0))
    throw invalidOption("sides", sides.length, "two or more, of one node or more each");
}
