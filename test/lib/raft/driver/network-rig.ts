/**
 * Runs several nodes with the real driver, core, codec and transport, on an in-memory network and one virtual clock.
 * Writes complete either automatically or when the test syncs them.
 *
 * A crashed node keeps its disk as of the last sync. Its pending writes never complete.
 */

import type { GraftError } from "../../../../src/lib/errors.ts";
import type { Logger } from "../../../../src/lib/platform/log.ts";
import type { Message } from "../../../../src/lib/raft/core/message.ts";
import type { ServerState } from "../../../../src/lib/raft/core/state.ts";
import type { NodeId, Term, Timing } from "../../../../src/lib/raft/core/types.ts";
import type { Driver } from "../../../../src/lib/raft/driver/driver.ts";
import type { LeaderWork } from "../../../../src/lib/raft/driver/driver-deps.ts";
import { latestChunks } from "../../../../src/lib/raft/driver/snapshots/snapshot-manager.ts";
import { Sessions } from "../../../../src/lib/service/apply/sessions.ts";
import { Store } from "../../../../src/lib/store/store.ts";
import { type InFlight, type MemoryLink, MemoryNats } from "../../../support/memory-nats.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";
import { plainTransport } from "../../node/transport/node.ts";
import { FakeListener } from "./fake-listener.ts";
import { type Disk, FakeStorage, newDisk } from "./fake-storage.ts";
import { JournalMachine } from "./journal-machine.ts";
import { makeDriver } from "./rig.ts";

const QUIET: Logger = { debug: () => undefined, info: () => undefined, warn: () => undefined, error: () => undefined };

export interface Instance {
  readonly id: NodeId;
  readonly storage: FakeStorage;
  readonly listener: FakeListener;
  readonly machine: JournalMachine;
  readonly state: ServerState;
  readonly link: MemoryLink;
  readonly driver: Driver;
  readonly stopped: (GraftError | null)[];
}

export interface NetworkOptions {
  /** The number of voters. */
  readonly size: number;
  /** The delay after which a frame arrives, or Infinity to lose it. Without this option, frames wait for `flush`. */
  readonly delayMs?: number | ((frame: InFlight) => number);
  /** The application's `lead()` work. With it, a transfer takes the same steps as on a real node. */
  readonly work?: LeaderWork;
  /** The number of entries between snapshots. By default no snapshots are taken. */
  readonly snapshotEvery?: number;
  /** The size of the snapshot chunks that the state machine produces. */
  readonly chunkBytes?: number;
  /** The election and heartbeat timing. The default is the short timing of `rig.ts`. */
  readonly timing?: Timing;
  /** The logger for the nodes. By default nothing is logged. */
  readonly log?: Partial<Logger>;
}

export class NetworkRig {
  readonly clock = new VirtualClock();
  /** The nodes that are cut off from the network, and can neither send nor receive. */
  readonly isolated = new Set<NodeId>();
  /** Every leader so far, with its term. */
  readonly led: { readonly id: NodeId; readonly term: Term }[] = [];
  /** Called with each message that a node sends. */
  onSend: (message: Message) => void = () => undefined;
  readonly #options: NetworkOptions;
  readonly #nats = new MemoryNats({ afterInput: (turn) => turn() }, (frame, arrive) => this.#carry(frame, arrive));
  readonly #unflushed: (() => void)[] = [];
  #starts = 0;

  constructor(options: NetworkOptions) {
    this.#options = options;
  }

  async start(id: NodeId, disk: Disk = newDisk(), promptDisk = false): Promise<Instance> {
    this.#starts += 1;
    const { size, snapshotEvery = Infinity, chunkBytes } = this.#options;
    const { hardState } = disk;
    const storage = new FakeStorage(disk, []);
    const listener = new FakeListener();
    const machine = new JournalMachine(chunkBytes);
    const sessions = new Sessions(machine, new Store());
    if (storage.snapshots.latest !== null) await sessions.restore(latestChunks(storage.snapshots));
    if (promptDisk) storage.onAppend = () => this.clock.afterInput(() => storage.sync());
    const link = this.#nats.connect(id);
    const transport = plainTransport({ link, clock: this.clock, boot: `boot-${this.#starts}` });
    const send = transport.send.bind(transport);
    transport.send = (message) => {
      this.onSend(message);
      send(message);
    };
    const stopped: (GraftError | null)[] = [];
    const { driver, state } = makeDriver({
      id,
      size,
      hardState,
      seed: this.#starts,
      storage,
      listener,
      stateMachine: sessions,
      snapshotEvery,
      transport,
      clock: this.clock,
      log: { ...QUIET, ...this.#options.log },
      observer: {
        work: this.#options.work,
        onLease: () => undefined,
        onAnnounce: ({ to }) => void (to.role === "leader" && this.led.push({ id, term: to.term })),
        onStopped: (error) => stopped.push(error),
      },
    });
    Object.assign(state, { timing: this.#options.timing ?? state.timing });
    await driver.start();
    this.clock.settle();
    return { id, storage, listener, machine, state, link, driver, stopped };
  }

  /** Cuts a node's power, and returns what survives on its disk. */
  crash({ storage, link }: Instance): Disk {
    link.drop("disconnected");
    return storage.afterCrash();
  }

  /** Delivers all frames in flight, including those that they cause. Nothing is synced, and no time passes. */
  flush(): void {
    this.clock.settle();
    while (this.#unflushed.length > 0) {
      for (const arrive of this.#unflushed.splice(0)) arrive();
      this.clock.settle();
    }
  }

  sync({ storage }: Instance): void {
    if (!storage.sync()) throw new Error("nothing is being written");
    this.clock.settle();
  }

  /** Advances time in small steps, and lets pending promises settle between them. */
  async pass(forMs: number): Promise<void> {
    for (let passedMs = 0; passedMs < forMs; passedMs++) {
      this.clock.pass(1);
      await settled();
    }
  }

  #carry(frame: InFlight, arrive: () => void): void {
    const { delayMs } = this.#options;
    if (this.isolated.has(frame.from) || this.isolated.has(frame.to)) return;
    if (delayMs === undefined) return void this.#unflushed.push(arrive);
    const afterMs = typeof delayMs === "number" ? delayMs : delayMs(frame);
    if (afterMs < Infinity) this.clock.at(this.clock.nowMs() + afterMs, arrive);
  }
}

/** Resolves after all pending microtasks have run. */
export const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
