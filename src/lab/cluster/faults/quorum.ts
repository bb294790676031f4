/**
 * Decides whether a cluster still has a quorum. It does if some working node has links in both directions to enough
 * other working nodes to form a majority. A node works if it is running, not paused, connected and able to write.
 *
 * A link counts as broken if it loses or holds all messages of a kind that is needed to elect a leader, to keep it or
 * to commit.
 *
 * A fault is judged over its whole duration, and a node with a new disk counts as lost until it votes.
 */
import type { NodeId } from "../../../lib/raft/core/types.ts";
import type { Fault } from "../../faults/fault.ts";
import { isOfBroker, nodesOf } from "../../faults/kinds-of-fault.ts";
import { covers, isBroken, linkFaults } from "../../faults/links.ts";
import type { MessageType } from "../../faults/message-kinds.ts";
import type { LinkFault } from "../../faults/node-faults.ts";

export interface ClusterHealth {
  readonly nodes: readonly NodeId[];
  readonly running: readonly NodeId[];
  readonly faults: readonly Fault<NodeId>[];
}

/** Describes a missing quorum: the largest group of nodes that work together, and the number needed. */
export interface QuorumShortage {
  readonly together: readonly NodeId[];
  readonly needed: number;
  /** True if `together` holds the nodes with an intact copy of the log, whether or not they work. */
  readonly isOfCopies?: boolean;
}

/** Without the other messages, only a lagging follower, a transfer or a read on a follower has to wait. */
const IS_NEEDED: Readonly<Record<MessageType, boolean>> = {
  preVoteRequest: true,
  preVoteResponse: true,
  voteRequest: true,
  voteResponse: true,
  heartbeat: true,
  heartbeatAck: true,
  appendEntries: true,
  appendAck: true,
  appendRefusal: true,
  installSnapshot: false,
  snapshotAck: false,
  readIndexRequest: false,
  readIndexResponse: false,
  timeoutNow: false,
};

const breaksLink = (rule: LinkFault): boolean =>
  isBroken(rule) && (rule.types?.some((type) => IS_NEEDED[type]) ?? true);

export function shortageOf({ nodes, running, faults }: ClusterHealth): QuorumShortage | null {
  const needed = Math.floor(nodes.length / 2) + 1;
  const working = faults.some(isOfBroker) ? [] : running.filter((node) => !faults.some((fault) => stops(fault, node)));
  const broken = faults.flatMap(linkFaults).filter(breaksLink);
  const receivesFrom = (one: NodeId, other: NodeId): boolean => !broken.some((link) => covers(link, other, one));
  // Among groups of equal size, the first one is reported, so the nodes that a fault cuts off come last.
  const cutOff = new Set(faults.flatMap(nodesCutOffBy));
  const centres = working.toSorted((a, b) => Number(cutOff.has(a)) - Number(cutOff.has(b)));
  const groups = centres.map((one) =>
    working.filter((other) => one === other || (receivesFrom(one, other) && receivesFrom(other, one))),
  );
  const together = groups.reduce((best, group) => (group.length > best.length ? group : best), []);
  return together.length >= needed ? null : { together, needed };
}

/** Returns the nodes that the fault names, if it keeps them from working together with the others. */
export const nodesCutOffBy = (fault: Fault<NodeId>): readonly NodeId[] =>
  nodesOf(fault).filter((node) => stops(fault, node) || linkFaults(fault).some(breaksLink));

function stops(fault: Fault<NodeId>, node: NodeId): boolean {
  switch (fault.type) {
    case "crash":
    case "restart":
    case "stop":
    case "wipe":
    case "tornWrite":
    case "pause":
    case "clog":
    case "disconnect":
      return fault.nodes.includes(node);
    case "disk":
      return fault.how.type !== "slow" && fault.how.type !== "well" && fault.nodes.includes(node);
    case "resume":
    case "slowLoop":
    case "drift":
    case "jump":
    case "corrupt":
    case "cut":
    case "partition":
    case "isolate":
    case "link":
    case "block":
    case "hold":
    case "release":
    case "heal":
    case "broker":
    case "brokerStop":
    case "brokerPause":
    case "ofClient":
      return false;
  }
}
