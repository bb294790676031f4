/**
 * Wraps one client's socket, batches the writes to it, and counts the pending bytes.
 *
 * Invariants:
 * - Output is normally written once per turn of the event loop, and only after the operating system has accepted the
 *   previous write. So `pendingBytes` is all the memory that a slow reader costs.
 * - The connection ends once, and its loss is reported once, before the socket is destroyed.
 */
import type { Socket } from "node:net";
import { codeOf } from "../../lib/errors.ts";
import { SlowLink } from "../faults/slow-link.ts";
import type { EndOfTurn, TurnTask } from "./end-of-turn.ts";
import type { CloseReason } from "./error-texts.ts";
import { Outbox } from "./outbox.ts";

/** This much output is written without waiting for the end of the turn. */
const EARLY_FLUSH_BYTES = 256 * 1024;
const FINAL_FLUSH_BYTES_MAX = 1024 * 1024;

export interface ClientSocketHandlers {
  onBytes(packet: Buffer): void;
  /** Called when the client or the network has ended the connection. */
  onLost(reason: CloseReason): void;
  /** Called when `pendingBytes` changes. */
  onPending(changeBytes: number): void;
}

export class ClientSocket implements TurnTask {
  readonly #socket: Socket;
  readonly #handlers: ClientSocketHandlers;
  readonly #turn: EndOfTurn;
  readonly #outbox = new Outbox();
  readonly #link = new SlowLink();
  /** The bytes that a slow or silent link holds, in both directions. */
  #delayedBytes = 0;
  #inFlightBytes = 0;
  #ended = false;
  /** True if `endOfTurn` is scheduled for this turn. */
  #awaited = false;
  #linger: NodeJS.Timeout | null = null;

  constructor(socket: Socket, turn: EndOfTurn, handlers: ClientSocketHandlers) {
    this.#socket = socket;
    this.#turn = turn;
    this.#handlers = handlers;
    socket.on("data", (packet) => {
      if (this.#ended) return;
      if (this.#link.isClear) handlers.onBytes(packet);
      else this.#delay(packet.length, () => handlers.onBytes(packet));
    });
    // The end of a connection travels on its link too.
    const lose = (reason: CloseReason): void => this.#link.send(() => this.#lost(reason));
    socket.on("end", () => lose("Client Closed"));
    socket.on("error", (error) => lose(codeOf(error) === "EPIPE" ? "Write Error" : "Read Error"));
    socket.on("close", () => this.#link.send(() => this.#closed()));
  }

  get pendingBytes(): number {
    return this.#outbox.bytes + this.#inFlightBytes + this.#delayedBytes;
  }

  /** Delays the traffic in each direction. Infinity holds it. */
  setDelay(delayMs: number): void {
    this.#link.setDelay(delayMs);
  }

  #delay(bytes: number, arrive: () => void): void {
    this.#delayedBytes += bytes;
    this.#handlers.onPending(bytes);
    this.#link.send(() => {
      if (this.#ended) return;
      this.#delayedBytes -= bytes;
      this.#handlers.onPending(-bytes);
      arrive();
    });
  }

  addText(text: string): void {
    if (this.#ended) return;
    if (this.#link.isClear) this.#queueText(text);
    else this.#delay(text.length, () => this.#queueText(text));
  }

  #queueText(text: string): void {
    this.#outbox.addText(text);
    this.#added(text.length);
  }

  /**
   * Adds a control line and its payload, and calls `onPending` once for both. That handler may disconnect another
   * client and send the disconnect event to this one, and the event must not land between the line and the payload.
   */
  addMessage(line: string, source: Buffer, start: number, end: number): void {
    if (this.#ended) return;
    if (this.#link.isClear) return this.#queueMessage(line, source, start, end);
    const payload = Buffer.from(source.subarray(start, end));
    this.#delay(line.length + payload.length, () => this.#queueMessage(line, payload, 0, payload.length));
  }

  #queueMessage(line: string, source: Buffer, start: number, end: number): void {
    const before = this.#outbox.bytes;
    this.#outbox.addText(line);
    this.#outbox.addBytes(source, start, end);
    this.#outbox.addText("\r\n");
    this.#added(this.#outbox.bytes - before);
  }

  endOfTurn(): void {
    this.#awaited = false;
    this.#writeIfIdle();
  }

  /**
   * Writes the pending bytes and closes the connection, giving the client `lingerMs` to read them. Further input is
   * ignored. A client with a large backlog is dropped at once, because the backlog would probably never be read.
   */
  end(lingerMs: number): void {
    if (this.#ended) return;
    if (this.pendingBytes > FINAL_FLUSH_BYTES_MAX) return this.destroy();
    this.#ended = true;
    this.#link.setDelay(0);
    this.#write();
    this.#socket.end();
    this.#linger = setTimeout(() => this.#socket.destroy(), lingerMs);
  }

  /** Closes the connection at once. Pending bytes are dropped and no longer counted. */
  destroy(): void {
    this.#ended = true;
    this.#link.setDelay(0);
    this.#release();
    this.#socket.destroy();
  }

  #added(bytes: number): void {
    this.#handlers.onPending(bytes);
    this.#awaitTurn();
    if (this.#outbox.bytes >= EARLY_FLUSH_BYTES) this.#writeIfIdle();
  }

  #writeIfIdle(): void {
    if (this.#inFlightBytes === 0 && !this.#ended) this.#write();
  }

  #awaitTurn(): void {
    if (this.#awaited) return;
    this.#awaited = true;
    this.#turn.add(this);
  }

  #write(): void {
    const bytes = this.#outbox.bytes;
    if (bytes === 0) return;
    const chunks = this.#outbox.take();
    const last = chunks.length - 1;
    this.#inFlightBytes += bytes;
    // Corking sends all chunks in one system call.
    if (last > 0) this.#socket.cork();
    for (let i = 0; i < last; i++) this.#socket.write(chunks[i] ?? "");
    this.#socket.write(chunks[last] ?? "", () => this.#taken(bytes));
    if (last > 0) this.#socket.uncork();
  }

  #taken(bytes: number): void {
    if (this.#inFlightBytes === 0) return;
    this.#inFlightBytes -= bytes;
    this.#handlers.onPending(-bytes);
    if (this.#outbox.bytes > 0 && !this.#ended) this.#awaitTurn();
  }

  #lost(reason: CloseReason): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#handlers.onLost(reason);
    this.#socket.destroy();
  }

  #closed(): void {
    this.#lost("Client Closed");
    if (this.#linger !== null) clearTimeout(this.#linger);
    this.#release();
  }

  #release(): void {
    const bytes = this.pendingBytes;
    this.#inFlightBytes = 0;
    this.#delayedBytes = 0;
    this.#outbox.clear();
    this.#handlers.onPending(-bytes);
  }
}
