/**
 * The options of `startCluster` and their checks. The options that a single node has too are checked by the library.
 */

import { checkFunction } from "../../lib/client/values/arguments.ts";
import { isRecord } from "../../lib/errors.ts";
import { warnOfUnknownNats } from "../../lib/nats/option-checks.ts";
import type { NatsAccess } from "../../lib/nats/security.ts";
import type { NodeSizes } from "../../lib/node/environment.ts";
import { absolutePaths, checkObjectOption, checkWhole, isFolder, isWhole, must } from "../../lib/node/option-checks.ts";
import {
  type CheckedSharedOptions,
  CLUSTER_SIZE_MAX,
  checkSharedOptions,
  type RecordOptions,
} from "../../lib/node/options.ts";
import type { LogLevel } from "../../lib/node/worker/protocol.ts";
import type { OutputReaders } from "../../lib/node/worker/start-worker.ts";
import { DURATION_MS_MAX } from "../../lib/platform/timer-duration.ts";
import { warnOfUnknown } from "../../lib/platform/unknown-options.ts";
import type { Timing } from "../../lib/raft/core/types.ts";
import type { HintSources } from "../../lib/raft/ports/transport.ts";
import { isName } from "../../lib/wire/names.ts";
import { nodeSitesOf, type SiteLayout } from "../faults/sites.ts";
import type { ClusterEvent } from "./events.ts";
import type { Duration } from "./faults/fault-api.ts";
import { checkSiteOptions } from "./site-options.ts";

/** The options of `startCluster`. */
export interface ClusterOptions {
  /** The number of nodes, 1 to 99. Their ids are n1, n2 and so on. Default: as many as `dataDir` holds, or 3. */
  readonly size?: number;
  /**
   * The number of nodes in each of up to 16 zones or regions, such as `{ eu: 2, us: 2, asia: 1 }`. The sites take the
   * ids n1, n2 and so on in this order. They need the embedded broker. Default: no sites.
   */
  readonly sites?: Readonly<Record<string, number>>;
  /**
   * The round trip between sites, up to 10 s: one value, or one for every pair under a key such as "eu:us". Default 0.
   */
  readonly rttMs?: Duration | Readonly<Record<string, Duration>>;
  /** `[A-Za-z0-9_-]{1,64}`. Default "graft". */
  readonly name?: string;
  /** The NATS servers to use: a list of URLs, or an object with URLs and credentials. Default: a broker is started. */
  readonly nats?: readonly string[] | NatsAccess;
  /**
   * A file with the keys that sign the nodes' messages. See `RaftNodeOptions.clusterKeyFile`.
   * Default: nothing is signed.
   */
  readonly clusterKeyFile?: string;
  /** The broker to start if `nats` is not given. Default "embedded". */
  readonly broker?: "embedded" | "nats-server";
  /**
   * The loopback port of the broker that is started, so that other programs can find it. Default 0,
   * which selects a free port.
   */
  readonly port?: number;
  /** Holds one folder for each node, and is kept. Default: a temporary folder, which `close` removes. */
  readonly dataDir?: string;
  readonly timing?: Partial<Timing>;
  /**
   * The duration of the leader's lease for `isLeader()` and `lead()`, in whole ms. It must be below the minimum
   * election timeout, and 0 turns leases off. The leader sends at least three heartbeats in that time. A cluster that
   * is started again with another value changes to that value. Default: 60% of the minimum election timeout.
   */
  readonly leaseMs?: number;
  /**
   * The highest feature level that the nodes agree to. The level of a cluster never decreases. At least 4.
   * Default: the highest.
   */
  readonly featureLevel?: number;
  /**
   * A whole number from 0 for each node id. Leadership moves to the caught-up node with the highest
   * one. Default: 0 for all.
   */
  readonly priorities?: Readonly<Record<string, number>>;
  /**
   * How long a planned hand-over or stop waits for `lead()` work to return, in ms from 0 to 3,600,000. Default 10,000.
   */
  readonly drainMs?: number;
  /**
   * The path or file: URL of a module whose default export is the result of `defineMachine`, or whose
   * `createStateMachine()` returns a `StateMachine`. Default: the key-value store.
   */
  readonly stateMachine?: string | URL;
  /**
   * The number of entries between two snapshots, at least 100. Large entries cause earlier snapshots. Default 100,000.
   */
  readonly snapshotEvery?: number;
  /**
   * How many entries stay in the log behind a snapshot, as a whole number from 0. A follower that is further behind
   * receives the snapshot. Default 4,096.
   */
  readonly keepEntries?: number;
  /** Makes each node record its recent events. See `RaftNodeOptions.record`. Default: false. */
  readonly record?: boolean | RecordOptions;
  /**
   * Restarts a node whose worker dies unexpectedly, which excludes `crash()` and errors that the node reports, such as
   * a failed disk. After more than `max` deaths within `withinMs`, the cluster gives up and emits `nodeGivenUp`.
   * Attempts that fail because NATS is unreachable are repeated and do not count. With false, the node stays down.
   * Default: 3 times within 60,000 ms.
   */
  readonly restart?: boolean | RestartOptions;
  /** A node that has not answered for this long is reported as hung, in whole ms from 100. Default 2,000. */
  readonly hungAfterMs?: number;
  /** Default "warn". */
  readonly logLevel?: LogLevel;
  /** Receives all events, including those of the start. */
  readonly onEvent?: (event: ClusterEvent) => void;
  /** Receives the nodes' log, one line of JSON at a time. Default: the log goes to stderr. */
  readonly onLog?: (line: string) => void;
}

/** How many times a worker that dies is restarted. */
export interface RestartOptions {
  /** A whole number from 0. */
  readonly max: number;
  /** In whole ms, above 0. */
  readonly withinMs: number;
}

export interface CheckedOptions
  extends CheckedSharedOptions,
    Pick<ClusterOptions, "dataDir" | "timing" | "onEvent" | "onLog"> {
  /** Null if the data folder decides. */
  readonly size: number | null;
  /** Null if the cluster has no sites. */
  readonly layout: SiteLayout | null;
  readonly name: string;
  readonly broker: "embedded" | "nats-server";
  readonly port: number;
  readonly priorities: Readonly<Record<string, number>>;
  readonly sizes: NodeSizes;
  /** Benchmarks restrict the sources, to measure each one. Default: all sources. */
  readonly hints?: HintSources;
  /** The live table reads what the nodes' threads print. Default: it goes to the streams of the process. */
  readonly output?: OutputReaders | undefined;
  /** Null if no node is restarted. */
  readonly restart: RestartOptions | null;
  readonly hungAfterMs: number;
}

export const SIZE_DEFAULT = 3;
export const BROKERS = ["embedded", "nats-server"] as const;
export const PORT_MAX = 65_535;
const RESTART_DEFAULT: RestartOptions = { max: 3, withinMs: 60_000 };
const HUNG_AFTER_MS = 2_000;
const HUNG_AFTER_MS_MIN = 100;

const OPTION_NAMES: Record<keyof ClusterOptions, true> = {
  size: true,
  sites: true,
  rttMs: true,
  name: true,
  nats: true,
  clusterKeyFile: true,
  broker: true,
  port: true,
  dataDir: true,
  timing: true,
  leaseMs: true,
  featureLevel: true,
  priorities: true,
  drainMs: true,
  stateMachine: true,
  snapshotEvery: true,
  keepEntries: true,
  record: true,
  restart: true,
  hungAfterMs: true,
  logLevel: true,
  onEvent: true,
  onLog: true,
};

/** @throws GraftError INVALID_OPTION, which names the option, its value and what is allowed. */
export function checkOptions(options: ClusterOptions): CheckedOptions {
  const given: unknown = options;
  must(isRecord(given), "options", options, "an object such as { size: 3 }");
  warnOfUnknown("", options, OPTION_NAMES);
  if (isRecord(options.nats)) warnOfUnknownNats(options.nats);
  const { record: _record, stateMachine: _stateMachine, restart = true, keepEntries, sites, rttMs, ...rest } = options;
  const { size = null, name = "graft", broker = "embedded", priorities = {}, hungAfterMs = HUNG_AFTER_MS } = options;
  const { dataDir, port = 0, onEvent = null } = options;
  must(size === null || isWhole(size, 1, CLUSTER_SIZE_MAX), "size", size, `1 to ${CLUSTER_SIZE_MAX}`);
  must(isName(name), "name", name, "[A-Za-z0-9_-]{1,64}");
  must(BROKERS.includes(broker), "broker", broker, BROKERS.join(", "));
  must(isWhole(port, 0, PORT_MAX), "port", port, `0 to ${PORT_MAX}`);
  must(port === 0 || options.nats === undefined, "port", port, "either port or nats");
  must(dataDir === undefined || isFolder(dataDir), "dataDir", dataDir, "a folder");
  const hungAllowed = `whole ms from ${HUNG_AFTER_MS_MIN} to ${DURATION_MS_MAX}`;
  must(isWhole(hungAfterMs, HUNG_AFTER_MS_MIN, DURATION_MS_MAX), "hungAfterMs", hungAfterMs, hungAllowed);
  if (keepEntries !== undefined) checkWhole("keepEntries", keepEntries, 0);
  checkObjectOption("priorities", priorities);
  for (const [node, priority] of Object.entries(priorities)) checkWhole(`priorities.${node}`, priority, 0);
  if (onEvent !== null) checkFunction("onEvent", onEvent);
  const shared = checkSharedOptions(options, options.nats ?? []);
  const layout = checkSiteOptions({
    sites,
    rttMs,
    size,
    isEmbedded: shared.nats.length === 0 && broker === "embedded",
  });
  return {
    ...absolutePaths(rest, ["dataDir"]),
    ...shared,
    size: layout === null ? size : nodeSitesOf(layout).size,
    layout,
    name,
    broker,
    port,
    priorities,
    sizes: keepEntries === undefined ? {} : { trailingEntries: keepEntries },
    restart: checkRestart(restart),
    hungAfterMs,
  };
}

function checkRestart(restart: boolean | RestartOptions): RestartOptions | null {
  must(restart !== null, "restart", restart, "an object");
  if (restart === false) return null;
  if (isRecord(restart)) warnOfUnknown("restart.", restart, RESTART_DEFAULT);
  const { max, withinMs } = restart === true ? RESTART_DEFAULT : restart;
  checkWhole("restart.max", max, 0);
  must(isWhole(withinMs, 1), "restart.withinMs", withinMs, "whole ms above 0");
  return { max, withinMs };
}
