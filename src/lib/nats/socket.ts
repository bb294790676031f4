/**
 * Opens a socket to one NATS server: TCP, the server's INFO, and TLS in either order. Nothing here
 * uses libuv's thread pool.
 *
 * Invariant: a socket that is not handed to the caller is destroyed, so an abandoned attempt
 * never becomes a connection.
 */
import { connect, type Socket } from "node:net";
import {
  type ConnectionOptions,
  checkServerIdentity,
  connect as connectTls,
  createSecureContext,
  type TLSSocket,
} from "node:tls";
import { codeOf, reasonOf } from "../errors.ts";
import { clearTimeout, hostNowMs, setTimeout } from "../platform/timers.ts";
import { objectIn } from "../wire/json.ts";
import { isFlag, isNumber, optional, shaped } from "../wire/json-checks.ts";
import { isTlsCode, LoginRefused, MAY_DECLINE_TLS, serverErrorIn, tlsReason, WANTS_TLS_FIRST } from "./diagnosis.ts";
import { LINE_BYTES_MAX, ReadBuffer } from "./read-buffer.ts";

/** A server that has been silent for this long is tested for whether it expects TLS first. */
const TLS_FIRST_TEST_AFTER_MS = 800;
const REFUSAL_WAIT_MS = 500;

/** Checks the fields of a server's INFO that decide how the connection goes on. */
const isInfo = shaped({ proto: optional(isNumber), tls_required: optional(isFlag), tls_available: optional(isFlag) });

export interface ServerAddress {
  readonly ip: string;
  /** As configured or announced: a name or an IP address. */
  readonly host: string;
  readonly port: number;
  /** Sent as the TLS server name (SNI). The certificate must be valid for this name or for `host`. */
  readonly tlsName: string | undefined;
}

export interface SocketTls {
  /** With "always", a server without TLS is refused. Otherwise the server's INFO decides. */
  readonly use: "always" | "ifOffered" | "ifRequired";
  readonly handshakeFirst: boolean;
  /** How long a server that expects TLS first may take to send its INFO in plain text after all. */
  readonly fallbackWaitMs: number;
  /** Returns the certificates and the key for one handshake. */
  options(): ConnectionOptions;
}

export interface GreetedSocket {
  /** The socket is paused. */
  readonly socket: Socket;
  /** What has been read from the socket: the INFO line, and whatever came with it. */
  readonly greeting: Buffer;
}

/** Rejects with `LoginRefused` or `LoginTimedOut`, with the error of the socket, or with the signal's reason. */
export async function openSocket(address: ServerAddress, tls: SocketTls, signal: AbortSignal): Promise<GreetedSocket> {
  signal.throwIfAborted();
  // Preparing a handshake can take longer than the 50 ms after which a server falls back from TLS first, so
  // it precedes the dialing.
  const firstHandshake = tls.handshakeFirst ? withContext(tls.options()) : null;
  let socket = dial(address);
  const secure = async (options: ConnectionOptions): Promise<void> => {
    socket = startTls(socket, address, tls, options);
    await until(socket, "secureConnect", signal);
  };
  try {
    if (firstHandshake !== null) {
      await until(socket, "connect", signal);
      await secure(firstHandshake);
      const greeting = await readLine(socket, signal);
      parseGreeting(greeting);
      return { socket, greeting };
    }
    // The socket drops what no listener takes, and INFO may come in the same turn as the connection. So
    // the reading begins first.
    const greeting = await readLine(socket, signal).finally(testForTlsFirst(socket, address, tls));
    const offer = parseGreeting(greeting);
    if (offer === "none" && tls.use === "always") throw new LoginRefused("no tls");
    if (offer === "required" || tls.use === "always") await secure(tls.options());
    else if (offer === "optional" && tls.use === "ifOffered") await secure(tls.options()).catch(suggestPlainText);
    return { socket, greeting };
  } catch (error) {
    socket.destroy();
    throw error;
  }
}

/**
 * Connects and sends nothing, to learn why the server hangs up. Resolves with the error, or with null if none comes in
 * time.
 */
export async function listenForRefusal(address: ServerAddress, tls: SocketTls, signal: AbortSignal): Promise<unknown> {
  let socket: Socket | undefined;
  try {
    ({ socket } = await openSocket(address, tls, signal));
    const timer = setTimeout(() => socket?.destroy(), REFUSAL_WAIT_MS);
    const line = await readLine(socket.resume(), signal).finally(() => clearTimeout(timer));
    return serverErrorIn(line.toString());
  } catch (error) {
    return error instanceof LoginRefused || isTlsCode(codeOf(error)) ? error : null;
  } finally {
    socket?.destroy();
  }
}

/** The chunk of a `data` event is valid only until the microtasks after the event have run. TLS has its own buffers. */
function dial({ ip, port }: ServerAddress): Socket {
  const buffer = new ReadBuffer();
  function callback(count: number): boolean {
    const operations = buffer.take(count);
    if (operations.length > 0) socket.emit("data", operations);
    return true;
  }
  // Deno cannot start TLS on a socket that has `onread`.
  const reading = "deno" in process.versions ? {} : { onread: { buffer: () => buffer.space, callback } };
  const socket = connect({ host: ip, port, noDelay: true, ...reading });
  // Errors are handled where the socket is awaited. This listener keeps an error between two waits
  // from ending the process.
  return socket.on("error", () => {});
}

function startTls(
  socket: Socket,
  { host, tlsName }: ServerAddress,
  tls: SocketTls,
  options: ConnectionOptions,
): TLSSocket {
  // Without any TLS option, a certificate for "localhost" is good for the loopback address, as it
  // is for the `nats` client.
  const isLocal = tls.use !== "always" && (host === "127.0.0.1" || host === "::1");
  const otherName = tlsName ?? (isLocal ? "localhost" : host);
  return connectTls({
    rejectUnauthorized: true,
    ...(tlsName === undefined ? {} : { servername: tlsName.replace(/\.$/, "") }),
    ...options,
    socket,
    checkServerIdentity: (_, certificate) =>
      checkServerIdentity(otherName, certificate) && checkServerIdentity(host, certificate),
  }).on("error", () => {});
}

/**
 * A server that expects TLS first is as silent as a frozen one. If it completes a handshake on a second socket, and
 * does not fall back to plain INFO in time, `waiting` fails with that reason. Nothing is sent over the second socket,
 * so its certificate is not checked. Returns a function that stops the test.
 */
function testForTlsFirst(waiting: Socket, address: ServerAddress, tls: SocketTls): () => void {
  const giveUpAtMs = hostNowMs() + tls.fallbackWaitMs;
  let test: Socket | undefined;
  let timer: NodeJS.Timeout | undefined;
  const onHandshake = (): void => {
    test?.destroy();
    const refuse = (): void => void waiting.destroy(new LoginRefused(WANTS_TLS_FIRST));
    timer = setTimeout(refuse, Math.max(0, giveUpAtMs - hostNowMs()));
  };
  const startTest = (): void => {
    test = dial(address);
    try {
      test = startTls(test, address, tls, { ...tls.options(), rejectUnauthorized: false });
      test.once("secureConnect", onHandshake);
    } catch {
      // The certificate files are unusable at the moment, which a real handshake would report.
    }
  };
  const onConnect = (): void => {
    timer = setTimeout(startTest, TLS_FIRST_TEST_AFTER_MS);
  };
  waiting.once("connect", onConnect);
  return () => {
    waiting.off("connect", onConnect);
    clearTimeout(timer);
    test?.destroy();
  };
}

const withContext = (options: ConnectionOptions): ConnectionOptions => ({
  secureContext: createSecureContext(options),
  ...options,
});

function suggestPlainText(error: unknown): never {
  const code = codeOf(error);
  throw isTlsCode(code) ? new LoginRefused(`${tlsReason(code, reasonOf(error), false)}; ${MAY_DECLINE_TLS}`) : error;
}

/** Reads until there is a whole line, and pauses the socket. */
async function readLine(socket: Socket, signal: AbortSignal): Promise<Buffer> {
  let bytes = Buffer.alloc(0);
  await until(socket, "data", signal, (chunk) => {
    bytes = Buffer.concat([bytes, chunk]);
    const isDone = bytes.includes("\r\n") || bytes.length > LINE_BYTES_MAX;
    if (isDone) socket.pause();
    return isDone;
  });
  return bytes;
}

/** Returns what the server says about TLS. */
function parseGreeting(greeting: Buffer): "required" | "optional" | "none" {
  const text = greeting.toString();
  const serverError = serverErrorIn(text);
  if (serverError !== null) throw serverError;
  const json = /^INFO\s+(\{.*\})\s*\r\n/i.exec(text)?.[1];
  const info = objectIn(Buffer.from(json ?? ""));
  if (!isInfo(info)) throw new Error("unexpected response from server");
  if ((info.proto ?? 0) < 1) throw new LoginRefused("no noEcho");
  if (info.tls_required === true) return "required";
  return info.tls_available === true ? "optional" : "none";
}

/** Waits for an event for which `isDone` holds. Rejects if the socket fails or closes first, or if `signal` aborts. */
function until(
  socket: Socket,
  event: "connect" | "secureConnect" | "data",
  signal: AbortSignal,
  isDone: (chunk: Buffer) => boolean = () => true,
): Promise<void> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const end = (error?: unknown): void => {
      socket.off(event, onEvent).off("error", end).off("close", onClose);
      signal.removeEventListener("abort", onAbort);
      if (error === undefined) resolve();
      else reject(error);
    };
    const onEvent = (chunk: Buffer): void => {
      if (isDone(chunk)) end();
    };
    const onClose = (): void => end(new Error("the server closed the connection"));
    const onAbort = (): void => end(signal.reason);
    socket.on(event, onEvent).on("error", end).on("close", onClose);
    signal.addEventListener("abort", onAbort);
  });
}
