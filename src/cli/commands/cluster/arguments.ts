/** The settings of `graft-cluster`, and how its flags are parsed into them. */

import { CHAOS_LEVELS, type ChaosLevel } from "../../../lab/chaos/plan.ts";
import { BROKERS, PORT_MAX } from "../../../lab/cluster/options.ts";
import { SEED_MAX } from "../../../lab/console/prompt-command.ts";
import { nodeSitesOf, type SiteLayout } from "../../../lab/faults/sites.ts";
import type { NatsAccess } from "../../../lib/node/options.ts";
import type { Timing } from "../../../lib/raft/core/types.ts";
import {
  fileName,
  type GivenValues,
  optionalFlag,
  parseName,
  parseOneOf,
  required,
  timingOf,
  wholeNumber,
} from "../../args/arguments.ts";
import { parseDuration } from "../../args/duration.ts";
import type { EnvVars } from "../../args/env-vars.ts";
import { CLUSTER_SIZE_MAX } from "../../args/flags.ts";
import { isNatsFlag } from "../../args/nats-flags.ts";
import { natsSecurityOf } from "../../args/nats-security.ts";
import { parseNatsUrls } from "../../args/nats-url.ts";
import { type SharedRaftSettings, sharedRaftSettingsOf } from "../../args/raft-flags.ts";
import { sitesOf } from "../../args/site-flags.ts";
import { UsageError, usageError } from "../../args/usage.ts";

export type BrokerOption = (typeof BROKERS)[number];

/** The NATS servers that a cluster uses. */
export interface ClusterServers {
  /** Existing servers to connect to, or null to start `broker`. */
  readonly nats: NatsAccess | null;
  readonly broker: BrokerOption;
}

export interface ClusterCommandSettings extends ClusterServers, SharedRaftSettings {
  /** Null selects the number of nodes in the data folder, or the default for a new cluster. */
  readonly size: number | null;
  /** Null if the cluster has no sites. */
  readonly layout: SiteLayout | null;
  readonly name: string;
  /** The port of the broker that is started: 0 selects a free port. */
  readonly port: number;
  /** Null selects a temporary folder. */
  readonly dataDir: string | null;
  readonly timing: Timing;
  /** Null if no faults are injected. */
  readonly chaos: ChaosFlags | null;
  /** The port of the dashboard: 0 selects a free port, and null turns the dashboard off. */
  readonly dashboardPort: number | null;
  /** Null runs the cluster until it is stopped. */
  readonly durationMs: number | null;
  /** Whether to read commands from the standard input. */
  readonly prompt: boolean;
}

export interface ChaosFlags {
  readonly level: ChaosLevel;
  /** Null selects a random seed. */
  readonly seed: number | null;
  readonly historyFile: string | null;
}

export function clusterSettingsOf(all: GivenValues, env: EnvVars): ClusterCommandSettings {
  const given = all.exclusive("nats", "port");
  if (given.has("nats") && given.has("port")) throw new UsageError({ type: "natsAndPort" });
  const source = natsSourceOf(given, env);
  const size = optionalFlag(given, "size", wholeNumber(1, CLUSTER_SIZE_MAX));
  const layout = sitesOf(given, "size");
  if (layout === null && given.has("rtt")) throw usageError("sites.rttAlone");
  if (layout !== null && (source.nats !== null || source.broker !== "embedded")) throw usageError("sites.embedded");
  return {
    ...source,
    size: layout === null ? size : nodeSitesOf(layout).size,
    layout,
    name: required(given, "name", parseName),
    port: optionalFlag(given, "port", wholeNumber(0, PORT_MAX)) ?? 0,
    ...sharedRaftSettingsOf(given),
    dataDir: optionalFlag(given, "data", fileName),
    timing: timingOf(given),
    chaos: chaosOf(given),
    dashboardPort: optionalFlag(given, "dashboard", wholeNumber(0, PORT_MAX)),
    durationMs: optionalFlag(given, "duration", parseDuration),
    prompt: !given.has("no-prompt"),
  };
}

export function natsSourceOf(all: GivenValues, env: EnvVars): ClusterServers {
  const given = all.exclusive("nats", "broker");
  const source = { nats: accessOf(given, env), broker: required(given, "broker", parseOneOf(BROKERS)) };
  if (given.has("nats") && given.has("broker")) throw new UsageError({ type: "natsAndBroker" });
  return source;
}

function chaosOf(given: GivenValues): ChaosFlags | null {
  const level = optionalFlag(given, "chaos", parseOneOf(CHAOS_LEVELS));
  if (level !== null) {
    const seed = optionalFlag(given, "seed", wholeNumber(0, SEED_MAX));
    return { level, seed, historyFile: optionalFlag(given, "history", fileName) };
  }
  for (const option of ["seed", "history"] as const)
    if (given.typed.has(option)) throw new UsageError({ type: "needsChaos", option });
  return null;
}

function accessOf(given: GivenValues, env: EnvVars): NatsAccess | null {
  const servers = optionalFlag(given, "nats", parseNatsUrls);
  if (servers !== null) return { servers, ...natsSecurityOf(given, servers, env) };
  for (const option of given.typed.keys()) if (isNatsFlag(option)) throw new UsageError({ type: "needsNats", option });
  return null;
}
