/**
 * The node's side of a backup. The node writes an ordinary snapshot to its disk and pins it, and the client then reads
 * that file at its own pace. A slow client therefore holds no state of the state machine in memory, and the node may
 * compact its log meanwhile.
 *
 * Invariant: every pin is released, when the client closes the transfer or has been silent for IDLE_MS.
 */

import { causedError, reasonError } from "../../errors.ts";
import type { NatsLink } from "../../nats/link.ts";
import type { WallClock } from "../../platform/clock.ts";
import { within } from "../../platform/deadline.ts";
import type { Logger } from "../../platform/log.ts";
import { clearTimeout, setTimeout } from "../../platform/timers.ts";
import type { NodeId } from "../../raft/core/types.ts";
import type { PinnedSnapshot, SnapshotSupplier } from "../../raft/ports/snapshots.ts";
import type { OperatorHandler } from "../operator/listener.ts";
import {
  CHUNK_BYTES_MAX,
  DATA_OVERHEAD_BYTES,
  decodeRequest,
  encodeReply,
  OPEN_HOLD_MS,
  type TransferReply,
} from "./transfer-messages.ts";

/** Each transfer may keep a replaced snapshot on the disk. */
export const TRANSFERS_MAX = 2;
export const IDLE_MS = 30_000;
/** This limits the memory that a transfer can take, whatever its client sends. */
export const BACKUP_READS_MAX = 16;

export interface BackupSourceDeps {
  readonly clusterName: string;
  readonly nodeId: NodeId;
  /** Whether the state includes that of a state machine. A cluster may get one while the node runs. */
  hasStateMachine(): boolean;
  readonly link: Pick<NatsLink, "payloadBytesMax">;
  readonly clock: WallClock;
  readonly log: Logger;
  /** Returns null until the node runs as a member of a cluster. */
  running(): { readonly clusterId: string; readonly snapshots: SnapshotSupplier } | null;
}

interface Transfer {
  readonly pinned: Promise<PinnedSnapshot>;
  readonly createdAtMs: number;
  /** Whether the state included that of a state machine when the transfer began. */
  readonly hasStateMachine: boolean;
  readonly idleTimer: NodeJS.Timeout;
  reads: number;
}

export class BackupSource {
  readonly #deps: BackupSourceDeps;
  readonly #transfers = new Map<string, Transfer>();

  constructor(deps: BackupSourceDeps) {
    this.#deps = deps;
  }

  readonly handle: OperatorHandler = async (bytes, reply) => {
    const request = decodeRequest(bytes);
    const running = this.#deps.running();
    // After a restore, a node of the old cluster may have this node's id and receive the same requests.
    if (running?.clusterId !== request.clusterId) return;
    const name = request.transfer;
    this.#transfers.get(name)?.idleTimer.refresh();
    if (request.type === "read") reply(encodeReply(await this.#read(name, request.offset, request.length)));
    else if (request.type === "open") reply(encodeReply(await this.#open(name, running.clusterId, running.snapshots)));
    else this.#end(name);
  };

  async #open(name: string, clusterId: string, snapshots: SnapshotSupplier): Promise<TransferReply> {
    const { clusterName, nodeId, link } = this.#deps;
    const { pinned, createdAtMs, hasStateMachine } = this.#transfers.get(name) ?? this.#begin(name, snapshots);
    const snapshot = await within(pinned, OPEN_HOLD_MS);
    if (snapshot === "late") return { type: "preparing", bytes: snapshots.writtenBytes };
    // The state machine has started meanwhile, perhaps after the snapshot. The client's next `open` begins again.
    if (hasStateMachine !== this.#deps.hasStateMachine()) {
      this.#end(name);
      return { type: "preparing", bytes: snapshots.writtenBytes };
    }
    const header = { ...snapshot.meta, clusterName, clusterId, nodeId, createdAtMs, hasStateMachine };
    const chunkBytesMax = Math.min(CHUNK_BYTES_MAX, Math.max(1, link.payloadBytesMax - DATA_OVERHEAD_BYTES));
    return { type: "ready", header, dataCrc: snapshot.dataCrc, chunkBytesMax };
  }

  #begin(name: string, snapshots: SnapshotSupplier): Transfer {
    const { nodeId, clock, log } = this.#deps;
    if (this.#transfers.size >= TRANSFERS_MAX)
      throw reasonError("OVERLOADED", `${nodeId} already serves ${TRANSFERS_MAX} backups`);
    log.info({ transfer: name }, "preparing a backup");
    const onIdle = (): void => {
      log.warn({ transfer: name }, "the client of a backup has gone silent, so its transfer was ended");
      this.#end(name);
    };
    const idleTimer = setTimeout(onIdle, IDLE_MS).unref();
    const transfer = {
      pinned: snapshots.pinCurrent(),
      createdAtMs: Math.floor(clock.wallMs()),
      hasStateMachine: this.#deps.hasStateMachine(),
      idleTimer,
      reads: 0,
    };
    transfer.pinned.catch(() => undefined); // The client gets the error with its next `open`.
    this.#transfers.set(name, transfer);
    return transfer;
  }

  async #read(name: string, offset: number, length: number): Promise<TransferReply> {
    const { nodeId: node } = this.#deps;
    const transfer = this.#transfers.get(name);
    if (transfer === undefined) {
      const reason = `${node} has restarted, or has ended the transfer after ${IDLE_MS} ms without a request`;
      throw reasonError("INVALID_REQUEST", reason);
    }
    if (transfer.reads >= BACKUP_READS_MAX)
      throw reasonError("OVERLOADED", `a transfer may have ${BACKUP_READS_MAX} reads in progress`);
    transfer.reads += 1;
    try {
      return { type: "data", data: await (await transfer.pinned).read(offset, length) };
    } catch (cause) {
      throw causedError("SNAPSHOT_UNREADABLE", "the snapshot cannot be read", cause);
    } finally {
      transfer.reads -= 1;
    }
  }

  #end(name: string): void {
    const transfer = this.#transfers.get(name);
    this.#transfers.delete(name);
    clearTimeout(transfer?.idleTimer);
    transfer?.pinned.then((snapshot) => snapshot.release()).catch(() => undefined);
  }
}
