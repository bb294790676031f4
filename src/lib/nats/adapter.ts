/**
 * Runs the `nats` client over a socket that is already open. This is the only file that imports or changes the
 * internals of that package. The package is bundled, so the internals that are named here cannot change under a user,
 * and the application's own copy is not affected.
 *
 * Invariant: the bytes of a publication must not change afterwards, because the socket may still hold them.
 */
import type { Socket } from "node:net";
import type { ConnectionOptions, NatsConnection } from "nats";
import { NatsConnectionImpl } from "nats/lib/nats-base-client/nats.js";
import { setTransportFactory } from "nats/lib/nats-base-client/transport.js";
import { NodeTransport, nodeResolveHost } from "nats/lib/src/node_transport.js";
import type { GreetedSocket } from "./socket.ts";

interface SocketOptions extends ConnectionOptions {
  readonly greetedSocket?: GreetedSocket;
}

/** The internals of the client's ProtocolHandler. */
interface ProtocolHandler {
  readonly parser: {
    /** The header of the message that is being read. */
    readonly ma: { readonly size: number };
    /** The part of that message's payload that has arrived, if a chunk ended within it. */
    readonly msgBuf?: { readonly length: number; grow(bytes: number): void };
    parse(chunk: Uint8Array): void;
  };
  readonly outbound: {
    readonly buffers: readonly Uint8Array[];
    size(): number;
    fill(...buffers: Uint8Array[]): void;
    reset(): void;
  };
  sendCommand(command: string | Uint8Array, ...payloads: Uint8Array[]): void;
  flushPending(): void;
  resetOutbound(): void;
}

type ClientInternals = NatsConnection & { readonly protocol: ProtocolHandler };

/** Less than this is joined into one buffer at the end of the turn. More is written at once, without a copy. */
const JOINED_BYTES_MAX = 32 * 1024;

/** Defers a call. `queueMicrotask` creates an async resource each time and is much slower. */
const SETTLED = Promise.resolve();

/** Resolves when the server has accepted the login. */
export async function connectOver(greetedSocket: GreetedSocket, options: ConnectionOptions): Promise<NatsConnection> {
  // The package's own `connect` does the same with its own transport.
  setTransportFactory({ factory: () => new SocketTransport(), dnsResolveFn: nodeResolveHost });
  const withSocket: SocketOptions = { ...options, greetedSocket };
  const client = (await NatsConnectionImpl.connect(withSocket)) as ClientInternals;
  useDirectIo(client.protocol, greetedSocket.socket);
  // This rejects the flushes that still wait, which the client does only when it reconnects.
  void client.closed().then(() => client.protocol.resetOutbound());
  return client;
}

/** The size of what a client of `connectOver` has not yet given to its socket. */
export const unwrittenBytesOf = (client: NatsConnection): number =>
  (client as ClientInternals).protocol.outbound.size();

class SocketTransport extends NodeTransport {
  override async connect(server: Parameters<NodeTransport["connect"]>[0], options: SocketOptions): Promise<void> {
    // When tests run the sources, their own clients share the factory.
    if (options.greetedSocket === undefined) return super.connect(server, options);
    const { socket, greeting } = options.greetedSocket;
    this.options = options;
    this.socket = socket;
    this.yields.push(greeting);
    this.connected = true;
    this.setupHandlers();
    this.signal.resolve();
    socket.resume();
  }
}

/**
 * Connects the protocol handler of a logged-in client directly to its socket. By itself the client passes each chunk
 * that it reads through an asynchronous generator, creates a promise for each write, and copies everything that it
 * sends. One commit is read or written ten times on its way, so that is a noticeable part of its cost.
 */
function useDirectIo(protocol: ProtocolHandler, socket: Socket): void {
  const { outbound } = protocol;

  function flush(): void {
    const bytes = outbound.size();
    if (bytes === 0 || !socket.writable) return outbound.reset();
    if (bytes < JOINED_BYTES_MAX) socket.write(Buffer.concat(outbound.buffers, bytes));
    else {
      socket.cork();
      for (const buffer of outbound.buffers) socket.write(buffer);
      socket.uncork();
    }
    outbound.reset();
  }

  function parse(chunk: Buffer): void {
    const { parser } = protocol;
    try {
      parser.parse(chunk);
      // With TLS a chunk can end within a long message, whose buffer the parser would enlarge again and again.
      parser.msgBuf?.grow(parser.ma.size - parser.msgBuf.length);
    } catch {
      socket.destroy(); // The server does not speak the protocol.
    }
  }

  protocol.flushPending();
  protocol.flushPending = flush;
  protocol.sendCommand = (command, ...payloads) => {
    if (outbound.size() === 0) void SETTLED.then(flush);
    outbound.fill(typeof command === "string" ? Buffer.from(command) : command, ...payloads);
    if (outbound.size() >= JOINED_BYTES_MAX) flush();
  };
  // Only in a microtask does the client report a server's error before the end of the connection that the error causes.
  socket.removeAllListeners("data").on("data", (chunk: Buffer) => void SETTLED.then(() => parse(chunk)));
}
