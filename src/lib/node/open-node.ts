/**
 * The steps by which a node starts. No Raft decision is made here.
 *
 * A node is first opened (`resources.ts`), then formed if its folder is new, and then started (`assemble-driver.ts`).
 */

import { GraftError, invalidOption } from "../errors.ts";
import type { NatsLink } from "../nats/link.ts";
import type { TransportLog } from "../nats/log.ts";
import { BackupSource } from "../operations/backup/backup-source.ts";
import type { Tracing } from "../operations/diagnostics/trace/tracing.ts";
import { type ManagedNode, manageHandler } from "../operations/manage/handler.ts";
import { MANAGE_VERB } from "../operations/manage/messages.ts";
import { findingsHandler } from "../operations/operator/client-findings.ts";
import { jobsHandler } from "../operations/operator/jobs.ts";
import { listenToOperator } from "../operations/operator/listener.ts";
import { encodeDelays } from "../operations/operator/node-delays.ts";
import { encodeStatus } from "../operations/operator/node-status.ts";
import { traceHandler } from "../operations/operator/trace.ts";
import { within } from "../platform/deadline.ts";
import {
  type Configuration,
  configurationOfVoters,
  FEATURE_LEVEL_FLOOR,
  type LogPosition,
  type Member,
} from "../raft/core/types.ts";
import type { Driver } from "../raft/driver/driver.ts";
import { supervised, withErrorCode } from "../raft/driver/driver-errors.ts";
import type { MembersHost } from "../raft/ports/members.ts";
import type { Formation, Identity } from "../raft/ports/storage.ts";
import type { NodeStorage } from "../service/ports/commands-file.ts";
import type { Service } from "../service/service.ts";
import { type FormationFile, openFormationFile } from "../storage/formation-file.ts";
import { type FolderVerdict, writeVerdict } from "../storage/verdict-file.ts";
import type { FormationRequest } from "../wire/formation-types.ts";
import type { KeySource } from "../wire/signature.ts";
import { assembleDriver, type NodeParts } from "./assemble-driver.ts";
import { type FormationDeps, FormationDriver } from "./bootstrap/formation-driver.ts";
import { LinkFormationTransport } from "./bootstrap/formation-transport.ts";
import { type NameReservation, reserveName } from "./bootstrap/name-reservation.ts";
import { type SuccessionDeps, SuccessionGuard } from "./bootstrap/succession-guard.ts";
import { type NodeEnvironment, type NodeOptions, realEnvironment } from "./environment.ts";
import { NodeInspector } from "./inspector.ts";
import { type NodeResources, openResources, warningsOf } from "./resources.ts";

/** Returns the last position of the log and the newest configuration, whether committed or not. */
function latestOf({ recovered, snapshots }: NodeStorage): { last: LogPosition; configuration: Configuration } {
  const { base, entries, formation } = recovered;
  const { index, term } = entries.at(-1) ?? base;
  const entry = entries.findLast(({ type }) => type === "configuration");
  const before = snapshots.latest?.configuration ?? formation?.configuration ?? configurationOfVoters([]);
  return { last: { index, term }, configuration: entry?.type === "configuration" ? entry.configuration : before };
}

/** A node that belongs to a cluster needs no formation file, because its log records the formation. */
const NO_RECORD: FormationFile = { record: { type: "free" }, save: async () => undefined };

const VERDICT_WRITE_MS = 10_000;
const VERDICT_NOT_STORED =
  "could not record in the data folder that it must stay stopped: do not start a node on it again, or writes may be lost";

/** A node whose resources are open. It can be started once it belongs to a cluster. */
export class OpenNode {
  readonly identity: Identity;
  readonly inspector: NodeInspector;
  readonly #self: Member;
  formation: Formation | null;
  /** True if the folder belonged to no cluster when it was opened. */
  readonly #isNew: boolean;
  latest: { readonly last: LogPosition; readonly configuration: Configuration };
  readonly #options: NodeOptions;
  readonly #environment: NodeEnvironment;
  readonly #resources: NodeResources;
  readonly #storage: NodeStorage;
  readonly #link: NatsLink;
  readonly #keys: KeySource;
  readonly #warn: TransportLog;
  /** True if independent processes join and leave the cluster. False if one supervisor decides who the members are. */
  #isSelfManaged = false;
  /** True once a member has reported that this node was removed. */
  #isRemoved = false;
  #hasStarted = false;
  #driver: Driver<Service> | null = null;
  #tracing: Tracing | null = null;
  /** Aborted, with DATA_FOLDER_LOST as the reason, when the folder is deleted, replaced or unmounted. */
  readonly #folderLost = new AbortController();

  constructor(options: NodeOptions, environment: NodeEnvironment, resources: NodeResources) {
    const { storage, link, store, keys } = resources;
    this.#resources = resources;
    this.#options = options;
    this.#environment = environment;
    this.#storage = storage;
    this.#link = link;
    this.#keys = keys;
    this.#warn = warningsOf(options);
    this.identity = storage.recovered.identity;
    this.#self = { id: this.identity.nodeId, incarnation: this.identity.incarnation };
    this.formation = storage.recovered.formation;
    this.#isNew = this.formation === null;
    this.latest = latestOf(storage);
    storage.onLost?.((error) => {
      this.#folderLost.abort(error);
      this.#driver?.end(withErrorCode(error, "STORAGE_FAILED"));
    });
    this.inspector = new NodeInspector({
      ...this.#self,
      version: environment.serviceVersion ?? "",
      link,
      store,
      clock: environment.clock,
      log: options.log,
    });
    if (environment.serviceVersion !== undefined) this.#listenToOperator();
  }

  /** Each row is a verb of the operator's channel. A handler may be called before the driver exists. */
  #listenToOperator(): void {
    const { clusterName } = this.#options;
    const backups = new BackupSource({
      ...this.#options,
      hasStateMachine: () => this.#resources.machine.hasMachineState,
      link: this.#link,
      clock: this.#environment.clock,
      running: () =>
        this.#driver && { ...this.#driver.formation(), snapshots: this.#driver.application.snapshotSupplier },
    });
    listenToOperator(
      { link: this.#link, clusterName, self: this.#self, log: this.#warn },
      {
        backup: backups.handle,
        findings: findingsHandler(() => this.inspector.clientFindings()),
        jobs: jobsHandler((filter) => this.inspector.jobs.view(filter)),
        delays: (_, reply) => reply(encodeDelays(this.inspector.delays?.read(this.#environment.clock.nowMs()))),
        [MANAGE_VERB]: manageHandler(() => this.#managedNode()),
        status: (_, reply) => reply(encodeStatus(this.inspector.status())),
        trace: traceHandler(
          () => this.#tracing && this.#driver && { ...this.#driver.formation(), tracing: this.#tracing },
          this.#environment.clock,
        ),
      },
    );
  }

  /**
   * Writes `formation` to the log and syncs it.
   * @throws GraftError DATA_FOLDER_OF_ANOTHER if the folder already belongs to a cluster.
   */
  async form(formation: Formation): Promise<void> {
    if (this.formation !== null) throw this.#formedAlready(this.formation, formation);
    this.#folderLost.signal.throwIfAborted();
    const { hardState } = this.#storage.recovered;
    await new Promise<void>((resolve, reject) =>
      this.#storage.append({ formation, hardState, entries: [], restartFrom: null }, (error) =>
        error === null ? resolve() : reject(error),
      ),
    );
    this.formation = formation;
    this.latest = { ...this.latest, configuration: formation.configuration };
  }

  /**
   * Returns the driver that forms or joins a cluster with other processes. The caller runs it before `start`, and it
   * then answers other processes until it is closed. A node that is already formed does not open the formation file, so
   * neither damage to that file nor a full disk prevents its start.
   * @throws GraftError LOG_DAMAGED or STORAGE_FAILED if the file of an unfinished formation cannot be read.
   */
  async openFormation(request: FormationRequest & Pick<FormationDeps, "onWait">): Promise<FormationDriver> {
    const { clusterName, folder } = this.#options;
    this.#isSelfManaged = request.aim !== "answer";
    const { fileSystem, clock, randomHex: makeId } = this.#environment;
    const { incarnation } = this.#self;
    const file = this.formation === null ? await openFormationFile({ fileSystem, folder, incarnation }) : NO_RECORD;
    const deps: FormationDeps = {
      ...request,
      featureLevel: this.#options.preferences?.featureLevel ?? FEATURE_LEVEL_FLOOR,
      onWait: (on) => {
        this.inspector.waitingFor = on;
        request.onWait(on);
      },
      clusterName,
      self: this.#self,
      formation: this.formation,
      store: { record: file.record, save: file.save, form: (formation) => this.form(formation) },
      transport: this.#formationTransport(),
      clock,
      makeId,
      log: this.#options.log,
      participant: () => this.#driver,
      onRemoved: () => this.#removed(),
    };
    return new AbortableFormation(deps, this.#folderLost.signal);
  }

  /** During a start, `start` reports the removal to its caller. */
  #removed(): void {
    this.#isRemoved = true;
    if (this.#hasStarted) this.#driver?.end(nodeRemoved(this.#options));
  }

  /**
   * Reserves the name unless another cluster has it. A supervisor calls this before `form` on shared servers.
   * @throws GraftError CLUSTER_EXISTS, NATS_*
   */
  reserveName(formation: Formation): Promise<NameReservation> {
    const { clusterName } = this.#options;
    const { clock } = this.#environment;
    const transport = this.#formationTransport();
    return reserveName({ clusterName, self: this.#self, formation, transport, clock });
  }

  /** Returns the guard that keeps this node's cluster and a restored one apart. The caller starts and closes it. */
  openSuccessionGuard({ clusterId }: Formation, onConflict: SuccessionDeps["onConflict"]): SuccessionGuard {
    return new SuccessionGuard({
      ...this.#options,
      clusterId,
      self: this.#self,
      term: this.#storage.recovered.hardState.term,
      restoredFrom: this.#resources.restoredFrom,
      link: this.#link,
      keys: this.#keys,
      clock: this.#environment.clock,
      hasLeader: () => (this.#driver?.report().leader ?? null) !== null,
      onConflict,
    });
  }

  /** Never rejects, and does not wait for a hung disk, because the node must stop in any case. */
  async storeVerdict(verdict: FolderVerdict): Promise<void> {
    const { folder, log } = this.#options;
    const { fileSystem, clock } = this.#environment;
    try {
      const written = await within(writeVerdict(fileSystem, folder, verdict), VERDICT_WRITE_MS, clock);
      if (written === "late") log.error({ folder, waitedMs: VERDICT_WRITE_MS }, VERDICT_NOT_STORED);
    } catch (err) {
      log.error({ folder, err }, VERDICT_NOT_STORED);
    }
  }

  #formationTransport(): LinkFormationTransport {
    const { clusterName, nodeId } = this.#options;
    return new LinkFormationTransport({
      link: this.#link,
      keys: this.#keys,
      clusterName,
      nodeId,
      clock: this.#environment.clock,
      log: this.#warn,
    });
  }

  /**
   * Starts the driver.
   * @throws GraftError INVALID_OPTION if the node is not formed; NODE_REMOVED; DATA_FOLDER_LOST
   */
  async start(): Promise<Driver<Service>> {
    const { formation } = this;
    if (formation === null) throw invalidOption("formation", null, "a formation: call form before start");
    if (this.#isRemoved) throw nodeRemoved(this.#options);
    this.#folderLost.signal.throwIfAborted();
    this.#logRecoveryWarnings();
    const { driver, tracing } = assembleDriver(this.#parts(), formation);
    this.#driver = driver;
    this.#tracing = tracing;
    await driver.start();
    this.#folderLost.signal.throwIfAborted();
    if (this.#isRemoved) throw nodeRemoved(this.#options);
    this.#hasStarted = true;
    return driver;
  }

  /** Closes all resources. It may be called during `start`. */
  async close(): Promise<void> {
    if (this.#driver !== null) return this.#driver.close();
    await Promise.allSettled([this.#link.close(), this.#storage.close()]);
  }

  #parts(): NodeParts {
    return {
      ...this.#resources,
      options: this.#options,
      environment: this.#environment,
      self: this.#self,
      isNew: this.#isNew,
      inspector: this.inspector,
      members: this.#membersHost(),
    };
  }

  #logRecoveryWarnings(): void {
    const { log } = this.#options;
    const { id: nodeId, incarnation } = this.#self;
    const { voters, outgoing, learners } = this.latest.configuration;
    const known = [...voters, ...outgoing, ...learners].filter(({ id }) => id === nodeId);
    if (known.length > 0 && known.every((member) => member.incarnation !== incarnation))
      log.warn(
        { node: nodeId },
        "the cluster knows this node with another data folder, so its votes do not count until a membership change admits it",
      );
    const { tornBytes } = this.#storage.recovered;
    if (tornBytes > 0) log.warn({ tornBytes }, "removed an unfinished write from the end of the log");
  }

  #managedNode(): ManagedNode | null {
    const { coordinator, listener } = this.inspector;
    if (this.#driver === null || coordinator === null || listener === null) return null;
    return {
      host: this.#driver.application.operatorHost,
      store: this.#resources.store,
      coordinator,
      useOfLease: (namespace, leaseId) => listener.useOfLease(namespace, leaseId),
      recentClients: (namespace) => listener.recentClients(namespace),
      nowMs: () => this.#environment.clock.nowMs(),
    };
  }

  #membersHost(): MembersHost {
    const { clusterName: cluster } = this.#options;
    const driver = (): Driver<Service> => {
      if (this.#driver === null) throw new GraftError("NOT_LEADER", "the node has not started");
      return this.#driver;
    };
    return {
      list: async () => driver().membersReport(),
      remove: async (id, timeoutMs) => {
        if (!this.#isSelfManaged) throw supervised(cluster);
        await driver().changeMembers({ type: "remove", id }, timeoutMs);
      },
      lead: async (id) => driver().transferLeadership(id),
    };
  }

  #formedAlready({ clusterId }: Formation, request: Formation): GraftError {
    const { folder } = this.#options;
    return new GraftError("DATA_FOLDER_OF_ANOTHER", `${folder} belongs to the cluster ${clusterId}`, {
      folder,
      expected: request.clusterId,
      found: clusterId,
    });
  }
}

function nodeRemoved({ nodeId: node, clusterName: cluster, folder }: NodeOptions): GraftError {
  const message = `${node} was removed from the cluster ${cluster}: to add it again, start it with \`join: true\` on an empty folder`;
  return new GraftError("NODE_REMOVED", message, { node, cluster, folder });
}

/** @throws GraftError with the codes of `openResources` */
export async function openNode(
  options: NodeOptions,
  environment: NodeEnvironment = realEnvironment,
): Promise<OpenNode> {
  return new OpenNode(options, environment, await openResources(options, environment));
}

/**
 * A formation that ends early when the node can no longer take part in it, for instance because
 * its data folder is gone.
 */
class AbortableFormation extends FormationDriver {
  readonly #signal: AbortSignal;

  constructor(deps: FormationDeps, signal: AbortSignal) {
    super(deps);
    this.#signal = signal;
    signal.addEventListener("abort", () => this.close());
  }

  /** Rejects with the signal's reason once the signal is aborted. */
  override async run(): Promise<Formation> {
    this.#signal.throwIfAborted();
    return super.run().finally(() => this.#signal.throwIfAborted());
  }
}
