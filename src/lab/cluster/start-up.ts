/**
 * How a cluster starts: all nodes are opened, and their folders say what it is. Law: nobody is started before all are known to be of one
 * cluster, new or old (`formation`), and nobody ever who is no member of it.
 */
import { randomBytes } from "node:crypto";
import {
  type Configuration,
  featureLevelOf,
  LEASE_CHANGE_LEVEL,
  type Member,
  type NodeId,
} from "../../lib/core/types.ts";
import { withoutCredentials } from "../../lib/errors.ts";
import { warnOfIneffectiveOptions } from "../../lib/node/ineffective-options.ts";
import { jsonLog, toStderr } from "../../lib/node/json-log.ts";
import { type CheckedOptions, SIZE_DEFAULT } from "../../lib/node/options.ts";
import type { OpenedNode } from "../../lib/node/worker/protocol.ts";
import { callIsolated } from "../../lib/platform/isolated-callback.ts";
import { allOrFirstError } from "./all.ts";
import type { ClusterNode } from "./cluster-node.ts";
import { type ClusterNodes, firstIds } from "./cluster-nodes.ts";
import type { ClusterEvent } from "./events.ts";
import { newFormation, refuseOtherSize, rosterOf, wipedMembers } from "./formation.ts";

export interface StartDeps {
  /** As many as have a folder; or, where none has, as a new cluster needs. */
  readonly nodes: ClusterNodes;
  /** Where their folders are. */
  readonly folder: string;
  readonly options: CheckedOptions;
  /** Of NATS, as the nodes use them. */
  readonly servers: readonly string[];
  readonly emit: (event: ClusterEvent) => void;
}

type Opened = Map<NodeId, OpenedNode>;

/** Resolves once all members run: to those that have come back with an empty folder, and are none until they are admitted anew. */
export async function startNodes({ nodes, folder, options, servers, emit }: StartDeps): Promise<readonly Member[]> {
  const { name, size } = options;
  const opened = await openAll(nodes.all);
  const roster = rosterOf(folder, opened);
  if (roster !== null) refuseOtherSize(folder, roster, size ?? roster.members.length);
  // Of folders that a start before this one left unformed, those within the size are used, and the rest left alone.
  await keepOnly(roster?.members ?? firstIds(size ?? SIZE_DEFAULT), nodes, opened);
  if (roster === null) await refuseSecond(nodes, options);
  emit({ type: "clusterStarted", size: nodes.all.length, name, nats: servers.map(withoutCredentials).join(",") });
  for (const node of roster?.nonMembers ?? []) emit({ type: "nodeRemoved", node });
  const formation = roster?.formation ?? newFormation(opened, options, randomBytes(16).toString("hex"));
  warnOfOverridden(options, formation.configuration);
  await allOrFirstError(
    nodes.all.filter(({ id }) => opened.get(id)?.formation === null).map((node) => node.form(formation)),
  );
  await allOrFirstError(nodes.all.map((node) => node.start()));
  return wipedMembers(formation, opened);
}

/** All nodes ask for the same lease, so the cluster changes to it, unless the feature level is held at 1. */
function warnOfOverridden(options: CheckedOptions, configuration: Configuration): void {
  const { name: cluster, logLevel, onLog, leaseMs, featureLevel } = options;
  const log = jsonLog({ cluster }, logLevel, (line) => callIsolated(() => (onLog ?? toStderr)(line)));
  const found = { ...configuration, featureLevel: featureLevelOf(configuration) };
  const canChangeLease = Math.max(featureLevel, found.featureLevel) >= LEASE_CHANGE_LEVEL;
  warnOfIneffectiveOptions(log, canChangeLease ? { featureLevel } : { leaseMs }, found);
}

const openAll = async (nodes: readonly ClusterNode[]): Promise<Opened> =>
  new Map(await allOrFirstError(nodes.map(async (node) => [node.id, await node.open()] as const)));

/** Those that have no folder, or none any more, get an empty one; whoever is not `wanted` is not started. */
async function keepOnly(wanted: readonly NodeId[], nodes: ClusterNodes, opened: Opened): Promise<void> {
  const surplus = nodes.all.filter(({ id }) => !wanted.includes(id));
  await Promise.all(surplus.map((node) => nodes.drop(node)));
  for (const { id } of surplus) opened.delete(id);
  const missing = wanted.filter((id) => nodes.find(id) === undefined).map((id) => nodes.spawn(id));
  for (const [id, node] of await openAll(missing)) opened.set(id, node);
}

/** On servers that others use too there may be a cluster of this name. On a broker of its own there is none, and nobody is asked. */
async function refuseSecond(nodes: ClusterNodes, { nats, leaseMs }: CheckedOptions): Promise<void> {
  const [first] = nodes.all;
  if (nats.length > 0) await first?.refuseSecondCluster(nodes.all.length, leaseMs);
}
