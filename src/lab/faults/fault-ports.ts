/**
 * Wraps the ports of one worker so that faults can be injected. The node runs the same code as in production; only its
 * file system, clock and connection change.
 */

import { GraftError } from "../../lib/errors.ts";
import { withoutCredentials } from "../../lib/given-value.ts";
import type { NatsLink } from "../../lib/nats/link.ts";
import type { Clock, WallClock } from "../../lib/platform/clock.ts";
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { FileSystem } from "../../lib/storage/file-system.ts";
import type { Codec } from "../../lib/wire/codec-types.ts";
import { BusyLoop } from "./busy-loop.ts";
import { FaultyClock } from "./faulty-clock.ts";
import { FaultyFileSystem } from "./faulty-file-system.ts";
import { FaultyLink } from "./faulty-link.ts";
import type { NodeFaults } from "./node-faults.ts";

/** The part of a node's environment into which faults are injected. */
export interface Ports<Options, Keys> {
  readonly fileSystem: FileSystem;
  readonly clock: Clock & WallClock;
  connect(options: Options): Promise<NatsLink>;
  createCodec(keys: Keys): Codec;
}

export interface FaultPortsOptions {
  readonly clusterName: string;
  readonly nodeId: NodeId;
  /** Ends the thread at once after a torn write (`faulty-file-system.ts`). */
  readonly onTorn: () => void;
  /** The cell through which another thread ends a busy period (`busy-loop.ts`). */
  readonly busyLimit?: Int32Array;
}

export class FaultPorts {
  readonly #options: FaultPortsOptions;
  readonly #busy: BusyLoop;
  #faults: NodeFaults | null = null;
  #subscribers: ((faults: NodeFaults) => void)[] = [];
  /** A separate codec for inspecting frames, because a codec keeps state from the frames that it has decoded. */
  #codec: Codec | null = null;
  #clock: FaultyClock | null = null;

  constructor(options: FaultPortsOptions) {
    this.#options = options;
    this.#busy = new BusyLoop(options.busyLimit);
  }

  /** See `FaultyClock.wallOffsetMs`. */
  get wallOffsetMs(): number {
    return this.#clock?.wallOffsetMs ?? 0;
  }

  set(faults: NodeFaults): void {
    this.#faults = faults;
    this.#busy.set(faults.busy);
    for (const notify of this.#subscribers) notify(faults);
  }

  /** Returns `ports` with the file system, the clock and the connection replaced by their faulty versions. */
  over<Options extends { readonly servers: string | readonly string[] }, Keys, All extends Ports<Options, Keys>>(
    ports: All & Ports<Options, Keys>,
  ): All {
    const fileSystem = new FaultyFileSystem(ports.fileSystem, this.#options.onTorn);
    const clock = new FaultyClock(ports.clock);
    this.#clock = clock;
    this.#notify((faults) => fileSystem.setFaults(faults));
    this.#notify((faults) => clock.setFaults(faults));
    return {
      ...ports,
      fileSystem,
      clock,
      connect: (options: Options) => this.#connect(options, () => ports.connect(options)),
      createCodec: (keys: Keys) => {
        this.#codec = ports.createCodec(keys);
        return ports.createCodec(keys);
      },
    };
  }

  async #connect(options: { readonly servers: string | readonly string[] }, connect: () => Promise<NatsLink>) {
    if (this.#faults?.disconnected) throw unreachable([options.servers].flat());
    const { clusterName, nodeId } = this.#options;
    const deps = { clusterName, nodeId, connect, codec: () => this.#codec, random: Math.random };
    const link = new FaultyLink(deps, await connect());
    this.#notify((faults) => link.setFaults(faults));
    return link;
  }

  #notify(notify: (faults: NodeFaults) => void): void {
    this.#subscribers.push(notify);
    if (this.#faults !== null) notify(this.#faults);
  }
}

function unreachable(list: readonly string[]): GraftError {
  const servers = list.map(withoutCredentials).join(", ");
  return new GraftError(
    "NATS_UNREACHABLE",
    `No NATS server answered at ${servers}, because an injected fault disconnects this node.`,
    { servers },
  );
}
