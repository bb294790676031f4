/** The error that refuses a fault because it would break the quorum. */
import { GraftError } from "../../../lib/errors.ts";
import type { NodeId } from "../../../lib/raft/core/types.ts";
import type { Fault } from "../../faults/fault.ts";
import { faultText } from "../../faults/write-fault.ts";
import type { QuorumShortage } from "./quorum.ts";

export function breaksQuorum(fault: Fault<NodeId>, shortage: QuorumShortage): GraftError {
  const { together, needed } = shortage;
  const what = faultText(fault);
  const count = together.length;
  const left = count === 0 ? "no node" : together.join(", ");
  const [reason, remains] = remainderOf(shortage);
  const need = `${needed} ${needed === 1 ? "is" : "are"} needed`;
  const message = `${what} would leave ${remains}, where ${need}: refused unless forced`;
  return new GraftError("FAULT_BREAKS_QUORUM", message, { fault: what, left, needed, count, reason });
}

/** A group of one node is not named, because every node that runs is such a group, even an isolated one. */
function remainderOf({ together, isOfCopies }: QuorumShortage): [reason: string, text: string] {
  const count = together.length;
  if (isOfCopies === true) return ["fewCopies", `${count} intact ${count === 1 ? "copy" : "copies"} of the log`];
  if (count === 0) return ["noneWorking", "no node working"];
  if (count === 1) return ["noneTogether", "no two nodes working together"];
  return ["smallGroup", `${together.join(", ")} as the largest group that works together`];
}
