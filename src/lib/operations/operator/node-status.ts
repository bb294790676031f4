/** What one node says about itself, and the JSON message in which it answers the operator's verb `status`. */

import type { ErrorValues } from "../../errors.ts";
import type { NodeId } from "../../raft/core/types.ts";
import type { NodeReport } from "../../raft/driver/report.ts";
import type { MemoryUsage } from "../../service/ports/memory.ts";
import { isCount } from "../../wire/counts.ts";
import type { FormationWait } from "../../wire/formation-types.ts";
import { objectIn } from "../../wire/json.ts";
import {
  isKnownOrLater,
  isNumber,
  isText,
  isValues,
  listOf,
  optional,
  orNull,
  shaped,
} from "../../wire/json-checks.ts";
import { isName } from "../../wire/names.ts";
import type { Why } from "../diagnostics/leader-change/explain.ts";
import { isFormationWait, isMemoryUsage, isReport, isWhy } from "./status-checks.ts";

/** All types of alarms. */
export const ALARM_TYPES = [
  "diskFull",
  "quota",
  "diverged",
  "memory",
  "permissions",
  "diskSlow",
  "diskHung",
  "leaseTooShort",
  "commandsQueued",
  "readsQueued",
] as const;

/** A condition that needs an operator. Any alarm makes the cluster unhealthy. */
export interface Alarm {
  /**
   * `diskFull`: the disk of `node` is full. `quota`: the namespace `values.namespace` has reached 95% of its limit
   * `storeBytes`. `diverged`: the state of `node` differs from those of other members, and `values.index` is the
   * first index at which that was seen. `memory`: `node` has used up its memory budget, so the built-in store
   * refuses to grow. `permissions`: namespaces exist, but NATS does not let the leader `node` serve them.
   * `diskSlow` and `diskHung`: a sync on `node` takes `values.syncMs`. `leaseTooShort`: the round trip of the
   * leader `node` is too long for its lease. `commandsQueued`: commands wait `values.waitMs` for their turn.
   * `readsQueued`: reads wait that long. For `diskSlow`, `values.cause` is "disk" or "cpu" if the figures decide it.
   * `diskSlow` and `leaseTooShort` have `values.handler` if that handler has held up the node's event loop.
   */
  readonly type: (typeof ALARM_TYPES)[number];
  /**
   * The node that the alarm is about, which need not be the node that raised it. Null if it is about the whole cluster.
   */
  readonly node: NodeId | null;
  /** A description in English. */
  readonly message: string;
  readonly values: ErrorValues;
}

/** An alarm that has ended, with the worst values that it had. */
export interface EndedAlarm extends Alarm {
  readonly endedAgoMs: number;
}

/** For `waitedPercent` of the last `windowMs`, the node's event loop was late or its thread waited for a core. */
export interface CpuShortage {
  readonly waitedPercent: number;
  readonly windowMs: number;
}

/** The typed handler that took the most time, while the handlers held up the node's event loop or filled its time. */
export interface SlowHandler extends CpuShortage {
  readonly kind: "command" | "query";
  readonly name: string;
}

/** Another cluster of this name, which the requests of clients have named for `durationMs`. */
export interface ExpectedCluster {
  readonly clusterId: string;
  readonly durationMs: number;
}

/** Keeps one alarm for each type, node and namespace. Of those that name an index, it keeps the one with the lowest. */
export function distinctAlarms(alarms: readonly Alarm[]): Alarm[] {
  const lowestLast = alarms.toSorted((a, b) => Number(b.values.index ?? 0) - Number(a.values.index ?? 0));
  return [
    ...new Map(lowestLast.map((alarm) => [`${alarm.type} ${alarm.node} ${alarm.values.namespace}`, alarm])).values(),
  ];
}

/** Why a node is not ready. docs/monitoring.md explains each reason. */
export type NotReadyReason =
  | "starting"
  | "disconnected"
  | "forming"
  | "notMember"
  | "noLeader"
  | "catchingUp"
  | "diskHung"
  | "stopping"
  | "stopped"
  | "unresponsive";

/** The size of one namespace of the built-in store, as of the entries that a node has applied. */
export interface StoreUsage {
  readonly keys: number;
  /** The size that counts towards the quota. */
  readonly bytes: number;
  /** The limit `storeBytes`. 0 means no limit. */
  readonly quotaBytes: number;
  readonly leases: number;
  /** The claims that hold a lock, an election or a `once`, and the claims that wait for one. */
  readonly holders: number;
  readonly waiters: number;
}

export interface NamespacesStatus {
  /** The number of namespaces, `default` included. */
  readonly count: number;
  /** Up to 50 namespaces, with those that are nearest to their quota first. */
  readonly fullest: readonly (StoreUsage & { readonly name: string })[];
  /**
   * A subject of the namespaces to which NATS does not let this node subscribe, or null. Only a leader finds that out.
   */
  readonly refusedSubject: string | null;
}

/** The state of a node's typed state machine. */
export interface MachineStatus {
  /**
   * What the node's log holds for the machine. With `commands`, a restart runs them again, so the handlers must not
   * change. With `nothing`, the machine waits until every member has it.
   */
  readonly logs: "outcomes" | "commands" | "nothing";
  /** About the size of the state as JSON. Null until the first outcome. */
  readonly bytes: number | null;
  /** Present on a leader that refuses some of its commands because of other members. */
  readonly heldCommands?: readonly HeldCommands[];
}

/** The typed commands that the leader refuses until the member `node` has announced them, or is removed. */
export interface HeldCommands {
  readonly node: NodeId;
  /** The first ten names. */
  readonly names: readonly string[];
  readonly count: number;
}

export interface NodeStatus {
  readonly id: NodeId;
  /** The incarnation of the node's data folder. */
  readonly incarnation: string;
  /** The version of graft-ts. */
  readonly version: string;
  /** The host and port of the NATS server that the node is connected to. Absent if the node does not say. */
  readonly natsServer?: string;
  /** The id of another cluster of this name whose leader the node hears. */
  readonly rivalId?: string;
  /** Present if clients have asked this node for another cluster for a minute, and it hears no leader of that one. */
  readonly expectedClusters?: readonly ExpectedCluster[];
  /** Null if the node is ready. */
  readonly notReady: NotReadyReason | null;
  /** Null until the node belongs to a cluster. */
  readonly report: NodeReport | null;
  /** What the node waits for, until it belongs to a cluster. */
  readonly waitingFor: FormationWait | null;
  /** The namespace `default`. */
  readonly store: StoreUsage;
  readonly namespaces: NamespacesStatus;
  /** Absent until the node belongs to a cluster. */
  readonly memory?: MemoryUsage;
  /** Present if the node belongs to a cluster and has a typed state machine. */
  readonly machine?: MachineStatus;
  /**
   * The SHA-256 of the file of the state machine's module, in hex, as the node loaded it. It does not cover the files
   * that the module imports. Absent if the node has loaded no such file.
   */
  readonly moduleHash?: string;
  readonly alarms: readonly Alarm[];
  /** The latest leader change that the node has seen since its start. */
  readonly lastLeaderChange: Why | null;
  /** Present if the node was slow during that leader change, and the alarms about it have ended since. */
  readonly endedAlarms?: readonly EndedAlarm[];
  /** Present if the node is short of CPU. That is no alarm. */
  readonly cpuShortage?: CpuShortage;
  /** Present if typed handlers hold up the event loop. `cpuShortage` then counts only the waits for a core. */
  readonly slowHandler?: SlowHandler;
}

/**
 * `graft status` of the previous release fails on a cause that it does not know. So the new one travels in a field of
 * its own.
 */
export function encodeStatus(status: NodeStatus): Uint8Array {
  const why = status.lastLeaderChange;
  const fields = why?.cause === "slowWrites" && { lastLeaderChange: { ...why, cause: "unknown" }, newCause: why.cause };
  return Buffer.from(JSON.stringify({ type: "status", ...status, ...fields }));
}

const USAGE = {
  keys: isCount,
  bytes: isNumber,
  quotaBytes: isNumber,
  leases: isCount,
  holders: isCount,
  waiters: isCount,
};

const ALARM = { type: isKnownOrLater, node: orNull(isName), message: isText, values: isValues };

const SHORTAGE = { waitedPercent: isNumber, windowMs: isNumber };

const isStatus = shaped<NodeStatus>({
  id: isName,
  incarnation: isText,
  version: isText,
  natsServer: optional(isText),
  rivalId: optional(isName),
  expectedClusters: optional(listOf(shaped<ExpectedCluster>({ clusterId: isName, durationMs: isNumber }))),
  notReady: orNull(isKnownOrLater<NotReadyReason>),
  report: orNull(isReport),
  waitingFor: orNull(isFormationWait),
  store: shaped<StoreUsage>(USAGE),
  namespaces: shaped<NamespacesStatus>({
    count: isCount,
    fullest: listOf(shaped<NamespacesStatus["fullest"][number]>({ ...USAGE, name: isName })),
    refusedSubject: orNull(isText),
  }),
  memory: optional(isMemoryUsage),
  machine: optional(
    shaped<MachineStatus>({
      logs: isKnownOrLater,
      bytes: orNull(isNumber),
      heldCommands: optional(listOf(shaped<HeldCommands>({ node: isName, names: listOf(isText), count: isCount }))),
    }),
  ),
  moduleHash: optional(isText),
  alarms: listOf(shaped<Alarm>(ALARM)),
  lastLeaderChange: orNull(isWhy),
  endedAlarms: optional(listOf(shaped<EndedAlarm>({ ...ALARM, endedAgoMs: isNumber }))),
  cpuShortage: optional(shaped<CpuShortage>(SHORTAGE)),
  slowHandler: optional(shaped<SlowHandler>({ ...SHORTAGE, kind: isKnownOrLater, name: isText })),
});

/** Returns null for any other message. */
export function statusFrom(bytes: Uint8Array): NodeStatus | null {
  const { type, newCause, ...status } = objectIn(bytes) ?? {};
  if (type !== "status" || !isStatus(status)) return null;
  const why = status.lastLeaderChange;
  return why !== null && newCause === "slowWrites"
    ? { ...status, lastLeaderChange: { ...why, cause: newCause } }
    : status;
}
