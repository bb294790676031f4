/**
 * Puts a node together from its parts. Law: nothing decides here; a part that fails to open takes down those opened before
 * it, and leaves nothing behind. What it is put together from is in `compose-world.ts`.
 *
 * A node is opened (its folder locked and read, its connection made), then formed where its folder is new, then started.
 */
import { type NatsConnection, type NodeOptions, realWorld, type Sizes, type World } from "./compose-world.ts";
import { BATCH_BYTES_MAX } from "./core/replication.ts";
import { initialState, type ServerState } from "./core/state.ts";
import {
  type Configuration,
  configurationOfVoters,
  featureLevelOf,
  LEASE_CHANGE_LEVEL,
  type LogPosition,
  type Member,
  type Timing,
} from "./core/types.ts";
import { AbortableFormation } from "./driver/abortable-formation.ts";
import { Driver } from "./driver/driver.ts";
import { coded, duplicateId, supervised } from "./driver/driver-errors.ts";
import { FlightRecorder } from "./driver/flight-recorder.ts";
import { type FormationDriver, type FormationParts, refuseSecondCluster } from "./driver/formation-driver.ts";
import { COMMAND_BYTES_MAX } from "./driver/intake.ts";
import { saveAs, saveInFolder } from "./driver/recording-file.ts";
import { Sessions } from "./driver/sessions.ts";
import { latestChunks, PIECE_BYTES } from "./driver/snapshot-keeper.ts";
import type { WitnessParts } from "./driver/witness.ts";
import { GraftError, invalidOption } from "./errors.ts";
import type { AppliedBlock } from "./ports/applied.ts";
import type { ClientDoor } from "./ports/client-door.ts";
import type { FormationAsked, FormationTransport } from "./ports/formation.ts";
import type { MembersHost } from "./ports/members.ts";
import type { StateMachineFactory } from "./ports/state-machine.ts";
import type { Formation, Identity, Storage } from "./ports/storage.ts";
import { ALL_HINTS } from "./ports/transport.ts";
import { type FormationFile, openFormationFile } from "./storage/formation-file.ts";
import { openStorage } from "./storage/open-storage.ts";
import type { LogState } from "./storage/record.ts";
import { createAppliedWords } from "./transport/applied-words.ts";
import { openClusterKeys } from "./transport/cluster-keys.ts";
import { hasDouble } from "./transport/double-check.ts";
import { createEventBoard } from "./transport/event-board.ts";
import { createFormationTransport } from "./transport/formation-transport.ts";
import { LinkTransport, type NatsLink } from "./transport/link-transport.ts";
import type { TransportLog } from "./transport/log.ts";
import { MembersDoor } from "./transport/members-door.ts";
import { MeteredDoor } from "./transport/metered-door.ts";
import { createNatsDoor } from "./transport/nats-door.ts";
import { securityFor } from "./transport/nats-secrets.ts";
import { startNatsService } from "./transport/nats-service.ts";
import { adoptNats } from "./transport/nats-transport.ts";
import { type KeySource, noKeys } from "./wire/signature.ts";

export type { LinkFrame, LinkSubscription, LinkWatcher, NatsLink } from "./transport/link-transport.ts";

/** What a frame holds besides: its envelope, and a joint configuration of the largest cluster beside a piece of a snapshot. */
const FRAME_OVERHEAD_BYTES = 64 * 1024;

/** The largest that a node sends: a batch, a command that exceeds one by itself, or a piece of a snapshot. */
export const FRAME_BYTES_SENT_MAX = Math.max(BATCH_BYTES_MAX, COMMAND_BYTES_MAX, PIECE_BYTES) + FRAME_OVERHEAD_BYTES;

interface OpenParts {
  readonly storage: Storage;
  readonly link: NatsLink;
  readonly machine: Sessions;
  readonly keys: KeySource;
}

/** The machine as the latest snapshot has it. */
async function restored({ snapshots }: Storage, create: StateMachineFactory): Promise<Sessions> {
  const machine = new Sessions(create());
  if (snapshots.latest !== null) await machine.restore(latestChunks(snapshots));
  return machine;
}

/** Where the log ends, and the newest configuration in it or before it, committed or not. */
function latestOf({ recovered, snapshots }: Storage): { last: LogPosition; configuration: Configuration } {
  const { base, entries, formation } = recovered;
  const { index, term } = entries.at(-1) ?? base;
  const entry = entries.findLast(({ type }) => type === "configuration");
  const before = snapshots.latest?.configuration ?? formation?.configuration ?? configurationOfVoters([]);
  return { last: { index, term }, configuration: entry?.type === "configuration" ? entry.configuration : before };
}

/** Of a node that is formed: its log says so. */
const NO_RECORD: FormationFile = { record: { type: "free" }, save: async () => undefined };

/** What is ready to start, or to be formed first. */
export class OpenNode {
  readonly identity: Identity;
  readonly #self: Member;
  formation: Formation | null;
  /** Its folder was made for this start. */
  readonly #isNew: boolean;
  latest: { readonly last: LogPosition; readonly configuration: Configuration };
  readonly #options: NodeOptions;
  readonly #world: World;
  readonly #storage: Storage;
  readonly #link: NatsLink;
  readonly #machine: Sessions;
  readonly #keys: KeySource;
  readonly #warn: TransportLog;
  /** It is of processes that come and go by themselves; false: one program says who the members are. */
  #isOpenToAll = false;
  /** A member has said so. */
  #isRemoved = false;
  #hasStarted = false;
  #driver: Driver | null = null;
  /** Aborted, with DATA_FOLDER_LOST as the reason, when the folder is deleted, replaced or unmounted. */
  readonly #folderLost = new AbortController();

  constructor(options: NodeOptions, world: World, { storage, link, machine, keys }: OpenParts) {
    this.#options = options;
    this.#world = world;
    this.#storage = storage;
    this.#link = link;
    this.#machine = machine;
    this.#keys = keys;
    this.#warn = warningsOf(options);
    this.identity = storage.recovered.identity;
    this.#self = { id: this.identity.nodeId, incarnation: this.identity.incarnation };
    this.formation = storage.recovered.formation;
    this.#isNew = this.formation === null;
    this.latest = latestOf(storage);
    storage.onLost?.((error) => {
      this.#folderLost.abort(error);
      this.#driver?.end(coded(error, "STORAGE_FAILED"));
    });
  }

  /**
   * Keeps `formation`, durably.
   * @throws GraftError DATA_FOLDER_OF_ANOTHER where the folder is not empty, but belongs to a cluster already.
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
   * What agrees with other processes on being a cluster: it is run before this is started, and answers them for as long as it is
   * open. Who is formed needs the record of its formation no more: neither damage to that nor a full disk keeps it from starting.
   * @throws GraftError LOG_DAMAGED, STORAGE_FAILED where the record of a formation under way cannot be read
   */
  async openFormation(asked: FormationAsked & Pick<FormationParts, "onWait">): Promise<FormationDriver> {
    const { clusterName, folder } = this.#options;
    this.#isOpenToAll = asked.aim !== "answer";
    const { fileSystem, clock, randomHex: makeId } = this.#world;
    const { incarnation } = this.#self;
    const file = this.formation === null ? await openFormationFile({ fileSystem, folder, incarnation }) : NO_RECORD;
    const parts: FormationParts = {
      ...asked,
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
    return new AbortableFormation(parts, this.#folderLost.signal);
  }

  /** Who starts it hears of that from `start`. */
  #removed(): void {
    this.#isRemoved = true;
    if (this.#hasStarted) this.#driver?.end(nodeRemoved(this.#options));
  }

  /** Before a cluster is formed by `form`, where others may have one. @throws GraftError CLUSTER_EXISTS, NATS_* */
  refuseSecondCluster(size: number, leaseMs: number): Promise<void> {
    const { clusterName } = this.#options;
    const { clock } = this.#world;
    const transport = this.#formationTransport();
    return refuseSecondCluster({ clusterName, self: this.#self, transport, clock, size, leaseMs });
  }

  #formationTransport(): FormationTransport {
    const { clusterName, nodeId } = this.#options;
    return createFormationTransport({
      link: this.#link,
      keys: this.#keys,
      clusterName,
      nodeId,
      clock: this.#world.clock,
      log: this.#warn,
    });
  }

  /**
   * @throws GraftError INVALID_OPTION where it was never formed, or its election timeout is not above the cluster's lease; NODE_REMOVED;
   * DATA_FOLDER_LOST
   */
  async start(): Promise<Driver> {
    const { formation } = this;
    if (formation === null) throw new GraftError("INVALID_OPTION", "a node is formed before it is started");
    refuseShortTimeout(this.#options.timing, this.latest.configuration);
    if (this.#isRemoved) throw nodeRemoved(this.#options);
    this.#folderLost.signal.throwIfAborted();
    const driver = this.#drive(formation);
    this.#driver = driver;
    await driver.start();
    this.#folderLost.signal.throwIfAborted();
    if (this.#isRemoved) throw nodeRemoved(this.#options);
    this.#hasStarted = true;
    return driver;
  }

  /** Also while it starts. */
  async close(): Promise<void> {
    if (this.#driver !== null) return this.#driver.close();
    await Promise.allSettled([this.#link.close(), this.#storage.close()]);
  }

  #drive({ clusterId, configuration }: Formation): Driver {
    this.#tellWhatIsOdd();
    const { clusterName, snapshotEvery, sizes = {}, hints = ALL_HINTS, log, observer } = this.#options;
    const world = this.#world;
    const { id: nodeId, incarnation } = this.#self;
    const state = this.#stateOf(configuration);
    const boot = world.randomHex();
    return new Driver({
      state,
      identity: { clusterName, clusterId, nodeId, incarnation },
      storage: this.#storage,
      transport: new LinkTransport({
        link: this.#link,
        codec: world.createCodec(this.#keys),
        boot,
        frameBytesMax: FRAME_BYTES_SENT_MAX,
        hints,
        clock: world.clock,
        log: this.#warn,
      }),
      door: this.#openService(),
      machine: this.#machine,
      snapshotEvery,
      ...(sizes.pieceBytes === undefined ? {} : { pieceBytes: sizes.pieceBytes }),
      clock: world.clock,
      randomHex: () => world.randomHex(),
      log,
      observer,
      recorder: recorderOf(this.#options, world, state),
      witness: this.#witnessParts(boot),
      onBlock: this.#tellerOf(clusterId),
    });
  }

  /** Of what was found in the folder. */
  #tellWhatIsOdd(): void {
    const { log } = this.#options;
    const { id: nodeId, incarnation } = this.#self;
    const { voters, outgoing, learners } = this.latest.configuration;
    const known = [...voters, ...outgoing, ...learners].filter(({ id }) => id === nodeId);
    if (known.length > 0 && known.every((member) => member.incarnation !== incarnation))
      log.warn(
        { node: nodeId },
        "the cluster knows this node by another folder: its votes count for nothing until a change of members admits it",
      );
    const { tornBytes } = this.#storage.recovered;
    if (tornBytes > 0) log.warn({ tornBytes }, "cut a write that was not finished from the end of the log");
  }

  /** `first`: the configuration that the cluster was formed with. */
  #stateOf(first: Configuration): ServerState {
    const { timing, priority, preferences, sizes = {} } = this.#options;
    const { hardState, base, entries } = this.#storage.recovered;
    const snapshot = this.#storage.snapshots.latest;
    const configuration = snapshot?.configuration ?? first;
    const seed = this.#world.randomSeed();
    const recovered = { configuration, hardState, base, snapshot, entries, isNew: this.#isNew };
    const asked = { timing, priority, ...(preferences === undefined ? {} : { preferences }) };
    const state = initialState({ self: this.#self, seed, ...asked, ...recovered, ...coreSizes(sizes) });
    this.#world.onState?.(state);
    return state;
  }

  #tellerOf(clusterId: string): ((block: AppliedBlock) => void) | undefined {
    if (this.#world.tellsApplied !== true) return undefined;
    const { clusterName } = this.#options;
    return createAppliedWords({ link: this.#link, clusterName, keys: this.#keys, clusterId, member: this.#self });
  }

  #witnessParts(boot: string): WitnessParts | undefined {
    const { clusterName, nodeId, log, observer } = this.#options;
    const meter = this.#world.openThreadMeter?.();
    if (meter === undefined) return undefined;
    return {
      board: createEventBoard({ link: this.#link, clusterName, nodeId, log: this.#warn }),
      meter,
      boot,
      onTestimony: (testimony) => observer.onTestimony?.(testimony),
      onWhy: (told) => {
        log.info({ why: told.why, refined: told.refined }, "why the lead has changed");
        observer.onWhy?.(told);
      },
    };
  }

  /** Where clients come in; and, beside it, where tools ask how that goes, and whoever looks after the cluster for its members. */
  #openService(): ClientDoor {
    const { clusterName, nodeId } = this.#options;
    const { clock, serviceVersion: version } = this.#world;
    const log = this.#warn;
    const door = createNatsDoor({ link: this.#link, clusterName, nodeId, log, clock });
    if (version === undefined) return door;
    const metered = new MeteredDoor(door, clock);
    startNatsService({ link: this.#link, clusterName, nodeId, version, door: metered, clock, log });
    return new MembersDoor({ door: metered, link: this.#link, clusterName, host: this.#membersHost(), log });
  }

  #membersHost(): MembersHost {
    const { clusterName: cluster } = this.#options;
    const driver = (): Driver => {
      if (this.#driver === null) throw new GraftError("NOT_LEADER", "the node has not started");
      return this.#driver;
    };
    return {
      list: async () => driver().membersReport(),
      remove: async (id) => {
        if (!this.#isOpenToAll) throw supervised(cluster);
        await driver().changeMembers({ type: "remove", id });
      },
      lead: async (id) => driver().transferLeadership(id),
    };
  }

  #formedAlready({ clusterId }: Formation, asked: Formation): GraftError {
    const { folder } = this.#options;
    return new GraftError("DATA_FOLDER_OF_ANOTHER", `${folder} belongs to the cluster ${clusterId}`, {
      folder,
      expected: asked.clusterId,
      found: clusterId,
    });
  }
}

function nodeRemoved({ nodeId: node, clusterName: cluster, folder }: NodeOptions): GraftError {
  const message = `${node} was removed from the cluster ${cluster}: to add it again, start it with \`join: true\` on an empty folder`;
  return new GraftError("NODE_REMOVED", message, { node, cluster, folder });
}

/**
 * With an election timeout below the lease, every new leader would have to wait for its lease. That is safe, and is allowed where
 * the cluster can still adopt this node's shorter lease.
 */
function refuseShortTimeout({ electionTimeoutMinMs }: Timing, configuration: Configuration): void {
  const { leaseMs } = configuration;
  if (electionTimeoutMinMs > leaseMs || featureLevelOf(configuration) >= LEASE_CHANGE_LEVEL) return;
  const allowed = `above ${leaseMs}, the leaseMs that this cluster was formed with`;
  throw invalidOption("timing.electionTimeoutMinMs", electionTimeoutMinMs, allowed);
}

function recorderOf(options: NodeOptions, world: World, state: ServerState): FlightRecorder | undefined {
  const { nodeId, clusterName: cluster, recording = null, folder } = options;
  if (recording === null) return undefined;
  const { fileSystem, clock } = world;
  return new FlightRecorder({
    state,
    cluster,
    bytesMax: recording.bytes,
    wallMs: () => clock.wallMs(),
    save: (bytes, file) =>
      file === null
        ? saveInFolder(fileSystem, recording.folder ?? folder, nodeId, bytes)
        : saveAs(fileSystem, file, bytes),
  });
}

const coreSizes = ({ trailingEntries, batchEntries }: Sizes) => ({
  ...(trailingEntries === undefined ? {} : { trailingEntries }),
  ...(batchEntries === undefined ? {} : { batchEntries }),
});

/** On a shared folder each machine has the lock to itself, and what looks like a torn write to one may be the other's next. */
async function refuseDouble(
  { identity, formation }: LogState,
  { clock, randomHex, createCodec }: World,
  connecting: Promise<NatsLink>,
  keys: KeySource,
): Promise<void> {
  if (formation === null) return;
  const parts = { link: await connecting, codec: createCodec(keys), clock, boot: randomHex() };
  const looking = hasDouble(parts, { ...identity, clusterId: formation.clusterId });
  // What is wrong with a connection that was made is for the start to say.
  if (await looking.catch(() => false)) throw duplicateId(identity.nodeId);
}

function openFolder(
  { folder, clusterName, nodeId, sizes = {} }: NodeOptions,
  world: World,
  beforeRepair: (state: LogState) => Promise<void>,
): Promise<Storage> {
  const { fileSystem, randomHex: makeIncarnation } = world;
  const { segmentBytes, segmentBytesMax } = sizes;
  return openStorage({
    fileSystem,
    folder,
    clusterName,
    nodeId,
    makeIncarnation,
    ...(world.looksForDouble === true ? { beforeRepair } : {}),
    ...(segmentBytes === undefined ? {} : { segmentBytes }),
    ...(segmentBytesMax === undefined ? {} : { segmentBytesMax }),
  });
}

/** Where a transport says something, it is a warning of the node's. */
const warningsOf =
  ({ log }: NodeOptions): TransportLog =>
  (message, values) =>
    log.warn(values, message);

const keysOf = (options: NodeOptions, { clock }: World): KeySource =>
  options.clusterKeyFile === undefined ? noKeys : openClusterKeys(options.clusterKeyFile, clock, warningsOf(options));

/** @throws GraftError of the storage (DATA_FOLDER_*, LOG_DAMAGED) or of the connection (NATS_*); DUPLICATE_ID */
export async function openNode(options: NodeOptions, world: World = realWorld): Promise<OpenNode> {
  const { clusterName, nodeId, natsServers, security = {} } = options;
  const keys = keysOf(options, world);
  const access = {
    ...securityFor(nodeId, security),
    servers: [...natsServers],
    name: `graft-${clusterName}-${nodeId}`,
  };
  const opening = openFolder(options, world, (state) => refuseDouble(state, world, connecting, keys));
  const connecting = world.connect(access);
  const [storage, link] = await Promise.allSettled([opening, connecting]);
  if (storage.status === "fulfilled" && link.status === "fulfilled")
    return withMachine(options, world, { storage: storage.value, link: link.value, keys });
  if (storage.status === "fulfilled") await storage.value.close();
  if (link.status === "fulfilled") await link.value.close();
  throw storage.status === "rejected" ? storage.reason : link.status === "rejected" ? link.reason : new Error();
}

/** The same over a connection that the application holds. */
export const openNodeOver = (options: NodeOptions, connection: NatsConnection): Promise<OpenNode> =>
  openNode(options, { ...realWorld, connect: async () => adoptNats(connection) });

async function withMachine(options: NodeOptions, world: World, parts: Omit<OpenParts, "machine">): Promise<OpenNode> {
  const { link } = parts;
  const storage = world.watchStorage?.(parts.storage) ?? parts.storage;
  try {
    const machine = await restored(storage, options.createStateMachine ?? (() => world.createStateMachine()));
    return new OpenNode(options, world, { ...parts, storage, machine });
  } catch (error) {
    await Promise.allSettled([link.close(), storage.close()]);
    throw error;
  }
}
