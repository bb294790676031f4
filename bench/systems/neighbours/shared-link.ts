/**
 * A host's link of limited bandwidth, as a TCP proxy on loopback. All connections share one FIFO buffer in each
 * direction. When the buffer is full, the senders wait and take turns, as TCP makes them do at a real
 * bottleneck. Nothing is lost.
 */
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { pause } from "../../clusters/waits.ts";

/** The buffer holds what the link carries in this time. */
const BUFFER_MS = 50;
const PIECE_BYTES = 4096;
/** A timer cannot wait for less than this, so a piece that is due sooner leaves at once. */
const TIMER_MS = 1;

interface Piece {
  readonly dueMs: number;
  readonly deliver: () => void;
}

/** The pieces that are due together leave in one system call. */
function writeCorked(socket: Socket, piece: Buffer): void {
  socket.cork();
  socket.write(piece);
  process.nextTick(() => socket.uncork());
}

class Direction {
  carriedBytes = 0;
  readonly #bytesPerMs: number;
  readonly #queue: Piece[] = [];
  #freeAtMs = 0;

  constructor(bytesPerSecond: number) {
    this.#bytesPerMs = bytesPerSecond / 1000;
  }

  /** Passes on what `from` sends, and ends `to` after the last byte. */
  async carry(from: Socket, to: Socket): Promise<void> {
    try {
      for await (const chunk of from as AsyncIterable<Buffer>) {
        for (let at = 0; at < chunk.length; at += PIECE_BYTES) {
          const piece = chunk.subarray(at, at + PIECE_BYTES);
          const queuedMs = this.#enqueue(piece.length, () => writeCorked(to, piece));
          if (queuedMs > BUFFER_MS) await pause(queuedMs - BUFFER_MS);
        }
        while (to.writableNeedDrain && !to.destroyed) await pause(TIMER_MS);
      }
    } catch {
      // The connection was reset.
    }
    this.#enqueue(0, () => to.destroySoon());
  }

  /** Returns the time until the bytes have left. */
  #enqueue(bytes: number, send: () => void): number {
    const nowMs = performance.now();
    this.#freeAtMs = Math.max(this.#freeAtMs, nowMs) + bytes / this.#bytesPerMs;
    const deliver = (): void => {
      this.carriedBytes += bytes;
      send();
    };
    if (this.#queue.push({ dueMs: this.#freeAtMs, deliver }) === 1) this.#deliverDue();
    return this.#freeAtMs - nowMs;
  }

  #deliverDue(): void {
    const untilMs = performance.now() + TIMER_MS;
    while (this.#queue[0] !== undefined && this.#queue[0].dueMs <= untilMs) this.#queue.shift()?.deliver();
    if (this.#queue.length > 0) setTimeout(() => this.#deliverDue(), TIMER_MS);
  }
}

export class SharedLink {
  readonly #forward: Direction;
  readonly #back: Direction;
  readonly #servers: Server[] = [];

  constructor(bytesPerSecond: number) {
    this.#forward = new Direction(bytesPerSecond);
    this.#back = new Direction(bytesPerSecond);
  }

  /** The bytes carried so far, towards the ports and back. */
  get carriedBytes(): readonly [number, number] {
    return [this.#forward.carriedBytes, this.#back.carriedBytes];
  }

  /** Resolves to a port whose connections reach `port` over this link. */
  async route(port: number): Promise<number> {
    const server = createServer({ noDelay: true, allowHalfOpen: true }, (near) => {
      const far = connect({ port, host: "127.0.0.1", noDelay: true, allowHalfOpen: true });
      for (const socket of [near, far]) socket.on("error", () => undefined);
      void this.#forward.carry(near, far);
      void this.#back.carry(far, near);
    });
    this.#servers.push(server);
    await once(server.listen(0, "127.0.0.1"), "listening");
    return (server.address() as AddressInfo).port;
  }

  /** Accepts no more connections. */
  close(): void {
    for (const server of this.#servers) server.close();
  }
}
