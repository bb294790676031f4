/**
 * The options of a node of protocol `raft`, and their checks. All options are checked before anything starts. Types are
 * checked at run time too, for JavaScript callers.
 */

import { basename, resolve } from "node:path";
import { checkFunction } from "../client/values/arguments.ts";
import { invalidOption, isRecord } from "../errors.ts";
import { hasEcho } from "../nats/clients.ts";
import { warnOfUnknownNats } from "../nats/option-checks.ts";
import type { NatsAccess, NatsSecurity } from "../nats/security.ts";
import { NodeProbes, type Probes } from "../operations/probes/probes.ts";
import { warnOfUnknown } from "../platform/unknown-options.ts";
import {
  DEFAULT_TIMING,
  FEATURE_LEVEL_FLOOR,
  FEATURE_LEVEL_MAX,
  filledTiming,
  type NodeId,
  type Preferences,
  type Timing,
  timingProblem,
  WAIT_MS_MAX,
} from "../raft/core/types.ts";
import { MEMORY_LIMIT_BYTES_MIN } from "../service/ports/memory.ts";
import { isMachineDefinition, type MachineDefinition } from "../service/typed-machine/definition.ts";
import type { FormationWait } from "../wire/formation-types.ts";
import { isName } from "../wire/names.ts";
import { checkSignal } from "./arguments.ts";
import type { RecordingSettings } from "./environment.ts";
import { DRAIN_MS_DEFAULT } from "./lease-guard.ts";
import type { RaftNats } from "./node-client.ts";
import { absolutePaths, checkObjectOption, checkWhole, isFolder, isWhole, must } from "./option-checks.ts";
import { machineUrl } from "./state-machine-module.ts";
import { LOG_LEVELS, type LogLevel } from "./worker/protocol.ts";

export type { NatsAccess, NatsSecurity } from "../nats/security.ts";

/** The options of `startNode` for protocol `raft`. */
export interface RaftNodeOptions {
  readonly protocol?: "raft";
  /**
   * `size` is the number of nodes that form a new cluster, 1 to 99. Only the first start needs it, and
   * a joining node does not.
   */
  readonly cluster: { readonly name: string; readonly size?: number };
  readonly nats: RaftNats;
  /** The folder of this node alone. It is created if it does not exist. */
  readonly dataDir: string;
  /**
   * Makes a node with a new folder join the existing cluster instead of forming one. The node starts as a learner and
   * then becomes a voter. It replaces a stopped member with the same id, and is refused if that member runs. The option
   * has no effect on the folder of a member.
   */
  readonly join?: boolean;
  /** `[A-Za-z0-9_-]{1,64}`, unique in the cluster. Default: the last segment of `dataDir`. */
  readonly id?: NodeId;
  /** Where Raft runs: in a worker thread (the default), or in the caller's thread, which `nats.connection` requires. */
  readonly thread?: "worker" | "same";
  readonly timing?: Partial<Timing>;
  /**
   * The duration of the leader's lease, in whole ms below the minimum election timeout. All nodes of a new cluster must
   * give the same value. A running cluster changes to a new value once all its voters run with it. Default: 60% of the
   * minimum election timeout.
   */
  readonly leaseMs?: number;
  /**
   * The highest feature level that this node agrees to. The cluster raises its level as soon as all members agree,
   * and older versions cannot run in it afterwards. Pass the present level during an upgrade to keep a downgrade
   * possible. At least 4. Default: the highest.
   */
  readonly featureLevel?: number;
  /** A whole number from 0. Leadership moves to the caught-up node with the highest priority. Default 0. */
  readonly priority?: number;
  /**
   * How long a planned hand-over or `close()` waits for `lead()` work to return, in ms from 0 to
   * 3,600,000. Default 10,000.
   */
  readonly drainMs?: number;
  /**
   * The number of entries between two snapshots, at least 100. Large entries cause earlier snapshots. Default 100,000.
   */
  readonly snapshotEvery?: number;
  /**
   * The memory that the whole process may use, at least 16 MiB. The memory alarm is raised at 80% of it. Default: the
   * limit of the container, or else the memory of the host.
   */
  readonly memoryLimitBytes?: number;
  /**
   * A file with the cluster's keys: 1 to 4 lines of at least 64 hex digits. The node signs its messages with the first
   * key, accepts messages that are signed with any of the keys, and drops the rest. The file is read again when it
   * changes. Default: nothing is signed.
   */
  readonly clusterKeyFile?: string;
  /**
   * The path or file: URL of a module whose default export is the result of `defineMachine`, or whose
   * `createStateMachine()` returns a `StateMachine`. With `thread: "same"` it may also be the result of `defineMachine`
   * itself. Default: the key-value store.
   */
  readonly stateMachine?: string | URL | MachineDefinition;
  /**
   * Keeps the node's recent events in memory, and writes them to a file when an error stops the node or on
   * `dumpRecording`. `graft simulate --replay FILE` shows what happened. Default: false.
   */
  readonly record?: boolean | RecordOptions;
  /** Default "warn". */
  readonly logLevel?: LogLevel;
  /** Receives the log, one line of JSON at a time. Default: the log goes to stderr. */
  readonly onLog?: (line: string) => void;
  /**
   * Receives what the start is waiting for: other nodes, or the replay of a long log. Default: a warning is logged once
   * for each kind of wait that has lasted 10 s, unless a snapshot is being restored, or a replay or a
   * catch-up advances.
   */
  readonly onWait?: (on: FormationWait) => void;
  /** Probes from `createProbes`, which report on this node from the beginning of its start. */
  readonly probes?: Probes;
  /** Aborts the start, which then rejects with the signal's reason. It has no effect on a node that has started. */
  readonly signal?: AbortSignal;
}

/** The size and the folder of a node's recordings. */
export interface RecordOptions {
  /** How many bytes of events each node keeps, from 64 KiB to 256 MiB. Default 4 MiB. */
  readonly bytes?: number;
  /**
   * Where the files are written. Default: the node's data folder, which a cluster without
   * `dataDir` removes when it closes.
   */
  readonly folder?: string;
}

/** The options that `startNode` and `startCluster` have in common. */
export type SharedOptions = Pick<
  RaftNodeOptions,
  | "timing"
  | "leaseMs"
  | "featureLevel"
  | "drainMs"
  | "snapshotEvery"
  | "clusterKeyFile"
  | "stateMachine"
  | "record"
  | "logLevel"
  | "onLog"
>;

/** The shared options and the NATS access, with defaults and absolute paths. */
export interface CheckedSharedOptions {
  readonly nats: readonly string[];
  readonly security: NatsSecurity;
  readonly fullTiming: Timing;
  readonly leaseMs: number;
  readonly featureLevel: number;
  readonly drainMs: number;
  readonly snapshotEvery: number;
  readonly clusterKeyFile?: string;
  /** The URL of the module. */
  readonly stateMachine?: string;
  /** Null if nothing is recorded. */
  readonly recording: RecordingSettings | null;
  readonly logLevel: LogLevel;
}

export interface CheckedNodeOptions extends CheckedSharedOptions {
  readonly id: NodeId;
  readonly folder: string;
  readonly size: number | null;
  /** The state machine, if it was given as a definition and not as a module. */
  readonly definition: MachineDefinition | null;
  readonly priority: number;
  readonly probes: NodeProbes | null;
}

export const CLUSTER_SIZE_MAX = 99;
const RECORD_BYTES_DEFAULT = 4 * 1024 * 1024;
const RECORD_BYTES_MIN = 64 * 1024;
const RECORD_BYTES_MAX = 256 * 1024 * 1024;
/** The default lease, as a share of the minimum election timeout. */
const LEASE_SHARE = 0.6;

export const defaultLeaseMs = (electionTimeoutMinMs: number): number => Math.floor(electionTimeoutMinMs * LEASE_SHARE);
const SNAPSHOT_EVERY_MIN = 100;

const MODULE_FOR_WORKER =
  'the path or file: URL of the module that exports it, because functions cannot be passed to a worker thread. Only startNode with thread: "same" takes the definition itself';

const OPTION_NAMES: Record<keyof RaftNodeOptions, true> = {
  protocol: true,
  cluster: true,
  nats: true,
  dataDir: true,
  join: true,
  id: true,
  thread: true,
  timing: true,
  leaseMs: true,
  featureLevel: true,
  priority: true,
  drainMs: true,
  snapshotEvery: true,
  memoryLimitBytes: true,
  clusterKeyFile: true,
  stateMachine: true,
  record: true,
  logLevel: true,
  onLog: true,
  onWait: true,
  probes: true,
  signal: true,
};

/** @throws GraftError INVALID_OPTION, which names the option, its value and what is allowed. */
export function checkNodeOptions(options: RaftNodeOptions): CheckedNodeOptions {
  const { cluster, nats, dataDir, thread = "worker", onWait = null, probes = null, signal } = options;
  if (typeof cluster !== "object" || cluster === null) throw invalidOption("cluster", cluster, "a name, and a size");
  if (!isFolder(dataDir)) throw invalidOption("dataDir", dataDir, "a folder");
  if (thread !== "worker" && thread !== "same") throw invalidOption("thread", thread, "worker, same");
  if (onWait !== null) checkFunction("onWait", onWait);
  checkSignal(signal);
  if (probes !== null && !(probes instanceof NodeProbes))
    throw invalidOption("probes", probes, "the result of createProbes()");
  warnOfUnknown("", options, OPTION_NAMES);
  warnOfUnknown("cluster.", cluster, { name: true, size: true });
  const access = checkNodeNats(nats, thread);
  const folder = resolve(dataDir);
  const { id = basename(folder), priority = 0, join = false } = options;
  if (typeof join !== "boolean") throw invalidOption("join", join, "true, false");
  for (const [option, name] of Object.entries({ id, "cluster.name": cluster.name }))
    if (!isName(name)) throw invalidOption(option, name, "1 to 64 letters, digits, _ or -");
  const { size = null } = cluster;
  must(size === null || isWhole(size, 1, CLUSTER_SIZE_MAX), "cluster.size", size, `1 to ${CLUSTER_SIZE_MAX}`);
  checkWhole("priority", priority, 0);
  if (options.memoryLimitBytes !== undefined)
    checkWhole("memoryLimitBytes", options.memoryLimitBytes, MEMORY_LIMIT_BYTES_MIN);
  const { stateMachine, ...others } = options;
  const definition = thread === "same" && isMachineDefinition(stateMachine) ? stateMachine : null;
  const shared = checkSharedOptions(definition === null ? options : others, access);
  return { ...shared, id, folder, size, priority, definition, probes };
}

function checkFeatureLevel(level: number): void {
  const levels = Array.from(
    { length: FEATURE_LEVEL_MAX - FEATURE_LEVEL_FLOOR + 1 },
    (_, at) => FEATURE_LEVEL_FLOOR + at,
  );
  const advice = isWhole(level, 1, FEATURE_LEVEL_FLOOR - 1)
    ? ` (a cluster can no longer stay at level ${level}, so leave the option out: see docs/upgrading.md)`
    : "";
  must(levels.includes(level), "featureLevel", level, levels.join(" or ") + advice);
}

/** @throws GraftError INVALID_OPTION. A mistake that a node can start with causes a warning instead. */
export function checkSharedOptions(options: SharedOptions, nats: readonly string[] | NatsAccess): CheckedSharedOptions {
  const { drainMs = DRAIN_MS_DEFAULT, snapshotEvery = 100_000, featureLevel = FEATURE_LEVEL_MAX } = options;
  const { logLevel = "warn", onLog = null, stateMachine = null, clusterKeyFile = null } = options;
  const isDrainValid = typeof drainMs === "number" && drainMs >= 0 && drainMs <= WAIT_MS_MAX;
  must(isDrainValid, "drainMs", drainMs, `ms from 0 to ${WAIT_MS_MAX}`);
  checkWhole("snapshotEvery", snapshotEvery, SNAPSHOT_EVERY_MIN);
  checkFeatureLevel(featureLevel);
  must(LOG_LEVELS.includes(logLevel), "logLevel", logLevel, LOG_LEVELS.join(", "));
  if (onLog !== null) checkFunction("onLog", onLog);
  const machine = stateMachine === null ? {} : { stateMachine: checkedMachineUrl(stateMachine) };
  must(isPath(clusterKeyFile), "clusterKeyFile", clusterKeyFile, "the path of a file");
  const fullTiming = checkTiming(options.timing);
  const { servers, ...security } = checkAccess(nats);
  return {
    ...(clusterKeyFile === null ? {} : absolutePaths({ clusterKeyFile }, ["clusterKeyFile"])),
    ...machine,
    nats: servers,
    security: checkSecurity(security),
    fullTiming,
    leaseMs: checkLease(options, fullTiming),
    featureLevel,
    drainMs,
    snapshotEvery,
    recording: checkRecord(options.record),
    logLevel,
  };
}

/** Returns the cluster-wide settings that a node with these options requests. */
export const preferencesOf = ({ featureLevel, leaseMs }: CheckedSharedOptions): Preferences => ({
  featureLevel,
  leaseMs,
});

/**
 * Returns the URL of a state machine's module that a worker will load.
 * @throws GraftError INVALID_OPTION
 */
export function checkedMachineUrl(stateMachine: string | URL | MachineDefinition): string {
  if (isMachineDefinition(stateMachine)) throw invalidOption("stateMachine", "a definition", MODULE_FOR_WORKER);
  return machineUrl(stateMachine);
}

const isPath = (value: unknown): boolean => value === null || typeof value === "string" || value instanceof URL;

const isList = (value: unknown): value is readonly string[] => Array.isArray(value);

/** Returns the servers to connect to. There are none if the node uses the application's connection. */
function checkNodeNats(nats: RaftNats, thread: "worker" | "same"): readonly string[] | NatsAccess {
  if (typeof nats !== "object" || nats === null) throw invalidOption("nats", nats, "servers, or a connection");
  warnOfUnknownNats(nats);
  if ("connection" in nats) {
    if (thread !== "same")
      throw invalidOption(
        "thread",
        thread,
        '"same", because nats.connection cannot be shared with a worker thread. Or give nats.servers instead',
      );
    const { connection } = nats;
    if (typeof connection?.publish !== "function" || typeof connection.subscribe !== "function")
      throw invalidOption("nats.connection", connection, "an open NATS connection, as `await connect()` returns it");
    if (!hasEcho(connection))
      throw invalidOption("noEcho", true, "false, because a leader also serves the requests of its own process");
    return [];
  }
  const { servers } = nats;
  if (typeof servers !== "string" && !isList(servers)) throw invalidOption("nats.servers", servers, "URLs");
  return nats;
}

function checkAccess(nats: readonly string[] | NatsAccess): NatsAccess & { readonly servers: readonly string[] } {
  const access = isList(nats) ? { servers: nats } : nats;
  const servers = typeof access.servers === "string" ? access.servers.split(",") : access.servers;
  must(isList(servers), "nats.servers", "not given", "URLs");
  must(isList(nats) || servers.length > 0, "nats.servers", "empty", "at least one URL");
  for (const server of servers) must(typeof server === "string", "nats.servers", typeof server, "URLs, as strings");
  return { ...access, servers };
}

function checkSecurity(security: NatsSecurity): NatsSecurity {
  const { tls } = security;
  const files = absolutePaths(security, ["nkeyFile", "credsFile"]);
  return !isRecord(tls) ? files : { ...files, tls: absolutePaths(tls, ["caFile", "certFile", "keyFile"]) };
}

function checkTiming(given: Partial<Timing> = {}): Timing {
  checkObjectOption("timing", given);
  warnOfUnknown("timing.", given, DEFAULT_TIMING);
  const timing = filledTiming(given);
  for (const [name, ms] of Object.entries(timing))
    must(typeof ms === "number", `timing.${name}`, ms, `a number of ms, not a ${typeof ms}`);
  const { electionTimeoutMinMs: min, electionTimeoutMaxMs: max, heartbeatMs } = timing;
  const problem = timingProblem(timing);
  must(
    problem !== "outOfRange",
    "timing",
    `${min}-${max}, heartbeat ${heartbeatMs}`,
    `ms above 0, at most ${WAIT_MS_MAX}`,
  );
  must(problem !== "timeoutsReversed", "timing.electionTimeoutMinMs", min, `less than electionTimeoutMaxMs, ${max}`);
  must(
    problem !== "heartbeatTooSlow",
    "timing.heartbeatMs",
    heartbeatMs,
    `at most a third of electionTimeoutMinMs, ${min / 3}`,
  );
  return timing;
}

function checkLease({ leaseMs }: SharedOptions, { electionTimeoutMinMs: minMs }: Timing): number {
  if (leaseMs === undefined) return defaultLeaseMs(minMs);
  const allowed = `whole ms from 0, below electionTimeoutMinMs, ${minMs}`;
  must(isWhole(leaseMs, 0) && leaseMs < minMs, "leaseMs", leaseMs, allowed);
  return leaseMs;
}

function checkRecord(record: SharedOptions["record"] = false): RecordingSettings | null {
  const isAllowed: boolean = typeof record === "boolean" || isRecord(record);
  must(isAllowed, "record", record, "true, false or an object");
  if (typeof record === "object") warnOfUnknown("record.", record, { bytes: true, folder: true });
  if (record === false) return null;
  const { bytes = RECORD_BYTES_DEFAULT, folder = null } = record === true ? {} : record;
  const bytesAllowed = `${RECORD_BYTES_MIN} to ${RECORD_BYTES_MAX}`;
  must(isWhole(bytes, RECORD_BYTES_MIN, RECORD_BYTES_MAX), "record.bytes", bytes, bytesAllowed);
  must(folder === null || isFolder(folder), "record.folder", folder, "a folder");
  return { bytes, folder: folder === null ? null : resolve(folder) };
}
