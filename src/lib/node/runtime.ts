/**
 * Runs one Raft node from `open` to `close`. Both thread modes use this class: a worker exposes it to its parent
 * (`worker/serve-node.ts`), and `same-thread.ts` calls it directly.
 *
 * `close` may be called at any moment. A resource that finishes opening after that is closed at once.
 */

import { GraftError } from "../errors.ts";
import type { TransferBy } from "../operations/diagnostics/leader-change/observation.ts";
import type { NodeSample } from "../operations/probes/sample.ts";
import type { Logger } from "../platform/log.ts";
import { sleep } from "../platform/timers.ts";
import type { MemberChange } from "../raft/core/event.ts";
import type { Driver } from "../raft/driver/driver.ts";
import type { NodeReport } from "../raft/driver/report.ts";
import type { Formation } from "../raft/ports/storage.ts";
import type { StateHash } from "../service/apply/state-hash.ts";
import type { ClientRequest, ClientResponse } from "../service/ports/client-listener.ts";
import type { Service } from "../service/service.ts";
import type { MachineDefinition } from "../service/typed-machine/definition.ts";
import type { FormationRequest, FormationWait } from "../wire/formation-types.ts";
import { isRestored } from "../wire/lineage.ts";
import type { FormationDriver } from "./bootstrap/formation-driver.ts";
import type { NameReservation } from "./bootstrap/name-reservation.ts";
import type { SuccessionGuard } from "./bootstrap/succession-guard.ts";
import type { NodeEnvironment, NodeObserver, NodeOptions } from "./environment.ts";
import type { LeaseCell } from "./lease-cell.ts";
import { type OpenNode, openNode } from "./open-node.ts";
import { type LoadedMachine, loadMachine, moduleHashOf, openWithMachineCheck } from "./state-machine-module.ts";
import type { NodeApi, NodeSettings, OpenedNode } from "./worker/protocol.ts";
import type { HandlerWrapper } from "./wrapped-handlers.ts";

export interface RuntimeSettings extends Omit<NodeSettings, "stateMachine"> {
  /** A node in the caller's thread may have a definition in place of a module. */
  readonly stateMachine: NodeSettings["stateMachine"] | MachineDefinition;
}

export interface RuntimeObserver extends Pick<NodeObserver, "onAnnounce" | "onObservation" | "onWhy"> {
  onStarted?(): void;
  onWait(on: FormationWait): void;
  /** The lease has begun or ended. The shared cell already holds the new value. */
  onLeaseChange(): void;
  /** A drain has begun or ended. This is called in the middle of a step of the driver. */
  onDrainChange(): void;
  /** Called once, when the node has released its folder and its connection, even if it never started. */
  onStopped(error: GraftError | null): void;
}

export interface RuntimeDeps {
  readonly environment: NodeEnvironment;
  readonly lease: LeaseCell;
  readonly log: Logger;
  readonly observer: RuntimeObserver;
}

/** This delay lets the first election go first. A process that forms a cluster listens for longer than this. */
const ANSWER_AFTER_MS = 100;

export class NodeRuntime implements NodeApi {
  readonly #settings: RuntimeSettings;
  readonly #deps: RuntimeDeps;
  #node: OpenNode | null = null;
  #reservation: NameReservation | null = null;
  #forming: FormationDriver | null = null;
  #succession: SuccessionGuard | null = null;
  /** The reason why the guard forbids this node to run. */
  #conflict: GraftError | null = null;
  /** The write of the guard's verdict. The folder stays locked until it has ended. */
  #storingVerdict: Promise<void> | undefined;
  /** Whether the folder belonged to a cluster when it was opened. */
  #isRestart = false;
  #starting: Promise<void> | null = null;
  #driver: Driver<Service> | null = null;
  readonly #cancelConnect = new AbortController();
  #isClosing = false;
  #hasStopped = false;

  constructor(settings: RuntimeSettings, deps: RuntimeDeps) {
    this.#settings = settings;
    this.#deps = deps;
  }

  async open(natsServers: readonly string[]): Promise<OpenedNode> {
    const { folder, stateMachine } = this.#settings;
    const { wrapHandler = (_, call) => call() } = this.#deps.environment;
    const notingBugs: HandlerWrapper = (name, call, kind) => {
      try {
        return wrapHandler(name, call, kind);
      } catch (error) {
        if (machine?.kind === "typed") this.#node?.inspector.handlerBugs.note({ kind, name }, error);
        throw error;
      }
    };
    const moduleHash = typeof stateMachine === "string" ? moduleHashOf(stateMachine) : null;
    const machine: LoadedMachine | null = stateMachine === null ? null : await loadMachine(stateMachine, notingBugs);
    const options = this.#nodeOptions(natsServers, machine);
    if (this.#isClosing) throw this.#notRunning();
    const open = (wasStore: boolean): Promise<OpenNode> =>
      openNode({ ...options, hasAlwaysHadMachine: machine !== null && !wasStore }, this.#deps.environment);
    this.#node = await openWithMachineCheck(folder, machine?.kind ?? "store", open);
    this.#node.inspector.moduleHash = moduleHash;
    this.#node.inspector.typedCommands = machine?.commands ?? [];
    if (this.#isClosing) await this.#node.close();
    const { identity, formation, latest } = this.#opened();
    this.#isRestart = formation !== null;
    return { incarnation: identity.incarnation, formation, latest };
  }

  form(formation: Formation): Promise<void> {
    return this.#opened().form(formation);
  }

  async reserveName(formation: Formation): Promise<void> {
    this.#reservation = await this.#opened().reserveName(formation);
  }

  async formAmongOthers(request: FormationRequest): Promise<Formation> {
    await this.#guardSuccession("self-managed");
    return this.#runFormation(this.#opened(), request, (on) => this.#deps.observer.onWait(on));
  }

  /** Further calls share the first start, because a second driver would write to the same log. */
  start(): Promise<void> {
    this.#starting ??= this.#start();
    return this.#starting;
  }

  report(): NodeReport {
    return this.#running().report();
  }

  sample(): NodeSample | null {
    return this.#node?.inspector.sample() ?? null;
  }

  request(request: ClientRequest): Promise<ClientResponse> {
    return new Promise((resolve) => this.#running().application.request(request, resolve));
  }

  takeSnapshot(): void {
    this.#running().takeSnapshot();
  }

  async transferLeadership(to: string | null, by: TransferBy): Promise<void> {
    return this.#running().transferLeadership(to, by);
  }

  async changeMembers(change: MemberChange, timeoutMs: number): Promise<void> {
    return this.#running().changeMembers(change, timeoutMs);
  }

  async leave(timeoutMs: number): Promise<void> {
    if (this.#forming === null || this.#hasStopped) throw this.#notRunning();
    return this.#forming.leave(timeoutMs);
  }

  formation(): Formation {
    return this.#running().formation();
  }

  async stateHash(): Promise<StateHash> {
    return this.#running().application.stateHash();
  }

  async dumpRecording(file: string | null): Promise<string> {
    return this.#running().dumpRecording(file);
  }

  async close(): Promise<void> {
    this.#isClosing = true;
    this.#cancelConnect.abort(this.#notRunning());
    this.#forming?.close();
    this.#succession?.close();
    if (this.#driver !== null) return this.#driver.close();
    await this.#storingVerdict;
    await this.#node?.close();
    this.#stopped(null);
  }

  #nodeOptions(natsServers: readonly string[], machine: LoadedMachine | null): NodeOptions {
    const { stateMachine: _source, clusterKeyFile, drainMs, ...settings } = this.#settings;
    const { environment, lease: cell, log, observer } = this.#deps;
    return {
      ...settings,
      ...(machine === null ? {} : { createStateMachine: machine }),
      ...(clusterKeyFile === null ? {} : { clusterKeyFile }),
      natsServers,
      cancelConnect: this.#cancelConnect.signal,
      log,
      observer: {
        work: cell.work.forDriver(drainMs, () => observer.onDrainChange()),
        onLease: (lease) => {
          // Write the shared lease cell before notifying the application's thread, which reads it.
          if (cell.write(lease, () => environment.clock.nowMs())) observer.onLeaseChange();
        },
        onAnnounce: (announcement) => observer.onAnnounce(announcement),
        onObservation: (observation) => observer.onObservation?.(observation),
        onWhy: (update) => observer.onWhy?.(update),
        onStopped: (error) => this.#stopped(error),
      },
    };
  }

  async #start(): Promise<void> {
    await this.#guardSuccession("supervised");
    this.#driver = await this.#opened().start();
    if (this.#conflict !== null) this.#driver.end(this.#conflict, this.#storingVerdict);
    this.#deps.observer.onStarted?.();
    if (this.#forming === null) void this.#answerNewcomers(this.#opened());
  }

  /**
   * Starts the guard once the node has a cluster. A supervisor starts all its nodes at once, so they would only wait
   * for each other's answers. They go ahead while they ask, unless their cluster is a restored one.
   * @throws GraftError CLUSTER_SUPERSEDED, OLD_CLUSTER_RUNNING, CLUSTER_EXISTS
   */
  async #guardSuccession(kind: "self-managed" | "supervised"): Promise<void> {
    const node = this.#opened();
    if (this.#succession === null && node.formation !== null) {
      this.#succession = node.openSuccessionGuard(node.formation, (error, verdict) => {
        this.#conflict = error;
        if (verdict !== null) this.#storingVerdict = node.storeVerdict(verdict);
        this.#driver?.end(error, this.#storingVerdict);
      });
      if (!this.#isRestart) void this.#succession.start("listen");
      else if (kind === "self-managed" || isRestored(node.formation.clusterId))
        await this.#succession.start("askFirst");
      else void this.#succession.start("askWhileRunning");
    }
    if (this.#conflict === null) return;
    await this.#storingVerdict;
    throw this.#conflict;
  }

  async #runFormation(
    node: OpenNode,
    request: FormationRequest,
    onWait: (on: FormationWait) => void,
  ): Promise<Formation> {
    this.#forming = await node.openFormation({ ...request, onWait });
    if (this.#isClosing) this.#forming.close();
    return this.#forming.run();
  }

  /**
   * A cluster that a supervisor has formed must also answer formation requests. Otherwise a process that starts later
   * would find the name unused and form a second cluster.
   */
  async #answerNewcomers(node: OpenNode): Promise<void> {
    await sleep(ANSWER_AFTER_MS, undefined, { ref: false });
    if (this.#isClosing) return;
    try {
      await this.#runFormation(node, { aim: "answer", size: null, leaseMs: 0 }, () => undefined);
      this.#reservation?.release();
    } catch (err) {
      if (!this.#isClosing)
        this.#deps.log.warn({ err }, "the node cannot answer the formation requests of new processes");
    }
  }

  #stopped(error: GraftError | null): void {
    if (this.#hasStopped) return;
    this.#hasStopped = true;
    this.#isClosing = true;
    this.#forming?.close();
    this.#succession?.close();
    this.#deps.observer.onStopped(error);
  }

  #opened(): OpenNode {
    if (this.#node === null || this.#isClosing) throw this.#notRunning();
    return this.#node;
  }

  #running(): Driver<Service> {
    if (this.#driver === null || this.#hasStopped) throw this.#notRunning();
    return this.#driver;
  }

  #notRunning(): GraftError {
    const { nodeId: node } = this.#settings;
    return new GraftError("NODE_STOPPED", `${node} is not running`, { node });
  }
}
