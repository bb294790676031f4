/**
 * Runs one node, n1, with the real driver and core. The test controls its clock, storage and transport.
 *
 * Nothing happens by itself. A message is handled after `arrive` and `clock.settle`, and a write is durable after
 * `sync`. `journal` records the writes and the sent messages in order.
 */

import { createHash } from "node:crypto";
import type { GraftError } from "../../../../src/lib/errors.ts";
import type { Clock, WallClock } from "../../../../src/lib/platform/clock.ts";
import type { Logger } from "../../../../src/lib/platform/log.ts";
import type { OpenMemoryMeter } from "../../../../src/lib/platform/memory-reading.ts";
import type { Lease } from "../../../../src/lib/raft/core/effect.ts";
import type { Body, FollowerStatus, Heartbeat, HeartbeatAck, Message } from "../../../../src/lib/raft/core/message.ts";
import { initialState, type ServerState } from "../../../../src/lib/raft/core/state.ts";
import {
  configurationOfVoters,
  FEATURE_LEVEL_FLOOR,
  type HardState,
  type Member,
  type NodeId,
  type Preferences,
  type Timing,
} from "../../../../src/lib/raft/core/types.ts";
import { Driver } from "../../../../src/lib/raft/driver/driver.ts";
import type { Announcement, DriverObserver, LeaderWork } from "../../../../src/lib/raft/driver/driver-deps.ts";
import type { Storage } from "../../../../src/lib/raft/ports/storage.ts";
import type { Transport } from "../../../../src/lib/raft/ports/transport.ts";
import { Sessions } from "../../../../src/lib/service/apply/sessions.ts";
import type { ClientRequest, ClientResponse } from "../../../../src/lib/service/ports/client-listener.ts";
import type { CommandsRecord } from "../../../../src/lib/service/ports/commands-file.ts";
import { type Service, type ServiceDeps, serviceFor } from "../../../../src/lib/service/service.ts";
import type { TypedMachine } from "../../../../src/lib/service/typed-machine/typed-machine.ts";
import { Store } from "../../../../src/lib/store/store.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";
import { FakeListener } from "./fake-listener.ts";
import { FakeStorage, newDisk } from "./fake-storage.ts";
import { FakeTransport } from "./fake-transport.ts";
import { idleCoordinator } from "./idle-coordinator.ts";
import { JournalMachine } from "./journal-machine.ts";

export const TIMING: Timing = {
  electionTimeoutMinMs: 100,
  electionTimeoutMaxMs: 200,
  heartbeatMs: 20,
  earlyStartStepMs: 10,
};

export const member = (id: NodeId): Member => ({ id, incarnation: `${id}-disk` });

export interface RigOptions {
  /** The number of voters, at most 5. */
  readonly size?: number;
  readonly hardState?: HardState;
  readonly seed?: number;
  /** The number of entries between snapshots. By default no snapshots are taken. */
  readonly snapshotEvery?: number;
  /** The duration of the leader's lease. By default leases are off. */
  readonly leaseMs?: number;
  readonly clusterId?: string;
  /** The feature level at which the cluster was formed. The default is FEATURE_LEVEL_FLOOR. */
  readonly featureLevel?: number;
  /** The feature level and lease duration that the node asks for. By default it asks for the cluster's. */
  readonly preferences?: Preferences;
  /** A typed state machine for the node. By default the node runs a `JournalMachine`, which records its commands. */
  readonly typedMachine?: TypedMachine;
  readonly announcedByAll?: () => string;
  readonly hasRunWithoutMachine?: boolean;
  /** What an earlier run has stored of the members' commands. */
  readonly storedCommands?: CommandsRecord | null;
  /** Stands in for the application's `lead()` callback. By default there is none. */
  readonly work?: LeaderWork;
  /** Supplies the node's memory readings. By default the node does not monitor its memory. */
  readonly openMemoryMeter?: OpenMemoryMeter;
}

/** Counts the calls of `randomHex`, which hashes this number so that its values are deterministic and never repeat. */
let draws = 0;
const randomHex = (): string => createHash("md5").update(String(draws++)).digest("hex");

const LAST = { index: 0, term: 0 };

export const heartbeat = (round: number, commitIndex = 0): Heartbeat => ({ type: "heartbeat", round, commitIndex });

export const heartbeatAck = (round: number, matchIndex = 0): HeartbeatAck => ({
  type: "heartbeatAck",
  round,
  verifiedIndex: matchIndex,
  matchIndex,
  priority: 0,
});

/** Returns the client id that a registration at log index `index` gets at feature level 1, where ids are not random. */
export const levelOneClientId = (index: number): number =>
  createHash("sha256").update("c-id").digest().readUIntBE(0, 6) + index;

export const statusOf = (given: Partial<FollowerStatus> = {}): FollowerStatus => ({
  featureLevel: FEATURE_LEVEL_FLOOR,
  leaseMs: 0,
  appliedIndex: 0,
  isReplaying: false,
  ...given,
});

export const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);

/** The answers that a request has received. There must never be more than one. */
export interface Requested {
  readonly answers: ClientResponse[];
}

export interface DriverSpec extends Pick<RigOptions, "featureLevel" | "preferences"> {
  readonly id: NodeId;
  /** The number of voters, which are named n1, n2 and so on. */
  readonly size: number;
  readonly hardState: HardState;
  readonly seed: number;
  readonly storage: Storage;
  readonly listener: FakeListener;
  readonly stateMachine: Sessions;
  readonly typed?: ServiceDeps["typed"];
  readonly memory?: ServiceDeps["memory"];
  /** The number of entries between snapshots. By default no snapshots are taken. */
  readonly snapshotEvery?: number;
  /** The duration of the leader's lease. By default leases are off. */
  readonly leaseMs?: number;
  readonly clusterId?: string;
  readonly transport: Transport;
  readonly clock: Clock & WallClock;
  readonly log: Logger;
  readonly observer: DriverObserver;
}

/** Builds a driver as a node does, with a core that starts from the stored log and the latest snapshot. */
export function makeDriver({
  id,
  size,
  hardState,
  seed,
  snapshotEvery = Infinity,
  leaseMs = 0,
  clusterId = "c-id",
  featureLevel = FEATURE_LEVEL_FLOOR,
  preferences,
  ...overrides
}: DriverSpec): {
  driver: Driver<Service>;
  state: ServerState;
} {
  const self = member(id);
  const voters = Array.from({ length: size }, (_, i) => member(`n${i + 1}`));
  const { base, entries } = overrides.storage.recovered;
  const snapshot = overrides.storage.snapshots.latest;
  const configuration = snapshot?.configuration ?? configurationOfVoters(voters, leaseMs, featureLevel);
  const isNew = hardState.term === 0;
  const state = initialState({
    self,
    configuration,
    hardState,
    timing: TIMING,
    seed,
    base,
    snapshot,
    entries,
    isNew,
    ...(preferences && { preferences }),
  });
  const identity = { clusterName: "c", clusterId, nodeId: id, incarnation: self.incarnation };
  const { stateMachine: sessions } = overrides;
  const service = serviceFor({ ...overrides, state, clusterId, sessions, randomHex, coordinator: idleCoordinator });
  return { driver: new Driver({ state, identity, ...overrides, snapshotEvery, ...service }), state };
}

export class Rig {
  readonly journal: string[] = [];
  readonly clock = new VirtualClock();
  readonly storage: FakeStorage;
  readonly clientListener = new FakeListener();
  readonly machine = new JournalMachine();
  readonly store = new Store();
  readonly transport = new FakeTransport(this.journal);
  readonly state: ServerState;
  readonly driver: Driver<Service>;
  readonly announced: Announcement[] = [];
  readonly leases: (Lease | null)[] = [];
  readonly stopped: (GraftError | null)[] = [];
  readonly logged: { readonly level: string; readonly message: string }[] = [];
  /** The values of each line in `logged`. */
  readonly loggedValues: Record<string, unknown>[] = [];
  /** Called synchronously by the driver on each change of role, term or leader. */
  onAnnounce: (announcement: Announcement) => void = () => undefined;

  constructor(options: RigOptions = {}) {
    const {
      size = 3,
      hardState = { term: 0, votedFor: null },
      seed = 1,
      snapshotEvery = Infinity,
      leaseMs = 0,
      clusterId = "c-id",
      announcedByAll,
      hasRunWithoutMachine = false,
    } = options;
    const { typedMachine: machine } = options;
    this.storage = new FakeStorage(newDisk(hardState), this.journal);
    this.storage.commandsFile.stored = options.storedCommands ?? null;
    const { driver, state } = makeDriver({
      ...options,
      id: "n1",
      size,
      hardState,
      seed,
      storage: this.storage,
      listener: this.clientListener,
      stateMachine: new Sessions(options.typedMachine ?? this.machine, this.store),
      memory: options.openMemoryMeter && { openMeter: options.openMemoryMeter, store: this.store },
      typed: machine && { machine, commandsFile: this.storage.commandsFile, announcedByAll, hasRunWithoutMachine },
      snapshotEvery,
      leaseMs,
      clusterId,
      transport: this.transport,
      clock: this.clock,
      log: this.#log(),
      observer: {
        ...(options.work === undefined ? {} : { work: options.work }),
        onLease: (lease) => {
          this.leases.push(lease);
          this.journal.push(lease === null ? "lease over" : "lease");
        },
        onAnnounce: (announcement) => {
          this.announced.push(announcement);
          this.onAnnounce(announcement);
        },
        onStopped: (error) => this.stopped.push(error),
      },
    });
    this.driver = driver;
    this.state = state;
  }

  #log(): Logger {
    const keep = (level: string) => (values: object, message: string) => {
      this.logged.push({ level, message });
      this.loggedValues.push({ ...values });
    };
    return { debug: keep("debug"), info: keep("info"), warn: keep("warn"), error: keep("error") };
  }

  /** Puts a message into the inbox. The driver handles it at the next `clock.settle`. */
  arrive(from: NodeId, term: number, body: Body): void {
    this.transport.handlers.onMessage({ from: member(from), to: "n1", term, body });
  }

  receive(from: NodeId, term: number, body: Body): void {
    this.arrive(from, term, body);
    this.clock.settle();
  }

  receiveHeartbeat(from: NodeId, term: number, round = 1, commitIndex = 0): void {
    this.receive(from, term, heartbeat(round, commitIndex));
  }

  /** Submits a client's request, which reaches the core at the next `clock.settle`. */
  request(request: ClientRequest): Requested {
    const requested: Requested = { answers: [] };
    this.driver.application.request(request, (response) => requested.answers.push(response));
    return requested;
  }

  propose(text: string): Requested {
    return this.request({ type: "propose", clientId: 0, sequence: 0, command: utf8(text) });
  }

  /** Delivers a follower's acknowledgement that it has stored the log up to `matchIndex`. */
  acknowledge(from: NodeId, term: number, matchIndex: number): void {
    this.receive(from, term, { type: "appendAck", matchIndex });
  }

  /** Lets a follower answer the latest heartbeat with its status. */
  report(from: NodeId, status: Partial<FollowerStatus> = {}, matchIndex = 0): void {
    const round = this.sentOf("heartbeat").at(-1)?.body.round ?? 1;
    this.receive(from, this.state.term, { ...heartbeatAck(round, matchIndex), status: statusOf(status) });
  }

  requestVote(from: NodeId, term: number): void {
    this.receive(from, term, { type: "voteRequest", last: LAST, transfer: false });
  }

  grant(from: NodeId, term: number): void {
    this.receive(from, term, { type: "voteResponse", granted: true, early: false });
  }

  sync(): void {
    if (!this.storage.sync()) throw new Error("nothing is being written");
    this.clock.settle();
  }

  get sent(): readonly Message[] {
    return this.transport.sent;
  }

  sentOf<T extends Body["type"]>(type: T): (Message & { readonly body: Extract<Body, { type: T }> })[] {
    return this.sent.filter((message): message is Message & { readonly body: Extract<Body, { type: T }> } => {
      return message.body.type === type;
    });
  }

  get role(): string {
    return this.state.role.name;
  }
}

/** Returns a connected node that knows no leader and has not started its first PreVote. */
export async function startedNode(options: RigOptions = {}): Promise<Rig> {
  const rig = new Rig(options);
  await rig.driver.start();
  rig.clock.settle();
  return rig;
}

/** Returns a follower of n2 in term 1. The term is durable. */
export async function follower(options: RigOptions = {}): Promise<Rig> {
  const rig = await startedNode(options);
  rig.receiveHeartbeat("n2", 1);
  rig.sync();
  return rig;
}

/** Returns just enough other voters to form a majority with n1. */
const enough = ({ size = 3 }: RigOptions): NodeId[] => ["n2", "n3"].slice(0, Math.floor(size / 2));

/** Returns a candidate in term 1 whose own vote is still being written. */
export async function candidate(options: RigOptions = {}): Promise<Rig> {
  const rig = await startedNode(options);
  rig.clock.pass(TIMING.earlyStartStepMs);
  for (const id of enough(options)) rig.receive(id, 0, { type: "preVoteResponse", nextTerm: 1, granted: true });
  return rig;
}

/** Returns a leader that a bare majority has elected in term 1. Its no-op, entry 1, is still being written. */
export async function leader(options: RigOptions = {}): Promise<Rig> {
  const rig = await candidate(options);
  rig.sync();
  for (const id of enough(options)) rig.grant(id, 1);
  return rig;
}

/** Returns a leader of term 1 whose no-op is on its own disk. The no-op is committed only if `size` is 1. */
export async function settledLeader(options: RigOptions = {}): Promise<Rig> {
  const rig = await leader(options);
  rig.sync();
  return rig;
}

/** Returns a leader of term 1 whose no-op is committed and applied. */
export async function readyLeader(options: RigOptions = {}): Promise<Rig> {
  const rig = await settledLeader(options);
  for (const id of enough(options)) rig.acknowledge(id, 1, 1);
  return rig;
}
