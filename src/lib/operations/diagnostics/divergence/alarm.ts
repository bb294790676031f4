/** Describes a divergence for the log and for the list of alarms. */

import type { Divergence } from "../../../service/ports/divergence.ts";
import type { Alarm } from "../../operator/node-status.ts";

const CAUSES =
  "The usual causes are a node that was started without its state machine (stateMachine or --state-machine), and a state machine of bytes that a deployment has changed or that is not deterministic";

export function divergenceAlarm(divergence: Divergence): Alarm {
  const { node, kind, index, differsFrom, isOutvoted } = divergence;
  const values = { index, kind, differsFrom: differsFrom.join(", "), side: isOutvoted ? "minority" : "tie" };
  return { type: "diverged", node, message: describeDivergence(divergence), values };
}

export function describeDivergence({ node, kind, index, differsFrom, isOutvoted }: Divergence): string {
  const finding = kind === "results" ? `its result of entry ${index}` : `its state at entry ${index}`;
  const advice = isOutvoted
    ? `correct that, and then replace ${node}. Late in a deployment, though, the minority may be the side that is right`
    : "the members are evenly divided, so either side may be right";
  return `the replica of ${node} has diverged: ${finding} differs from that of ${differsFrom.join(", ")}. ${CAUSES}; ${advice}`;
}
