/** Validates a fault before it is injected, so that a refused fault changes nothing. */

import { GraftError, invalidOption, isRecord } from "../../../lib/errors.ts";
import { unknownNode } from "../../../lib/node/worker/node-handle.ts";
import { optionalOptions } from "../../../lib/platform/optional-options.ts";
import { DURATION_MS_MAX } from "../../../lib/platform/timer-duration.ts";
import { checkOptionNames } from "../../../lib/platform/unknown-options.ts";
import { DRIFT_MAX, type NodeId } from "../../../lib/raft/core/types.ts";
import type { InjectOptions } from "../../faults/active-fault.ts";
import type { Fault, LinkCondition, ScenarioFault } from "../../faults/fault.ts";
import { isLiveFault, isOfBroker, isOfNetwork, nodesOf } from "../../faults/kinds-of-fault.ts";
import { MESSAGE_KINDS } from "../../faults/message-kinds.ts";
import { isNodeId } from "../../faults/sites.ts";
import { checkFaultShape } from "./fault-shape.ts";

/** The longest period of a `slowLoop` fault. */
const EVERY_MS_MAX = 60_000;

/**
 * Returns the options of a fault as an object, with `force` as a boolean. A string is refused as `force`, because
 * "false" would switch the quorum check off.
 * @throws GraftError INVALID_OPTION
 */
export function checkedFaultOptions<T extends Pick<InjectOptions, "force">>(
  given: T | undefined,
): Partial<T> & { readonly force: boolean } {
  const options = optionalOptions("options", given, "an object with forMs and force");
  checkOptionNames("a fault", options, ["forMs", "force"]);
  const force: unknown = options.force;
  if (force && force !== true && force !== 1) throw invalidOption("force", force, "the boolean true or false");
  return { ...options, force: Boolean(force) };
}

/** JavaScript callers can pass any fault of a scenario. */
function refuseSimulated(fault: ScenarioFault<NodeId>): void {
  if (isRecord(fault) && typeof fault.type === "string" && !isLiveFault(fault))
    throw invalidOption("fault", fault.type, "a fault that a live cluster can have, not only a simulated one");
}

/** `check-partition.ts` checks the sides of a partition. @throws GraftError INVALID_OPTION, UNKNOWN_NODE */
export function checkFault(fault: Fault<NodeId>, known: readonly NodeId[], force: boolean): void {
  refuseSimulated(fault);
  checkFaultShape(fault);
  if (fault.type === "partition") return;
  // A scenario may cut off a node that has not been added yet.
  const mayCome = (node: NodeId): boolean => force && isOfNetwork(fault) && isNodeId(node);
  for (const node of nodesOf(fault)) if (!mayCome(node) && !known.includes(node)) throw unknownNode(node, known);
  switch (fault.type) {
    case "link":
      return checkLinkCondition(fault.weather);
    case "block":
    case "hold":
      return checkKind(fault.filter.kind);
    case "disk":
    case "ofClient":
      if (fault.how.type === "slow" || fault.how.type === "delay") between("ms", fault.how.ms, 0, DURATION_MS_MAX);
      return;
    case "slowLoop":
      between("everyMs", fault.everyMs, 1, EVERY_MS_MAX);
      return between("busyMs", fault.busyMs, 1, fault.everyMs);
    case "drift":
      if (force) return between("rate", fault.rate, 0.1, 10);
      return between("rate", fault.rate, 1 - DRIFT_MAX, 1 + DRIFT_MAX, "as leases assume; others by force");
    case "broker":
      return between("downMs", fault.downMs, 0, DURATION_MS_MAX);
    case "crash":
    case "stop":
    case "wipe":
    case "tornWrite":
    case "restart":
    case "pause":
    case "resume":
    case "clog":
    case "disconnect":
    case "jump":
    case "corrupt":
    case "cut":
    case "isolate":
    case "heal":
    case "release":
    case "brokerStop":
    case "brokerPause":
      return;
  }
  return fault satisfies never;
}

/**
 * Raft assumes that corrupted messages are detected, and only a signature reveals a corrupted frame.
 * @throws GraftError INVALID_OPTION
 */
export function refuseUnsignedCorruption(fault: Fault<NodeId>): void {
  if (fault.type !== "link" || fault.weather.type !== "corrupt") return;
  const allowed = "a cluster with a key (clusterKeyFile), or by force";
  const { values } = invalidOption("corrupt", fault.weather.chance, allowed, { reason: "noClusterKey" });
  const message =
    "Without a cluster key, the nodes cannot detect a corrupted message. " +
    "Start the cluster with clusterKeyFile, or inject the fault with force.";
  throw new GraftError("INVALID_OPTION", message, values);
}

/** @throws GraftError INVALID_OPTION */
export function refuseOthersBroker(fault: Fault<NodeId>): void {
  if (fault.type === "broker" || isOfBroker(fault)) throw notOurBroker();
}

/** @throws GraftError INVALID_OPTION */
export function checkLifetime(forMs: number | null): void {
  if (forMs !== null) between("forMs", forMs, 1, DURATION_MS_MAX);
}

function checkLinkCondition(condition: LinkCondition): void {
  if ("chance" in condition) return between("chance", condition.chance, 0, 1);
  between("minMs", condition.minMs, 0, DURATION_MS_MAX);
  between("maxMs", condition.maxMs, condition.minMs, DURATION_MS_MAX);
}

function checkKind(kind: string | null): void {
  if (kind !== null && !Object.hasOwn(MESSAGE_KINDS, kind))
    throw invalidOption("kind", kind, Object.keys(MESSAGE_KINDS).join(", "));
}

function between(option: string, value: number, min: number, max: number, why = ""): void {
  if (Number.isFinite(value) && value >= min && value <= max) return;
  if (typeof value !== "number") throw invalidOption(option, value, `a value of type number, ${min} to ${max}`);
  throw invalidOption(option, value, `${min} to ${max}${why === "" ? "" : `, ${why}`}`);
}

export function notOurBroker(): GraftError {
  const allowed = "a broker that the cluster has started";
  const { values } = invalidOption("broker", "external", allowed, { reason: "externalBroker" });
  const message =
    "The cluster cannot stop, pause or restart a NATS server that it has not started. " +
    "Start the cluster without the option nats, so that it runs a broker of its own.";
  return new GraftError("INVALID_OPTION", message, values);
}
