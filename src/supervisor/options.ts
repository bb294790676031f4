/**
 * What a cluster is asked to be. Laws: everything is checked before anything is started; and a path means the same for as long as
 * the cluster lives, wherever the process works by then.
 */
import { resolve } from "node:path";
import {
  DEFAULT_TIMING,
  FEATURE_LEVEL_MAX,
  filledTiming,
  type Preferences,
  type Timing,
  timingProblem,
  WAIT_MS_MAX,
} from "../core/types.ts";
import { type GraftError, invalidOption, isRecord, shownValue } from "../errors.ts";
import type { NatsAccess, NatsSecurity } from "../ports/nats.ts";
import type { HintSources } from "../ports/transport.ts";
import { checkFunction, isName, isObject, warnOfIgnored, warnOfUnknown } from "./arguments.ts";
import { DURATION_MS_MAX } from "./duration.ts";
import type { ClusterEvent } from "./events.ts";
import { DRAIN_MS_DEFAULT } from "./lead.ts";
import { machineUrl } from "./machine-module.ts";
import { LOG_LEVELS, type LogLevel, type NodeSizes } from "./node-protocol.ts";

export type { NatsAccess, NatsSecurity } from "../ports/nats.ts";
export { isName } from "./arguments.ts";

export interface ClusterOptions {
  /** How many nodes, 1 to 99; their ids are n1, n2, … Default: as many as `dataDir` holds, or 3. */
  readonly size?: number;
  /** `[A-Za-z0-9_-]{1,64}`. Default "graft". */
  readonly name?: string;
  /** The NATS servers to use: their URLs, or those with what they ask of us. Default: none, a broker is started. */
  readonly nats?: readonly string[] | NatsAccess;
  /**
   * A file with the keys of the cluster: 1 to 4 lines of at least 64 hex digits. Nodes sign what they say to each other with the
   * first, believe what is signed with any, and drop the rest. Read again when it changes. Default: nothing is signed.
   */
  readonly clusterKeyFile?: string;
  /** Which broker to start where `nats` is not given. Default "embedded". */
  readonly broker?: "embedded" | "nats-server";
  /** Holds one folder a node, and is kept. Default: a temporary folder, removed at close. */
  readonly dataDir?: string;
  readonly timing?: Partial<Timing>;
  /**
   * How long a lease of the lead runs, in whole ms, for `isLeader()` and `lead()`. It must be below the least election
   * timeout; 0 turns leases off. The leader sends at least three heartbeats in that time. A cluster that is started again with
   * another value changes to it. Default: 60% of the least election timeout.
   */
  readonly leaseMs?: number;
  /**
   * The highest feature level that the nodes agree to. Pass 1 while you may still want to go back to version 0.1. The level of a
   * cluster never decreases. Default: 2, the highest.
   */
  readonly featureLevel?: number;
  /** The lead is handed to the node of the highest one that has caught up; whole numbers from 0. Default: 0 for all. */
  readonly priorities?: Readonly<Record<string, number>>;
  /** How long a planned hand-over or stop waits for `lead()` work to return, in ms from 0 to 3,600,000. Default 10,000. */
  readonly drainMs?: number;
  /**
   * A module, by its path or file: URL, whose `createStateMachine()` gives each node its machine (StateMachine). Default: the
   * key-value store.
   */
  readonly stateMachine?: string | URL;
  /** Entries between two snapshots of a node, from 100 up; fewer where they are large. Default 100,000. */
  readonly snapshotEvery?: number;
  /**
   * Each node keeps its last events, in memory, and writes them to a file when a fault stops it, or when it is asked
   * (`dumpRecording`); `npm run simulate -- --replay FILE` tells what happened. Default: false.
   */
  readonly record?: boolean | RecordOptions;
  /**
   * A node whose worker dies by itself (not by `crash()`, and not of a fault that it names, such as a failed disk) is started
   * again; after more than `max` times within `withinMs` it is given up, by the event `nodeGivenUp`. While NATS is away it is
   * tried until that is back, which counts for nothing. false: it is left down.
   * Default: 3 times within 60,000 ms.
   */
  readonly restart?: boolean | RestartOptions;
  /** A node that has not answered for so long is told of as hung, in whole ms from 100. Default 2,000. */
  readonly hungAfterMs?: number;
  /** Default "warn". */
  readonly logLevel?: LogLevel;
  /** Told of everything, from the first event on. */
  readonly onEvent?: (event: ClusterEvent) => void;
  /** Takes the nodes' log, a line of JSON at a time. Default: to stderr. */
  readonly onLog?: (line: string) => void;
}

export interface RestartOptions {
  /** From 0. */
  readonly max: number;
  /** In whole ms, above 0. */
  readonly withinMs: number;
}

export interface RecordOptions {
  /** How much is kept of each node, from 65,536 up. Default 4 MiB. */
  readonly bytes?: number;
  /** Where the files go. Default: each node's data folder, which is removed at close where no `dataDir` is given. */
  readonly folder?: string;
}

export const SIZE_MAX = 99;
const RECORD_BYTES_DEFAULT = 4 * 1024 * 1024;
const RECORD_BYTES_MIN = 64 * 1024;
const RECORD_BYTES_MAX = 256 * 1024 * 1024;
/** Of the least election timeout. */
const LEASE_SHARE = 0.6;
export const SIZE_DEFAULT = 3;
const RESTART_DEFAULT: RestartOptions = { max: 3, withinMs: 60_000 };
const HUNG_AFTER_MS = 2_000;
const HUNG_AFTER_MS_MIN = 100;
const SNAPSHOT_EVERY_MIN = 100;
export const BROKERS = ["embedded", "nats-server"] as const;

const OPTION_NAMES: Record<keyof ClusterOptions, true> = {
  size: true,
  name: true,
  nats: true,
  clusterKeyFile: true,
  broker: true,
  dataDir: true,
  timing: true,
  leaseMs: true,
  featureLevel: true,
  priorities: true,
  drainMs: true,
  stateMachine: true,
  snapshotEvery: true,
  record: true,
  restart: true,
  hungAfterMs: true,
  logLevel: true,
  onEvent: true,
  onLog: true,
};

export interface CheckedOptions extends Omit<ClusterOptions, "size" | "nats" | "record" | "restart" | "stateMachine"> {
  readonly size: number | null;
  readonly name: string;
  readonly nats: readonly string[];
  readonly security: NatsSecurity;
  readonly broker: "embedded" | "nats-server";
  readonly fullTiming: Timing;
  readonly leaseMs: number;
  readonly featureLevel: number;
  readonly priorities: Readonly<Record<string, number>>;
  readonly drainMs: number;
  readonly snapshotEvery: number;
  readonly sizes: NodeSizes;
  /** Not all: for measuring what each is worth. Default: all. */
  readonly hints?: HintSources;
  /** null: nothing is recorded. */
  readonly recording: Recording | null;
  /** Its URL. */
  readonly stateMachine?: string;
  /** null: none is started again. */
  readonly restart: RestartOptions | null;
  readonly hungAfterMs: number;
  readonly logLevel: LogLevel;
}

export interface Recording {
  readonly bytes: number;
  /** null: the node's data folder. */
  readonly folder: string | null;
}

const invalid = (option: string, value: unknown, allowed: string): GraftError =>
  invalidOption(option, typeof value === "number" ? String(value) : value, allowed);

function must(holds: boolean, option: string, value: unknown, allowed: string): void {
  if (!holds) throw invalid(option, value, allowed);
}

const isWhole = (value: number, least: number, most = Number.MAX_SAFE_INTEGER): boolean =>
  Number.isInteger(value) && value >= least && value <= most;

const isFolder = (value: unknown): boolean => typeof value === "string" && value !== "" && !value.includes("\0");

/** @throws GraftError INVALID_OPTION, naming the option, its value and what is allowed. */
export function checkOptions(options: ClusterOptions): CheckedOptions {
  checkTypes(options);
  const { record, restart, stateMachine = null, ...rest } = options;
  const { size = null, name = "graft", broker = "embedded", logLevel = "warn", priorities = {} } = options;
  const { snapshotEvery = 100_000, hungAfterMs = HUNG_AFTER_MS, drainMs = DRAIN_MS_DEFAULT } = options;
  const isDrainValid = typeof drainMs === "number" && drainMs >= 0 && drainMs <= WAIT_MS_MAX;
  must(isDrainValid, "drainMs", drainMs, `ms from 0 to ${WAIT_MS_MAX}`);
  must(
    isWhole(snapshotEvery, SNAPSHOT_EVERY_MIN),
    "snapshotEvery",
    snapshotEvery,
    `whole numbers from ${SNAPSHOT_EVERY_MIN}`,
  );
  must(size === null || isWhole(size, 1, SIZE_MAX), "size", size, `1 to ${SIZE_MAX}`);
  must(isName(name), "name", name, "[A-Za-z0-9_-]{1,64}");
  must(BROKERS.includes(broker), "broker", broker, BROKERS.join(", "));
  must(LOG_LEVELS.includes(logLevel), "logLevel", logLevel, LOG_LEVELS.join(", "));
  must(options.dataDir === undefined || isFolder(options.dataDir), "dataDir", options.dataDir, "a folder");
  const hungAllowed = `whole ms from ${HUNG_AFTER_MS_MIN} to ${DURATION_MS_MAX}`;
  must(isWhole(hungAfterMs, HUNG_AFTER_MS_MIN, DURATION_MS_MAX), "hungAfterMs", hungAfterMs, hungAllowed);
  for (const [node, priority] of Object.entries(priorities))
    must(isWhole(priority, 0), `priorities.${node}`, priority, "whole numbers from 0");
  const { featureLevel = FEATURE_LEVEL_MAX } = options;
  must(isWhole(featureLevel, 1, FEATURE_LEVEL_MAX), "featureLevel", featureLevel, `1 to ${FEATURE_LEVEL_MAX}`);
  const fullTiming = filledTiming(options.timing);
  checkTiming(fullTiming);
  const { servers, ...security } = accessOf(options.nats ?? []);
  for (const server of servers) must(typeof server === "string", "nats.servers", typeof server, "URLs, as strings");
  return {
    ...located(rest, ["dataDir", "clusterKeyFile"]),
    ...(stateMachine === null ? {} : { stateMachine: machineUrl(stateMachine) }),
    size,
    name,
    nats: servers,
    security: locatedSecurity(security),
    broker,
    logLevel,
    snapshotEvery,
    sizes: {},
    recording: checkRecord(record),
    restart: checkRestart(restart),
    hungAfterMs,
    fullTiming,
    leaseMs: checkLease(options, fullTiming),
    featureLevel,
    priorities,
    drainMs,
  };
}

/** The cluster-wide settings that a node with these options asks for. */
export const preferencesOf = ({ featureLevel, leaseMs }: CheckedOptions): Preferences => ({ featureLevel, leaseMs });

/** Checks what the compiler checks for TypeScript callers. A mistake that a node can start with causes a warning, not an error. */
function checkTypes(options: ClusterOptions): void {
  must(isRecord(options), "options", options, "an object such as { size: 3 }");
  warnOfUnknown("", options, OPTION_NAMES);
  const { timing = {}, priorities = {}, record = false, restart = true, onEvent = null, onLog } = options;
  for (const [option, value] of Object.entries({ timing, priorities, record, restart }))
    must(value !== null, option, value, "an object");
  for (const [option, value] of Object.entries({ timing, priorities }))
    if (!isObject(value)) warnOfIgnored(option, `it is ${shownValue(option, value)}, but must be an object`);
  if (isObject(record)) warnOfUnknown("record.", record, { bytes: true, folder: true });
  else if (typeof record !== "boolean")
    warnOfIgnored("record", `${shownValue("record", record)} counts as true; pass true, false or an object`);
  if (isObject(timing)) warnOfUnknown("timing.", timing, DEFAULT_TIMING);
  for (const [wait, ms] of Object.entries(filledTiming(timing)))
    must(typeof ms === "number", `timing.${wait}`, ms, `a number of ms, not a ${typeof ms}`);
  if (onEvent !== null) checkFunction("onEvent", onEvent);
  if (onLog !== undefined && onLog !== null) checkFunction("onLog", onLog);
  const { stateMachine = null, clusterKeyFile = null } = options;
  const machine = typeof stateMachine === "function" ? "a function" : stateMachine;
  must(isPath(stateMachine), "stateMachine", machine, "the path or URL of a module that exports createStateMachine");
  must(isPath(clusterKeyFile), "clusterKeyFile", clusterKeyFile, "the path of a file");
}

const isPath = (value: unknown): boolean => value === null || typeof value === "string" || value instanceof URL;

function checkLease({ leaseMs }: ClusterOptions, { electionTimeoutMinMs: minMs }: Timing): number {
  if (leaseMs === undefined) return Math.floor(minMs * LEASE_SHARE);
  const allowed = `whole ms from 0, below electionTimeoutMinMs, ${minMs}`;
  must(isWhole(leaseMs, 0) && leaseMs < minMs, "leaseMs", leaseMs, allowed);
  return leaseMs;
}

/** With the paths of these files made absolute, where they are given. */
function located<T extends object>(options: T, names: readonly (keyof T)[]): T {
  const paths = names.map((name) => [name, options[name]] as const).filter(([, path]) => typeof path === "string");
  return { ...options, ...Object.fromEntries(paths.map(([name, path]) => [name, resolve(String(path))])) };
}

function locatedSecurity(security: NatsSecurity): NatsSecurity {
  const { tls } = security;
  must(tls !== null, "nats.tls", tls, "an object");
  const files = located(security, ["nkeyFile", "credsFile"]);
  return !isRecord(tls) ? files : { ...files, tls: located(tls, ["caFile", "certFile", "keyFile"]) };
}

function checkRestart(restart: ClusterOptions["restart"] = true): RestartOptions | null {
  if (restart === false) return null;
  const { max, withinMs } = restart === true ? RESTART_DEFAULT : restart;
  must(isWhole(max, 0), "restart.max", max, "whole numbers from 0");
  must(isWhole(withinMs, 1), "restart.withinMs", withinMs, "whole ms above 0");
  return { max, withinMs };
}

function checkRecord(record: ClusterOptions["record"] = false): Recording | null {
  if (record === false) return null;
  const { bytes = RECORD_BYTES_DEFAULT, folder = null } = record === true ? {} : record;
  const bytesAllowed = `${RECORD_BYTES_MIN} to ${RECORD_BYTES_MAX}`;
  must(isWhole(bytes, RECORD_BYTES_MIN, RECORD_BYTES_MAX), "record.bytes", bytes, bytesAllowed);
  must(folder === null || isFolder(folder), "record.folder", folder, "a folder");
  return { bytes, folder: folder === null ? null : resolve(folder) };
}

function accessOf(nats: readonly string[] | NatsAccess): NatsAccess & { readonly servers: readonly string[] } {
  if (isList(nats)) return { servers: nats };
  if (typeof nats.servers !== "string" && !isList(nats.servers)) throw invalid("nats.servers", "not given", "URLs");
  const servers = typeof nats.servers === "string" ? nats.servers.split(",") : nats.servers;
  if (servers.length === 0) throw invalid("nats.servers", "empty", "at least one URL");
  return { ...nats, servers };
}

const isList = (value: unknown): value is readonly string[] => Array.isArray(value);

function checkTiming(timing: Timing): void {
  const { electionTimeoutMinMs: min, electionTimeoutMaxMs: max, heartbeatMs } = timing;
  switch (timingProblem(timing)) {
    case "outOfRange":
      throw invalid("timing", `${min}-${max}, heartbeat ${heartbeatMs}`, `ms above 0, at most ${WAIT_MS_MAX}`);
    case "timeoutsReversed":
      throw invalid("timing.electionTimeoutMinMs", min, `less than electionTimeoutMaxMs, ${max}`);
    case "heartbeatTooSlow":
      throw invalid("timing.heartbeatMs", heartbeatMs, `at most a third of electionTimeoutMinMs, ${min / 3}`);
    case null:
  }
}
