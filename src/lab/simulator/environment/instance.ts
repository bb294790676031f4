/**
 * One instance of a simulated node: a process from its start to its end, and the environment that it runs in. Each
 * instance has its own host, clock, lease and connection. Only the disk outlives the instance.
 */

import type { FormationDriver } from "../../../lib/node/bootstrap/formation-driver.ts";
import { type NodeEnvironment, type NodeSizes, realEnvironment } from "../../../lib/node/environment.ts";
import type { Viewer } from "../../../lib/operations/diagnostics/trace/views.ts";
import type { Message } from "../../../lib/raft/core/message.ts";
import type { ServerState } from "../../../lib/raft/core/state.ts";
import type { Timing } from "../../../lib/raft/core/types.ts";
import type { Driver } from "../../../lib/raft/driver/driver.ts";
import type { StepTracer } from "../../../lib/raft/ports/step-recorder.ts";
import type { Service } from "../../../lib/service/service.ts";
import type { Store } from "../../../lib/store/store.ts";
import { createCodec } from "../../../lib/wire/codec.ts";
import type { FormationWait } from "../../../lib/wire/formation-types.ts";
import type { ServerView } from "../../checkers/server-view.ts";
import type { Rng } from "../../rng.ts";
import type { SimulatedBroker } from "./broker.ts";
import type { Checkers } from "./checkers.ts";
import { type DiskState, ProcessDisk } from "./disk.ts";
import type { EventLoop } from "./event-loop.ts";
import { Host } from "./host.ts";
import { LeaseHold } from "./lease-hold.ts";
import type { SimulatedLink } from "./link.ts";
import type { MemoryFileSystem } from "./memory/memory-file-system.ts";
import { ObservedStore, observedCodec, observedStorage } from "./observers.ts";
import type { Trace } from "./trace.ts";

/** The parts of a running node that an observer may read. It must not change them. */
export interface ObservedNode {
  readonly viewer: Viewer;
  readonly store: Store;
  /** Returns the core's state. */
  state(): ServerState | null;
}

/** An observer of every step of every node. `name` identifies a process, because two processes may share an `id`. */
export interface InstanceObserver {
  /** Called for each instance before its first step. */
  nodeStarted(name: string, id: string, node: ObservedNode): StepTracer;
  nodeEnded(name: string): void;
}

/** What all instances of a simulation share. */
export interface SharedEnvironment {
  readonly loop: EventLoop;
  readonly broker: SimulatedBroker;
  readonly checkers: Checkers;
  readonly trace: Trace;
  readonly clusterName: string;
  readonly timing: Timing;
  readonly snapshotEvery: number;
  readonly sizes: Required<NodeSizes>;
  /** The maximum clock drift, as a fraction. */
  readonly driftMax: number;
  /** The factor for the time that a node's work takes (`HostOptions`). */
  readonly cpuFactor?: number;
  /** Whether each node also runs its diagnostics, as a real node does. They only observe, and make a run slower. */
  readonly hasDiagnostics?: boolean;
  readonly observer?: InstanceObserver | undefined;
}

export interface NodeInstance {
  readonly name: string;
  readonly host: Host;
  readonly lease: LeaseHold;
  link: SimulatedLink | null;
  driver: Driver<Service> | null;
  /** The driver of the formation protocol. It is null unless the nodes form the cluster themselves. */
  forming: FormationDriver | null;
  waitsOn: FormationWait | null;
  state: ServerState | null;
  /** The checkers' view of the instance, or null until it has a state. */
  view: ServerView | null;
}

/** The probability that a clock has the maximum drift. */
const EXTREME_CLOCKS = 0.8;

export function createInstance(name: string, rng: Rng, shared: SharedEnvironment, onTurn: () => void): NodeInstance {
  const { loop, checkers, driftMax, cpuFactor } = shared;
  const isExtreme = rng.chance(EXTREME_CLOCKS);
  const drift = isExtreme ? rng.pick([-driftMax, driftMax]) : rng.between(-driftMax, driftMax);
  const host = new Host({ loop, clockRate: 1 + drift, cpuFactor, onTurn });
  const lease = new LeaseHold(
    host,
    () => loop.nowMs,
    (fromMs, untilMs) => checkers.leases.held(name, fromMs, untilMs),
  );
  return { name, host, lease, link: null, driver: null, forming: null, waitsOn: null, state: null, view: null };
}

export interface SimulatedMachine {
  readonly id: string;
  /** The name of the process and of its connection. */
  readonly name: string;
  readonly files: MemoryFileSystem;
  readonly disk: DiskState;
  /** The share of the host's memory that the process takes. */
  readonly memoryShare: number;
}

const HOST_MEMORY_BYTES = 2 ** 40;

/**
 * Builds the simulated environment for the production code. `onSend` is called for every message that the instance
 * sends.
 */
export function environmentOf(
  instance: NodeInstance,
  machine: SimulatedMachine,
  rng: Rng,
  { loop, broker, checkers, hasDiagnostics, observer }: SharedEnvironment,
  onSend: (message: Message) => void,
): NodeEnvironment {
  const { host, name } = instance;
  const { files, disk } = machine;
  const store = new ObservedStore(name, host, checkers);
  const openThreadMeter = () => ({ read: () => null, close: () => undefined });
  return {
    ...(hasDiagnostics && { ...realEnvironment, serviceVersion: "0.0.0", openThreadMeter }),
    fileSystem: new ProcessDisk(files, host, rng.fork("disk"), disk, () => loop.nowMs),
    clock: host.clock,
    connect: () => connected(instance, machine.name, broker, rng),
    createCodec: () =>
      observedCodec(createCodec(), (message) => {
        checkers.onSend(name, message, instance.state);
        onSend(message);
      }),
    createStore: () => store,
    openMemoryMeter: () => ({
      read: () => ({
        heapBytes: 0,
        heapLimitBytes: HOST_MEMORY_BYTES,
        residentBytes: machine.memoryShare * HOST_MEMORY_BYTES,
        residentLimitBytes: HOST_MEMORY_BYTES,
      }),
      close: () => undefined,
    }),
    randomHex: () => rng.hex(),
    randomSeed: () => rng.bits(),
    watchStorage: (storage) => observedStorage(storage, name, checkers),
    createTracer: (viewer) =>
      observer?.nodeStarted(machine.name, machine.id, { viewer, store, state: () => instance.state }),
    onState: (state) => {
      instance.state = state;
      checkers.restartMemory.starts(name, state);
    },
  };
}

/** Retries until the broker accepts the connection. */
function connected(instance: NodeInstance, name: string, broker: SimulatedBroker, rng: Rng): Promise<SimulatedLink> {
  return new Promise((resolve) => {
    const dial = (): void => {
      if (!broker.accepts(name)) return instance.host.inputAfter(rng.scaled(5, 200), dial);
      instance.link = broker.connect(name, instance.host);
      resolve(instance.link);
    };
    instance.host.inputAfter(rng.scaled(0.5, 5), dial);
  });
}
