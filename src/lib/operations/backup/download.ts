/**
 * The client's side of one transfer from one node.
 *
 * Invariant: the data ends without an error only if it has the checksum that the node computed when it wrote the
 * snapshot. Damage on the node's disk therefore never gets a valid checksum in the backup.
 */
import { randomBytes } from "node:crypto";
import { crc32 } from "node:zlib";
import { type ErrorCode, GraftError, isGraftError, reasonError } from "../../errors.ts";
import { abortable } from "../../platform/signals.ts";
import { clearInterval, hostNowMs, setInterval, sleep } from "../../platform/timers.ts";
import type { Addressee } from "../operator/addressing.ts";
import type { OperatorChannel } from "../operator/channel.ts";
import type { ProgressOptions } from "./arguments.ts";
import {
  BACKUP_VERB,
  DATA_OVERHEAD_BYTES,
  decodeReply,
  encodeRequest,
  type ReadyReply,
  type TransferReply,
  type TransferStep,
} from "./transfer-messages.ts";

/** A request without a reply is repeated after this time. */
const REPLY_MS = 2000;
export const RETRY_PAUSE_MS = 100;
/** A node that does not listen may only be reconnecting, so it is asked this many times. */
const UNHEARD_MAX = 15;
/** A snapshot that does not grow for this long is given up. */
const PREPARATION_STALL_MS = 60_000;
/** While the chunks are not consumed, as in a full pipe, the node is told this often that the transfer goes on. */
const KEEP_ALIVE_MS = 5000;
const WORTH_REPEATING: readonly ErrorCode[] = ["TIMED_OUT", "NATS_UNREACHABLE", "NODE_STOPPED"];

export interface DownloadOptions extends ProgressOptions {
  readonly channel: Pick<OperatorChannel, "request" | "send" | "link">;
  readonly clusterId: string;
  readonly node: Addressee;
  /** How long one request is repeated. */
  readonly timeoutMs: number;
}

/** Its methods throw the node's own errors, and those of `OperatorChannel.request`. */
export class Download {
  readonly #options: DownloadOptions;
  readonly #transfer = randomBytes(16).toString("hex");
  readonly #readSize = new ReadSize();
  #isClosed = false;
  #keepAlive: NodeJS.Timeout | undefined;

  constructor(options: DownloadOptions) {
    this.#options = options;
  }

  /** Resolves when the node has a snapshot that holds every write that was acknowledged before this call. */
  async open(): Promise<ReadyReply> {
    const timeoutMs = Math.max(PREPARATION_STALL_MS, this.#options.timeoutMs);
    let grown = { bytes: 0, atMs: hostNowMs() };
    for (;;) {
      const reply = await this.#request({ type: "open" });
      if (reply?.type === "ready") return reply;
      if (reply?.type !== "preparing") throw unusable("the reply is malformed, or comes from a newer version");
      this.#options.onProgress?.({ bytes: reply.bytes, totalBytes: null });
      if (reply.bytes !== grown.bytes) grown = { bytes: reply.bytes, atMs: hostNowMs() };
      if (hostNowMs() - grown.atMs > timeoutMs)
        throw new GraftError("TIMED_OUT", `the snapshot has not grown for ${timeoutMs} ms`, { timeoutMs });
    }
  }

  /** Yields the snapshot's data. Further reads are sent only as the chunks are consumed. */
  async *chunks({ header, dataCrc, chunkBytesMax }: ReadyReply): AsyncGenerator<Uint8Array> {
    const { payloadBytesMax } = this.#options.channel.link;
    const limit = Math.min(chunkBytesMax, Math.max(1, payloadBytesMax - DATA_OVERHEAD_BYTES));
    const reads: Promise<Uint8Array>[] = [];
    let offset = 0;
    let crc = 0;
    for (;;) {
      while (reads.length < READS_IN_FLIGHT && offset < header.bytes) {
        const length = Math.min(this.#readSize.bytes, limit, header.bytes - offset);
        const read = this.#read(offset, length);
        read.catch(() => undefined); // The read is awaited in its turn, unless an earlier one fails.
        reads.push(read);
        offset += length;
      }
      const chunk = await reads.shift();
      if (chunk === undefined) break;
      crc = crc32(chunk, crc);
      this.#keepAlive = setInterval(() => this.#notify({ type: "read", offset: 0, length: 0 }), KEEP_ALIVE_MS);
      yield chunk;
      clearInterval(this.#keepAlive);
    }
    if (crc !== dataCrc) throw unusable("the snapshot is damaged on the node's disk");
  }

  /** Lets the node release its snapshot. If the message is lost, the node does so after a while. */
  close(): void {
    this.#isClosed = true;
    clearInterval(this.#keepAlive);
    this.#notify({ type: "close" });
  }

  /** Sends a request whose reply does not matter. */
  #notify(step: TransferStep): void {
    const { channel, node } = this.#options;
    const ignore = (): void => undefined;
    channel.send(BACKUP_VERB, node, this.#encode(step), { onReply: ignore, onError: ignore })();
  }

  async #read(offset: number, length: number): Promise<Uint8Array> {
    const sentAtMs = hostNowMs();
    const reply = await this.#request({ type: "read", offset, length });
    if (reply?.type !== "data" || reply.data.length !== length)
      throw unusable("the node sent other data than was requested");
    this.#readSize.replied(length, hostNowMs() - sentAtMs);
    return reply.data;
  }

  async #request(step: TransferStep): Promise<TransferReply | null> {
    const { channel, node, timeoutMs, signal } = this.#options;
    const endsAtMs = hostNowMs() + timeoutMs;
    for (let unheard = 0; ; await sleep(RETRY_PAUSE_MS)) {
      signal?.throwIfAborted();
      if (this.#isClosed) return null;
      try {
        const isAnswer = (reply: Uint8Array): boolean => decodeReply(reply) !== null;
        const reply = channel.request(BACKUP_VERB, node, this.#encode(step), REPLY_MS, isAnswer);
        return decodeReply(await abortable(reply, signal));
      } catch (error) {
        if (!isGraftError(error) || !WORTH_REPEATING.includes(error.code)) throw error;
        if (error.code === "NODE_STOPPED") unheard += 1;
        if (unheard >= UNHEARD_MAX || hostNowMs() >= endsAtMs) throw error;
      }
    }
  }

  #encode(step: TransferStep): Uint8Array {
    return encodeRequest({ ...step, clusterId: this.#options.clusterId, transfer: this.#transfer });
  }
}

const unusable = (reason: string): GraftError => reasonError("SNAPSHOT_UNREADABLE", reason);

export const READS_IN_FLIGHT = 4;
const READ_BYTES_MIN = 16 * 1024;
/**
 * A reply is late if it takes this much longer than the fastest one. The default lease outlasts a
 * heartbeat interval by 200 ms.
 */
const QUEUED_MS_MAX = 60;

/**
 * The flow control of a backup.
 *
 * The replies share the node's connection with its heartbeats, so they must not queue on a slow link. A fixed number of
 * reads is in flight. Their size grows while replies come quickly, and shrinks when several replies in a row are late.
 * A single late reply shows only that a process had to wait for the CPU.
 */
export class ReadSize {
  /** The size of the next read. The caller may have to ask for less. */
  bytes = READ_BYTES_MIN;
  #fastestMs = Number.POSITIVE_INFINITY;
  #lateInRow = 0;

  replied(length: number, tookMs: number): void {
    this.#fastestMs = Math.min(this.#fastestMs, tookMs);
    this.#lateInRow = tookMs - this.#fastestMs > QUEUED_MS_MAX ? this.#lateInRow + 1 : 0;
    if (this.#lateInRow === 0) this.bytes = Math.max(READ_BYTES_MIN, Math.floor(length * 1.25));
    // One pause delays all the reads that are in flight.
    else if (this.#lateInRow > READS_IN_FLIGHT) this.bytes = Math.max(READ_BYTES_MIN, Math.floor(length / 2));
  }
}
