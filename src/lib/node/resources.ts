/**
 * Opens what a node needs before it can run: its folder, its NATS connection and its state. If one of them fails to
 * open, the others are closed again.
 */

import { securityFor } from "../nats/credentials.ts";
import type { NatsLink } from "../nats/link.ts";
import type { TransportLog } from "../nats/log.ts";
import { duplicateId } from "../raft/driver/driver-errors.ts";
import { latestChunks } from "../raft/driver/snapshots/snapshot-manager.ts";
import { Sessions } from "../service/apply/sessions.ts";
import type { NodeStorage } from "../service/ports/commands-file.ts";
import type { StateMachine } from "../service/ports/state-machine.ts";
import { openStorage } from "../storage/open-storage.ts";
import type { LogState } from "../storage/record.ts";
import { restoredFrom } from "../storage/restore-marker.ts";
import { onDisk } from "../storage/storage-errors.ts";
import { Store } from "../store/store.ts";
import { isRestored } from "../wire/lineage.ts";
import { type KeySource, noKeys } from "../wire/signature.ts";
import type { NodeEnvironment, NodeOptions } from "./environment.ts";
import { openClusterKeys } from "./transport/cluster-keys.ts";
import { hasDuplicate } from "./transport/duplicate-check.ts";

export interface NodeResources {
  readonly storage: NodeStorage;
  readonly link: NatsLink;
  readonly machine: Sessions;
  readonly store: Store;
  /** The application's state machine, if it has one. */
  readonly own: StateMachine | null;
  readonly keys: KeySource;
  /** The id of the cluster from which the folder was restored or rescued, or null. */
  readonly restoredFrom: string | null;
}

/**
 * Refuses to start if another process runs on the same data. On a network folder each host can hold the lock, and what
 * looks like a torn write to one process may be the other's write in progress.
 */
async function refuseDuplicateNode(
  { identity, formation }: LogState,
  { clock, randomHex, createCodec }: NodeEnvironment,
  connecting: Promise<NatsLink>,
  keys: KeySource,
): Promise<void> {
  if (formation === null) return;
  const deps = { link: await connecting, codec: createCodec(keys), clock, boot: randomHex() };
  const probing = hasDuplicate(deps, { ...identity, clusterId: formation.clusterId });
  // If the connection fails here, the start reports that later.
  if (await probing.catch(() => false)) throw duplicateId(identity.nodeId);
}

function openFolder(
  { folder, clusterName, nodeId, sizes = {} }: NodeOptions,
  environment: NodeEnvironment,
  beforeRepair: (state: LogState) => Promise<void>,
): Promise<NodeStorage> {
  const { fileSystem, randomHex: makeIncarnation } = environment;
  const { segmentBytes, segmentBytesMax } = sizes;
  return openStorage({
    fileSystem,
    folder,
    clusterName,
    nodeId,
    makeIncarnation,
    ...(environment.checksForDuplicate === true ? { beforeRepair } : {}),
    ...(segmentBytes === undefined ? {} : { segmentBytes }),
    ...(segmentBytesMax === undefined ? {} : { segmentBytesMax }),
  });
}

/** Logs the messages of a transport as warnings of the node. */
export const warningsOf =
  ({ log }: NodeOptions): TransportLog =>
  (message, values) =>
    log.warn(values, message);

const keysOf = (options: NodeOptions, { clock }: NodeEnvironment): KeySource =>
  options.clusterKeyFile === undefined ? noKeys : openClusterKeys(options.clusterKeyFile, clock, warningsOf(options));

/**
 * Locks and reads the node's folder, connects to NATS and restores the state machine.
 * @throws GraftError DATA_FOLDER_*, LOG_DAMAGED, NATS_*, DUPLICATE_ID, CLUSTER_SUPERSEDED, OLD_CLUSTER_RUNNING
 */
export async function openResources(options: NodeOptions, environment: NodeEnvironment): Promise<NodeResources> {
  const { clusterName, nodeId, natsServers, security = {} } = options;
  const keys = keysOf(options, environment);
  const access = {
    ...securityFor(nodeId, security),
    servers: [...natsServers],
    name: `graft-${clusterName}-${nodeId}`,
  };
  const opening = openFolder(options, environment, (state) =>
    refuseDuplicateNode(state, environment, connecting, keys),
  );
  const connecting = environment.connect(access, options.cancelConnect);
  const [storage, link] = await Promise.allSettled([opening, connecting]);
  if (storage.status === "fulfilled" && link.status === "fulfilled")
    return withMachine(options, environment, { storage: storage.value, link: link.value, keys });
  if (storage.status === "fulfilled") await storage.value.close();
  if (link.status === "fulfilled") await link.value.close();
  throw storage.status === "rejected" ? storage.reason : link.status === "rejected" ? link.reason : new Error();
}

async function originOf(
  { folder }: NodeOptions,
  { fileSystem }: NodeEnvironment,
  { recovered: { formation } }: NodeStorage,
): Promise<string | null> {
  if (formation === null || !isRestored(formation.clusterId)) return null;
  return restoredFrom(await onDisk(fileSystem.list(folder)));
}

async function withMachine(
  options: NodeOptions,
  environment: NodeEnvironment,
  deps: Omit<NodeResources, "machine" | "store" | "own" | "restoredFrom">,
): Promise<NodeResources> {
  const { link } = deps;
  const storage = environment.watchStorage?.(deps.storage) ?? deps.storage;
  try {
    const store = environment.createStore?.() ?? new Store();
    const own: StateMachine | null = options.createStateMachine?.() ?? null;
    const machine = new Sessions(own, store);
    if (storage.snapshots.latest !== null) await machine.restore(latestChunks(storage.snapshots));
    return { ...deps, storage, machine, store, own, restoredFrom: await originOf(options, environment, storage) };
  } catch (error) {
    await Promise.allSettled([link.close(), storage.close()]);
    throw error;
  }
}
