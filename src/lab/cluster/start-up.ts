/**
 * Starts the nodes of a cluster. All nodes are opened first, and their folders determine the cluster (`formation.ts`).
 *
 * No node starts before all are known to belong to one cluster, and a non-member never starts.
 */
import { randomBytes } from "node:crypto";
import { invalidOption } from "../../lib/errors.ts";
import { withoutCredentials } from "../../lib/given-value.ts";
import { warnOfIneffectiveOptions } from "../../lib/node/ineffective-options.ts";
import { jsonLog } from "../../lib/node/json-log.ts";
import { toStderr } from "../../lib/node/stderr-log.ts";
import type { OpenedNode } from "../../lib/node/worker/protocol.ts";
import { callIsolated } from "../../lib/platform/isolated-callback.ts";
import { type Configuration, featureLevelOf, type Member, type NodeId } from "../../lib/raft/core/types.ts";
import { temporaryId } from "../../lib/wire/lineage.ts";
import { allOrFirstError } from "./all.ts";
import type { ClusterNode } from "./cluster-node.ts";
import { type ClusterNodes, firstIds } from "./cluster-nodes.ts";
import type { ClusterEvent } from "./events.ts";
import { newFormation, type Roster, refuseOtherSize, rosterOf, wipedMembers } from "./formation.ts";
import { type CheckedOptions, SIZE_DEFAULT } from "./options.ts";
import { isNatsAway } from "./restarts.ts";

export interface StartDeps {
  /** One node for each existing folder, or the nodes of a new cluster if there are no folders. */
  readonly nodes: ClusterNodes;
  /** The parent of the nodes' folders. */
  readonly folder: string;
  /** The folder is deleted when the cluster stops. */
  readonly isTemporary: boolean;
  readonly options: CheckedOptions;
  /** The NATS addresses that the nodes use, unless they stand in sites. */
  readonly servers: readonly string[];
  readonly siteServers: ReadonlyMap<string, readonly string[]>;
  readonly emit: (event: ClusterEvent) => void;
}

/**
 * A node's connect timeout runs while the threads of the other nodes load, which on a busy host can take all of it. A
 * broker that the cluster has started is known to listen, so a node tries again, for about a minute in all.
 */
const OWN_BROKER_ATTEMPTS = 24;

type Opened = Map<NodeId, OpenedNode>;

/** Resolves once all members run. Returns the members that restarted with an empty folder and must be re-added. */
export async function startNodes(deps: StartDeps): Promise<readonly Member[]> {
  const { nodes, folder, isTemporary, options, servers, siteServers, emit } = deps;
  const { name, size } = options;
  const opened = await openAll(nodes.all, options);
  const roster = rosterOf(folder, opened);
  if (roster !== null) refuseOtherSize(folder, roster, size ?? roster.members.length);
  if (roster !== null && options.layout !== null) refuseOtherIds(folder, roster);
  // An earlier start may have left unformed folders. Those within the size are used, and the others are left alone.
  await keepOnly(roster?.members ?? firstIds(size ?? SIZE_DEFAULT), deps, opened);
  const randomHex = randomBytes(16).toString("hex");
  const formation =
    roster?.formation ?? newFormation(opened, options, isTemporary ? temporaryId(randomHex) : randomHex);
  // External servers may already carry a cluster of this name. A broker that this cluster started cannot.
  if (roster === null && options.nats.length > 0) await nodes.all[0]?.reserveName(formation);
  const nats = servers.map(withoutCredentials).join(",");
  const sites = Object.fromEntries([...siteServers].map(([site, addresses]) => [site, addresses.join(",")]));
  emit({ type: "clusterStarted", size: nodes.all.length, name, nats, ...(siteServers.size > 0 && { sites }) });
  for (const node of roster?.nonMembers ?? []) emit({ type: "nodeRemoved", node });
  warnOfOverridden(options, formation.configuration);
  await allOrFirstError(
    nodes.all.filter(({ id }) => opened.get(id)?.formation === null).map((node) => node.form(formation)),
  );
  await allOrFirstError(nodes.all.map((node) => node.start()));
  if (options.stateMachine !== undefined) await shareAnnouncement(nodes.all);
  return wipedMembers(formation, opened);
}

/** The folders do not record sites, so only the first ids can be placed. @throws GraftError INVALID_OPTION */
function refuseOtherIds(folder: string, { members }: Roster): void {
  const placed = firstIds(members.length);
  if (placed.every((id) => members.includes(id))) return;
  const allowed = `a folder with ${placed.join(", ")}, which the sites place. This one has ${members.join(", ")}`;
  throw invalidOption("dataDir", folder, allowed);
}

/**
 * A typed command needs the announcement of every member, and a test may break one before a leader has heard from all.
 * So if all nodes have loaded the same commands, each of them is told so now.
 */
async function shareAnnouncement(nodes: readonly ClusterNode[]): Promise<void> {
  const [first = "", ...others] = await Promise.all(nodes.map((node) => node.announcement().catch(() => "")));
  if (others.every((other) => other === first)) await Promise.all(nodes.map((node) => node.setAnnouncedByAll(first)));
}

/** All nodes request the same lease, so the cluster changes to it. Only the feature level can be overridden. */
function warnOfOverridden(options: CheckedOptions, configuration: Configuration): void {
  const { name: cluster, logLevel, onLog, featureLevel } = options;
  const log = jsonLog({ cluster }, logLevel, (line) => callIsolated(() => (onLog ?? toStderr)(line)));
  const found = { ...configuration, featureLevel: featureLevelOf(configuration) };
  warnOfIneffectiveOptions(log, { featureLevel }, found);
}

async function openAll(nodes: readonly ClusterNode[], { nats }: CheckedOptions): Promise<Opened> {
  const attempts = nats.length === 0 ? OWN_BROKER_ATTEMPTS : 1;
  return new Map(await allOrFirstError(nodes.map(async (node) => [node.id, await open(node, attempts)] as const)));
}

async function open(node: ClusterNode, attempts: number): Promise<OpenedNode> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await node.open();
    } catch (error) {
      if (!isNatsAway(error) || attempt === attempts) throw error;
    }
  }
}

/** Drops the nodes that are not `wanted`, and opens an empty folder for each wanted node that has none. */
async function keepOnly(wanted: readonly NodeId[], { nodes, options }: StartDeps, opened: Opened): Promise<void> {
  const surplus = nodes.all.filter(({ id }) => !wanted.includes(id));
  await Promise.all(surplus.map((node) => nodes.drop(node)));
  for (const { id } of surplus) opened.delete(id);
  const missing = wanted.filter((id) => nodes.find(id) === undefined).map((id) => nodes.spawn(id));
  for (const [id, node] of await openAll(missing, options)) opened.set(id, node);
}
