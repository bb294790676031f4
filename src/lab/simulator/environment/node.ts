/**
 * One simulated node across all its instances: the production core, driver, storage and codec on a simulated host.
 *
 * Only the disk survives an instance, in the condition in which the crash left it. A node may stop by itself only
 * because of an injected fault, or because the formation protocol tells it to. Any other stop is a violation.
 */

import { isGraftError } from "../../../lib/errors.ts";
import { type OpenNode, openNode } from "../../../lib/node/open-node.ts";
import type { Logger } from "../../../lib/platform/log.ts";
import type { Message } from "../../../lib/raft/core/message.ts";
import type { ServerState } from "../../../lib/raft/core/state.ts";
import { FEATURE_LEVEL_MAX, type Member, type Preferences, sameMember } from "../../../lib/raft/core/types.ts";
import type { Driver } from "../../../lib/raft/driver/driver.ts";
import type { Announcement } from "../../../lib/raft/driver/driver-deps.ts";
import type { Formation } from "../../../lib/raft/ports/storage.ts";
import type { ClientRequest, Consistency, Respond } from "../../../lib/service/ports/client-listener.ts";
import type { StateMachineFactory } from "../../../lib/service/ports/state-machine.ts";
import type { Service } from "../../../lib/service/service.ts";
import type { FormationRequest, FormationWait } from "../../../lib/wire/formation-types.ts";
import type { Rng } from "../../rng.ts";
import type { Checkers } from "./checkers.ts";
import type { DiskState } from "./disk.ts";
import type { Host } from "./host.ts";
import { createInstance, environmentOf, type NodeInstance, type SharedEnvironment } from "./instance.ts";
import type { SimulatedLink } from "./link.ts";
import { type Choose, MemoryFileSystem } from "./memory/memory-file-system.ts";

/** What all nodes of a simulation share. */
export interface NodeSurroundings extends SharedEnvironment {
  readonly onSend: (node: SimulatedNode, message: Message) => void;
  /** Set when a scenario drives the simulation. */
  readonly scripted?: Scripted;
}

/** The settings that a scenario imposes on its nodes. In a seed, priorities are random and an error is a violation. */
export interface Scripted {
  readonly priorityOf: (id: string) => number;
  /** The error codes with which a node may stop or refuse to start. */
  readonly mayStopWith: ReadonlySet<string>;
}

/** "kill" ends the process. "power" also stops the host, which may lose data that was not synced. */
export type CrashKind = "kill" | "power";

export const QUIET: Logger = {
  debug: () => undefined,
  info: () => undefined,
  warn: () => undefined,
  error: () => undefined,
};

export class SimulatedNode {
  readonly id: string;
  /** The name of the process. It differs from `id` when two processes share one id. */
  readonly name: string;
  readonly disk: DiskState;
  /** The node's leadership priority. */
  readonly priority: number;
  /** The number of entries between two snapshots, which may differ between nodes. */
  readonly #snapshotEvery: number;
  files = new MemoryFileSystem();
  /** The share of its host's memory that the node takes. From 0.8 on it causes the memory alarm. */
  memoryShare = 0;
  readonly #rng: Rng;
  #surroundings: NodeSurroundings;
  /** The node's own disk and surroundings while it runs on a copy (`runOnCopy`), and otherwise null. */
  #original: { readonly files: MemoryFileSystem; readonly surroundings: NodeSurroundings } | null = null;
  #preferences: Preferences = { featureLevel: FEATURE_LEVEL_MAX, leaseMs: 0 };
  #instanceCount = 0;
  #instance: NodeInstance | null = null;
  /** The latest instance that `close` has asked to stop. */
  #closed: NodeInstance | null = null;
  /** The incarnation in the folder that the node opened last, or null. */
  member: Member | null = null;
  /** Whether a disk failure was injected into this instance, which allows the node to stop. */
  mayFail = false;
  /** Whether this instance found its disk full, which allows the node to refuse to start, but not to stop. */
  metFullDisk = false;
  /**
   * Whether the disk was damaged, which allows the node to refuse to start, or to stop while it installs a snapshot. A
   * successful start clears the flag.
   */
  isDamaged = false;
  /** While this is set, the operator does not restart the node. */
  staysDown = false;
  createStateMachine: StateMachineFactory | null = null;
  /** Whether the node has refused to start. */
  hasRefused = false;
  /** The error code with which the latest instance stopped or refused to start, or null. */
  stopCode: string | null = null;
  /** Whether the node's id has had another data folder before this one. */
  #hasPredecessor = false;

  constructor(id: string, rng: Rng, surroundings: NodeSurroundings, disk: DiskState, name = id) {
    this.id = id;
    this.name = name;
    this.#rng = rng;
    this.#surroundings = surroundings;
    this.disk = disk;
    const { scripted, snapshotEvery } = surroundings;
    this.priority = scripted?.priorityOf(id) ?? rng.fork("priority").pick([0, 0, 1, 2]);
    const times = scripted === undefined ? rng.fork("snapshots").pick([0.5, 1, 1, 3]) : 1;
    this.#snapshotEvery = Math.ceil(snapshotEvery * times);
  }

  get hasStarted(): boolean {
    return this.#instanceCount > 0;
  }

  get isUp(): boolean {
    return this.#instance !== null;
  }

  /** Whether `close` has been called, and the node has not stopped yet. */
  get isStopping(): boolean {
    return this.isUp && this.#instance === this.#closed;
  }

  /** Whether the node's current incarnation is one of `members`. */
  isAmong(members: readonly Member[]): boolean {
    return members.some((one) => this.member !== null && sameMember(one, this.member));
  }

  /** The node's driver, or null unless the node is running as part of a formed cluster. */
  get driver(): Driver<Service> | null {
    return this.#instance?.driver ?? null;
  }

  get host(): Host | null {
    return this.#instance?.host ?? null;
  }

  get state(): ServerState | null {
    return this.#instance?.state ?? null;
  }

  get instance(): string {
    return this.#instance?.name ?? `${this.name}#none`;
  }

  get isLeader(): boolean {
    return this.state?.role.name === "leader";
  }

  get holdsLease(): boolean {
    return this.#instance?.lease.isHeld === true;
  }

  get link(): SimulatedLink | null {
    return this.#instance?.link ?? null;
  }

  /**
   * Sets the lease duration that the node requests. Unlike a real node, a running one adopts it at once, so that a run
   * needs no rolling restart.
   */
  preferLease(leaseMs: number): void {
    this.#prefer({ leaseMs });
  }

  /** Sets the highest feature level that the node announces. A running node adopts it at once too. */
  preferFeatureLevel(featureLevel: number): void {
    this.#prefer({ featureLevel });
  }

  #prefer(changes: Partial<Preferences>): void {
    this.#preferences = { ...this.#preferences, ...changes };
    if (this.state !== null) this.state.preferences = { ...this.state.preferences, ...changes };
  }

  /** Starts a new instance and opens its folder and connection. Rejects if the folder is refused. */
  async open(): Promise<OpenNode> {
    this.#instanceCount += 1;
    this.mayFail = false;
    this.metFullDisk = false;
    const { clusterName, timing, sizes, trace, onSend } = this.#surroundings;
    const rng = this.#rng.fork(this.#instanceCount);
    const name = `${this.name}#${this.#instanceCount}`;
    this.stopCode = null;
    const instance: NodeInstance = createInstance(name, rng, this.#surroundings, () => {
      if (instance === this.#instance) this.onTurn();
    });
    this.#instance = instance;
    trace.write(`${name} starts`);
    this.onOpen();
    const node = await openNode(
      {
        nodeId: this.id,
        clusterName,
        folder: `/data/${this.id}`,
        natsServers: [],
        timing,
        snapshotEvery: this.#snapshotEvery,
        priority: this.priority,
        preferences: this.#preferences,
        sizes,
        ...(this.createStateMachine && { createStateMachine: this.createStateMachine }),
        log: QUIET,
        observer: {
          onLease: (given) => instance.lease.set(given),
          onAnnounce: (announcement) => this.#announced(instance, announcement),
          onStopped: (error) => this.#stopped(instance, error),
        },
      },
      environmentOf(instance, this, rng, this.#surroundings, (message) => onSend(this, message)),
    );
    if (instance === this.#instance) this.isDamaged = false;
    this.member = { id: node.identity.nodeId, incarnation: node.identity.incarnation };
    return node;
  }

  /**
   * Opens the node and joins the cluster. `formation` initializes a new folder. Errors are reported to the checkers.
   */
  async start(formation: Formation | null): Promise<void> {
    const opening = this.open();
    const instance = this.#instance;
    try {
      const node = await opening;
      if (node.formation === null && formation !== null) await node.form(formation);
      await this.join(node);
    } catch (error) {
      if (instance !== null && instance === this.#instance) this.#refused(instance, error);
    }
  }

  /** Like `start`, but runs the formation protocol. `onFormed` is called once the node belongs to a cluster. */
  async startAmongOthers(request: FormationRequest, onFormed: (formation: Formation) => void): Promise<void> {
    const opening = this.open();
    const instance = this.#instance;
    if (instance === null) return;
    const { trace, checkers } = this.#surroundings;
    const onWait = (on: FormationWait): void => {
      trace.write(`${instance.name} waits: ${JSON.stringify(on)}`);
      instance.waitsOn = on;
      this.onWait(on);
    };
    const onConflict = (error: Error): void => checkers.report("start", `${instance.name} gives way: ${String(error)}`);
    try {
      const node = await opening;
      // A member first asks who runs under its cluster's name, as in `NodeRuntime`. Forming nodes hear that question.
      if (node.formation !== null) await node.openSuccessionGuard(node.formation, onConflict).start("askFirst");
      instance.forming = await node.openFormation({ ...request, onWait });
      const formation = await instance.forming.run();
      instance.waitsOn = null;
      if (instance !== this.#instance) return;
      trace.write(`${instance.name} belongs to cluster ${formation.clusterId}`);
      checkers.formation.stored({ id: this.id, incarnation: node.identity.incarnation }, formation);
      onFormed(formation);
      await this.join(node);
    } catch (error) {
      if (instance !== this.#instance) return;
      this.#refused(instance, error);
      // A scenario has no operator who would start the node again. The next instance waits until it can connect.
      if (this.stopCode === "NATS_UNREACHABLE" && this.#surroundings.scripted !== undefined)
        await this.startAmongOthers(request, onFormed);
    }
  }

  /** What the node's formation is waiting for, or null. */
  get waitsOn(): FormationWait | null {
    return this.#instance?.waitsOn ?? null;
  }

  /** Reads directly from the node, without NATS, whether or not the node leads. Returns false if the node is down. */
  read(consistency: Consistency, query: Uint8Array, respond: Respond): boolean {
    const instance = this.#instance;
    if (instance === null || instance.driver === null) return false;
    const { driver, host, name } = instance;
    host.input(() => {
      const served = this.#surroundings.checkers.reads.begin(name);
      const target = this.createStateMachine && { store: { waitMs: 0 } };
      driver.application.request({ type: "read", consistency, query, ...target }, (response) => {
        if (response.type === "ok" && consistency === "linearizable") served(response.index);
        respond(response);
      });
    });
    return true;
  }

  /** Hands a request to the node. A node that is down, or dies meanwhile, never responds. */
  request(request: ClientRequest, respond: Respond = () => undefined): void {
    this.host?.input(() => this.driver?.application.request(request, respond));
  }

  /** Asks the node to transfer leadership to `to`, and ignores the outcome. With null, the node chooses a successor. */
  transferLeadership(to: string | null): void {
    this.host?.input(() => void this.driver?.transferLeadership(to).catch(() => undefined));
  }

  async join(node: OpenNode): Promise<void> {
    const instance = this.#instance;
    const driver = await node.start();
    if (instance !== null && instance === this.#instance) instance.driver = driver;
  }

  /** Stops the node gracefully. It announces its departure and starts no new sync. */
  close(): void {
    const instance = this.#instance;
    if (instance === null || instance.driver === null) return;
    const { driver } = instance;
    this.#closed = instance;
    instance.forming?.close();
    instance.host.input(() => void driver.close());
  }

  /** Suspends the host, which stops its monotonic clock. */
  suspend(): void {
    this.#instance?.lease.pause();
    this.#instance?.host.suspend();
  }

  resume(): void {
    this.#instance?.host.resume();
    this.#instance?.lease.resume();
  }

  setWall(aheadMs: number): void {
    this.#changeClocks((host) => host.setWall(aheadMs));
  }

  setClockRate(rate: number): void {
    this.#changeClocks((host) => host.setClockRate(rate));
  }

  slew(rate: number | null): void {
    if (rate !== null) this.#surroundings.checkers.onSlew(rate);
    this.#changeClocks((host) => host.slew(rate));
  }

  /** The lease of a suspended host is paused already, and `resume` counts all that the wall clock has gained since. */
  #changeClocks(change: (host: Host) => void): void {
    if (this.#instance === null) return;
    const { host, lease } = this.#instance;
    if (host.isSuspended) return change(host);
    lease.pause();
    change(host);
    lease.resume();
  }

  /** Reports the current lease interval to the checkers, at the end of a simulation. */
  reportLease(): void {
    this.#instance?.lease.pause();
  }

  /**
   * Kills the process or cuts the power. `survives` chooses which unsynced data survives a power loss, and is random by
   * default.
   */
  die(kind: CrashKind, survives: Choose = (bound) => this.#rng.below(bound)): void {
    const instance = this.#instance;
    if (instance === null) return;
    this.#surroundings.trace.write(`${instance.name} dies: ${kind}`);
    if (kind === "kill") this.#end(instance, 0.1);
    else this.#end(instance, this.#rng.scaled(100, 5_000), true);
    if (kind === "power") this.files.crash(survives);
    else this.files.kill();
  }

  /** Installs an empty disk, so that the next instance is a new incarnation. */
  replaceDisk(): void {
    this.files = new MemoryFileSystem();
    this.isDamaged = false;
    this.hasRefused = false;
    this.#hasPredecessor = true;
  }

  /** Makes the node run on a copy of its disk and report to `checkers`, until `discardCopy`. The node must be down. */
  runOnCopy(checkers: Checkers): void {
    this.#original = { files: this.files, surroundings: this.#surroundings };
    this.files = this.files.copy();
    this.#surroundings = { ...this.#surroundings, checkers };
  }

  /** Returns to the disk and the checkers that `runOnCopy` set aside. The node must be down. */
  discardCopy(): void {
    if (this.#original === null) return;
    this.files = this.#original.files;
    this.#surroundings = this.#original.surroundings;
    this.#original = null;
  }

  /** Runs the checkers on the node's state. Call it after each event of the process, once its promises have settled. */
  check(): void {
    const instance = this.#instance;
    if (instance === null || instance.state === null || this.member === null) return;
    instance.view ??= { instance: instance.name, ...this.member, state: instance.state };
    this.#surroundings.checkers.check(instance.view);
  }

  onTurn: () => void = () => undefined;
  /** Called when a new instance has its host, and has not done anything yet. */
  onOpen: () => void = () => undefined;
  /** Called when the node's formation begins to wait for something else. */
  onWait: (on: FormationWait) => void = () => undefined;

  #announced(instance: NodeInstance, { to, cause }: Announcement): void {
    const { trace, checkers } = this.#surroundings;
    trace.write(`${instance.name} is ${to.role} in term ${to.term}: ${cause}`);
    if (to.role === "leader") checkers.election.leads(instance.name, to.term);
  }

  #stopped(instance: NodeInstance, error: unknown): void {
    const { trace, checkers } = this.#surroundings;
    const code = isGraftError(error) ? error.code : "none";
    trace.write(`${instance.name} has stopped: ${code}`);
    if (instance === this.#instance && error !== null) this.stopCode = code;
    const wasInstalling = instance.driver?.application.stateIndex === null;
    this.#checkDismissal(code);
    const isExpected =
      error === null ||
      code === "NODE_REMOVED" ||
      (code === "STORAGE_FAILED" && this.mayFail) ||
      (code === "LOG_DAMAGED" && this.isDamaged && wasInstalling);
    if (!isExpected && this.#surroundings.scripted?.mayStopWith.has(code) !== true)
      checkers.report("stopped", `${instance.name} stops: ${String(error)}`);
    if (instance !== this.#instance) return;
    this.#end(instance, 0.1);
    this.files.kill();
  }

  #refused(instance: NodeInstance, error: unknown): void {
    const { trace, checkers } = this.#surroundings;
    const code = isGraftError(error) ? error.code : "none";
    trace.write(`${instance.name} does not start: ${code}`);
    this.stopCode = code;
    this.#checkDismissal(code);
    if (this.isDamaged && code === "LOG_DAMAGED") this.hasRefused = true;
    else if (this.#surroundings.scripted?.mayStopWith.has(code) === true) this.hasRefused = true;
    else if (!this.mayFail && !this.metFullDisk && !this.#mayFormationEndWith(instance, code))
      checkers.report("start", `${instance.name} does not start: ${String(error)}`);
    this.#end(instance, 0.1);
    this.files.kill();
  }

  /** Has the checkers judge an error which says that the node is not a member. */
  #checkDismissal(code: string): void {
    if (this.member === null) return;
    const { formation } = this.#surroundings.checkers;
    if (code === "NODE_REMOVED") formation.stopsAsRemoved(this.member);
    if (code === "CLUSTER_FULL") formation.findsClusterFull(this.member);
  }

  /** Whether a start that runs the formation protocol may fail with `code`, and leave the next step to the operator. */
  #mayFormationEndWith({ forming }: NodeInstance, code: string): boolean {
    if (forming === null) return false;
    if (code === "DUPLICATE_ID") return this.#hasPredecessor;
    return ["NATS_UNREACHABLE", "NODE_REMOVED", "CLUSTER_FULL"].includes(code);
  }

  #end(instance: NodeInstance, noticedMs: number, isSilent = false): void {
    if (!instance.host.isSuspended) instance.lease.pause();
    instance.host.die();
    instance.link?.abandon(noticedMs, isSilent);
    this.#instance = null;
    this.#surroundings.observer?.nodeEnded(this.name);
  }
}
