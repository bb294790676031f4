/** The former names of the lab's public types. */
import type { ClockFaultOptions, DiskFaultKind } from "./cluster/cluster-node.ts";
import type { FaultLink, LinkCondition } from "./faults/fault.ts";

/** @deprecated Use `ClockFaultOptions`. */
export type ClockTrouble = ClockFaultOptions;

/** @deprecated Use `DiskFaultKind`. */
export type DiskTrouble = DiskFaultKind;

/** @deprecated Use `FaultLink`. */
export type Link<Node> = FaultLink<Node>;

/** @deprecated Use `LinkCondition`. */
export type LinkWeather = LinkCondition;
