/**
 * One life of a node: a process on a machine, from its start to its end, and all that it has of the outside. Law: what it has
 * is its own (host, clock, lease, connection); only the disk is another's, who outlives it.
 */

import type { FormationDriver } from "../../lib/bootstrap/formation-driver.ts";
import type { Message } from "../../lib/core/message.ts";
import type { ServerState } from "../../lib/core/state.ts";
import type { Timing } from "../../lib/core/types.ts";
import type { Driver } from "../../lib/driver/driver.ts";
import { KvMachine } from "../../lib/kv/state-machine.ts";
import type { NodeEnvironment, NodeSizes } from "../../lib/node/environment.ts";
import type { OpenNode } from "../../lib/node/open-node.ts";
import type { FormationWait } from "../../lib/ports/formation.ts";
import { createCodec } from "../../lib/wire/codec.ts";
import type { ServerView } from "../checkers/server-view.ts";
import type { MemoryFileSystem } from "../memory/memory-file-system.ts";
import type { Rng } from "../scenario/rng.ts";
import type { SimulatedBroker } from "./broker.ts";
import type { Checkers } from "./checkers.ts";
import { type DiskState, ProcessDisk } from "./disk.ts";
import type { EventLoop } from "./event-loop.ts";
import { Host } from "./host.ts";
import { LeaseHold } from "./lease-hold.ts";
import type { SimulatedLink } from "./link.ts";
import { observedCodec, observedStateMachine, observedStorage } from "./observers.ts";
import type { Trace } from "./trace.ts";

/** What all lives of a world share. */
export interface SharedEnvironment {
  readonly loop: EventLoop;
  readonly broker: SimulatedBroker;
  readonly checkers: Checkers;
  readonly trace: Trace;
  readonly clusterName: string;
  readonly timing: Timing;
  readonly snapshotEvery: number;
  readonly sizes: Required<NodeSizes>;
  /** How far a clock may be off, in a second. */
  readonly driftMax: number;
}

export interface NodeInstance {
  readonly name: string;
  readonly host: Host;
  readonly lease: LeaseHold;
  link: SimulatedLink | null;
  node: OpenNode | null;
  driver: Driver | null;
  /** Where its cluster forms itself. */
  forming: FormationDriver | null;
  waitsOn: FormationWait | null;
  state: ServerState | null;
  /** What checkers see of it, from when there is something to see. */
  view: ServerView | null;
}

/** How often a clock is as far off as it may be. */
const EXTREME_CLOCKS = 0.8;

export function createInstance(name: string, rng: Rng, shared: SharedEnvironment, onTurn: () => void): NodeInstance {
  const { loop, checkers, driftMax } = shared;
  const isExtreme = rng.chance(EXTREME_CLOCKS);
  const drift = isExtreme ? rng.pick([-driftMax, driftMax]) : rng.between(-driftMax, driftMax);
  const host = new Host({ loop, clockRate: 1 + drift, onTurn });
  const lease = new LeaseHold(
    host,
    () => loop.nowMs,
    (fromMs, untilMs) => checkers.held(name, fromMs, untilMs),
  );
  return {
    name,
    host,
    lease,
    ...{ link: null, node: null, driver: null },
    ...{ forming: null, waitsOn: null, state: null, view: null },
  };
}

export interface SimulatedMachine {
  /** Of the process, and of its connection. */
  readonly name: string;
  readonly files: MemoryFileSystem;
  readonly disk: DiskState;
}

/** What production code takes for the world. `onSaid`: told of every message of this life. */
export function environmentOf(
  instance: NodeInstance,
  machine: SimulatedMachine,
  rng: Rng,
  { loop, broker, checkers }: SharedEnvironment,
  onSend: (message: Message) => void,
): NodeEnvironment {
  const { host, name } = instance;
  const { files, disk } = machine;
  return {
    fileSystem: new ProcessDisk(files, host, rng.fork("disk"), disk, () => loop.nowMs),
    clock: host.clock,
    connect: () => connected(instance, machine.name, broker, rng),
    createCodec: () =>
      observedCodec(createCodec(), (message) => {
        checkers.onSend(name, message, instance.state);
        onSend(message);
      }),
    createStateMachine: () => observedStateMachine(new KvMachine(), name, checkers),
    randomHex: () => rng.hex(),
    randomSeed: () => rng.bits(),
    watchStorage: (storage) => observedStorage(storage, name, checkers),
    onState: (state) => {
      instance.state = state;
      checkers.starts(name, state);
    },
  };
}

/** Tries until NATS is there. */
function connected(instance: NodeInstance, name: string, broker: SimulatedBroker, rng: Rng): Promise<SimulatedLink> {
  return new Promise((resolve) => {
    const dial = (): void => {
      if (!broker.isUp) return instance.host.inputAfter(rng.scaled(5, 200), dial);
      instance.link = broker.connect(name, instance.host);
      resolve(instance.link);
    };
    instance.host.inputAfter(rng.scaled(0.5, 5), dial);
  });
}
