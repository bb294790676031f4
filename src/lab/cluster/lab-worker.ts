/** The parent thread's side of `workers/lab-node.ts`: a node worker that accepts faults and can be frozen. */
import { NodeWorker, type NodeWorkerOptions } from "../../lib/node/worker/node-worker.ts";
import type { NodeApi, NodeEvent } from "../../lib/node/worker/protocol.ts";
import { type OutputReaders, workerFile } from "../../lib/node/worker/start-worker.ts";
import type { Index } from "../../lib/raft/core/types.ts";
import { type BusyPattern, newBusyLimit, setBusyLimit } from "../faults/busy-loop.ts";
import { FreezeCell, newFreezeBuffer } from "./freeze-cell.ts";
import type { FaultApi, HandlerError, LabEvent, ReplicaApi, TraceApi } from "./lab-protocol.ts";
import { threadStarts } from "./memory.ts";

const WORKER_FILE = "lab-node.cjs";
/** The files that the worker requires. `scripts/bundles.mjs` says why it is split. */
const REQUIRED_FILES = ["lab-node-bundle.cjs", "import-module.cjs"];

export interface LabWorkerHooks {
  /** Called when the worker is about to exit in the middle of a write. */
  readonly onTorn?: () => void;
  readonly onSnapshotInstalled?: (index: Index) => void;
  readonly onHandlerError?: (error: HandlerError) => void;
  readonly output?: OutputReaders | undefined;
}

export class LabWorker extends NodeWorker<NodeApi & FaultApi & TraceApi & ReplicaApi> {
  readonly #freezeCell: FreezeCell;
  readonly #busyLimit: Int32Array;
  readonly #onStarted: () => void;
  readonly #hooks: LabWorkerHooks;
  #freezing: Promise<void> = Promise.resolve();
  #onFreezing: () => void = () => undefined;

  /** @throws GraftError WORKER_NOT_FOUND */
  constructor(options: NodeWorkerOptions, onEvent: (event: NodeEvent) => void, hooks: LabWorkerHooks = {}) {
    for (const file of [WORKER_FILE, ...REQUIRED_FILES]) workerFile(file);
    const freeze = newFreezeBuffer();
    const busyLimit = newBusyLimit();
    const onStarted = threadStarts();
    super(options, onEvent, { file: WORKER_FILE, data: { freeze, busyLimit }, output: hooks.output });
    this.#freezeCell = new FreezeCell(freeze);
    this.#busyLimit = busyLimit;
    this.#onStarted = onStarted;
    this.#hooks = hooks;
    void this.ended.then(onStarted);
  }

  /**
   * Freezes the thread while its sockets stay open, and resolves once it is frozen. With null,
   * only `thaw` ends the freeze.
   */
  freeze(forMs: number | null): Promise<void> {
    const { isFrozen } = this.#freezeCell;
    this.#freezeCell.set(forMs);
    if (!isFrozen) {
      const begins = new Promise<void>((resolve) => {
        this.#onFreezing = resolve;
      });
      this.#freezing = Promise.race([begins, this.call((api) => api.freeze())]);
    }
    return this.#freezing;
  }

  get isFrozen(): boolean {
    return this.#freezeCell.isFrozen;
  }

  thaw(): void {
    this.#freezeCell.thaw();
  }

  /** Shortens a busy period that is under way to the length that `busy` allows. */
  limitBusyLoop(busy: BusyPattern | null): void {
    setBusyLimit(this.#busyLimit, busy);
  }

  protected override handle(event: LabEvent): void {
    if (event.type === "started") this.#onStarted();
    if (event.type === "freezing") this.#onFreezing();
    else if (event.type === "torn") this.#hooks.onTorn?.();
    else if (event.type === "snapshotInstalled") this.#hooks.onSnapshotInstalled?.(event.index);
    else if (event.type === "handlerError") this.#hooks.onHandlerError?.(event.error);
    else super.handle(event);
  }
}
